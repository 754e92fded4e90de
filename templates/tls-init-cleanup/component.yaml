# A pre-delete hook that deletes the certificates that tls-init created.
when: facts.tls_init
