# The servers: a StatefulSet, its headless Service, and their configuration and RBAC.
when: facts.server
