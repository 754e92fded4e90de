webhook:
  - {required: [sources]}
  - {at: "destination|sources[].namespace", needs: namespaces}
  - {at: "jwt.providers[]", required: [name]}

  - {at: "sources[]", required: [name]}
  - {at: "sources[]", exactly-one: [action, permissions]}
  - {at: "sources[]", at-most-one: [peer, partition, samenessGroup]}
  - {at: "sources[].action", enum: [allow, deny]}
  - {at: "sources[].peer|partition|samenessGroup", format: no-asterisk}
  - {at: "sources[].partition", needs: partitions}
  - {at: "sources[].description", max-bytes: 512}

  - {at: "sources[].permissions[]", required: [action]}
  - {at: "sources[].permissions[].action", enum: [allow, deny]}
  - {at: "sources[].permissions[].jwt.providers[]", required: [name]}
  - {at: "sources[].permissions[].http", use: PathMatch}
  - {at: "sources[].permissions[].http.methods", unique: []}
  - {at: "sources[].permissions[].http.methods[]", enum: [GET, HEAD, POST, PUT, PATCH, DELETE, CONNECT, OPTIONS, TRACE]}
  - {at: "sources[].permissions[].http.header[]", at-most-one: [exact, prefix, suffix, contains, regex, present]}
  - {at: "sources[].permissions[].http.header[]", if: ignoreCase, forbidden: [present, regex]}
consul:
  - required: [destination.name]
    hint: name the destination service; a resource that was applied without it cannot be deleted until its finalizer is removed
  - {at: "destination|sources[].name|namespace", format: whole-wildcard}
  - {at: "destination|sources[]", if: {namespace: ["*"]}, then: name, enum: ["*"]}
  - {at: sources, unique: [name, namespace, partition, peer, samenessGroup]}
  - {check: wildcard-permissions}
  - {at: "sources[].permissions[]", required: [http]}
  - {at: "sources[].permissions[].http", at-least-one: [pathExact, pathPrefix, pathRegex, header, methods]}
  - {at: "sources[].permissions[].http.header[]", required: [name]}
  - {at: "sources[].permissions[].http.header[]", at-least-one: [exact, prefix, suffix, contains, regex, present]}
  - {at: "sources[].samenessGroup", needs: enterprise}
