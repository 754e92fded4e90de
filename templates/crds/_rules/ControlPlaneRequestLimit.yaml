name: controlplanerequestlimit
webhook:
  - {required: [mode, writeRate]}
  - {at: mode, enum: [permissive, enforcing, disabled]}
  - {at: readRate|writeRate, min: 0}
  # each category, such as `kv`
  - {at: "*", required: [writeRate]}
  - {at: "*.readRate|writeRate", min: 0}
