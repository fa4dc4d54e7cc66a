"""The wall of a class at one moment, small enough to store every few seconds.

A frame is compressed JSON: a list with the fields of a `MemberState` for each member, in the order of the
wall. It has ids but no nicknames, so a deleted member disappears from old frames too.
"""

import json
import zlib
from dataclasses import astuple, dataclass, replace
from typing import Any

from courses.classroom.wall.tiles import rows_of, summaries_of
from courses.learning import reports
from courses.models import Classroom


@dataclass(frozen=True, slots=True)
class MemberState:
    """One member in a frame.

    `progressed` is in seconds since the epoch, 0 before the first progress. `sandbox`, `attempt`, `branch`
    and `at` (microseconds) locate the cluster used last; "" without one. `machines` has a digit for each
    machine, the control plane before the bar: "111|1101". `success` is per cent, None if the cluster is not
    running. `hand` is the cluster time of a raised hand, or None.
    """

    member: int
    lesson: str
    step: int
    progressed: int
    misconception: str
    prediction: str
    sandbox: str
    attempt: int
    branch: str
    at: int
    machines: str
    success: int | None
    hand: int | None

    @property
    def control_planes(self) -> list[bool]:
        return [digit == "1" for digit in self.machines.partition("|")[0]]

    @property
    def workers(self) -> list[bool]:
        return [digit == "1" for digit in self.machines.partition("|")[2]]


def current_frame(classroom: Classroom) -> tuple[MemberState, ...]:
    """The class now: raised hands first, in order, then the others by urgency."""
    rows, summaries = rows_of(classroom), summaries_of(classroom)
    with_hand = sorted((row for row in rows if row.hand), key=_raised)
    others = [row for row in rows if not row.hand]
    return tuple(_member_state(row, summaries.get(row.learner_id)) for row in (*with_hand, *others))


def _raised(row: reports.LearnerRow) -> float:
    return row.hand.raised_at.timestamp() if row.hand else 0.0


def _member_state(row: reports.LearnerRow, summary: dict[str, Any] | None) -> MemberState:
    summary = summary or {"alive": False, "sandbox_id": "", "attempt": 0, "branch": "", "at": 0}
    is_alive = summary["alive"]
    success = summary.get("success")
    return MemberState(
        member=row.membership_id,
        lesson=row.lesson.number if row.lesson else "",
        step=int(row.step or 0),
        progressed=int(row.progressed_at.timestamp()) if row.progressed_at else 0,
        misconception=row.misconception,
        prediction=row.prediction,
        sandbox=str(summary["sandbox_id"]),
        attempt=summary["attempt"],
        branch=summary["branch"],
        at=summary["at"],
        machines=f"{_digits(summary['control_planes'])}|{_digits(summary['workers'])}" if is_alive else "",
        success=round(success) if is_alive and success is not None else None,
        hand=row.hand.at if row.hand else None,
    )


def _digits(machines: list[bool]) -> str:
    return "".join("1" if is_up else "0" for is_up in machines)


def without_cluster_times(frame: tuple[MemberState, ...]) -> tuple[MemberState, ...]:
    """The frame without cluster times. If two of these differ, the wall changed."""
    return tuple(replace(each, at=0) for each in frame)


def pack(frame: tuple[MemberState, ...]) -> bytes:
    return zlib.compress(json.dumps([astuple(each) for each in frame], separators=(",", ":")).encode(), 6)


def unpack(packed: bytes) -> tuple[MemberState, ...]:
    return tuple(MemberState(*fields) for fields in json.loads(zlib.decompress(packed)))


def find_member(packed: bytes, member: int) -> MemberState | None:
    """One member in a packed frame, or None. Fast enough to search the frames of a year."""
    raw = zlib.decompress(packed)
    if f"[{member}," not in raw.decode():
        return None
    return next((MemberState(*fields) for fields in json.loads(raw) if fields[0] == member), None)
