"""A cluster that no page shows, in which scripts are played and the checks of an exercise run."""

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

import orjson

from k8sarch.cluster import (
    Change,
    Cluster,
    ClusterSpec,
    CommandError,
    RequestFailed,
    Script,
    TerminalPrinted,
    WorldSnapshot,
    parse_spec,
    seconds,
)
from k8sarch.explain import Scope
from k8sarch.explain.script import Runner, Wait, parse_script
from k8sarch.sandbox.checks.evidence import DONE, Evidence
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS, Assessment, Criteria, Requirement
from k8sarch.sandbox.checks.parts import Part
from k8sarch.sandbox.checks.status import slow_answers
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.projection import Projection

PROBE_TIMEOUT = seconds(90)
EXIT_STATUS = "exit status "
WHOLE_CLUSTER = Scope("all")


class HeadlessCluster:
    """A cluster with its projection, the evidence of its history, and a runner that keeps both current.

    `changes` is the history so far. To leave a cluster that others use unchanged, play in a `copy`.
    """

    def __init__(
        self,
        cluster: Cluster,
        projection: Projection,
        changes: Iterable[Change] = (),
        scope: Scope = WHOLE_CLUSTER,
    ) -> None:
        self.cluster = cluster
        self.projection = projection
        self.evidence = Evidence(cluster.spec.arrival, scope=scope)
        self.evidence.begin_again(changes)
        self.runner = Runner(cluster, self._observe)
        self._forbidden: list[Part] = []  # what the history must never show
        self._violated: list[Part] = []  # what it has shown of that

    @classmethod
    def create(cls, spec: ClusterSpec, scope: Scope = WHOLE_CLUSTER) -> "HeadlessCluster":
        """Return a new cluster at the instant 0."""
        cluster = Cluster(spec)
        return cls(cluster, create_projection(cluster), scope=scope)

    @classmethod
    def prepare(cls, spec: Mapping[str, Any]) -> "HeadlessCluster":
        """Return the cluster of an exercise when the learner arrives. Raises SpecError."""
        machines = {key: value for key, value in spec.items() if key not in ("past", "warm_up")}
        headless = _boot(orjson.dumps(machines, option=orjson.OPT_SORT_KEYS)).copy()
        headless.cluster.adopt(parse_spec(dict(spec)))
        headless.evidence.arrival = headless.cluster.spec.arrival
        headless.runner.run_until(headless.cluster.spec.arrival)
        return headless

    def copy(self) -> "HeadlessCluster":
        """Return an independent cluster with the same history."""
        cluster, projection = WorldSnapshot((self.cluster, self.projection)).restore()
        return HeadlessCluster(cluster, projection, self.evidence.changes, self.evidence.scope)

    @property
    def printed(self) -> list[TerminalPrinted]:
        """The commands that have ended in the terminal, oldest first."""
        return [change.fact for change in self.evidence.of(TerminalPrinted)]

    def play(self, lines: Iterable[str]) -> None:
        """Play the script of an exercise, in which every command is awaited. Raises CommandError."""
        self.runner.play_script(parse_script(lines, awaits=True))

    def update_evidence(self) -> Evidence:
        """Return the evidence, with the current tables and objects."""
        self.evidence.look(self.cluster, self.projection)
        return self.evidence

    def watch(self, criteria: Criteria) -> None:
        """From now on, run the `never` checks whenever the evidence is about to drop changes."""
        self._forbidden = [
            check.history for check in criteria.requirements if check.history and check.is_negated
        ]

    def assess(self, criteria: Criteria) -> Assessment:
        """Run all checks, which changes the cluster."""
        self.watch(criteria)
        self.runner.play(Wait(seconds(criteria.settle)))
        requirements = criteria.requirements
        # Checks of the history come first, because the others add to it.
        order = sorted(range(len(requirements)), key=lambda index: requirements[index].adds_to_history)
        is_met = {index: self._meets(requirements[index]) for index in order}
        return criteria.summarize([is_met[index] for index in range(len(requirements))])

    def has_happened(self, part: Part, until: int) -> bool:
        """Whether the history from the learner's arrival up to the instant `until` completes the part."""
        evidence = self.update_evidence()
        evidence.at = until
        return part.state(evidence, evidence.arrival).name == DONE

    def _observe(self, change: Change) -> None:
        if self.evidence.is_full:
            for part in self._forbidden:
                if part not in self._violated and self.has_happened(part, change.at):
                    self._violated.append(part)
            self.evidence.make_room()
        self.projection.fold(change)
        self.evidence.take(change)

    def _meets(self, requirement: Requirement) -> bool:
        try:
            self.cluster.open_admin_shell()
            for step in parse_script(requirement.after, awaits=True):
                self.runner.play(step, PROBE_TIMEOUT)
            if requirement.history is not None:
                part = requirement.history
                is_done = part in self._violated or self.has_happened(part, self.cluster.now)
                return is_done != requirement.is_negated
            return self._serves_visitors(requirement) if requirement.visitors else self._probe(requirement)
        except CommandError:  # the learner has removed a machine that it needs
            return False

    def _serves_visitors(self, requirement: Requirement) -> bool:
        start = self.cluster.now
        self.runner.play(Wait(seconds(requirement.visitors)))
        slow = slow_answers(self.evidence, requirement.within) if requirement.within else []
        return all(change.at < start for change in [*self.evidence.of(RequestFailed), *slow])

    def _probe(self, requirement: Requirement) -> bool:
        script = f'(\n{requirement.probe.strip()}\n)\necho "{EXIT_STATUS}$?"'
        text = self.runner.execute_and_wait(Script(script), PROBE_TIMEOUT, is_polled=True)
        output, _, status = text.rpartition(EXIT_STATUS)
        return status.isdecimal() and len(status) <= 3 and requirement.accepts(output.strip(), int(status))


@lru_cache(maxsize=8)
def _boot(spec_json: bytes) -> HeadlessCluster:
    """Return a cluster just before its setup. Exercises with the same machines share it."""
    headless = HeadlessCluster.create(parse_spec(orjson.loads(spec_json)))
    headless.runner.run_until(seconds(SETUP_BEGINS) - 1)
    return headless
