"""Adds, changes and moves the weeks of a class."""

from collections.abc import Callable, Iterable, Sequence
from datetime import UTC, datetime
from math import ceil
from typing import Any

from django.contrib.auth.models import User
from django.db import transaction
from django.utils.translation import gettext as _

from courses.catalogue.term_plan import PlannedWeek
from courses.errors import Refused
from courses.limits import WEEK_QUESTIONS_MAX, WEEKS_MAX
from courses.models import Assignment, Classroom, Extension, GroupDates, PreparedQuestion, Week
from courses.models.term import RULE_FIELDS
from courses.term import assignments, group_shifts
from courses.term.dates import shifted


@transaction.atomic
def add(*, classroom: Classroom, **fields: Any) -> Week:
    """Raises Refused."""
    if classroom.weeks.count() >= WEEKS_MAX:
        raise Refused(_("A class can have %(count)d weeks. Delete one first.") % {"count": WEEKS_MAX})
    week = classroom.weeks.create(**fields)
    _renumber(classroom)
    week.refresh_from_db(fields=["number"])
    return week


@transaction.atomic
def change(week: Week, **fields: Any) -> None:
    """Change a week. Its lessons and exercises follow, except where they differ from it. Raises Refused."""
    for row in week.assignments.exclude(lesson="", exercise=""):
        for name in RULE_FIELDS:
            if name in fields and getattr(row, name) == getattr(week, name):
                setattr(row, name, fields[name])
        if row.starts_at and row.due_at and row.due_at <= row.starts_at:
            message = _(
                "%(title)s has a date of its own, and would be due before it starts. Change it first."
            )
            raise Refused(message % {"title": assignments.title_of(row)})
        row.save()
        group_shifts.follow(row)
    Week.objects.filter(pk=week.pk).update(**fields)
    _renumber(week.classroom)


@transaction.atomic
def remove(week: Week) -> None:
    """Delete a week with its questions. Its assignments stay, without a week. Raises Refused."""
    assignments.check_not_in_lms(week)
    week.delete()
    _renumber(week.classroom)


@transaction.atomic
def move_from(week: Week, days: int) -> None:
    """Move this week and all later ones, with everything in them."""
    classroom = week.classroom
    later = list(classroom.weeks.filter(number__gte=week.number))
    rows = list(classroom.assignments.filter(week__in=later))
    _move(later, rows, lambda when: shifted(when, days, classroom.zone))
    _renumber(classroom)


@transaction.atomic
def set_zone(classroom: Classroom, name: str, *, keeps_times: bool = False) -> None:
    """Change the time zone. With `keeps_times`, a deadline at 23:59 is then at 23:59 in the new zone."""
    old, classroom.time_zone = classroom.zone, name
    classroom.save(update_fields=["time_zone"])
    if keeps_times:
        _move(
            classroom.weeks.all(),
            list(classroom.assignments.all()),
            lambda when: when.astimezone(old).replace(tzinfo=classroom.zone).astimezone(UTC),
        )
    assignments.announce(classroom)


def _move(
    weeks: Iterable[Week], rows: list[Assignment], moved: Callable[[datetime], datetime | None]
) -> None:
    extensions = list(Extension.objects.filter(assignment__in=rows))
    for extension in extensions:
        extension.due_at = extension.due_at and moved(extension.due_at)
    Extension.objects.bulk_update(extensions, ["due_at"], batch_size=200)
    group_dates = list(GroupDates.objects.filter(assignment__in=rows))
    for dates in group_dates:
        dates.starts_at = dates.starts_at and moved(dates.starts_at)
        dates.due_at = dates.due_at and moved(dates.due_at)
    GroupDates.objects.bulk_update(group_dates, ["starts_at", "due_at"], batch_size=200)
    dated: list[Week | Assignment] = [*weeks, *rows]
    for row in dated:
        row.starts_at, row.due_at = row.starts_at and moved(row.starts_at), row.due_at and moved(row.due_at)
        row.save(update_fields=["starts_at", "due_at"])


def _renumber(classroom: Classroom) -> None:
    for number, week in enumerate(classroom.weeks.order_by("starts_at", "pk"), 1):
        if week.number != number:
            Week.objects.filter(pk=week.pk).update(number=number)
    assignments.announce(classroom)


def save_question(question: PreparedQuestion) -> None:
    """Raises Refused."""
    if question.pk is None and question.week.questions.count() >= WEEK_QUESTIONS_MAX:
        message = _("A week can have %(count)d questions. Delete one first.")
        raise Refused(message % {"count": WEEK_QUESTIONS_MAX})
    question.save()
    assignments.announce(question.week.classroom)


@transaction.atomic
def apply_plan(
    *,
    classroom: Classroom,
    plan: Sequence[PlannedWeek],
    by: User | None,
    starts_at: datetime,
    due_at: datetime | None,
    **rules: Any,
) -> None:
    """Make the weeks of a plan. `starts_at` and `due_at` are those of the first one. Raises Refused."""
    Classroom.objects.select_for_update().get(pk=classroom.pk)
    if classroom.weeks.exists():
        raise Refused(_("This class already has weeks. Delete them first, or use the plan in a new class."))
    for index, planned in enumerate(plan):
        week = add(
            classroom=classroom,
            title=planned.title,
            about=planned.about,
            notes=planned.notes,
            starts_at=shifted(starts_at, 7 * index, classroom.zone),
            due_at=shifted(due_at, 7 * index, classroom.zone),
            **rules,
        )
        for lessons, is_in_class in ((planned.in_class, True), (planned.at_home, False)):
            for lesson in lessons:
                assignments.assign(
                    classroom=classroom,
                    by=by,
                    lesson=lesson.number,
                    week=week,
                    is_in_class=is_in_class,
                    points=week.points if lesson.form != "tour" else ceil(week.points / 2),
                )
        for exercise in planned.exercises:
            assignments.assign(classroom=classroom, by=by, exercise=exercise.slug, week=week)
        for number, questions in planned.questions.items():
            for each in questions:
                week.questions.create(
                    lesson=number, text=each.text, right=each.right, wrong="\n".join(each.wrong)
                )
