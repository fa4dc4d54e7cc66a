"""Builds the messages that show a sandbox: whole projections after a jump, and frames with the changes."""

from math import inf
from typing import Any, NotRequired, TypedDict

from k8sarch.cluster import FAULTS
from k8sarch.explain import ClusterView
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.core.shown_messages import take_shown_messages
from k8sarch.sandbox.engine.core.tasks import OpenTask
from k8sarch.sandbox.projection.commands import READ_ONLY_PATTERNS
from k8sarch.sandbox.projection.timers import TIMERS_PERIOD
from k8sarch.sandbox.projection.turning_points import timed_stops, visible_stops
from k8sarch.sandbox.protocol import messages
from k8sarch.sandbox.protocol.messages import (
    BesideMessage,
    BranchesMessage,
    BranchPatch,
    ClockState,
    Fault,
    FrameMessage,
    ProjectionMessage,
    ShownMessage,
    Verdict,
)
from k8sarch.sandbox.protocol.requests import FAULT_SETTINGS
from k8sarch.sandbox.protocol.rows import MachineRole, RowPatch, TurningPointRow
from k8sarch.sandbox.timeline.branches import Branch

STILL_PERIOD = 0.5  # real seconds between frames in which only the clock has moved

SPEC_KEYS = ("hidden", "warm_up", "system_pods", "start")  # what pages read; `objects` can be very large


class Frame(FrameMessage):
    """A frame inside the server. The delivery removes these keys."""

    chatter: NotRequired[list[ShownMessage]]  # routine messages, which only the closest level of detail gets
    judged: NotRequired[Verdict]  # a new verdict; the page gets it as `verdict` once it is saved


Update = Frame | ProjectionMessage


class SandboxSummary(TypedDict):
    """A sandbox on the console of a class."""

    is_open: bool  # whether a page shows it
    attempt: int
    branch: str
    control_planes: list[bool]  # whether each machine has power and network
    workers: list[bool]
    success: int | None  # per cent of the recent requests
    ready: int  # pods of the application
    desired: int
    at: int


# Projections


def build_projection(sandbox: Sandbox) -> ProjectionMessage:
    """Return everything that may be shown, for a connection that has nothing yet."""
    timeline, timers = sandbox.timeline, sandbox.output.timers
    if not timers.are_of(timeline.cluster) and not sandbox.stopped:
        timers.look(timeline.cluster, timeline.projection, hides=sandbox.hides)
    return {
        "kind": "projection",
        "tables": {
            **sandbox.shown.tables,
            "timers": timers.rows,
            "turning_points": _collect_turning_points(sandbox),
        },
        "at": timeline.now,
        "number": timeline.cluster.world.journal.count,
        "spec": sandbox.disclosure.spec({key: getattr(timeline.tape.spec, key) for key in SPEC_KEYS}),
        "faults": list_faults(hides=sandbox.hides),
        "reading": list(READ_ONLY_PATTERNS),
        "digest": sandbox.disclosure.digest(timeline.cluster.digest),
        "differs": sandbox.differs,
        "verdict": judge_task(sandbox),
        "end": timeline.end,
        "branch": timeline.branch.letter,
        **read_clock_state(sandbox),
        "stopped": sandbox.stopped,
    }


def take_projection_after_jump(sandbox: Sandbox) -> ProjectionMessage:
    """Return the whole projection of another instant, and let the next frame start from it. The branches
    follow as a notice."""
    timeline, output = sandbox.timeline, sandbox.output
    timeline.has_jumped = False
    timeline.projection.take_patch()
    take_turning_points_patch(sandbox)
    output.timers.look(timeline.cluster, timeline.projection, hides=sandbox.hides)
    output.last_change = timeline.cluster.world.journal.count
    output.last_state = ()
    output.notices.append(describe_branches(sandbox))
    projection = build_projection(sandbox)
    if sandbox.task is not None:
        sandbox.task.announced, sandbox.task.is_saving = projection["verdict"], False
        projection["judging"] = False
    return {**projection, "jumped": True}


def list_faults(*, hides: bool = False) -> list[Fault]:
    """Return the faults for the menus."""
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


# Frames


