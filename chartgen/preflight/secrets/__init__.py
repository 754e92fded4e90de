"""Read the Secrets that a chart requires, and validate the certificates in them."""
