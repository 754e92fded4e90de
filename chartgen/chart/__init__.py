"""A compiled chart: its files, its archive, its objects as Helm installs them."""

import hashlib
import os
import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache, cached_property, wraps
from pathlib import Path
from typing import Any, TypeVar

from chartgen import bundle
from chartgen.chart import checksums, frozen, install_time, metadata, readme, release_name
from chartgen.chart.fields import PATCHES, Content, Fields, Folder, Published
from chartgen.diagnostics import exporting_rejections
from chartgen.findings import Rejected
from chartgen.render import components, document
from chartgen.render.document import Answer, Document
from chartgen.render.yaml_writer import block_yaml
from chartgen.schema import names, paths, releases
from chartgen.target.inputs import inspect_values

T = TypeVar("T")

# the named templates for values that are set at the installation
_INSTALL_VALUES = "_install-values.tpl"
_HELPERS = "_helpers.tpl"


@cache
def _common_files() -> Mapping[str, str]:
    """The files that are the same in all charts."""
    return {
        ".helmignore": (paths.TEMPLATES / ".helmignore").read_text(encoding="utf-8"),
        "LICENSE": bundle.read("LICENSE").decode(),
    }


def _read_install_helpers() -> str:
    return (paths.TEMPLATES / _INSTALL_VALUES).read_text(encoding="utf-8")


def _with_its_schema(method: Callable[..., T]) -> Callable[..., T]:
    """Runs a method of a chart with the schema of the Consul release that the chart installs."""

    @wraps(method)
    def applied(chart: "Chart", *args: Any, **named: Any) -> T:
        with releases.use(chart.consul), exporting_rejections():
            return method(chart, *args, **named)

    return applied


