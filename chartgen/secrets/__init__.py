"""Decide what is secret, and keep it out of everything that chartgen prints or copies.

- `policy` decides whether a value is secret, by its name or its content.
- `search` applies the policy to data, and to text such as JSON, HCL, shell scripts and `--set` flags.
- `redact` replaces secrets in data and text with their length; `findings` does the same for findings.
- `conceal` also redacts free-form values, for output that is published.
"""
