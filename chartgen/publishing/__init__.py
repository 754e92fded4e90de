"""Version, compare, verify, merge and push compiled charts."""
