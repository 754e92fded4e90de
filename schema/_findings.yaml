# The findings, except those of rules, which describe themselves: what each code means, how bad it is, and what it is about.
# `chartgen/findings/kinds.py` explains the words of `weight` and `about`. `expected` and `hint` are there if they are always the same.

# ---------------------------------------------------------------- reading
alias-bomb:
  weight: refused
  about: text
  text: Aliases in the file expand to far more values than any chart has. Write the values out.
bad-consul-version:
  weight: refused
  about: chart
  text: >-
    `chartgen version` lists the releases of Consul for which there are charts.
bad-key:
  weight: refused
  about: text
  text: >-
    A key must be text, a whole number or a boolean. Helm refuses this key or changes it: put it in quotes.
bad-kube-version:
  weight: refused
  about: chart
  text: Write a Kubernetes version as 1.30 or v1.30.4.
bad-merge:
  weight: refused
  about: text
  text: A merge key (`<<`) needs a map, or a list of maps.
bad-number:
  weight: refused
  about: text
  text: Helm turns values into JSON, which has no infinity and no not-a-number.
bad-set-syntax:
  weight: refused
  about: text
  text: Helm would drop or garble the value of this --set flag.
bad-tag:
  weight: refused
  about: text
  text: A YAML tag (such as `!!int`) does not fit its value, or Helm ignores it.
byte-order-mark:
  weight: refused
  about: whole text
  text: There is a byte order mark inside the file, where it becomes part of a key. Remove it.
  hint: 'remove the invisible character U+FEFF: files that had one each were joined'
digits-lost:
  weight: unwise
  about: text
  text: Helm reads numbers as 64-bit floats and loses digits beyond 2^53. Put the number in quotes.
  hint: put it in quotes if it is a name, not an amount
duplicate-key:
  weight: refused
  about: no effect
  text: A map has the same key twice. Helm uses the last one. Remove one of them.
file-not-found:
  weight: refused
  about: setup
  text: There is no file at this path. Paths are relative to the current folder.
file-skipped:
  weight: note
  about: chart
  text: >-
    The file may contain values for Consul, but `check` did not check it, because it is encrypted or more likely belongs to
    another chart. If it is for Consul, pass the file itself or list it in `chartgen.yaml`.
file-too-large:
  weight: refused
  about: whole text
  text: The file is much larger than any values file. Check that it is the right one.
first-key-indented:
  weight: refused
  about: text
  text: The first key is indented further than a later one. YAML ends the values there, and Helm drops the rest without a warning.
  hint: 'give both lines the same indentation: Helm ignores everything from this line on, without a warning'
is-a-directory:
  weight: refused
  about: setup
  text: The path is a folder. Name a values file.
  hint: name a file in it
key-read-as-boolean:
  weight: unwise
  about: text
  text: Helm reads YAML 1.1, in which y, yes, on and similar words are booleans, also as keys. Put the key in quotes.
  hint: put it in quotes
install-value-decides:
  weight: refused
  about: chart
  text: Templates decide with this value which objects and lines a chart has, so it must be known at the build.
install-value-unchecked:
  weight: note
  about: chart
  text: Rules compare several values with each other. Helm only compares each value with its schema.
install-value-without-effect:
  weight: unwise
  about: chart
  text: Users of the chart can set it, but not all of the objects follow.
look-alike:
  weight: unwise
  about: text
  text: >-
    A character only looks like a space, quote, hyphen or colon of YAML. It often comes from a web page or a word processor,
    and becomes part of the text.
secret-in-values:
  weight: unwise
  about: chart
  text: >-
    A token, password, key or license is in the values or patches in plain text, so anyone who can read the chart can read it.
    Move it to a Kubernetes Secret.
redacted-value:
  weight: harmful
  about: chart
  text: A value was copied from output in which chartgen had replaced a secret with its length.
  hint: restore the secret; `chartgen values --show-secrets` prints values with their secrets
lost-by-helm:
  weight: unwise
  about: text
  text: Helm drops an empty value at the end of a --set flag if it is in a new item of a list. chartgen keeps it.
  hint: end the flag with a comma, and Helm takes it, too
