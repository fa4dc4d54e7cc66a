"""The blocks `predict` and `quiz`: questions with a right answer, and wrong ones that name misconceptions."""

from dataclasses import dataclass
from fnmatch import fnmatchcase
from hashlib import sha256
from typing import Annotated, Self

from pydantic import Field, model_validator

from courses.catalogue import prose
from courses.catalogue.document import Derived, Mistake, Model, NamedModel, require_known
from courses.catalogue.fields import (
    NUMBER,
    Arguments,
    Misconception,
    Number,
    OneOf,
    OneOrMore,
    Text,
    YesOrNo,
    check_arguments,
    must_match,
    text_stands_for,
)
from k8sarch.sandbox.checks import CHECKS, MEASURES

ShapePattern = Annotated[str, must_match(r"(machines|components)/[a-z0-9/*-]+", "a machine or a component")]


@dataclass(frozen=True, slots=True)
class Choice:
    """An answer that a learner can pick. A wrong one names the misconception behind it."""

    text: str
    is_right: bool
    misconception: str = ""
    reply: str = ""


class WrongAnswer(Model):
    """The misconception behind a wrong answer, and a `reply` that says why this answer fails."""

    belief: Misconception
    reply: Text = ""


WrongAnswers = dict[str, Annotated[WrongAnswer, text_stands_for("belief", WrongAnswer)]]


