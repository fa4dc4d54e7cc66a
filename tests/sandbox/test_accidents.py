"""The parts of an accident task: examine the machine, name the cause, repair it."""

import pytest

from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.tasks import Asked
from k8sarch.sandbox.web.trial import Trial

pytestmark = pytest.mark.slow

FAULTS = [
    "fault kill_process machine=worker-2 process=kubelet",
    "fault isolate machine=worker-2",
    "fault power_off machine=worker-2",
]
CAUSES = {
    "It crashed": "fault kill_process *",
    "It is cut off": "fault isolate *",
    "It is off": "fault power_off *",
}
TASK = Asked(
    (
        Part("accident_examined", {"lines": ("ssh *", "ipmitool *"), "count": "2"}),
        Part("cause_named", {"choices": CAUSES}),
        Part("accident_repaired"),
    )
)
EXAMINE = ["ssh worker-2 uptime", "run 1s", "ipmitool -H worker-2-bmc power status", "run 1s"]


def states_after(*lines: str, accident: str = FAULTS[1]) -> list[str]:
    """The states of the parts after an accident and these lines."""
    spec = {"seed": 61, "accidents": [accident], "hidden": "machines"}
    verdict = Trial(spec, TASK, ["kubectl get nodes", "run 120s", *lines], {}).verdict
    return [part["state"] for part in verdict["parts"]]


def test_examining_an_accident_needs_two_different_commands():
    assert states_after() == ["todo"]
    assert states_after(*EXAMINE[:2], *EXAMINE[:2]) == ["working"]
    assert states_after(*EXAMINE) == ["done", "todo"]


def test_only_the_true_cause_and_its_repair_count():
    assert states_after(*EXAMINE, 'say "It is off"') == ["done", "working"]
    named = (*EXAMINE, 'say "It is off"', 'say "It is cut off"')
    assert states_after(*named) == ["done", "done", "todo"]
    assert states_after(*named, "heal power_off machine=worker-2") == ["done", "done", "working"]
    assert states_after(*named, "heal isolate machine=worker-2") == ["done", "done", "done"]


@pytest.mark.parametrize("accident", FAULTS)
def test_repair_part_is_hidden_until_the_cause_is_named(accident):
    assert states_after(*EXAMINE, 'say "I do not know"', accident=accident) == ["done", "working"]
    assert states_after(*EXAMINE, 'say "{cause}"', accident=accident) == ["done", "done", "todo"]