merge-after-key:
  weight: unwise
  about: text
  text: In Helm, a merge key overrides the keys before it. Put the merge key first.
  hint: 'Helm lets the later of the two win: write the << first'
nesting-too-deep:
  weight: refused
  about: text
  text: The values are nested deeper than those of any chart.
no-values:
  weight: unwise
  about: chart
  text: >-
    No values are given, so the chart uses the defaults: one server, no TLS, no ACLs. If you want that, pass `{}`.
noncharacter:
  weight: refused
  about: text
  text: The text contains a Unicode noncharacter, which other programs may refuse.
  hint: remove the character
not-a-mapping:
  weight: refused
  about: text
  text: A values file must be a map with keys such as `server:` at the top.
not-utf-8:
  weight: refused
  about: text
  text: The file is not encoded as UTF-8, the only encoding that Helm reads correctly.
several-documents:
  weight: refused
  about: text
  text: A values file must be one YAML document. Versions of Helm treat a second one differently.
nothing-checked:
  weight: refused
  about: setup
  text: >-
    The command found no values to check, so it cannot report success. Check the path, the patterns in `chartgen.yaml`, or the
    command before the pipe.
old-values-wrong:
  weight: note
  about: chart
  text: The old values of a comparison have mistakes, which the official chart accepts. The new ones may correct them.
stdin-twice:
  weight: refused
  about: setup
  text: Standard input is named twice, but can be read only once. Name it once.
too-many-values:
  weight: refused
  about: text
  text: The file has far more values than any chart. Check that it is the right one.
unknown-anchor:
  weight: refused
  about: text
  text: An alias (`*name`) needs its anchor (`&name`) earlier in the same file.
unreadable-file:
  weight: refused
  about: setup
  text: The operating system does not let chartgen read the file.
unrendered-template:
  weight: refused
  about: whole text
  text: The file contains template code (helmfile, Jinja, gomplate) outside of quotes. Run that tool first and pass its output.
yaml-syntax:
  weight: refused
  about: text
  text: The file is not valid YAML at this place.
yaml-version:
  weight: refused
  about: text
  text: Helm reads YAML 1.1 with parts of 1.2, and refuses a %YAML line with any other version.
  hint: remove the directive
rules-wait:
  weight: note
  about: chart
  text: >-
    Some rules read a value that is wrong, so they did not run. Fix the value and check again. `chartgen explain SETTING`
    lists the rules that read a setting.

# ---------------------------------------------------------------- comparing, publishing
archive-differs:
  weight: refused
  about: chart
  text: The SHA-256 of a chart's archive differs from the one in index.yaml. One of the two was changed.
archive-missing:
  weight: refused
  about: setup
  text: index.yaml lists a chart, but its archive is not in the folder.
  hint: copy the archives together with the index
needs-helm-engine:
  weight: refused
  about: setup
  text: >-
    Only Helm's engine can push charts and render charts that chartgen did not compile. It is the extra
    `helm`: `uv tool install '.[helm]'` installs it, in a checkout of chartgen.
bad-epoch:
  weight: refused
  about: setup
  text: SOURCE_DATE_EPOCH must be a number of seconds since 1970. It is the time that index.yaml contains.
bad-index:
  weight: refused
  about: setup
  text: >-
    The `index.yaml` in the output folder lists the charts there. chartgen reads it before it writes anything, and this file
    is not a valid index.
bad-registry:
  weight: refused
  about: setup
  text: The place of a chart in an OCI registry is `oci://`, a host, and a name in lower-case letters.
  expected: 'a host and a name in lower-case letters, such as oci://registry.example.com/charts'
bad-version:
  weight: refused
  about: setup
  text: >-
    A chart needs a semantic version: three numbers, and optionally a pre-release after a hyphen.
cannot-be-rebuilt:
  weight: refused
  about: chart
  text: >-
    `chartgen verify` compiles a chart again from the values in it, but these values are invalid. Somebody has changed them.
  hint: somebody has changed the chart's values.yaml
cannot-be-signed:
  weight: refused
  about: setup
  text: Helm signs archives with a secret key from a key file. It finds no key of this name, or cannot open it.
  hint: '`gpg --export-secret-keys > FILE` writes the keyring that Helm reads; a key with a passphrase needs --passphrase-file'
