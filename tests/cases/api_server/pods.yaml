# What a Kubernetes API server refuses of values' parts (refused), and the like that it admits (admitted): each key is a
# set of values over the same base. tests/manifests/test_api_validation.py asks chartgen, tests/cluster/test_refused.py a real API server.
toleration-without-key:
  refused: {server: {tolerations: [{value: a}]}}
  admitted: {server: {tolerations: [{operator: Exists}]}}
toleration-seconds:
  refused: {server: {tolerations: [{key: a, operator: Exists, tolerationSeconds: 5}]}}
  admitted: {server: {tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 0}]}}
toleration-compares:
  refused: {server: {tolerations: [{key: a, operator: Lt, value: "5"}]}}
  admitted: {server: {tolerations: [{key: a, operator: Equal, value: "5"}]}}
label-value:
  refused: {global: {extraLabels: {v: 1.20}}}
  admitted: {global: {extraLabels: {v: "1.20"}}}
label-key:
  refused: {global: {extraLabels: {a..b/c: x}}}
  admitted: {global: {extraLabels: {a.b/c: x}}}
annotation-value:
  refused: {server: {annotations: {a: true}}}
  admitted: {server: {annotations: {A/a: "true"}}}
selector-value:
  refused: {server: {nodeSelector: {a: "-"}}}
  admitted: {server: {nodeSelector: {a: ""}}}
affinity-weight:
  refused: {server: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 0, preference: {}}]}}}}
  admitted: {server: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {}}]}}}}
affinity-no-term:
  refused: {server: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}}}}}
  admitted: {server: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{}]}}}}}
affinity-values:
  refused: {server: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: {matchExpressions: [{key: a, operator: In}]}}]}}}}
  admitted: {server: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: {matchExpressions: [{key: a, operator: Exists}]}}]}}}}
spread-skew:
  refused: {server: {topologySpreadConstraints: [{maxSkew: 0, topologyKey: a, whenUnsatisfiable: DoNotSchedule}]}}
  admitted: {server: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, minDomains: 2}]}}
spread-twice:
  refused: {server: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 2, topologyKey: a, whenUnsatisfiable: DoNotSchedule}]}}
  admitted: {server: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 2, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}]}}
request-above-limit:
  refused: {connectInject: {resources: {requests: {cpu: "1"}, limits: {cpu: 900m}}}}
  admitted: {connectInject: {resources: {requests: {cpu: "1"}, limits: {cpu: 1000m}}}}
device-without-limit:
  refused: {server: {resources: {requests: {a.b/c: 1}}}}
  admitted: {server: {resources: {requests: {a.b/c: 1}, limits: {a.b/c: "1"}}}}
amount-below-zero:
  refused: {server: {resources: {requests: {memory: -1}}}}
  admitted: {server: {resources: {requests: {memory: 0}}}}
amount-suffix:
  refused: {server: {resources: {requests: {memory: 1e}}}}
  admitted: {server: {resources: {requests: {memory: 1E, cpu: 1e-1}, limits: {memory: null}}}}
user-id:
  refused: {server: {securityContext: {runAsUser: 2147483648}}}
  admitted: {server: {securityContext: {runAsUser: 2147483647}}}
container-field-in-pod:
  refused: {server: {containerSecurityContext: {tlsInit: {privileged: false}}}}
  admitted: {server: {containerSecurityContext: {tlsInit: {runAsUser: 1}, server: {privileged: false}}}}
privileged-and-not:
  refused: {server: {containerSecurityContext: {server: {privileged: true, allowPrivilegeEscalation: false}}}}
  admitted: {server: {containerSecurityContext: {server: {privileged: true, allowPrivilegeEscalation: true}}}}
profile-of-node:
  refused: {server: {securityContext: {seccompProfile: {type: Localhost}}}}
  admitted: {server: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: a/b}}}}
kernel-parameter:
  refused: {server: {securityContext: {sysctls: [{name: 10Gi, value: "1"}]}}}
  admitted: {server: {securityContext: {sysctls: [{name: net.core.somaxconn, value: "1"}]}}}
volume-name:
  refused: {server: {extraVolumes: [{type: secret, name: a.b}]}}
  admitted: {server: {extraVolumes: [{type: secret, name: a-b}]}}
volume-path:
  refused: {server: {extraVolumes: [{type: secret, name: a, items: [{key: a, path: ../a}]}]}}
  admitted: {server: {extraVolumes: [{type: secret, name: a, items: [{key: a, path: a/b}]}]}}
container-name:
  refused: {server: {extraContainers: [{name: A, image: x}]}}
  admitted: {server: {extraContainers: [{name: a, image: x}]}}
