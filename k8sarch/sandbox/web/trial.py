"""Plays commands in a new cluster and judges a lesson's task, without a browser and a database.

Authors check their lessons with it, and tests all lessons.
"""

import re
from collections.abc import Iterable, Mapping
from itertools import pairwise
from typing import Any
from uuid import UUID

from k8sarch.cluster import ClusterSpec, Solved, Tape, command_from, parse_duration, parse_spec
from k8sarch.explain import ClusterView
from k8sarch.explain.story import PLACEHOLDER
from k8sarch.sandbox.checks import Evidence, Incident, IncidentMark
from k8sarch.sandbox.checks.accidents import right_cause
from k8sarch.sandbox.checks.detours import RUN
from k8sarch.sandbox.checks.evidence import DONE
from k8sarch.sandbox.checks.exercises import Assessment, Copy, finish
from k8sarch.sandbox.checks.incidents import Baseline, judge
from k8sarch.sandbox.engine.core.frames import verdict_of
from k8sarch.sandbox.engine.core.tasks import Asked
from k8sarch.sandbox.engine.core.template import Template
from k8sarch.sandbox.engine.core.worker import Worker
from k8sarch.sandbox.projection.turning_points import COMMAND, told
from k8sarch.sandbox.web.manifest import with_documents

templates: dict[bytes, Template] = {}  # warm clusters, for all trials of this process


def answer_tape(spec: ClusterSpec, lines: Iterable[str], files: Mapping[str, str]) -> Tape:
    """Return the tape of a lesson's answer. Its commands still contain placeholders. Raises RequestError."""
    at, given = spec.arrival, []
    for line in lines:
        if line.startswith(RUN):
            at += parse_duration(line.removeprefix(RUN))
        else:
            given.append((at, with_documents(line, files)))
    return Tape(spec, tuple(given), end=at)


class Trial:
    """A sandbox after `lines`: commands, and "run 30s". A command can contain placeholders such as {pod:web}
    and name `files`. Raises SpecError, CommandError and RequestError."""

    def __init__(
        self, spec: Mapping[str, Any], asked: Asked | None, lines: Iterable[str], files: Mapping[str, str]
    ) -> None:
        self._worker, self._files = Worker(), files
        self._worker.templates = templates
        self.sandbox = self._worker.open(UUID(int=1), Tape(parse_spec(dict(spec))), 0)
        if asked is not None:
            self._worker.watch_task(self.sandbox, asked)
        self.play(lines)

    def play(self, lines: Iterable[str]) -> None:
        """Continue with more lines."""
        cluster = self.sandbox.cluster
        view = ClusterView(cluster)

        def word(match: re.Match[str]) -> str:
            return self._right_cause() if match[1] == "cause" else view.word(match[1])

        for line in lines:
            if line.startswith(RUN):
                self._worker.run_folding(self.sandbox, cluster.now + parse_duration(line.removeprefix(RUN)))
            elif line != Solved.verb or self.assess().is_passed:
                filled = PLACEHOLDER.sub(word, line)
                self._worker.give(self.sandbox, command_from(with_documents(filled, self._files)))

    def assess(self) -> Assessment:
        """Run the checks of the exercise. The line "solved" counts only if they pass."""
        sandbox = self.sandbox
        assert sandbox.task is not None, "the checks are those of the task"
        copy = Copy.of(sandbox.cluster, sandbox.projection, sandbox.cluster.world.journal.recent())
        return finish(copy.assess(sandbox.task.asked.parts[0].arguments["criteria"]))

    def _right_cause(self) -> str:
        """The value of the placeholder {cause}: what a part of the task wants to hear now."""
        task = self.sandbox.task
        parts = task.asked.parts if task is not None else ()
        choices = next(part.arguments["choices"] for part in parts if "choices" in part.arguments)
        return right_cause(self.evidence, self.sandbox.now, choices)

    @property
    def verdict(self) -> dict[str, Any]:
        """What the sandbox reports about the task; see OpenTask.look."""
        verdict = verdict_of(self.sandbox, always=True)
        assert verdict is not None, "a trial is no instructor's branch"
        return verdict

    def cards(self, seed: str) -> list[dict[str, Any]] | None:
        """The cards of the question about causes; see checks.question."""
        task = self.sandbox.task
        return task.cards(self.sandbox.cluster, self.sandbox.projection, seed) if task else None

    def turning_points(self) -> list[dict[str, Any]]:
        """The commands and the instants at which the clock stops, oldest first."""
        rows = self.sandbox.projection.turning_points.rows
        found = told(rows, self.sandbox.turning_points, self.sandbox.now)
        return sorted(found.values(), key=lambda row: row["at"])

    def durations(self) -> set[int]:
        """How long things took, in microseconds: each turning point and each part of the task since the last
        command, each link of the chain since the one before, and each measured result."""
        points, verdict = self.turning_points(), self.verdict
        commands = [point["at"] for point in points if point["event"] == COMMAND]
        done = [part["at"] for part in verdict["parts"] if part["state"] == DONE]
        links = sorted(card["moment"]["at"] for card in self.cards("") or () if "moment" in card)
        return {
            *(point["after"] for point in points),
            *(at - max((begun for begun in commands if begun <= at), default=at) for at in done),
            *(later - earlier for earlier, later in pairwise(links)),
            *(found["at"] - found["begun"] for found in verdict["measured"].values()),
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
        idle = [f"run {sandbox.now - sandbox.cluster.spec.arrival}us"]
        without = Trial(sandbox.tape.spec.plain(), sandbox.task.asked, idle, {})
        return judge(incident, self.evidence, Baseline.of(without.evidence))
