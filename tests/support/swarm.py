"""The swarm: random clusters under random faults, with all invariants checked as they run.

A run also counts rare events, and can create and delete workloads of all kinds (see `workloads.py`). It
depends only on its seed, and the tape that a failure prints reproduces it.
"""

import gc
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass, field
from multiprocessing import get_context
from os import cpu_count

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.commands import CommandError, parse_command
from k8sarch.cluster.kernel.clock import format_instant, minutes, ms, seconds
from k8sarch.cluster.kernel.impairments import SENTENCES
from k8sarch.cluster.kernel.rng import Rng
from k8sarch.cluster.spec import ClusterSpec
from k8sarch.cluster.tape import Tape
from k8sarch.explain.script import PLACEHOLDER
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from tests.support.invariants.availability import DEPLOYED_WITHIN, SETTLED_WITHIN
from tests.support.invariants.cluster import Invariants
from tests.support.workloads import WorkloadGenerator

STORM = minutes(15)
RECOVERY = minutes(6)  # after the last fault is healed, everything must be as it should be
LEADER_WITHIN = seconds(10)  # after the last fault is healed, etcd has a leader again
IMPAIRMENTS_END = seconds(30)  # before the end of a storm, so that the last retransmission has arrived
TIDY_AGAIN = seconds(40)
STEP_LEAST, STEP_MOST = ms(200), seconds(45)
# The percentage of storms whose faults are rare enough for a node's grace period and tolerations to end.
PATIENT = 70
PATIENT_MOST = seconds(240)
WITHOUT_KUBELETS = 25  # the percentage of storms with impairments in which all kubelets stop for a while
EVICTION_WITHIN = seconds(400)  # of silence, of taints, of tolerations
PROCESSES = {
    "control-plane": ("etcd", "api-server", "scheduler", "controller-manager"),
    "worker": ("kubelet", "runtime", "kube-proxy"),
}
EVENTS_MAX = 2_000_000  # ten times what a run needs


@dataclass
class Run:
    """The result of one seed."""

    seed: int
    tape: Tape
    violations: list[str] = field(default_factory=list)
    ledger: Counter = field(default_factory=Counter)
    digest: str = ""

    def report(self) -> str:
        """The failure, and the tape that plays it again."""
        return "\n".join([f"seed {self.seed}:", *self.violations[:12], self.tape.text()])


def start_pool(processes_max: int) -> ProcessPoolExecutor:
    """Return a pool to play seeds in. Its processes tune the garbage collector as the server does."""
    processes = min(cpu_count() or 1, processes_max)
    return ProcessPoolExecutor(
        processes, get_context("spawn"), initializer=gc.set_threshold, initargs=GC_THRESHOLDS
    )


def spec_of(rng: Rng, seed: int) -> ClusterSpec:
    """Mostly three control planes; two to five workers."""
    control_planes = rng.pick((1, 3, 3, 3, 5))
    workers = 2 + rng.below(4)
    return ClusterSpec(
        control_planes=control_planes,
        workers=workers,
        zones=1 + rng.below(min(3, workers)),
        seed=seed,
        app="shop",
        rate=1,
    )