chart-differs:
  weight: refused
  about: chart
  text: The chart's values do not produce this file. Somebody has changed the file or the values.
made-by-another:
  weight: refused
  about: chart
  text: Other versions of chartgen may compile the same values differently. Only the version that made a chart can verify it.
newer-format:
  weight: refused
  about: setup
  text: >-
    chartgen stores a format number in charts, in `*.adopted.yaml` and optionally in `chartgen.yaml`. It reads files of older
    versions, but not those of a newer format.
  hint: install a newer chartgen; `chartgen --version` prints which one runs
not-compiled:
  weight: refused
  about: chart
  text: >-
    The chart does not say which chartgen made it, and from which values. `verify` works only for charts that chartgen
    compiled.
  hint: only charts that chartgen compiled can be verified
other-worker:
  weight: refused
  about: chart
  text: A worker must have the same versions of chartgen and Python as this machine. Otherwise its charts could differ.
  hint: install on every worker what is installed here
worker-failed:
  weight: refused
  about: chart
  text: The scheduler gave the work to several workers, and none of them returned a result.
  hint: build it without --scheduler, or look into the worker's log
previous-missing:
  weight: refused
  about: setup
  text: To find the next version, chartgen compares with the newest archive, and that is not in the folder.
  hint: copy the archive to this path; or, if nobody uses this version, remove its entry from index.yaml
different-cluster:
  weight: unwise
  about: chart
  text: >-
    The newest chart of this name was built for a different datacenter. An upgrade to the newest version would install the
    wrong cluster. Give each cluster a chart of its own.
  hint: give each cluster a chart of its own with --name, or list the charts in chartgen.yaml
not-built:
  weight: refused
  about: chart
  text: >-
    `chartgen push` without a chart pushes the last build of each chart in `chartgen.yaml`. This one is not in its folder: run
    `chartgen build` first.
registry-denied:
  weight: refused
  about: setup
  text: The registry accepts the login, or lets anybody read, but does not allow you to push to this place.
registry-login:
  weight: refused
  about: setup
  text: The registry needs a login. chartgen uses the logins of `helm registry login` and `docker login`.
registry-refuses:
  weight: refused
  about: setup
  text: The registry answered, but did not accept the chart. Its answer is in the message.
registry-unreachable:
  weight: refused
  about: setup
  text: There is no registry at this address. Check the name, the port, the network and TLS.
signature-missing:
  weight: refused
  about: chart
  text: >-
    The chart names the key that signs it (`chartgen build --sign-key`), and Artifact Hub shows that key. Without a signature
    nobody could verify the chart.
  hint: sign it with --sign, --key and --keyring
signature-of-another:
  weight: refused
  about: chart
  text: >-
    The .prov file beside the archive is for a different archive, or was made with a different key than the chart names.
    Verifying the chart would fail.
version-published:
  weight: refused
  about: chart
  text: A published version is never overwritten with different content, because somebody may have installed it.

# ---------------------------------------------------------------- image names
bad-digests:
  weight: refused
  about: chart
  text: >-
    A file of digests lists images with a tag, and the digest of each: `hashicorp/consul:2.1.1: sha256:…`.
digest-contradicts:
  weight: refused
  about: chart
  text: The image has a digest, and the file of digests has a different one for it.
  hint: remove one of the two
digest-missing:
  weight: unwise
  about: chart
  text: The file of digests has no digest for an image of the chart, so the image keeps its name.
image-not-renamed:
  weight: unwise
  about: chart
  text: The name of an image is known only when the chart is installed, so chartgen cannot change it.
  hint: write the name of the image without a template
mirror-clash:
  weight: refused
  about: chart
  text: >-
    A mirror stores images without their original registry. Two images that differ only in the registry would have the same
    name.
  hint: copy one of them to a different name in the mirror yourself, and set that name in the values

# ---------------------------------------------------------------- patches
bad-patch:
  weight: refused
  about: chart
  text: >-
    A file of patches has a list `patches`, a list `objects`, or both. Each patch has the kind and name of an object, and
    `merge` or `json`.
bad-object:
  weight: refused
  about: chart
  text: The list `objects` in a file of patches has whole Kubernetes objects, each with `apiVersion`, `kind` and `metadata.name`.
