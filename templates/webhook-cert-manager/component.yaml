# Issues and renews the injector's webhook certificate, unless Vault issues it.
when: values.connectInject.enabled and not facts.vault_webhook_certs
secrets: '["connect-inject-webhook-cert"] if facts.connect_inject and not facts.vault_webhook_certs else []'
