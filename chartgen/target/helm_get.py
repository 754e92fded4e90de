"""The shell commands that read a Helm release's deployed revision.

Without --revision, `helm get` reads the last revision even if it failed, but `helm upgrade` starts from the deployed one.
"""

from typing import Literal


def format_revision_lookup(release: str, namespace: str) -> str:
    """Return a shell expression for the deployed revision. If there is none, it is 0, which selects the last one."""
    # the status follows the revision and the five words of the date
    return (
        f"""$(helm history {release} --namespace {namespace} | awk '$7 == "deployed" {{n = $1}} END {{print n + 0}}')"""
    )


def format_helm_get(subject: Literal["manifest", "values"], release: str, namespace: str, *flags: str) -> str:
    """Return the `helm get` command for the deployed revision. The names must already be quoted for the shell."""
    revision = f'--revision "{format_revision_lookup(release, namespace)}"'
    return " ".join(("helm get", subject, release, "--namespace", namespace, *flags, revision))
