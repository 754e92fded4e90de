"""A model of how Consul's injector reads a pod, for the workload and annotation checks."""
