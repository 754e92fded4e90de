# five servers tolerate two failures
server:
  replicas: 5
