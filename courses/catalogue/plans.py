"""Plans for instructors: which lessons to teach in a class, with minutes, and what to do and to ask.

They are in the file `plans.yaml` of the course.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Self

from pydantic import AfterValidator, Field, model_validator

from courses.catalogue.document import Derived, Document, Model
from courses.catalogue.fields import Lines, Markdown, Number, OneOrMore, Single, Text
from courses.catalogue.lesson import Lesson, NumberedLesson


class PlanQuestion(Model):
    """A question to the class, as plain text. One for discussion has no answers."""

    text: Text = Field(alias="question")
    right: Text = ""
    wrong: Lines = ()

    @model_validator(mode="after")
    def _require_both_answers(self) -> Self:
        if self.right or self.wrong:
            self.require("right", "wrong")
        return self

    @property
    def choices(self) -> list[str]:
        """The answers in alphabetical order, which does not give the right one away."""
        return sorted(filter(None, [self.right, *self.wrong]), key=str.casefold)

    @property
    def choice_lines(self) -> str:
        """The choices as an instructor types them: one on each line, with a star before the right one."""
        return "\n".join(f"* {choice}" if choice == self.right else choice for choice in self.choices)


class PlanStep(Model):
    """A `lesson`, or something else with a `title`, such as a break. `live` says what to demonstrate, and
    `skip` what to leave out if time is short."""

    begins: Derived[int] = 0  # minutes after the start of the class
    minutes: Number
    title: Text = ""
    lesson: Single[NumberedLesson] | None = None
    live: Text
    ask: tuple[PlanQuestion, ...] = ()
    skip: Text = ""

    @model_validator(mode="after")
    def _require_title(self) -> Self:
        if self.lesson is None:
            self.require("title")
        return self

    @property
    def clock(self) -> str:
        """The beginning in hours and minutes: "1:05"."""
        return f"{self.begins // 60}:{self.begins % 60:02d}"


def _schedule_steps(steps: tuple[PlanStep, ...]) -> tuple[PlanStep, ...]:
    """Give each step its beginning, and the title of its lesson if it has one."""
    scheduled = []
    begins = 0
    for step in steps:
        scheduled.append(step.replace(begins=begins, title=step.lesson.title if step.lesson else step.title))
        begins += step.minutes
    return tuple(scheduled)


class Plan(Model):
    """The plan for one class. `before` is what the instructor prepares."""

    slug: Text
    title: Text
    about: Text
    before: OneOrMore[Markdown]
    steps: Annotated[tuple[PlanStep, ...], AfterValidator(_schedule_steps)]

    @property
    def lessons(self) -> tuple[Lesson, ...]:
        return tuple(step.lesson for step in self.steps if step.lesson)


class PlansFile(Model):
    plans: tuple[Plan, ...]


def read(path: Path, by_number: Mapping[str, Lesson]) -> tuple[Plan, ...]:
    """Read the file. Returns no plans if the course has none. Raises LessonError."""
    if not path.exists():
        return ()
    return Document.read(path).validate(PlansFile, context=by_number).plans
