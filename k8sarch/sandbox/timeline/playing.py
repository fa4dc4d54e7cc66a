"""Plays a tape: carries out the recorded commands at their recorded instants."""

import time
from collections.abc import Iterator

from k8sarch.cluster import Cluster, Command, CommandError, parse_command
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.timeline.branches import Branch
from k8sarch.sandbox.watchdog import StepFailed, watchdog

# Events of the cluster between two checks of the real clock. Most take less than 0.1 ms, but a long list that
# kubectl prints takes 100 ms, and many can be due at the same instant.
EVENTS_PER_CHECK = 4


def execute_saved(cluster: Cluster, branch: Branch, command: Command | str) -> int:
    """Execute the next command of a tape, or its line, and return the number of its change.

    It is too late to refuse a saved command. So a CommandError becomes StepFailed, which has it undone.
    """
    watchdog.moved(branch.letter, cluster.command_count + 1, cluster.now)
    try:
        return cluster.execute(parse_command(command) if isinstance(command, str) else command)
    except CommandError as error:
        raise StepFailed(watchdog.place) from error


def play(cluster: Cluster, branch: Branch, until: int, events_max: int) -> bool:
    """Run towards the instant `until` for at most `events_max` events, or up to the next recorded command.
    Returns whether everything up to `until` has happened. Raises StepFailed if a command is refused."""
    lines = branch.tape.lines
    watchdog.moved(branch.letter, cluster.command_count, cluster.now)
    if cluster.command_count < len(lines) and lines[cluster.command_count][0] <= until:
        at, line = lines[cluster.command_count]
        if cluster.run(at, events_max) < events_max:
            execute_saved(cluster, branch, line)
        return False
    return cluster.run(until, events_max) < events_max


def play_slice(cluster: Cluster, branch: Branch, until: int, deadline: float) -> bool:
    """Play towards `until` up to the deadline, and return whether it has arrived. It always plays some
    events, so that it makes progress however slow the machine is."""
    while not play(cluster, branch, until, EVENTS_PER_CHECK):
        if time.perf_counter() >= deadline:
            return False
    return True


def play_through(cluster: Cluster, projection: Projection, branch: Branch, until: int) -> None:
    """Play up to `until` without pauses."""
    for _ in play_in_steps(cluster, projection, branch, until, 4_000):
        pass


def play_in_steps(
    cluster: Cluster, projection: Projection, branch: Branch, until: int, events: int = 4 * EVENTS_PER_CHECK
) -> Iterator[None]:
    """Play up to `until` and yield after every `events` events, usually within a millisecond."""
    has_arrived = False
    while not has_arrived:
        has_arrived = play(cluster, branch, until, events)
        for change in cluster.take_changes():  # in between, so that the journal never overflows
            projection.fold(change)
        yield
