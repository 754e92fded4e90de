"""Compare an official chart with chartgen: `make official CHART=consul-2.2.0.tgz`."""
