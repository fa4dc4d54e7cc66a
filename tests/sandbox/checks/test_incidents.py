"""Marks for an incident, which compare its history with the same incident without the learner's commands."""

import pytest

from k8sarch.sandbox.checks import Incident, Part
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.jobs.trial import Trial
from tests.support.workers import SMALL

SPEC = SMALL.plain()
INSPECT = "kubectl get pods -n shop"
REPAIR = "kubectl scale deployment/web --replicas=4 -n shop"
FOUR_PODS = Part(
    "pods_ready",
    {"workload": "shop/web", "count": "4"},
    (("kubectl delete deployment", "Now there are none."),),
)
INCIDENT = Incident(
    (("List the pods.", Part("printed", {"text": "web-", "line": "kubectl get pods*"})),),
    FOUR_PODS,
    within=60,
)


def marks(*lines: str) -> dict[str, tuple[bool, str]]:
    """Return (is earned, reason) for each kind of mark after these commands."""
    found = Trial(SPEC, TaskSpec((FOUR_PODS,)), lines, {}).marks(INCIDENT)
    return {mark.kind: (mark.is_earned, mark.message) for mark in found}


def test_inspecting_first_and_repairing_in_time_earns_every_mark():
    found = marks("run 5s", INSPECT, "run 5s", REPAIR, "run 20s")

    assert [is_earned for is_earned, _message in found.values()] == [True, True, True]
    assert "10 s after the message" in found["evidence"][1]


def test_change_before_inspection_loses_the_evidence_mark():
    assert marks(REPAIR, "run 5s", INSPECT, "run 20s")["evidence"] == (
        False,
        "Your first change came 0 s after the message. You had not done this yet: List the pods.",
    )


def test_kubectl_exec_does_not_count_as_a_change():
    is_earned, _message = marks(
        "kubectl exec deploy/api -n shop -- date", "run 1s", INSPECT, "run 1s", REPAIR
    )["evidence"]

    assert is_earned


@pytest.mark.parametrize(
    ("harmful", "message"),
    [
        ("kubectl delete pods -l app=web -n shop", "Without your changes, they would have been answered."),
        ("kubectl scale deployment/db --replicas=0 -n shop", "Without your changes"),
    ],
)
def test_failures_caused_by_the_learner_lose_the_harm_mark(harmful, message):
    is_earned, reason = marks(INSPECT, harmful, "run 20s", REPAIR, "run 20s")["harm"]

    assert not is_earned and message in reason


def test_commands_after_the_repair_lose_no_mark():
    assert marks(INSPECT, REPAIR, "run 20s", "kubectl delete pods -l app=web -n shop", "run 20s")["harm"][0]


def test_late_or_missing_repair_loses_the_time_mark():
    assert marks("run 60s", REPAIR, "run 20s")["time"][0] is False
    gone = marks("kubectl delete deployment web -n shop", "run 20s")["time"]
    assert gone == (False, "The incident is not over. The limit was 1 min.")
