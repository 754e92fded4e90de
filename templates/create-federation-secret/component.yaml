# A post-install and post-upgrade hook that creates the federation Secret, which secondary datacenters use to join the
# primary.
when: global.federation.createFederationSecret
secrets: '["federation"] if global.federation.createFederationSecret else []'
secrets_remain: true
