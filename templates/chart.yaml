# The Chart.yaml fields that all charts share. The build adds the name, version and icon (icon.svg), and users supply the
# maintainers and sources. The annotations are for Artifact Hub ("Helm annotations"), which parses some of them as YAML.
# chartgen recognizes its oldest charts by this description.
description: Consul on Kubernetes, compiled from values by chartgen
kubeVersion: ">=1.22.0-0"
keywords: [consul, service-discovery, service-mesh]
home: https://developer.hashicorp.com/consul
annotations:
  artifacthub.io/category: networking
  artifacthub.io/license: MIT
  artifacthub.io/links: |
    - name: Consul on Kubernetes
      url: https://developer.hashicorp.com/consul/docs/k8s
    - name: Helm
      url: https://helm.sh/docs
