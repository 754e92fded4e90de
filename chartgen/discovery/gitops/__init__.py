"""The readers for tools that declare releases in YAML: `argocd`, `flux`, `helmfile`, `k3s` and `kustomize`.

Each reader lists its tool's releases, and `releases` keeps those of HashiCorp's chart. `kubernetes_objects`, `overlays`
and `patches` compute objects as kustomize builds them. `substitution` and `templates` expand variables and Go
templates.
"""
