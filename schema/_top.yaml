# Top-level keys of the values. Each section has its own file, named after its key.

# the order of the sections in the documentation; unlisted sections come last
order: [global, server, externalServers, client, dns, ui, syncCatalog, connectInject, meshGateway, ingressGateways,
  terminatingGateways, webhookCertManager, pods, prometheus, tests, telemetryCollector, ai]

# Helm's two conventional name overrides; they have no default
properties:
  nameOverride:
    $ref: "#/$defs/name"
    description: >-
      Replaces `consul` in the `app` label of every object and in names derived from the release name. Selectors are
      immutable, so Kubernetes rejects a change to this value on a running release.
  fullnameOverride:
    $ref: "#/$defs/name"
    description: >-
      Name prefix for all objects, instead of the prefix derived from the release name. Takes precedence over
      `global.name`.
