"""Decide whether a value is secret, based on its name or its content.

Patterns are strings that `re` compiles on first use, because most runs never get past `can_contain_secret`.
"""

import re
from collections.abc import Iterator, Sequence

# Among the keys of a value, this marks the inside of a Kubernetes Secret, or of a patch for one.
SECRET_KIND = "Secret"
# What `redact` writes in place of a secret.
REDACTED = r"\(\d+ characters?(?:, changed)?\)"
# Replaces each character of a secret in the source line of a finding, so that columns stay valid.
MASK = "•"

# Every secret, together with its name, matches SUSPECT after REFERENCE_KEYS are removed. The guard in each chart uses
# both patterns at install time, so they must be valid in Go's RE2 as well.
REFERENCE_KEYS = r"[sS]ecret(?:Name|Key)\b|[sS]ecretsBackend|PullSecrets"
SUSPECT = (
    r"(?i)secret|token|pass|pwd|licen[cs]e|credential|encrypt|authorization|bearer |basic |connection.?string|stringData"
    r"|(?:api|app|access|account|auth|ca|client|gossip|hmac|master|private|shared|signing)[-_ .]?key"
    r"|auth\b|_key|_dsn\b|_pw\b|cookie|://[^/ ]*@|[a-z0-9+/]{22}=|hv[bsr][.]|eyJ|MV4UU43B|LS0tLS1CRUdJTi"
)
# The same pattern for lowercase text. Python's engine skips ahead only if every alternative begins with a literal.
_FAST_SUSPECT = SUSPECT.removeprefix("(?i)").lower().replace("[a-z0-9+/]{22}=", "=(?<=[a-z0-9+/]{22}=)")

# The end of a secret's name, written as lowercase words with underscores.
_SECRET_NAME = (
    r"(?:token|password|passwd|passphrase|licen[cs]e|credentials?|authorization|connection_string|gossip_encryption"
    r"|(?:^|_)(?:pass|pw|pwd|encrypt|secret_id|dsn|cookie|(?:basic|http|proxy)_auth)"
    r"|(?:^|_)(?:api|app|client|shared|webhook)_?secret"
    r"|(?:^|_)(?:api|app|access|account|auth|ca|client|encrypt|encryption|gossip|hmac|licen[cs]e|master|private"
    r"|shared|signing)_?key)$"
)
# Environment variables may have a qualifier after the word, as in DB_PASSWORD_READONLY, unless it names something else.
_SECRET_VARIABLE = r"(?:^|_)(?:TOKEN|PASSWORD|SECRET|API_KEY)_|_AUTH$|(?<!PUBLIC)_KEY$"
_OTHER_VARIABLE = (
    r"_(?:ADDR|ARN|AUDIENCE|BACKEND|DIR|ENABLED|ENDPOINT|FILE|HEADER|ID|LENGTH|MOUNT|NAME|NAMESPACE|PATH|ROLE|SECONDS"
    r"|TIMEOUT|TTL|TYPE|URI|URL|VERSION)$"
)
# Booleans such as createReplicationToken, and mistyped values for them.
_BOOLEAN_PREFIX = r"(?:allow|auto|automount|autorotate|create|disable|enable|use)_"
# These names also have harmless uses, such as `license: Apache-2.0`, so only long values count.
_AMBIGUOUS_NAMES = ("key", "license", "secret")
_MIN_AMBIGUOUS_LENGTH = 16

# Values that stand for a secret: another tool, Helm or a shell replaces them, or chartgen has redacted them.
_PLACEHOLDER = (
    r"(?s)(?:(?:Bearer|Basic) )?(?:\$[A-Z_][A-Z0-9_]*|(?:\$[({]|[#%]\{|\{[{%]|ENC\[|vault:|ref\+|\ufdd0|\ue000).*|<.*>"
    rf"|{REDACTED}|{MASK}*)"
)
# Harmless values under a secret's name: booleans, YAML punctuation, file paths, shell expressions and references.
_HARMLESS = (
    r"(?s)(?i:true|false|null|none|yes|no|on|off)|[-~]|[|>][-+]?|(?:/[a-z0-9_.-]+)+/?|\$[a-z_]+|`[a-z]+|`.*`"
    r"|secret(?:Name|Key):.*"
)

# Secrets that are recognizable without a name. The first group of each pattern is the secret.
_CONTENT_PATTERNS = {
    "a private key": r"(?s)-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----\s*+(.+?)\s*(?:-----END |\Z)",
    "a Base64-encoded private key": r"(LS0tLS1CRUdJTi(?:BQUklWQVRF|BSU0EgUFJJVkFURS|BFQyBQUklWQVRF)[\w+/=]+)",
    "a password in a URL": r"://[^\s/:@\"']*:([^\s/\"']+)@",
    "a token in a URL": r"://([\w-]{20,})@",
    "a bearer token": r"\bBearer ([\w.~+/=-]{12,})",
    "basic credentials": r"\bBasic ((?=[a-z]*[A-Z0-9]\w*[A-Z0-9])[A-Za-z0-9+/]{12,}=*)",
    "a gossip key": r"(?<![\w+/-])([A-Za-z0-9+/]{43}=|[A-Za-z0-9+/]{22}==)(?![\w+/=])",
    "a Consul license": r"\b(0[12]MV4UU43B[A-Z0-9]{16,})",
    "a Vault token": r"\b(hv[bsr]\.[\w-]{20,})",
    "a JSON Web Token": r"(?<![\w-])(eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]{8,})",
}

