# The ServiceAccount and token that Consul's Kubernetes auth method uses to review login tokens.
when: facts.acls
