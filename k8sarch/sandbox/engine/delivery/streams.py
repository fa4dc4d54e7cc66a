"""The frames of one sandbox on their way to its viewers, at four levels of detail. Recent ones are kept for
reconnects.

A frame contains the changes after number `after`, up to `number`; several frames can be merged into one
without loss. The closest level gets every frame at once. The map gets news at once, and routine changes
(served visitors, rates, lease renewals, the clock) every second or two. A crowd gets the same in fewer
frames, and a hidden tab a frame every few seconds. Each text is encoded once for all viewers of a level.
"""

import secrets
import time
from collections import deque
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from math import inf
from typing import NamedTuple, cast

import orjson

from k8sarch.sandbox.engine.core.frames import STILL_PERIOD, Frame
from k8sarch.sandbox.engine.delivery.connection import CLOSER, CROWD, HIDDEN, LEVELS, MAP
from k8sarch.sandbox.limits import PRINTED_KEPT, PRINTED_LENGTH_MAX
from k8sarch.sandbox.protocol.messages import ClockState, Notice, PrintedMessage, encode
from k8sarch.sandbox.protocol.requests import DetailLevel
from k8sarch.sandbox.protocol.rows import RowPatch

MINOR_CHANGE_PERIOD = 1.0  # real seconds that minor changes may wait for others on the map
ROUTINE_PERIOD = 2.0  # real seconds that rates and lease renewals may wait; the page runs its own clock
# Real seconds after a frame in which served visitors wait. The shop has two a second, so they come in pairs.
VISITORS_PERIOD = 0.8
CROWD_PERIOD = 0.25  # real seconds between two frames for the hundreds of pages that follow a lecture
HIDDEN_PERIOD = 5.0  # real seconds between two frames for a hidden tab

KEPT_ROWS_MAX = 2_000  # changes of rows kept for a page that lost its connection
KEPT_SECONDS = 120.0  # and for how long

Fields = Mapping[str, object]
CLOCK_STATE = frozenset(ClockState.__annotations__)  # keys of a frame that are sent only when they change
# Columns of the metrics strip whose changes are news
URGENT_METRICS = frozenset({"failed", "success", "low", "last_failure", "writable", "servers", "voters"})
RENEWAL_COLUMNS = frozenset(
    {"renewed", "lease_change"}
)  # columns of a node that change when its lease is renewed
SERVED_COLUMNS = frozenset(
    {"end", "served"}
)  # columns of a run of visitors that change when one more is served


class Kept(NamedTuple):
    """A frame for pages that reconnect. As text it takes a fifth of the memory."""

    added_at: float  # real clock
    after: int
    number: int
    rows: int
    is_still: bool
    text: str


MergedPatch = tuple[bool, Fields | None]  # whether the old row is removed, and the fields that were set since


@dataclass(slots=True)
class Pending:
    """The unsent frames of one level, merged into one, and what was sent last."""

    frame: Frame | None = None
    rows: dict[tuple[str, str], MergedPatch] = field(default_factory=dict)
    # row patches of the compared branch
    beside: dict[tuple[str, str], MergedPatch] = field(default_factory=dict)
    wait: float = 0.0  # real seconds after the last frame until it is due
    sent_at: float = float("-inf")
    state: dict[str, object] = field(default_factory=dict)

    def add(self, frame: Frame, wait: float) -> None:
        """Merge a frame. It is due `wait` seconds after the last one that was sent, or earlier if the pending
        one is."""
        before = self.frame
        self.wait = wait if before is None else min(self.wait, wait)
        if before is None:
            self.frame = frame.copy()
        else:
            messages = [*before["messages"], *frame["messages"]]
            self.frame = {**before, **frame, "messages": messages, "after": before["after"]}
        for table, key, fields in frame["rows"]:
            self.rows[table, key] = _merge_patch(self.rows.get((table, key)), fields)
        for table, key, fields in _get_beside_rows(frame):
            self.beside[table, key] = _merge_patch(self.beside.get((table, key)), fields)

    def take(self, now: float) -> Frame:
        """Return the frame to send, with the state only where it has changed."""
        assert self.frame is not None, "nothing is pending"
        frame, self.frame, self.sent_at = self.frame, None, now
        frame["rows"], self.rows = _to_row_patches(self.rows), {}
        if "beside" in frame:
            frame["beside"] = {**frame["beside"], "rows": _to_row_patches(self.beside)}
            self.beside = {}
        if not frame["messages"]:
            del frame["messages"]
        state = _get_clock_state(frame)
        unchanged = {name for name, value in state.items() if self.state.get(name) == value}
        self.state |= state
        return cast(Frame, {name: value for name, value in frame.items() if name not in unchanged})