# Keys below which users write arbitrary names and values.
_FREE_FORM_KEY = (
    r"args|command|data|env|join|(?:additional|customExporter|extra)Config|extraEnvironmentVars|\w*ExtraArgs"
    r"|\w*[hH]eaders?"
)
# Names in free-form places whose values may be published, and values that may be published under any name.
_PUBLISHABLE_NAME = (
    r"(?i)(?:.*[-_.])?(?:log[-_]?level|datacenter|domain|image|namespace|partition|policy|port|timeout|ttl|interval"
    r"|(?:cpu|memory)-(?:limit|request))|name|secretName|fieldPath|GOGC|GOMAXPROCS|GOMEMLIMIT|TZ"
)
_PUBLISHABLE_VALUE = rf"(?i:true|false|null)?|-?\d{{1,5}}(?:ms|[smh])?|{REDACTED}|\d+ more lines"


def is_free_form_path(keys: Sequence[str | int]) -> bool:
    """Return whether a key path is inside a value with arbitrary content, such as `env`, `command` or `extraConfig`."""
    return any(re.fullmatch(_FREE_FORM_KEY, str(key)) for key in keys)


def is_publishable(keys: Sequence[str | int], value: str) -> bool:
    """Return whether a free-form value is known to be harmless, such as a boolean, a duration or a log level."""
    name = next((key for key in reversed(keys) if isinstance(key, str) and key != "value"), "")
    is_word = re.fullmatch(r"[\w./:@-]+", value) is not None
    return bool(re.fullmatch(_PUBLISHABLE_VALUE, value) or (is_word and re.fullmatch(_PUBLISHABLE_NAME, name)))


def can_contain_secret(text: str) -> bool:
    """Return whether text may contain a secret. This is a fast prefilter with false positives."""
    return re.search(_FAST_SUSPECT, re.sub(REFERENCE_KEYS, "", text).lower()) is not None


def is_secret(keys: Sequence[str], value: str) -> bool:
    """Return whether the whole value is a secret, given its key path.

    A key may be a map key, an environment variable, a flag, a dotted path or a JSON pointer.
    """
    path = ".".join(keys)
    names = [name for name in re.split(r"[./]|\[\d*\]", path) if name and not name.isdigit()]
    if "stringData" in names or (SECRET_KIND in keys and "data" in names):
        return not _is_placeholder(value)
    # The Vault injector's annotations are named after secrets, but hold paths and templates.
    if not names or "vault.hashicorp.com/" in path or not _is_named_as_secret(names, value):
        return False
    return not _is_placeholder(value) and not re.fullmatch(_HARMLESS, value.strip())


def _is_named_as_secret(names: Sequence[str], value: str) -> bool:
    *parents, name = names
    if name == "value" and parents:
        *parents, name = parents
    parent = parents[-1] if parents else ""
    if parent == "tokens":
        return name != "accessor_id"
    # `encrypt` is the agent's option for the gossip key, but an ordinary label in node metadata
    if (parent, name) == ("node_meta", "encrypt"):
        return False
    if name in _AMBIGUOUS_NAMES:
        is_named = name != "key" or re.search("(?i)gossip|encrypt|licen", parent) is not None
        return is_named and len(value) >= _MIN_AMBIGUOUS_LENGTH
    return name not in ("secretName", "secretKey") and _is_secret_name(name)


def find_secret_content(text: str) -> Iterator[tuple[int, int, str]]:
    """Yield the start, end and description of each secret recognizable by content alone, such as a private key."""
    for description, pattern in _CONTENT_PATTERNS.items():
        for match in re.finditer(pattern, text):
            if not _is_placeholder(match[1]):
                yield *match.span(1), description


def _is_placeholder(value: str) -> bool:
    return re.fullmatch(_PLACEHOLDER, value.strip()) is not None


def _is_secret_name(name: str) -> bool:
    """Return whether a key or variable name, such as `apiKey` or `DB_PASSWORD`, indicates a secret."""
    words = re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|-", "_", name).lower().strip("_0123456789")
    if re.match(_BOOLEAN_PREFIX, words) and not name.isupper():
        return False
    if re.search(_SECRET_NAME, words):
        return True
    if name.isupper() and re.search(_SECRET_VARIABLE, name):
        return re.search(_OTHER_VARIABLE, name) is None
    # Kubernetes-style names (secretKey, tls-secret) refer to a Secret; snake-case names hold the secret itself.
    return ("_" in name or name.isupper()) and re.search(r"(?:^|_)secret(?:_key)?$", words) is not None