def take_frame(sandbox: Sandbox, now: float, evaluation_period: float = 0.0) -> Frame | None:
    """Return what has changed since the last frame, or None if that is not worth a frame.

    `now` is the real clock. `evaluation_period`: real seconds between two evaluations of the timers and the
    task, if that is more than usual.
    """
    sandbox.absorb()
    timeline, output, task = sandbox.timeline, sandbox.output, sandbox.task
    rows = sandbox.projection.take_patch(hides=sandbox.hides)
    rows += take_turning_points_patch(sandbox)
    rows += _take_timers_patch(sandbox, now, evaluation_period)
    shown_messages, chatter = take_shown_messages(sandbox)
    new_verdict = saved_verdict = None
    if task is not None:
        saved_verdict = task.take_settled()
        # The main button of a lesson waits for the verdict on the instant at which the clock has stopped.
        position = (sandbox.now, timeline.number)
        is_awaited = sandbox.is_stepped and sandbox.playback.is_paused and position != task.evaluated_for
        if is_awaited or now - task.evaluated_at >= max(STILL_PERIOD, evaluation_period):
            task.evaluated_at, task.evaluated_for = now, position
            new_verdict = _take_new_verdict(sandbox, task)
    state = read_clock_state(sandbox)
    comparison = _take_comparison_patch(sandbox)

    has_rows = rows or (comparison and comparison["rows"])
    has_news = has_rows or output.notices or shown_messages or chatter or new_verdict or saved_verdict
    has_new_state = output.last_state[1:] != (state,)
    has_moved = output.last_state[:1] != (timeline.now,)
    is_clock_due = has_moved and now - output.last_frame_at >= STILL_PERIOD
    if not (has_news or has_new_state or is_clock_due):
        return None

    frame = build_empty_frame(sandbox, state)
    frame.update({"rows": rows, "messages": shown_messages, "chatter": chatter})
    if new_verdict is not None:
        frame["judged"] = new_verdict
    if saved_verdict is not None:
        frame["verdict"] = saved_verdict
    if comparison is not None:
        frame["beside"] = comparison
    output.last_frame_at = now
    output.last_state = (timeline.now, state)
    output.last_change = frame["number"]
    return frame


def build_empty_frame(sandbox: Sandbox, state: ClockState) -> Frame:
    """Return a frame that has only the position and the state of the clock."""
    return {
        "kind": "frame",
        "rows": [],
        "at": sandbox.now,
        "number": sandbox.timeline.number,
        "after": sandbox.output.last_change,
        "messages": [],
        "sent": 0,  # the stream sets it
        **state,
    }


def read_clock_state(sandbox: Sandbox) -> ClockState:
    playback = sandbox.playback
    state: ClockState = {
        "speed": playback.shown_speed(sandbox.now),
        "paused": playback.is_paused,
        "searching": playback.search is not None,
        "approaching": playback.approach is not None and not playback.is_paused,
        "over": playback.is_over,
        "past": sandbox.is_past,
        "undone": sandbox.undone,
        "judging": sandbox.task is not None and sandbox.is_stepped and sandbox.task.is_saving,
    }
    if sandbox.stopped:
        state["stopped"] = sandbox.stopped
    return state


def _take_timers_patch(sandbox: Sandbox, now: float, evaluation_period: float) -> list[RowPatch]:
    """Return the changed timers: those of the cluster, or those of the recording that is being played."""
    player, timers = sandbox.timeline.player, sandbox.output.timers
    is_paused = sandbox.playback.is_paused
    if player is None or is_paused:
        # The frame that announces a pause must have the timers of that instant.
        period = 0.0 if is_paused else max(TIMERS_PERIOD, evaluation_period)
        return timers.patch(sandbox.cluster, sandbox.projection, now, period, hides=sandbox.hides)
    if timers.rows is not player.sample.timers.rows:
        return timers.show(player.sample.timers)
    return []


def _collect_turning_points(sandbox: Sandbox) -> dict[str, TurningPointRow]:
    """Return the commands, and the turning points at which the clock of this sandbox stops, up to now."""
    return _select_stops(sandbox, sandbox.projection.turning_points.rows, sandbox.now)


def _select_stops(sandbox: Sandbox, rows: dict[str, Any], until: int) -> dict[str, TurningPointRow]:
    stops, first_instant = visible_stops(rows, sandbox.turning_points, until), sandbox.first_instant
    return {key: row for key, row in stops.items() if row["at"] >= first_instant}


def take_turning_points_patch(sandbox: Sandbox) -> list[RowPatch]:
    """Return the turning points that were added or removed since the last frame. A row never changes."""
    output, stops = sandbox.output, sandbox.turning_points
    recorded = sandbox.projection.turning_points.rows
    newest_key = next(reversed(recorded), "")
    inputs = (recorded, newest_key, stops)
    if output.turning_points_from == inputs and sandbox.now < output.next_turning_point:
        return []  # as in nearly every frame
    output.turning_points_from = inputs
    upcoming = [row["at"] for row in timed_stops(recorded, stops).values() if row["at"] > sandbox.now]
    output.next_turning_point = min(upcoming, default=inf)
    before, after = output.turning_points, _collect_turning_points(sandbox)
    output.turning_points = after
    patch: list[RowPatch] = [("turning_points", key, None) for key in before.keys() - after.keys()]
    patch += [("turning_points", key, row) for key, row in after.items() if key not in before]
    return patch


