"""Find the servers' data, and predict how PVCs will bind to volumes."""
