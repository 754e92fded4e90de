"""A parser and evaluator for Go's text/template with Helm's functions, for templates in user values.

`lexer` and `parser` build the syntax tree defined in `nodes`, `evaluate` runs it, and `functions` implements the
template functions. `interpreter` and `chart_functions` extend the last two to render compiled charts.
"""