class Question(Model):
    """One thing to predict. The `measure` scores the answer against the learner's own cluster.

    - choice: the answer `right` is right if the measurement agrees.
    - number: on a scale between `from` and `to`. `right` is the approximate answer, for learners without a
      cluster. `yet` says what has not happened while the time still runs.
    - shape: a machine or a component that matches a pattern in `among`.

    `wrong` has the misconception behind each wrong answer, number or pattern.
    """

    kind: Annotated[str, OneOf("kind", ("choice", "number", "shape"))] = "choice"
    ask: Text
    measure: Annotated[Text, OneOf("measure", MEASURES)] = ""
    arguments: Arguments = {}
    right: Text = ""
    wrong_answers: WrongAnswers = Field({}, alias="wrong")
    smallest: Number = Field(0, alias="from")
    largest: Number = Field(0, alias="to")
    unit: str = ""
    yet: Text = ""
    within_percent: Number = Field(10, alias="within")
    among: OneOrMore[ShapePattern] = ()
    choices: Derived[tuple[Choice, ...]] = ()

    @model_validator(mode="after")
    def _check_measure(self) -> Self:
        if self.measure:
            check_arguments(MEASURES, self.measure, self.arguments, "measure")
        if self.measure == "happened":  # it passes its other arguments to a check
            check = self.arguments["check"]
            if not isinstance(check, str):
                raise Mistake("'check' must be text", "with", "check")
            others = {key: value for key, value in self.arguments.items() if key not in ("check", "message")}
            require_known("check", check, CHECKS, "with", "check")
            check_arguments(CHECKS, check, others, "with", "check")
        return self

    @model_validator(mode="after")
    def _check_answers(self) -> Self:
        if self.kind == "choice":
            self.require("right", "wrong_answers")
            _check_choices(self.right, self.wrong_answers)
            return self
        pattern = NUMBER if self.kind == "number" else prose.SHAPE
        for answer in self.wrong_answers:
            if not pattern.fullmatch(answer):
                raise Mistake(f"{answer!r} is not a {self.kind}", "wrong", answer)
        if self.kind == "shape":
            self.require("among")
        else:
            self._check_scale()
        return self

    def _check_scale(self) -> None:
        self.require("right", "smallest", "largest")
        if not NUMBER.fullmatch(self.right):
            raise Mistake(f"'right' must be a whole number, not {self.right!r}", "right")
        if not self.smallest <= self.nominal <= self.largest or self.smallest == self.largest:
            raise Mistake(
                f"the number {self.nominal} is not between from ({self.smallest}) and to ({self.largest})"
            )

    def add_choices(self, seed: str) -> Self:
        """Return the question with its `choices`, if it is of that kind."""
        if self.kind != "choice":
            return self
        return self.replace(choices=_shuffle_choices(self.right, self.wrong_answers, seed))

    def find_reply(self, answer: str | int, misconception: str) -> str:
        """Return the reply to a wrong answer that shows `misconception`, or "" if the lesson has none."""
        replies = {
            key: wrong.reply for key, wrong in self.wrong_answers.items() if wrong.belief == misconception
        }
        if self.kind == "number":
            return replies[min(replies, key=lambda key: abs(int(key) - int(answer)))] if replies else ""
        if self.kind == "shape":
            return next((reply for key, reply in replies.items() if fnmatchcase(str(answer), key)), "")
        return replies.get(str(answer), "")

    @property
    def nominal(self) -> int:
        """The approximate answer, if it is a number."""
        return int(self.right) if self.kind == "number" else 0

    @property
    def misconceptions(self) -> tuple[tuple[int, str], ...]:
        """The wrong numbers, each with its misconception."""
        if self.kind != "number":
            return ()
        return tuple((int(number), wrong.belief) for number, wrong in self.wrong_answers.items())

    @property
    def wrong(self) -> tuple[tuple[str, str], ...]:
        """The patterns of wrong shapes, each with its misconception."""
        if self.kind != "shape":
            return ()
        return tuple((pattern, wrong.belief) for pattern, wrong in self.wrong_answers.items())

    @property
    def pace(self) -> int:
        """The step of the scale: 1, 2, 5, 10, 20, 50 and so on, so that there are a hundred steps or
        fewer."""
        min_step = (self.largest - self.smallest) / 100
        return next(
            base * 10**power for power in range(9) for base in (1, 2, 5) if base * 10**power >= min_step
        )

    @property
    def middle(self) -> int:
        """Where the thumb of the slider waits until the learner moves it. It must not reveal the answer."""
        return (self.smallest + self.largest) // 2 // self.pace * self.pace

    @property
    def marks(self) -> tuple[int, ...]:
        """The numbers under the scale: its ends and three evenly between them."""
        span = self.largest - self.smallest
        return tuple(self.smallest + span * quarter // 4 for quarter in range(5))


@dataclass(frozen=True, slots=True)
class Predict:
    """The question before the experiment. `because` is shown with the measured result.

    `is_reviewable`: whether a review can ask the question again, without the cluster.
    """

    name: str
    question: Question
    because: str
    is_reviewable: bool
    kind: str = "predict"
    exam_ask: str = ""


class PredictBlock(Question, NamedModel):
    """A question before the experiment."""

    because: Text = ""
    again: YesOrNo = True
    exam_ask: Text = ""

    def to_part(self, name: str) -> Predict:
        question = self.add_choices(seed=f"predict {name}")
        return Predict(name, question, self.because, is_reviewable=self.again, exam_ask=self.exam_ask)


@dataclass(frozen=True, slots=True)
class Quiz:
    """A question with choices. It comes from a quiz block, an incident, or the review of a prediction.

    With `is_for_review`, its lesson does not ask it. Reviews, tests and instructors do.
    """

    name: str
    ask: str
    choices: tuple[Choice, ...]
    because: str
    kind: str = "quiz"
    is_for_review: bool = False
    exam_ask: str = ""


class QuizBlock(NamedModel):
    """A question after the explanation. `wrong` has the misconception behind each wrong answer."""

    ask: Text
    right: Text
    wrong: WrongAnswers
    because: Text
    review: YesOrNo = False
    exam_ask: Text = ""

    def to_part(self, name: str) -> Quiz:
        _check_choices(self.right, self.wrong)
        choices = _shuffle_choices(self.right, self.wrong, seed=name)
        return Quiz(name, self.ask, choices, self.because, is_for_review=self.review, exam_ask=self.exam_ask)


def _check_choices(right: str, wrong: WrongAnswers) -> None:
    if not wrong:
        raise Mistake("'wrong' must map each wrong answer to a misconception", "wrong")
    if right in wrong:
        raise Mistake(f"{right!r} is both right and wrong", "wrong", right)


def _shuffle_choices(right: str, wrong: WrongAnswers, seed: str) -> tuple[Choice, ...]:
    """Return all answers in an order that depends only on their texts and `seed`, so that it is stable."""
    choices = [Choice(right, is_right=True)]
    choices += [
        Choice(text, is_right=False, misconception=answer.belief, reply=answer.reply)
        for text, answer in wrong.items()
    ]
    return tuple(sorted(choices, key=lambda choice: sha256(f"{seed}/{choice.text}".encode()).digest()))
