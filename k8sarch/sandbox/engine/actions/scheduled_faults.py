"""Faults that an instructor schedules for many sandboxes, each at the same instant of its own cluster time.

A fault is saved first. Its sandbox then goes to the end of its branch, runs as fast as possible and stops at
exactly the scheduled instant. There the commands are saved and carried out, after everything else that was
due. If the server is killed in between, it continues when it opens the sandbox again.

After the fault the clusters go from turning point to turning point together; see `go_to_event`.
"""

import asyncio
import logging
from collections import deque
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError
from django.utils.translation import gettext as _

from k8sarch.cluster import ByInstructor, CommandError, SpecError, parse_command
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.playback import Search
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.host.travel_requests import go_live
from k8sarch.sandbox.limits import (
    APPROACH_SECONDS,
    APPROACH_UNWATCHED,
    CLOCK_PERIOD,
    FAULT_INSTANT_STEP,
    TAPE_LINES_MAX,
    WARM_UP,
)
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.projection.prepared import prepared_of
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.turning_points import Named, stops_after, visible_stops
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.protocol.rows import TurningPointRow
from k8sarch.sandbox.storage import fault_rows, store
from k8sarch.sandbox.storage.scheduled_fault import ScheduledFault, instructor_line
from k8sarch.sandbox.storage.writer import writing
from k8sarch.sandbox.timeline.branches import Branch

log = logging.getLogger(__name__)
DONE, REFUSED = "done", "refused"


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of a scheduled fault in a sandbox.

    `attempt` and `branch`: where it was carried out. `message`: which commands were left out, or why the
    whole fault was refused. `prepared`: see projection/prepared.py.
    """

    name: str
    sandbox_id: UUID
    state: str
    message: str = ""
    attempt: int = 0
    branch: str = ""
    prepared: tuple[tuple[str, Any], ...] = ()


class TooLate(ValueError):
    """A sandbox has passed the requested instant. The text is the position of the furthest one, in
    seconds."""


LISTENERS: list[Callable[[list[Outcome]], None]] = []
"""Called in a database thread with the faults that have ended."""


# Scheduling


def list_branch_ends(host: Host, ends: dict[UUID, int]) -> list[int]:
    """Return the end of the current branch of each sandbox. `ends`: the saved values, for sandboxes that are
    not in memory."""
    branch_ends = []
    for sandbox_id, end in ends.items():
        sandbox = host.worker.sandboxes.get(sandbox_id)
        branch_ends.append(max(WARM_UP, end if sandbox is None else end_of(sandbox)))
    return branch_ends


def end_of(sandbox: Sandbox) -> int:
    """Return the end of the shown branch. During a seek, return the end of its destination."""
    timeline = sandbox.timeline
    return timeline.end if timeline.seek is None else timeline.destination.end


def reserve(host: Host, ends: dict[UUID, int], at: int | None, *, leaves_out: bool = False) -> int:
    """Reserve `at`, or the next multiple of ten seconds that none of the sandboxes has passed. Those in
    memory will not pass it. `ends`: see `list_branch_ends`. Raises TooLate if one has passed `at`; with
    `leaves_out`, only if all have."""
    branch_ends = list_branch_ends(host, ends)
    furthest, nearest = max(branch_ends, default=WARM_UP), min(branch_ends, default=WARM_UP)
    if at is None:
        at = (furthest // FAULT_INSTANT_STEP + 1) * FAULT_INSTANT_STEP
    elif at <= (nearest if leaves_out else furthest):
        raise TooLate(f"{furthest / 1_000_000:.1f}")
    for sandbox_id in ends:
        if sandbox_id in host.worker.sandboxes:
            host.worker.sandboxes[sandbox_id].playback.reserve(at)
    return at


def unreserve(host: Host, sandbox_ids: Iterable[UUID]) -> None:
    """Let the sandboxes pass the reserved instant unless a fault is scheduled for them."""
    for sandbox_id in sandbox_ids:
        sandbox = host.worker.sandboxes.get(sandbox_id)
        if sandbox is not None and sandbox.fault is None:
            sandbox.playback.reserve(None)


async def schedule(host: Host, sandbox_ids: list[UUID], fault: ScheduledFault) -> None:
    """Schedule the fault for each sandbox. It is saved when this returns. Sandboxes that are not in memory
    are opened afterwards, one by one."""
    await sync_to_async(fault_rows.schedule)(sandbox_ids, fault)
    for sandbox_id in sandbox_ids:
        if sandbox_id in host.worker.sandboxes:
            host.worker.sandboxes[sandbox_id].schedule(fault)
    host.spawn_with_clocks(_open_all(host, sandbox_ids, fault.name))


async def resume(host: Host, sandbox_ids: list[UUID]) -> None:
    """Open those of the sandboxes that have a scheduled fault in the database but not in memory."""
    unaware = [sandbox_id for sandbox_id in sandbox_ids if not _has_fault_in_memory(host, sandbox_id)]
    waiting = await sync_to_async(fault_rows.load_pending)(unaware) if unaware else {}
    for name in set(waiting.values()):
        host.spawn_with_clocks(_open_all(host, [id_ for id_ in waiting if waiting[id_] == name], name))


def _has_fault_in_memory(host: Host, sandbox_id: UUID) -> bool:
    """Whether the sandbox is in memory and has a scheduled fault."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    return sandbox is not None and sandbox.fault is not None


