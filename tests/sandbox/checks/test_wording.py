"""Stops, chains and verdicts depend on the transitions of a write, and not on the words for them."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from k8sarch.cluster import Change, Cluster, ClusterSpec, ObjectStored
from k8sarch.explain.script import Runner, parse_script
from k8sarch.sandbox.checks import Evidence, Explained, Judge, Part, RecordedLink, build_cards
from k8sarch.sandbox.projection.known import create_projection

CONTENT = Path(__file__).parents[3] / "courses" / "content"
SCRIPT = (
    "run 30s",
    "kubectl scale deployment web --replicas=4 -n shop",
    "run 5s",
    "kubectl delete pod {pod:web} -n shop",
    "run 5s",
    "fault power_off machine=worker-2",
    "run 60s",
)
PARTS = tuple(
    Part("recorded", {"fact": event}, done="Done.")
    for event in ("deployment_scaled", "pod_marked", "pod_ready", "pod_not_ready")
)
CHAINS = (
    Explained("pod_bound", {"workload": "shop/web"}, ("command", "replicaset_scaled", "pod_created")),
    Explained("pod_bound", {"workload": "shop/web"}, ("command", "pod_marked", "pod_created")),
    Explained(
        "tainted",
        links=("fault", "node_unknown"),
        own={"tainted": RecordedLink("node_tainted", message="Tainted.")},
    ),
)


def reword(change: Change) -> Change:
    if isinstance(change.fact, ObjectStored):
        return change._replace(fact=replace(change.fact, what="something happened"))
    return change


def judge(cluster: Cluster, changes: list[Change]) -> dict:
    """Return the turning points, the states of PARTS and the cards of CHAINS in this history."""
    projection, evidence = create_projection(cluster), Evidence(cluster.spec.arrival)
    for change in changes:
        projection.fold(change)
        evidence.take(change)
    evidence.look(cluster, projection)
    by_number = {change.number: change for change in changes}
    return {
        "stops": projection.turning_points.rows,
        "parts": Judge(PARTS).look(evidence),
        "chains": [build_cards(by_number.get, evidence, chain, str, "seed") for chain in CHAINS],
    }


@pytest.mark.slow
def test_rewording_the_writes_changes_no_stop_chain_or_verdict():
    cluster, changes = Cluster(ClusterSpec(control_planes=1, workers=2, seed=7)), []
    Runner(cluster, changes.append).play_script(parse_script(SCRIPT))

    original = judge(cluster, changes)

    assert [state.name for state in original["parts"]] == ["done"] * len(PARTS)
    assert all(original["chains"])
    assert judge(cluster, [reword(change) for change in changes]) == original


def test_no_lesson_matches_the_words_of_a_write():
    paths = [path for path in CONTENT.rglob("*") if path.suffix in (".md", ".yaml")]

    assert paths
    assert [path.name for path in paths if re.search(r"where:.*\bwhat:", path.read_text("utf-8"))] == []
