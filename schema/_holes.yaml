# Known security holes in the images that a chart runs, by the number of the CVE, the newest first. `chartgen check` warns of those
# that the values leave open, and suggests no image that has one. To bring the table up to date: docs/contributing/release-process.md.
#
#   image    the kind of image, as in _versions.yaml
#   from     the first release that has the hole
#   fixed    the releases that close it: the last of them for all later releases, the others for their own line (major.minor).
#            Those that end with -ent exist for Consul Enterprise only
#   when     the settings that have to be on before the hole is there; left out where it is always there
#   cvss     how bad it is, from 0 to 10, by the record; left out where no number is public
#   what     what the image does, as the end of "IMAGE …"
#   source   where that is from
#
# Holes of Envoy are those of the dataplane that contains it, with the dataplane's versions. It is not public which Envoy the
# dataplanes 1.8.17, 1.8.18 and 2.0.4 contain: they count as open until somebody knows better.

holes:
  CVE-2026-110720:
    image: control_plane
    from: 0.42.0
    fixed: [1.8.18, 2.1.0]
    when: [global.acls.manageSystemACLs]
    cvss: 9.9
    what: lets a ServiceAccount of any other namespace log in as a component of Consul
    source: https://discuss.hashicorp.com/t/hcsec-2026-50-consul-k8s-vulnerable-to-a-cross-namespace-authorization-bypass-in-component-acl-binding-rules/77915

  CVE-2026-135265:
    image: consul
    from: 1.4.0
    fixed: [1.21.20-ent, 2.1.1]
    what: stops at a malformed transaction to its RPC port
    source: https://github.com/CVEProject/cvelistV5/blob/main/cves/2026/135xxx/CVE-2026-135265.json

  CVE-2026-135251:
    image: consul
    from: 1.13.0
    fixed: [1.21.20-ent, 2.1.1]
    when: [global.acls.manageSystemACLs]
    what: lets a token change things in a transaction that it has no right to
    source: https://github.com/CVEProject/cvelistV5/blob/main/cves/2026/135xxx/CVE-2026-135251.json

  CVE-2026-115804:
    image: consul
    from: 0.7.2
    fixed: [1.21.19-ent, 2.1.0]
    when: [global.acls.manageSystemACLs]
    cvss: 6.4
    what: lets anyone who may register one service change the health of others on its node
    source: https://discuss.hashicorp.com/t/hcsec-2026-49-consul-vulnerable-to-an-authorization-bypass-in-health-check-registration/77914

  CVE-2026-105626:
    image: consul
    from: 0.6.0
    fixed: [1.21.19-ent, 2.1.0]
    cvss: 7.5
    what: runs out of memory at a large request without a token
    source: https://discuss.hashicorp.com/t/hcsec-2026-48-consul-vulnerable-to-a-denial-of-service-in-http-apis/77913

  CVE-2026-105608:
    image: consul
    from: 2.0.4
    fixed: [1.21.19-ent, 2.1.0]
    when: [connectInject.enabled, global.acls.manageSystemACLs]
    cvss: 8.8
    what: lets anyone who may write a service configure its proxy at will
    source: https://discuss.hashicorp.com/t/hcsec-2026-47-consul-vulnerable-to-an-authorization-bypass-in-service-mesh-registration/77912

  CVE-2026-105765:
    image: consul
    from: 1.17.0
    fixed: [1.21.19-ent, 2.1.0]
    when: [global.acls.manageSystemACLs]
    cvss: 7.5
    what: hands out the keys of services without asking for a token
    source: https://discuss.hashicorp.com/t/hcsec-2026-46-consul-vulnerable-to-an-authorization-bypass-in-the-agents-service-mesh-leaf-certificate-api/77911

  CVE-2026-88021:
    image: consul
    from: 1.9.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    when: [connectInject.enabled]
    cvss: 7.5
    what: can give a service the rights of another with a similar name
    source: https://discuss.hashicorp.com/t/hcsec-2026-37-consul-vulnerable-to-an-authorization-bypass-in-the-connect-service-mesh/77739

  CVE-2026-87107:
    image: consul
    from: 1.21.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    when: [global.acls.manageSystemACLs, global.peering.enabled]
    cvss: 5.4
    what: lets a token delete what a peer has exported
    source: https://discuss.hashicorp.com/t/hcsec-2026-36-consul-vulnerable-to-an-authorization-bypass-in-the-catalog-deregistration-path/77738

  CVE-2026-87106:
    image: consul
    from: 1.21.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    cvss: 6.5
    what: can be made to run out of memory through its RPC port without a token
    source: https://discuss.hashicorp.com/t/hcsec-2026-35-consul-vulnerable-to-a-denial-of-service-in-the-native-rpc-listener/77737

  CVE-2026-87090:
    image: consul
    from: 0.1.0
    fixed: [1.21.18-ent, 1.22.12-ent, 2.0.4]
    when: [global.acls.manageSystemACLs]
    cvss: 8.3
    what: lets anyone who may write one node take over another
    source: https://discuss.hashicorp.com/t/hcsec-2026-34-consul-vulnerable-to-an-authorization-bypass-in-the-catalog-node-write-path/77736

  CVE-2026-19016:
    image: consul
    from: 1.19.1
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    when: [global.acls.manageSystemACLs]
    cvss: 4.2
    what: lets everyone who reaches the RPC port of the servers delete any session
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-15970:
    image: consul
    from: 1.20.1
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    when: [connectInject.enabled]
    cvss: 4.2
    what: lets requests reach paths that intentions forbid, at proxies with a public listener of their own
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-19014:
    image: consul
    from: 1.17.0
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    when: [connectInject.enabled]
    cvss: 4.3
    what: uses up its memory at requests for authorization
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-19113:
    image: consul
    from: 1.3.0
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    cvss: 5.3
    what: uses up its memory at large requests without a token
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-15972:
    image: consul
    from: 1.13.0
    fixed: [1.21.17-ent, 1.22.11-ent, 2.0.3]
    cvss: 7.5
    what: can be worn out through its gRPC port without a token
    source: https://discuss.hashicorp.com/t/hcsec-2026-25-multiple-vulnerabilities-impacting-hashicorp-consul/77629

  CVE-2026-2808:
    image: consul
    from: 0.1.0
    fixed: [1.18.21-ent, 1.21.11-ent, 1.22.5]
    when: [global.secretsBackend.vault.enabled]
    cvss: 6.8
    what: lets anyone who may change the settings of its CA read files of the servers
    source: https://discuss.hashicorp.com/t/hcsec-2026-02-consul-vulnerable-to-arbitrary-file-reads-through-the-vault-kubernetes-authentication-provider/77232

  CVE-2025-11374:
    image: consul
    from: 0.1.0
    fixed: [1.18.12-ent, 1.20.8-ent, 1.21.6-ent, 1.22.0]
    cvss: 6.5
    what: runs out of memory at a key/value request that states a wrong length
    source: https://discuss.hashicorp.com/t/hcsec-2025-29-consuls-kv-endpoint-is-vulnerable-to-denial-of-service/76724

  CVE-2025-11375:
    image: consul
    from: 0.1.0
    fixed: [1.18.12-ent, 1.20.8-ent, 1.21.6-ent, 1.22.0]
    cvss: 6.5
    what: runs out of memory at a large event
    source: https://discuss.hashicorp.com/t/hcsec-2025-28-consuls-event-endpoint-is-vulnerable-to-denial-of-service/76723

  CVE-2024-10086:
    image: consul
    from: 1.4.1
    fixed: [1.15.15-ent, 1.18.5-ent, 1.19.3-ent, 1.20.0]
    cvss: 6.1
    what: lets a link run scripts in the browser of the person who follows it
    source: https://discuss.hashicorp.com/t/hcsec-2024-24-consul-vulnerable-to-reflected-xss-on-content-type-error-manipulation

  CVE-2024-10006:
    image: consul
    from: 1.9.0
    fixed: [1.15.15-ent, 1.18.5-ent, 1.19.3-ent, 1.20.1]
    when: [connectInject.enabled]
    cvss: 8.3
    what: lets unusual headers get past intentions
    source: https://discuss.hashicorp.com/t/hcsec-2024-23-consul-l7-intentions-vulnerable-to-headers-bypass

  CVE-2024-10005:
    image: consul
    from: 1.9.0
    fixed: [1.15.15-ent, 1.18.5-ent, 1.19.3-ent, 1.20.1]
    when: [connectInject.enabled]
    cvss: 8.1
    what: lets unusual spellings of a path get past intentions
    source: https://discuss.hashicorp.com/t/hcsec-2024-22-consul-l7-intentions-vulnerable-to-url-path-bypass

  CVE-2023-3518:
    image: consul
    from: 1.16.0
    fixed: [1.16.1]
    when: [connectInject.enabled]
    cvss: 7.4
    what: decides about the wrong service where intentions check JSON web tokens
    source: https://discuss.hashicorp.com/t/hcsec-2023-25-consul-jwt-auth-in-l7-intentions-allow-for-mismatched-service-identity-and-jwt-providers/57004

  CVE-2023-2816:
    image: consul
    from: 1.15.0
    fixed: [1.15.3]
    when: [connectInject.enabled, global.acls.manageSystemACLs]
    cvss: 8.7
    what: lets anyone who may write one service change the proxies of services that call it
    source: https://discuss.hashicorp.com/t/hcsec-2023-16-consul-envoy-extension-downstream-proxy-configuration-by-upstream-service-owner/54525

  CVE-2023-1297:
    image: consul
    from: 1.14.0
    fixed: [1.14.5, 1.15.3]
    when: [global.peering.enabled]
    cvss: 4.9
    what: fails when a peer has a service of the same name
    source: https://discuss.hashicorp.com/t/hcsec-2023-15-consul-cluster-peering-can-result-in-denial-of-service/54515

  CVE-2023-0845:
    image: consul
    from: 1.14.0
    fixed: [1.14.5]
    when: [global.peering.enabled, connectInject.enabled]
    cvss: 4.9
    what: crashes over certain services behind gateways
    source: https://discuss.hashicorp.com/t/hcsec-2023-06-consul-server-panic-when-ingress-and-api-gateways-configured-with-peering-connections/51197

  CVE-2022-3920:
    image: consul
    from: 1.13.0
    fixed: [1.14.0]
    when: [global.peering.enabled, global.acls.manageSystemACLs]
    cvss: 5.3
    what: shows services imported from peers in its UI to users without the right to see them
    source: https://discuss.hashicorp.com/t/hcsec-2022-28-consul-cluster-peering-leaks-imported-nodes-services-information/46946

  CVE-2022-40716:
    image: consul
    from: 1.2.0
    fixed: [1.11.9, 1.12.5, 1.13.2]
    when: [connectInject.enabled]
    cvss: 6.5
    what: signs certificates with several names, which get past intentions
    source: https://discuss.hashicorp.com/t/hcsec-2022-20-consul-service-mesh-intention-bypass-with-malicious-certificate-signing-request/44628

  CVE-2022-29153:
    image: consul
    from: 0.1.0
    fixed: [1.9.17, 1.10.10, 1.11.5]
    when: [client.enabled]
    cvss: 7.5
    what: follows redirects of HTTP health checks to addresses that nobody meant
    source: https://discuss.hashicorp.com/t/hcsec-2022-10-consul-s-http-health-check-may-allow-server-side-request-forgery/38393

  CVE-2022-24687:
    image: consul
    from: 1.8.0
    fixed: [1.9.15, 1.10.8, 1.11.3]
    when: [ingressGateways.enabled]
    cvss: 6.5
    what: lets a specially registered service make the servers crash
    source: https://discuss.hashicorp.com/t/hcsec-2022-05-consul-ingress-gateway-panic-can-shutdown-servers

  CVE-2026-73552:
    image: dataplane
    from: 1.0.0
    fixed: [2.1.0]
    when: [connectInject.enabled]
    cvss: 7.5
    what: lets a header with a byte outside ASCII get past intentions
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-23xh-2qxr-3xv8

  CVE-2026-73550:
    image: dataplane
    from: 1.0.0
    fixed: [2.1.0]
    when: [connectInject.enabled]
    cvss: 7.5
    what: runs out of memory at small HTTP/2 requests with many Host headers
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-qgf6-qvhw-4hvh

  CVE-2026-47774:
    image: dataplane
    from: 1.0.0
    fixed: [1.8.14, 1.9.9, 2.0.1]
    when: [connectInject.enabled]
    cvss: 7.5
    what: runs out of memory at small HTTP/2 requests with many cookies
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-22m2-hvr2-xqc8

  CVE-2026-26308:
    image: dataplane
    from: 1.0.0
    fixed: [1.7.13, 1.8.11, 1.9.6]
    when: [connectInject.enabled]
    cvss: 7.5
    what: lets a header that is sent twice get past intentions
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-ghc4-35x6-crw5

  CVE-2024-53271:
    image: dataplane
    from: 1.6.0
    fixed: [1.6.2]
    when: [connectInject.enabled]
    cvss: 7.1
    what: fails at certain interim answers of a service
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-rmm5-h2wv-mg4f

  CVE-2024-34363:
    image: dataplane
    from: 1.4.0
    fixed: [1.4.3]
    when: [connectInject.enabled]
    cvss: 7.5
    what: can crash when it writes a request to a log in JSON
    source: https://github.com/bitnami/vulndb/blob/main/data/envoy/BIT-envoy-2024-34363.json

  CVE-2024-30255:
    image: dataplane
    from: 1.0.0
    fixed: [1.1.11, 1.2.8, 1.3.5, 1.4.2]
    when: [connectInject.enabled]
    cvss: 7.5
    what: can be kept busy by HTTP/2 headers without an end
    source: https://github.com/bitnami/vulndb/blob/main/data/envoy/BIT-envoy-2024-30255.json

  CVE-2023-44487:
    image: dataplane
    from: 1.0.0
    fixed: [1.0.7, 1.1.6, 1.2.3]
    when: [connectInject.enabled]
    cvss: 7.5
    what: can be worn out by HTTP/2 requests that are cancelled at once
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-jhv4-f7mr-xx76

  CVE-2023-35945:
    image: dataplane
    from: 1.0.0
    fixed: [1.0.6, 1.1.5, 1.2.2]
    when: [connectInject.enabled]
    cvss: 7.5
    what: loses memory when a service that is called closes HTTP/2 connections in a certain way
    source: https://github.com/envoyproxy/envoy/security/advisories/GHSA-jfxv-29pc-x22r

  CVE-2023-27491:
    image: dataplane
    from: 1.0.0
    fixed: [1.0.2, 1.1.1]
    when: [connectInject.enabled]
    cvss: 9.1
    what: passes malformed HTTP/2 requests on, which can get past rules
    source: https://github.com/bitnami/vulndb/blob/main/data/envoy/BIT-envoy-2023-27491.json

# Holes that are not in the table, and why.
left_out:
  CVE-2021-41803: it needs auto_config with JWT, which the chart does not set; the releases that close it close CVE-2022-40716
  CVE-2025-11392: no record of it is public; releases that have it have CVE-2025-11375
  CVE-2026-135255: it needs blocked endpoints in extraConfig; releases that have it have CVE-2026-135265
  CVE-2026-19012: only servers that went from Enterprise to Community have it; releases that have it have CVE-2026-15972
  CVE-2026-19017: only a CA in Vault with a login that the chart does not use has it; releases that have it have CVE-2026-15972
