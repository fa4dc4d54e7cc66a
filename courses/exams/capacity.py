"""Whether the writers of an exam fit into the running clusters, and sittings by group in which they do."""

from collections import Counter
from collections.abc import Iterable
from datetime import datetime, timedelta
from itertools import accumulate

from django.db.models import Max
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.limits import EXAM_WRITERS_MAX
from courses.models import ClassExam, GroupDates
from courses.term.dates import Dates

# How much longer than the time limit a proposed sitting is open, for those who start late.
EXAM_ARRIVAL_MINUTES = 15

QUARTER_HOUR = timedelta(minutes=15)


def count_excess_writers(exam: ClassExam, dates_of_learners: Iterable[Dates]) -> int:
    """How many learners could write at the same time from now on, if that is too many. Otherwise 0."""
    if not exam.tasks or exam.is_released:  # questions need no cluster
        return 0
    now = timezone.now()
    changes = []
    for dates in dates_of_learners:
        ends_at = dates.due_at and dates.due_at + timedelta(minutes=dates.extra_minutes)
        if ends_at is None or ends_at > now:
            changes.append((dates.starts_at or now, 1))
            if ends_at:
                changes.append((ends_at, -1))
    peak = max(accumulate(change for _at, change in sorted(changes)), default=0)
    return peak if peak > EXAM_WRITERS_MAX else 0


def count_members(exam: ClassExam) -> Counter[str]:
    """The size of each group. Learners without a group are counted under ""."""
    return Counter(exam.assignment.classroom.memberships.values_list("group", flat=True))


def propose_sittings(exam: ClassExam) -> list[GroupDates]:
    """Return unsaved dates for all groups: sittings that fit, back to back from the exam's opening or now.

    They share the time for which the exam is open, and go beyond it if that is too short. Raises Refused.
    """
    batches = _pack_groups(count_members(exam))
    assignment = exam.assignment
    now = timezone.now()
    full_hour = now.replace(minute=0, second=0, microsecond=0)
    starts_at = max(assignment.starts_at or now, full_hour + _round_up(now - full_hour))
    extra_minutes = assignment.extensions.aggregate(most=Max("extra_minutes"))["most"] or 0
    pause = _round_up(timedelta(minutes=extra_minutes))
    length = _round_up(timedelta(minutes=exam.minutes + EXAM_ARRIVAL_MINUTES))
    if batches:
        length = max(length, _divide_window(starts_at, assignment.due_at, len(batches)) - pause)
    proposal = []
    for groups in batches:
        due_at = starts_at + length
        proposal += [
            GroupDates(assignment=assignment, group=group, starts_at=starts_at, due_at=due_at)
            for group in groups
        ]
        starts_at = due_at + pause
    return proposal


def _pack_groups(sizes: Counter[str]) -> list[list[str]]:
    """Put each group into the first sitting with room, the largest first. Raises Refused."""
    # Learners without a group keep the dates of the class, so they can be there in any sitting.
    ungrouped = sizes.pop("", 0)
    room = EXAM_WRITERS_MAX - ungrouped
    batches: list[list[str]] = []
    if room < max(sizes.values(), default=0):
        largest = max(sizes, key=sizes.__getitem__, default="")
        if sizes[largest] > EXAM_WRITERS_MAX:
            raise Refused(_("%s is too large for one sitting. Split it under People.") % largest)
        raise Refused(_("Too many learners have no group: %d. Give them one under People.") % ungrouped)
    for group in sorted(sizes, key=lambda name: (-sizes[name], name.casefold())):
        for batch in batches:
            if sum(sizes[name] for name in batch) + sizes[group] <= room:
                batch.append(group)
                break
        else:
            batches.append([group])
    return sorted(batches, key=lambda batch: min(map(str.casefold, batch)))


def _divide_window(starts_at: datetime, due_at: datetime | None, parts: int) -> timedelta:
    return (due_at - starts_at) / parts // QUARTER_HOUR * QUARTER_HOUR if due_at else timedelta()


def _round_up(duration: timedelta) -> timedelta:
    return -(-duration // QUARTER_HOUR) * QUARTER_HOUR
