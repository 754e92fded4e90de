# A pre-upgrade and pre-rollback hook that deletes a server-acl-init Job left by an earlier rollback or failed upgrade.
# Jobs are immutable, so Helm would otherwise fail halfway through. With Argo CD, that Job is a hook that Argo CD
# deletes.
when: facts.acl_init and values.server.updatePartition | int == 0 and not global.argocd.enabled