def _get_clock_state(frame: Frame) -> dict[str, object]:
    return {name: value for name, value in frame.items() if name in CLOCK_STATE}


def _get_beside_rows(frame: Frame) -> list[RowPatch]:
    return frame["beside"]["rows"] if "beside" in frame else []


def _merge_patch(before: MergedPatch | None, fields: Fields | None) -> MergedPatch:
    """Merge two patches of a row."""
    if fields is None:
        return True, None
    was_removed, earlier_fields = before or (False, None)
    return was_removed, {**(earlier_fields or {}), **fields}


def _to_row_patches(rows: dict[tuple[str, str], MergedPatch]) -> list[RowPatch]:
    """The merged patches of all rows."""
    return [
        row
        for (table, key), (is_removed, fields) in rows.items()
        for row in _patches(table, key, fields, is_removed=is_removed)
    ]


def _patches(table: str, key: str, fields: Fields | None, *, is_removed: bool) -> list[RowPatch]:
    """The patches to send for one row. A row that was removed and created again is removed first."""
    patches: list[RowPatch] = [(table, key, None)] if is_removed else []
    if fields is not None:
        patches.append((table, key, fields))
    return patches


class Streams:
    """The pending frames of one sandbox for each level, and the kept ones. `id` changes when frames no longer
    build on one another: after a jump in time, in a new branch, after a restart."""

    def __init__(self) -> None:
        self.printed: deque[PrintedMessage] = deque(maxlen=PRINTED_KEPT)
        self.printed_last = 0
        self.born = time.monotonic()
        self.restart()

    def restart(self) -> None:
        """Start a new stream: later frames do not build on earlier ones."""
        self.id = secrets.token_urlsafe(6)
        self.pending = {level: Pending() for level in LEVELS}
        self.due_at = inf  # real clock; no frame is due before it
        self.kept: deque[Kept] = deque()
        self._kept_rows = 0
        self._dropped_number = -1  # of the last frame that is no longer kept
        self.state: dict[str, object] = {}

    def numbered(self, notice: Notice) -> Notice:
        """Number a notice if it is output of kubectl, and keep it for pages that reconnect or are behind.
        Partial output is not kept, because the final notice repeats it. The numbers also grow across restarts
        of the server."""
        if notice["kind"] != "printed":
            return notice
        self.printed_last = max(self.printed_last + 1, int(time.time() * 1000))
        numbered: PrintedMessage = {**notice, "print": self.printed_last}
        if not notice.get("more"):
            self.printed.append(numbered)
            while (
                len(self.printed) > 1
                and sum(len(output["text"]) for output in self.printed) > PRINTED_LENGTH_MAX
            ):
                self.printed.popleft()
        return numbered

    def printed_since(self, last: int | None) -> list[PrintedMessage]:
        """Return the output of kubectl after the number `last`; nothing for a page that never got any."""
        return [] if last is None else [notice for notice in self.printed if notice["print"] > last]

    def add(self, frame: Frame, now: float, levels: Collection[str] = LEVELS) -> None:
        """Add a frame of the worker, with `chatter` (routine messages), for the levels that are in use. A
        page that changes to another level gets the changes from `gap`, or a whole projection."""
        chatter = frame.pop("chatter", [])
        self.keep(frame, now)
        state = _get_clock_state(frame)
        has_new_state, self.state = state != self.state, state
        for level in LEVELS:
            if level not in levels:
                self.pending[level] = Pending()
        if CLOSER in levels:
            self.pending[CLOSER].add({**frame, "messages": [*frame["messages"], *chatter]}, 0.0)
        for level, period in ((MAP, 0.0), (CROWD, CROWD_PERIOD)):
            if level in levels:
                wait = max(period, _waiting_time(frame, now - self.pending[level].sent_at))
                self.pending[level].add(frame, 0.0 if has_new_state else wait)
        if HIDDEN in levels:
            self.pending[HIDDEN].add({**frame, "messages": []}, HIDDEN_PERIOD)
        self._note_due()

    def repeat_state(self, level: DetailLevel) -> None:
        """Put the whole state of the clock into the next frame of a level. A page that has just come to this
        level can have another state than the last frame had."""
        self.pending[level].state = {}

    def _note_due(self) -> None:
        due_times = [
            pending.sent_at + pending.wait for pending in self.pending.values() if pending.frame is not None
        ]
        self.due_at = min(due_times, default=inf)

    def hurry(self) -> None:
        """Make the pending frames due now, because a notice follows that must not overtake them."""
        for pending in self.pending.values():
            pending.wait = 0.0
        self._note_due()

    def due(self, now: float) -> list[tuple[DetailLevel, Frame]]:
        """Return the levels whose frame is due, with the frame."""
        frames = [
            (level, self._add_send_time(pending.take(now), now))
            for level, pending in self.pending.items()
            if pending.frame is not None and now - pending.sent_at >= pending.wait
        ]
        self._note_due()
        return frames

    def keep(self, frame: Frame, now: float) -> None:
        """Keep the frame for pages that reconnect, for KEPT_SECONDS and up to KEPT_ROWS_MAX rows. These pages
        get no old messages. Successive frames in which only the clock has moved become one."""
        after, rows = frame["after"], len(frame["rows"])
        if self.kept and self.kept[-1].is_still and is_still(frame):
            after = self.kept.pop().after
        text = encode({**frame, "after": after, "messages": []})
        self.kept.append(Kept(now, after, frame["number"], rows, is_still(frame), text))
        self._kept_rows += rows
        while self.kept and (self._kept_rows > KEPT_ROWS_MAX or now - self.kept[0].added_at > KEPT_SECONDS):
            dropped = self.kept.popleft()
            self._kept_rows -= dropped.rows
            self._dropped_number = dropped.number

    def gap(self, since: int, now: float) -> Frame | None:
        """Return what a page may have missed since it got the number `since`, as one frame; None if that is
        not kept any more.

        Timers and verdicts change without a new number, so this includes the frames with that very number.
        A page that has them already gets the same rows again.
        """
        if not self.kept or since <= self._dropped_number:
            return None
        if not self.kept[0].after <= since <= self.kept[-1].number:
            return None
        missed = [orjson.loads(kept.text) for kept in self.kept if kept.number >= since]
        pending = Pending()
        for frame in missed:
            pending.add(frame, 0.0)
        return self._add_send_time(pending.take(now), now)

    def _add_send_time(self, frame: Frame, now: float) -> Frame:
        """Add the real time (ms) at which the frame is sent, so that a page knows how far behind it is."""
        return {**frame, "sent": round((now - self.born) * 1000)}


