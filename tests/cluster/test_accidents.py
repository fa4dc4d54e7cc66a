"""Accidents: faults from the specification of a cluster that happen while the learner works."""

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, SpecError, parse_command, parse_spec, seconds

FAULTS = ("fault isolate machine=worker-1", "fault power_off machine=worker-2")


def cluster_of(seed: int) -> Cluster:
    cluster = Cluster(ClusterSpec(1, 2, 1, seed, accidents=FAULTS))
    cluster.run(seconds(600))
    return cluster


def happened(cluster: Cluster) -> list[str]:
    """The accidents so far, in their order."""
    facts = [change.fact for change in cluster.world.journal.recent()]
    given = [fact for fact in facts if type(fact).__name__ == "CommandGiven"]
    return [fact.line for fact in given if fact.describes.startswith("A colleague")]


def test_the_first_accident_follows_a_command_and_the_next_one_its_repair():
    cluster = cluster_of(seed=1)
    assert happened(cluster) == []

    cluster.execute(parse_command("kubectl get nodes"))
    cluster.run(seconds(700))
    [first] = happened(cluster)
    other = next(line for line in FAULTS if line != first)
    cluster.execute(parse_command(other.replace("fault", "heal")))
    cluster.run(seconds(800))
    assert happened(cluster) == [first]

    cluster.execute(parse_command(first.replace("fault", "heal")))
    cluster.run(seconds(900))
    assert happened(cluster) == [first, other]


def test_their_order_depends_on_the_seed():
    orders = {Cluster(ClusterSpec(1, 2, 1, seed, accidents=FAULTS)).accidents for seed in range(20)}

    assert len(orders) == 2


@pytest.mark.parametrize("accidents", ["fault", ["kubectl get pods"], ["fault burn machine=cp-1"], [5]])
def test_accidents_that_are_no_faults_are_refused(accidents):
    with pytest.raises(SpecError):
        parse_spec({**ClusterSpec().plain(), "accidents": accidents})
