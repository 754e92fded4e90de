# The defaults that an API server fills in when it stores an object, by kind. Kubernetes documents them with each field in its API
# reference, and sets them in the functions `SetDefaults_…` of its API packages. `chartgen/impact/normalize.py` reads this file, and sets
# the defaults that depend on other fields.
#
#   name: value        the default of a missing field
#   name: {…}          defaults in a map, which is added if it is missing
#   name?: {…}         defaults in a map, if there is one
#   name[]: {…}        defaults in each item of a list
#   name=value: {…}    defaults that apply if a field has this value

ClusterRoleBinding: &binding
  roleRef: {apiGroup: rbac.authorization.k8s.io}
  subjects[]:
    kind=User: {apiGroup: rbac.authorization.k8s.io}
    kind=Group: {apiGroup: rbac.authorization.k8s.io}

CustomResourceDefinition:
  spec:
    conversion: {strategy: None}

DaemonSet:
  spec:
    template:
      spec: &pod
        restartPolicy: Always
        dnsPolicy: ClusterFirst
        terminationGracePeriodSeconds: 30
        schedulerName: default-scheduler
        securityContext: {}
        containers[]: &container
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          ports[]: {protocol: TCP}
          env[]: {valueFrom?: {fieldRef?: {apiVersion: v1}}}
          livenessProbe?: &probe
            timeoutSeconds: 1
            periodSeconds: 10
            successThreshold: 1
            failureThreshold: 3
            httpGet?: &http {path: /, scheme: HTTP}
            grpc?: {service: ""}
          readinessProbe?: *probe
          startupProbe?: *probe
          lifecycle?:
            postStart?: {httpGet?: *http}
            preStop?: {httpGet?: *http}
        initContainers[]: *container
        ephemeralContainers[]: *container
        volumes[]:
          configMap?: {defaultMode: 420}
          secret?: {defaultMode: 420}
          hostPath?: {type: ""}
          downwardAPI?:
            defaultMode: 420
            items[]: &field {fieldRef?: {apiVersion: v1}}
          projected?:
            defaultMode: 420
            sources[]:
              serviceAccountToken?: {expirationSeconds: 3600}
              downwardAPI?:
                items[]: *field
    revisionHistoryLimit: 10
    updateStrategy:
      type: RollingUpdate
      type=RollingUpdate:
        rollingUpdate: {maxUnavailable: 1, maxSurge: 0}

HorizontalPodAutoscaler:
  spec: {minReplicas: 1}
Deployment:
  spec:
    template: {spec: *pod}
    replicas: 1
    revisionHistoryLimit: 10
    progressDeadlineSeconds: 600
    strategy:
      type: RollingUpdate
      type=RollingUpdate:
        rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}

Job:
  spec:
    template: {spec: *pod}
    completionMode: NonIndexed
    suspend: false
    manualSelector: false
    podFailurePolicy?:
      rules[]:
        onPodConditions[]: {status: "True"}

MutatingWebhookConfiguration:
  webhooks[]:
    failurePolicy: Fail
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    timeoutSeconds: 10
    reinvocationPolicy: Never
    rules[]: &rule {scope: "*"}
    clientConfig?: &client {service?: {port: 443}}

NetworkPolicy:
  spec:
    ingress[]: &traffic
      ports[]: {protocol: TCP}
    egress[]: *traffic

PersistentVolumeClaim:
  spec: {volumeMode: Filesystem}

Pod:
  spec:
    <<: *pod
    enableServiceLinks: true

PriorityClass:
  preemptionPolicy: PreemptLowerPriority

RoleBinding: *binding

Secret:
  type: Opaque

Service:
  spec:
    type: ClusterIP
    sessionAffinity: None
    sessionAffinity=ClientIP:
      sessionAffinityConfig: {clientIP: {timeoutSeconds: 10800}}
    ports[]: {protocol: TCP}
    type=NodePort: {externalTrafficPolicy: Cluster}
    type=LoadBalancer: {externalTrafficPolicy: Cluster, allocateLoadBalancerNodePorts: true}

StatefulSet:
  spec:
    template: {spec: *pod}
    replicas: 1
    revisionHistoryLimit: 10
    podManagementPolicy: OrderedReady
    updateStrategy:
      type: RollingUpdate
      type=RollingUpdate:
        rollingUpdate: {partition: 0, maxUnavailable: 1}
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
    volumeClaimTemplates[]:
      apiVersion: v1
      kind: PersistentVolumeClaim
      spec: {volumeMode: Filesystem}

StorageClass:
  reclaimPolicy: Delete
  volumeBindingMode: Immediate

ValidatingWebhookConfiguration:
  webhooks[]:
    failurePolicy: Fail
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    timeoutSeconds: 10
    rules[]: *rule
    clientConfig?: *client
