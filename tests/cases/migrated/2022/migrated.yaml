# partition "team-a" of the shared servers
global:
  enabled: false
  name: consul
  image: "hashicorp/consul-enterprise:1.13.2-ent"
  enableConsulNamespaces: true
  adminPartitions:
    enabled: true
    name: team-a
  peering:
    enabled: true
    tokenGeneration:
      serverAddresses:
        source: "static"
        static: ["203.0.113.10:8503"]
  tls:
    enabled: true
    caCert:
      secretName: consul-ca-cert
      secretKey: tls.crt

server:
  enabled: false
  exposeService:
    nodePort:
      https: 30501
      rpc: 30300
      serf: 30301
    type: NodePort

externalServers:
  enabled: true
  hosts: [consul.example.com]

connectInject:
  enabled: false
  apiGateway:
    managedGatewayClass:
      # through the load balancer of the cloud
      serviceType: LoadBalancer
      copyAnnotations:
        service:
          annotations: |
            - service.beta.kubernetes.io/aws-load-balancer-type
      deployment:
        defaultInstances: 2
        maxInstances: 4
        minInstances: 1

controller:
  enabled: true   # only the configuration entries, no sidecars here

meshGateway:
  enabled: true

apiGateway:
  enabled: true
  controller:
    tolerations: |
      - operator: Exists
