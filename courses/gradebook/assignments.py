"""Lessons that a class should do.

A late lesson earns the same marks; the pages only say that it is late.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import F
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue, formats, notices
from courses.catalogue.lesson import Lesson
from courses.errors import Refused
from courses.limits import ASSIGNMENTS_MAX
from courses.models import Assignment, Classroom, LessonProgress


@transaction.atomic
def assign(*, classroom: Classroom, lesson: Lesson, due: datetime | None, by: User) -> Assignment:
    """Assign `lesson` to the class, with an optional due date. Assigning it again changes the date. Raises
    Refused.
    """
    others = classroom.assignments.exclude(lesson=lesson.number)
    if others.count() >= ASSIGNMENTS_MAX:
        raise Refused(
            _("This class has %(count)d assignments, the maximum. Unassign one first.")
            % {"count": ASSIGNMENTS_MAX}
        )
    assignment, _is_new = Assignment.objects.update_or_create(
        classroom=classroom, lesson=lesson.number, defaults={"due": due, "by": by}
    )
    transaction.on_commit(lambda: notices.refresh_class(classroom.pk))
    return assignment


@transaction.atomic
def assign_missing(*, classroom: Classroom, lessons: Iterable[Lesson], by: User) -> int:
    """Assign those of `lessons` that are not assigned yet, without a due date. Returns their number. Raises
    Refused.
    """
    assigned = set(classroom.assignments.values_list("lesson", flat=True))
    missing = [lesson for lesson in lessons if lesson.number not in assigned]
    for lesson in missing:
        assign(classroom=classroom, lesson=lesson, due=None, by=by)
    return len(missing)


@transaction.atomic
def withdraw(*, classroom: Classroom, lesson: str) -> None:
    """Remove an assignment. Learners keep what they did in the lesson."""
    Assignment.objects.filter(classroom=classroom, lesson=lesson).delete()
    transaction.on_commit(lambda: notices.refresh_class(classroom.pk))


@dataclass(frozen=True, slots=True)
class AssignedLesson:
    """An assignment as one learner sees it. `finished` is None until the lesson is done."""

    lesson: Lesson
    classroom: Classroom
    due: datetime | None
    finished: datetime | None
    now: datetime

    @property
    def is_over(self) -> bool:
        """Whether the lesson is overdue."""
        return self.finished is None and self.due is not None and self.due < self.now

    @property
    def message(self) -> str:
        """The state in words."""
        if self.finished is not None:
            late = describe_delay(self.due, self.finished)
            if not late:
                return _("done")
            return _("done %(late)s after it was due; it counts in full") % {"late": late}
        if self.due is None:
            return _("no due date")
        if self.is_over:
            ago = formats.format_duration((self.now - self.due).total_seconds())
            return _("was due %(ago)s ago; it still counts in full") % {"ago": ago}
        return _("due %(when)s") % {"when": formats.format_time(self.due)}


def describe_delay(due: datetime | None, finished: datetime | None) -> str:
    """How long after the due date something was finished, in words; "" if it was in time or has no date."""
    if due is None or finished is None or finished <= due:
        return ""
    return formats.format_duration((finished - due).total_seconds())


def assigned_lessons(owner: str) -> list[AssignedLesson]:
    """The assignments from all classes of this browser's learner: open ones by due date, then finished
    ones.
    """
    rows = (
        Assignment.objects.filter(classroom__memberships__learner_id=owner)
        .select_related("classroom")
        .order_by("due", "pk")[: ASSIGNMENTS_MAX * 2]
    )
    finished = dict(LessonProgress.objects.filter(learner_id=owner).values_list("lesson", "finished"))
    now, lessons = timezone.now(), catalogue.current()
    assigned = [
        AssignedLesson(lesson, row.classroom, row.due, finished.get(row.lesson), now)
        for row in rows
        if (lesson := lessons.numbered(row.lesson)) is not None
    ]
    return sorted(assigned, key=lambda each: (each.finished is not None, each.due is None, each.due or now))


def of_class(classroom: Classroom) -> list[tuple[Assignment, Lesson]]:
    """The assignments of a class, by due date. Those without a date come last."""
    lessons = catalogue.current()
    rows = classroom.assignments.order_by(F("due").asc(nulls_last=True), "pk")
    return [(row, lesson) for row in rows if (lesson := lessons.numbered(row.lesson)) is not None]
