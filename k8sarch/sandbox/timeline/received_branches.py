"""Adds a fork that was made in a copy to the branches of a sandbox: finds its parent and where it forks.
Pure functions."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from k8sarch.cluster import Tape
from k8sarch.sandbox.limits import PAUSED_READ_TIMEOUT
from k8sarch.sandbox.timeline.branches import Branch, Snapshots

Lines = tuple[tuple[int, str], ...]


@dataclass(frozen=True, slots=True)
class Fork:
    """What was done in a copy of a sandbox: all commands of its history, the instant `at` (microseconds) at
    which the copy began, and the end of its history. `digest` and `bands` are optional."""

    lines: Lines
    at: int
    end: int
    digest: str = ""
    bands: dict[str, Any] = field(default_factory=dict)


def shared(one: Lines, other: Lines) -> int:
    """Count the commands at the start that two histories have in common."""
    count = 0
    for mine, theirs in zip(one, other, strict=False):
        if mine != theirs:
            break
        count += 1
    return count


def parent_of(branches: Iterable[Branch], fork: Fork, letter: str) -> Branch:
    """Return the branch that has most in common with the fork; of equals the one with that letter, then the
    oldest."""
    return max(
        branches,
        key=lambda branch: (
            shared(branch.tape.lines, fork.lines),
            branch.letter == letter,
            -ord(branch.letter),
        ),
    )


def has_new_commands(branches: Iterable[Branch], fork: Fork) -> bool:
    """Whether the fork has commands that no branch has."""
    return all(shared(branch.tape.lines, fork.lines) < len(fork.lines) for branch in branches)


def shown_first(fork: Fork, at: int) -> int:
    """Return the instant at which a fork that begins at the instant `at` is opened: after the commands that
    were given there while the clock was paused. Each of them can move the clock until it is answered."""
    for given, _line in fork.lines:
        if at < given <= at + PAUSED_READ_TIMEOUT:
            at = given
    return at


def as_branch(parent: Branch, fork: Fork, letter: str) -> Branch:
    """Return the fork as a new branch with that letter beside `parent`. They share their common commands, and
    the snapshots up to the first difference."""
    own_from = shared(parent.tape.lines, fork.lines)
    assert own_from < len(fork.lines), "a fork without commands of its own needs no branch"
    differs = min(
        at
        for at, _line in (*fork.lines[own_from : own_from + 1], *parent.tape.lines[own_from : own_from + 1])
    )
    last_shared = fork.lines[own_from - 1][0] if own_from else 0
    return Branch(
        letter=letter,
        tape=Tape(parent.tape.spec, fork.lines, parent.tape.release),
        parent=parent.letter,
        forked_at=max(last_shared, min(fork.at, differs)),
        own_from=own_from,
        end=max(fork.end, fork.lines[-1][0]),
        bands=fork.bands,
        digest=fork.digest,
        is_sent=True,
        snapshots=Snapshots(tuple(snapshot for snapshot in parent.snapshots.kept if snapshot.at < differs)),
    )
