"""Shifts the lessons and exercises of a group by whole days. Exams have sittings instead.

A shift is stored as `GroupDates` with `days`. Whoever changes the dates of an assignment calls `follow`.
"""

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from django.db import transaction
from django.db.models import Count, QuerySet

from courses.models import Assignment, Classroom, GroupDates, Week
from courses.term.dates import shifted


class Shift(NamedTuple):
    """The `weeks` in which a group works that many `days` later. None stands for work without a week."""

    group: str
    days: int
    weeks: list[Week | None]
    is_whole_term: bool

    @property
    def days_earlier(self) -> int:
        return -self.days


def list_shiftable(classroom: Classroom, week: Week | None = None) -> QuerySet[Assignment]:
    """The lessons and exercises of a week, or of the whole term."""
    rows = classroom.assignments.exclude(lesson="", exercise="")
    return rows.filter(week=week) if week else rows


@transaction.atomic
def shift(*, classroom: Classroom, group: str, days: int, week: Week | None = None) -> None:
    """Set the shift of a group in one week, or in the whole term. 0 days remove it."""
    Classroom.objects.select_for_update().get(pk=classroom.pk)
    rows = list_shiftable(classroom, week)
    GroupDates.objects.filter(assignment__in=rows, group=group).delete()
    if days:
        GroupDates.objects.bulk_create(_build_dates(row, group, days) for row in rows)


def follow(assignment: Assignment) -> None:
    """Shift the present dates of a lesson or an exercise for each group."""
    shifts = assignment.group_dates.values_list("group", "days")
    _replace_shifts(assignment, [(group, days) for group, days in shifts if days])


def inherit(assignment: Assignment) -> None:
    """Give a new or moved assignment the shifts of its week. The first one gets those of the whole term."""
    others = list_shiftable(assignment.classroom).exclude(pk=assignment.pk)
    peers = others.filter(week=assignment.week_id)
    if not peers.exists():
        peers = others
    shifts = GroupDates.objects.filter(assignment__in=peers).exclude(days=None).values_list("group", "days")
    shared = shifts.annotate(count=Count("pk")).filter(count=peers.count())
    _replace_shifts(assignment, [(group, days) for group, days, _count in shared])


def _replace_shifts(assignment: Assignment, shifts: Sequence[tuple[str, int]]) -> None:
    assignment.group_dates.exclude(days=None).delete()
    GroupDates.objects.bulk_create(_build_dates(assignment, group, days) for group, days in shifts)


def _build_dates(assignment: Assignment, group: str, days: int) -> GroupDates:
    zone = assignment.classroom.zone
    starts, due = shifted(assignment.starts_at, days, zone), shifted(assignment.due_at, days, zone)
    return GroupDates(assignment=assignment, group=group, days=days, starts_at=starts, due_at=due)


def list_shifts(classroom: Classroom) -> list[Shift]:
    """The shifts of all groups, by name."""
    rows = GroupDates.objects.filter(assignment__classroom=classroom)
    week_ids: dict[tuple[str, int], list[int | None]] = defaultdict(list)
    for group, days, week_id in rows.values_list("group", "days", "assignment__week"):
        if days:
            week_ids[group, days].append(week_id)
    weeks, count = [*classroom.weeks.all(), None], list_shiftable(classroom).count()
    return [
        Shift(group, days, [week for week in weeks if (week and week.pk) in ids], len(ids) == count)
        for (group, days), ids in sorted(week_ids.items())
    ]
