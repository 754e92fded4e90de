server:
  connect: false
connectInject:
  enabled: true