class Chart(Fields):
    """A compiled chart. Nothing is written before `write`, `write_archive` or `publish`."""

    @cached_property
    def release_name(self) -> release_name.ReleaseName | None:
        """The longest possible release name, or None if Helm's own limit is enough."""
        if not self.guarded or names.given(self.values):
            return None
        return release_name.longest(self.documents, names.app(self.values))

    @cached_property
    @_with_its_schema
    def files(self) -> dict[str, str]:
        """The text of each file, by its path in the chart, sorted."""
        renamed_images = self.done.renamed if self.done is not None else {}
        files = {
            "Chart.yaml": block_yaml(self.chart_yaml),
            **_common_files(),
            components.NAMES["frozen_file"]: frozen.frozen_text(self.values, self.late, renamed_images),
            "README.md": readme.text(
                self.chart_yaml, self._build_command, self.values, self.listed(), self.late, self._diagram
            ),
            "values.schema.json": frozen.schema_text(self.values, self.late),
            "values.yaml": frozen.values_text(self.values, self.late),
            **{f"templates/{path}": text for path, text in self.texts.items()},
        }
        for number, text in enumerate(self.done.patches if self.done is not None else (), 1):
            files[f"{PATCHES}/{number}.yaml"] = text
        if self.late:
            files[f"templates/{_INSTALL_VALUES}"] = _read_install_helpers()
        if self.release_name is not None:
            files[f"templates/{release_name.FILE}"] = self.release_name.guard()
        manifests: dict[str, list[str]] = {}
        for each in self.documents:
            manifests.setdefault(f"templates/{each.template}", []).append(document.chart_text(each))
        files |= {path: "---\n".join(texts) for path, texts in manifests.items()}
        files[checksums.FILE] = checksums.format_checksums(files)
        return dict(sorted(files.items()))

    @property
    def _build_command(self) -> str:
        """The command that compiles the unpacked chart again. The images in its values already have their digests."""
        name = f" --name {self.name}" if self.name != names.CHART else ""
        # without flags for files that are not in the chart, such as `--digests sha256:…`
        flags = re.sub(r" --[a-z]+ sha256:[0-9a-f]+", "", "".join(f" {word}" for word in self.flags))
        if "--consul" not in self.flags and inspect_values(self.values).consul not in (None, self.consul):
            flags += f" --consul {self.consul}"
        count = len(self.done.patches) if self.done is not None else 0
        patches = "".join(f" --patches {self.name}/{PATCHES}/{number}.yaml" for number in range(1, count + 1))
        about = metadata.about_options(self.chart_yaml)
        return f"chartgen build -f {self.name}/values.yaml{name}{flags}{patches}{about}"

    @cached_property
    @_with_its_schema
    def chart_yaml(self) -> dict[str, Any]:
        """The data of Chart.yaml."""
        return metadata.of_chart(self)

    @_with_its_schema
    def listed(self) -> list[dict[str, str]]:
        """The kind, name and file of each object, for a release with the name RELEASE."""
        evaluate = install_time.named(self.values, "RELEASE", "NAMESPACE")
        return [
            {
                "kind": each.kind,
                "name": document.resolved(each.name, evaluate),
                "file": f"templates/{each.template}",
            }
            for each in self.documents
        ]

    def rows(self) -> list[tuple[str, str]]:
        """The kind and name of each object, as `listed` has them."""
        return [(each["kind"], each["name"]) for each in self.listed()]

    @property
    def _diagram(self) -> str:
        """What runs, for the README.md; "" if only Helm can evaluate a template in the values."""
        # a check writes no README.md
        from chartgen.picture import mermaid, parts

        try:
            evaluate = self._evaluator(names.CHART, names.CHART, upgrade=False)
            objects = [document.resolved(each.data, evaluate) for each in self.documents if each.kind in parts.KINDS]
        except Rejected:
            return ""
        return mermaid.diagram(parts.installation(objects))

    @_with_its_schema
    def objects(self, release: str = "consul", namespace: str = "default", *, upgrade: bool = False) -> Iterator[Any]:
        """The template and the data of each object as Helm installs it.

        Raises Rejected if the values contain a template that only Helm can evaluate.
        """
        evaluate = self._evaluator(release, namespace, upgrade)
        installed = self._installed(release, namespace, upgrade)
        # a list, because the schema is in use only until this method returns
        return iter([(each.template, document.resolved(each.data, evaluate)) for each in installed])

    def _evaluator(self, release: str, namespace: str, upgrade: bool) -> Answer:
        helpers = (self.texts.get(_HELPERS, ""), _read_install_helpers()) if self.late else ()
        return install_time.at_install(
            self.values, release, namespace, upgrade=upgrade, chart=self.name, version=self.version, helpers=helpers
        )

    def _installed(self, release: str, namespace: str, upgrade: bool) -> Iterator[Document]:
        return (
            each.for_release(release, namespace)
            for each in self.documents
            if upgrade or each.only_if != ".Release.IsUpgrade"
        )

    def manifests(
        self,
        release: str = "consul",
        namespace: str = "default",
        *,
        upgrade: bool = False,
        every_hook: bool = False,
    ) -> str:
        """The objects that an installation (or an upgrade) creates, in Helm's order, as YAML for `kubectl apply`.

        Hooks that run at other times, such as clean-up jobs, are only included with `every_hook`. Raises Rejected as
        `objects` does.
        """
        parts = self.manifests_by_file(release, namespace, upgrade=upgrade, every_hook=every_hook)
        return "---\n" + "---\n".join(f"# {file}\n{text}" for file, text in parts)

    @_with_its_schema
    def manifests_by_file(
        self,
        release: str = "consul",
        namespace: str = "default",
        *,
        upgrade: bool = False,
        every_hook: bool = False,
    ) -> list[tuple[str, str]]:
        """The template and the text of each manifest of `manifests`."""
        evaluate = self._evaluator(release, namespace, upgrade)
        entries = [
            (
                document.install_order(document.resolved(each.head, evaluate), upgrade=upgrade),
                each.template,
                document.installed_text(each, evaluate),
            )
            for each in self._installed(release, namespace, upgrade)
        ]
        return [(file, text) for order, file, text in sorted(entries) if every_hook or order[0] != document.ELSE]

    def write(self, directory: str | os.PathLike[str]) -> Path:
        """Write the chart directory, replacing an unedited compiled chart, and return it.

        Raise FileExistsError if anything else is there.
        """
        # here, as a check writes nothing
        from chartgen.chart import publish

        return publish.write_folder(self.files, directory, self.inputs)

    def publish(self, directory: str | os.PathLike[str], *, folder: Folder = "version") -> Published:
        """Writes the chart to a folder of charts: the folder NAME/VERSION (or NAME, or none, as `folder` says), the archive
        NAME-VERSION.tgz and the entry in index.yaml. They appear together or not at all.

        Raises Rejected if this version is released with different content, and FileExistsError if something else than a
        chart is in its place.
        """
        from chartgen.chart import publish

        with exporting_rejections():
            return publish.publish(self.content, directory, folder=folder)

    @property
    def content(self) -> Content:
        """The chart as `publish` writes it."""
        return Content(self.name, self.version, self.files, self.chart_yaml, self.archive(), self.digest, self.inputs)

    @cached_property
    def _packed(self) -> bytes:
        from chartgen.chart.archive import tgz

        return tgz(self.name, self.files)

    def archive(self) -> bytes:
        """The .tgz that Helm installs. The same input makes the same bytes on any machine."""
        return self._packed

    @cached_property
    def digest(self) -> str:
        """The SHA-256 of the archive."""
        return hashlib.sha256(self.archive()).hexdigest()

    def write_archive(self, path: str | os.PathLike[str]) -> Path:
        """Writes the .tgz to `path`, and returns the path."""
        from chartgen.chart import publish

        return publish.write_archive(self.name, self.files, path)
