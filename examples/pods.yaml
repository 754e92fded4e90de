# Dedicated nodes, an HTTP proxy and Job resources, configured for all pods in one place.
global:
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
server:
  replicas: 3
pods:
  # for every pod, including Job and `helm test` pods
  defaults:
    nodeSelector:
      dedicated: consul
    tolerations:
      - {key: dedicated, operator: Equal, value: consul, effect: NoSchedule}
    priorityClassName: system-cluster-critical
    labels:
      team: platform
  # for one workload; it has the highest precedence
  server:
    nodeSelector:
      disk: ssd
  serverAclInit:
    resources:
      requests: {memory: 100Mi}
      limits: {memory: 200Mi}
  connectInject:
    env:
      - {name: HTTPS_PROXY, value: "http://proxy.example.com:3128"}
      # the pod and Service CIDRs; without them, requests to the servers and to Kubernetes also go through the proxy
      - {name: NO_PROXY, value: "127.0.0.1,10.0.0.0/8,.svc"}
    volumes:
      - {name: company-ca, configMap: {name: company-ca}}
    volumeMounts:
      - {name: company-ca, mountPath: /etc/company-ca, readOnly: true}
