webhook:
  - {use: Peering}
