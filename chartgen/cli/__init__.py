"""The command-line interface.

`commands` lists the commands. A module named after a command holds its options, help and implementation; the other
modules hold shared code.
"""
