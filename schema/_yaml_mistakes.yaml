# Common causes of invalid or misleading YAML in values files (`chartgen/values/yaml_errors.py`).

# how files that are not plain values files start; for an encrypted file, the hint is the command that decrypts it
other_files:
  - start: '\s*<(?:!doctype|html|\?xml)\b'
    code: not-a-mapping
    message: this is a web page, not a values file
    hint: 'download the raw file; on GitHub and GitLab, use the Raw button'
  - start: '(?:\s|#.*\n)*(?:resource|module|locals|variable|terraform|provider|data)\b[^:\n]*\{\s*\n'
    code: not-a-mapping
    message: this is a Terraform configuration, not a values file
    hint: move the values to a separate file, and load it in Terraform with values = [file("values.yaml")]
  - start: 'version https://git-lfs\.'
    code: not-a-mapping
    message: this is a Git LFS pointer, not a values file
    hint: 'fetch the file with `git lfs pull`'
  - start: '\$ANSIBLE_VAULT;'
    code: encrypted-values
    message: the values are encrypted with Ansible Vault
    hint: ansible-vault view {file}
  - start: '-----BEGIN AGE ENCRYPTED FILE-----'
    code: encrypted-values
    message: the values are encrypted with age
    hint: age --decrypt --identity KEY {file}
  - start: '-----BEGIN PGP MESSAGE-----'
    code: encrypted-values
    message: the values are encrypted with GPG
    hint: gpg --decrypt {file}

# accidentally pasted text that breaks YAML, and the replacement that repairs it
pasted_text:
  - pattern: '(?m)(?P<before>^[^#:\n]*:|^ *)(?P<it>[\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000])[\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000 ]*'
    replacement: '\g<before> '
    message: YAML does not treat a non-breaking space as whitespace
    hint: replace the character with a regular space; text copied from a web page often contains non-breaking spaces
  - pattern: '(?m)(?P<before>^ *[\w./-]+)(?P<it>[：﹕])'
    replacement: '\g<before>: '
    message: YAML does not treat this character as a colon
    hint: 'use an ASCII colon and a space; some keyboard layouts type a full-width colon'
  - pattern: '(?m)^(?P<it>[ \t]*(?:```|~~~)).*$'
    replacement: ''
    message: this line is a Markdown code fence, not YAML
    hint: remove the lines with ```
  - pattern: '(?m)(?:^|(?<=[\s,\[{]))(?P<it>//.*$|/\*[\s\S]*?\*/)'
    replacement: ''
    message: YAML does not support this comment syntax
    hint: 'start the comment with #, which Helm also accepts in JSON files'
  - pattern: '(?m)^(?P<it><{7}|\|{7}|={7}|>{7})(?: .*)?$'
    replacement: ''
    message: unresolved Git merge conflict
    hint: resolve the conflict and remove the <<<<<<<, ======= and >>>>>>> markers

# characters in unquoted strings that look like YAML syntax, what they look like, and what to use instead
look_alikes:
  - pattern: '(?:[\w./-]+:)?(?P<it>[\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000])'
    name: space
    replacement: 'a regular space'
  - pattern: '(?P<it>[“”„‟‘’‚«»]).*[“”‘’«»]$'
    name: quote
    replacement: '" or '''
  - pattern: '(?P<it>[‐-―−•]) '
    name: hyphen
    replacement: '-'
  - pattern: '[\w./-]+(?P<it>[：﹕])'
    name: colon
    replacement: 'an ASCII colon and a space'

# phrases in parser errors, and the hint for their usual cause
syntax_hints:
  'mapping values are not allowed': 'quote strings that contain `: `, or check whether the line is indented too far'
  'could not find expected '':''': 'use the form `key: value`, or check for an unclosed quote above'
  'did not find expected key': check the indentation, or look for a quote that ends too early
  'did not find expected ''-'' indicator': indent the line like the other list items
  'did not find expected '','' or': check for an unclosed bracket or a missing comma
  'end of stream': check for an unclosed quote or bracket
  'unknown escape': double each backslash inside double quotes, or use single quotes
  'hexdecimal': double each backslash inside double quotes, or use single quotes
  'expected alphabetic or numeric': quote strings that start with & or *
  'block sequence entries are not allowed': start the list on a new line
  'invalid Unicode': 'use the character itself; YAML does not support surrogate pairs in \u escapes'
  'control characters': remove the control character
