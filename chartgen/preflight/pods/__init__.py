"""Predict which pods an installation creates, where they can run, and what they count against quotas."""
