"""Compute the edits of a document that is part of a deployment, as `chartgen fix` would."""

from collections.abc import Iterator

from chartgen.compiler.options import Options
from chartgen.findings import Finding, Fix
from chartgen.lsp.deployments import DocumentDeployments
from chartgen.rewrite import shared_text
from chartgen.rewrite.deployment_fix import DeploymentFixer, ManualEditError
from chartgen.rewrite.fix import list_fixes


class DocumentFixer:
    """Applies fixes to one document of a deployment, without editing other files. Results have LF line endings."""

    def __init__(self, document: DocumentDeployments, options: Options) -> None:
        self._name, self._snapshot = document.name, document.snapshot
        self._fixer = DeploymentFixer([document.name], options, shared_text.find_read_only_files(document.snapshot))

    def iter_fix_edits(self, finding: Finding) -> Iterator[tuple[Fix, str, str]]:
        """Yield (fix, new text, risk or "") for each of a finding's fixes that can be applied automatically."""
        pending = list_fixes([finding])
        for index, other, fix in self._fixer.iter_fixable_findings(self._snapshot) if pending else ():
            lines = {span.line for part in (finding, *finding.parts) for span in part.spans}
            if fix not in pending or not any(span.source == self._name and span.line in lines for span in other.spans):
                continue
            pending.remove(fix)
            try:
                edited = self._fixer.apply_fix(self._snapshot, index, fix)
            except ManualEditError:
                continue
            yield fix, edited.repository.read_text(self._name) or "", self._fixer.find_risk(self._snapshot, edited)

    def fix_all(self) -> str:
        """Return the text after all safe fixes."""
        return self._fixer.fix_all(self._snapshot).snapshot.repository.read_text(self._name) or ""
