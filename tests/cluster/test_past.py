"""What others did in a cluster before the learner came."""

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, SpecError, Tape, parse_spec, seconds

PAST = ['@5s shell "true && true"', "@12s kubectl cordon worker-2", "@13s fault power_off machine=worker-9"]


def test_commands_of_the_past_are_a_colleagues_and_on_no_tape():
    spec = parse_spec({"control_planes": 1, "workers": 2, "zones": 1, "past": PAST})
    cluster = Cluster(spec)

    cluster.run(seconds(30), events_max=1)
    while cluster.run(seconds(30), events_max=1):
        pass

    given = [
        change for change in cluster.world.journal.recent() if type(change.fact).__name__ == "CommandGiven"
    ]
    assert (seconds(12), "A colleague typed: kubectl cordon worker-2") in [
        (change.at, change.fact.describes) for change in given
    ]
    assert cluster.command_count == 0
    assert Tape(spec).play(seconds(30)).digest == cluster.digest


@pytest.mark.parametrize(
    "past", ["@12s kubectl", ["kubectl get pods"], ["@30s kubectl get pods"], ["@1s reboot"], [5]]
)
def test_a_past_that_is_no_list_of_early_commands_is_refused(past):
    with pytest.raises(SpecError):
        parse_spec({**ClusterSpec().plain(), "past": past})
