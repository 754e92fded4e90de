"""Generators for committed files: the schema, pages in `docs/` and expanded CRDs. They are not part of the package."""