async def _open_all(host: Host, sandbox_ids: list[UUID], name: str) -> None:
    """Open the sandboxes that are not in memory, one by one. If one cannot be opened, its fault is
    refused. While the database is down, this waits."""
    waiting = deque(sandbox_ids)
    while waiting:
        sandbox_id = waiting.popleft()
        if _has_fault_in_memory(host, sandbox_id):
            continue
        try:
            async with host.lifecycle.locked(sandbox_id) as sandbox:
                if sandbox.fault is None:  # it was opened from rows that were read earlier
                    sandbox.schedule(await sync_to_async(fault_rows.load_scheduled_fault)(sandbox_id))
        except (RequestError, SpecError) as error:
            await sync_to_async(fault_rows.cancel)(sandbox_id)
            await report([Outcome(name, sandbox_id, REFUSED, str(error))])
        except DatabaseError:
            waiting.append(sandbox_id)
            await asyncio.sleep(CLOCK_PERIOD)
        await asyncio.sleep(0)


# Carrying out


def on_tick(sender: Host, **kwargs: object) -> None:
    """Called after each tick: move the sandboxes towards their faults, and carry out those that are due."""
    host, due = sender, []
    for sandbox in host.worker.sandboxes.values():
        if sandbox.fault is None or sandbox.is_fault_running or sandbox.is_saving or sandbox.failed_at:
            continue
        if _is_due(sandbox, sandbox.fault):
            sandbox.is_fault_running = True
            due.append(sandbox.id)
        else:
            _advance_to_fault(host, sandbox, sandbox.fault)
    if due:
        host.spawn_with_clocks(_carry_out_all(host, due))


def _is_due(sandbox: Sandbox, fault: ScheduledFault) -> bool:
    """Whether the sandbox is at the instant of the fault, or can never get there."""
    if sandbox.stopped or end_of(sandbox) > fault.at:
        return True
    return sandbox.timeline.is_live and sandbox.now >= fault.at


def _advance_to_fault(host: Host, sandbox: Sandbox, fault: ScheduledFault) -> None:
    """Go to the end of the branch, then run as fast as possible until the instant of the fault."""
    timeline = sandbox.timeline
    if timeline.is_live:
        if sandbox.playback.search != Search(fault.at):
            sandbox.playback.run_until(fault.at)
    elif timeline.seek is None or timeline.seek.at < timeline.destination.end:
        go_live(host.worker, sandbox)


async def _carry_out_all(host: Host, sandbox_ids: list[UUID]) -> None:
    """Carry out all faults that are due, then report the outcomes. They share database transactions, but each
    is computed in a separate turn of the event loop, so that nobody waits for a whole class. A fault that
    cannot be saved stays scheduled."""
    outcomes = await asyncio.gather(*(_try_carry_out(host, sandbox_id) for sandbox_id in sandbox_ids))
    ended = [outcome for outcome in outcomes if outcome is not None]
    if ended:
        await report(ended)


