"""Where sandboxes are in their history, and what they show there."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.utils.translation import gettext as _

from k8sarch.cluster import ByInstructor, CommandError, Tape, parse_command, parse_spec
from k8sarch.sandbox.engine.core.frames import summarize_sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import moments, store


@dataclass(frozen=True, slots=True)
class Position:
    """A point in the history of a sandbox: the attempt, the letter of the branch, and the instant
    (microseconds)."""

    attempt: int
    branch: str
    at: int


def load_record(sandbox_id: UUID) -> SandboxRecord | None:
    return SandboxRecord.objects.filter(id=sandbox_id).first()


def load_position(sandbox_id: UUID) -> Position | None:
    """Return the current position of a sandbox, whether or not it is in memory; None if it does not exist."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is not None:
        return Position(sandbox.attempt, sandbox.branch.letter, sandbox.now)
    record = load_record(sandbox_id)
    if record is None:
        return None
    return Position(record.attempt, record.branch, record.position or parse_spec(record.spec).arrival)


def load_tape(sandbox: UUID, position: Position) -> Tape:
    """Return the tape of a sandbox up to a position. Raises RequestError if it was deleted."""
    tape = store.load_tape(sandbox, position.attempt, position.branch)
    if tape is None:
        raise RequestError(_("This cluster no longer exists."))
    return tape.cut(position.at)


def load_summaries(owners: list[str]) -> dict[str, dict[str, Any]]:
    """Map each owner to a summary of the cluster they used last: {sandbox_id, name, lesson, alive, is_open,
    attempt, branch, control_planes, workers, success, ready, desired, at}. `is_open` says whether a page
    shows it. This reads only the database, which has the position; `add_live_state` adds the rest."""
    summaries = {}
    for owner, record in store.load_latest_sandboxes(owners).items():
        summaries[owner] = {
            "sandbox_id": record.id,
            "name": record.name,
            "lesson": record.lesson,
            "alive": False,
            "is_open": False,
            "attempt": record.attempt,
            "branch": record.branch,
            "control_planes": [],
            "workers": [],
            "success": None,
            "ready": 0,
            "desired": 0,
            "at": record.position,
        }
    return summaries


async def add_live_state(saved: dict[str, dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return a copy of the result of `load_summaries` with the current state of the clusters that are in
    memory."""
    summaries = dict(saved)
    for owner, summary in saved.items():
        if (sandbox := host.worker.sandboxes.get(summary["sandbox_id"])) is not None:
            summaries[owner] = {**summary, "alive": True, **summarize_sandbox(sandbox)}
    return summaries


def list_instructor_commands(owners: Sequence[str]) -> dict[str, list[Position]]:
    """Map each sandbox ID, as text, to the positions at which instructors changed something, oldest first.
    Covers the lesson sandboxes of these people."""
    lines = TapeLine.objects.filter(
        branch__sandbox__owner__in=list(owners),
        branch__sandbox__kind=SandboxRecord.LESSON,
        line__startswith=f"{ByInstructor.verb} ",
    ).order_by("at", "index")
    by_sandbox: dict[str, dict[Position, None]] = {}
    for sandbox_id, attempt, letter, at, line in lines.values_list(
        "branch__sandbox", "branch__attempt", "branch__letter", "at", "line"
    ):
        if not is_read_only(line):
            by_sandbox.setdefault(str(sandbox_id), {})[Position(attempt, letter, at)] = None
    return {sandbox_id: list(positions) for sandbox_id, positions in by_sandbox.items()}


def describe_command(line: str) -> str:
    """Describe a command on a tape without its subject, for example "cut the power of worker-2"."""
    try:
        return (
            parse_command(line)
            .describe()
            .removeprefix("You ")
            .removeprefix("The instructor ")
            .removesuffix(".")
        )
    except CommandError:
        return line


def is_moment(token: str) -> bool:
    """Whether a shared moment with this token in its link exists."""
    return moments.find_by_token(token) is not None
