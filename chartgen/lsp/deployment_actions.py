"""Compute the edits of a document that is part of a deployment, as `chartgen fix` would."""

from collections.abc import Iterator

from chartgen.compiler.options import Options
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Finding, Fix
from chartgen.lsp.deployments import DocumentDeployments
from chartgen.lsp.edits import FixedText, restore_line_endings_and_bom
from chartgen.lsp.text import DocumentText
from chartgen.rewrite import shared_text
from chartgen.rewrite.deployment_fix import DeploymentFixer, ManualEditError
from chartgen.rewrite.fix import list_fixes


class DocumentFixer:
    """Applies fixes to one document of a deployment, without editing other files."""

    def __init__(self, document: DocumentDeployments, text: DocumentText, options: Options) -> None:
        self._name, self._snapshot, self._text = document.name, document.snapshot, text
        self._fixer = DeploymentFixer([document.name], options, shared_text.find_read_only_files(document.snapshot))

    def iter_fixed_texts(self, finding: Finding) -> Iterator[tuple[Fix, FixedText]]:
        """Yield each of a finding's fixes that can be applied automatically, with its result."""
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
            yield fix, self._describe_edit(edited, self._fixer.find_risk(self._snapshot, edited))

    def fix_all(self) -> FixedText:
        """Return the text after all safe fixes."""
        return self._describe_edit(self._fixer.fix_all(self._snapshot).snapshot)

    def _describe_edit(self, edited: Snapshot, risk: str = "") -> FixedText:
        text = restore_line_endings_and_bom(self._text, edited.repository.read_text(self._name) or "")
        rollback_risks = () if risk else self._fixer.iter_rollback_risks(self._snapshot, edited)
        return FixedText(text, risk, next((reason for reason, _ in rollback_risks), ""))
