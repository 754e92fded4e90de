server:
  connect: false
connectInject:
  enabled: false
