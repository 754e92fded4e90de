# Known vulnerabilities in the images that a chart runs, by CVE ID, newest first for each image. `chartgen check` warns
# about those that apply to the values, and never suggests an affected image. To update this table, see
# docs/contributing/release-process.md.
#
#   image    the kind of image, as in _versions.yaml
#   from     the first affected version
#   fixed    the versions with the fix. The last entry covers all later versions; the others cover only their own minor
#            version. Versions that end in -ent exist only for Consul Enterprise
#   when     the values that must be enabled for the vulnerability to apply; omitted if it always applies
#   cvss     the CVSS base score; omitted if none is published
#   what     a noun phrase that summarizes the vulnerability, shown in parentheses after the CVE ID
#   source   the advisory
#
# Envoy vulnerabilities are listed under the dataplane versions that bundle the affected Envoy. The Envoy version in
# dataplanes 1.8.17, 1.8.18 and 2.0.4 is not published, so they count as affected.

vulnerabilities:
  CVE-2026-110720:
    image: control_plane
    from: 0.42.0
    fixed: [1.8.18, 2.1.0]
    when: [global.acls.manageSystemACLs]
    cvss: 9.9
    what: login as a Consul component by a ServiceAccount in another namespace
    source: https://discuss.hashicorp.com/t/hcsec-2026-50-consul-k8s-vulnerable-to-a-cross-namespace-authorization-bypass-in-component-acl-binding-rules/77915

  CVE-2026-135265:
    image: consul
    from: 1.4.0
    fixed: [1.21.20-ent, 2.1.1]
    what: crash on a malformed RPC transaction
    source: https://github.com/CVEProject/cvelistV5/blob/main/cves/2026/135xxx/CVE-2026-135265.json

  CVE-2026-135251:
    image: consul
    from: 1.13.0
    fixed: [1.21.20-ent, 2.1.1]
    when: [global.acls.manageSystemACLs]
    what: ACL bypass in transactions
    source: https://github.com/CVEProject/cvelistV5/blob/main/cves/2026/135xxx/CVE-2026-135251.json

  CVE-2026-115804:
    image: consul
    from: 0.7.2
    fixed: [1.21.19-ent, 2.1.0]
    when: [global.acls.manageSystemACLs]
    cvss: 6.4
    what: health check tampering across services on a node
    source: https://discuss.hashicorp.com/t/hcsec-2026-49-consul-vulnerable-to-an-authorization-bypass-in-health-check-registration/77914

  CVE-2026-105626:
    image: consul
    from: 0.6.0
    fixed: [1.21.19-ent, 2.1.0]
    cvss: 7.5
    what: unauthenticated memory exhaustion through large HTTP requests
    source: https://discuss.hashicorp.com/t/hcsec-2026-48-consul-vulnerable-to-a-denial-of-service-in-http-apis/77913

  CVE-2026-105608:
    image: consul
    from: 2.0.4
    fixed: [1.21.19-ent, 2.1.0]
    when: [connectInject.enabled, global.acls.manageSystemACLs]
    cvss: 8.8
    what: arbitrary proxy configuration with `service:write`
    source: https://discuss.hashicorp.com/t/hcsec-2026-47-consul-vulnerable-to-an-authorization-bypass-in-service-mesh-registration/77912

  CVE-2026-105765:
    image: consul
    from: 1.17.0
    fixed: [1.21.19-ent, 2.1.0]
    when: [global.acls.manageSystemACLs]
    cvss: 7.5
    what: unauthenticated access to service private keys
    source: https://discuss.hashicorp.com/t/hcsec-2026-46-consul-vulnerable-to-an-authorization-bypass-in-the-agents-service-mesh-leaf-certificate-api/77911

  CVE-2026-88021:
    image: consul
    from: 1.9.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    when: [connectInject.enabled]
    cvss: 7.5
    what: authorization bypass between services with similar names
    source: https://discuss.hashicorp.com/t/hcsec-2026-37-consul-vulnerable-to-an-authorization-bypass-in-the-connect-service-mesh/77739

  CVE-2026-87107:
    image: consul
    from: 1.21.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    when: [global.acls.manageSystemACLs, global.peering.enabled]
    cvss: 5.4
    what: unauthorized deletion of catalog entries exported by a peer
    source: https://discuss.hashicorp.com/t/hcsec-2026-36-consul-vulnerable-to-an-authorization-bypass-in-the-catalog-deregistration-path/77738

  CVE-2026-87106:
    image: consul
    from: 1.21.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    cvss: 6.5
    what: unauthenticated memory exhaustion through the RPC port
    source: https://discuss.hashicorp.com/t/hcsec-2026-35-consul-vulnerable-to-a-denial-of-service-in-the-native-rpc-listener/77737

  CVE-2026-87090:
    image: consul
    from: 0.1.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    when: [global.acls.manageSystemACLs]
    cvss: 8.3
    what: node takeover with `node:write`
    source: https://discuss.hashicorp.com/t/hcsec-2026-34-consul-vulnerable-to-an-authorization-bypass-in-the-catalog-node-write-path/77736

  CVE-2026-19016:
    image: consul
    from: 1.19.1
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    when: [global.acls.manageSystemACLs]
    cvss: 4.2
    what: unauthorized session deletion through the RPC port
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-15970:
    image: consul
    from: 1.20.1
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    when: [connectInject.enabled]
    cvss: 4.2
    what: intention bypass on proxies with a custom public listener
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-19014:
    image: consul
    from: 1.17.0
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    when: [connectInject.enabled]
    cvss: 4.3
    what: memory exhaustion through authorization requests
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-19113:
    image: consul
    from: 1.3.0
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    cvss: 5.3
    what: unauthenticated memory exhaustion through large requests
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-15972:
    image: consul
    from: 1.13.0
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    cvss: 7.5
    what: unauthenticated denial of service through the gRPC port
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-2808:
    image: consul
    from: 0.1.0
    fixed: [1.18.21-ent, 1.21.11-ent, 1.22.5]
    when: [global.secretsBackend.vault.enabled]
    cvss: 6.8
    what: arbitrary file read on servers through the CA configuration
    source: https://discuss.hashicorp.com/t/hcsec-2026-02-consul-vulnerable-to-arbitrary-file-reads-through-the-vault-kubernetes-authentication-provider/77232

  CVE-2025-11374:
    image: consul
    from: 0.1.0
    fixed: [1.18.12-ent, 1.20.8-ent, 1.21.6-ent, 1.22.0]
    cvss: 6.5
    what: memory exhaustion through KV requests with a wrong length
    source: https://discuss.hashicorp.com/t/hcsec-2025-29-consuls-kv-endpoint-is-vulnerable-to-denial-of-service/76724

  CVE-2025-11375:
    image: consul
    from: 0.1.0
    fixed: [1.18.12-ent, 1.20.8-ent, 1.21.6-ent, 1.22.0]
    cvss: 6.5
    what: memory exhaustion through large events
    source: https://discuss.hashicorp.com/t/hcsec-2025-28-consuls-event-endpoint-is-vulnerable-to-denial-of-service/76723

  CVE-2024-10086:
    image: consul
    from: 1.4.1
    fixed: [1.15.15-ent, 1.18.5-ent, 1.19.3-ent, 1.20.0]
    cvss: 6.1
    what: reflected cross-site scripting
    source: https://discuss.hashicorp.com/t/hcsec-2024-24-consul-vulnerable-to-reflected-xss-on-content-type-error-manipulation

  CVE-2024-10006:
    image: consul
    from: 1.9.0
    fixed: [1.15.15-ent, 1.18.5-ent, 1.19.3-ent, 1.20.1]
    when: [connectInject.enabled]
    cvss: 8.3
    what: intention bypass through crafted headers
    source: https://discuss.hashicorp.com/t/hcsec-2024-23-consul-l7-intentions-vulnerable-to-headers-bypass

  CVE-2024-10005:
    image: consul
    from: 1.9.0
    fixed: [1.15.15-ent, 1.18.5-ent, 1.19.3-ent, 1.20.1]
    when: [connectInject.enabled]
    cvss: 8.1
    what: intention bypass through crafted URL paths
    source: https://discuss.hashicorp.com/t/hcsec-2024-22-consul-l7-intentions-vulnerable-to-url-path-bypass

  CVE-2023-3518:
    image: consul
    from: 1.16.0
    fixed: [1.16.1]
    when: [connectInject.enabled]
    cvss: 7.4
    what: service identity mismatch in intentions with JWT authorization
    source: https://discuss.hashicorp.com/t/hcsec-2023-25-consul-jwt-auth-in-l7-intentions-allow-for-mismatched-service-identity-and-jwt-providers/57004

  CVE-2023-2816:
    image: consul
    from: 1.15.0
    fixed: [1.15.3]
    when: [connectInject.enabled, global.acls.manageSystemACLs]
    cvss: 8.7
    what: modification of downstream proxies with `service:write`
    source: https://discuss.hashicorp.com/t/hcsec-2023-16-consul-envoy-extension-downstream-proxy-configuration-by-upstream-service-owner/54525

  CVE-2023-1297:
    image: consul
    from: 1.14.0
    fixed: [1.14.5, 1.15.3]
    when: [global.peering.enabled]
    cvss: 4.9
    what: denial of service when a peer has a service of the same name
    source: https://discuss.hashicorp.com/t/hcsec-2023-15-consul-cluster-peering-can-result-in-denial-of-service/54515

  CVE-2023-0845:
    image: consul
    from: 1.14.0
    fixed: [1.14.5]
    when: [global.peering.enabled, connectInject.enabled]
    cvss: 4.9
    what: server crash with certain services behind gateways
    source: https://discuss.hashicorp.com/t/hcsec-2023-06-consul-server-panic-when-ingress-and-api-gateways-configured-with-peering-connections/51197

  CVE-2022-3920:
    image: consul
    from: 1.13.0
    fixed: [1.14.0]
    when: [global.peering.enabled, global.acls.manageSystemACLs]
    cvss: 5.3
    what: disclosure of services imported from peers in the UI
    source: https://discuss.hashicorp.com/t/hcsec-2022-28-consul-cluster-peering-leaks-imported-nodes-services-information/46946

  CVE-2022-40716:
    image: consul
    from: 1.2.0
    fixed: [1.11.9, 1.12.5, 1.13.2]
    when: [connectInject.enabled]
    cvss: 6.5
    what: intention bypass through certificates with several names
    source: https://discuss.hashicorp.com/t/hcsec-2022-20-consul-service-mesh-intention-bypass-with-malicious-certificate-signing-request/44628

  CVE-2022-29153:
    image: consul
    from: 0.1.0
    fixed: [1.9.17, 1.10.10, 1.11.5]
    when: [client.enabled]
    cvss: 7.5
    what: server-side request forgery through HTTP health check redirects
    source: https://discuss.hashicorp.com/t/hcsec-2022-10-consul-s-http-health-check-may-allow-server-side-request-forgery/38393

  CVE-2022-24687:
    image: consul
    from: 1.8.0
    fixed: [1.9.15, 1.10.8, 1.11.3]
    when: [ingressGateways.enabled]
    cvss: 6.5
    what: server crash through a crafted service registration
    source: https://discuss.hashicorp.com/t/hcsec-2022-05-consul-ingress-gateway-panic-can-shutdown-servers

  CVE-2026-73552:
    image: dataplane
    from: 1.0.0
    fixed: [2.1.0]
    when: [connectInject.enabled]
    cvss: 7.5
    what: intention bypass through non-ASCII headers
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-23xh-2qxr-3xv8

  CVE-2026-73550:
    image: dataplane
    from: 1.0.0
    fixed: [2.1.0]
    when: [connectInject.enabled]
    cvss: 7.5
    what: memory exhaustion through HTTP/2 requests with many Host headers
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-qgf6-qvhw-4hvh

  CVE-2026-47774:
    image: dataplane
    from: 1.0.0
    fixed: [1.8.14, 1.9.9, 2.0.1]
    when: [connectInject.enabled]
    cvss: 7.5
    what: memory exhaustion through HTTP/2 requests with many cookies
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-22m2-hvr2-xqc8

  CVE-2026-26308:
    image: dataplane
    from: 1.0.0
    fixed: [1.7.13, 1.8.11, 1.9.6]
    when: [connectInject.enabled]
    cvss: 7.5
    what: intention bypass through duplicate headers
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-ghc4-35x6-crw5

  CVE-2024-53271:
    image: dataplane
    from: 1.6.0
    fixed: [1.6.2]
    when: [connectInject.enabled]
    cvss: 7.1
    what: crash on certain HTTP 1xx responses
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-rmm5-h2wv-mg4f

  CVE-2024-34363:
    image: dataplane
    from: 1.4.0
    fixed: [1.4.3]
    when: [connectInject.enabled]
    cvss: 7.5
    what: crash when logging a request as JSON
    source: https://github.com/bitnami/vulndb/blob/main/data/envoy/BIT-envoy-2024-34363.json

  CVE-2024-30255:
    image: dataplane
    from: 1.0.0
    fixed: [1.1.11, 1.2.8, 1.3.5, 1.4.2]
    when: [connectInject.enabled]
    cvss: 7.5
    what: CPU exhaustion through an HTTP/2 CONTINUATION flood
    source: https://github.com/bitnami/vulndb/blob/main/data/envoy/BIT-envoy-2024-30255.json

  CVE-2023-44487:
    image: dataplane
    from: 1.0.0
    fixed: [1.0.7, 1.1.6, 1.2.3]
    when: [connectInject.enabled]
    cvss: 7.5
    what: denial of service through HTTP/2 rapid reset
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-jhv4-f7mr-xx76

  CVE-2023-35945:
    image: dataplane
    from: 1.0.0
    fixed: [1.0.6, 1.1.5, 1.2.2]
    when: [connectInject.enabled]
    cvss: 7.5
    what: memory leak when an upstream closes HTTP/2 connections
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-jfxv-29pc-x22r

  CVE-2023-27491:
    image: dataplane
    from: 1.0.0
    fixed: [1.0.2, 1.1.1]
    when: [connectInject.enabled]
    cvss: 9.1
    what: policy bypass through malformed HTTP/2 requests
    source: https://github.com/bitnami/vulndb/blob/main/data/envoy/BIT-envoy-2023-27491.json

# Vulnerabilities that are deliberately omitted, with the reason.
omitted:
  CVE-2021-41803: requires auto_config with JWT, which the chart does not set; fixed together with CVE-2022-40716
  CVE-2025-11392: has no public record; affected versions also have CVE-2025-11375
  CVE-2026-135255: requires blocked endpoints in extraConfig; affected versions also have CVE-2026-135265
  CVE-2026-19012: requires a move from Enterprise to Community Edition; affected versions also have CVE-2026-15972
  CVE-2026-19017: requires a Vault CA login that the chart does not use; affected versions also have CVE-2026-15972
