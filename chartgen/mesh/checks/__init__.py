"""The manifest checks, one module per topic. Every module in this package is loaded automatically."""
