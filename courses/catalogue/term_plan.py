"""The plan for a whole term, in the file `term.yaml` of a course. It is read when it is first needed."""

from functools import cache
from pathlib import Path
from typing import Annotated

from django.conf import settings
from pydantic import Field, ValidateAs

from courses import catalogue
from courses.catalogue import exercises
from courses.catalogue.document import Document, Mistake, Model
from courses.catalogue.exercises import Exercise
from courses.catalogue.fields import Line, OneOrMore, Single, Text
from courses.catalogue.lesson import Lesson, NumberedLesson, NumberedLessons
from courses.catalogue.plans import PlanQuestion


def _find_practice_task(slug: str) -> Exercise:
    task = exercises.find(slug)
    if task is None:
        raise Mistake(f"there is no practice task {slug}")
    return task


class TaughtLesson(Model):
    """A lesson that is taught in class, and the questions to ask about it."""

    lesson: Single[NumberedLesson]
    ask: tuple[PlanQuestion, ...] = ()


class PlannedWeek(Model):
    """One week of the term. `ask` has the questions that open the class."""

    title: Text
    about: Text
    notes: Text
    ask: tuple[PlanQuestion, ...] = ()
    taught: tuple[TaughtLesson, ...] = Field(alias="in_class")
    at_home: NumberedLessons
    exercises: OneOrMore[Annotated[Exercise, ValidateAs(Line, _find_practice_task)]] = ()

    @property
    def in_class(self) -> tuple[Lesson, ...]:
        return tuple(entry.lesson for entry in self.taught)

    @property
    def questions(self) -> dict[str, tuple[PlanQuestion, ...]]:
        """The questions by the number of their lesson. Those of the opening are under ""."""
        return {"": self.ask} | {entry.lesson.number: entry.ask for entry in self.taught}

    @property
    def home_minutes(self) -> int:
        return sum(lesson.minutes for lesson in self.at_home) + sum(task.minutes for task in self.exercises)


class TermFile(Model):
    weeks: tuple[PlannedWeek, ...]


def current() -> tuple[PlannedWeek, ...]:
    """The weeks, or none if the course has no such plan. Raises LessonError."""
    content = Path(getattr(settings, "LESSON_CONTENT", catalogue.CONTENT))
    return _read(content / catalogue.current().course.slug / "term.yaml")


@cache
def _read(path: Path) -> tuple[PlannedWeek, ...]:
    if not path.exists():
        return ()
    return Document.read(path).validate(TermFile, context=catalogue.current().by_number).weeks
