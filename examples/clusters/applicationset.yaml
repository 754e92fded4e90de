# Argo CD: an Application for each cluster, all from one chart.
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: consul
  namespace: argocd
spec:
  goTemplate: true
  goTemplateOptions: ["missingkey=error"]
  generators:
    - list:
        elements:
          - {cluster: staging, server: https://staging.example.com, replicas: 1, storage: 10Gi, class: standard}
          - {cluster: eu-west, server: https://eu-west.example.com, replicas: 3, storage: 50Gi, class: fast}
          - {cluster: us-east, server: https://us-east.example.com, replicas: 5, storage: 100Gi, class: fast}
  template:
    metadata:
      name: consul-{{ .cluster }}
    spec:
      project: default
      source:
        repoURL: registry.example.com/charts
        chart: consul
        targetRevision: 1.4.0
        helm:
          releaseName: consul
          # a string, because valuesObject would turn the numbers into strings
          values: |
            global:
              datacenter: {{ .cluster }}
            server:
              replicas: {{ .replicas }}
              storage: {{ .storage }}
              storageClass: {{ .class }}
      destination:
        server: "{{ .server }}"
        namespace: consul
      syncPolicy:
        syncOptions: [CreateNamespace=true, ServerSideApply=true]
