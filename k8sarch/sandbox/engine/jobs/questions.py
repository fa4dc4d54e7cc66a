"""The jobs that play a lesson's answer, so that its questions can be asked without a running cluster."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import orjson

from k8sarch.sandbox.checks import Located, locate
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.jobs.tours import take_frame
from k8sarch.sandbox.engine.jobs.trial import Trial


class Solution(NamedTuple):
    """The cluster and the task of a lesson, and the script that solves it, with the files that it reads."""

    spec: Mapping[str, Any]
    task: TaskSpec | None
    lines: Sequence[str]
    files: Mapping[str, str]


def record_cards(solution: Solution, seed: str) -> list[dict[str, Any]] | None:
    """Return the cards of the causal chain, or None if the history has none. Raises CommandError."""
    return Trial(*solution).cards(seed)


def record_moment(
    solution: Solution, fact: str, where: Any, shape: str, scene: str, focus: str
) -> tuple[Located, str] | None:
    """Return what `locate` finds and the picture of that instant, or None. Raises CommandError.

    The picture is JSON, like the recording of a tour with one frame.
    """
    trial = Trial(*solution)
    located = locate(trial.evidence, fact, where, shape)
    if located is None:
        return None
    trial.open(solution.task, trial.sandbox.tape, located.at)
    recording = [{"frames": [take_frame(trial.sandbox, scene, focus)], "terminal": []}]
    return located, orjson.dumps(recording).decode()
