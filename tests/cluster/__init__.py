"""Tests with a real Kubernetes API server, its controllers and Helm."""
