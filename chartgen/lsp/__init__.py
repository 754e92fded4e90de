"""The language server, which provides `check`, `explain` and `fix` while values or manifests are being edited."""
