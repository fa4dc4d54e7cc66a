"""A pytest fixture that gives the tests of other projects a simulated cluster.

pytest loads this plugin if k8sarch is installed. With a clone on the Python path, write
`pytest_plugins = ["k8sarch.pytest_plugin"]` in conftest.py. The cluster runs in another process, so this
module imports neither Django nor the simulation.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from k8sarch.paths import ROOT


@dataclass(frozen=True)
class SimulatedCluster:
    """The path of a cluster's kubeconfig, and the URL of its API server."""

    kubeconfig: Path
    url: str


@pytest.fixture
def k8sarch_cluster(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[SimulatedCluster]:
    """A new simulated cluster on a free loopback port, which is stopped after the test.

    Pass options of `runcluster` as an indirect parameter:
    `@pytest.mark.parametrize("k8sarch_cluster", [["--nodes", "5"]], indirect=True)`.
    """
    folder = tmp_path_factory.mktemp("k8sarch")
    kubeconfig = folder / "kubeconfig"
    # The settings of the project under test are not meant for the cluster's process.
    foreign = ("DJANGO_SETTINGS_MODULE", "DATABASE_URL", "K8SARCH_")
    environment = {name: value for name, value in os.environ.items() if not name.startswith(foreign)}
    environment["K8SARCH_DATA"] = str(folder)
    options = [*getattr(request, "param", ()), "--kubeconfig", str(kubeconfig)]
    command = [sys.executable, "-m", "k8sarch", "runcluster", *options]
    with subprocess.Popen(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            ready = next((line for line in process.stdout if line.startswith("Ready ")), None)
            if ready is None:
                pytest.fail(f"runcluster exited with code {process.wait()}; see the captured stderr")
            yield SimulatedCluster(kubeconfig, url=ready.split()[1])
        finally:
            process.kill()  # the cluster has nothing to save
