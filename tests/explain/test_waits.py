"""What had to wait for a process, a lease or a node names as its causes both what asked for it and what it
waited for."""

import pytest

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.spec import ClusterSpec
from k8sarch.explain.story import Player
from k8sarch.explain.view import ClusterView

pytestmark = pytest.mark.slow

SCALE = "kubectl scale deployment web --replicas=5 -n shop"
DELETE = "kubectl delete pod {pod:web} -n shop"


def played(lines: str, control_planes: int = 1) -> Player:
    """A cluster of two workers on which these lines were played, after a minute."""
    player = Player(Cluster(ClusterSpec(seed=7, control_planes=control_planes, workers=2)))
    for line in ("run 60s", *lines.split("; ")):
        player.play(line)
    return player


def commands_behind(player: Player, change: Change) -> list[str]:
    """The lines of the commands among all causes of a change, oldest first, without the cluster's opening."""
    changes = {each.number: each for each in player.changes}
    seen, waiting = {change.number}, [change]
    for here in waiting:
        new = [number for number in here.because if number in changes and number not in seen]
        seen.update(new)
        waiting += [changes[number] for number in new]
    found = [changes[number] for number in sorted(seen) if number in changes]
    return [
        each.fact.line
        for each in found
        if type(each.fact).__name__ == "CommandGiven" and each.at >= 60_000_000
    ]


def last(player: Player, name: str) -> Change:
    """The last change whose fact has that name."""
    return [change for change in player.changes if type(change.fact).__name__ == name][-1]


@pytest.mark.parametrize(
    ("process", "machine", "fact"),
    [("scheduler", "cp-1", "PodScheduledTo"), ("runtime", "worker-2", "SandboxCreated")],
)
@pytest.mark.parametrize("fault", ["kill_process", "freeze"])
def test_a_pod_that_waited_for_a_process_names_its_return(process, machine, fact, fault):
    struck = f"{fault} machine={machine} process={process}"
    player = played(
        f"kubectl cordon worker-1; fault {struck}; run 2s; {SCALE}; run 20s; heal {struck}; run 30s"
    )

    assert commands_behind(player, last(player, fact)) == [SCALE, f"heal {struck}"]


def test_a_pod_that_did_not_wait_names_only_who_asked_for_it():
    player = played(f"{SCALE}; run 30s")

    assert commands_behind(player, last(player, "PodScheduledTo")) == [SCALE]
    assert commands_behind(player, last(player, "SandboxCreated")) == [SCALE]


def test_a_leader_that_could_not_renew_its_lease_leads_again_because_of_the_api_server():
    struck = "kill_process machine=cp-1 process=api-server"
    player = played(f"fault {struck}; run 30s; heal {struck}; run 45s")

    assert commands_behind(player, last(player, "LeadershipAcquired")) == [
        f"fault {struck}",
        f"heal {struck}",
    ]


def test_pods_are_marked_not_ready_because_their_node_became_unknown():
    player = played("fault kill_process machine=worker-2 process=kubelet; run 60s")
    changes = {change.number: change for change in player.changes}
    marking = next(
        change for change in player.changes
        if type(change.fact).__name__ == "PlanMade" and "marked not ready" in change.fact.sentence
    )  # fmt: skip

    assert changes[marking.because[0]].fact.what.startswith("Ready is Unknown")


def failed_at_worker_1(player: Player) -> list[Change]:
    """Requests that the rules of worker-1 led to a pod that did not answer."""
    failed = [change for change in player.changes if type(change.fact).__name__ == "RequestFailed"]
    return [change for change in failed if change.fact.by == "worker-1" and change.fact.at_pod]


@pytest.mark.parametrize(
    "struck",
    ["freeze machine=worker-1 process=kube-proxy", "kill_process machine=cp-1 process=controller-manager"],
)
def test_a_request_to_a_pod_that_is_gone_names_what_kept_the_old_rules(struck):
    player = played(f"fault {struck}; run 5s; {DELETE}; run 30s")
    failed = failed_at_worker_1(player)

    assert failed
    assert all(f"fault {struck}" in commands_behind(player, change) for change in failed)


def test_a_controller_manager_that_others_stand_in_for_is_no_cause_of_old_rules():
    player = played(
        "fault kill_process machine=cp-1 process=controller-manager; run 40s; "
        "fault power_off machine=worker-2; run 30s",
        control_planes=3,
    )
    failed = failed_at_worker_1(player)

    assert failed
    assert {line for change in failed for line in commands_behind(player, change)} == {
        "fault power_off machine=worker-2"
    }


def test_another_process_leads_because_the_leader_crashed_and_not_because_it_was_started_again():
    player = played("run 1s", control_planes=3)
    struck = f"kill_process machine={ClusterView(player.cluster).holder('kube-scheduler')} process=scheduler"
    for line in (f"fault {struck}", "run 8s", f"heal {struck}", "run 25s"):
        player.play(line)
    taken = last(player, "LeadershipAcquired")

    assert taken.at > seconds(61) and taken.fact.leader.partition("/")[0] not in struck
    assert commands_behind(player, taken) == [f"fault {struck}"]
