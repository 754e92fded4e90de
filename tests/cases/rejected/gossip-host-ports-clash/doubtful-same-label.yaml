server: {exposeGossipAndRPCPorts: true, nodeSelector: "pool: consul"}
client: {enabled: true, nodeSelector: {pool: consul, disk: ssd}}
