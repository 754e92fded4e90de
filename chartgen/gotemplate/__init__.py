"""Go's text/template with the functions that Helm adds: parses templates in users' values and evaluates them.

`lexer` and `parser` build the tree of `nodes`, `evaluate` runs it, `functions` has what templates can call.
`interpreter` and `chart_functions` extend the last two to render compiled charts.
"""
