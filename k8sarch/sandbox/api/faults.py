"""Faults that happen in many sandboxes at the same instant of cluster time."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async

from k8sarch.cluster import ByInstructor
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.actions import scheduled_faults, undo
from k8sarch.sandbox.engine.actions.scheduled_faults import Outcome
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.projection.commands import is_impersonal
from k8sarch.sandbox.projection.recovery import affected_nodes
from k8sarch.sandbox.projection.turning_points import Named
from k8sarch.sandbox.storage import fault_rows
from k8sarch.sandbox.storage.scheduled_fault import ScheduledFault


async def reserve_instant(sandbox_ids: list[UUID], at: int | None = None, *, leaves_out: bool = False) -> int:
    """Reserve an instant (microseconds) for a fault: `at`, or else the next multiple of ten seconds that none
    of these sandboxes has passed. The sandboxes in memory stop there. Always call `release_instant`
    afterwards.

    Raises TooLate if a sandbox has passed `at`; with `leaves_out`, only if all have.
    """
    ends = await sync_to_async(fault_rows.load_branch_ends)(sandbox_ids)
    return scheduled_faults.reserve(host, ends, at, leaves_out=leaves_out)


def measure_lesson_spread(owners: Sequence[str], lesson: str) -> tuple[int, int]:
    """Return the earliest and the latest end of history (microseconds) among these people's clusters for a
    lesson. A cluster that does not exist yet counts as being at its beginning."""
    rows = SandboxRecord.objects.filter(owner__in=list(owners), kind=SandboxRecord.LESSON, lesson=lesson)
    ends = scheduled_faults.list_branch_ends(host, dict(rows.values_list("id", "position")))
    ends += [limits.WARM_UP] * (len(ends) < len(owners))
    return min(ends, default=limits.WARM_UP), max(ends, default=limits.WARM_UP)


async def release_instant(sandbox_ids: list[UUID]) -> None:
    """Let sandboxes for which no fault was scheduled pass the reserved instant."""
    scheduled_faults.unreserve(host, sandbox_ids)


async def schedule_fault(
    sandbox_ids: list[UUID],
    *,
    name: str,
    lines: list[str],
    at: int,
    event: int = 1,
    turning_points: tuple[Named, ...] = (),
) -> None:
    """Carry out the commands `lines` in each of the sandboxes at exactly `at`. After that the clock goes to
    turning point number `event`, even if nobody watches. `turning_points`: those of the lesson.

    The fault is saved when this returns. Listeners of `on_fault_outcome` get the result for each sandbox.
    """
    fault = ScheduledFault(name, at, tuple(lines), event, turning_points)
    await scheduled_faults.schedule(host, sandbox_ids, fault)


async def go_to_event(
    sandbox_ids: list[UUID], *, at: int | None, event: int, turning_points: tuple[Named, ...]
) -> None:
    """Let the sandboxes go to turning point number `event` after the fault at the instant `at`. Returns at
    once. A sandbox that is further stays where it is. With `at` None, `event` counts from where each is."""
    host.spawn_with_clocks(scheduled_faults.go_to_event(host, sandbox_ids, at, event, turning_points))


async def undo_fault(sandbox_ids: list[UUID], *, name: str, at: int) -> None:
    """Undo the fault `name` that `schedule_fault` carried out at `at`: each sandbox continues from just
    before it, in a new branch. Returns at once. Listeners of `on_fault_outcome` get UNDONE or, with a reason,
    KEPT for each sandbox."""
    undo.start_undo(host, sandbox_ids, name, at)


async def resume_faults(sandbox_ids: list[UUID]) -> None:
    """Load those of these sandboxes that still have a scheduled fault."""
    await scheduled_faults.resume(host, sandbox_ids)


def on_fault_outcome(listener: Callable[[list[Outcome]], None]) -> None:
    """Call `listener` with the outcomes of scheduled faults. It runs in a database thread."""
    if listener not in scheduled_faults.LISTENERS:
        scheduled_faults.LISTENERS.append(listener)


def find_branches_with_command(
    sandbox_ids: list[UUID], at: int, lines: list[str]
) -> dict[UUID, tuple[int, str]]:
    """Map each sandbox that has one of the commands `lines` on its tape at `at` to (attempt, branch)."""
    return fault_rows.branches_with_command(sandbox_ids, at, lines)


def has_scheduled_fault_on_tape(sandbox_id: UUID) -> bool:
    """Whether an instructor's command is in the history that a sandbox in memory shows."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    lines = sandbox.tape.lines if sandbox else ()
    return any(line.startswith(f"{ByInstructor.verb} ") for _at, line in lines)


def is_presentable(sandbox_id: UUID) -> bool:
    """Whether a sandbox can be shown to a whole room: it is in memory, shows the present, and contains no
    name or text that its owner has chosen."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is None or sandbox.is_past or sandbox.stopped:
        return False
    return all(is_impersonal(line) for _at, line in sandbox.tape.lines)


def list_pending_faults(sandbox_ids: list[UUID]) -> dict[UUID, str]:
    """Map each sandbox with a scheduled fault to the name of the fault."""
    return fault_rows.load_pending(sandbox_ids)


@dataclass(frozen=True, slots=True)
class RecoveryReport:
    """How a branch recovered from a fault, up to now. Instants are microseconds since the fault.

    `reached`: how far the branch has come. `curve`: the answered requests as [[instant, per cent]]. `marks`:
    when each kind of event first happened on the machines with the fault. `events`: the turning points, as
    [[instant, sentence]]. `is_over`: none follows.
    """

    reached: int
    curve: list[list[int]]
    marks: dict[str, int]
    events: list[list[Any]]
    is_over: bool


async def describe_recovery(
    sandbox_id: UUID, attempt: int, letter: str, at: int, before: int
) -> RecoveryReport | None:
    """Describe how a branch recovered from a fault at the instant `at`. The curve starts `before`
    microseconds earlier. Returns None if the branch is not in memory."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    if sandbox is None or sandbox.attempt != attempt or letter not in sandbox.timeline.branches:
        return None
    branch = sandbox.timeline.branches[letter]
    last = scheduled_faults.end_of_branch(sandbox, branch)
    if last is None:
        return None
    if not sandbox.stopped:  # between two frames, the projection is behind the clock
        host.worker.run_guarded(sandbox, sandbox.absorb)
    end, projection = last
    affected = affected_nodes(line for instant, line in branch.tape.lines if instant == at)
    curve, marks = projection.recovery.since(at, before, affected)
    events = scheduled_faults.events_since(sandbox, branch, at, sandbox.turning_points)
    rows = [[row["at"] - at, row["message"]] for row in events]
    return RecoveryReport(end - at, curve, marks, rows, sandbox.playback.is_over)
