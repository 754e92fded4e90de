# A container is a map; checks between objects read it.
lenient: true
values:
  server: {extraContainers: [sidecar]}
refused: {server.extraContainers.0: refused-by-kubernetes}
