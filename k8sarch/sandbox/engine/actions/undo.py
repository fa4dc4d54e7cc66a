"""Undoes what happened from an instant on: a sandbox goes back to just before it and continues in a new
branch.

Learners do this in their own sandbox. The old branch is dropped, unless it has an instructor's commands. Its
tape stays in the database, for the grades and raised hands that refer to it.

Instructors do it with a scheduled fault in all sandboxes of a class. The old branch stays. If there is no
room for another, it is replaced, but only if the learner gave no commands there afterwards. A sandbox whose
learner has already left the branch with the fault is not changed. A fault that is still scheduled is
cancelled.
"""

import asyncio
import logging
from uuid import UUID

from asgiref.sync import sync_to_async
from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError
from django.utils.translation import gettext as _

from k8sarch.cluster import SpecError
from k8sarch.sandbox.engine.actions import scheduled_faults
from k8sarch.sandbox.engine.actions.scheduled_faults import Outcome
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host import travel_requests
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.limits import UNDO_ARRIVAL_MAX
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import fault_rows, store
from k8sarch.sandbox.storage.writer import writing
from k8sarch.sandbox.timeline.branches import free_letter, is_instructors, next_letter

log = logging.getLogger(__name__)
UNDONE, KEPT = "undone", "kept"


async def undo_own(host: Host, sandbox_id: UUID, at: int) -> None:
    """Undo everything from the instant `at` on, as the learner asks. Raises RequestError."""
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        if sandbox.stopped:
            raise RequestError(_(sandbox.stopped))
        if not sandbox.tape.spec.arrival <= at <= scheduled_faults.end_of(sandbox):
            raise RequestError(_("The cluster has no history at that instant. Nothing was changed."))
        await _continue_from_before(host, sandbox, at, gives_up=True)


def start_undo(host: Host, sandbox_ids: list[UUID], name: str, at: int) -> None:
    """Undo the fault `name`, scheduled for the instant `at`, in each of the sandboxes. Returns at once; the
    listeners of scheduled faults get the outcomes."""
    host.spawn_with_clocks(_undo_all(host, sandbox_ids, name, at))


async def _undo_all(host: Host, sandbox_ids: list[UUID], name: str, at: int) -> None:
    for sandbox_id in sandbox_ids:  # one by one, so that other sandboxes continue
        try:
            await undo(host, sandbox_id, name, at)
            outcome = Outcome(name, sandbox_id, UNDONE)
        except (RequestError, SpecError, store.TooMany) as error:
            outcome = Outcome(name, sandbox_id, KEPT, str(error))
        except ObjectDoesNotExist:  # deleted in the meantime
            continue
        except DatabaseError:
            log.warning("a scheduled fault of sandbox %s was not undone", sandbox_id, exc_info=True)
            continue
        await scheduled_faults.report([outcome])
        await asyncio.sleep(0)


async def undo(host: Host, sandbox_id: UUID, name: str, at: int) -> None:
    """Undo the fault in one sandbox. Raises RequestError or TooMany if there is no room for another
    branch."""
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        if sandbox.fault is not None and sandbox.fault.name == name:
            await sync_to_async(fault_rows.cancel)(sandbox_id)
            scheduled_faults.clear_fault(sandbox, sandbox.fault, is_done=False)
            sandbox.is_fault_running = False
        elif sandbox.stopped:
            raise RequestError(_(sandbox.stopped))
        elif scheduled_faults.is_on_tape(sandbox, at):
            await _continue_from_before(host, sandbox, at)


async def _continue_from_before(host: Host, sandbox: Sandbox, at: int, *, gives_up: bool = False) -> None:
    """Open a branch just before the instant `at`. The caller holds the sandbox's lock. `gives_up`: the
    learner no longer needs what came after it."""
    timeline, playback = sandbox.timeline, sandbox.playback
    if timeline.is_live:
        await host.settle(sandbox)
    travel_requests.visit(host.worker, sandbox, at - 1)
    await sandbox.wait_for_arrival(UNDO_ARRIVAL_MAX)
    if sandbox.stopped:
        raise RequestError(_(sandbox.stopped))
    old = timeline.branch
    if gives_up:
        replaces = not is_instructors(old, timeline.branches)
    else:
        replaces = free_letter(timeline.branches) is None and old.tape.lines[-1][0] == at
    letter = next_letter(timeline.branches)
    branch = old.fork(letter, timeline.cluster) if replaces else travel_requests.make_fork(sandbox)
    await writing.written(store.add_branch, sandbox.id, sandbox.attempt, branch, replaces_parent=replaces)
    timeline.enter(branch)
    playback.leave_past()
    if replaces:
        timeline.drop(old)
    playback.recover(sandbox.now)
    if sandbox.is_stepped and not playback.is_held:
        playback.pause(sandbox.now)
    if sandbox.task is not None:
        sandbox.task.measured.clear()
    await writing.written(store.save_pace, sandbox.id, playback.speed, paused=playback.is_paused)
    await host.saver.save_positions([sandbox])
