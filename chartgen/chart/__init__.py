"""A compiled chart: its files, its archive and its objects as Helm installs them."""

import hashlib
import os
import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache, cached_property, wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

from chartgen import bundle
from chartgen.chart import install_time, metadata, release_name
from chartgen.chart.models import PATCHES, ChartContent, ChartFields, Folder, Published
from chartgen.chart.release_name import ReleaseNameLimit
from chartgen.diagnostics import exporting_rejections
from chartgen.findings import Rejected
from chartgen.render import components, document
from chartgen.render.document import Document, ExpressionEvaluator
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.schema import bundled_paths, consul_versions, names
from chartgen.target.inputs import inspect_values

if TYPE_CHECKING:
    from chartgen.chart.overview import Overview
    from chartgen.chart.requirements import Requirements

T = TypeVar("T")

# the named templates for install-time values
_INSTALL_VALUES = "_install-values.tpl"
_HELPERS = "_helpers.tpl"


@cache
def _read_common_files() -> Mapping[str, str]:
    """Return the files that are identical in all charts."""
    return {
        ".helmignore": (bundled_paths.TEMPLATES / ".helmignore").read_text(encoding="utf-8"),
        "LICENSE": bundle.read_bundled_file("LICENSE").decode(),
    }


def _read_install_helpers() -> str:
    return (bundled_paths.TEMPLATES / _INSTALL_VALUES).read_text(encoding="utf-8")


def _run_with_chart_schema(method: Callable[..., T]) -> Callable[..., T]:
    """Decorate a chart method to run with the schema of its Consul version and to raise public `Diagnostic`s."""

    @wraps(method)
    def wrapper(chart: "Chart", *args: Any, **kwargs: Any) -> T:
        with consul_versions.use_consul_version(chart.consul), exporting_rejections():
            return method(chart, *args, **kwargs)

    return wrapper