async def _try_carry_out(host: Host, sandbox_id: UUID) -> Outcome | None:
    """Carry out the fault of one sandbox; None if it did not end now."""
    try:
        return await _carry_out(host, sandbox_id)
    except ObjectDoesNotExist:  # its rows were deleted just now, perhaps by another process
        await host.lifecycle.close_deleted(sandbox_id)
    except (DatabaseError, store.TooMany) as error:  # TooMany: the writer thread failed
        log.warning("the scheduled fault of sandbox %s was not saved", sandbox_id, exc_info=error)
    return None


@asynccontextmanager
async def _turn(lock: asyncio.Lock) -> AsyncIterator[None]:
    """Hold the lock for a turn of the event loop, and leave the next turn to others."""
    async with lock:
        await asyncio.sleep(0)
        yield
        await asyncio.sleep(0)  # otherwise the next holder would follow at once


async def _carry_out(host: Host, sandbox_id: UUID) -> Outcome | None:
    async with host.lifecycle.lock(sandbox_id):
        sandbox = host.worker.sandboxes.get(sandbox_id)
        if sandbox is None or sandbox.fault is None:
            return None
        worker, fault = host.worker, sandbox.fault
        try:
            async with _turn(host.fault_lock):
                if not _is_due(sandbox, fault):
                    return None  # the learner went elsewhere in the meantime
                if not sandbox.stopped:  # finish everything else that is due here
                    worker.run_guarded(sandbox, worker.run_until, sandbox, sandbox.now)
                if sandbox.failed_at:
                    return None  # it comes here again after the undo
                lines, message = _select_valid_commands(sandbox, fault)
                sandbox.is_saving = True
                prepared = prepared_of(sandbox.projection, sandbox.cluster, lines)
                tape_lines = [instructor_line(line) for line in lines]
            await writing.written(fault_rows.finish, sandbox_id, sandbox.branch, sandbox.now, tape_lines)
            async with _turn(host.fault_lock):
                with suppress(RequestError):  # the sandbox has stopped
                    for line in tape_lines:
                        worker.change(sandbox, worker.execute, sandbox, parse_command(line))
        finally:
            sandbox.is_saving = sandbox.is_fault_running = False
        clear_fault(sandbox, fault, is_done=bool(lines))
        await writing.written(
            store.save_pace, sandbox_id, sandbox.playback.speed, paused=sandbox.playback.is_paused
        )
    state = DONE if lines else REFUSED
    return Outcome(fault.name, sandbox_id, state, message, sandbox.attempt, sandbox.branch.letter, prepared)


def clear_fault(sandbox: Sandbox, fault: ScheduledFault, *, is_done: bool) -> None:
    """Continue without a scheduled fault."""
    sandbox.fault, now = None, sandbox.now
    sandbox.playback.reserve(None)
    sandbox.playback.jump(now)
    if is_done:
        lead(sandbox, fault.event, fault.turning_points)


# Afterwards


async def go_to_event(
    host: Host, sandbox_ids: Iterable[UUID], at: int | None, event: int, named: tuple[Named, ...]
) -> None:
    """Let the sandboxes go to turning point number `event` after the fault at the instant `at`. With `at`
    None, it counts from where each sandbox is. Those that are not in memory are opened."""
    await asyncio.gather(*(follow(host, sandbox_id, at, event, named) for sandbox_id in sandbox_ids))


async def follow(host: Host, sandbox_id: UUID, at: int | None, event: int, named: tuple[Named, ...]) -> None:
    """Let a sandbox go there with its class. A learner who views the past is brought back to the end."""
    try:
        async with host.lifecycle.locked(sandbox_id) as sandbox:
            await sandbox.wait_for_arrival()
            if sandbox.stopped or sandbox.fault is not None:
                return
            if at is None and sandbox.projection.turning_points.begun is None:
                return  # no event can come before the first command
            missing = event if at is None else _count_missing_events(sandbox, at, event, named)
            if missing > 0:
                if sandbox.is_past:
                    go_live(host.worker, sandbox)
                    await sandbox.wait_for_arrival()
                lead(sandbox, missing, named)
    except (RequestError, SpecError) as error:
        log.warning("sandbox %s does not follow its class: %s", sandbox_id, error)