incompatible-image:
  weight: harmful
  about: object
  text: >-
    A container is given a command, a flag or an agent option that its image's version does not have, so it exits at startup.
    Images with a custom tag or only a digest are not checked. If the tag does not settle the question, this is a warning.
pod-not-restricted:
  weight: unwise
  about: object
  text: A namespace that enforces the Pod Security Standard `restricted` does not start these pods.
settings-of-what-is-off:
  weight: unwise
  about: no effect
  text: >-
    A section has settings, but its switch `enabled` is missing and off by default. So nothing is made of the settings.
definitions-of-openshift:
  weight: unwise
  about: chart
  text: OpenShift has the Gateway API since 4.19, and refuses definitions of it from a chart, so that the installation stops.
bad-pods:
  weight: refused
  about: chart
  text: >-
    A setting in `pods` does not fit the pods: it changes a label by which others find them, has the name of a volume that
    they have, or cannot be merged with a value that is set at the installation.
patch-changes-nothing:
  weight: refused
  about: chart
  text: The object already has everything that the patch sets. Remove the patch.
patch-fails:
  weight: refused
  about: chart
  text: >-
    The patch does not fit its object: a path does not exist, a test fails, or an item has no key.
patch-renames:
  weight: refused
  about: chart
  text: A patch cannot change the kind, name or namespace of an object.
patch-without-object:
  weight: refused
  about: chart
  text: With these values the chart has no such object. It may be switched off or have a different name.
no-chart:
  weight: refused
  about: chart
  text: Name a chart's folder or archive. It contains a Chart.yaml.
no-object:
  weight: refused
  about: chart
  text: Manifests are Kubernetes objects, each with a kind and a name.
  expected: apiVersion, kind and metadata.name
no-baseline:
  weight: refused
  about: chart
  text: >-
    A baseline contains the objects as they run now: manifests, a chart, or the file that a build keeps beside the values.
  expected: the manifests of a release, a chart, or a *.adopted.yaml file
  hint: '`helm get manifest RELEASE -n NAMESPACE` prints the manifests of a release'
baseline-without-release:
  weight: refused
  about: chart
  text: A baseline belongs to one release, so chartgen needs its name and namespace.

# ---------------------------------------------------------------- ignoring findings
bad-ignore:
  weight: unwise
  about: chart
  text: >-
    chartgen does not understand this comment. `# chartgen: ignore[code] reason` ignores a finding on the same line or the
    next one. `ignore-file[code]` ignores it in the whole file.
  expected: ignore[code] or ignore-file[code], several codes with commas, and then the reason
ignore-unused:
  weight: unwise
  about: no effect
  text: >-
    A comment ignores a finding that is not there. Remove the comment if the problem is fixed. Errors that no chart accepts
    cannot be ignored.

# ---------------------------------------------------------------- the build file, chartgen.yaml
ambiguous-path:
  weight: refused
  about: chart
  text: >-
    A path in `chartgen.yaml` has several variables, and for this file more than one reading is possible. Put a / between the
    variables.
bad-chart-name:
  weight: refused
  about: chart
  text: A chart's name consists of lower-case letters, digits and hyphens. This also applies after its variables are replaced.
bad-target-name:
  weight: refused
  about: chart
  text: >-
    Helm or Kubernetes will reject this `release` or `namespace` in chartgen.yaml. Both consist of lowercase letters, digits and
    hyphens, also after their variables are filled in.
consul-change-not-major:
  weight: unwise
  about: chart
  text: >-
    The chart changes the Consul version, but --version or --bump keeps its major version. Tools such as Flux install minor and patch
    versions unattended, and a Consul upgrade needs an operator and may not roll back.
  hint: use a new major version, or omit --version and --bump
install-values-not-compared:
  weight: unwise
  about: chart
  text: >-
    The chart has install-time values, and `diff` does not know which ones the Helm release has. It uses the chart's defaults, so it
    reports each value that the release overrides as a change, although `helm upgrade` keeps that value.
chart-stale:
  weight: refused
  about: chart
  text: >-
    `build --check` compares the built charts with the current values. The values or the charts have changed since the last
    build.
