"""Copies a class for the next term. Nothing about its people is copied."""

from datetime import date
from typing import Any, TypeVar

from django.contrib.auth.models import User
from django.db import models, transaction

from courses.classroom import classes
from courses.identity.codes import generate_code
from courses.models import ClassExam, Classroom, GroupDates, PreparedQuestion
from courses.models.term import Rules
from courses.term.dates import shifted

Row = TypeVar("Row", bound=models.Model)


def first_day(classroom: Classroom) -> date | None:
    """The day on which the first week starts; without weeks, the earliest date of any assignment."""
    rows: list[Rules] = [*classroom.weeks.all()] or [*classroom.assignments.all()]
    times = [when for row in rows for when in (row.starts_at, row.due_at) if when]
    return min(times).astimezone(classroom.zone).date() if times else None


@transaction.atomic
def copy_class(*, classroom: Classroom, by: User, name: str, begins: date | None) -> Classroom:
    """Make a class with the same term, moved so that its first day is `begins`. Raises Refused."""
    first = first_day(classroom)
    days = (begins - first).days if begins and first else 0
    new = classes.create(instructor=by, name=name)
    new.weights, new.drops = classroom.weights, classroom.drops
    new.time_zone, new.requires_sign_in = classroom.time_zone, classroom.requires_sign_in
    new.save()

    def move_dates(row: Rules | GroupDates) -> dict[str, Any]:
        starts, due = shifted(row.starts_at, days, new.zone), shifted(row.due_at, days, new.zone)
        return {"starts_at": starts, "due_at": due}

    weeks = {week.pk: _copy(week, classroom=new, **move_dates(week)) for week in classroom.weeks.all()}
    for question in PreparedQuestion.objects.filter(week__classroom=classroom):
        _copy(question, week=weeks[question.week_id])
    rows = {
        row.pk: _copy(row, week=weeks.get(row.week_id or 0), classroom=new, by=by, **move_dates(row))
        for row in classroom.assignments.order_by("pk")
    }
    for dates in GroupDates.objects.filter(assignment__classroom=classroom):
        _copy(dates, assignment=rows[dates.assignment_id], **move_dates(dates))
    for exam in ClassExam.objects.filter(assignment__classroom=classroom):  # each gets a new secret
        new_exam = ClassExam.objects.create(
            assignment=rows[exam.assignment_id],
            pool=exam.pool,
            tasks=exam.tasks,
            questions=exam.questions,
            task_weight=exam.task_weight,
            has_partial_credit=exam.has_partial_credit,
            minutes=exam.minutes,
            attempts=exam.attempts,
            start_code=generate_code(len(exam.start_code)),
        )
        for exam_question in exam.question_pool.all():
            _copy(exam_question, exam=new_exam)
    return new


def _copy(row: Row, **changed: Any) -> Row:
    fields = (each for each in row._meta.concrete_fields if not each.primary_key and each.name not in changed)
    kept = {field.attname: getattr(row, field.attname) for field in fields}
    return type(row)._default_manager.create(**kept, **changed)
