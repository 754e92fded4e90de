"""Find Consul values in a repository, and tell them from other files."""
