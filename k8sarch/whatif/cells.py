"""Judges what a failure did to one workload: how it ended, why, and the recorded steps that led there."""

from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from k8sarch.cluster.api.document import get
from k8sarch.cluster.api.pod_state import is_active
from k8sarch.cluster.api.volumes import reaches
from k8sarch.cluster.kernel.clock import Duration, minutes, seconds
from k8sarch.explain.causes.chain import chain, find_deciding_links
from k8sarch.explain.causes.records import Records

from .causes import Cause
from .monitor import LONG_WAIT, History, Monitor
from .plan import Failure

# Nodes can be refused for different reasons. Those that the workload can change most easily come first.
PLUGIN_CAUSES = {
    "PodTopologySpread": Cause.HARD_SPREAD,
    "InterPodAffinity": Cause.ANTI_AFFINITY,
    "NodeResourcesFit": Cause.NO_CAPACITY,
    "NodePorts": Cause.HOST_PORT,
    "VolumeBinding": Cause.VOLUME,
    "VolumeZone": Cause.VOLUME,
    "VolumeRestrictions": Cause.ATTACHED,
}


class Outcome(StrEnum):
    """How a failure ends for a workload, from good to bad."""

    UNAFFECTED = "unaffected"
    UNTESTED = "untested"
    DEGRADED = "degraded"
    DOWN = "down"
    BLOCKED = "blocked"
    STUCK = "stuck"


class Step(NamedTuple):
    """A recorded change, and its time after the start of the failure."""

    after: Duration
    message: str

    @property
    def time(self) -> str:
        return format_duration(self.after) if self.after else "0 s"


@dataclass(frozen=True, slots=True)
class Cell:
    """`label` has a few words, and `summary` one or two sentences. `downtime` is the longest time in which no
    pod answered, in microseconds. The most important of the `causes` comes first."""

    outcome: Outcome
    label: str
    summary: str
    downtime: Duration = 0
    causes: tuple[Cause, ...] = ()
    steps: tuple[Step, ...] = ()

    @property
    def severity(self) -> tuple[int, Duration]:
        return list(Outcome).index(self.outcome), self.downtime

    def exceeds(self, max_downtime: Duration = 0) -> bool:
        """Whether somebody has to act, or the workload was down for longer than this."""
        return self.outcome in (Outcome.BLOCKED, Outcome.STUCK) or self.downtime > max_downtime


def format_duration(duration: Duration) -> str:
    """Return a time such as "0.4 s", "52 s" or "5 min 55 s"."""
    if duration < seconds(1):
        return f"{max(duration / seconds(1), 0.1):.1f} s"
    amounts = divmod(round(duration / seconds(1)), 60)
    return " ".join(f"{amount} {unit}" for amount, unit in zip(amounts, ("min", "s"), strict=True) if amount)


def format_roughly(duration: Duration) -> str:
    """Like `format_duration`, but long times are rounded to minutes, so that they fit into a cell."""
    return format_duration(duration) if duration < minutes(2) else f"{round(duration / minutes(1))} min"


