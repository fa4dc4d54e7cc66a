"""A snapshot can be taken at any instant, and what happens afterwards does not change it."""

from k8sarch.cluster import Cluster, WorldSnapshot, parse_spec, seconds
from k8sarch.cluster.runtime.containers import Containers
from k8sarch.cluster.runtime.programs import VOLUMES


def started() -> Cluster:
    cluster = Cluster(parse_spec({"control_planes": 1, "workers": 1, "app": "none"}))
    cluster.run(seconds(2))
    return cluster


def test_a_snapshot_can_contain_the_timers_of_a_process_that_has_ended():
    cluster = started()
    cluster.world.machines["worker-1"].stop("kubelet")

    (copy,) = WorldSnapshot([cluster]).restore()
    copy.run(seconds(10))

    assert "kubelet" not in copy.world.machines["worker-1"].components


def test_later_writes_to_a_persistent_volume_are_not_in_a_snapshot():
    cluster = started()
    machine = cluster.world.machines["worker-1"]
    volume = machine.component("containers", Containers).programs.keep_volume("data")
    volume.put("file", "earlier", machine.files.space)
    snapshot = WorldSnapshot([cluster])

    volume.put("file", "later", machine.files.space)

    (copy,) = snapshot.restore()
    volumes = dict(copy.world.machines["worker-1"].disk.file(VOLUMES).records())
    assert volumes["data"].contents == {"file": "earlier"}
