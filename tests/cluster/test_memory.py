"""What a cluster holds stays bounded, however long it runs and whatever befalls it."""

import gc

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_command, seconds

pytestmark = pytest.mark.slow

FAULTS = (
    "fault power_off machine=worker-2",
    "fault isolate machine=cp-1",
    "heal power_off machine=worker-2",
    "heal isolate machine=cp-1",
    "fault power_off machine=cp-2",
    "fault kill_process machine=cp-3 process=api-server",
    "fault kill_process machine=cp-3 process=controller-manager",
    "heal power_off machine=cp-2",
)


def test_dead_processes_leave_nothing_for_pythons_collector():
    cluster = Cluster(ClusterSpec(seed=7))
    cluster.run(seconds(60))
    gc.collect()
    gc.disable()
    try:
        for line in FAULTS:
            cluster.execute(parse_command(line))
            cluster.run(cluster.now + seconds(60))
        cluster.run(cluster.now + seconds(300))  # the last timers of the dead come up

        assert gc.collect() == 0
    finally:
        gc.enable()