chart-twice:
  weight: refused
  about: chart
  text: Two charts of `chartgen.yaml` have the same name and the same output folder.
  expected: a different name for each chart in a folder
  hint: add a variable of the paths to name or output
no-deciding-layer:
  weight: refused
  about: chart
  text: >-
    If the paths of its values have variables, a chart of `chartgen.yaml` is built for each file that a path with all
    variables finds. Here no path has all of them.
unknown-variable:
  weight: refused
  about: chart
  text: A text in `chartgen.yaml` uses a variable that no path of the chart's values has.
values-missing:
  weight: refused
  about: chart
  text: A chart of `chartgen.yaml` names a values file that does not exist, or a pattern that matches no file.

# ---------------------------------------------------------------- names and types
bad-enum:
  weight: harmful
  about: value
  text: The setting accepts only a few values, and this is not one of them.
bad-format:
  weight: harmful
  about: value
  text: The text does not have the format that the setting needs, such as an amount, a duration, an address or a name.
bad-value:
  weight: harmful
  about: value
  text: The setting does not accept this value.
missing-key:
  weight: harmful
  about: entry
  text: An entry lacks a required key.
not-a-list:
  weight: refused
  about: chart
  text: The setting must be a list.
  expected: a list, even for a single item
out-of-range:
  weight: harmful
  about: value
  text: The number or the length is outside the range that the setting accepts.
removed-value:
  weight: harmful
  about: key
  text: >-
    Older charts had this key, and the current chart ignores it. The hint says which chart versions still need it and what to
    write for later ones. `chartgen migrate --from CHART_VERSION` converts what it can.
needs-newer-chart:
  weight: note
  about: chart
  text: >-
    `chartgen migrate` converted values that older charts still need. Installing the result with one of those charts changes
    or deletes objects, so keep the previous values for the upgrade steps before the version in the message.
section-not-a-map:
  weight: refused
  about: chart
  text: A section of settings must be a map. A single value in its place removes all settings in it.
section-set-to-null:
  weight: refused
  about: chart
  text: null removes a whole section with all its defaults, and the chart cannot work without them.
too-many-findings:
  weight: refused
  about: chart
  text: >-
    There are too many findings to show. Many often have one cause: fix the first ones and check again.
  hint: 'many findings often have one cause, such as wrong indentation: fix the first ones and check again'
setting-of-other-release:
  weight: harmful
  about: key
  text: The setting exists in another release of Consul than the one that the chart is for.
unknown-key:
  weight: harmful
  about: key
  text: There is no such setting. It is often a typo, and the official chart ignores it without a warning.
object-as-values:
  weight: harmful
  about: other file
  text: The file contains a Kubernetes object. If that object has values for a chart inside, pass only those.
  expected: global, server and the other sections at the top
file-without-values:
  weight: harmful
  about: other file
  text: The file is for chartgen, Helm or Helmfile, and contains no values of the chart.
  expected: global, server and the other sections at the top
encrypted-values:
  weight: harmful
  about: other file
  text: The file is encrypted. Decrypt it first, and pass the values through a pipe so that they are not written to the disk.
equals-default:
  weight: unwise
  about: no effect
  text: The value is the same without this line. `chartgen tidy` removes such lines.
default-changed:
  weight: unwise
  about: chart
  text: >-
    The default of this value depends on the chart version. `chartgen migrate --from CHART_VERSION` reports the defaults that an
    upgrade from that version changes, and how to keep each one.
values-of-a-parent-chart:
  weight: harmful
  about: other file
  text: These values are for a chart that has Consul's chart as a dependency. Pass only what is below the name of the dependency.
  expected: global, server and the other sections at the top
values-of-another-chart:
  weight: harmful
  about: other file
  text: These values are for a different chart that also installs Consul. It has other settings.
  expected: settings such as server.replicas
  hint: 'the two charts have different settings: start with `chartgen init`'
wrong-type:
  weight: harmful
  about: type
  text: The value has the wrong type, such as text instead of a number, or a list instead of a map.

# ---------------------------------------------------------------- objects
dropped-by-kubernetes:
  weight: unwise
  about: object
  text: >-
    Some clusters have switched off the feature of this field. Their API server accepts the object and drops the field without
    a warning.
