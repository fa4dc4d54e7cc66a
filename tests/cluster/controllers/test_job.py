"""The Job controller when its leader is cut off."""

from k8sarch.cluster import ClusterSpec, Tape, parse_command
from k8sarch.cluster.kernel.clock import seconds

CREATE = "kubectl create job once --image=busybox:1.36 -- sleep 5"


def test_a_late_write_of_an_old_leader_does_not_count_a_pod_again():
    cluster = Tape(ClusterSpec(app="none"), ((seconds(30), CREATE),)).play(seconds(30))
    while not any("counts 1 finished pod" in change.fact.describe() for change in cluster.take_changes()):
        assert cluster.world.run(seconds(60), events_max=1)
    managers = [machine.components.get("controller-manager") for machine in cluster.world.machines.values()]
    (leader,) = [each.machine.name for each in managers if each and each.runners]

    for verb in ("fault", "heal"):
        cluster.execute(parse_command(f"{verb} isolate machine={leader}"))
        cluster.run(cluster.now + seconds(30))

    stored = [each.fact for each in cluster.take_changes() if getattr(each.fact, "resource", "") == "jobs"]
    status = stored[-1].document["status"]
    assert (status["succeeded"], status["uncountedTerminatedPods"]) == (1, {})
