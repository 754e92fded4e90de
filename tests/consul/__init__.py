"""Tests with a cluster whose pods really run Consul."""
