apiVersion: v2
name: consul-quickstart
description: "Consul on Kubernetes, compiled from values by chartgen"
type: application
version: "0.1.0"
appVersion: "2.1.1"
kubeVersion: ">=1.22.0-0"
keywords:
- consul
- service-discovery
- service-mesh
home: https://developer.hashicorp.com/consul
annotations:
  chartgen/name: consul-quickstart
  chartgen/version: "0.3.0"
  chartgen/format: "1"
  chartgen/consul: "2.1"
  chartgen/inputs: sha256:355db48a77d69677cd1120e3eaea5cc485e1cffcd586e2712a20ebc04b365e40
  chartgen/values-files: quickstart.yaml
  artifacthub.io/category: networking
  artifacthub.io/license: MIT
  artifacthub.io/links: |
    - name: Consul on Kubernetes
      url: https://developer.hashicorp.com/consul/docs/k8s
    - name: Helm
      url: https://helm.sh/docs
  artifacthub.io/images: |
    - name: consul-dataplane
      image: hashicorp/consul-dataplane:2.1.0
    - name: consul-k8s-control-plane
      image: hashicorp/consul-k8s-control-plane:2.1.1
    - name: consul
      image: hashicorp/consul:2.1.1
icon: "data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA5NiA5NiI+PHBhdGggZD0iTTQ4IDQgODggMjZ2NDRMNDggOTIgOCA3MFYyNnoiIGZpbGw9IiMzYjJhNmIiLz48cGF0aCBkPSJNNjQgMzZhMjAgMjAgMCAxIDAgMCAyNCIgZmlsbD0ibm9uZSIgc3Ryb2tlPSIjZmZmIiBzdHJva2Utd2lkdGg9IjgiIHN0cm9rZS1saW5lY2FwPSJyb3VuZCIvPjxjaXJjbGUgY3g9IjcyIiBjeT0iNDgiIHI9IjYiIGZpbGw9IiNmMmMxNGUiLz48L3N2Zz4="
