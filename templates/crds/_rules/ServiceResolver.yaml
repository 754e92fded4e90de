webhook:
  - {if: failover.*, forbidden: [redirect]}
  - {at: connectTimeout|requestTimeout, format: duration, even-empty: true}
  - {at: prioritizeByLocality, use: LocalityOrder}
  - {at: subsets, check: subset-names}
  - {at: subsets.*.filter, format: filter}

  - {at: redirect, at-least-one: [service, serviceSubset, namespace, partition, datacenter, peer, samenessGroup]}
  - {at: redirect, if: peer|samenessGroup, forbidden: [serviceSubset, partition, datacenter]}
  - {at: redirect, if: serviceSubset|namespace|partition|peer, required: [service]}
  - {at: redirect, use: Tenancy}
  - {at: redirect.datacenter, needs: default-partition}
  - {at: redirect, check: redirect-partition}

  - {at: failover.*, at-least-one: [service, serviceSubset, namespace, datacenters, targets, policy, samenessGroup]}
  - {at: failover.*, if: samenessGroup, forbidden: [datacenters, serviceSubset, targets]}
  - {at: failover.*, if: targets, forbidden: [datacenters, serviceSubset, service]}
  - {at: failover.*.namespace, needs: namespaces}
  - {at: failover.*.policy, use: FailoverPolicy}
  - at: failover.*.datacenters
    needs: explicit-default-partition
    hint: "list the datacenters as targets instead, such as targets: [{datacenter: dc2}]"
  - {at: "failover.*.datacenters[]", format: not-empty}
  - {at: "failover.*.targets[]", if: peer, forbidden: [serviceSubset, partition, datacenter]}
  - {at: "failover.*.targets[]", at-most-one: [partition, datacenter]}

  - {at: loadBalancer.ringHashConfig|leastRequestConfig.*, min: 0}
  - {at: "loadBalancer.hashPolicies[].field", enum: [header, cookie, query_parameter]}
  - {at: "loadBalancer.hashPolicies[]", at-most-one: [field, sourceIP]}
  - {at: "loadBalancer.hashPolicies[]", if: field, unless: sourceIP, required: [fieldValue]}
  - {at: "loadBalancer.hashPolicies[].cookieConfig.ttl", format: duration, even-empty: true}
  - {at: "loadBalancer.hashPolicies[].cookieConfig", check: session-cookie}
consul:
  - {at: connectTimeout|requestTimeout, format: not-negative}
  - {check: own-subsets}
  - {at: redirect.samenessGroup, needs: enterprise}
  - {at: failover.*.samenessGroup, needs: enterprise}
  - {at: "failover.*.targets[].namespace|partition", needs: enterprise}

  - {at: loadBalancer.policy, enum: [random, round_robin, least_request, ring_hash, maglev]}
  - {at: loadBalancer, unless: {policy: [ring_hash]}, forbidden: [ringHashConfig]}
  - {at: loadBalancer, unless: {policy: [least_request]}, forbidden: [leastRequestConfig]}
  - {at: loadBalancer, unless: {policy: [ring_hash, maglev]}, forbidden: [hashPolicies]}
  - {at: "loadBalancer.hashPolicies[]", if: sourceIP, forbidden: [fieldValue]}
  - {at: "loadBalancer.hashPolicies[]", if: fieldValue, unless: sourceIP, required: [field]}
  - {at: "loadBalancer.hashPolicies[]", unless: {field: [cookie]}, forbidden: [cookieConfig]}
