# Evidence for which chart a values file belongs to, used by `chartgen/discovery/classify.py` and `other_files.py`.

# keys that many charts have; a path that consists only of these keys does not identify a chart
shared: [
  additionalConfig, address, affinity, agent, ai, annotations, apiGateway, argocd, auditLogs, autoscaling, ca, client, clusterIP,
  cni, connect, containerSecurityContext, controller, cpu, crds, create, datadog, defaults, deployment, disruptionBudget, dns,
  dnsPolicy, domain, enabled, enterpriseLicense, experiments, extraConfig, extraContainers, extraEnvironmentVars, extraLabels,
  extraVolumes, fullnameOverride, global, grafana, grpc, hostNetwork, hosts, http, https, image, imagePullPolicy,
  imagePullSecrets, ingress, ingressClassName, labels, lifecycle, limits, livenessProbe, logLevel, memory, metrics, name,
  nameOverride, namespace, networkPolicies, nodePort, nodeSelector, openshift, path, pathType, pods, podSecurityContext, port,
  ports, priorityClassName, prometheus, protocol, provider, proxy, readinessProbe, replicas, requests, resources, secretKey,
  secretName, securityContext, server, service, serviceAccount, storage, storageClass, tests, tls, tolerations,
  topologySpreadConstraints, type, ui, updateStrategy,
]

# top-level keys that many charts have, but the Consul chart does not
common: [
  affinity, autoscaling, containerSecurityContext, extraEnv, extraEnvVars, image, imagePullSecrets, ingress, initContainers,
  livenessProbe, metrics, networkPolicy, nodeSelector, pdb, persistence, podAnnotations, podSecurityContext, rbac, readinessProbe,
  replicaCount, resources, securityContext, service, serviceAccount, serviceMonitor, sidecars, tolerations, updateStrategy,
]

# top-level keys that identify another chart
charts:
  Bitnami's chart: [
    clusterDomain, commonAnnotations, commonLabels, containerPorts, datacenterName, diagnosticMode, existingConfigmap,
    extraDeploy, gossipKey, hclConfigFiles, localConfig, podAntiAffinityPreset, raftMultiplier, resourcesPreset,
    tlsEncryptionSecretName, volumePermissions,
  ]
  the Prometheus chart: [
    alertmanager, configmapReload, extraScrapeConfigs, kube-state-metrics, kubeStateMetrics, nodeExporter,
    prometheus-node-exporter, prometheus-pushgateway, pushgateway, serverFiles,
  ]
  the former stable/consul chart: [
    Acl, Affinity, Component, ConsulConfig, ConsulDnsPort, DatacenterName, DisableHostNodeId, Domain, EncryptGossip, Gossip,
    GossipKey, HttpPort, Image, ImagePullPolicy, ImageTag, joinPeers, joinWan, Name, Replicas, Resources, RpcPort, Secrets,
    SerflanPort, ServerPort, Storage, StorageClass, uiIngress, uiService,
  ]

# words in file and directory names that do not identify a chart
neutral_words: [
  base, chart, charts, common, config, default, defaults, dev, development, env, environments, envs, helm, local, main, overlays,
  overrides, prod, production, qa, stage, staging, test, uat, value, values,
]

# other well-known charts: `check` skips a file with one of these words in its path unless its keys identify Consul
names: [
  airflow, alertmanager, argo, argocd, boundary, cilium, elasticsearch, gitlab, grafana, harbor, istio, jenkins, kafka, keycloak,
  loki, minio, mongodb, mysql, nginx, nomad, postgres, postgresql, prometheus, rabbitmq, redis, spire, temporal, traefik, vault,
  victoria, waypoint,
]

# YAML files of other programs
files: [
  Chart.yaml, chartgen.yaml, docker-compose.yaml, docker-compose.yml, helmfile.yaml, kustomization.yaml, mkdocs.yml,
  package-lock.json, package.json, tsconfig.json,
]

# top-level keys that identify files without values
contents:
  charts: {description: a chartgen build file, hint: "run the command from the file's directory, without passing the file"}
  patches: {description: a patches file, hint: "pass the file with --patches, and pass values files with -f"}
  objects: {description: a patches file, hint: "pass the file with --patches, and pass values files with -f"}
  releases: {description: a helmfile, hint: ""}
  apiVersion: {description: a chart metadata file, hint: "pass the chart's values.yaml instead"}
