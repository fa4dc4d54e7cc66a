"""Lifecycle hooks run in cluster time, and the kubelet waits for them."""

import pytest

from tests.cluster.kubelet.worlds import Small


def hook(name: str, script: str) -> dict:
    return {name: {"exec": {"command": ["sh", "-c", script]}}}


def states(small: Small) -> list[str]:
    return [next(iter(each["state"])) for each in small.pod("one")["status"]["containerStatuses"]]


def test_a_post_start_hook_delays_its_container_and_the_later_ones():
    small = Small()
    first = {"name": "a", "image": "nginx:1", "lifecycle": hook("postStart", "sleep 20")}
    small.create("one", "", spec={"containers": [first, {"name": "b", "image": "redis:7"}]})
    small.run(15)
    assert (small.pod("one")["status"]["phase"], states(small)) == ("Pending", ["waiting", "waiting"])
    assert len(small.facts("ContainerStarted")) == 1

    small.run(20)
    assert states(small) == ["running", "running"]


def test_a_post_start_hook_can_wait_for_the_server_of_its_container():
    small = Small()
    small.create("one", "nginx:1", lifecycle=hook("postStart", "until curl -s localhost; do sleep 1; done"))
    small.run(15)

    assert small.condition("pods", "one", "Ready", "default")["status"] == "True"


@pytest.mark.parametrize(
    "lifecycle",
    [hook("postStart", "sleep 1; exit 1"), {"postStart": {"httpGet": {"port": 81}}}],
)
def test_a_container_whose_post_start_hook_fails_is_never_ready(lifecycle):
    small = Small()
    small.create("one", "nginx:1", restart="Never", lifecycle=lifecycle)
    small.run(15)

    assert states(small) == ["terminated"]
    assert "postStart hook failed" in small.facts("ContainerStopped")[0].fact.why


def test_a_hook_can_call_a_program_of_an_unknown_image():
    small = Small()
    small.create("one", "teahouse/kettle:1", lifecycle=hook("postStart", "kettlectl fill"))
    small.run(15)

    assert states(small) == ["running"]


@pytest.mark.parametrize(("script", "lasts"), [("sleep 5", 5), ("while true; do sleep 1; done", 30)])
def test_a_pre_stop_hook_delays_sigterm_for_the_grace_period_at_most(script, lasts):
    small = Small()
    small.create("one", "nginx:1", lifecycle=hook("preStop", script))
    small.run(10)
    small.delete("one")
    small.run(lasts - 1)
    assert small.has_pod("one")

    small.run(3)
    assert not small.has_pod("one")
