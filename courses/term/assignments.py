"""Assigns lessons, exercises and exams to a class."""

from typing import Any

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import F
from django.urls import reverse
from django.utils.translation import gettext as _

from courses import catalogue, notices
from courses.errors import Refused
from courses.limits import ASSIGNMENTS_MAX
from courses.models import Assignment, Classroom, ScoreDelivery, Week
from courses.models.term import RULE_FIELDS
from courses.practice import attempts
from courses.term import group_shifts


@transaction.atomic
def assign(
    *,
    classroom: Classroom,
    by: User | None,
    lesson: str = "",
    exercise: str = "",
    title: str = "",
    week: Week | None = None,
    **fields: Any,
) -> Assignment:
    """Assign a lesson by its number, an exercise by its slug, or, with only a title, a new exam.

    It takes the rules of `week`, and then `fields`. If it is assigned already, only those change. Raises
    Refused.
    """
    Classroom.objects.select_for_update().get(pk=classroom.pk)
    row = None
    if lesson or exercise:
        title = _current_title(lesson, exercise)
        row = classroom.assignments.filter(lesson=lesson, exercise=exercise).first()
    if not title:
        raise Refused(_("There is no such lesson or exercise. Nothing was assigned."))
    if row is None:
        if classroom.assignments.count() >= ASSIGNMENTS_MAX:
            message = _("A class can have %(count)d assignments. Unassign some first.")
            raise Refused(message % {"count": ASSIGNMENTS_MAX})
        row = Assignment(classroom=classroom, lesson=lesson, exercise=exercise, by=by)
    is_new, old_week_id = row.pk is None, row.week_id
    inherited = {"week": week, **{name: getattr(week, name) for name in RULE_FIELDS}} if week else {}
    for name, value in {"title": title[:120], **inherited, **fields}.items():
        setattr(row, name, value)
    row.save()
    if row.kind != Assignment.EXAM:
        update_group_dates(row, has_new_week=is_new or row.week_id != old_week_id)
    announce(classroom)
    return row


def update_group_dates(assignment: Assignment, *, has_new_week: bool) -> None:
    if has_new_week:
        group_shifts.inherit(assignment)
    else:
        group_shifts.follow(assignment)


def check_not_in_lms(graded: Assignment | Week) -> None:
    """Raise Refused while its column in an LMS has scores. Nothing could clear them after its deletion."""
    field = "week" if isinstance(graded, Week) else "assignment"
    rows = ScoreDelivery.objects.filter(
        **{field: graded, f"{field}__line_item__isnull": False}, membership__lms_member__is_enrolled=True
    ).exclude(state=ScoreDelivery.REFUSED)
    if any("scoreGiven" in each.content or each.state == ScoreDelivery.WAITING for each in rows):
        raise Refused(
            _(
                "The LMS has scores for this, so it stays. Set its points to 0, which clears them, and try "
                "again in a few minutes."
            )
        )


def announce(classroom: Classroom) -> None:
    """Update the open pages of the class after a change to its term."""
    transaction.on_commit(lambda: notices.refresh_class(classroom.pk))


def _current_title(lesson: str, exercise: str) -> str:
    if lesson:
        found = catalogue.current().find_successor(lesson)
        if found and found.number != lesson:
            values = {"old": lesson, "new": found.number, "title": found.title}
            return _("%(old)s, now part of %(new)s %(title)s") % values
        return f"{found.number} {found.title}" if found else ""
    task = attempts.find_exercise(exercise)
    return task.title if task else ""


def title_of(assignment: Assignment) -> str:
    """The title, with the number of a lesson. Makes no query."""
    current = _current_title(assignment.lesson, "") if assignment.lesson else ""
    return current or assignment.title or assignment.lesson or assignment.exercise


def url_of(assignment: Assignment) -> str:
    """Where a learner works on it. Makes no query."""
    if assignment.kind == Assignment.EXAM:
        return reverse("courses:class_exam", args=[assignment.pk])
    if assignment.exercise:
        return reverse("courses:exercise", args=[assignment.exercise])
    lesson = catalogue.current().find_successor(assignment.lesson)
    return lesson.url if lesson else reverse("courses:lessons")


def of_class(classroom: Classroom) -> list[Assignment]:
    """The assignments of a class, by week and deadline, without lessons that the course no longer has."""
    order = (F("week__number").asc(nulls_last=True), F("due_at").asc(nulls_last=True), "pk")
    rows, lessons = classroom.assignments.select_related("week").order_by(*order), catalogue.current()
    return [row for row in rows if not row.lesson or lessons.find_successor(row.lesson)]