class Storm:
    """Draws the next command: a fault, its healing, or something that a person would type."""

    def __init__(self, rng: Rng, spec: ClusterSpec) -> None:
        self.rng = rng
        self.control_planes = spec.control_plane_names()
        self.workers = spec.worker_names()
        self.active_faults: list[str] = []
        self.deployments: list[str] = []  # Deployments that come and go
        self.count = 0
        self.planned: list[str] = []  # what comes next, without a draw
        self.is_long = False  # whether now nothing is done for long
        self.step_most = PATIENT_MOST if rng.below(100) < PATIENT else STEP_MOST
        self.share_of_control_plane = rng.pick((0, 50, 60, 80))

    def pause(self) -> int:
        """How long until the next command."""
        rng = self.rng
        if self.planned:
            return STEP_LEAST
        if self.is_long:
            self.is_long = False
            return EVICTION_WITHIN
        return STEP_LEAST + rng.below(rng.pick((seconds(3), STEP_MOST, self.step_most)))

    def next(self) -> str:
        """One line of the command language."""
        rng = self.rng
        if self.planned:
            return self.planned.pop(0)
        if not self.count:
            return self.create_deployment()
        self.is_long = not self.active_faults and rng.below(100) < 6
        if self.is_long:
            return f"fault {rng.pick(('power_off', 'isolate'))} machine={rng.pick(self.workers)}"
        if self.control_planes[1:] and rng.below(100) < 4:
            # What a slow leader sends just before it is cut off never arrives: its followers will put others
            # in its place.
            self.planned = ["fault isolate machine={etcd-leader}"]
            return "fault slow_link machine={etcd-leader}"
        if self.active_faults and rng.below(100) < 20 + 20 * len(self.active_faults):
            return "heal " + self.active_faults.pop(rng.below(len(self.active_faults)))
        if rng.below(100) < 30:
            return self.kubectl_command()
        return "fault " + self.fault()

    def fault(self) -> str:
        """A fault of a machine, of the control plane or of a worker."""
        rng = self.rng
        if self.control_planes[1:] and rng.below(100) < 10:
            return f"{rng.pick(('power_off', 'isolate'))} machine={{etcd-leader}}"
        machine = rng.pick(
            self.control_planes if rng.below(100) < self.share_of_control_plane else self.workers
        )
        name = rng.pick(
            (
                "power_off",
                "power_off",
                "isolate",
                "isolate",
                "kill_process",
                "kill_process",
                "freeze",
                "slow_link",
            )
        )
        if name in ("kill_process", "freeze"):
            process = rng.pick(PROCESSES["control-plane" if machine.startswith("cp-") else "worker"])
            return f"{name} machine={machine} process={process}"
        return f"{name} machine={machine}"

    def kubectl_command(self) -> str:
        """Draw an everyday kubectl command."""
        rng = self.rng
        app = rng.pick(("web", "api", "db"))
        match rng.below(10):
            case 0 | 1:
                return f"kubectl scale deployment {app} --replicas={rng.pick((0, 1, 2, 3, 4, 5, 12))} -n shop"
            case 2:
                return f"kubectl rollout restart deployment {app} -n shop"
            case 3:
                return f"kubectl delete pods -l app={app} -n shop"
            case 4:
                return f"kubectl drain {rng.pick(self.workers)} --ignore-daemonsets"
            case 5:
                return f"kubectl {rng.pick(('cordon', 'uncordon'))} {rng.pick(self.workers)}"
            case 6 | 7 | 8 if self.deployments:
                cascade = rng.pick(("background", "foreground"))
                return f"kubectl delete deployment {self.deployments.pop(0)} --cascade={cascade}"
            case _:
                return self.create_deployment()

    def create_deployment(self) -> str:
        self.count += 1
        self.deployments.append(f"guest-{self.count}")
        return (
            f"kubectl create deployment guest-{self.count} --image=nginx --replicas={1 + self.rng.below(3)}"
        )


