"""Edit the text of a values file, changing only the affected lines."""
