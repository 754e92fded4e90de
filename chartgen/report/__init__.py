"""Format findings as reports. Each format has its own module, and `formats` lists them."""
