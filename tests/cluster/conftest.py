"""Fixtures with a control plane and Helm for each tested pair of versions."""

from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from xdist.remote import Producer
from xdist.scheduler import LoadScopeScheduling
from xdist.workermanage import WorkerController

from tests.cluster import control_plane
from tests.cluster.api import DryRunner, connect_with_kubeconfig
from tests.cluster.helm import Helm
from tests.support.cluster import PAIRS, Cluster

# Tests of these modules go to any free worker. Other modules stay on one worker, because their tests share fixtures.
_DEALT = ("test_lifecycle", "test_releases", "test_takeover", "test_baseline")


class _PairScheduler(LoadScopeScheduling):
    """Keeps each worker on one pair of versions, so that it starts few control planes."""

    def __init__(self, config: pytest.Config, log: Producer | None) -> None:
        super().__init__(config, log)
        self._pairs: dict[WorkerController, str] = {}

    def _split_scope(self, nodeid: str) -> str:
        pair = next((pair for pair in PAIRS if pair in nodeid), "")
        module = Path(nodeid.partition("::")[0]).stem
        return f"{pair}:{module}:{nodeid if module in _DEALT else ''}"

    def _assign_work_unit(self, node: WorkerController) -> None:
        left = {scope.partition(":")[0] for scope in self.workqueue}
        pair = self._pairs.get(node)
        if pair not in left:
            # the pair with the fewest workers
            pair = min(sorted(left), key=[*self._pairs.values()].count)
        self._pairs[node] = pair
        scopes = [scope for scope in self.workqueue if scope.startswith(f"{pair}:")]
        # whole modules take longest, so they start first
        self.workqueue.move_to_end(min(scopes, key=lambda scope: scope.split(":")[1] in _DEALT), last=False)
        super()._assign_work_unit(node)


def pytest_xdist_make_scheduler(config: pytest.Config, log: Producer) -> LoadScopeScheduling:
    return _PairScheduler(config, log)


class _Clusters:
    """The cluster of a worker, which runs until a test needs another pair of versions."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._stack = ExitStack()
        self._running: dict[str, Cluster] = {}

    def of(self, pair: str) -> Cluster:
        if pair not in self._running:
            self.close()
            kubernetes, helm = PAIRS[pair]
            kubeconfig = self._stack.enter_context(control_plane.run_control_plane(kubernetes))
            api = connect_with_kubeconfig(kubeconfig)
            asker = self._stack.enter_context(closing(DryRunner(api)))
            assert api.version() == f"v{kubernetes}"
            self._running[pair] = Cluster(kubernetes, api, asker, Helm(helm, kubeconfig, self._folder))
        return self._running[pair]

    def close(self) -> None:
        self._running.clear()
        self._stack.close()


@pytest.fixture(scope="session")
def clusters(tmp_path_factory: pytest.TempPathFactory) -> Iterator[_Clusters]:
    with closing(_Clusters(tmp_path_factory.mktemp("helm"))) as clusters:
        yield clusters


@pytest.fixture(scope="session", params=PAIRS)
def cluster(request: pytest.FixtureRequest, clusters: _Clusters) -> Cluster:
    """Return the cluster for a pair. `clusters` owns it, because pytest may tear this fixture down between tests."""
    return clusters.of(request.param)


@pytest.fixture(scope="module")
def empty_cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """Yield a separate cluster with the newest versions, in which no other module has left anything."""
    with closing(_Clusters(tmp_path_factory.mktemp("helm"))) as clusters:
        yield clusters.of(next(iter(PAIRS)))
