"""The language server, which provides `check`, `explain` and `fix` while a values file is being edited."""
