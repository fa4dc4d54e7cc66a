"""From the export of a real control plane, the report ends each failure as that control plane did."""

import json
import math

import pytest

from k8sarch import whatif
from k8sarch.cluster import seconds
from k8sarch.whatif import Outcome
from tests.differential.whatif.outcomes import RECORDINGS, Ending, PodState, find_ending
from tests.support.applications import start

# In seconds. A node dies anywhere between two renewals of its Lease, and the controller looks every 5 s.
TOLERANCE = {"node": 20, "drain": 10}


def classify(ending: Ending) -> Outcome:
    if ending.is_blocking:
        return Outcome.BLOCKED
    if ending.working < ending.replicas:
        return Outcome.STUCK
    if ending.downtime:
        return Outcome.DOWN
    return Outcome.DEGRADED if ending.shortage else Outcome.UNAFFECTED


@pytest.mark.parametrize("kind", TOLERANCE)
def test_cells_end_as_on_a_real_control_plane(kind):
    recording = json.loads((RECORDINGS / f"{kind}.json").read_bytes())
    first_pods = {PodState(*state) for at, state in recording["changes"] if at == 0}
    cluster = start((RECORDINGS / f"{kind}.yaml").read_bytes())
    plan = whatif.make_plan(cluster)

    row = whatif.play_failure(cluster, plan, whatif.Failure(kind, kind, "", tuple(recording["nodes"])))

    placements = sorted((workload.name, node) for workload in plan.workloads for node in workload.nodes)
    assert placements == sorted((pod.workload, pod.node) for pod in first_pods)
    for workload in plan.workloads:
        cell, ending = row.cells[workload.key], find_ending(recording, workload.name)
        assert cell.outcome == classify(ending), workload.name
        if ending.downtime < math.inf:
            downtime = cell.downtime / seconds(1)
            assert downtime == pytest.approx(ending.downtime, abs=TOLERANCE[kind]), workload.name
