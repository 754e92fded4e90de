"""Topology diagrams of what a chart installs."""
