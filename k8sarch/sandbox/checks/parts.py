"""Judges the parts of a task, one after the other.

A part is done when the history shows it, at an instant after the part before it. What happens later does not
change that. A fault for the whole class counts as the learner's own.
"""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

from k8sarch.cluster import typed_in
from k8sarch.sandbox.checks import accidents, general, leaders, machines, workloads
from k8sarch.sandbox.checks.evidence import DONE, MISSED, Evidence, PartState, missed
from k8sarch.sandbox.checks.history import learners_commands

CHECKS: dict[str, Callable[..., PartState]] = {
    check.__name__: check
    for check in (
        workloads.pods_ready,
        workloads.pod_deleted,
        workloads.pod_replaced,
        workloads.pod_missing,
        workloads.pods_unscheduled,
        workloads.pods_unstarted,
        machines.process_down,
        machines.outage_lasted,
        machines.kubectl_refused,
        machines.kubectl_answered,
        machines.power_cut,
        machines.node_closed,
        machines.node_unknown,
        machines.node_ready,
        machines.errors_over,
        machines.pods_replaced_elsewhere,
        machines.request_misled,
        machines.rules_current,
        leaders.etcd_leader_replaced,
        leaders.leader_replaced,
        general.recorded,
        general.object_has,
        general.object_gone,
        general.printed,
        general.requests_answered,
        accidents.accident_examined,
        accidents.cause_named,
        accidents.accident_repaired,
    )
}
"""Each takes the evidence, the instant at which the part before was done, and its arguments."""


@dataclass(frozen=True, slots=True)
class Part:
    """One part of a task: the name of its check, and the arguments.

    `instead`: (beginning of a command, sentence). Such a command makes the part impossible, and the sentence
    says why. `message`: the lesson's own sentences, by the name of the state.
    """

    check: str
    arguments: dict[str, Any] = field(default_factory=dict)
    instead: tuple[tuple[str, str], ...] = ()
    message: dict[str, str] = field(default_factory=dict)

    def state(self, evidence: Evidence, since: int) -> PartState:
        """Return where the part stands. `since`: when the part before it was done."""
        state = CHECKS[self.check](evidence, since, **self.arguments)
        if self.instead and state.name not in (DONE, MISSED):
            state = self._detour(evidence, since) or state
        return replace(state, message=self.message[state.name]) if state.name in self.message else state

    def _detour(self, evidence: Evidence, since: int) -> PartState | None:
        """Return the state after the first command that made the part impossible, or None."""
        for change in learners_commands(evidence):
            line = typed_in(change.fact.line) or change.fact.line
            for begins, message in self.instead:
                if change.at > since and line.startswith(begins):
                    return missed(change.at, message)
        return None


@dataclass(slots=True)
class Judge:
    """The parts of one task in one history, and the states of those that are done."""

    parts: tuple[Part, ...]
    done: list[PartState] = field(default_factory=list)

    def look(self, evidence: Evidence) -> list[PartState]:
        """Return the states of the parts that are done and of the next one."""
        while not self.is_passed:
            since = self.done[-1].at if self.done else None
            state = self.parts[len(self.done)].state(evidence, since or evidence.arrival - 1)
            if state.name != DONE:
                return [*self.done, state]
            self.done.append(state)
        return list(self.done)

    @property
    def is_passed(self) -> bool:
        return len(self.done) == len(self.parts)
