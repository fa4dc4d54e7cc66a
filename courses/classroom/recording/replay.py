"""Replay a session: the wall at any second, and a track with all events.

Seconds are real time since the start of the session. Each tile links to the exact moment of its cluster.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Count, Q, QuerySet
from django.utils import timezone

from courses import catalogue
from courses.classroom.recording.events import MARK, Event, events_of
from courses.classroom.recording.frames import MemberState, unpack
from courses.classroom.wall.glyph import Box, boxes
from courses.classroom.wall.tiles import describe_cluster, describe_progress_age
from courses.learning import needs
from courses.models import Classroom, ClassSession, Membership, SessionFrame, Step

ROWS = {MARK: 0, "fault": 1, "reveal": 1, "board": 1, "lesson": 1, "pace": 1, "clock": 1, "question": 1}
"""The row of the track for each kind of event: bookmarks, the class, or (all other kinds) learners."""

LEARNERS_ROW = 2
RULER_STEPS = (60, 120, 300, 600, 900, 1800, 3600)
RULER_MARKS = 12


@dataclass(frozen=True, slots=True)
class TrackEvent:
    """An event on the track: its second, its position in per cent, and its row."""

    event: Event
    second: int
    along: float
    row: int

    @property
    def y(self) -> int:
        """The centre of its row in the drawing."""
        return 10 + self.row * 18


@dataclass(frozen=True, slots=True)
class Tile:
    """One member at that time."""

    kept: MemberState
    nickname: str
    learner_id: str
    lesson: str
    step: str
    progress_age: str
    is_stuck: bool
    boxes: tuple[Box, ...]
    cluster_summary: str

    @property
    def is_done(self) -> bool:
        return self.kept.step == Step.DONE

    @property
    def is_failing(self) -> bool:
        return self.kept.success is not None and self.kept.success < 95


@dataclass(frozen=True, slots=True)
class WallState:
    """The wall at one second. `frame_at` is when it was recorded, or None. `gone` counts members who have
    left the class since.
    """

    second: int
    instant: datetime
    frame_at: datetime | None
    tiles: tuple[Tile, ...]
    gone: int

    @property
    def hands(self) -> int:
        return sum(tile.kept.hand is not None for tile in self.tiles)

    @property
    def stuck(self) -> int:
        return sum(tile.is_stuck for tile in self.tiles)

    @property
    def believing(self) -> int:
        return sum(bool(tile.kept.misconception) for tile in self.tiles)


def sessions_of(classroom: Classroom) -> QuerySet[ClassSession]:
    """All sessions of a class, the latest first, with the number of bookmarks."""
    return (
        ClassSession.objects.filter(classroom=classroom)
        .annotate(mark_count=Count("events", filter=Q(events__is_mark=True)))
        .order_by("-started_at", "-id")
    )


def seconds_of(session: ClassSession) -> int:
    """The length of the session so far."""
    return max(1, int(((session.ended_at or timezone.now()) - session.started_at).total_seconds()))


def wall_at(session: ClassSession, second: int) -> WallState:
    """The wall at that second: the last frame recorded by then."""
    instant = session.started_at + timedelta(seconds=second)
    # A frame belongs to the whole second in which it was recorded.
    frame = (
        session.frames.filter(recorded_at__lt=instant + timedelta(seconds=1))
        .order_by("-recorded_at", "-id")
        .first()
    )
    if frame is None:
        return WallState(second, instant, None, (), 0)
    members = {member.pk: member for member in Membership.objects.filter(classroom_id=session.classroom_id)}
    states = unpack(bytes(frame.shown))
    stuck = needs.find_stuck(dict(_waiting(states, frame.recorded_at)))
    tiles = tuple(
        _tile(each, members[each.member], frame, is_stuck=each.member in stuck)
        for each in states
        if each.member in members
    )
    return WallState(second, instant, frame.recorded_at, tiles, len(states) - len(tiles))


def _waiting(frame: tuple[MemberState, ...], at: datetime) -> Iterator[tuple[int, needs.Waiting]]:
    """Members who were working on a lesson, with the time since their last progress."""
    for state in frame:
        lesson = catalogue.current().numbered(state.lesson) if state.lesson else None
        if lesson and state.progressed and state.step != Step.DONE and state.machines:
            yield state.member, needs.Waiting(at.timestamp() - state.progressed, lesson.minutes)


def _tile(state: MemberState, member: Membership, frame: SessionFrame, *, is_stuck: bool) -> Tile:
    lesson = catalogue.current().numbered(state.lesson) if state.lesson else None
    seconds = frame.recorded_at.timestamp() - state.progressed if state.progressed else None
    machines = [*state.control_planes, *state.workers]
    return Tile(
        kept=state,
        nickname=member.nickname,
        learner_id=member.learner_id,
        lesson=lesson.number if lesson else "",
        step=str(Step(state.step).shown.label) if state.step else "",
        progress_age=describe_progress_age(seconds, is_done=state.step == Step.DONE, is_stuck=is_stuck),
        is_stuck=is_stuck,
        boxes=tuple(boxes(state.control_planes, state.workers)) if machines else (),
        cluster_summary=describe_cluster(machines, exists=bool(state.sandbox)),
    )


def track_events(session: ClassSession) -> list[TrackEvent]:
    """Every event of the session on its track, in order."""
    duration = seconds_of(session)
    events = []
    for event in events_of(session):
        second = min(max(int((event.at - session.started_at).total_seconds()), 0), duration)
        row = ROWS.get(event.kind, LEARNERS_ROW)
        events.append(TrackEvent(event, second, round(100 * second / duration, 2), row))
    return events


def ruler(session: ClassSession) -> list[tuple[float, datetime]]:
    """The time scale under the track: position in per cent, and time of day."""
    duration = seconds_of(session)
    step = next((each for each in RULER_STEPS if duration / each <= RULER_MARKS), RULER_STEPS[-1])
    begun = session.started_at.timestamp()
    first = (int(begun) // step + 1) * step
    marks = range(first, int(begun + duration) + 1, step)
    return [
        (round(100 * (mark - begun) / duration, 2), session.started_at + timedelta(seconds=mark - begun))
        for mark in marks
    ]
