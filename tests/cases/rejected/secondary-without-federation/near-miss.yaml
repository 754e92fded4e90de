global:
  datacenter: east
  tls: {enabled: true}
  acls: {manageSystemACLs: true}
server:
  extraConfig:
    primary_datacenter: east
