# No node has both labels.
server: {exposeGossipAndRPCPorts: true, nodeSelector: "pool: consul"}
client: {enabled: true, nodeSelector: {pool: apps}}
