"""Paths of the files that ship with chartgen."""

from pathlib import Path

from chartgen import bundle

ROOT = Path(bundle.ROOT)
TEMPLATES = ROOT / "templates"
SCHEMA = ROOT / "schema"
RULE_PAGES = ROOT / "rules" if bundle.INSTALLED else ROOT / "docs" / "reference" / "rules"
