webhook:
  - {check: default-namespace}
  - {required: [members]}
  - {at: members, unique: [partition, peer]}
  - {at: "members[]", exactly-one: [partition, peer]}
  - {check: local-member}
consul:
  - {needs: enterprise}
