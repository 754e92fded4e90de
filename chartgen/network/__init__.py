"""The components of a release and the connections between them, derived from its rendered objects."""
