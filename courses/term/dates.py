"""The dates that count for a learner, and calendar arithmetic in the time zone of a class."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, tzinfo
from math import ceil

from courses import formats
from courses.models import Assignment, Classroom, Extension, GroupDates, Membership


@dataclass(frozen=True, slots=True)
class Dates:
    """The dates and the late rule of an assignment for one learner."""

    starts_at: datetime | None
    due_at: datetime | None
    extra_minutes: int
    is_extended: bool
    late_penalty: int
    late_days: int | None

    def has_started(self, now: datetime) -> bool:
        return self.starts_at is None or self.starts_at <= now

    def days_late(self, when: datetime) -> int:
        """The periods of 24 hours that have begun since the deadline."""
        return max(0, ceil((when.timestamp() - self.due_at.timestamp()) / formats.DAY)) if self.due_at else 0

    def share_at(self, when: datetime) -> float:
        """The share of its points, from 0 to 1, that work done at this time keeps."""
        days = self.days_late(when)
        if self.late_days is not None and days > self.late_days:
            return 0.0
        return max(0, 100 - days * self.late_penalty) / 100


def effective(
    assignment: Assignment, extension: Extension | None = None, group_dates: GroupDates | None = None
) -> Dates:
    """Apply the dates of a group, and then an extension.

    An extension never shortens the time, even if the regular deadline has moved past it.
    """
    starts = (group_dates and group_dates.starts_at) or assignment.starts_at
    due = regular_due = (group_dates and group_dates.due_at) or assignment.due_at
    if due and extension and extension.due_at:
        due = max(due, extension.due_at)
    minutes = extension.extra_minutes if extension else 0
    return Dates(starts, due, minutes, due != regular_due, assignment.late_penalty, assignment.late_days)


def dates_for(assignment: Assignment, membership: Membership) -> Dates:
    extension = assignment.extensions.filter(membership=membership).first()
    return effective(assignment, extension, assignment.group_dates.filter(group=membership.group).first())


def group_dates_of(classroom: Classroom) -> dict[tuple[str, int], GroupDates]:
    """The dates of all groups in a class, by the name of the group and the id of the assignment."""
    rows = GroupDates.objects.filter(assignment__classroom=classroom)
    return {(row.group, row.assignment_id): row for row in rows}


def extensions_of(
    classroom: Classroom, members: Iterable[Membership] | None = None
) -> dict[tuple[int, int], Extension]:
    """The extensions in a class, of these members or of all, by the ids of membership and assignment."""
    rows = Extension.objects.filter(assignment__classroom=classroom)
    if members is not None:
        rows = rows.filter(membership__in=[member.pk for member in members])
    return {(row.membership_id, row.assignment_id): row for row in rows}


def as_deadline(when: datetime) -> datetime:
    """A local time such as 23:59 includes that minute. 12:00 is exact."""
    return when.replace(second=59, microsecond=999_999) if when.minute == 59 else when


def shifted(when: datetime | None, days: int, zone: tzinfo) -> datetime | None:
    """The same time of day in `zone`, that many days later, even across a change of daylight saving time."""
    return (when.astimezone(zone) + timedelta(days=days)).astimezone(UTC) if when else None


def describe_delay(due: datetime | None, finished: datetime | None) -> str:
    """How long after the deadline something was finished, in words; "" if it was in time or has no date."""
    if due is None or finished is None or finished <= due:
        return ""
    return formats.format_duration((finished - due).total_seconds())
