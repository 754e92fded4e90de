# A post-install and post-upgrade hook that waits for the server-acl-init Job and deletes it, so that an upgrade can run
# it again.
when: facts.acl_init
