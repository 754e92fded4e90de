ai:
  enabled: false
