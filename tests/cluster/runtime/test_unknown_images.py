"""What is assumed of an image that the simulation does not know."""

import pytest

from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.runtime.container_config import Mount
from k8sarch.cluster.runtime.messages import Probe
from k8sarch.cluster.runtime.probe_answers import check
from tests.cluster.runtime.worlds import printed, run_command, run_pod

IMAGE = "ghcr.io/teahouse/kettle:1.2"


def passes(containers, script: str) -> bool:
    probe = Probe("u1", "main", "readiness", ("sh", "-c", script), seconds(1))
    return check(containers.programs, *containers.find("u1", "main"), probe)[0]


@pytest.mark.parametrize(
    "script",
    [
        "boil",
        "descale && exec boil --port 80",
        ". /opt/lib.sh; /opt/bin/descale; sh /opt/boil.sh",
        "boil & sleep 3600",
        "sh -c 'descale'; echo $(level) | level; sh -c 'boil'",
    ],
)
def test_only_the_last_program_of_a_script_is_the_server(script):
    _, containers, process = run_command("sh", "-c", script, image=IMAGE)

    assert process.is_serving
    assert printed(containers).count("starts and answers requests") == 1
    assert printed(containers).endswith("starts and answers requests.\n")


@pytest.mark.parametrize(("script", "code"), [("descale && boil", 0), ("boil; exit 3", 3)])
def test_a_script_that_runs_to_completion_keeps_its_exit_code(script, code):
    _, containers, process = run_command("sh", "-c", script, image=IMAGE, runs_to_completion=True)

    assert (process.state, process.exit_code) == ("exited", code)
    assert "We pretend that boil succeeds" in printed(containers)


@pytest.mark.parametrize(
    ("script", "result"),
    [
        ("kettlectl health", True),
        ('[ "$(kettlectl ping)" = PONG ]', True),
        ("test -f /opt/kettle/.initialized", True),
        ("exit 1", False),
    ],
)
def test_a_probe_fails_only_for_a_reason_that_is_known(script, result):
    _, containers, _ = run_command(image=IMAGE)

    assert passes(containers, script) == result


def test_a_probe_fails_until_the_server_is_up():
    _, containers, _ = run_command(image=IMAGE, until=0)

    assert not passes(containers, "kettlectl health")


def test_a_probe_misses_a_file_that_was_removed():
    _, containers, _ = run_command(image=IMAGE)
    containers.exec("u1", "main", ("sh", "-c", "touch /tmp/ok; rm /tmp/ok"))

    assert not passes(containers, "cat /tmp/ok")


def test_a_script_that_a_config_map_lacks_is_missing():
    scripts = Mount("/scripts", "pod u1/scripts", (("a.sh", "true"),), is_read_only=True)
    _, _, process = run_command("/scripts/b.sh", image=IMAGE, mounts=(scripts,))

    assert process.reason == "StartError"


def test_a_response_says_that_it_is_pretended():
    world, containers, _ = run_command("sleep", "3600")
    server = run_pod(world, "worker-1", "default/kettle", IMAGE)
    world.run(seconds(70))
    output = containers.exec("u1", "main", ("sh", "-c", f"wget -qO- {server.ip}:9898/info"))

    assert output.exit_code == 0
    assert "is not known here" in output.stdout
