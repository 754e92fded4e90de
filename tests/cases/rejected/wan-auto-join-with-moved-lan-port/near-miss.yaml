server:
  extraConfig:
    retry_join_wan: [provider=k8s namespace=west]
