"""The open task of a lesson: its parts, the measured results for the predictions, and the question about
causes."""

from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass, field
from typing import Any

from k8sarch.cluster import Change, Cluster
from k8sarch.explain import ClusterView
from k8sarch.explain.script import PLACEHOLDER, find_typed_text
from k8sarch.sandbox.checks import MEASURES, Begun, Evidence, Explained, Judge, Part, build_cards
from k8sarch.sandbox.checks.chains import find_chains
from k8sarch.sandbox.checks.evidence import DONE, MISSED
from k8sarch.sandbox.checks.links import Find
from k8sarch.sandbox.limits import INCIDENT_FORECAST_MAX, LOOK_AHEAD_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.turning_points import COMMAND, ENDING, Named, find_stop_deadline
from k8sarch.sandbox.protocol.messages import Measurement, NextCommand, Verdict
from k8sarch.sandbox.timeline.look_ahead import Forecast


@dataclass(frozen=True, slots=True)
class TaskSpec:
    """What a lesson wants to know about a sandbox: the parts of its task, the measures for each kind of
    question ("number", "shape", "choice"), each with arguments, the causal chain to explain, if any, and the
    turning points at which the clock stops. `is_stepped`: it stands between the steps of the lesson.
    `offered`: what the lesson's buttons and texts type into the terminal; None if no history is shared."""

    parts: tuple[Part, ...]
    measures: dict[str, tuple[str, dict[str, Any]]] = field(default_factory=dict)
    explained: Explained | None = None
    turning_points: tuple[Named, ...] = ()
    is_stepped: bool = False
    offered: tuple[str, ...] | None = None


