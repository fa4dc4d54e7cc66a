"""Builds the messages that show a sandbox: whole projections after a jump, and frames with the changes.

`docs/reference/protocol.md` describes them.
"""

from typing import Any

from k8sarch.cluster import FAULTS
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.shown_messages import messages_shown
from k8sarch.sandbox.limits import STILL_PERIOD, TIMERS_PERIOD
from k8sarch.sandbox.projection.commands import READING
from k8sarch.sandbox.projection.rows import Patch
from k8sarch.sandbox.projection.turning_points import Row, timed, told
from k8sarch.sandbox.protocol.requests import FAULT_SETTINGS
from k8sarch.sandbox.timeline.branches import is_instructors

Message = dict[str, Any]


def projection_of(sandbox: Sandbox) -> Message:
    """Everything that may be shown, for a connection that has nothing yet."""
    timeline, output, hides = sandbox.timeline, sandbox.output, sandbox.hides
    if not output.timers.are_of(timeline.cluster) and not sandbox.stopped:
        output.timers.look(timeline.cluster, timeline.projection, hides)
    return {
        "kind": "projection",
        "tables": {
            **sandbox.shown.tables,
            "timers": output.timers.rows,
            "turning_points": _turning_points_of(sandbox),
        },
        "at": timeline.now,
        "number": timeline.cluster.world.journal.count,
        "spec": sandbox.disclosure.spec(timeline.tape.spec.plain()),
        "faults": fault_menu(hides=hides),
        "reading": READING,
        "digest": sandbox.disclosure.digest(timeline.cluster.digest),
        "differs": sandbox.differs,
        "verdict": verdict_of(sandbox, always=True),
        "end": timeline.end,
        "branch": timeline.branch.letter,
        **state_of(sandbox),
        "stopped": sandbox.stopped,
    }


def projection_after_jump(sandbox: Sandbox) -> Message:
    """The whole projection of another instant. The branches follow it."""
    timeline, output = sandbox.timeline, sandbox.output
    timeline.has_jumped = False
    timeline.projection.take_patch()
    turning_points_patch(sandbox)
    output.timers.look(timeline.cluster, timeline.projection, sandbox.hides)
    output.last_change = timeline.cluster.world.journal.count
    output.last_state = ()
    output.notices.append(branches_of(sandbox))
    return {**projection_of(sandbox), "jumped": True}


def frame_of(sandbox: Sandbox, now: float, patience: float = 0.0) -> Message | None:
    """Return what changed since the last frame, or None. `now` is the real clock. `patience`: real seconds
    between two evaluations of its timers and its task, if that is more than usual. `judged` is a new verdict;
    the page gets it as `verdict` once it is saved."""
    sandbox.absorb()
    timeline, output, task = sandbox.timeline, sandbox.output, sandbox.task
    rows = sandbox.projection.take_patch(sandbox.hides) + turning_points_patch(sandbox)
    # The frame that says that the clock stands must have the timers of that instant.
    period = 0.0 if sandbox.playback.stands else max(TIMERS_PERIOD, patience)
    if timeline.player is None or sandbox.playback.stands:
        rows += output.timers.patch(timeline.cluster, sandbox.projection, now, period, sandbox.hides)
    elif output.timers.rows is not timeline.player.sample.timers.rows:
        rows += output.timers.show(timeline.player.sample.timers)
    messages, chatter = messages_shown(sandbox)
    judged = verdict = None
    if task is not None:
        verdict = task.take_settled()
        if now - task.evaluated_at >= max(STILL_PERIOD, patience):
            task.evaluated_at = now
            judged = verdict_of(sandbox)
    state = state_of(sandbox)
    has_moved = output.last_state[:1] != (timeline.now,)
    compared = _comparison_patch(sandbox)
    if (
        not rows
        and not (compared and compared["rows"])
        and not output.notices
        and not messages
        and not chatter
        and judged is None
        and verdict is None
        and output.last_state[1:] == (state,)
        and (not has_moved or now - output.last_frame_at < STILL_PERIOD)
    ):
        return None
    output.last_frame_at, output.last_state = now, (timeline.now, state)
    frame: Message = {
        "kind": "frame",
        "rows": rows,
        "at": timeline.now,
        "number": timeline.number,
        "after": output.last_change,
        "messages": messages,
        "chatter": chatter,
        **state,
    }
    output.last_change = frame["number"]
    if judged is not None:
        frame["judged"] = judged
    if verdict is not None:
        frame["verdict"] = verdict
    if compared is not None:
        frame["beside"] = compared
    return frame


def _turning_points_of(sandbox: Sandbox) -> dict[str, Row]:
    """The commands, and the turning points at which the clock of this sandbox stops, up to now."""
    return told(sandbox.projection.turning_points.rows, sandbox.turning_points, sandbox.now)


def turning_points_patch(sandbox: Sandbox) -> Patch:
    """What changed in them since the last frame. A row never changes."""
    output, now, named = sandbox.output, sandbox.now, sandbox.turning_points
    rows = sandbox.projection.turning_points.rows
    origin = rows, next(reversed(rows), ""), named
    if output.turning_points_from == origin and now < output.next_turning_point:
        return []  # as in nearly every frame
    output.turning_points_from = origin
    coming = [row["at"] for row in timed(rows, named).values() if row["at"] > now]
    output.next_turning_point = min(coming, default=float("inf"))
    shown = _turning_points_of(sandbox)
    sent, output.turning_points = output.turning_points, shown
    gone = [["turning_points", number, None] for number in sent.keys() - shown.keys()]
    return gone + [["turning_points", number, row] for number, row in shown.items() if number not in sent]


