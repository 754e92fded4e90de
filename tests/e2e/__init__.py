"""End-to-end tests against a disposable cluster with real pods. CI does not run them."""
