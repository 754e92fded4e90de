# Definitions shared by several CRDs. The notation is described in docs/contributing/crds.md.
columns:
  age: Age date .metadata.creationTimestamp
  synced: Synced string .status.conditions[?(@.type=="Synced")].status
  last-synced: Last Synced date .status.lastSyncedTime
annotations:
  generated-0.12:
    controller-gen.kubebuilder.io/version: v0.12.1
  generated:
    controller-gen.kubebuilder.io/version: v0.14.0
  gateway-api:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/1538
    gateway.networking.k8s.io/bundle-version: v0.6.2
    gateway.networking.k8s.io/channel: experimental
  gateway-api-1.6:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
  gateway-api-copy:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/1538
# the warning that the API server returns for a deprecated version
deprecation:
  The {version} version of {kind} has been deprecated and will be removed in a future release of the API.
  Please upgrade to {stored}.
types: |
  # ---- names and limits
  Namespace string 1..63 /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/  # A Kubernetes namespace.
  ObjectName string 1..253  # Name of a Kubernetes object.
  KindName string 1..63 /^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$/  # Kind of a Kubernetes object.
  GroupName string ..253 /^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/  # API group; empty for the core group.
  PreciseHostname string 1..253 /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/  # A DNS name without wildcard.
  Hostname string 1..253 /^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/  # A DNS name; its first label may be `*`.
  HeaderName string 1..256 /^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$/  # Name of a header; upper and lower case are the same.
  ControllerName string 1..253 /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$/  # A controller, as domain/path.
  Port int32 1..65535       # A network port.
  Quantity int-or-string /^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$/  # An amount such as 500m or 1Gi.

  # ---- status and conditions
  SyncStatus object                # How the object fares in Consul; written by the controller.
    conditions [SyncCondition]     # Findings about the object, one of each type.
    lastSyncedTime date-time       # When the object was last written to Consul.
  SyncCondition object             # One finding of the controller.
    lastTransitionTime date-time   # When the status last changed.
    message string                 # The reason in a sentence.
    reason string                  # The reason in one word.
    status! string                 # True, False or Unknown.
    type! string                   # What the finding is about, such as Synced.
  Condition object                 # One finding of the controller.
    lastTransitionTime! date-time  # When the status last changed.
    message! string ..32768        # The reason in a sentence; may be empty.
    observedGeneration int64 0..   # Generation of the object that the finding is about.
    reason! string 1..1024 /^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$/  # The reason in one word.
    status! True|False|Unknown     # Whether the finding holds.
    type! string ..316 /^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$/  # What the finding is about.

  # ---- Gateway API routes
  ParentRef object                            # What a route wants to be attached to, usually a gateway.
    group GroupName = $group                  # API group of the parent.
    kind KindName = Gateway                   # Kind of the parent.
    name! ObjectName                          # Name of the parent.
    namespace Namespace                       # Namespace of the parent; by default that of the route.
    port Port                                 # Attach only to the parent's listeners on this port.
    sectionName PreciseHostname               # Attach only to the listener of this name.
  RouteStatus object                          # What the route's parents make of it.
    parents! [RouteParent] ..32               # One entry for each parent that answered.
  RouteParent object
    conditions [Condition] 1..8 keyed:type    # Findings about the route at this parent.
    controllerName! ControllerName            # Controller that wrote the entry.
    parentRef! ParentRef                      # The parent that the entry is about.
  BackendRef object                           # Where requests go, usually a service.
    group GroupName = ""                      # API group of the target.
    kind KindName = Service                   # Kind of the target.
    name! ObjectName                          # Name of the target.
    namespace Namespace                       # Namespace of the target; by default that of the route.
    port Port                                 # Port of the target; a service needs one.
  WeightedBackendRef BackendRef               # One of several targets and its share.
    weight int32 0..1000000 = 1               # Share of the requests, in proportion to the other targets' weights.
  HeaderValue object                          # A header.
    name! HeaderName
    value! string 1..4096                     # Value of the header.
  HeaderFilter object                         # Changes headers.
    add [HeaderValue] ..16 keyed:name         # Headers to add to those that are there.
    remove [string] ..16                      # Names of headers to take away.
    set [HeaderValue] ..16 keyed:name         # Headers to set, whatever was there.
  MirrorFilter object                         # Sends a copy of each request elsewhere and ignores the answers.
    backendRef! BackendRef                    # Where the copies go.
  ExtensionRef object                         # A filter that is an object of its own.
    group! GroupName                          # API group of the filter.
    kind! KindName                            # Kind of the filter, such as RouteRetryFilter.
    name! ObjectName                          # Name of the filter, in the route's namespace.

  # ---- Gateway API routes, version 1.6 and later
  ParentRefs [ParentRef] ..32 atomic          # Gateways that the route is to be attached to.
    rule: self.all(p1, self.all(p2, p1.group == p2.group && p1.kind == p2.kind && p1.name == p2.name && (((!has(p1.__namespace__) || p1.__namespace__ == '') && (!has(p2.__namespace__) || p2.__namespace__ == '')) || (has(p1.__namespace__) && has(p2.__namespace__) && p1.__namespace__ == p2.__namespace__ )) ? ((!has(p1.sectionName) || p1.sectionName == '') == (!has(p2.sectionName) || p2.sectionName == '')) : true))  # With several references to one parent, each needs a sectionName.
    rule: self.all(p1, self.exists_one(p2, p1.group == p2.group && p1.kind == p2.kind && p1.name == p2.name && (((!has(p1.__namespace__) || p1.__namespace__ == '') && (!has(p2.__namespace__) || p2.__namespace__ == '')) || (has(p1.__namespace__) && has(p2.__namespace__) && p1.__namespace__ == p2.__namespace__ )) && (((!has(p1.sectionName) || p1.sectionName == '') && (!has(p2.sectionName) || p2.sectionName == '')) || (has(p1.sectionName) && has(p2.sectionName) && p1.sectionName == p2.sectionName))))  # Two references are the same.
  CheckedRouteStatus RouteStatus
    parents! [RouteParent] ..32 atomic        # One entry for each parent that answered.
      conditions! [Condition] 1..8 keyed:type # Findings about the route at this parent.
  CheckedBackendRef BackendRef
    rule: (size(self.group) == 0 && self.kind == 'Service') ? has(self.port) : true  # A service needs a port.
  CheckedWeightedBackendRef CheckedBackendRef
    weight int32 0..1000000 = 1               # Share of the requests, in proportion to the other targets' weights.

  # ---- pods
  Resources object                  # What the containers ask for and may use at most.
    claims [object] keyed:name      # Resource claims of the pod that the container uses.
      name! string                  # Name of the claim.
    limits {Quantity}               # The most that may be used, by resource.
    requests {Quantity}             # What is reserved, by resource.
  Toleration object                 # A taint that the pods put up with.
    effect string                   # Effect of the taint; all when empty.
    key string                      # Key of the taint; all when empty.
    operator string                 # Exists or Equal.
    tolerationSeconds int64         # For how long a NoExecute taint is put up with.
    value string                    # Value of the taint, for Equal.
  Requirement object                # A condition on a label or field.
    key! string                     # The label or field.
    operator! string                # In, NotIn, Exists, DoesNotExist (on nodes Gt and Lt too).
    values [string]                 # Values to compare with.
  LabelSelector object atomic       # Selects objects by their labels; all conditions must hold.
    matchExpressions [Requirement]  # Conditions on labels.
    matchLabels {string}            # Labels that must be there with this value.

  # ---- Consul config entries
  SDS object                       # Certificate from a secret discovery service.
    certResource string            # Resource to ask the service for.
    clusterName string             # Proxy cluster through which the service is reached.
  MeshGateway object               # How traffic to other datacenters uses mesh gateways.
    mode string                    # none, local or remote.
  TransparentProxy object          # How the transparent proxy behaves.
    dialedDirectly boolean         # Whether instances may be called by their own address.
    outboundListenerPort integer   # Port to which outgoing traffic is redirected.
  Locality object                  # Where it runs.
    region string                  # Region of the cloud.
    zone string                    # Zone of the region.
  LocalityOrder object             # Prefer instances that are near.
    mode string                    # none or failover.
  FailoverPolicy object            # Which instances a failover prefers.
    mode string                    # default, sequential or order-by-locality.
    regions [string]               # Regions to try, in this order.
  Expose object                    # Paths that are open to callers outside the mesh.
    checks boolean                 # Open the paths of the service's HTTP and gRPC checks.
    paths [object]                 # Paths to open.
      listenerPort integer         # Port on which the proxy offers the path.
      localPathPort integer        # Port of the service behind it.
      path string                  # The path.
      protocol string              # http or http2.
  EnvoyExtension object            # An extension of the proxy.
    arguments object open          # Arguments of the extension; what it takes is its own affair.
    name string                    # Name of the extension.
    required boolean               # Whether a proxy may not start without it.
  PassiveHealthCheck object        # Takes instances out that fail too often.
    baseEjectionTime string        # How long an instance stays out the first time.
    enforcingConsecutive5xx int32  # Chance in per cent that failures in a row take an instance out.
    interval string                # Time between two looks at the instances.
    maxEjectionPercent int32       # The most instances that may be out at once, in per cent.
    maxFailures int32              # Failures in a row that take an instance out.
  Headers object                   # Changes headers.
    add {string}                   # Headers to add to those that are there.
    remove [string]                # Names of headers to take away.
    set {string}                   # Headers to set, whatever was there.
  RequiredJWT object               # Tokens that a request must carry.
    providers! [object]            # Providers of tokens, one of which must vouch for the request.
      name! string                 # Name of the JWTProvider.
      verifyClaims [object]        # Claims that must have a certain value.
        path! [string]             # Way to the claim in the token.
        value! string              # Value that the claim must have.

  # ---- peering
  PeerSpec object               # The peering that is wanted.
    peer! object                # The other cluster.
      secret PeerSecret         # Where the peering token is.
  PeerSecret object             # A secret.
    backend string              # Kind of store; kubernetes is the only one.
    key string                  # Key in the secret.
    name string                 # Name of the secret.
  PeerStatus SyncStatus         # How the peering fares.
    latestPeeringVersion int64  # Newest version annotation that was acted upon.
    secret PeerSecret           # The secret that was used.
      resourceVersion string    # Version of that secret.
