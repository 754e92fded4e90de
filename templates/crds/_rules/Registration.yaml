webhook:
  - {required: [node, address, service.name]}
  - {at: check, required: [name, status, definition.intervalDuration]}
  - {at: check.status, enum: [passing, warning, critical]}
  - {at: check.definition.intervalDuration|timeoutDuration|deregisterCriticalServiceAfterDuration, format: duration}
