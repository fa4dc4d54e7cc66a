"""Finds the waits of a recovery by following the recorded causes forwards from its commands.

A change inherits the path of its latest cause. If the change ends a wait, its path is one step longer.
"""

from itertools import pairwise
from typing import NamedTuple

from k8sarch.cluster import (
    Change,
    ObjectStored,
    RequestAnswered,
    RequestFailed,
    machine_of,
    seconds,
    spoken_name,
)
from k8sarch.explain import events
from k8sarch.sandbox.protocol.rows import EndingWait, Tables

PATHS_MAX = 4_000  # changes whose path is remembered
STEPS_MAX = 12  # of one path; a program that fails again and again would never end it
WAIT_MIN = seconds(1)  # a shorter one is not told
WAITS_SHOWN = 5


class Step(NamedTuple):
    """The end of a wait, and the words that follow its duration. The first step of a path has none."""

    at: int
    text: str = ""


Path = tuple[Step, ...]


class Waits:
    """The paths from the commands of one story to their consequences."""

    def __init__(self) -> None:
        self.paths: dict[int, Path] = {}  # by the number of a change
        self.latest: Path = ()  # the one whose last wait ended last
        self.recovery: Path = ()  # to the last pod that became ready
        self.restarts: set[str] = set()  # the addresses of processes that were crashed and do not run yet

    def begin(self, change: Change, path: Path) -> None:
        """Follow the consequences of a command, which `path` leads to."""
        self.paths[change.number] = path

    def follow(self, change: Change, tables: Tables) -> Path:
        """Return the path to a change, which is empty unless a command of the story caused it."""
        paths = [self.paths[cause] for cause in change.because if cause in self.paths]
        if not paths or isinstance(change.fact, RequestAnswered | RequestFailed):
            return ()
        path = max(paths, key=lambda candidate: candidate[-1].at)
        if len(path) < STEPS_MAX and (text := self._describe_wait(change, tables, path[0].at)):
            path = self.latest = (*path, Step(change.at, text))
            if events.POD_READY.matches(change):
                self.recovery = path
        self.paths[change.number] = path
        if len(self.paths) > PATHS_MAX:
            del self.paths[next(iter(self.paths))]
        return path

    def _describe_wait(self, change: Change, tables: Tables, since: int) -> str:
        """Return the words for the wait that a change ends, or "". Its path began at the instant `since`."""
        if isinstance(change.fact, ObjectStored):
            return _describe_write(change, change.fact, tables, since)
        if events.MEMORY_SHORT.matches(change):
            return f"until the kubelet of {change.fact.node} saw that memory was short"
        if events.DISK_SHORT.matches(change):
            return f"until the kubelet of {change.fact.node} saw that its disk was full"
        if events.LEADER_ELECTED.matches(change):
            return f"until etcd elected {machine_of(change.fact.member)} as its leader"
        if events.LEASE_TAKEN.matches(change):
            machine, _, program = change.fact.leader.partition("/")
            return f"until the {program} on {machine} got the Lease"
        if events.PROCESS_STARTED.matches(change):
            address = f"{change.fact.machine}/{change.fact.process}"
            if address in self.restarts:
                self.restarts.remove(address)
                return f"until {spoken_name(change.fact.process)} was restarted"
        return ""


def _describe_write(change: Change, write: ObjectStored, tables: Tables, since: int) -> str:
    if events.NODE_UNKNOWN.matches(change):
        return f"until the cluster noticed that {write.name} was silent"
    if events.NODE_READY.matches(change):
        return f"until {write.name} was Ready again"
    if write.resource == "nodes" and tables["nodes"].get(write.name, {}).get("since") == change.at:
        return f"until {write.name} reported that it was not ready"
    if events.NODE_TAINTED.matches(change):
        return f"until {write.name} was tainted"
    if events.DISK_DETACHED.matches(change):
        return f"until a disk was detached from {write.node_name}"
    pod = tables["pods"].get(write.key) if write.resource == "pods" else None
    if pod is None:
        return ""
    if events.POD_READY.matches(change):
        is_new = pod["created"] >= since
        return (
            f"until a new pod of {pod['app']} was ready" if is_new else f"until {pod['app']} was ready again"
        )
    is_node_lost = tables["nodes"].get(pod["node"], {}).get("ready", "True") != "True"
    if events.POD_MARKED.matches(change) and is_node_lost:
        return f"of waiting in case {pod['node']} came back"
    return ""


def list_waits(path: Path) -> list[EndingWait]:
    """Return the longest waits of a path, in their order."""
    waits: list[EndingWait] = [
        {"duration": step.at - before.at, "text": step.text}
        for before, step in pairwise(path)
        if step.at - before.at >= WAIT_MIN
    ]
    longest = sorted(waits, key=lambda wait: -wait["duration"])[:WAITS_SHOWN]
    return [wait for wait in waits if wait in longest]
