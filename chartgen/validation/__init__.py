"""Validate values against the schema, and suggest corrections."""
