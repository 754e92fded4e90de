meshGateway:
  enabled: true
  wanAddress: {source: NodeIP}
