"""A counterfactual check of causes: replay a tape of the swarm without the command that a chain names.

A *pod event* is a revision by which a pod was created, marked for deletion or removed. Its *command* is the
change at which its causal chain ends. The opening of the shop is a command too, but it is part of the spec
and not of the tape, so it is never left out.

A pod event *stands* without its command if the tape without that line has the same kind of event, for a pod
of the same owner, at the same instant. It is *near* if there is one within a second. The second test is much
stricter, because leaving out any line shifts other events by microseconds.
"""

from dataclasses import dataclass
from typing import Any

from k8sarch.cluster import transitions
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.commands import CommandError, parse_command
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.kernel.rng import Rng
from k8sarch.cluster.tape import Tape
from k8sarch.explain.causes import Records, chain
from k8sarch.explain.script import PLACEHOLDER
from k8sarch.explain.view import ClusterView
from tests.support.swarm import RECOVERY, STORM, Storm, spec_of

NEAR = seconds(1)
EVENTS_A_SLICE = 20_000


@dataclass(frozen=True, slots=True)
class PodEvent:
    """One creation or deletion of a pod. `kind`: created, marked or removed. `line`: the place of its command
    on the tape; -1 for the opening of the shop, -2 when its chain ends elsewhere."""

    seed: int
    number: int
    at: int
    kind: str
    owner: str
    pod: str
    line: int
    end: str


def kind_of(change: Change) -> str:
    """What a change does to a pod: created, marked, removed, or nothing that counts here."""
    fact: Any = change.fact
    if type(fact).__name__ != "ObjectStored" or fact.resource != "pods":
        return ""
    if fact.verb != "updated":
        return "created" if fact.verb == "created" else "removed"
    return "marked" if fact.find(transitions.MarkedForDeletion) else ""


def owner_of(change: Change) -> str:
    """The owner of a pod, or the pod itself when it has none."""
    fact: Any = change.fact
    owners = fact.document["metadata"].get("ownerReferences") or ()
    return f"{fact.namespace}/{owners[0]['name'] if owners else fact.name}"


def run_collecting(cluster: Cluster, changes: dict[int, Change], until: int) -> None:
    """Run to `until` and keep every change, more than a journal does."""
    happened = EVENTS_A_SLICE
    while happened == EVENTS_A_SLICE:
        happened = cluster.run(until, events_max=EVENTS_A_SLICE)
        changes.update((change.number, change) for change in cluster.take_changes())


def storm_of(
    seed: int, storm: int = STORM, recovery: int = RECOVERY
) -> tuple[Tape, dict[int, Change], dict[int, int]]:
    """The swarm's tape of a seed, all its changes, and the place on the tape of each command's change.

    As the swarm plays it, but without its checks and its final clean-up.
    """
    rng = Rng(seed, "storm")
    spec = spec_of(rng, seed)
    cluster, tape = Cluster(spec), Tape(spec)
    view, generator = ClusterView(cluster), Storm(rng, spec)
    changes: dict[int, Change] = {}
    places: dict[int, int] = {}

    def give(line: str) -> str:
        nonlocal tape
        try:
            line = PLACEHOLDER.sub(lambda match: view.word(match[1]), line)
            places[cluster.execute(parse_command(line))] = len(tape.lines)
        except (CommandError, LookupError):
            return ""
        tape = tape.with_line(cluster.now, line)
        return line

    at = seconds(20) + rng.below(seconds(20))
    while at < storm:
        run_collecting(cluster, changes, at)
        line = give(generator.next())
        if line.startswith("fault "):
            generator.active_faults.append(line.removeprefix("fault "))
        at += generator.pause()
    run_collecting(cluster, changes, storm)
    for fault in generator.active_faults:
        give("heal " + fault)
    run_collecting(cluster, changes, cluster.now + recovery)
    return tape, changes, places


def pod_events_of(seed: int, changes: dict[int, Change], places: dict[int, int]) -> list[PodEvent]:
    """Return all pod events of a run, each with the command that its chain names."""
    records = Records(changes)
    found = []
    for change in changes.values():
        fact: Any = change.fact
        kind = kind_of(change)
        if kind:
            end = chain(records, change.number, most=1_000)[-1]
            last = changes[end["number"]]
            opened = end["fact"] == "CommandGiven" and last.number not in places
            line = places.get(last.number, -1 if opened else -2)
            pod, message = f"{fact.namespace}/{fact.name}", last.fact.describe()
            found.append(PodEvent(seed, change.number, change.at, kind, owner_of(change), pod, line, message))
    return found


def played_without(tape: Tape, line: int, until: int) -> list[tuple[str, str, int]]:
    """What befalls pods when the tape is played without one of its lines: (kind, owner, at), up to `until`.

    A command that cannot be given any more is left out too.
    """
    cluster, changes = Cluster(tape.spec), {}
    for index, (at, text) in enumerate(tape.lines):
        if at > until:
            break
        if index != line:
            run_collecting(cluster, changes, at)
            try:
                cluster.execute(parse_command(text))
            except CommandError:
                continue
    run_collecting(cluster, changes, until)
    return [(kind, owner_of(change), change.at) for change in changes.values() if (kind := kind_of(change))]


def outcome(event: PodEvent, tape: Tape, line: int) -> tuple[bool, bool]:
    """Whether it happens all the same without a line of its tape: at the very instant, and within a
    second."""
    others = played_without(tape, line, event.at + NEAR)
    instants = [at for kind, owner, at in others if (kind, owner) == (event.kind, event.owner)]
    return event.at in instants, any(abs(at - event.at) <= NEAR for at in instants)


def draw_sample(events: list[PodEvent], count: int, seed: int = 1) -> list[PodEvent]:
    """So many of those that name a line, without repetition."""
    rng, left, found = Rng(seed, "counterfactual"), [each for each in events if each.line >= 0], []
    while left and len(found) < count:
        found.append(left.pop(rng.below(len(left))))
    return found


def another_line(event: PodEvent, tape: Tape) -> int | None:
    """A line before the event that its chain does not name, for comparison; None when there is none."""
    others = [index for index, (at, _) in enumerate(tape.lines) if at < event.at and index != event.line]
    return Rng(event.number, "another line").pick(others) if others else None
