"""The fixture `k8sarch_cluster`, as the tests of another project use it."""

import os
import socket
import subprocess
import sys
from urllib.parse import urlsplit

import pytest

from k8sarch.paths import ROOT
from tests.support.timeouts import TIMEOUT

TESTS = """
import pathlib, sys
import pytest
from kubernetes import client, config

pytest_plugins = ["k8sarch.pytest_plugin"]

@pytest.mark.parametrize("k8sarch_cluster", [["--nodes", "2", "--control-planes", "1"]], indirect=True)
def test_nodes(k8sarch_cluster):
    api = client.CoreV1Api(config.new_client_from_config(str(k8sarch_cluster.kubeconfig)))
    assert [node.metadata.name for node in api.list_node().items] == ["cp-1", "worker-1", "worker-2"]
    assert not {"django", "k8sarch.cluster"} & sys.modules.keys()
    pathlib.Path("url").write_text(k8sarch_cluster.url)

@pytest.mark.parametrize("k8sarch_cluster", [["--speed", "never"]], indirect=True)
def test_invalid_option(k8sarch_cluster):
    pass
"""


def test_fixture_serves_the_official_client_and_stops_the_cluster(tmp_path):
    (tmp_path / "test_operator.py").write_text(TESTS)
    environment = {
        **os.environ,
        "PYTHONPATH": str(ROOT),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "DJANGO_SETTINGS_MODULE": "other_project.settings",
        "DATABASE_URL": "mysql://other-project/data",
    }

    result = subprocess.run(
        [sys.executable, "-m", "pytest", f"--basetemp={tmp_path / 'temp'}"],
        cwd=tmp_path,
        env=environment,
        capture_output=True,
        text=True,
        timeout=2 * TIMEOUT,
    )

    assert "1 passed" in result.stdout and "1 error" in result.stdout, result.stdout
    assert "CommandError: --speed" in result.stdout
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", urlsplit((tmp_path / "url").read_text()).port))
