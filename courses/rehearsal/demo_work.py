"""Invents the work of a learner for the demo of a term. No cluster runs: the rows are written directly, with
dates in the past."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from math import exp
from random import Random
from typing import Any
from zlib import crc32

from django.db import models

from courses import catalogue
from courses.catalogue import shapes
from courses.catalogue.challenges import PASS_SCORE, Challenge
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import Lesson, Task
from courses.catalogue.questions import Choice, Predict, Question, Quiz
from courses.catalogue.variant import Variant
from courses.insights import misconceptions
from courses.insights.questions import TryRow
from courses.learning import progress, tries
from courses.learning.chain_cards import Card
from courses.models import (
    ChainAttempt,
    ExerciseAttempt,
    LessonProgress,
    Mark,
    Prediction,
    QuizAnswer,
    Step,
    TaskPass,
    Try,
)

FAILURES_MAX = 3  # after which a learner gives up


def cards_of(lesson: Lesson) -> list[Card]:
    """The causal chain of the lesson's handout, as cards that are already in order."""
    return [
        {"message": message, "moment": {"at": 0, "after": 0}, "place": place, "needs": list(range(place))}
        for place, (_time, message) in enumerate(lesson.chain)
    ]


@dataclass
class InventedLearner:
    """`ability` is that of the Rasch model: at 0, the learner gets half of the average questions right.
    `last_seen_at` is None until the learner has done something.
    """

    owner: str
    ability: float
    rng: Random
    now: datetime
    rows: list[models.Model] = field(default_factory=list)
    last_seen_at: datetime | None = None

    def knows(self, question: str, bonus: float = 0) -> bool:
        difficulty = crc32(question.encode()) % 100 / 30 - 1.65
        return self.rng.random() < 1 / (1 + exp(difficulty - self.ability - bonus))

    def choose(self, question: str, choices: Sequence[Choice], bonus: float = 0) -> Choice:
        wrong = [choice for choice in choices if not choice.is_right]
        if not wrong or self.knows(question, bonus):
            return next(choice for choice in choices if choice.is_right)
        return self.rng.choices(wrong, [0.3**index for index in range(len(wrong))])[0]

    def guess(self, lesson: Lesson, question: Question) -> tuple[Any, Any]:
        """Return an answer to a prediction, and the value that the cluster would measure."""
        if question.kind == "choice":
            return self.choose(question.ask, question.choices, -1).text, True
        true_value: Any = question.nominal
        wrong: list[Any] = [*dict(question.misconceptions), self.rng.choice(question.marks)]
        if question.kind == "shape":
            wrong = list(shapes.choices_for(question, catalogue.current().clusters[lesson.cluster]))
            true_value = min(wrong, key=lambda shape: shapes.why_wrong(question.wrong, shape))
        return true_value if self.knows(question.ask, -1) else self.rng.choice(wrong), true_value

    def do_all(self, subjects: Sequence[Lesson | Exercise], *, gives_up: bool) -> None:
        """Do lessons and exercises one after the other."""
        for subject in subjects:
            if isinstance(subject, Lesson):
                self.do_lesson(subject, gives_up=gives_up)
            else:
                self.do_exercise(subject.slug, subject.variant(0), gives_up=gives_up)
            self.last_seen_at = max(self.now, self.last_seen_at or self.now)

    def do_lesson(self, lesson: Lesson, *, gives_up: bool) -> None:
        row_keys = {"learner_id": self.owner, "lesson": lesson.number}
        row = LessonProgress(**row_keys, opened_at=self.now, acted=True, step=Step.ACT)
        row.scored_steps = lesson.scored_steps
        if lesson.predict:
            self._predict(lesson, lesson.predict)
        if lesson.task:
            self._do_task(lesson, lesson.task, gives_up=gives_up)
            row.hints = int(bool(lesson.task.hints) and not self.knows(lesson.title))
        if not gives_up:
            self._explain(lesson)
            for quiz in lesson.quizzes:
                self._answer(lesson, quiz)
            for block in lesson.blocks:
                self.now += timedelta(seconds=self.rng.randint(120, 400))
                row.blocks[block.key] = {"is_done": True, "done_at": self.now.isoformat()}
                if isinstance(block, Challenge):
                    row.blocks[block.key]["records"] = [
                        (self.now.isoformat(), self.rng.randint(PASS_SCORE, 100))
                    ]
            row.step, row.finished_at = Step.DONE, self.now
        row.progressed_at, row.active_seconds = self.now, (self.now - row.opened_at).seconds
        marks = [kind for kind in lesson.marks if not gives_up or kind == "predicted"]
        self.rows += [row, *(Mark(**row_keys, kind=kind, earned_at=self.now) for kind in marks)]

    def do_exercise(self, slug: str, variant: Variant, *, gives_up: bool) -> None:
        row = ExerciseAttempt(
            learner_id=self.owner, exercise=slug, variant=variant.number, started_at=self.now
        )
        self._check(slug, variant, gives_up=gives_up)
        row.hints = int(bool(variant.hints) and not self.knows(slug))
        row.solved_at = row.passed_at = None if gives_up else self.now
        self.rows.append(row)

    def review(self, lesson: Lesson) -> None:
        asked = [(tries.quiz_key(quiz), quiz.ask, quiz.choices) for quiz in lesson.general_quizzes]
        if lesson.predict and (question := lesson.predict.question).choices:
            asked.append((tries.prediction_key(question.kind), question.ask, question.choices))
        for key, ask, choices in asked:
            row = tries.build(self.owner, lesson.number, key, self.choose(ask, choices, 1), None, self.now)
            row.is_review = True
            self.rows.append(row)

    def _try(self, subject: str, question: str, choice: Choice, seconds: int) -> None:
        started_at, self.now = self.now, self.now + timedelta(seconds=seconds * self.rng.uniform(0.4, 2))
        self.rows.append(tries.build(self.owner, subject, question, choice, started_at, self.now))

    def _predict(self, lesson: Lesson, predict: Predict) -> None:
        row = Prediction(learner_id=self.owner, lesson=lesson.number, created_at=self.now)
        question = predict.question
        answer, value = self.guess(lesson, question)
        is_right, misconception = progress.grade(question, answer, value)
        self._try(
            lesson.number,
            tries.prediction_key(question.kind),
            Choice(str(answer), is_right, misconception),
            60,
        )
        setattr(row, question.kind, answer)
        result = {"value": value, "begun": 0, "at": 0, "message": "invented for the demo"}
        row.measured[question.kind] = {**result, "is_right": is_right, "misconception": misconception}
        row.is_right, row.misconception = is_right, misconception
        self.rows.append(row)

    def _do_task(self, lesson: Lesson, task: Task, *, gives_up: bool) -> None:
        if task.variant:
            self._check(lesson.number, task.variant, gives_up=gives_up)
        elif not gives_up:
            for index, part in enumerate(task.parts):
                if part.judged.instead and not self.knows(part.say, 1):
                    self._try(
                        lesson.number, tries.part_key(index), Choice(part.judged.instead[0][1], False), 60
                    )
                self._try(lesson.number, tries.part_key(index), Choice("", True), 80)
        if not gives_up:
            self.rows.append(
                TaskPass(learner_id=self.owner, lesson=lesson.number, task=task.name, passed_at=self.now)
            )

    def _check(self, subject: str, variant: Variant, *, gives_up: bool) -> None:
        unmet = [requirement.say for requirement in variant.criteria.requirements if not requirement.is_harm]
        for _ in range(FAILURES_MAX if gives_up else not self.knows(subject, 0.5)):
            self._try(subject, tries.part_key(0), Choice(self.rng.choice(unmet), False), 240)
        if not gives_up:
            self._try(subject, tries.part_key(0), Choice("", True), 300)

    def _explain(self, lesson: Lesson) -> None:
        if lesson.explain is None or not lesson.chain:
            return
        cards = cards_of(lesson)
        wrong = (
            [] if self.knows(lesson.explain.ask) else [Choice(self.rng.choice(cards[1:])["message"], False)]
        )
        for choice in (*wrong, Choice("", True)):
            self._try(lesson.number, tries.CARDS, choice, 70)
        row = ChainAttempt(
            learner_id=self.owner, lesson=lesson.number, cards=cards, is_right=True, created_at=self.now
        )
        row.order, row.tries, row.finished_at = list(range(len(cards))), len(wrong) + 1, self.now
        self.rows.append(row)

    def _answer(self, lesson: Lesson, quiz: Quiz) -> None:
        right = next(choice for choice in quiz.choices if choice.is_right)
        choices = dict.fromkeys([self.choose(quiz.ask, quiz.choices), right])
        for choice in choices:
            self._try(lesson.number, tries.quiz_key(quiz), choice, 35)
        row = QuizAnswer(learner_id=self.owner, lesson=lesson.number, quiz=quiz.name, choice=right.text)
        row.is_right, row.tries, row.answered_at = True, len(choices), self.now
        self.rows.append(row)

    def _mark_held(self) -> None:
        rows = sorted((row for row in self.rows if isinstance(row, Try)), key=lambda row: row.created_at)
        values = [TryRow(self.owner, *(getattr(row, name) for name in TryRow._fields[1:])) for row in rows]
        traced = misconceptions.trace(values)
        for row in rows:
            row.is_held = row.misconception in traced and traced[row.misconception].is_held_by(self.owner)

    def save(self) -> None:
        """Write the rows of a new learner, who has no summary of work yet that they could outdate."""
        self._mark_held()
        by_model: dict[Any, list[models.Model]] = defaultdict(list)
        for row in self.rows:
            by_model[type(row)].append(row)
        for model, rows in by_model.items():
            # `bulk_create` would replace the dates in `auto_now_add` fields. A raw insert keeps them.
            fields = [column for column in model._meta.concrete_fields if not column.primary_key]
            model.objects._insert(rows, fields=fields, raw=True)