# Verdicts


def judge_task(sandbox: Sandbox) -> Verdict | None:
    """Judge the open task, if there is one. A passed task reveals what the cluster hides. In the past the
    verdict stays as it was."""
    task = sandbox.task
    if task is None or sandbox.stopped:
        return None
    if sandbox.is_past and task.last is not None and task.branch == sandbox.branch.letter:
        return task.last
    player = sandbox.timeline.player
    objects = player.sample.objects if player else ClusterView(sandbox.cluster)
    task.evidence.update(sandbox.now, objects, sandbox.projection)
    task.last, task.branch = task.verdict(sandbox.projection, sandbox.timeline.find), sandbox.branch.letter
    if task.last["passed"]:
        sandbox.reveal()
    return task.last


def _take_new_verdict(sandbox: Sandbox, task: OpenTask) -> Verdict | None:
    """Return the verdict, unless it is already on its way to all viewers."""
    verdict = judge_task(sandbox)
    if verdict is None or verdict == task.announced:
        return None
    task.announced, task.is_saving = verdict, True
    return verdict


# Branches


def describe_branches(sandbox: Sandbox) -> BranchesMessage:
    """Return all branches, for the timeline."""
    branches = [_describe_branch(sandbox, branch) for branch in sandbox.timeline.branches.values()]
    return {"kind": "branches", "current": sandbox.branch.letter, "branches": branches}


def _describe_branch(sandbox: Sandbox, branch: Branch) -> messages.Branch:
    timeline, comparison = sandbox.timeline, sandbox.timeline.comparison
    is_shown = branch.letter == timeline.branch.letter
    end, bands = branch.end, branch.bands
    # A branch that is running has gone past what was noted of it.
    if is_shown:
        end = timeline.end
        if not timeline.is_past:
            bands = timeline.projection.collect_bands()
    if comparison and comparison.branch is branch and comparison.cluster.now > branch.end:
        end, bands = comparison.cluster.now, comparison.projection.collect_bands()
    description: messages.Branch = {
        "letter": branch.letter,
        "parent": branch.parent,
        "forked_at": branch.forked_at,
        "end": end,
        "first": branch.describe_first_command(),
        "bands": {track: band for track, band in bands.items() if track != "turning_points"},
    }
    if is_shown and timeline.is_past:
        description["turning_points"] = _select_stops(sandbox, bands.get("turning_points", {}), end)
    return description


def describe_comparison(sandbox: Sandbox) -> BesideMessage:
    """Return the compared branch with all its tables."""
    comparison = sandbox.timeline.comparison
    if comparison is None:
        return {"kind": "beside", "branch": None}
    return {
        "kind": "beside",
        "branch": comparison.branch.letter,
        "tables": sandbox.disclosure.projection(comparison.projection).tables,
        "at": comparison.cluster.now,
        "number": comparison.cluster.world.journal.count,
    }


def _take_comparison_patch(sandbox: Sandbox) -> BranchPatch | None:
    """Return what has changed in the compared branch since the last frame. The first time, all of it is sent
    as a notice instead."""
    comparison = sandbox.timeline.comparison
    if comparison is None or sandbox.timeline.comparison_lags:
        return None
    rows = comparison.projection.take_patch(hides=sandbox.hides)
    if not comparison.is_sent:
        comparison.is_sent = True
        sandbox.output.notices.append(describe_comparison(sandbox))
        return None
    return {
        "branch": comparison.branch.letter,
        "rows": rows,
        "at": comparison.cluster.now,
        "number": comparison.cluster.world.journal.count,
    }


# The console of a class


def summarize_sandbox(sandbox: Sandbox) -> SandboxSummary:
    machines = sandbox.shown.tables["machines"].values()
    metrics = sandbox.shown.tables["metrics"].get("shop", {})

    def list_up_states(role: MachineRole) -> list[bool]:
        return [machine["power"] and machine["cable"] for machine in machines if machine["role"] == role]

    return {
        "is_open": sandbox.viewers > 0,
        "attempt": sandbox.attempt,
        "branch": sandbox.branch.letter,
        "control_planes": list_up_states("control-plane"),
        "workers": list_up_states("worker"),
        "success": metrics.get("success"),
        "ready": metrics.get("ready", 0),
        "desired": metrics.get("desired", 0),
        "at": sandbox.now,
    }