@dataclass(slots=True)
class OpenTask:
    """The task of a lesson in a sandbox."""

    asked: TaskSpec
    evidence: Evidence
    judge: Judge = field(init=False)
    last: Verdict | None = None  # the last verdict
    branch: str = ""  # that it is about
    announced: Verdict | None = None  # the last one for all viewers; a page that joins may get a newer one
    settled: Verdict | None = None  # the last verdict that is saved and not shown yet
    evaluated_at: float = 0.0  # real clock of the last evaluation, which costs some milliseconds
    evaluated_for: tuple[int, int] = (0, 0)  # the instant and the number of the last change at that time
    is_saving: bool = False  # the announced verdict is not shown yet
    measured: dict[str, Measurement] = field(default_factory=dict)  # decided once and never changed
    begun: int | None = None  # the instant from which the predicted number counts, once it is known
    has_chain: bool = False  # the causal chain has happened; this may be after the task is passed
    tried: int = 0  # no effect up to the change with this number has the whole chain behind it

    def __post_init__(self) -> None:
        self.judge = Judge(self.asked.parts)

    def begin_again(self, changes: Iterable[Change]) -> None:
        """Judge another history, which has these changes."""
        self.evidence.begin_again(changes)
        self.judge = Judge(self.asked.parts)

    def verdict(self, projection: Projection, find: Find) -> Verdict:
        """Judge the evidence."""
        parts = [state.plain() for state in self.judge.look(self.evidence)]
        for kind, (name, arguments) in self.asked.measures.items():
            if kind not in self.measured:
                result = MEASURES[name](self.evidence, **arguments)
                if isinstance(result, Begun):
                    self.begun = result.at
                elif result is not None:
                    self.measured[kind] = {
                        **result.plain(),
                        "message": projection.insert_pod_names(result.message),
                    }
        points = self.evidence.turning_points.values()
        latest = max((point["at"] for point in points if point["event"] != ENDING), default=0)
        if self.judge.is_passed and not self.has_chain:
            self.has_chain = self.find_chain(find)
        verdict: Verdict = {
            "passed": self.judge.is_passed,
            "parts": parts,
            "measured": dict(self.measured),
            "begun": self.begun,
            "undecided": 0 if "number" in self.measured else latest,
            "explained": self.has_chain,
        }
        if next_command := self._describe_next_command():
            verdict["next"] = next_command
        if self._find_stop_deadline() is not None:
            verdict["expects_stop"] = True
        return verdict

    def _describe_next_command(self) -> NextCommand | None:
        """Return None while a placeholder has no value, or the sandbox plays a recording."""
        due, view = self.judge.find_due_command(self.evidence), self.evidence.view
        if due is None or not isinstance(view, ClusterView):
            return None
        try:
            line = PLACEHOLDER.sub(lambda match: view.word(match[1]), due.line)
        except LookupError:
            return None
        typed = find_typed_text(line)
        return {"position": due.position, "line": typed or line, "is_typed": bool(typed), "at": due.at}

    def _find_stop_deadline(self) -> int | None:
        """Return the instant by which the turning points of the parts that are done will have come, or None
        if none is missing."""
        rows, done = self.evidence.turning_points, self.judge.done
        commands = [row["at"] for row in rows.values() if row["event"] == COMMAND]
        if not done or not commands or commands[-1] > (done[-1].at or 0):
            return None
        return find_stop_deadline(rows, self.asked.turning_points, self.evidence.at, self.judge.last_wait)

    def find_next_command_instant(self, cluster: Cluster, projection: Projection) -> int | None:
        """Return the coming instant at which the answer gives its next command, if the clock is to stop
        there."""
        self.evidence.look(cluster, projection)
        self.judge.look(self.evidence)
        if not self.asked.is_stepped:
            return None
        due = self.judge.find_due_command(self.evidence)
        if due is not None and due.at > cluster.now:
            return due.at
        # After a detour, time passes only until the part is overdue.
        return self._find_stop_deadline() or (due and self.due(cluster, projection))

    def forecast(self, cluster: Cluster) -> Forecast:
        """Return what judges a future of the present history. It does not change this task."""
        task_spec, evidence, past = (
            TaskSpec(self.asked.parts),
            copy(self.evidence),
            list(self.evidence.changes),
        )
        done_count = len(self.judge.done)
        horizon = cluster.now + (INCIDENT_FORECAST_MAX if cluster.spec.hidden else LOOK_AHEAD_MAX)

        def when_done(ahead: list[Change], cluster: Cluster, projection: Projection) -> int | None:
            future = OpenTask(task_spec, evidence)
            future.begin_again([*past, *ahead])
            evidence.look(cluster, projection)
            parts = future.verdict(projection, cluster.world.journal.find)["parts"][done_count:]
            instants = (part["at"] for part in parts if part["state"] == DONE)
            return max((at for at in instants if at is not None and at <= horizon), default=None)

        return Forecast(when_done, cluster.now + self.judge.wait_max)

    def due(self, cluster: Cluster, projection: Projection) -> int | None:
        """Return the coming instant by which the open part should be done without another command, if any."""
        self.evidence.look(cluster, projection)
        state = self.judge.look(self.evidence)[-1]
        due = self.judge.due
        return due if due is not None and due > cluster.now and state.name != MISSED else None

    def find_chain(self, find: Find) -> bool:
        """Whether the whole chain is behind an effect that was not checked yet. All causes of an effect are
        recorded before it, so each effect is checked once."""
        if self.asked.explained is None or not self.evidence.changes:
            return False
        newest = self.evidence.changes[-1].number
        if newest == self.tried:
            return False
        if any(find_chains(find, self.evidence, self.asked.explained, self.tried)):
            return True
        self.tried = newest
        return False

    def take_settled(self) -> Verdict | None:
        """Return the verdict that may be shown now, once."""
        verdict, self.settled = self.settled, None
        if verdict is not None and verdict == self.announced:
            self.is_saving = False
        return verdict

    def cards(self, cluster: Cluster, projection: Projection, seed: str) -> list[dict[str, Any]] | None:
        """The cards of the question about causes; None if the record lacks a link of the chain."""
        if self.asked.explained is None:
            return None
        find, explained = cluster.world.journal.find, self.asked.explained
        return build_cards(
            find, self.evidence, explained, projection.insert_short_pod_names, seed, self.tried
        )
