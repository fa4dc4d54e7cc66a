"""What learners can do after a course: the topics of exams, exercises for a sandbox, and projects for a real
cluster.

They are in the file `what-next.yaml` of the course. Each topic names the lessons that teach it, and what is
left to learn. An exercise lets learners try what no lesson teaches.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from courses.catalogue import keys
from courses.catalogue.lesson import Lesson, LessonError

EXAM_KEYS = {"name", "title", "source", "domains"}
DOMAIN_KEYS = {"title", "percent", "topics"}
TOPIC_KEYS = {"topic", "lessons", "left", "reading", "exercise"}
EXERCISE_KEYS = {"name", "title", "about", "lines", "shows"}
PROJECT_KEYS = {"title", "about", "first", "lessons", "reading"}

Pages = tuple[tuple[str, str], ...]  # titles and URLs


@dataclass(frozen=True, slots=True)
class Exercise:
    """`lines` are for the terminal of a sandbox. Their output contains `shows`."""

    name: str
    title: str
    about: str
    lines: str
    shows: str


@dataclass(frozen=True, slots=True)
class Topic:
    """`left` says what the lessons do not teach. `reading` and `exercise` are about that."""

    title: str
    lessons: tuple[Lesson, ...]
    left: str
    reading: Pages
    exercise: Exercise | None

    @property
    def state(self) -> str:
        """How much of the topic the course teaches: "all", "part" or "none"."""
        if not self.lessons:
            return "none"
        return "part" if self.left else "all"


@dataclass(frozen=True, slots=True)
class Domain:
    """A part of an exam, and how much it counts."""

    title: str
    percent: int
    topics: tuple[Topic, ...]


@dataclass(frozen=True, slots=True)
class Exam:
    name: str
    title: str
    source: Pages
    domains: tuple[Domain, ...]

    @property
    def topics(self) -> tuple[Topic, ...]:
        return tuple(topic for domain in self.domains for topic in domain.topics)

    @property
    def taught(self) -> int:
        """The number of topics that the course teaches."""
        return sum(topic.state == "all" for topic in self.topics)

    @property
    def taught_in_part(self) -> int:
        return sum(topic.state == "part" for topic in self.topics)


@dataclass(frozen=True, slots=True)
class Project:
    """`first` is the first step. `lessons` prepare for the project."""

    title: str
    about: str
    first: str
    lessons: tuple[Lesson, ...]
    reading: Pages


@dataclass(frozen=True, slots=True)
class WhatNext:
    """`besides` says what the exams need besides knowledge, and `sources` where that is written."""

    exams: tuple[Exam, ...]
    besides: tuple[str, ...]
    sources: Pages
    exercises: tuple[Exercise, ...]
    projects: tuple[Project, ...]


def read(path: Path, by_number: Mapping[str, Lesson]) -> WhatNext | None:
    """Read the file. Returns None if the course has none. Raises LessonError."""
    if not path.exists():
        return None
    data = keys.mapping_in(path, {"exams", "besides", "sources", "exercises", "projects"})
    exercises = {each.name: each for each in _exercises(data, path)} if "exercises" in data else {}
    return WhatNext(
        exams=tuple(
            Exam(
                name=keys.text(exam, "name", path, 0),
                title=keys.text(exam, "title", path, 0),
                source=keys.links(exam, "source", path, 0),
                domains=tuple(_domains(exam, path, by_number, exercises)),
            )
            for exam in keys.mappings(data, "exams", EXAM_KEYS, path, 0)
        ),
        besides=keys.prose_lines(data, "besides", path, 0),
        sources=keys.links(data, "sources", path, 0),
        exercises=tuple(exercises.values()),
        projects=tuple(
            Project(
                title=keys.text(project, "title", path, 0),
                about=keys.text(project, "about", path, 0),
                first=keys.text(project, "first", path, 0),
                lessons=keys.lessons(project, "lessons", by_number, path, 0),
                reading=keys.links(project, "reading", path, 0),
            )
            for project in keys.mappings(data, "projects", PROJECT_KEYS, path, 0)
        ),
    )


def _exercises(data: keys.Mapping, path: Path) -> Iterable[Exercise]:
    for each in keys.mappings(data, "exercises", EXERCISE_KEYS, path, 0):
        yield Exercise(
            name=keys.text(each, "name", path, 0),
            title=keys.text(each, "title", path, 0),
            about=keys.text(each, "about", path, 0),
            lines="\n".join(keys.lines(each, "lines", path, 0)).rstrip(),
            shows=keys.text(each, "shows", path, 0),
        )


def _domains(
    exam: keys.Mapping, path: Path, by_number: Mapping[str, Lesson], exercises: Mapping[str, Exercise]
) -> Iterable[Domain]:
    for domain in keys.mappings(exam, "domains", DOMAIN_KEYS, path, 0):
        topics = tuple(
            Topic(
                title=keys.text(topic, "topic", path, 0),
                lessons=keys.lessons(topic, "lessons", by_number, path, 0) if "lessons" in topic else (),
                left=keys.optional_text(topic, "left", path, 0),
                reading=keys.links(topic, "reading", path, 0),
                exercise=_exercise(topic, path, exercises),
            )
            for topic in keys.mappings(domain, "topics", TOPIC_KEYS, path, 0)
        )
        yield Domain(keys.text(domain, "title", path, 0), keys.number(domain, "percent", path, 0), topics)


def _exercise(topic: keys.Mapping, path: Path, exercises: Mapping[str, Exercise]) -> Exercise | None:
    name = keys.optional_text(topic, "exercise", path, 0)
    if name and name not in exercises:
        raise LessonError(path, keys.line_of(topic, "exercise"), f"there is no exercise {name}")
    return exercises.get(name)
