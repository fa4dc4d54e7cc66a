"""One pod: what is known, and so what to do next."""

import pytest

from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kubelet.pod_actions import (
    EXITED,
    INIT,
    READY,
    RUNNING,
    SIDECAR,
    STOPPING,
    TRANSITIONS,
    ContainerWorker,
    Finish,
    MountVolumes,
    PodWorker,
    Pull,
    RemoveSandbox,
    Restart,
    RunSandbox,
    Start,
    Stop,
    Wait,
    WaitForVolumes,
    plan,
)


def worker(*stages, policy="Always", sandbox=READY, **settings):
    """A pod with a container for each of `stages`: (stage, exit code)."""
    containers = {}
    for number, (stage, exit_code) in enumerate(stages):
        name = f"c{number}"
        containers[name] = ContainerWorker(
            name, {"image": "nginx:1"}, stage=stage, exit_code=exit_code, attempt=0
        )
    pod = {"metadata": {}, "spec": {"restartPolicy": policy}}
    return PodWorker("shop/one", "u1", pod, (), 0, containers, sandbox=sandbox, **settings)


def test_sandbox_first_then_image_then_start():
    pod = worker(("waiting", 0), sandbox="no sandbox")
    assert plan(pod, 0) == [RunSandbox()]

    pod.sandbox = "asked for"
    assert plan(pod, 0) == []

    pod.sandbox = READY
    assert plan(pod, 0) == [Pull("c0")]

    pod.containers["c0"].has_image = True
    assert plan(pod, 0) == [Start("c0")]


def test_a_first_crash_is_restarted_at_once_and_the_next_one_waits():
    pod = worker((EXITED, 1))
    container = pod.containers["c0"]
    assert plan(pod, seconds(5)) == [Restart("c0")]

    container.crash_back_off.attempt(0, 0)
    container.finished_at = seconds(5)
    assert plan(pod, seconds(6)) == [Wait("c0", seconds(15))]


def test_restart_policies():
    assert plan(worker((EXITED, 0), policy="OnFailure"), 0) == [RemoveSandbox()]
    assert plan(worker((EXITED, 1), policy="OnFailure"), 0) == [Restart("c0")]
    assert plan(worker((EXITED, 1), policy="Never"), 0) == [RemoveSandbox()]


def with_roles(pod, *roles):
    """The pod with other roles for its first containers."""
    for container, role in zip(pod.containers.values(), roles, strict=False):
        container.role = role
    return pod


def test_volumes_come_before_the_sandbox():
    pod = worker(("waiting", 0), sandbox="no sandbox", are_volumes_ready=False)
    assert plan(pod, 0) == [MountVolumes()]

    pod.volumes_retry_at = seconds(2)
    assert plan(pod, seconds(1)) == [WaitForVolumes(seconds(2))]


def test_init_containers_run_one_after_another_and_sidecars_stay():
    pod = with_roles(worker(*[("waiting", 0)] * 3), INIT, SIDECAR)
    first, sidecar, main = pod.containers.values()
    assert plan(pod, 0) == [Pull("c0")]

    first.stage = EXITED
    assert plan(pod, 0) == [Pull("c1")]
    assert pod.phase == "Pending"

    sidecar.stage = RUNNING
    assert plan(pod, 0) == [Pull("c2")]

    main.stage, pod.is_initialized = RUNNING, True
    sidecar.stage = EXITED
    assert plan(pod, 0) == [Restart("c1")]
    assert pod.phase == "Running"


def test_a_failed_init_container_is_restarted_unless_the_policy_forbids_it():
    pod = with_roles(worker((EXITED, 1), ("waiting", 0)), INIT)
    assert plan(pod, 0) == [Restart("c0")]

    pod = with_roles(worker((EXITED, 1), ("waiting", 0), policy="Never"), INIT)
    assert plan(pod, 0) == [RemoveSandbox()]
    assert pod.phase == "Failed"


def test_sidecars_stop_after_the_others_and_in_reverse():
    pod = with_roles(worker((RUNNING, 0), (RUNNING, 0), (EXITED, 0), policy="Never"), SIDECAR, SIDECAR)
    assert plan(pod, 0) == [Stop("c1")]
    assert pod.phase == "Running"

    pod.containers["c1"].stage = EXITED
    assert plan(pod, 0) == [Stop("c0")]

    pod.containers["c0"].stage = EXITED
    assert plan(pod, 0) == [RemoveSandbox()]
    assert pod.phase == "Succeeded"


def test_phases():
    assert worker((RUNNING, 0), (RUNNING, 0)).phase == "Running"
    assert worker((EXITED, 1)).phase == "Running"
    assert worker((EXITED, 0), policy="Never").phase == "Succeeded"
    assert worker((EXITED, 0), (EXITED, 3), policy="Never").phase == "Failed"
    pending = worker(("waiting", 0))
    pending.containers["c0"].attempt = -1
    assert pending.phase == "Pending"


def test_the_end_is_stop_then_network_then_the_api():
    pod = worker((RUNNING, 0), (STOPPING, 0), is_ending=True)
    assert plan(pod, 0) == [Stop("c0")]

    for container in pod.containers.values():
        container.stage = EXITED
    assert plan(pod, 0) == [RemoveSandbox()]

    pod.sandbox = "no sandbox"
    assert plan(pod, 0) == [Finish()]


def test_every_stage_can_be_left_and_leads_to_a_stage():
    assert all(moves and set(moves.values()) <= set(TRANSITIONS) for moves in TRANSITIONS.values())


def test_an_illegal_move_is_our_mistake():
    with pytest.raises(AssertionError, match="a container that is waiting cannot: exited"):
        ContainerWorker("c", {}).apply("exited")
