name: global
webhook:
  - {use: Proxy}
  - {at: failoverPolicy, use: FailoverPolicy}
  - {at: prioritizeByLocality, use: LocalityOrder}
  - {at: accessLogs.type, enum: [stdout, stderr, file]}
  - {at: accessLogs, if: {type: [file]}, required: [path]}
  - {at: accessLogs, unless: {type: [file]}, forbidden: [path]}
  - {at: accessLogs, at-most-one: [jsonFormat, textFormat]}
  - {at: accessLogs.jsonFormat, format: json}
