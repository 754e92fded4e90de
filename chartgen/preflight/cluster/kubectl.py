"""Run kubectl, so that authentication, proxies and contexts work as they do for the user."""

import json
import os
import re
import shlex
import shutil
import subprocess
from typing import Any, NamedTuple

from chartgen.findings import Finding, Rejected
from chartgen.secrets.redact import redact_text

_MAX_REASON_LENGTH = 300
_IN_CLUSTER = "(in-cluster)"


class KubectlError(Exception):
    """Raised when a call fails. The message is a short reason."""

    def __init__(self, reason: str, output: bytes = b"") -> None:
        super().__init__(reason)
        # what kubectl printed despite the failure
        self.output = output


class KubectlTimeoutError(KubectlError):
    """Raised when a call takes too long."""


class Connection(NamedTuple):
    """A cluster, as the kubeconfig names it."""

    context: str
    server: str


class Kubectl(NamedTuple):
    """The options for all calls to kubectl."""

    context: str | None = None
    kubeconfig: str | None = None
    # the limit for each call, in seconds
    timeout: float = 30

    def list_flags(self, program: str = "kubectl") -> list[str]:
        """Return the flags that make `kubectl` or `helm` use the same cluster."""
        flags = {"--kube-context" if program == "helm" else "--context": self.context, "--kubeconfig": self.kubeconfig}
        return [word for flag, value in flags.items() if value for word in (flag, value)]

    def format_program(self, program: str) -> str:
        """Return the start of a `kubectl` or `helm` command line for the same cluster."""
        return shlex.join((program, *self.list_flags(program)))

    def run(self, *arguments: str, stdin: Any = None) -> bytes:
        """Return the output of a call, passing `stdin` as JSON. Raise `KubectlError` if the call fails."""
        try:
            # not --request-timeout, which makes kubectl ignore a pod's service account
            process = subprocess.run(
                [_find_kubectl(), *arguments, *self.list_flags()],
                input=b"" if stdin is None else json.dumps(stdin).encode(),
                capture_output=True,
                timeout=self.timeout,
                check=False,
            )
        except subprocess.TimeoutExpired:
            raise KubectlTimeoutError(f"no answer within {self.timeout:g} seconds") from None
        if process.returncode:
            raise KubectlError(_summarize_error(process.stderr.decode(errors="replace")), process.stdout)
        return process.stdout

    def read_json(self, *arguments: str, stdin: Any = None) -> dict[str, Any]:
        """Return the JSON object that a call prints, or an empty map if it prints nothing."""
        output = self.run(*arguments, stdin=stdin)
        try:
            data = json.loads(output) if output.strip() else {}
        except ValueError:
            data = None
        if not isinstance(data, dict):
            raise KubectlError("the answer is not a JSON object")
        return data

    def find_connection(self) -> Connection:
        """Return the context and server that calls will use, without contacting it. Raise `Rejected` on errors."""
        template = '{.current-context}{"\\n"}{.clusters[0].cluster.server}'
        try:
            output = self.run("config", "view", "--minify", f"--output=jsonpath={template}")
        except KubectlError as error:
            if (host := os.environ.get("KUBERNETES_SERVICE_HOST")) and not (self.context or self.kubeconfig):
                return Connection(_IN_CLUSTER, f"https://{host}")
            hint = "pass --context or --kubeconfig. To list the contexts, run `kubectl config get-contexts`"
            raise Rejected([Finding("cluster-unreachable", f"cannot select a cluster: {error}", hint=hint)]) from None
        context, _, server = output.decode(errors="replace").strip().partition("\n")
        return Connection(context.strip(), redact_text(server))

    def pin_context(self, connection: Connection) -> "Kubectl":
        """Return options that stay on one cluster, even if the user switches contexts in another terminal."""
        return self if connection.context == _IN_CLUSTER else self._replace(context=connection.context)


def _find_kubectl() -> str:
    """Return the path of kubectl. Raise `Rejected` if it is not installed."""
    if (path := shutil.which("kubectl")) is None:
        raise Rejected([Finding("kubectl-missing", "preflight requires kubectl, which is not on the PATH")])
    return path


def _summarize_error(stderr: str) -> str:
    """Return the reason for a failure in one line."""
    if "(Forbidden)" in stderr:
        return "forbidden"
    # log lines, such as `E1226 07:00:00.000000 …`, repeat the error
    lines = [line.strip() for line in stderr.splitlines() if line.strip() and not re.match(r"[EIW]\d{4} ", line)]
    return redact_text(" ".join(lines).removeprefix("error: "))[:_MAX_REASON_LENGTH] or "kubectl failed"
