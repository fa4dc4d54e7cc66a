"""The rows of the Scheduler scene."""

import pytest

from k8sarch.explain.scenes import scheduler
from k8sarch.sandbox.engine.jobs.trial import Trial

LARGE = """
apiVersion: v1
kind: Pod
metadata: {name: large}
spec:
  tolerations: [{key: disk, operator: Exists}]
  containers: [{name: large, image: nginx, resources: {requests: {cpu: "5"}}}]
"""


@pytest.fixture
def trial():
    lines = [
        "kubectl taint nodes worker-2 disk=fast:NoSchedule",
        "run 1s",
        "kubectl apply -f large.yaml",
        "run 1s",
    ]
    return Trial({"control_planes": 1}, None, lines, {"large.yaml": LARGE})


def rows_of(trial, focus="", hides=False):
    return scheduler.tables(trial.sandbox.cluster, focus, hides=hides)


def test_a_pod_that_does_not_fit_has_a_refusal_for_each_node(trial):
    rows = rows_of(trial)

    decision = rows["decisions"]["default/large"]
    assert rows["requests"]["default/large"]["cpu"] == 5000
    assert decision["refusals"] == {name: ["NodeResourcesFit", "Insufficient cpu"] for name in rows["nodes"]}
    assert decision["tolerates"] == rows["nodes"]["worker-2"]["taints"] == ["disk=fast:NoSchedule"]


def test_the_focus_chooses_the_decisions(trial):
    (decision,) = rows_of(trial, "pods/shop/db-*")["decisions"].values()

    totals = {node: score["total"] for node, score in decision["scores"].items()}
    assert totals[decision["node"]] == max(totals.values())


def test_a_focus_that_names_no_pod_is_ignored(trial):
    assert rows_of(trial, "machines/[x") == rows_of(trial)


def test_an_incident_shows_no_reasons(trial):
    decision = rows_of(trial, hides=True)["decisions"]["default/large"]

    assert decision.keys() == {"at", "node", "unschedulable", "nominated"}


def test_rows_do_not_change_at_rest(trial):
    before = rows_of(trial)

    trial.play(["run 40s"])

    assert rows_of(trial) == before
