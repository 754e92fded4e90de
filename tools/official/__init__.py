"""Compare the official chart with chartgen: `make official` (see `docs/contributing/testing.md`)."""