def _count_missing_events(sandbox: Sandbox, at: int, event: int, stops: tuple[Named, ...]) -> int:
    """Return how many turning points a sandbox is behind number `event` after the fault at the instant `at`.
    Not positive for one that is further, and for a learner who works without the fault. But a clock that an
    instructor holds cannot go on alone, so it never waits because of the learner's own commands."""
    missing = event - len(events_since(sandbox, sandbox.branch, at, stops))
    if not sandbox.playback.is_held:
        return missing if is_on_tape(sandbox, at) else 0
    has_acted = any(instant > at and not is_read_only(line) for instant, line in sandbox.tape.lines)
    return max(missing, 1) if has_acted else missing


def lead(sandbox: Sandbox, events: int, named: tuple[Named, ...]) -> None:
    """Go to the turning point that is the `events`-th from now, even if nobody watches."""
    sandbox.turning_points = named
    seconds = APPROACH_SECONDS[0] if sandbox.viewers else APPROACH_UNWATCHED
    sandbox.playback.run_to_next(sandbox.now, seconds, passes=events - 1, is_for_class=True)


def events_since(
    sandbox: Sandbox, branch: Branch, at: int, named: tuple[Named, ...]
) -> list[TurningPointRow]:
    """Return the turning points of a branch after the instant `at`, up to its end."""
    end = end_of_branch(sandbox, branch)
    if end is None:
        return []
    until, projection = end
    rows = projection.turning_points.rows
    return stops_after(at, visible_stops(rows, named, until))


def is_on_tape(sandbox: Sandbox, at: int) -> bool:
    """Whether an instructor gave a command at that instant of the current branch."""
    lines = sandbox.timeline.destination.tape.lines
    return any(instant == at and line.startswith(f"{ByInstructor.verb} ") for instant, line in lines)


def end_of_branch(sandbox: Sandbox, branch: Branch) -> tuple[int, Projection] | None:
    """Return the last instant of a branch and its projection there; None if they are not in memory."""
    if sandbox.branch is branch and not sandbox.is_past:
        return sandbox.now, sandbox.projection
    head = branch.head
    return None if head is None else (head[0].now, head[1])


def _select_valid_commands(sandbox: Sandbox, fault: ScheduledFault) -> tuple[list[str], str]:
    """Return the commands that can be carried out in this sandbox, and why the others cannot."""
    if sandbox.stopped:
        return [], _(sandbox.stopped)
    if end_of(sandbox) > fault.at:
        return [], _("This cluster was already past that instant.")
    if len(sandbox.tape.lines) + len(fault.lines) > TAPE_LINES_MAX:
        return [], _("This cluster has reached its limit of commands.")
    lines, refusals = [], []
    for line in fault.lines:
        try:
            expanded_lines = _expand_to_machines(sandbox, line)
        except LookupError:
            refusals.append(_("This cluster had no leader at that instant, so the fault had no target."))
            continue
        for expanded in expanded_lines:
            try:
                parse_command(expanded).check(sandbox.cluster)
            except CommandError as error:
                refusals.append(str(error))
            else:
                lines.append(expanded)
    return lines, " ".join(refusals)


def _expand_to_machines(sandbox: Sandbox, line: str) -> list[str]:
    """Return a command for a zone, or for the machine of a leader, as commands for machines of this sandbox.
    Any other command is returned unchanged. Raises LookupError if there is no leader."""
    words = line.split()
    target = words[2] if len(words) > 2 and words[0] == "fault" else ""
    if target.startswith("zone="):
        zone = target.removeprefix("zone=")
        machines = sandbox.projection.tables["machines"]
        names = [name for name, row in machines.items() if row["role"] != "outside" and row["zone"] == zone]
    elif target.startswith("machine={"):
        names = [ClusterView(sandbox.cluster).word(target.removeprefix("machine=").strip("{}"))]
    else:
        return [line]
    return [" ".join([*words[:2], f"machine={name}", *words[3:]]) for name in names]


async def report(outcomes: list[Outcome]) -> None:
    for listener in LISTENERS:
        await sync_to_async(listener)(outcomes)
