"""Validation that the Kubernetes API server performs beyond checking types and unknown fields.

Each function validates part of an object as plain data, whether it comes from a manifest or from a user's values. The
constraints come from `k8s.io/kubernetes/pkg/apis/*/validation` and `k8s.io/apimachinery/pkg/util/validation` in the
maintained versions. `Type.since` records the differences between versions.
"""