def last_frame_of(sandbox: Sandbox) -> Message:
    """The frame of a sandbox that has stopped: its state, without rows."""
    place = {"at": sandbox.now, "number": sandbox.timeline.number, "after": sandbox.output.last_change}
    return {"kind": "frame", "rows": [], "messages": [], **state_of(sandbox), **place}


def state_of(sandbox: Sandbox) -> Message:
    """The state of the clock."""
    playback = sandbox.playback
    state = {
        "speed": playback.shown_speed(sandbox.now),
        "paused": playback.stands,
        "searching": playback.search is not None,
        "approaching": playback.approach is not None and not playback.stands,
        "over": playback.is_over,
        "past": sandbox.is_past,
        "held": playback.is_held,
        "read_only": playback.is_read_only,
        "undone": sandbox.undone,
    }
    return state | ({"stopped": sandbox.stopped} if sandbox.stopped else {})


def verdict_of(sandbox: Sandbox, *, always: bool = False) -> Message | None:
    """Return the verdict of the open task if it is new (or `always`). In the past it stays as it was. An
    instructor's branch does not count."""
    task = sandbox.task
    if task is None or sandbox.stopped or is_instructors(sandbox.branch, sandbox.timeline.branches):
        return None
    is_known = task.last is not None and task.branch == sandbox.branch.letter
    if sandbox.is_past and is_known:
        return task.last if always else None
    player = sandbox.timeline.player
    objects = player.sample.objects if player else ClusterView(sandbox.cluster)
    task.evidence.update(sandbox.now, objects, sandbox.projection)
    verdict = task.verdict(sandbox.projection, sandbox.timeline.find)
    if verdict["passed"]:
        sandbox.reveal()
    if verdict == task.last and not always:
        return None
    task.last, task.branch = verdict, sandbox.branch.letter
    return verdict


def branches_of(sandbox: Sandbox) -> Message:
    """All branches, for the timeline: {letter, parent, forked_at, end, first, bands, instructors}. The bands
    are those at the end of the branch. `instructors`: an instructor sent the branch, so it does not count for
    the lesson. In the past, the shown branch also has the `turning_points` that were recorded after it."""
    timeline = sandbox.timeline
    branches = {
        branch.letter: branch.as_message() | {"instructors": is_instructors(branch, timeline.branches)}
        for branch in timeline.branches.values()
    }
    branches[timeline.branch.letter]["end"] = timeline.end
    if not timeline.is_past:
        branches[timeline.branch.letter]["bands"] = timeline.projection.whole_bands()
    other = timeline.comparison
    if other is not None and other.cluster.now > other.branch.end:
        branches[other.branch.letter] |= {"end": other.cluster.now, "bands": other.projection.whole_bands()}
    for letter, branch in branches.items():
        rows = branch["bands"].get("turning_points", {})
        branch["bands"] = {track: row for track, row in branch["bands"].items() if track != "turning_points"}
        if letter == timeline.branch.letter and timeline.is_past:
            branch["turning_points"] = told(rows, sandbox.turning_points, timeline.end)
    return {"kind": "branches", "current": timeline.branch.letter, "branches": list(branches.values())}


def comparison_of(sandbox: Sandbox) -> Message:
    """The compared branch with all its tables; `branch` is None when none is compared."""
    other = sandbox.timeline.comparison
    if other is None:
        return {"kind": "beside", "branch": None}
    return {
        "kind": "beside",
        "branch": other.branch.letter,
        "tables": sandbox.disclosure.projection(other.projection).tables,
        "at": other.cluster.now,
        "number": other.cluster.world.journal.count,
    }


def _comparison_patch(sandbox: Sandbox) -> Message | None:
    """What changed in the compared branch since the last frame. The first time all of it is sent as a
    notice."""
    other = sandbox.timeline.comparison
    if other is None or sandbox.timeline.comparison_lags:
        return None
    patch = other.projection.take_patch(sandbox.hides)
    if not other.is_sent:
        other.is_sent = True
        sandbox.output.notices.append(comparison_of(sandbox))
        return None
    return {
        "branch": other.branch.letter,
        "rows": patch,
        "at": other.cluster.now,
        "number": other.cluster.world.journal.count,
    }


def summary_of(sandbox: Sandbox) -> Message:
    """Summarize a sandbox for the console of a class."""
    tables = sandbox.shown.tables
    machines = tables["machines"]
    metrics = tables["metrics"].get("shop", {})

    def are_up(role: str) -> list[bool]:
        return [row["power"] and row["cable"] for row in machines.values() if row["role"] == role]

    return {
        "is_open": sandbox.viewers > 0,
        "attempt": sandbox.attempt,
        "branch": sandbox.branch.letter,
        "control_planes": are_up("control-plane"),
        "workers": are_up("worker"),
        "success": metrics.get("success"),
        "ready": metrics.get("ready", 0),
        "desired": metrics.get("desired", 0),
        "at": sandbox.now,
    }


def fault_menu(*, hides: bool = False) -> list[Message]:
    """The faults for the menus. `needs`: the settings of each; one without `machine` affects all. `hidden`:
    the menu must not tell whether a machine has the fault."""
    return [
        {
            "name": fault.name,
            "label": fault.label,
            "preview": fault.preview,
            "needs": [key for key in FAULT_SETTINGS if key in fault.__dataclass_fields__],
            "hidden": hides,
        }
        for fault in FAULTS
    ]
