"""The command `whatif`: its output and its exit codes."""

import io

import orjson
import pytest

from k8sarch.cli import whatif
from tests.support.applications import make_workload, to_yaml

TWO_NODES = ["--nodes", "2", "--zones", "1"]


@pytest.fixture
def manifest(tmp_path):
    path = tmp_path / "app.yaml"
    path.write_bytes(b"# [bold] is no markup\n" + to_yaml([make_workload("web", 1), make_workload("off", 0)]))
    return path


@pytest.mark.slow
def test_finding_has_its_line_and_a_proved_patch(manifest, capsys):
    page = manifest.with_name("report.html")
    assert whatif.run([str(manifest.parent), *TWO_NODES, "--prove", "--html", str(page)]) == 1
    assert f"({manifest}:2)" in page.read_text() and "The patch helps" in page.read_text()
    output = " ".join(capsys.readouterr().out.split())
    assert f"{manifest}:2: web is down for " in output
    assert "The patch helps: no failure takes web down" in output
    assert "Deployment/default/off was not tested. It has no replicas." in output


@pytest.mark.slow
def test_downtime_within_the_limit_passes(manifest, capsys, monkeypatch):
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(manifest.read_bytes())))
    assert whatif.run(["-", *TWO_NODES, "--json", "--max-downtime", "400"]) == 0
    report = orjson.loads(capsys.readouterr().out)
    (workload,) = report["workloads"]
    assert (report["findings"], workload["origin"]) == ([], "<stdin>:2")
    assert workload["cells"]["drain"]["causes"][0]["key"] == "one_replica"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["missing.yaml"], "missing.yaml: No such file"),
        (["--ignore", "default/w*"], "Nothing was tested"),
        (["--nodes", "300"], "This needs 300 nodes, and the limit is 200."),
    ],
)
def test_bad_input_or_nothing_to_test_exits_with_2(manifest, capsys, arguments, message):
    assert whatif.run([str(manifest), *arguments]) == 2
    assert message in capsys.readouterr().err
