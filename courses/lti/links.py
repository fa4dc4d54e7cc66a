"""What a link in an LMS leads to, and which line item gets its scores.

A link names its content in the custom parameter `content`: "lesson:6.1", "exercise:node-not-ready" or
"exam:17". The first two still work when the LMS copies the course.
"""

from dataclasses import dataclass

from django.contrib.auth.models import User
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from courses import catalogue
from courses.errors import Refused
from courses.lti.claims import Launch, Role, exact
from courses.lti.services import SCORE_SCOPE
from courses.models import Assignment, Classroom, LineItem
from courses.practice import authored
from courses.term import assignments


@dataclass(frozen=True, slots=True)
class Choice:
    """`assignment` is unsaved if the class does not have it yet."""

    group: str
    assignment: Assignment

    @property
    def key(self) -> str:
        return key_of(self.assignment)

    @property
    def title(self) -> str:
        return assignments.title_of(self.assignment)

    def assign(self, by: User) -> Assignment:
        row = self.assignment
        return (
            row
            if row.pk
            else assignments.assign(classroom=row.classroom, by=by, lesson=row.lesson, exercise=row.exercise)
        )


def key_of(assignment: Assignment) -> str:
    return f"{assignment.kind}:{assignment.lesson or assignment.exercise or assignment.pk}"


def assigned(classroom: Classroom) -> dict[str, Choice]:
    rows = assignments.of_class(classroom)
    return {key_of(row): Choice(str(row.week or _("Assigned in this class")), row) for row in rows}


def choices_of(classroom: Classroom, user: User) -> dict[str, Choice]:
    """What this user can link to, by key: the term of the class, and then all other lessons and exercises."""
    others = [
        Choice(f"{module.number} {module.title}", Assignment(classroom=classroom, lesson=lesson.number))
        for course in catalogue.current().courses
        for module in course.modules
        for lesson in module.lessons
    ]
    for slug, exercise in authored.usable_by(user).items():
        group = _("Your exercises") if exercise.version else _("Practice tasks")
        others.append(Choice(group, Assignment(classroom=classroom, exercise=slug, title=exercise.title)))
    choices = assigned(classroom)
    return choices | {choice.key: choice for choice in others if choice.key not in choices}


def _find_merged(classroom: Classroom, key: str) -> Choice | None:
    """A lesson that was merged into another one is no longer offered, but its links still work."""
    kind, _colon, number = key.partition(":")
    if kind != Assignment.LESSON or catalogue.current().find_successor(number) is None:
        return None
    return Choice("", Assignment(classroom=classroom, lesson=number))


@transaction.atomic
def follow(launch: Launch, classroom: Classroom, user: User) -> tuple[str, str]:
    """Return the title and the path of what a launch opens, and store its line item. Raises Refused."""
    key, role = exact(launch.section("custom").get("content")), launch.person.role
    if not key:
        start = (
            reverse("courses:my_term")
            if role is Role.LEARNER
            else reverse("courses:lms", args=[classroom.pk])
        )
        return classroom.name, start
    Classroom.objects.select_for_update().get(pk=classroom.pk)
    choice = (
        assigned(classroom).get(key) or choices_of(classroom, user).get(key) or _find_merged(classroom, key)
    )
    if choice is None:
        raise Refused(
            _(
                "The content of this link is not part of this class. An instructor has to choose it again "
                "in the LMS."
            )
        )
    assignment, url = choice.assignment, launch.grades_url("lineitem", SCORE_SCOPE)
    if url and role is Role.INSTRUCTOR:
        assignment = choice.assign(user)
    if url and assignment.pk:
        # The link may have led to something else before. Two assignments would overwrite each other's scores.
        LineItem.objects.filter(assignment__classroom=classroom, url=url).exclude(
            assignment=assignment
        ).delete()
        # Of several links to one assignment, an instructor chooses one by opening it.
        save = (
            LineItem.objects.update_or_create if role is Role.INSTRUCTOR else LineItem.objects.get_or_create
        )
        save(assignment=assignment, defaults={"deployment": launch.deployment, "url": url})
    if assignment.kind == Assignment.EXAM and role is not Role.LEARNER:
        return choice.title, reverse("courses:exam_results", args=[classroom.pk, assignment.pk])
    return choice.title, assignments.url_of(assignment)
