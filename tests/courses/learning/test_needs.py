"""The rules that find a need for help: their thresholds and their descriptions."""

import pytest

from courses.learning import needs
from courses.learning.needs import Action, Waiting, find_stuck

PODS = Action("kubectl", "kubectl get pods -n shop")
REPEATED = "repeated `kubectl get pods -n shop` 4 times"
CUT = Action("act", "fault power_off machine=worker-2")


def describe(*actions: Action) -> str:
    return needs.describe_need(needs.find_need(actions), lambda line: f"did {line}")


@pytest.mark.parametrize(
    ("actions", "description"),
    [
        ([PODS] * 9, "repeated `kubectl get pods -n shop` 9 times, never looked at a node"),
        ([CUT, *[PODS] * 4], f"{REPEATED}, never looked at worker-2"),
        ([CUT, Action("why", "machines/worker-2"), *[PODS] * 4], REPEATED),
        ([Action("kubectl", "kubectl get nodes"), *[PODS] * 4], REPEATED),
        ([CUT, Action("kubectl", "kubectl get nodes -o wide"), *[PODS] * 4], REPEATED),
        ([CUT, Action("kubectl", "kubectl get pods,no"), *[PODS] * 4], REPEATED),
        ([CUT, Action("kubectl", "kubectl get node/worker-2"), *[PODS] * 4], REPEATED),
        (
            [CUT, Action("kubectl", "kubectl describe no worker-1"), *[PODS] * 4],
            f"{REPEATED}, never looked at worker-2",
        ),
        ([PODS] * 3, ""),
        ([CUT] * 3, "did fault power_off machine=worker-2 3 times"),
        ([CUT] * 2, ""),
        (
            [
                Action("act", f"fault kill_process machine=worker-{number} process=kubelet")
                for number in range(5)
            ],
            "changed the cluster 5 times in a row without looking at anything",
        ),
        (
            [
                *[Action("act", f"fault freeze machine=worker-{number}") for number in range(4)],
                Action("why", "pods/shop/a"),
                Action("act", "fault freeze machine=cp-1"),
            ],
            "",
        ),
        ([Action("why", "pods/shop/elm")] * 4, "asked why about elm 4 times"),
        ([Action("travel", "")] * 10, "moved back and forth in time 10 times without asking why"),
        ([Action("travel", "")] * 10 + [Action("why", "pods/shop/elm")], ""),
        ([Action("answer", "why-wait wrong")] * 2, "answered the same question wrongly 2 times"),
        ([Action("answer", "why-wait wrong")] * 2 + [Action("answer", "why-wait right")], ""),
        ([], ""),
    ],
)
def test_rules_describe_actions(actions, description):
    assert describe(*actions) == description


def test_progress_resets_all_rules_except_wrong_answers():
    old = [Action("kubectl", PODS.of, is_new=False)] * 9

    assert describe(*old, PODS) == ""
    assert describe(*[Action("answer", "why-wait wrong", is_new=False)] * 2).startswith("answered the same")


MINUTE = 60


@pytest.mark.parametrize(
    ("minutes", "waited", "who"),
    [
        (14, [6], set()),  # within what the lesson expects of a step
        (14, [8], {0}),
        (30, [8], set()),
        (14, [1, 2, 8], {2}),
        (14, [8, 8, 9, 9], set()),  # a talk holds all of them up
        (14, [20, 21, 60], {2}),
    ],
)
def test_stuck_is_measured_against_the_lesson_and_the_class(minutes, waited, who):
    waiting = {member: Waiting(each * MINUTE, minutes) for member, each in enumerate(waited)}

    assert find_stuck(waiting) == who


def test_whole_class_is_never_stuck():
    for hours in (1, 24):
        waiting = {member: Waiting(hours * 60 * MINUTE + member * 70, 12) for member in range(12)}

        assert find_stuck(waiting) == set()
