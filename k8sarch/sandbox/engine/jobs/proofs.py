"""Plays several ways through an exercise in the background, with the limits of every replay."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field

from k8sarch.cluster import Change, ClusterSpec, Tape, TerminalPrinted, minutes
from k8sarch.sandbox.checks.exercises import Assessment, Copy, Criteria, Steps, Value
from k8sarch.sandbox.engine.jobs.replays import Play, plays
from k8sarch.sandbox.timeline.snapshot_file import self_disposing

COMMAND_TIMEOUT = minutes(10)


class Unfinished(Exception):
    """The cluster refused a command, or needed too much computing. Trying again does not help."""


@dataclass(frozen=True, slots=True)
class Way:
    """How a list of commands ended. `printed`: (command, output) of the setup, these and the probes."""

    assessment: Assessment
    printed: tuple[tuple[str, str], ...]


@dataclass(eq=False, kw_only=True)
class Examination(Play):
    """Replays a tape, and then takes the steps of `examine` in the cluster."""

    examine: Callable[[Copy], Iterator[None]]
    history: list[Change] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.see = self.history.append

    async def go_on(self) -> None:
        self.step(self.absorb)
        copy = self.step(Copy.of, self.running_cluster, self.projection, self.history)
        self_disposing(copy.cluster)
        await self.take_all(self.examine(copy))

    async def then(self, _play: Play) -> None:
        self.history.clear()


async def examine(tape: Tape, until: int, owner: str, steps: Callable[[Copy], Steps[Value]]) -> Value:
    """Return the result of `steps` in the cluster of a tape. Raises Unfinished, and CannotPlay while the
    server is busy or `owner` has another replay."""
    found: list[Value] = []

    def taking(copy: Copy) -> Iterator[None]:
        found.append((yield from steps(copy)))

    play = Examination(tape, until, owner, examine=taking)
    plays.begin(play, play.then)
    await plays.wait(play, patience=None)
    if not found:
        raise Unfinished(play.refusal)
    return found.pop()


async def play_ways(
    spec: ClusterSpec, criteria: Criteria, ways: Mapping[str, tuple[str, ...]], owner: str
) -> dict[str, Way]:
    """Judge each list of commands in its own copy of a new cluster. Raises like `examine`."""

    def playing(start: Copy) -> Steps[dict[str, Way]]:
        found, setup = {}, [change.fact for change in start.evidence.of(TerminalPrinted)]
        for name, lines in ways.items():
            copy = Copy.of(start.cluster, start.projection, start.evidence.changes)
            self_disposing(copy.cluster)
            for line in lines:
                yield from copy.give(line, COMMAND_TIMEOUT)
            assessment = yield from copy.assess(criteria)
            found[name] = Way(assessment, tuple((fact.line, fact.text) for fact in setup + copy.printed))
        return found

    return await examine(Tape(spec), spec.arrival, owner, playing)
