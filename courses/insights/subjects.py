"""How a class did in one lesson or exercise, and in the lessons of each component."""

from dataclasses import dataclass
from typing import NamedTuple

from django.db.models import Count, Max, QuerySet

from courses import catalogue
from courses.insights import questions
from courses.insights.questions import Item, Tally, add_tallies
from courses.models import Classroom, ExerciseAttempt, LessonProgress, Membership, Try
from courses.term import assignments
from k8sarch.components import COMPONENTS, Component


@dataclass
class Subject:
    """A lesson or an exercise, with the tries of a class.

    - `key`: the number of the lesson, or the slug of the exercise
    - `items`: its questions and parts, by their keys
    - `finished`, `hinted`: how many learners have finished it, and how many have opened a hint
    - `time`: the median time of those who have finished a lesson, in words
    """

    key: str
    title: str
    url: str
    items: dict[str, Item]
    finished: int = 0
    hinted: int = 0
    time: str = ""

    @property
    def percent(self) -> int | None:
        """The percentage of right first tries, without the parts that only follow an instruction."""
        return add_tallies(item.tally for item in self.items.values() if not item.is_guided).percent


class SubjectRow(NamedTuple):
    """A line in the list of lessons and exercises. `tally` is empty for an exercise."""

    key: str
    title: str
    finished: int
    tally: Tally


def load_subject(classroom: Classroom, members: QuerySet[Membership], key: str) -> Subject | None:
    """Returns None if `key` names neither a lesson nor an exercise of the class."""
    owners = members.values("learner")
    if lesson := catalogue.current().numbered(key):
        items = {item.key: item for item in questions.items_in(lesson)}
        subject = Subject(key, f"{key} {lesson.title}", lesson.url, items)
        progress = LessonProgress.objects.filter(learner__in=owners, lesson=key)
        seconds = list(progress.exclude(finished_at=None).values_list("active_seconds", flat=True))
        subject.finished, subject.time = len(seconds), questions.median_time(filter(None, seconds))
        subject.hinted = progress.filter(hints__gt=0).count()
    elif assignment := next((row for row in assignments.of_class(classroom) if row.exercise == key), None):
        item = questions.exercise_item()
        subject = Subject(key, assignment.title, assignments.url_of(assignment), {item.key: item})
        attempts = ExerciseAttempt.objects.filter(learner__in=owners, exercise=key, exam=None)
        for _owner, passes, hints in attempts.values_list("learner").annotate(
            Count("passed_at"), Max("hints")
        ):
            subject.finished += passes > 0
            subject.hinted += hints > 0
    else:
        return None
    for tried in questions.load_tries(Try.objects.filter(learner__in=owners, subject=key, is_review=False)):
        if tried.question in subject.items:
            subject.items[tried.question].add(tried)
    totals = questions.tally_quizzes(members, by="learner")
    for item in subject.items.values():
        item.correlation = questions.correlate(item, totals)
    return subject


def tally_components(members: QuerySet[Membership]) -> list[tuple[Component, Tally]]:
    """The predictions and quizzes in the lessons of each component."""
    by_lesson = questions.tally_lessons(members)
    return [
        (COMPONENTS[key], add_tallies(by_lesson.get(lesson.number, Tally()) for lesson in page.lessons))
        for key, page in catalogue.current().course.components.items()
    ]


def list_subjects(classroom: Classroom, members: QuerySet[Membership]) -> list[SubjectRow]:
    """The lessons that any of these members has opened, and the assigned exercises that any has begun."""
    owners, tallies = members.values("learner"), questions.tally_lessons(members)
    progress = LessonProgress.objects.filter(learner__in=owners)
    finished = dict(progress.values_list("lesson").annotate(Count("finished_at")))
    rows = [
        SubjectRow(number, f"{number} {lesson.title}", finished[number], tallies.get(number, Tally()))
        for lesson in catalogue.current().lessons
        if (number := lesson.number) in finished
    ]
    attempts = ExerciseAttempt.objects.filter(learner__in=owners, exam=None)
    passed = dict(attempts.values_list("exercise").annotate(Count("passed_at")))
    return rows + [
        SubjectRow(assignment.exercise, assignment.title, passed[assignment.exercise], Tally())
        for assignment in assignments.of_class(classroom)
        if assignment.exercise in passed
    ]
