"""The parts of an accident task: examine the machine, name the cause, repair it."""

import pytest

from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.jobs.trial import Trial
from tests.support.sampling import mark_slow, sample

FAULTS = [
    "fault kill_process machine=worker-2 process=kubelet",
    "fault isolate machine=worker-2",
    "fault power_off machine=worker-2",
]
CAUSES = {
    "It was stopped": "fault kill_process *",
    "It is cut off": "fault isolate *",
    "It is off": "fault power_off *",
}
TASK = TaskSpec(
    (
        Part("accident_examined", {"lines": ("ssh *", "ipmitool *"), "count": "2"}),
        Part("cause_named", {"choices": CAUSES, "renamed": {"It is unplugged": "It is cut off"}}),
        Part("accident_repaired"),
    )
)
EXAMINE = ["ssh worker-2 uptime", "run 1s", "ipmitool -H worker-2-bmc power status", "run 1s"]


def trial_after(accident: str = FAULTS[1]) -> Trial:
    spec = {"control_planes": 1, "workers": 2, "seed": 61, "accidents": [accident], "hidden": "machines"}
    return Trial(spec, TASK, ["kubectl get nodes", "run 120s"], {})


def states_after(trial: Trial, *lines: str) -> list[str]:
    """Continue with these lines, and return the states of the parts."""
    trial.play(lines)
    return [part["state"] for part in trial.verdict["parts"]]


def test_only_two_different_commands_the_true_cause_and_its_repair_count():
    trial = trial_after()

    assert states_after(trial) == ["todo"]
    assert states_after(trial, *EXAMINE[:2], *EXAMINE[:2]) == ["working"]
    assert states_after(trial, *EXAMINE[2:]) == ["done", "todo"]
    assert states_after(trial, 'say "It is off"') == ["done", "working"]
    assert states_after(trial, 'say "It is cut off"') == ["done", "done", "todo"]
    assert states_after(trial, "heal power_off machine=worker-2") == ["done", "done", "working"]
    assert states_after(trial, "heal isolate machine=worker-2") == ["done", "done", "done"]


def test_wrong_cause_is_marked_in_the_verdict():
    trial = trial_after()

    trial.play(EXAMINE)
    assert not trial.verdict["parts"][-1]["wrong"]
    trial.play(['say "It is off"'])
    assert trial.verdict["parts"][-1]["wrong"]


def test_former_sentence_of_a_cause_still_counts():
    assert states_after(trial_after(), *EXAMINE, 'say "It is unplugged"') == ["done", "done", "todo"]


@pytest.mark.parametrize("accident", [FAULTS[0], *mark_slow(sample(FAULTS[1:], every=2))])
def test_repair_part_is_hidden_until_the_cause_is_named(accident):
    trial = trial_after(accident)

    assert states_after(trial, *EXAMINE, 'say "I do not know"') == ["done", "working"]
    assert states_after(trial, 'say "{cause}"') == ["done", "done", "todo"]
