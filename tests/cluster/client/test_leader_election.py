"""Leader election after a restart: each start has its own identity, and only a clean stop frees the Lease."""

import re

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_command, seconds
from k8sarch.cluster.api.times import instant_of
from k8sarch.explain import ClusterView

IDENTITY = re.compile(r"cp-\d_[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}")
PROGRAMS = ("scheduler", "controller-manager")


def cluster_at(second: int, control_planes: int = 1) -> Cluster:
    cluster = Cluster(ClusterSpec(seed=7, control_planes=control_planes, workers=1, zones=1, app="none"))
    cluster.run(seconds(second))
    return cluster


def do(cluster: Cluster, line: str, then: int = 0) -> None:
    """Carry out a command, then let `then` seconds pass."""
    cluster.execute(parse_command(line))
    cluster.run(cluster.now + seconds(then))


def lease_of(cluster: Cluster, program: str) -> dict:
    """The spec of the Lease that a program's processes compete for."""
    leases = ClusterView(cluster).objects("leases", "kube-system")
    return next(each["spec"] for each in leases if each["metadata"]["name"] == f"kube-{program}")


def leads(cluster: Cluster, program: str) -> bool:
    return any(process.election.leads for process in ClusterView(cluster).processes(program))


@pytest.mark.parametrize("program", PROGRAMS)
@pytest.mark.parametrize("fault", ["kill_process machine=cp-1 process={}", "power_off machine=cp-1"])
def test_a_leader_that_comes_back_waits_until_the_lease_of_its_old_identity_ends(program, fault):
    cluster = cluster_at(30)
    before = lease_of(cluster, program)
    assert IDENTITY.fullmatch(before["holderIdentity"]) and before["leaseTransitions"] == 0

    do(cluster, f"fault {fault.format(program)}", 20)
    back = cluster.now
    do(cluster, f"heal {fault.format(program)}", 14)
    assert lease_of(cluster, program)["holderIdentity"] == before["holderIdentity"]
    assert not leads(cluster, program)

    cluster.run(back + seconds(40))  # a whole control plane needs some seconds before it answers
    after = lease_of(cluster, program)
    assert leads(cluster, program)
    assert IDENTITY.fullmatch(after["holderIdentity"]) and after["holderIdentity"] != before["holderIdentity"]
    assert after["leaseTransitions"] == 1
    assert instant_of(after["acquireTime"]) >= back + seconds(15)


def test_a_scheduler_that_is_stopped_releases_its_lease_and_a_controller_manager_does_not():
    cluster = cluster_at(30, control_planes=3)
    before = {program: lease_of(cluster, program) for program in PROGRAMS}
    for program in PROGRAMS:
        do(cluster, f"fault switch_off process={program}", 2)

    released = lease_of(cluster, "scheduler")
    assert (released["holderIdentity"], released["leaseDurationSeconds"]) == ("", 1)
    assert released["leaseTransitions"] == before["scheduler"]["leaseTransitions"]
    kept = lease_of(cluster, "controller-manager")["holderIdentity"]
    assert kept == before["controller-manager"]["holderIdentity"]

    for program in PROGRAMS:
        do(cluster, f"heal switch_off process={program}")
    cluster.run(cluster.now + seconds(5))
    assert leads(cluster, "scheduler") and not leads(cluster, "controller-manager")
    cluster.run(cluster.now + seconds(15))
    assert leads(cluster, "controller-manager")


def test_a_frozen_scheduler_cannot_release_its_lease():
    cluster = cluster_at(30)
    do(cluster, "fault freeze machine=cp-1 process=scheduler")
    do(cluster, "fault switch_off process=scheduler", 5)

    assert IDENTITY.fullmatch(lease_of(cluster, "scheduler")["holderIdentity"])


def test_the_same_cluster_has_the_same_identities():
    first, second = cluster_at(20), cluster_at(20)

    for program in PROGRAMS:
        assert lease_of(first, program)["holderIdentity"] == lease_of(second, program)["holderIdentity"]
    assert lease_of(first, "scheduler")["holderIdentity"] != lease_of(first, PROGRAMS[1])["holderIdentity"]


@pytest.mark.parametrize("second", range(11, 23, 2))
def test_resumed_leader_works_for_ten_seconds_whenever_it_was_frozen(second):
    cluster, fault = cluster_at(second), "freeze machine=cp-1 process=controller-manager"
    do(cluster, f"fault {fault}", 20)
    do(cluster, "fault kill_process machine=cp-1 process=api-server")  # so that it cannot renew its Lease

    do(cluster, f"heal {fault}", 9)
    assert leads(cluster, "controller-manager")
    cluster.run(cluster.now + seconds(2))
    assert not leads(cluster, "controller-manager")
