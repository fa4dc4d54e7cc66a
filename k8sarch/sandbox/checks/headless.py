"""A cluster that no page shows, in which scripts are played and the checks of an exercise run."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Any

import orjson

from k8sarch.cluster import (
    Change,
    Cluster,
    ClusterSpec,
    CommandError,
    CommandGiven,
    ObjectStored,
    RequestAnswered,
    RequestFailed,
    Script,
    TerminalPrinted,
    WorldSnapshot,
    open_check_shell,
    parse_spec,
    seal,
    seconds,
)
from k8sarch.explain import ClusterView, Scope
from k8sarch.explain.script import Runner, Wait, parse_script
from k8sarch.sandbox.checks.evidence import DONE, Evidence
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS, Assessment, Criteria, Requirement
from k8sarch.sandbox.checks.inventory import Objects, find_workload, grants_only
from k8sarch.sandbox.checks.parts import Part
from k8sarch.sandbox.checks.status import slow_answers
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.projection import Projection

PROBE_TIMEOUT = seconds(90)
LAST_COMMAND_TIME = seconds(1)  # before the seal, for a command that was just typed
EXIT_STATUS = "exit status "
WHOLE_CLUSTER = Scope("all")


class HeadlessCluster:
    """A cluster with its projection, the evidence of its history, and a runner that keeps both current.

    `changes` is the history so far. To leave a cluster that others use unchanged, play in a `copy`.
    `initial` has the objects that the learner finds, and `removed` those that were deleted before.
    """

    def __init__(
        self,
        cluster: Cluster,
        projection: Projection,
        changes: Sequence[Change] = (),
        scope: Scope = WHOLE_CLUSTER,
    ) -> None:
        self.cluster = cluster
        self.projection = projection
        self.evidence = Evidence(cluster.spec.arrival, scope=scope)
        self.evidence.begin_again(changes)
        self.runner = Runner(cluster, self._observe)
        self.initial: Objects = ClusterView(cluster).first_by_reference()
        self.removed: Objects = {}
        for change in changes:
            self._note_initial(change)
        self._paths: set[tuple[str, ...]] = set()  # the pods that have answered visitors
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
        copy = HeadlessCluster(cluster, projection, self.evidence.changes, self.evidence.scope)
        copy.initial, copy.removed = self.initial.copy(), self.removed.copy()
        return copy

    @property
    def objects(self) -> Objects:
        """The objects in etcd now; none if no member runs."""
        return ClusterView(self.cluster).by_reference()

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

    def assess(self, criteria: Criteria, *, stops_early: bool = False) -> Assessment:
        """Seal the cluster and run all checks, which changes it. `stops_early`: those after the first that
        fails do not run, and count as failed."""
        self.watch(criteria)
        grace = min(LAST_COMMAND_TIME, seconds(criteria.settle))
        self.runner.play(Wait(grace))
        commands = (change.fact for change in self.evidence.of(CommandGiven))
        with suppress(CommandError):  # without a workstation, every check fails
            seal(
                self.cluster,
                [fact.line for fact in commands if fact.sender == "learner"],
                criteria.automation,
            )
        self.runner.play(Wait(seconds(criteria.settle) - grace))
        # The digest covers every command, so no command can contain this name.
        name = f"x{self.cluster.digest[:9]}"
        requirements = [requirement.with_name(name) for requirement in criteria.requirements]
        # Checks of the history come first, because the others add to it.
        order = sorted(range(len(requirements)), key=lambda index: requirements[index].adds_to_history)
        outcomes = [False] * len(requirements)
        for index in order:
            outcomes[index] = self._meets(requirements[index])
            if stops_early and not outcomes[index]:
                break
        return criteria.summarize(outcomes)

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
        self._note_initial(change)
        if isinstance(change.fact, RequestAnswered):
            self._paths.add(change.fact.path)

    def _note_initial(self, change: Change) -> None:
        write = change.fact
        if change.at < self.evidence.arrival and type(write) is ObjectStored:
            reference = f"{write.resource}/{write.key}"
            self.initial[reference] = write.document
            if write.verb == "deleted":
                self.removed[reference] = self.initial.pop(reference)

    def _meets(self, requirement: Requirement) -> bool:
        try:
            open_check_shell(self.cluster)
            for step in parse_script(requirement.after, awaits=True):
                self.runner.play(step, PROBE_TIMEOUT)
            if requirement.history is not None:
                part = requirement.history
                is_done = part in self._violated or self.has_happened(part, self.cluster.now)
                return is_done != requirement.is_negated
            if requirement.kept is not None:
                return requirement.kept.holds(self.initial, self.removed, self.objects)
            if requirement.grants is not None:
                return self._checks_rights() and grants_only(requirement.grants, self.initial, self.objects)
            return self._serves_visitors(requirement) if requirement.visitors else self._probe(requirement)
        except CommandError:  # the learner has removed a machine that it needs
            return False

    def _checks_rights(self) -> bool:
        """Whether the roles decide what users may do, and a node can change only its own objects."""
        servers = ClusterView(self.cluster).processes("api-server")
        return not any(
            "AlwaysAllow" in server.settings.authorization_modes
            or "NodeRestriction" in server.settings.plugins_off
            for server in servers
        )

    def _serves_visitors(self, requirement: Requirement) -> bool:
        start, earlier_objects = self.cluster.now, self.objects
        self._paths.clear()
        self.runner.play(Wait(seconds(requirement.visitors)))
        slow = slow_answers(self.evidence, requirement.within) if requirement.within else []
        if not self._paths or any(change.at >= start for change in [*self.evidence.of(RequestFailed), *slow]):
            return False
        objects = earlier_objects | self.objects  # a pod may have ended since its answer
        return not requirement.answered_by or all(
            {find_workload(f"pods/{pod}", objects) for pod in path} == set(requirement.answered_by)
            for path in self._paths
        )

    def _probe(self, requirement: Requirement) -> bool:
        self.cluster.world.traces.last = None
        script = f'(\n{requirement.probe.strip()}\n)\necho "{EXIT_STATUS}$?"'
        text = self.runner.execute_and_wait(Script(script), PROBE_TIMEOUT, is_polled=True)
        output, _, status = text.rpartition(EXIT_STATUS)
        if not (status.isdecimal() and len(status) <= 3 and requirement.accepts(output.strip(), int(status))):
            return False
        return not requirement.answered_by or self._was_answered_by(requirement.answered_by)

    def _was_answered_by(self, workloads: tuple[str, ...]) -> bool:
        """Whether a pod of one of these workloads has got the last request."""
        trace, objects = self.cluster.world.traces.last, self.objects
        return trace is not None and any(
            find_workload(reference, objects) in workloads
            for reference, pod in objects.items()
            if reference.startswith("pods/") and pod.get("status", {}).get("podIP") == trace.ip
        )


@lru_cache(maxsize=8)
def _boot(spec_json: bytes) -> HeadlessCluster:
    """Return a cluster just before its setup. Exercises with the same machines share it."""
    headless = HeadlessCluster.create(parse_spec(orjson.loads(spec_json)))
    headless.runner.run_until(seconds(SETUP_BEGINS) - 1)
    return headless
