"""Load the rows behind a gradebook for many learners at once, with one query for each table.

All dicts are keyed by (owner, lesson number). Without activity there is no entry.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from courses.models import (
    ChainAttempt,
    FaultOutcome,
    LessonProgress,
    Mark,
    Prediction,
    QuizAnswer,
    TaskPass,
)
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import Position

Key = tuple[str, str]


@dataclass(slots=True)
class Records:
    """What learners did.

    `marks` maps a kind to the time when it was earned. `attempts` counts how often the lesson's cluster was
    begun. `helped` lists the commands of instructors by sandbox. `faulted` is the time of the first fault for
    the whole class.
    """

    progress: dict[Key, LessonProgress] = field(default_factory=dict)
    marks: dict[Key, dict[str, datetime]] = field(default_factory=lambda: defaultdict(dict))
    predictions: dict[Key, Prediction] = field(default_factory=dict)
    passes: dict[Key, TaskPass] = field(default_factory=dict)
    answers: dict[Key, list[QuizAnswer]] = field(default_factory=lambda: defaultdict(list))
    chains: dict[Key, ChainAttempt] = field(default_factory=dict)
    attempts: dict[Key, int] = field(default_factory=dict)
    helped: dict[str, list[Position]] = field(default_factory=dict)
    faulted: dict[Key, datetime] = field(default_factory=dict)

    def tries(self, key: Key) -> int:
        """How many answers the learner gave to the questions of the lesson."""
        chain = self.chains.get(key)
        return sum(answer.tries for answer in self.answers.get(key, [])) + (chain.tries if chain else 0)


def load_records(owners: Sequence[str], lesson: str = "") -> Records:
    """The records of these learners, in one lesson or in all."""
    filters: dict[str, Any] = {"learner_id__in": list(owners)}
    if lesson:
        filters["lesson"] = lesson
    records = Records()
    for progress in LessonProgress.objects.filter(**filters):
        records.progress[progress.learner_id, progress.lesson] = progress
    for mark in Mark.objects.filter(**filters):
        records.marks[mark.learner_id, mark.lesson][mark.kind] = mark.earned_at
    for prediction in Prediction.objects.filter(**filters):
        records.predictions[prediction.learner_id, prediction.lesson] = prediction
    for task_pass in TaskPass.objects.filter(**filters).order_by("-passed_at"):
        records.passes[task_pass.learner_id, task_pass.lesson] = task_pass
    for answer in QuizAnswer.objects.filter(**filters).order_by("pk"):
        records.answers[answer.learner_id, answer.lesson].append(answer)
    for chain in ChainAttempt.objects.filter(**filters):
        records.chains[chain.learner_id, chain.lesson] = chain
    outcomes = FaultOutcome.objects.filter(membership__learner__in=list(owners), state=FaultOutcome.DONE)
    for owner, number, faulted_at in outcomes.order_by("-fault__created_at").values_list(
        "membership__learner", "fault__lesson", "fault__created_at"
    ):
        records.faulted[owner, number] = faulted_at
    records.helped = sandboxes.list_instructor_commands(owners)
    records.attempts = sandboxes.count_lesson_attempts(owners)
    return records
