"""Finds the sandboxes that need no work.

A sandbox is dormant if its clock stands, its viewers have everything, and nothing has changed since. It gets
no frames and no verdicts, and its memory is not checked. It wakes when its state differs from the one that
was noted, so code that changes a sandbox does not have to wake it.
"""

from math import inf

from k8sarch.sandbox.engine.core.frames import read_clock_state
from k8sarch.sandbox.engine.core.sandbox import Sandbox


def note_empty_frame(sandbox: Sandbox, now: float) -> None:
    """Note that there was nothing to send at the real time `now`. Unless the new instant or the verdict was
    only postponed, a sandbox whose clock stands becomes dormant."""
    is_judged = sandbox.task is None or sandbox.task.evaluated_at == now
    if _is_at_rest(sandbox) and is_judged and sandbox.output.last_state[:1] == (sandbox.now,):
        sandbox.dormant_state, sandbox.dormant_since = _inputs_of(sandbox), now


def wake_if_changed(sandbox: Sandbox) -> None:
    if sandbox.is_dormant and not (_is_at_rest(sandbox) and sandbox.dormant_state == _inputs_of(sandbox)):
        sandbox.dormant_state, sandbox.dormant_since = (), inf


def _is_at_rest(sandbox: Sandbox) -> bool:
    """Whether its clock stands, and nothing is left to compute or to send."""
    playback, timeline, output = sandbox.playback, sandbox.timeline, sandbox.output
    if not playback.is_paused or playback.search or (playback.approach and playback.approach.to is None):
        return False
    if timeline.player or timeline.seek or timeline.comparison or timeline.has_jumped:
        return False
    return not output.notices and not (output.messages is not None and output.messages.is_filling)


def _inputs_of(sandbox: Sandbox) -> tuple[object, ...]:
    """Return what its frames and its saved position depend on."""
    output, task = sandbox.output, sandbox.task
    return (
        (sandbox.now, sandbox.timeline.number, sandbox.acted_at),
        (read_clock_state(sandbox), sandbox.turning_points),
        (sandbox.viewers, output.has_chatter, output.messages is None),
        task and (task.evaluated_at, task.last, task.announced, task.settled),
    )
