name: mesh
webhook:
  - {at: tls.incoming|outgoing, use: TLSVersions}
  - {at: peering.peerThroughMeshGateways, needs: default-partition}
  - at: http.incoming.requestNormalization.pathWithEscapedSlashesAction
    enum: [IMPLEMENTATION_SPECIFIC_DEFAULT, KEEP_UNCHANGED, REJECT_REQUEST, UNESCAPE_AND_REDIRECT, UNESCAPE_AND_FORWARD]
  - at: http.incoming.requestNormalization.headersWithUnderscoresAction
    enum: [ALLOW, REJECT_REQUEST, DROP_HEADER]
