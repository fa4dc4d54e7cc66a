"""A node falls silent: who finds out, when, and what is done."""

import pytest

from k8sarch.cluster.controllers.node_lifecycle import zone_state
from k8sarch.cluster.kernel.clock import seconds
from tests.cluster.controllers.worlds import chain_of, cluster, deployment, service


def taints_of(context, name):
    return sorted(
        f"{taint['key'].rpartition('/')[2]}:{taint['effect']}"
        for taint in context.see("nodes")[name]["spec"].get("taints", ())
    )


def ready_of(document):
    return next(each["status"] for each in document["status"]["conditions"] if each["type"] == "Ready")


@pytest.mark.parametrize(
    ("not_ready", "size", "state"),
    [
        (0, 3, "Normal"),
        (1, 3, "Normal"),
        (2, 3, "Normal"),
        (3, 3, "FullDisruption"),
        (1, 1, "FullDisruption"),
        (3, 5, "PartialDisruption"),
        (3, 6, "Normal"),
        (6, 10, "PartialDisruption"),
        (0, 0, "Normal"),
    ],
)
def test_a_zone_is_as_disrupted_as_upstream_says(not_ready, size, state):
    assert zone_state(not_ready, size) == state


def test_a_dead_worker_is_noticed_tainted_and_emptied_at_upstreams_instants():
    context = cluster(workers=3)
    context.create(deployment(replicas=3), service())
    context.run(20)
    world = context.world
    lost = [pod for pod in context.pods() if pod["spec"]["nodeName"] == "worker-2"]
    died = world.now
    world.machine("worker-2").power_off()
    context.run(70)

    (silent,) = context.changes("NodeSilent")
    assert seconds(40) <= silent.at - died <= seconds(56)
    assert ready_of(context.see("nodes")["worker-2"]) == "Unknown"
    assert taints_of(context, "worker-2") == ["unreachable:NoExecute", "unreachable:NoSchedule"]
    assert [ready_of(context.see("pods")[f"shop/{pod['metadata']['name']}"]) for pod in lost] == [
        "False"
    ] * len(lost)
    tainted = [change for change in context.changes("ObjectStored") if "NoExecute" in change.fact.describe()]
    assert tainted[0].at - silent.at == pytest.approx(seconds(5), abs=seconds(1))

    context.run(295)
    evicted = [
        change
        for change in context.changes("ObjectStored")
        if "marked for deletion" in change.fact.describe()
    ]
    assert [change.fact.name for change in evicted] == [pod["metadata"]["name"] for pod in lost]
    assert evicted[0].at - tainted[0].at == pytest.approx(seconds(300), abs=seconds(1))
    assert len(context.pods()) == 3
    assert all(pod["spec"]["nodeName"] != "worker-2" for pod in context.pods())


def test_a_new_pod_is_there_because_of_the_power_cut():
    context = cluster(workers=3)
    context.create(deployment(replicas=3))
    context.run(20)
    context.world.machine("worker-2").power_off()
    context.run(400)

    newest = [
        change
        for change in context.changes("ObjectStored")
        if change.fact.resource == "pods" and change.fact.verb == "created"
    ][-1]
    kinds = [type(change.fact).__name__ for change in chain_of(context.world, newest.number)]
    assert "MachineWentDown" in kinds
    assert "NodeSilent" in kinds
    (silent,) = context.changes("NodeSilent")
    behind = [type(context.world.journal.find(number).fact).__name__ for number in silent.because]
    assert behind == ["RoutineStored", "MachineWentDown"]


def test_a_worker_that_comes_back_in_time_keeps_its_pods():
    context = cluster(workers=2)
    context.create(deployment(replicas=2))
    context.run(20)
    before = sorted(pod["metadata"]["name"] for pod in context.pods())
    context.world.machine("worker-2").cut_cable()
    context.run(120)
    assert taints_of(context, "worker-2") == ["unreachable:NoExecute", "unreachable:NoSchedule"]
    context.world.machine("worker-2").join_cable()
    context.run(120)

    assert taints_of(context, "worker-2") == []
    assert len(context.facts("NodeHeardAgain")) == 1
    assert len(context.facts("EvictionCancelled")) == len(context.facts("EvictionScheduled")) == 1
    context.run(200)
    assert sorted(pod["metadata"]["name"] for pod in context.pods()) == before
    assert all(ready_of(pod) == "True" for pod in context.pods())


def test_when_no_node_is_heard_nothing_is_given_up():
    context = cluster(workers=3)
    context.create(deployment(replicas=3))
    context.run(20)
    for name in ("worker-1", "worker-2", "worker-3"):
        context.world.machine(name).power_off()
    context.run(500)

    assert len(context.facts("EvictionsHalted")) == 1
    assert len(context.pods()) == 3
    assert {tuple(taints_of(context, name)) for name in context.see("nodes")} == {("unreachable:NoSchedule",)}


def test_the_look_that_finds_the_last_node_silent_halts_evictions_before_any_began():
    context = cluster(workers=3)
    context.run(20)
    other = context.world.machine("worker-3")
    other.power_off()
    context.run(3)
    other.power_on()  # it renews its lease between the others' renewals
    context.run(56)
    cut = context.world.now
    for name in ("worker-1", "worker-2", "worker-3"):
        context.world.machine(name).cut_cable()
    context.run(100)

    first, *_, last = (change.at for change in context.changes("NodeSilent"))
    assert last - first == seconds(5)
    (halted,) = context.changes("EvictionsHalted")
    assert halted.at == last
    behind = {type(context.world.journal.find(number).fact).__name__ for number in halted.because}
    assert "CableCut" in behind
    assert not [
        change
        for change in context.changes("PlanMade")
        if "NoExecute" in change.fact.describe() and change.at > cut
    ]


def test_the_nodes_of_a_zone_are_given_up_ten_seconds_apart():
    context = cluster(workers=4, zones=2)
    context.run(10)
    died = context.world.now
    for name in ("worker-1", "worker-2"):
        context.world.machine(name).power_off()
    context.run(100)

    given_up = [
        change.at
        for change in context.changes("PlanMade")
        if "NoExecute" in change.fact.describe() and change.at > died
    ]
    assert len(given_up) == 2
    assert seconds(10) <= given_up[1] - given_up[0] <= seconds(16)
    states = [
        (change.fact.zone, change.fact.state)
        for change in context.changes("ZoneStateChanged")
        if change.at > died
    ]
    assert states == [("a", "FullDisruption")]


def test_a_cordoned_node_carries_the_taint_of_that_name():
    context = cluster(workers=2)
    context.ask("patch", "nodes", "worker-1", None, {"spec": {"unschedulable": True}})
    context.run(1)
    assert taints_of(context, "worker-1") == ["unschedulable:NoSchedule"]

    context.ask("patch", "nodes", "worker-1", None, {"spec": {"unschedulable": False}})
    context.run(1)
    assert taints_of(context, "worker-1") == []
