webhook:
  - {check: partition-name}
  - {required: [services]}
  - {at: "services[]", required: [consumers]}
  - {at: "services[].namespace", needs: namespaces}
  - {at: "services[].consumers[]", exactly-one: [peer, partition, samenessGroup]}
  - {at: "services[].consumers[].peer|partition|samenessGroup", format: not-wildcard}
  - {at: "services[].consumers[].partition", needs: partitions}
consul:
  - {at: "services[]", required: [name]}
  - {at: "services[]", if: {namespace: ["*"]}, then: name, enum: ["*"]}
  - {at: "services[].consumers[].samenessGroup", needs: enterprise}
