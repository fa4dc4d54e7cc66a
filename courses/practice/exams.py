"""Begins and scores mock exams, and has what the sittings of all exams share.

The time and the passing score are those of the CKA and the CKAD:
https://docs.linuxfoundation.org/tc-docs/certification/faq-cka-ckad-cks
"""

from collections import Counter
from dataclasses import dataclass
from datetime import timedelta
from random import Random
from typing import NamedTuple

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from courses import catalogue
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import Lesson, sort_key
from courses.catalogue.what_next import Domain, Exam
from courses.models import ExerciseAttempt, Learner, Sitting
from courses.practice import attempts, domains
from k8sarch.sandbox import api as sandboxes

DURATION = timedelta(hours=2)
PASSING_PERCENT = 66
EXAMS_KEPT = 10  # of one learner
LESSONS_SHOWN = 8


class ExamTask(NamedTuple):
    attempt: ExerciseAttempt
    exercise: Exercise
    domain: str


class DomainScore(NamedTuple):
    domain: Domain
    solved: int
    tasks: int


@dataclass(frozen=True, slots=True)
class Score:
    """`to_read`: the lessons of the missed tasks and questions, the most often missed first."""

    domains: list[DomainScore]
    to_read: list[Lesson]

    @property
    def percent(self) -> int:
        """Each domain counts with its published weight."""
        earned = sum(each.domain.percent * each.solved / each.tasks for each in self.domains)
        return round(100 * earned / (sum(each.domain.percent for each in self.domains) or 1))

    @property
    def is_passed(self) -> bool:
        return self.percent >= PASSING_PERCENT


def unfinished(owner: str) -> Sitting | None:
    """The learner's exam that runs, or a mock exam that has no score yet."""
    is_open = Q(ends_at__gt=timezone.now()) | Q(class_exam=None, attempts__result={})
    return Sitting.objects.filter(is_open, learner_id=owner).last()


def withheld(owner: str) -> QuerySet[Sitting]:
    """The learner's sittings whose results are not released."""
    return Sitting.objects.filter(learner_id=owner, class_exam__isnull=False, class_exam__released_at=None)


@transaction.atomic
def begin(*, owner: str, exam: Exam) -> Sitting:
    """Draw the tasks and start the clock. If an exam is unfinished, return that instead."""
    learner, _is_new = Learner.objects.select_for_update().get_or_create(id=owner)
    if earlier := unfinished(owner):
        return earlier
    seen = set(learner.exercise_attempts.values_list("exercise", flat=True))
    mock = learner.sittings.create(name=exam.name, ends_at=timezone.now() + DURATION)
    for exercise in domains.draw(exam, seen, Random()):
        attempts.begin(exam=mock, exercise=exercise)
    for old in learner.sittings.filter(class_exam=None).order_by("-pk")[EXAMS_KEPT:]:
        sandboxes.remove(list(filter(None, map(attempts.find_sandbox, old.attempts.all()))))
        old.delete()
    return mock


def end(sitting: Sitting) -> None:
    """End an exam before its time is over."""
    now = timezone.now()
    Sitting.objects.filter(pk=sitting.pk, ends_at__gt=now).update(ends_at=now, clock_checked_at=None)


def tasks_in(sitting: Sitting) -> list[ExamTask]:
    """The tasks in their order, without those that no longer exist."""
    return [
        ExamTask(attempt, exercise, domains.domain_of(exercise, sitting.name))
        for attempt in sitting.attempts.order_by("pk")
        if (exercise := attempts.find_exercise(attempt.exercise, attempt.version))
    ]


def score_of(mock: Sitting) -> Score | None:
    """The score, once it is known and released. In `domains`, only whole tasks count."""
    if mock.is_withheld or mock.attempts.filter(result={}).exists():
        return None
    tasks, exam = tasks_in(mock), domains.exams().get(mock.name)
    scores = []
    for domain in exam.domains if exam else ():
        if results := [task.attempt.is_passed for task in tasks if task.domain == domain.title]:
            scores.append(DomainScore(domain, sum(results), len(results)))
    missed = Counter(
        number for task in tasks if not task.attempt.is_passed for number in task.exercise.lessons
    )
    missed.update(
        mock.answers.filter(credit__lt=1)
        .exclude(question__lesson="")
        .values_list("question__lesson", flat=True)
    )
    numbers = sorted(missed, key=lambda number: (-missed[number], sort_key(number)))
    return Score(scores, list(filter(None, map(catalogue.current().numbered, numbers)))[:LESSONS_SHOWN])