def is_still(frame: Frame) -> bool:
    """Whether nothing has changed in a frame except the clock."""
    return not frame["rows"] and "beside" not in frame and "verdict" not in frame


def _waiting_time(frame: Frame, quiet_seconds: float) -> float:
    """How long (real seconds) a frame may wait for others on the map, where the last one was sent
    `quiet_seconds` seconds ago. News do not wait."""
    if frame["messages"] or frame.get("verdict") is not None or not frame["rows"] and frame["speed"] > 1:
        return 0.0
    rows = (*frame["rows"], *_get_beside_rows(frame))
    # Visitors who wait leave with the next one. A frame that left in between would carry an old instant, and
    # the clock of the page would stall.
    if (quiet_seconds >= VISITORS_PERIOD or frame["speed"] > 1) and any(row[0] == "visitors" for row in rows):
        return 0.0
    waits = [_row_waiting_time(*row) for row in rows]
    routine = ROUTINE_PERIOD if frame["speed"] <= 1 else STILL_PERIOD
    return min([routine, *waits])


def _row_waiting_time(table: str, key: str, fields: Fields | None) -> float:
    """How long (real seconds) a change of a row may wait. Only routine changes wait."""
    if table == "timers" and (fields is None or not fields.get("tied")):
        return MINOR_CHANGE_PERIOD if fields is None or "count" not in fields else ROUTINE_PERIOD
    if fields is None:
        return 0.0
    if table == "metrics":
        return MINOR_CHANGE_PERIOD if URGENT_METRICS & fields.keys() else ROUTINE_PERIOD
    if table == "traffic" or (table == "nodes" and fields.keys() <= RENEWAL_COLUMNS):
        return ROUTINE_PERIOD
    if table == "visitors" and fields.keys() <= SERVED_COLUMNS:
        return ROUTINE_PERIOD
    return 0.0
