"""Undoes what happened from an instant on: a sandbox goes back to just before it and continues in a new
branch.

Learners do this in their own sandbox. The old branch is dropped. Its tape stays in the database, for the
grades that refer to it.

Instructors do it with a fault for the whole class. The old branch stays. If there is no room for another, it
is replaced, but only if the learner gave no commands there afterwards. A sandbox whose learner has already
left the branch with the fault is not changed.
"""

from uuid import UUID

from django.utils.translation import gettext as _

from k8sarch.cluster import ByInstructor
from k8sarch.sandbox.engine.actions import class_faults
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host import travel_requests
from k8sarch.sandbox.engine.host.host import Host
from k8sarch.sandbox.engine.host.lifecycle import shielded
from k8sarch.sandbox.limits import UNDO_ARRIVAL_MAX
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.writer import writing
from k8sarch.sandbox.timeline.branches import free_letter, next_letter


@shielded
async def undo_own(host: Host, sandbox_id: UUID, at: int) -> None:
    """Undo everything from the instant `at` on, as the learner asks. Raises RequestError."""
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        sandbox.check_running()
        if not sandbox.tape.spec.arrival <= at <= sandbox.timeline.destination_end:
            raise RequestError(_("The cluster has no history at that instant. Nothing was changed."))
        await _continue_from_before(host, sandbox, at, replaces=True)


@shielded
async def undo_fault(host: Host, sandbox_id: UUID, at: int) -> None:
    """Undo an instructor's fault at the instant `at`. Raises RequestError."""
    async with host.lifecycle.locked(sandbox_id) as sandbox:
        sandbox.check_running()
        if not class_faults.is_on_tape(sandbox, at):
            return
        later_lines = [line for instant, line in sandbox.timeline.destination.tape.lines if instant >= at]
        is_only_fault = all(line.startswith(f"{ByInstructor.verb} ") for line in later_lines)
        has_room = free_letter(sandbox.timeline.branches) is not None
        await _continue_from_before(host, sandbox, at, replaces=is_only_fault and not has_room)


async def _continue_from_before(host: Host, sandbox: Sandbox, at: int, *, replaces: bool) -> None:
    """Open a branch just before the instant `at`, and drop the old one if it `replaces` that. The caller
    holds the sandbox's lock. If the branch is refused, the sandbox goes back to where it was."""
    timeline, playback = sandbox.timeline, sandbox.playback
    if not sandbox.is_past:
        await host.settle(sandbox)
    shown_before = sandbox.now
    travel_requests.visit(host.worker, sandbox, at - 1)
    await sandbox.wait_for_arrival(UNDO_ARRIVAL_MAX)
    sandbox.check_running()
    old = timeline.branch
    try:
        letter = next_letter(timeline.branches)
        branch = old.fork(letter, timeline.cluster) if replaces else travel_requests.make_fork(sandbox)
        await writing.written(store.add_branch, sandbox.id, sandbox.attempt, branch, replaces_parent=replaces)
    except RequestError:
        travel_requests.visit(host.worker, sandbox, shown_before)
        raise
    sandbox.enter(branch)
    if replaces:
        timeline.drop(old)
    playback.set_speed(sandbox.now, 1)
    playback.play(sandbox.now)
    if sandbox.is_stepped:
        playback.pause(sandbox.now)
    if sandbox.task is not None:
        sandbox.task.measured.clear()
    await writing.written(store.save_pace, sandbox.id, playback.speed, paused=playback.is_paused)
    await host.saver.save_positions([sandbox])
