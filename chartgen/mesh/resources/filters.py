"""Check the syntax of Consul's filter expressions, such as `Service.Meta.version == v1`."""

import re

_SPACE = r"[ \t\r\n]"
_IDENTIFIER = r"[a-zA-Z][a-zA-Z0-9_/]*+"
_ESCAPE = r"\\(?:[abfnrtv\\]|[0-3][0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})"
_STRING = rf'(?:`[^`]*+`|"(?:[^"\\\n]|{_ESCAPE})*+")'
_SELECTOR = rf'(?:{_IDENTIFIER}(?:\.{_IDENTIFIER}|\.[0-9]++|\[{_SPACE}*+{_STRING}{_SPACE}*+\])*+|"(?:/[-\w.~:|]++)*+")'
_NUMBER = rf"-?(?:0|[1-9][0-9]*+)(?:\.[0-9]++)?(?={_SPACE}|\)|\Z)"
_VALUE = rf"(?>{_SELECTOR}|{_NUMBER}|{_STRING})"
_NOT = rf"(?:not{_SPACE}++)?"

_COMPARISON = re.compile(
    rf"{_SELECTOR}(?:{_SPACE}*+[=!]={_SPACE}*+|{_SPACE}++{_NOT}(?:contains|matches){_SPACE}++){_VALUE}"
    rf"|{_SELECTOR}{_SPACE}++is{_SPACE}++{_NOT}(?:empty|nil)"
    rf"|{_VALUE}{_SPACE}++{_NOT}in{_SPACE}++{_SELECTOR}"
)
# what may precede a comparison: `not`, a parenthesis, or a loop such as `any Service.Tags as tag {`
_PREFIX = re.compile(
    rf"not{_SPACE}++|(?P<parenthesis>\(){_SPACE}*+"
    rf"|(?:any|all){_SPACE}++{_SELECTOR}{_SPACE}++as{_SPACE}++[\w/]++(?:{_SPACE}*+,{_SPACE}*+[\w/]++)?"
    rf"{_SPACE}*+(?P<brace>\{{){_SPACE}*+"
)
_CLOSER = re.compile(rf"{_SPACE}*+([)}}])")
_OPERATOR = re.compile(rf"{_SPACE}++(?:and|or){_SPACE}++")


def is_valid_filter(text: str) -> bool:
    """Return whether text is a sequence of comparisons, joined by `and` or `or`, with balanced brackets."""
    text = text.strip(" \t\r\n")
    position = 0
    closers: list[str] = []
    while True:
        while not (comparison := _COMPARISON.match(text, position)):
            if not (prefix := _PREFIX.match(text, position)):
                return False
            if prefix.lastgroup:
                closers.append(")" if prefix.lastgroup == "parenthesis" else "}")
            position = prefix.end()
        position = comparison.end()
        while closer := _CLOSER.match(text, position):
            if not closers or closers.pop() != closer[1]:
                return False
            position = closer.end()
        if not (operator := _OPERATOR.match(text, position)):
            return position == len(text) and not closers
        position = operator.end()
