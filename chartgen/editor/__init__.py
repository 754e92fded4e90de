"""Interactive tools: `explain`, values file rewriting, the language server and runbooks."""
