"""Plans for instructors: which lessons to teach in a class, with minutes, and what to do and to ask.

They are in the file `plans.yaml` of the course.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from courses.catalogue import keys
from courses.catalogue.lesson import Lesson

PLAN_KEYS = {"slug", "title", "about", "before", "steps"}
STEP_KEYS = {"title", "lesson", "minutes", "live", "ask", "skip"}


@dataclass(frozen=True, slots=True)
class PlanStep:
    """`begins` is in minutes after the start of the class. `lesson` is None for a break. `live` says what to
    demonstrate, and `skip` what to leave out if time is short.
    """

    begins: int
    minutes: int
    title: str
    lesson: Lesson | None
    live: str
    ask: tuple[str, ...]
    skip: str

    @property
    def clock(self) -> str:
        """The beginning in hours and minutes: "1:05"."""
        return f"{self.begins // 60}:{self.begins % 60:02d}"


@dataclass(frozen=True, slots=True)
class Plan:
    """`before` is what the instructor prepares."""

    slug: str
    title: str
    about: str
    before: tuple[str, ...]
    steps: tuple[PlanStep, ...]

    @property
    def lessons(self) -> tuple[Lesson, ...]:
        return tuple(step.lesson for step in self.steps if step.lesson)


def read(path: Path, by_number: Mapping[str, Lesson]) -> tuple[Plan, ...]:
    """Read the file. Returns no plans if the course has none. Raises LessonError."""
    if not path.exists():
        return ()
    data = keys.mapping_in(path, {"plans"})
    return tuple(
        Plan(
            slug=keys.text(plan, "slug", path, 0),
            title=keys.text(plan, "title", path, 0),
            about=keys.text(plan, "about", path, 0),
            before=keys.prose_lines(plan, "before", path, 0),
            steps=tuple(_steps(plan, path, by_number)),
        )
        for plan in keys.mappings(data, "plans", PLAN_KEYS, path, 0)
    )


def _steps(plan: keys.Mapping, path: Path, by_number: Mapping[str, Lesson]) -> Iterable[PlanStep]:
    """The steps of a plan, each with its beginning. A step with a lesson has the title of that lesson."""
    begins = 0
    for step in keys.mappings(plan, "steps", STEP_KEYS, path, 0):
        lesson = keys.lessons(step, "lesson", by_number, path, 0)[0] if "lesson" in step else None
        minutes = keys.number(step, "minutes", path, 0)
        yield PlanStep(
            begins=begins,
            minutes=minutes,
            title=lesson.title if lesson else keys.text(step, "title", path, 0),
            lesson=lesson,
            live=keys.text(step, "live", path, 0),
            ask=keys.prose_lines(step, "ask", path, 0) if "ask" in step else (),
            skip=keys.optional_text(step, "skip", path, 0),
        )
        begins += minutes
