"""What a link in an LMS leads to, and which line item gets its scores.

A link names its content in the custom parameter `content`: "lesson:6.1", "exercise:node-not-ready",
"exam:17", "week:4" or "total". Exams and weeks are named by id, so their links fail in a copied course.
"""

from dataclasses import dataclass
from typing import Any

from django.contrib.auth.models import User
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from courses import catalogue
from courses.errors import Refused
from courses.gradebook.deliveries import FINAL_GRADE_MAXIMUM
from courses.lti.claims import Launch, Role, exact
from courses.lti.services import SCORE_SCOPE
from courses.models import Assignment, ClassExam, Classroom, LineItem, LmsCourse, Week
from courses.models.term import DEFAULT_POINTS
from courses.practice import authored
from courses.term import assignments

Target = Assignment | Week | Classroom
"""What a column is for. A class stands for its final grade."""


@dataclass(frozen=True, slots=True)
class Choice:
    """Something that a link can lead to.

    - `group`: its heading in the picker
    - `target`: an assignment is unsaved if the class does not have it yet
    - `points`: the maximum of its column, or 0 if it needs none
    """

    group: str
    target: Target
    points: int = DEFAULT_POINTS
    line_item: LineItem | None = None

    @property
    def key(self) -> str:
        match self.target:
            case Assignment() as row:
                return f"{row.kind}:{row.lesson or row.exercise or row.pk}"
            case Week() as week:
                return f"week:{week.pk}"
        return "total"

    @property
    def title(self) -> str:
        match self.target:
            case Assignment() as row:
                return assignments.title_of(row)
            case Week() as week:
                return str(week)
        return _("Final grade in k8sarch")

    @property
    def is_week(self) -> bool:
        return isinstance(self.target, Week)

    @property
    def lookup(self) -> dict[str, Any]:
        """The field of its LineItem, with its value."""
        return {str(self.target._meta.model_name): self.target}

    def assign(self, by: User) -> "Choice":
        """Assign it to the class, unless it is part of the class already. Raises Refused."""
        row = self.target
        if row.pk or not isinstance(row, Assignment):
            return self
        row = assignments.assign(classroom=row.classroom, by=by, lesson=row.lesson, exercise=row.exercise)
        return Choice(self.group, row, row.points)


def assigned(classroom: Classroom) -> dict[str, Choice]:
    """The final grade, the weeks and the assignments of a class, by key."""
    rows = assignments.of_class(classroom)
    line_items = {(item.assignment_id, item.week_id): item for item in LineItem.of_class(classroom.pk)}
    choices = [Choice(_("The whole term"), classroom, FINAL_GRADE_MAXIMUM, line_items.get((None, None)))]
    exams = ClassExam.objects.filter(assignment__classroom=classroom, released_at=None)
    withheld = set(exams.values_list("assignment", flat=True))
    for week in classroom.weeks.all():
        in_week = [row for row in rows if row.week_id == week.pk]
        released_points = sum(row.points for row in in_week if row.pk not in withheld)
        # A week with only an exam needs its column before the release, too.
        points = released_points or sum(row.points for row in in_week)
        choices.append(Choice(_("Whole weeks"), week, points, line_items.get((None, week.pk))))
    for row in rows:
        group = str(row.week or _("Assigned in this class"))
        choices.append(Choice(group, row, row.points, line_items.get((row.pk, None))))
    return {choice.key: choice for choice in choices}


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
def follow(launch: Launch, classroom: Classroom, user: User, role: Role) -> tuple[str, str]:
    """Return the title and the path of what a launch opens, and store its line item. Raises Refused."""
    key = exact(launch.section("custom").get("content"))
    if not key:
        return classroom.name, _find_path(classroom, classroom, role)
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
    url = launch.grades_url("lineitem", SCORE_SCOPE)
    if url and role is Role.INSTRUCTOR:
        choice = choice.assign(user)
    if url and choice.target.pk:
        _save_line_item(launch, classroom, choice, url, replaces=role is Role.INSTRUCTOR)
    return choice.title, _find_path(classroom, choice.target, role)


def _save_line_item(
    launch: Launch, classroom: Classroom, choice: Choice, url: str, *, replaces: bool
) -> None:
    """Of several links to the same content, an instructor chooses one by opening it, which `replaces` it."""
    # The link may have led to something else before. The two would overwrite each other's scores.
    LineItem.of_class(classroom.pk).filter(url=url).exclude(**choice.lookup).delete()
    known = choice.line_item
    if known and (not replaces or (known.url, known.deployment_id) == (url, launch.deployment.pk)):
        return
    fields = {"deployment": launch.deployment, "url": url, "checked_for": "", "warning": ""}
    LineItem.objects.update_or_create(**choice.lookup, defaults=fields)
    # Links are often added together. The next refresh finds the columns of the others.
    LmsCourse.objects.filter(classroom=classroom).update(roster_tried_at=None)


def _find_path(classroom: Classroom, target: Target, role: Role) -> str:
    is_learner = role is Role.LEARNER
    match target:
        case Assignment(kind=Assignment.EXAM) if not is_learner:
            return reverse("courses:exam_results", args=[classroom.pk, target.pk])
        case Assignment():
            return assignments.url_of(target)
        case Week() if is_learner:
            return reverse("courses:my_term", query={"week": target.pk}, fragment=f"week-{target.pk}")
        case Week():
            return reverse("courses:term", args=[classroom.pk], query={"week": target.pk})
    if is_learner:
        return reverse("courses:my_term")
    return reverse("courses:class" if classroom.attendees.exists() else "courses:lms", args=[classroom.pk])
