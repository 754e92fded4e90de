webhook:
  - {at: "services[]", if: certFile, required: [keyFile]}
  - {at: "services[]", if: keyFile, required: [certFile]}
  - {at: "services[].namespace", needs: namespaces}
consul:
  - {at: services, unique: [name, namespace]}
  - {at: "services[]", required: [name]}
  - {at: "services[]", if: certFile, required: [caFile]}
  - {at: "services[].namespace", format: not-wildcard}
