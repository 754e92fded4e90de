# A template that only inserts names must still be valid YAML.
values:
  server:
    nodeSelector: |
      release: "{{ .Release.Name }}"
      stray
refused: {server.nodeSelector: yaml-syntax}