container-taken:
  refused: {server: {extraContainers: [{name: consul, image: x}]}}
  admitted: {server: {extraContainers: [{name: consul-2, image: x}]}}
container-volume:
  refused: {server: {extraContainers: [{name: a, image: x, volumeMounts: [{name: nowhere, mountPath: /a}]}]}}
  admitted: {server: {extraContainers: [{name: a, image: x, volumeMounts: [{name: config, mountPath: /a}]}]}}
container-ports:
  refused: {server: {extraContainers: [{name: a, image: x, ports: [{name: a, containerPort: 1}, {name: a, containerPort: 2}]}]}}
  admitted: {server: {extraContainers: [{name: a, image: x, ports: [{name: a, containerPort: 1}, {name: b, containerPort: 3}]}]}}
container-variable:
  refused: {server: {extraContainers: [{name: a, image: x, env: [{name: A=B, value: "1"}]}]}}
  admitted: {server: {extraContainers: [{name: a, image: x, env: [{name: A-B, value: "1"}, {name: a-b, value: "2"}]}]}}
container-variable-source:
  refused: {server: {extraContainers: [{name: a, image: x, env: [{name: A, valueFrom: {fieldRef: {fieldPath: spec.hostname}}}]}]}}
  admitted: {server: {extraContainers: [{name: a, image: x, env: [{name: A, valueFrom: {fieldRef: {fieldPath: "metadata.labels['a']"}}}]}]}}
probe-actions:
  refused: {client: {enabled: true, livenessProbe: {periodSeconds: 5}}}
  admitted: {client: {enabled: true, livenessProbe: {tcpSocket: {port: 8301}, periodSeconds: 5}}}
probe-two-actions:
  refused: {client: {enabled: true, readinessProbe: {tcpSocket: {port: 1}, exec: {command: [a]}}}}
  admitted: {client: {enabled: true, readinessProbe: {exec: {command: [a]}, successThreshold: 2}}}
probe-success:
  refused: {client: {enabled: true, livenessProbe: {tcpSocket: {port: 1}, successThreshold: 2}}}
  admitted: {client: {enabled: true, livenessProbe: {tcpSocket: {port: 1}, successThreshold: 1}}}
probe-port:
  refused: {client: {enabled: true, livenessProbe: {tcpSocket: {port: "80"}}}}
  admitted: {client: {enabled: true, livenessProbe: {tcpSocket: {port: serflan-tcp}}}}
update-of-daemons:
  refused: {client: {enabled: true, updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}}}
  admitted: {client: {enabled: true, updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}
dns-policy:
  refused: {client: {enabled: true, dnsPolicy: None}}
  admitted: {client: {enabled: true, dnsPolicy: Default}}
path-of-node:
  refused: {client: {enabled: true, dataDirectoryHostPath: /var/../lib}}
  admitted: {client: {enabled: true, dataDirectoryHostPath: /var/..lib}}
resources-as-text:
  refused: {connectInject: {resources: "limits: {memory: 1Gi}"}}
  admitted: {server: {resources: "limits: {memory: 1Gi}"}}
volume-size:
  refused: {server: {storage: null}}
  admitted: {server: {storage: 65Mi}}
budget:
  refused: {connectInject: {disruptionBudget: {minAvailable: "101%"}}}
  admitted: {connectInject: {disruptionBudget: {minAvailable: 100%}}}
port-of-a-gateway-unset:
  refused: {meshGateway: {enabled: true, containerPort: null}}
  admitted: {meshGateway: {enabled: true, containerPort: 8444}}
variable-twice:
  refused: {server: {extraEnvironmentVars: {POD_IP: x}}}
  admitted: {server: {extraEnvironmentVars: {POD_IPS: x}}}
variable-twice-in-container:
  refused: {server: {extraContainers: [{name: a, image: b, env: [{name: A, value: "1"}, {name: A, value: "2"}]}]}}
  admitted: {server: {extraContainers: [{name: a, image: b, env: [{name: A, value: "1"}, {name: a, value: "2"}]}]}}
container-port-twice:
  refused: {server: {extraContainers: [{name: a, image: b, ports: [{containerPort: 1}, {containerPort: 1, protocol: TCP}]}]}}
  admitted: {server: {extraContainers: [{name: a, image: b, ports: [{containerPort: 1}, {containerPort: 1, protocol: UDP}]}]}}
gossip-port-taken:
  refused: {server: {ports: {serflan: {port: 8502}}}}
  admitted: {server: {ports: {serflan: {port: 8504}}}}
gateway-port-taken:
  refused: {ingressGateways: {enabled: true, gateways: [{name: a, service: {ports: [{port: 21000}]}}]}}
  admitted: {ingressGateways: {enabled: true, gateways: [{name: a, service: {ports: [{port: 21001}]}}]}}
