"""The wall of a class: one tile for each learner, from the database and the running clusters."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from statistics import median
from typing import Any

from asgiref.sync import async_to_sync
from django.utils import timezone
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from courses import formats
from courses.classroom import presence
from courses.classroom.memo import followed, polled
from courses.classroom.wall.glyph import Box, cluster_boxes
from courses.classroom.wall.sparklines import Sparklines
from courses.learning import needs, reports
from courses.learning.reports import Aggregates, LearnerRow
from courses.models import Classroom, Hand
from courses.practice import attempts
from k8sarch.sandbox import api as sandboxes

SPARKLINES = Sparklines()
"""The sparklines of answered requests, for all walls of this process."""


@dataclass(frozen=True, slots=True)
class Tile:
    """One learner on the wall.

    `spark` has the points of the sparkline. `success` is per cent, None without a cluster. `elsewhere` is the
    number of the learner's lesson if it is not the class's. `hand_up` says how long a hand has been up.
    `has_left`: the learner has no page open.
    """

    row: LearnerRow
    progress_age: str
    is_stuck: bool
    boxes: tuple[Box, ...]
    cluster_summary: str
    spark: str
    success: int | None
    sandbox_id: str
    elsewhere: str
    hand_up: str
    has_left: bool

    @property
    def is_failing(self) -> bool:
        return self.success is not None and self.success < 95

    @property
    def key(self) -> str:
        return f"tile-{self.row.learner_id}"

    @property
    def spark_end(self) -> str:
        """The last point of the line, as a path that draws a dot."""
        return f"M{self.spark.rpartition(' ')[2].replace(',', ' ')}h0" if self.spark else ""


@dataclass(frozen=True, slots=True)
class Wall:
    """What a console or a projector shows of a class."""

    tiles: tuple[Tile, ...]
    numbers: Aggregates

    @property
    def answered(self) -> int | None:
        """Answered requests in per cent: the median of the running clusters, or None."""
        rates = [tile.success for tile in self.tiles if tile.success is not None and not tile.has_left]
        return round(median(rates)) if rates else None

    def tile_of(self, learner_id: str) -> Tile | None:
        return next((tile for tile in self.tiles if tile.row.learner_id == learner_id), None)


@followed
def learners_on_wall(classroom: Classroom) -> list[str]:
    """Whoever is present or has raised a hand. Only a class that works alone has a wall."""
    if not classroom.lesson or classroom.lectures.filter(ended_at=None).exists():
        return []
    hands = Hand.objects.filter(membership__classroom=classroom, lowered_at=None)
    return sorted(
        {*presence.present_learners(classroom), *hands.values_list("membership__learner", flat=True)}
    )


@followed
def rows_of(classroom: Classroom) -> list[LearnerRow]:
    learner_ids = learners_on_wall(classroom)
    return reports.class_rows(classroom, learner_ids) if learner_ids else []


@followed
def saved_summaries_of(classroom: Classroom) -> dict[str, dict[str, Any]]:
    learner_ids = learners_on_wall(classroom)
    return attempts.load_visible_summaries([classroom], learner_ids) if learner_ids else {}


@polled
def summaries_of(classroom: Classroom) -> dict[str, dict[str, Any]]:
    """Map each learner to the current summary of their cluster. In the render thread, which must not wait
    for the event loop, `LiveClass` provides the result."""
    return async_to_sync(sandboxes.add_live_state)(saved_summaries_of(classroom))


@polled
def wall_of(classroom: Classroom) -> Wall:
    rows, summaries = rows_of(classroom), summaries_of(classroom)
    now = timezone.now()
    stuck = needs.find_stuck(
        {
            row.membership_id: needs.Waiting((now - row.progressed_at).total_seconds(), row.lesson.minutes)
            for row in rows
            if row.lesson and row.progressed_at and not row.is_done
            if row.learner_id in summaries
            and summaries[row.learner_id]["is_open"]  # a learner who left is not stuck
        }
    )
    unsorted = [
        _tile(classroom, row, summaries.get(row.learner_id), now, is_stuck=row.membership_id in stuck)
        for row in rows
    ]
    tiles = tuple(sorted(unsorted, key=urgency))
    return Wall(tiles=tiles, numbers=reports.aggregates(rows))


def urgency(tile: Tile) -> tuple[int, float, str]:
    """The order of the wall: raised hands, the first one first; then stuck learners and those at work, by
    last progress; then newcomers; then those who are finished; then those who have left.
    """
    row = tile.row
    name = row.nickname.casefold()
    if tile.has_left:
        return (5, 0.0, name)
    if row.hand is not None:
        return (0, row.hand.raised_at.timestamp(), name)
    if row.progressed_at is None:
        return (3, 0.0, name)
    return (4 if row.is_done else 1 if tile.is_stuck else 2, row.progressed_at.timestamp(), name)


def _tile(
    classroom: Classroom,
    row: LearnerRow,
    summary: dict[str, Any] | None,
    now: datetime,
    *,
    is_stuck: bool,
) -> Tile:
    seconds = (now - row.progressed_at).total_seconds() if row.progressed_at else None
    live_state = summary if summary is not None and summary["alive"] else None
    machines = [*live_state["control_planes"], *live_state["workers"]] if live_state else []
    success = None if live_state is None or live_state["success"] is None else round(live_state["success"])
    is_elsewhere = row.lesson is not None and classroom.lesson not in ("", row.lesson.number)
    has_left = not presence.has_learner(row.learner_id)
    age = "" if row.is_writing else describe_progress_age(seconds, is_done=row.is_done, is_stuck=is_stuck)
    return Tile(
        row=row,
        progress_age=_("has left") if has_left else age,
        has_left=has_left,
        is_stuck=is_stuck,
        boxes=cluster_boxes(tuple(live_state["control_planes"]), tuple(live_state["workers"]))
        if live_state
        else (),
        cluster_summary=describe_cluster(machines, exists=summary is not None),
        spark=""
        if live_state is None or success is None
        else SPARKLINES.record(str(live_state["sandbox_id"]), live_state["at"], success),
        success=success,
        sandbox_id=str(summary["sandbox_id"]) if summary else "",
        elsewhere=row.lesson.number if is_elsewhere and row.lesson else "",
        hand_up=describe_hand_age((now - row.hand.raised_at).total_seconds()) if row.hand else "",
    )


def describe_hand_age(seconds: float) -> str:
    """How long a hand has been up, in whole minutes, so that a tile rarely changes."""
    return _("%(minutes)d min") % {"minutes": seconds // 60} if seconds >= 60 else _("< 1 min")


def describe_cluster(machines: Sequence[bool], *, exists: bool) -> str:
    """How many machines are up. `machines` is empty while the cluster is not running."""
    if not exists:
        return _("No cluster yet.")
    if not machines:
        return _("The cluster is not running.")
    return _describe_machines(sum(machines), len(machines), get_language())


@lru_cache(maxsize=512)
def _describe_machines(up: int, all: int, language: str | None) -> str:
    """Cached for each language, because a hundred tiles need few different sentences."""
    return _("%(up)d of %(all)d machines are up.") % {"up": up, "all": all}


def describe_progress_age(seconds: float | None, *, is_done: bool, is_stuck: bool) -> str:
    """Format the time since the learner's last progress: None before the first. "" for a finished learner."""
    if seconds is None:
        return _("not started")
    if is_done:
        return ""
    duration = formats.format_duration(seconds // 10 * 10)  # so that a tile rarely changes
    return (_("stuck, %(duration)s") if is_stuck else _("%(duration)s ago")) % {"duration": duration}
