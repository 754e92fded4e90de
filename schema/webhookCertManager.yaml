description: >-
  The pod that issues the injector's webhook certificate and renews it before it expires. It is deployed with
  `connectInject`, unless Vault issues the certificate.
type: object
properties:
  tolerations:
    $ref: "#/$defs/tolerations"
    x-templated: true
    default: null
    description: Tolerations for the webhook-cert-manager pod, as a list or a YAML string.
  nodeSelector:
    $ref: "#/$defs/nodeSelector"
    x-templated: true
    default: null
    description: Node selector for the webhook-cert-manager pod, as a map or a YAML string.
  resources:
    $ref: "#/$defs/resourcesMap"
    x-subject: webhook-cert-manager
    description: CPU and memory for the webhook-cert-manager container.
    default:
      requests: {memory: 50Mi, cpu: 100m}
      limits: {memory: 50Mi, cpu: 100m}