refused-by-kubernetes:
  weight: harmful
  about: object
  text: The API server would refuse this object, and the installation would stop half-way.
name-too-long:
  weight: harmful
  about: object
  text: >-
    Names of Services and Jobs and values of labels have at most 63 characters, names of StatefulSets 52. The suffix that the
    chart adds counts too.
  hint: choose a shorter name
release-too-large:
  weight: harmful
  about: chart
  text: >-
    Helm stores the chart, values and manifest of a release in one Secret, which can have at most 1 MiB. Typical charts need a
    sixth of it.
text-respelt:
  weight: unwise
  about: chart
  text: >-
    YAML reads a number or a boolean here and turns it into different text: 1.10 becomes 1.1, 0123 becomes 83 and yes becomes
    true. Put the value in quotes.
dangling-reference:
  weight: harmful
  about: object
  text: An object refers to another one that neither the chart nor one of its jobs creates.
no-such-field:
  weight: unwise
  about: object
  text: >-
    A patch or an object of yours has a field that Kubernetes does not have. Helm 4 cannot install it. Other ways to install
    it may leave the field out.
invalid-object:
  weight: harmful
  about: object
  text: The cluster's version of Kubernetes does not accept this object.
kubernetes-schemas-missing:
  weight: refused
  about: chart
  text: To check objects, install `chartgen[kubernetes]`.
kubernetes-unknown:
  weight: refused
  about: chart
  text: >-
    chartgen does not know this version of Kubernetes: it is too new, or does not exist.
kubernetes-too-old:
  weight: refused
  about: chart
  text: Consul's objects use APIs that this version of Kubernetes does not have.
  expected: 1.22 or newer
  hint: upgrade the cluster first
network-policy-closes-port:
  weight: unwise
  about: object
  text: A pod that a NetworkPolicy selects accepts only the connections that its policies allow. Consul needs this port.
  hint: 'allow it, or set global.networkPolicies.enabled: true, which allows what each component needs'
object-before-definition:
  weight: harmful
  about: object
  text: >-
    Before Helm installs anything, it looks up the kind of each object. A custom resource cannot be in the chart that defines
    its kind.
  hint: apply it after the installation, with kubectl or from another chart
object-twice:
  weight: harmful
  about: object
  text: Two objects of the chart have the same kind and name. The second one would overwrite the first.
selector-mismatch:
  weight: harmful
  about: object
  text: A selector matches no pod of the chart.
helm-refuses:
  weight: refused
  about: chart
  text: Helm's engine cannot render this chart with these values. Its error is in the message.
needs-helm:
  weight: refused
  about: chart
  text: The result of a template in the values depends on data that only Helm has, so chartgen cannot print the manifests.
  hint: build the chart, and print its manifests with `helm template`
template-error:
  weight: refused
  about: chart
  text: >-
    A template of chartgen cannot use this value. This is a bug in chartgen: please report it.
unknown-field:
  weight: refused
  about: chart
  text: With these values the object has no such field.
unknown-object:
  weight: refused
  about: chart
  text: With these values the chart has no such object. It may be switched off or have a different name.
unwritable-value:
  weight: refused
  about: chart
  text: The value cannot be written at its place, for example a line break in an argument of a command.
no-release:
  weight: note
  about: chart
  text: >-
    `helm get manifest` prints nothing if there is no release of this name in the namespace. Then the comparison shows what an
    installation creates.
  hint: see what the command before the pipe prints
cannot-compare:
  weight: refused
  about: chart
  text: >-
    One side of a comparison is missing, empty or invalid, so the effect of the upgrade is unknown. Every `--fail-on` level
    except `never` fails in that case.
no-merge-base:
  weight: unwise
  about: chart
  text: >-
    `--changed-since` compares with the commit where the branch started. A shallow clone may not contain that commit; the
    revision itself is used then, and other people's changes can appear, reversed, as changes of the branch.
  hint: fetch the full history with `git fetch --unshallow`, or `fetch-depth` 0 in GitHub's checkout action
harmful-upgrade:
  weight: unwise
  about: chart
  text: >-
    Kubernetes refuses the upgrade of the running release to this chart, or the upgrade loses data or splits the cluster.
    `chartgen diff` prints the steps that work.
