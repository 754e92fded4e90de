# Patches with which an API server refuses the object, and the like with which it admits it: kind, name, and a merge (or
# operations) for either. tests/transforms/test_patching.py asks chartgen,
# tests/cluster/test_patched.py an API server.
container-port:
  of: [StatefulSet, server]
  refused: {spec: {template: {spec: {containers: [{name: consul, ports: [{name: more, containerPort: 99999}]}]}}}}
  admitted: {spec: {template: {spec: {containers: [{name: consul, ports: [{name: more, containerPort: 65535}]}]}}}}
host-port:
  of: [StatefulSet, server]
  refused: {spec: {template: {spec: {containers: [{name: consul, ports: [{name: more, containerPort: 80, hostPort: -1}]}]}}}}
  admitted: {spec: {template: {spec: {containers: [{name: consul, ports: [{name: more, containerPort: 80, hostPort: 0}]}]}}}}
without-spec:
  of: [StatefulSet, server]
  refused: {replicas: 3}
  admitted: {spec: {replicas: 3}}
number-as-text:
  of: [StatefulSet, server]
  refused: {spec: {replicas: "3"}}
  admitted: {spec: {replicas: 3}}
below-zero:
  of: [Deployment, connect-injector]
  refused: {spec: {minReadySeconds: -1}}
  admitted: {spec: {minReadySeconds: 0, revisionHistoryLimit: 0}}
unknown-word:
  of: [StatefulSet, server]
  refused: {spec: {template: {spec: {dnsPolicy: Cluster}}}}
  admitted: {spec: {template: {spec: {dnsPolicy: ClusterFirstWithHostNet}}}}
pull-policy:
  of: [StatefulSet, server]
  refused: {spec: {template: {spec: {containers: [{name: consul, imagePullPolicy: always}]}}}}
  admitted: {spec: {template: {spec: {containers: [{name: consul, imagePullPolicy: Always}]}}}}
switch-as-text:
  of: [StatefulSet, server]
  refused: {spec: {template: {spec: {hostNetwork: "yes"}}}}
  admitted: {spec: {template: {spec: {hostPID: true}}}}
argument-as-number:
  of: [Deployment, connect-injector]
  refused: {spec: {template: {spec: {containers: [{name: sidecar-injector, args: [8080]}]}}}}
  admitted: {spec: {template: {spec: {containers: [{name: sidecar-injector, args: ["8080"]}]}}}}
restart-policy:
  of: [Deployment, connect-injector]
  refused: {spec: {template: {spec: {restartPolicy: Never}}}}
  admitted: {spec: {template: {spec: {restartPolicy: Always, terminationGracePeriodSeconds: 5}}}}
restart-policy-of-a-job:
  of: [Job, gateway-cleanup]
  refused: {spec: {template: {spec: {restartPolicy: Always}}}}
  admitted: {spec: {template: {spec: {restartPolicy: OnFailure}}}}
job-without-end:
  of: [Job, gateway-cleanup]
  refused: {spec: {backoffLimit: -1}}
  admitted: {spec: {backoffLimit: 9, ttlSecondsAfterFinished: 0}}
volume-of-two-kinds:
  of: [StatefulSet, server]
  refused: {spec: {template: {spec: {volumes: [{name: more, emptyDir: {}, hostPath: {path: /x}}]}}}}
  admitted: {spec: {template: {spec: {volumes: [{name: more, hostPath: {path: /x}}]}}}}
volume-without-name:
  of: [StatefulSet, server]
  refused: [{op: add, path: /spec/template/spec/volumes/-, value: {emptyDir: {}}}]
  # which is an empty folder
  admitted: [{op: add, path: /spec/template/spec/volumes/-, value: {name: more}}]
no-container:
  of: [Deployment, connect-injector]
  refused: {spec: {template: {spec: {containers: [{$patch: replace}]}}}}
  admitted: {spec: {template: {spec: {containers: [{name: more, image: "a:1"}]}}}}
labels-apart:
  of: [Deployment, connect-injector]
  refused: {spec: {template: {metadata: {labels: {component: other}}}}}
  admitted: {spec: {template: {metadata: {labels: {more: other}}}}}
strategy:
  of: [Deployment, connect-injector]
  refused: {spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}}
  admitted: {spec: {strategy: {type: Recreate}}}
strategy-unknown:
  of: [StatefulSet, server]
  refused: {spec: {updateStrategy: {type: Recreate}}}
  admitted: {spec: {updateStrategy: {type: OnDelete}}}
strategy-standing-still:
  of: [Deployment, connect-injector]
  refused: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}}
  admitted: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
service-type:
  of: [Service, dns]
  refused: {spec: {type: Internal}}
  admitted: {spec: {type: NodePort}}
service-port-as-text:
  of: [Service, dns]
  refused: [{op: replace, path: /spec/ports/0/port, value: "53"}]
  admitted: [{op: replace, path: /spec/ports/0/port, value: 5353}]
service-protocol:
  of: [Service, server]
  refused: [{op: add, path: /spec/ports/0/protocol, value: tcp}]
  admitted: [{op: add, path: /spec/ports/0/protocol, value: TCP}]
rule-without-verbs:
  of: [ClusterRole, connect-injector]
  refused: [{op: remove, path: /rules/0/verbs}]
  admitted: [{op: replace, path: /rules/0/verbs, value: [get]}]
rule-with-a-number:
  of: [ClusterRole, connect-injector]
  refused: [{op: add, path: /rules/-, value: {apiGroups: [""], resources: [pods], verbs: [1]}}]
  admitted: [{op: add, path: /rules/-, value: {apiGroups: [""], resources: [pods], verbs: ["get"]}}]
binding-to-nobody:
  of: [ClusterRoleBinding, connect-injector]
  refused: [{op: add, path: /subjects/-, value: {kind: Robot, name: a}}]
  admitted: [{op: add, path: /subjects/-, value: {kind: User, name: a, apiGroup: rbac.authorization.k8s.io}}]
webhook-failure:
  of: [MutatingWebhookConfiguration, connect-injector]
  refused: [{op: add, path: /webhooks/0/matchPolicy, value: exact}]
  admitted: [{op: add, path: /webhooks/0/matchPolicy, value: Exact}]
webhook-without-versions:
  of: [MutatingWebhookConfiguration, connect-injector]
  refused: [{op: remove, path: /webhooks/0/admissionReviewVersions}]
  admitted: [{op: replace, path: /webhooks/0/admissionReviewVersions, value: [v1]}]
annotations-as-list:
  of: [CustomResourceDefinition, servicedefaults.consul.hashicorp.com]
  refused: {metadata: {annotations: [a]}}
  admitted: {metadata: {annotations: {a: b}}}
