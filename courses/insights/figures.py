"""The four figures at the top of the Overview, and what needs action in a class."""

from collections.abc import Iterator
from datetime import datetime
from statistics import median
from typing import NamedTuple

from django.db.models import Max
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from courses.formats import format_percent
from courses.gradebook.final_grades import compute_final_grades, weight_of
from courses.gradebook.scores import Scores
from courses.models import Assignment, ClassExam, Classroom, ScoreDelivery, Week

DAYS_NAMED = 7  # a deadline within this many days is given by its weekday


class Figure(NamedTuple):
    value: str
    caption: str
    url: str


class Action(NamedTuple):
    """Something that waits for the instructor. `label` is the text of the link to `url`."""

    message: str
    label: str
    url: str


def build_figures(classroom: Classroom, week: Week | None, scores: Scores, behind_count: int) -> list[Figure]:
    people_url = reverse("courses:people", args=[classroom.pk])
    grades = [grade for grade in compute_final_grades(scores).values() if grade is not None]
    return [
        _describe_week(classroom, week, scores),
        Figure(
            format_percent(median(grades) if grades else None),
            _("median grade so far"),
            reverse("courses:gradebook", args=[classroom.pk]),
        ),
        Figure(
            str(behind_count),
            ngettext("is behind, with overdue work", "are behind, with overdue work", behind_count),
            f"{people_url}?show=behind",
        ),
        _describe_next_exam(classroom, scores) or _describe_absent(scores, f"{people_url}?show=absent"),
    ]


def _describe_week(classroom: Classroom, week: Week | None, scores: Scores) -> Figure:
    """How many have finished the lessons and exercises of the week. Without weeks, all assigned ones."""
    columns = [
        index
        for index, assignment in enumerate(scores.assignments)
        if assignment.kind != Assignment.EXAM and (week is None or assignment.week_id == week.pk)
    ]
    url = reverse("courses:insights_subjects", args=[classroom.pk])
    if not columns:
        count = len(scores.memberships)
        return Figure(str(count), ngettext("learner", "learners", count), url)
    finished = sum(
        all(row[index].is_finished or row[index].change for index in columns) for row in scores.rows.values()
    )
    if week is None:
        caption = _("have finished all assignments")
    elif week.due_at is None:
        caption = _("have finished this week")
    else:
        caption = _("have finished this week, due %(day)s") % {"day": _name_day(classroom, week.due_at)}
    return Figure(_("%(part)d of %(whole)d") % {"part": finished, "whole": len(scores.rows)}, caption, url)


def _count_days_until(classroom: Classroom, when: datetime) -> int:
    return (timezone.localdate(when, classroom.zone) - timezone.localdate(timezone=classroom.zone)).days


def _name_day(classroom: Classroom, when: datetime) -> str:
    days = _count_days_until(classroom, when)
    if days == 0:
        return _("today")
    pattern = "l" if 0 < days < DAYS_NAMED else "j F"
    return _("on %(day)s") % {"day": date_format(when.astimezone(classroom.zone), pattern)}


def _describe_next_exam(classroom: Classroom, scores: Scores) -> Figure | None:
    """The earliest exam that is still ahead of any of these learners, with the dates of their groups."""
    now = timezone.now()
    sittings = [
        (score.dates.starts_at or now, exam)
        for exam in scores.assignments
        if exam.kind == Assignment.EXAM
        for score in scores.of_assignment(exam)
        if not score.is_finished and (ends_at := score.due_at or score.dates.starts_at) and ends_at > now
    ]
    if not sittings:
        return None
    starts_at, exam = min(sittings, key=lambda sitting: sitting[0])
    days = _count_days_until(classroom, starts_at)
    if starts_at <= now:
        value = _("Open now")
    elif days == 0:
        value = _("Today")
    else:
        value = ngettext("In %(count)d day", "In %(count)d days", days) % {"count": days}
    caption = exam.title
    if weight := weight_of(exam):
        caption = _("%(title)s, %(share)s of the grade") % {"title": caption, "share": format_percent(weight)}
    return Figure(value, caption, reverse("courses:exam_results", args=[classroom.pk, exam.pk]))


def _describe_absent(scores: Scores, url: str) -> Figure:
    return Figure(str(sum(not member.last_visited_at for member in scores.memberships)), _("never came"), url)


def find_actions(classroom: Classroom) -> Iterator[Action]:
    """What only an instructor can settle, in the whole class."""
    now = timezone.now()
    exams = ClassExam.objects.filter(assignment__classroom=classroom, released_at=None)
    written = exams.annotate(last_end=Max("sittings__ends_at")).filter(last_end__lt=now)
    for exam in written.exclude(assignment__due_at__gt=now).select_related("assignment"):
        message = _("The results of “%(title)s” are not released.") % {"title": exam.assignment.title}
        yield Action(message, _("Check and release them"), exam.results_url)
    if hasattr(classroom, "lms_course"):
        deliveries = ScoreDelivery.objects.filter(membership__classroom=classroom)
        if count := deliveries.filter(state=ScoreDelivery.REFUSED).count():
            message = ngettext("The LMS refused %(count)d score.", "The LMS refused %(count)d scores.", count)
            url = reverse("courses:gradebook", args=[classroom.pk])
            yield Action(message % {"count": count}, _("See why"), url)
    elif classroom.assignments.exists() and not has_roster(classroom):
        url = reverse("courses:people_import", args=[classroom.pk])
        yield Action(
            _("The class has no roster, so its grades carry nicknames."), _("Import the roster"), url
        )


def has_roster(classroom: Classroom) -> bool:
    return classroom.memberships.exclude(name="", email="", student_number="").exists()
