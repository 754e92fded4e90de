meshGateway:
  enabled: true
  hostPort: 9443
  wanAddress: {source: NodeIP, port: 9443}