class Chart(ChartFields):
    """A compiled chart. Nothing is written to disk until `write`, `write_archive` or `publish` is called."""

    @cached_property
    def release_name(self) -> ReleaseNameLimit | None:
        """The limit on the length of the release name, or None if the chart needs no guard for it."""
        if not self.guarded or names.get_static_fullname(self.values):
            return None
        return release_name.find_release_name_limit(self.documents, names.get_app_label(self.values))

    @cached_property
    @_run_with_chart_schema
    def files(self) -> dict[str, str]:
        """The content of each file, keyed and sorted by its path in the chart."""
        # imported lazily, because `check` formats no files
        from chartgen.chart import checksums, frozen, readme

        renamed_images = self.done.renamed if self.done is not None else {}
        files = {
            "Chart.yaml": format_block_yaml(self.chart_yaml),
            **_read_common_files(),
            components.CHART_CONSTANTS["frozen_file"]: frozen.format_frozen_file(
                self.values, self.late, renamed_images
            ),
            "README.md": readme.format_readme(
                self.chart_yaml, self._build_command, self.values, self.listed(), self.late, self.overview
            ),
            "values.schema.json": frozen.format_schema_file(self.values, self.late),
            "values.yaml": frozen.format_values_file(self.values, self.late),
            **{f"templates/{path}": text for path, text in self.texts.items()},
        }
        for number, text in enumerate(self.done.patches if self.done is not None else (), 1):
            files[f"{PATCHES}/{number}.yaml"] = text
        if self.late:
            files[f"templates/{_INSTALL_VALUES}"] = _read_install_helpers()
        if self.release_name is not None:
            files[f"templates/{release_name.FILE}"] = self.release_name.guard()
        manifests: dict[str, list[str]] = {}
        for manifest in self.documents:
            manifests.setdefault(f"templates/{manifest.template}", []).append(document.format_as_template(manifest))
        files |= {path: "---\n".join(texts) for path, texts in manifests.items()}
        files[checksums.FILE] = checksums.format_checksums(files)
        return dict(sorted(files.items()))

    @property
    def _build_command(self) -> str:
        """The command that rebuilds the unpacked chart."""
        name = f" --name {self.name}" if self.name != names.CHART_NAME else ""
        # omit flags for files that are not in the chart, such as `--digests sha256:…`; the values have the digests
        flags = re.sub(r" --[a-z]+ sha256:[0-9a-f]+", "", "".join(f" {word}" for word in self.flags))
        if "--consul" not in self.flags and inspect_values(self.values).consul not in (None, self.consul):
            flags += f" --consul {self.consul}"
        count = len(self.done.patches) if self.done is not None else 0
        patches = "".join(f" --patches {self.name}/{PATCHES}/{number}.yaml" for number in range(1, count + 1))
        about = metadata.format_metadata_options(self.chart_yaml)
        return f"chartgen build -f {self.name}/values.yaml{name}{flags}{patches}{about}"

    @cached_property
    @_run_with_chart_schema
    def chart_yaml(self) -> dict[str, Any]:
        """The content of Chart.yaml, as data."""
        return metadata.build_chart_yaml(self)

    @_run_with_chart_schema
    def listed(self) -> list[dict[str, str]]:
        """Return the kind, name and file of each object, for a Helm release named RELEASE."""
        evaluate = install_time.make_name_evaluator(self.values, "RELEASE", "NAMESPACE")
        return [
            {
                "kind": manifest.kind,
                "name": document.resolve_placeholders(manifest.name, evaluate),
                "file": f"templates/{manifest.template}",
            }
            for manifest in self.documents
        ]

    def rows(self) -> list[tuple[str, str]]:
        """Return the kind and name of each object, for a Helm release named RELEASE."""
        return [(row["kind"], row["name"]) for row in self.listed()]

    @cached_property
    @_run_with_chart_schema
    def overview(self) -> "Overview | None":
        """The diagram and requirements for README.md.

        None if an object is malformed, or only Helm can evaluate a template in the values.
        """
        if self.has_malformed_object:
            return None
        # imported lazily, because `check` writes no README.md
        from chartgen.chart.overview import derive_overview

        try:
            evaluate = self._make_evaluator(names.CHART_NAME, names.CHART_NAME, upgrade=False)
            return derive_overview(self.documents, self.values, evaluate)
        except Rejected:
            return None

    @_run_with_chart_schema
    def objects(self, release: str = "consul", namespace: str = "default", *, upgrade: bool = False) -> Iterator[Any]:
        """Return an iterator over the template name and data of each object as Helm installs it.

        Raise `Rejected` if the values contain a template that only Helm can evaluate.
        """
        evaluate = self._make_evaluator(release, namespace, upgrade)
        installed = self.list_installed_documents(release, namespace, upgrade)
        # evaluate eagerly, because the schema is active only until this method returns
        return iter(
            [(manifest.template, document.resolve_placeholders(manifest.data, evaluate)) for manifest in installed]
        )

    @_run_with_chart_schema
    def requirements(self, release: str = "consul", namespace: str = "consul") -> "Requirements":
        """Return what a Helm release of the chart needs from its cluster. Raise `Rejected` as `objects` does."""
        # imported lazily, because `check` reports no requirements
        from chartgen.chart.requirements import derive_requirements

        evaluate = self._make_evaluator(release, namespace, upgrade=False)
        installed = self.list_installed_documents(release, namespace, upgrade=False)
        # the head of a CRD has all that is needed, and parsing the rest is slow
        objects = [document.resolve_placeholders(manifest.head, evaluate) for manifest in installed]
        return derive_requirements(objects, self.values, release, namespace)

    def _make_evaluator(self, release: str, namespace: str, upgrade: bool) -> ExpressionEvaluator:
        """Return a function that evaluates the chart's placeholders for a Helm release."""
        helpers = (self.texts.get(_HELPERS, ""), _read_install_helpers()) if self.late else ()
        return install_time.make_install_evaluator(
            self.values, release, namespace, upgrade=upgrade, chart=self.name, version=self.version, helpers=helpers
        )

    def list_installed_documents(self, release: str, namespace: str, upgrade: bool) -> list[Document]:
        """Return the release's documents, omitting upgrade-only documents for an install."""
        return [
            manifest.resolve_for_release(release, namespace)
            for manifest in self.documents
            if upgrade or manifest.only_if != ".Release.IsUpgrade"
        ]

    def manifests(
        self,
        release: str = "consul",
        namespace: str = "default",
        *,
        upgrade: bool = False,
        every_hook: bool = False,
    ) -> str:
        """Return the objects that an install or upgrade creates, in Helm's order, as YAML for `kubectl apply`.

        Hooks that run at other times, such as cleanup jobs, are included only with `every_hook`. Raise `Rejected` as
        `objects` does.
        """
        parts = self.manifests_by_file(release, namespace, upgrade=upgrade, every_hook=every_hook)
        return "---\n" + "---\n".join(f"# {file}\n{text}" for file, text in parts)

    @_run_with_chart_schema
    def manifests_by_file(
        self,
        release: str = "consul",
        namespace: str = "default",
        *,
        upgrade: bool = False,
        every_hook: bool = False,
    ) -> list[tuple[str, str]]:
        """Return the same objects as `manifests`, as (template name, YAML) pairs."""
        evaluate = self._make_evaluator(release, namespace, upgrade)
        entries = [
            (
                document.get_install_order(document.resolve_placeholders(manifest.head, evaluate), upgrade=upgrade),
                manifest.template,
                document.format_as_manifest(manifest, evaluate),
            )
            for manifest in self.list_installed_documents(release, namespace, upgrade)
        ]
        return [(file, text) for order, file, text in sorted(entries) if every_hook or order[0] != document.ELSE]

    def write(self, directory: str | os.PathLike[str]) -> Path:
        """Write the chart directory and return its path.

        An unedited compiled chart at that path is replaced. Raise FileExistsError if anything else is there.
        """
        # imported lazily, because `check` writes nothing
        from chartgen.chart import publish

        return publish.write_directory(self.files, directory, self.inputs)

    def publish(self, directory: str | os.PathLike[str], *, folder: Folder = "version") -> Published:
        """Write the chart's directory, NAME-VERSION.tgz and index.yaml entry to `directory`, all or nothing.

        `folder` selects the chart directory: NAME/VERSION, NAME or none.

        Raise `Rejected` if this version is already published with different content, and FileExistsError if something
        other than a compiled chart is in the way.
        """
        from chartgen.chart import publish

        with exporting_rejections():
            return publish.publish_content(self.content, directory, folder=folder)

    @property
    def content(self) -> ChartContent:
        """The chart's files, metadata and archive, ready to be written."""
        return ChartContent(
            self.name, self.version, self.files, self.chart_yaml, self.archive(), self.digest, self.inputs
        )

    @cached_property
    def _archive_bytes(self) -> bytes:
        from chartgen.chart.archive import pack_chart

        return pack_chart(self.name, self.files)

    def archive(self) -> bytes:
        """Return the .tgz that Helm installs. The same input produces the same bytes on any machine."""
        return self._archive_bytes

    @cached_property
    def digest(self) -> str:
        """The SHA-256 of the archive."""
        return hashlib.sha256(self.archive()).hexdigest()

    def write_archive(self, path: str | os.PathLike[str]) -> Path:
        """Write the .tgz to `path`, and return the path."""
        from chartgen.chart import publish

        return publish.write_archive(self.name, self.files, path)
