name: global
webhook:
  - {needs: global-config-token}
  - {at: config.readRate|writeRate, min: 0}
  - {at: "config.excludeEndpoints[]", format: not-empty}
