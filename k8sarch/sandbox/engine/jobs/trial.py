"""Plays a script in a new sandbox and judges a lesson's task, without a browser and a database.

Authors check their lessons with it, and tests all lessons.
"""

from collections.abc import Iterable, Mapping
from itertools import pairwise
from typing import Any
from uuid import UUID

from k8sarch.cluster import Solved, Tape, parse_spec
from k8sarch.explain.script import Execute, Runner, Wait, parse_script
from k8sarch.sandbox.checks import Evidence, Incident, IncidentMark
from k8sarch.sandbox.checks.accidents import find_correct_cause
from k8sarch.sandbox.checks.evidence import DONE
from k8sarch.sandbox.checks.exercises import Assessment
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.checks.incidents import Baseline, judge
from k8sarch.sandbox.engine.core.frames import judge_task
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.projection.turning_points import COMMAND, visible_stops
from k8sarch.sandbox.protocol.messages import Verdict
from k8sarch.sandbox.protocol.rows import TurningPointRow
from k8sarch.sandbox.timeline.checkpoint import RestoredCheckpoint

templates = Worker().templates  # warm clusters, for all trials of this process


class Trial:
    """A sandbox after the script `lines`, whose commands can name `files`. Raises SpecError and
    CommandError."""

    def __init__(
        self, spec: Mapping[str, Any], asked: TaskSpec | None, lines: Iterable[str], files: Mapping[str, str]
    ) -> None:
        self.files = files
        self.open(asked, Tape(parse_spec(dict(spec))), 0)
        self.play(lines)

    def open(
        self, asked: TaskSpec | None, tape: Tape, at: int, checkpoint: RestoredCheckpoint | None = None
    ) -> None:
        """Continue in a new sandbox, at the instant `at` of a tape."""
        worker = Worker()
        worker.templates = templates
        sandbox = self.sandbox = worker.open(UUID(int=1), tape, at, checkpoint)
        if asked is not None:
            worker.watch_task(sandbox, asked)
        observers = (sandbox.projection.fold, sandbox.note)
        self.runner = Runner(
            sandbox.cluster, *observers, files=self.files, placeholders={"cause": self._right_cause}
        )

    def play(self, lines: Iterable[str]) -> None:
        """Continue with more lines. The line "solved" counts only if the checks of the exercise pass."""
        branch = self.sandbox.branch
        for step in parse_script(lines):
            if step != Execute(Solved.verb) or self.assess().is_passed:
                self.runner.play(step)
            for at, command in self.runner.executed:
                branch.tape = branch.tape.with_line(at, command.line())
            self.runner.executed.clear()

    def assess(self) -> Assessment:
        """Run the checks of the exercise in a copy of the cluster."""
        sandbox = self.sandbox
        assert sandbox.task is not None, "the checks are those of the task"
        copy = HeadlessCluster(
            sandbox.cluster, sandbox.projection, sandbox.cluster.world.journal.recent()
        ).copy()
        return copy.assess(sandbox.task.asked.parts[0].arguments["criteria"])

    def _right_cause(self) -> str:
        """The value of the placeholder {cause}: what a part of the task wants to hear now."""
        task = self.sandbox.task
        parts = task.asked.parts if task is not None else ()
        choices = next(part.arguments["choices"] for part in parts if "choices" in part.arguments)
        return find_correct_cause(self.evidence, self.sandbox.now, choices)

    @property
    def verdict(self) -> Verdict:
        """What the sandbox reports about the task; see OpenTask.look."""
        verdict = judge_task(self.sandbox)
        assert verdict is not None, "a trial has a task, and has not stopped"
        return verdict

    def cards(self, seed: str) -> list[dict[str, Any]] | None:
        """The cards of the question about causes; see checks.question."""
        task = self.sandbox.task
        return task.cards(self.sandbox.cluster, self.sandbox.projection, seed) if task else None

    def turning_points(self) -> list[TurningPointRow]:
        """The commands and the instants at which the clock stops, oldest first."""
        rows = self.sandbox.projection.turning_points.rows
        points = visible_stops(rows, self.sandbox.turning_points, self.sandbox.now)
        return sorted(points.values(), key=lambda row: row["at"])

    def durations(self) -> set[int]:
        """How long things took, in microseconds: each turning point and each part of the task since the last
        command, each link of the chain since the one before, and each measured result."""
        points, verdict = self.turning_points(), self.verdict
        commands = [point["at"] for point in points if point["event"] == COMMAND]
        done = [part["at"] for part in verdict["parts"] if part["state"] == DONE and part["at"] is not None]
        links = sorted(card["moment"]["at"] for card in self.cards("") or () if "moment" in card)
        return {
            *(point["after"] for point in points),
            *(at - max((begun for begun in commands if begun <= at), default=at) for at in done),
            *(later - earlier for earlier, later in pairwise(links)),
            *(result["at"] - result["begun"] for result in verdict["measured"].values()),
        }

    @property
    def evidence(self) -> Evidence:
        """The recorded history, as checks get it."""
        task = self.sandbox.task
        assert task is not None, "only a trial with a task collects evidence"
        task.evidence.look(self.sandbox.cluster, self.sandbox.projection)
        return task.evidence

    def marks(self, incident: Incident) -> list[IncidentMark]:
        """The marks for an incident, compared with the same cluster without these commands."""
        sandbox = self.sandbox
        assert sandbox.task is not None, "only a trial with a task collects evidence"
        idle = [str(Wait(sandbox.now - sandbox.cluster.spec.arrival))]
        idle_trial = Trial(sandbox.tape.spec.plain(), sandbox.task.asked, idle, {})
        return judge(incident, self.evidence, Baseline.of(idle_trial.evidence))