def impairments(rng: Rng, spec: ClusterSpec, storm: int) -> list[tuple[int, str]]:
    """Draw the faults with which a machine keeps running, and their healing, in the order of their instants.
    They have their own stream, so that a storm has the same other faults without them."""
    nodes = (*spec.control_plane_names(), *spec.worker_names())
    lines = []

    def add(*faults: str) -> None:
        begins = seconds(20) + rng.below(storm)
        # The back-off of an etcd that crashed can last as long again as the fault.
        ends = begins + min(rng.below(PATIENT_MOST), (storm - IMPAIRMENTS_END - begins) // 2)
        for fault in faults if begins < ends else ():
            lines.extend([(begins, f"fault {fault}"), (ends, f"heal {fault}")])

    for name in SENTENCES:
        add(f"{name} machine={rng.pick(nodes)}")
    machine, process = rng.pick(spec.control_plane_names()), rng.pick(PROCESSES["worker"])
    add(f"{rng.pick(('kill_process', 'freeze'))} machine={machine} process={process}")
    if rng.below(100) < WITHOUT_KUBELETS:
        add(*(f"kill_process machine={node} process=kubelet" for node in nodes))
    for role, machines in (("control-plane", spec.control_plane_names()), ("worker", spec.worker_names())):
        add(f"crash_process machine={rng.pick(machines)} process={rng.pick(PROCESSES[role])}")
    return sorted(lines)


def run(
    seed: int,
    storm: int = STORM,
    recovery: int = RECOVERY,
    kinds: tuple[str, ...] = (),
    stride: int = 1,
    impairs: bool = False,
    ends_with_fault: bool = False,
) -> Run:
    """Play one seed: `storm` microseconds of it, then `recovery`. Stops at the first violation. `kinds`: the
    workloads that run besides the shop. `stride`: the number of events between two checks of the whole
    cluster; every change and every message is checked in any case. `impairs`: see `impairments`.
    `ends_with_fault`: see `Player.endure`."""
    rng = Rng(seed, "storm")
    spec = spec_of(rng, seed)
    cluster = Cluster(spec)
    result = Run(seed, Tape(spec))
    player = Player(cluster, Invariants(cluster), result, stride)
    generator = Storm(rng, spec)
    workloads = WorkloadGenerator(Rng(seed, "guests"), kinds)
    at = seconds(20) + rng.below(seconds(20))
    workload_at = seconds(15) if kinds else storm
    planned = impairments(Rng(seed, "impairments"), spec, storm) if impairs else []
    planned.append((storm, ""))
    while (due := min(at, workload_at, planned[0][0])) < storm and player.advance(due):
        if planned[0][0] == due:
            player.give(planned.pop(0)[1])
            continue
        if workload_at < at:
            player.give(workloads.next())
            workload_at += workloads.pause()
            continue
        line = player.give(generator.next())
        if line.startswith("fault "):
            generator.active_faults.append(line.removeprefix("fault "))
        at += generator.pause()
    if player.advance(storm):
        for fault in generator.active_faults:
            player.give("heal " + fault)
        player.recover(recovery, workloads.completion())
    if ends_with_fault and spec.control_planes > 1:
        generator.share_of_control_plane = 100
        player.endure(generator.fault(), generator.create_deployment())
    result.ledger["availability checked"] = player.invariants.known.availability.checks
    result.digest = cluster.digest
    return result


class Player:
    """Runs one cluster and checks its invariants."""

    def __init__(self, cluster: Cluster, invariants: Invariants, result: Run, stride: int = 1) -> None:
        self.cluster = cluster
        self.stride = stride
        self.invariants = invariants
        self.result = result
        self.events = 0

    def give(self, line: str) -> str:
        """Carry out a line, with its placeholders filled in, and put it on the tape; returns what was done,
        or nothing."""
        try:
            line = PLACEHOLDER.sub(lambda match: self.invariants.known.view.word(match[1]), line)
            self.cluster.execute(parse_command(line))
        except (CommandError, LookupError):
            return ""
        self.result.tape = self.result.tape.with_line(self.cluster.now, line)
        return line

    def advance(self, until: int) -> bool:
        """Let time pass, checking the invariants; False from the first violation on."""
        cluster, invariants, result = self.cluster, self.invariants, self.result
        happened = self.stride
        while happened == self.stride and not result.violations:
            try:
                happened = cluster.run(until, events_max=self.stride)
                found = invariants.after_event()
                for change in cluster.take_changes():
                    note(result.ledger, change.fact)
                    found += invariants.after_change(change)
            except AssertionError as error:  # the engine's own invariants
                found = [f"assertion: {error}"]
            except Exception as error:  # noqa: BLE001 - a search continues, and reports the tape
                found = [f"crash: {error!r}"]
            self.events += happened
            if self.events > EVENTS_MAX:
                found.append(f"no end: {EVENTS_MAX} events happened")
            result.violations += [f"at {format_instant(cluster.now)}: {violation}" for violation in found]
        return not result.violations

    def endure(self, fault: str, deployment: str) -> None:
        """Inject one fault, wait for SETTLED_WITHIN, and create a Deployment. A storm seldom has such a
        long pause."""
        self.give(f"fault {fault}")
        if self.advance(self.cluster.now + SETTLED_WITHIN):
            self.give(deployment)
            self.advance(self.cluster.now + 2 * DEPLOYED_WITHIN)

    def recover(self, recovery: int, completion: list[str]) -> None:
        """All faults are healed: soon there is a leader, and after a while everything is as it should be.
        `completion`: the commands that let the workloads settle."""
        begun = self.cluster.now
        if self.advance(begun + LEADER_WITHIN) and self.invariants.leader() is None:
            self.result.violations.append(
                f"at {format_instant(self.cluster.now)}: "
                "10 s after the last fault was healed nobody leads etcd"
            )
        # Restore the workloads. The first round can fail because no API server is ready. Replacing a deleted
        # claim then takes two more rounds, for which only a long run has time.
        for _ in range(3 if recovery > RECOVERY else 2):
            for worker in self.cluster.spec.worker_names():
                self.give(f"kubectl uncordon {worker}")
            for app in ("web", "api", "db"):
                self.give(f"kubectl scale deployment {app} --replicas=2 -n shop")
            for line in completion:
                self.give(line)
            self.advance(self.cluster.now + TIDY_AGAIN)
        if self.advance(begun + recovery):
            self.result.violations += [
                f"at rest ({format_instant(self.cluster.now)}): {violation}"
                for violation in self.invariants.at_rest()
            ]


def note(ledger: Counter, fact) -> None:
    """Count a change, and the rare things that its name alone does not tell."""
    name = type(fact).__name__
    ledger[name] += 1
    if name == "PlanMade":
        ledger[f"{fact.controller} acted"] += 1
    match name:
        case "LeaderSteppedDown" if not fact.later_term:
            ledger["quorum lost"] += 1
        case "RequestTimedOut" if fact.write:
            ledger["write refused"] += 1
        case "RoutineRefused" | "RequestRefused" if fact.reason == "Conflict":
            ledger["conflict"] += 1
        case "Relisted" if fact.why != "it had never seen any":
            ledger["relisted"] += 1
        case "PlanMade" if fact.controller == "taint-eviction":
            ledger["evicted"] += 1
        case "PlanMade" if fact.controller == "garbage-collector":
            ledger["collected"] += 1
        case "ContainerStarted" if fact.attempt:
            ledger["container restarted"] += 1
        case "ObjectStored" if fact.resource == "pods" and fact.verb == "created":
            ledger["pod created"] += 1