class Judge:
    """Makes the cell of one workload after a failure was played."""

    def __init__(self, monitor: Monitor, records: Records, failure: Failure, history: History) -> None:
        self.monitor, self.records, self.failure, self.history = monitor, records, failure, history
        self.workload = history.workload
        self.stranded = [
            key for key, pod in history.pods.items() if pod["spec"].get("nodeName") in monitor.lost
        ]
        self.waits = [
            change
            for since, change in history.unschedulable.values()
            if monitor.cluster.now - since >= LONG_WAIT
        ]

    def make_cell(self) -> Cell:
        history = self.history
        obstacles, exposure = self._list_obstacles(), list(self._list_exposure())
        if history.blocks_drain:
            return self._judge_block(obstacles, exposure)
        if history.is_whole:
            return self._judge_recovery([*exposure, *obstacles])
        return self._judge_standstill(obstacles or [Cause.NOT_CREATED], exposure)

    def review_stateful_set(self, cell: Cell) -> Cell:
        """Return the cell of a StatefulSet again, after its dead pods were released. It is stuck if even
        then they find no node. A lost volume does not count, because the other replicas have theirs."""
        if not self.waits or self._has_lost_volume():
            return cell
        label = cell.label.removesuffix(" remain")
        summary = (
            f"{self.workload.name} has only {label} pods, even after the node is marked as out of service."
        )
        causes = [*self._list_scheduling_causes(), Cause.STATEFUL]
        return self._build(Outcome.STUCK, f"stuck at {label}", summary, 0, causes, self._find_last_word())

    @property
    def _downtime(self) -> Duration:
        down = self.history.down
        return down.longest.length if down.since is None else self.monitor.cluster.now - down.since

    def _judge_block(self, obstacles: list[Cause], exposure: list[Cause]) -> Cell:
        workload = self.workload
        if len(workload.budgets) > 1:
            causes = [Cause.OVERLAPPING_BUDGETS]
        elif obstacles and get(workload.budgets[0] if workload.budgets else {}, "status.disruptionsAllowed"):
            causes = obstacles  # the budget only waits for a pod that cannot start
        else:
            causes = [Cause.BUDGET, *obstacles]
        causes += [Cause.ONE_REPLICA] if workload.replicas == 1 else exposure
        summary = f"A pod of {workload.name} cannot be evicted."
        return self._build(
            Outcome.BLOCKED, "blocks the drain", summary, self._downtime, causes, self.history.refusal
        )

    def _judge_standstill(self, obstacles: list[Cause], exposure: list[Cause]) -> Cell:
        history, name = self.history, self.workload.name
        pods = f"{history.working} of {history.wanted + self.workload.unplaced}"
        is_pinned_together = obstacles[0] == Cause.PINNED and self.workload.replicas > 1
        causes = [*exposure, *obstacles] if is_pinned_together else [*obstacles, *exposure]
        outcome = Outcome.STUCK
        if history.down.since is not None:
            label, summary = "stays down", f"{name} stays down until somebody acts."
        elif history.working >= history.wanted and history.failing.since is None:
            label, summary = "rollout is stuck", f"The old pods of {name} answer, but its rollout never ends."
        elif Cause.STATEFUL in causes and not exposure:
            outcome = Outcome.DEGRADED  # no manifest avoids this, so it is no finding while others answer
            label, summary = f"{pods} remain", f"{name} goes on with {pods} pods until somebody acts."
        else:
            label, summary = f"stuck at {pods}", f"{name} has only {pods} pods until somebody acts."
        return self._build(outcome, label, summary, self._downtime, causes, self._find_last_word())

    def _judge_recovery(self, causes: list[Cause]) -> Cell:
        history, name = self.history, self.workload.name
        outage, errors, shortage = history.down.longest, history.failing.longest, history.short.longest
        if outage.length:
            time, count = format_duration(outage.length), len(history.down.periods)
            summary = (
                f"{name} is down for {time}."
                if count == 1
                else f"{name} is down {count} times, for up to {time}."
            )
            return self._build(
                Outcome.DOWN,
                f"down {format_roughly(outage.length)}",
                summary,
                outage.length,
                causes,
                outage.end,
            )
        if not errors.length and not shortage.length:
            return Cell(Outcome.UNAFFECTED, "unaffected", f"{name} keeps all its pods.")
        pods = f"{history.fewest} of {self.workload.replicas}"
        label = f"{pods} for {format_roughly(shortage.length)}"
        sentences = (
            [f"{name} has {pods} pods for {format_duration(shortage.length)}."] if shortage.length else []
        )
        if errors.length:
            label = f"errors, {format_roughly(errors.length)}"
            sentences.insert(0, f"Some requests to {name} fail for {format_duration(errors.length)}.")
        usual = {"drain": Cause.EVICTION, "restart": Cause.ROLLOUT}.get(self.failure.kind, Cause.NODE_TIMEOUT)
        summary = " ".join(sentences)
        return self._build(Outcome.DEGRADED, label, summary, 0, [*causes, usual], shortage.end or errors.end)

    def _build(
        self, outcome: Outcome, label: str, summary: str, downtime: Duration, causes: list[Cause], number: int
    ) -> Cell:
        """Return a cell with the steps that led to the change `number`."""
        links = chain(self.records, number)
        deciding = [links[index] for index in reversed(find_deciding_links(self.records, links))]
        steps = tuple(
            Step(link["at"] - self.monitor.start, _credit_report(link["message"])) for link in deciding
        )
        return Cell(outcome, label, summary, downtime, tuple(dict.fromkeys(causes)), steps)

    def _list_exposure(self) -> Iterator[Cause]:
        """Yield why no pod was left, if that happened."""
        workload, kind = self.workload, self.failure.kind
        if not self._downtime or workload.kind == "Pod":
            return
        if kind == "restart" and (workload.kind == "Deployment" or workload.replicas > 1):
            yield Cause.STRATEGY
        elif workload.replicas == 1:
            yield Cause.ONE_REPLICA
        elif len(set(workload.nodes)) == 1:
            yield Cause.SAME_NODE
        elif kind == "drain":
            yield Cause.NO_BUDGET
        else:
            yield Cause.SAME_ZONE if {*workload.nodes} <= {*self.failure.machines} else Cause.PREEMPTED

    def _list_scheduling_causes(self) -> list[Cause]:
        """Return why pods found no node."""
        if not self.waits:
            return []
        plugins = {plugin for change in self.waits for _node, plugin, _reason in change.fact.refusals}
        causes = [cause for plugin, cause in PLUGIN_CAUSES.items() if plugin in plugins]
        if Cause.VOLUME in causes and self._has_lost_volume():
            return [Cause.VOLUME]
        return causes or [Cause.PINNED]

    def _list_obstacles(self) -> list[Cause]:
        """Return what kept pods from being replaced."""
        history, monitor, kind = self.history, self.monitor, self.workload.kind
        causes = self._list_scheduling_causes()
        if history.is_whole:
            return causes
        control_planes = monitor.cluster.spec.control_plane_names()
        if kind == "Pod":
            causes.append(Cause.NO_CONTROLLER)
        elif 2 * sum(name in monitor.lost for name in control_planes) >= len(control_planes):
            causes.append(Cause.NO_QUORUM)
        elif kind == "DaemonSet" and self.stranded:
            causes.append(Cause.PINNED)
        elif any(is_active(history.pods[key]) for key in self.stranded):
            causes.append(Cause.NOT_EVICTED)
        elif kind == "StatefulSet" and self.stranded:
            causes.append(Cause.STATEFUL)
        if self.workload.has_exclusive_claim and kind != "StatefulSet" and self._list_starting():
            causes.append(Cause.ATTACHED)
        return [Cause.VOLUME, *causes] if self._has_lost_volume() else causes

    def _list_starting(self) -> list[str]:
        """Return the pods that have a working node, and are still Pending."""
        return [
            key
            for key, pod in self.history.pods.items()
            if "nodeName" in pod["spec"] and key not in self.stranded and pod["status"]["phase"] == "Pending"
        ]

    def _has_lost_volume(self) -> bool:
        objects = self.monitor.objects
        nodes = [
            objects[f"nodes/{name}"]["metadata"]
            for name, machine in self.monitor.cluster.world.machines.items()
            if machine.role == "worker" and machine.power and f"nodes/{name}" in objects
        ]
        volumes = (
            objects.get(f"persistentvolumes/{get(claim, 'spec.volumeName')}")
            for claim in self.workload.claims
        )
        return bool(nodes) and any(
            not any(reaches(volume, node["name"], node.get("labels", {})) for node in nodes)
            for volume in filter(None, volumes)
        )

    def _find_last_word(self) -> int:
        """Return the change after which nothing helped the workload any more."""
        writes = [self.history.writes.get(key, 0) for key in self._list_starting() or self.stranded]
        numbers = [change.number for change in self.waits] or [*filter(None, writes)]
        return max(numbers or self.monitor.lost.values(), default=0)


def _credit_report(message: str) -> str:
    """The sentence of a command begins with "You", but the report gave it."""
    return f"The report {message.removeprefix('You ')}" if message.startswith("You ") else message
