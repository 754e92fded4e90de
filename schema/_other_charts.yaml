# What tells whose values a file has: `chartgen/discovery/classify.py` and `other_files.py` read it.

# names that the settings of many charts have: a setting with only such names does not tell whose values these are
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

# keys that many charts have at the top, but not this one
common: [
  affinity, autoscaling, containerSecurityContext, extraEnv, extraEnvVars, image, imagePullSecrets, ingress, initContainers,
  livenessProbe, metrics, networkPolicy, nodeSelector, pdb, persistence, podAnnotations, podSecurityContext, rbac, readinessProbe,
  replicaCount, resources, securityContext, service, serviceAccount, serviceMonitor, sidecars, tolerations, updateStrategy,
]

# keys at the top that identify a chart, and that this one does not have
charts:
  Bitnami's chart: [
    clusterDomain, commonAnnotations, commonLabels, containerPorts, datacenterName, diagnosticMode, existingConfigmap,
    extraDeploy, gossipKey, hclConfigFiles, localConfig, podAntiAffinityPreset, raftMultiplier, resourcesPreset,
    tlsEncryptionSecretName, volumePermissions,
  ]
  the former stable/consul chart: [
    Acl, Affinity, Component, ConsulConfig, ConsulDnsPort, DatacenterName, DisableHostNodeId, Domain, EncryptGossip, Gossip,
    GossipKey, HttpPort, Image, ImagePullPolicy, ImageTag, joinPeers, joinWan, Name, Replicas, Resources, RpcPort, Secrets,
    SerflanPort, ServerPort, Storage, StorageClass, uiIngress, uiService,
  ]

# words in the names of files and folders that do not say which chart the values are for
silent: [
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

# keys at the top of files without values: what the file is, and what to do
contents:
  charts: {what: the build file of chartgen, hint: "run the command in its folder, and do not name the file"}
  patches: {what: a file of patches, hint: "name it with --patches, and the values with -f"}
  objects: {what: a file of patches, hint: "name it with --patches, and the values with -f"}
  releases: {what: a helmfile, hint: ""}
  apiVersion: {what: a file about charts, hint: "name the values.yaml of the chart"}
