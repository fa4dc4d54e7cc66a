"""What learners can do after a course: the topics of exams, and projects for a real cluster.

They are in the file `what-next.yaml` of the course. Each topic names the lessons that teach it, and what is
left to learn. Its practice tasks are those that name it as their objective.
"""

from collections.abc import Mapping
from pathlib import Path

from pydantic import Field, ValidationInfo, field_validator

from courses.catalogue import exercises
from courses.catalogue.document import Derived, Document, Model
from courses.catalogue.fields import Links, Markdown, Number, OneOrMore, Text
from courses.catalogue.lesson import Lesson, NumberedLessons


class Topic(Model):
    """An objective of an exam. `left` says what neither lessons nor tasks cover."""

    exam: Derived[str] = ""
    domain: Derived[str] = ""
    title: Text = Field(alias="topic")
    lessons: NumberedLessons = ()
    left: Text = ""
    reading: Links = ()

    @property
    def tasks(self) -> list[exercises.Exercise]:
        """The practice tasks for the topic. Their files are read on first use."""
        objective = (self.domain, self.title)
        return [task for task in exercises.practice().values() if task.exams.get(self.exam) == objective]

    @property
    def state(self) -> str:
        """How much of the topic the course covers: "all", "part" or "none"."""
        if not self.lessons and not self.tasks:
            return "none"
        return "part" if self.left else "all"


class Domain(Model):
    """A part of an exam, and how much it counts."""

    title: Text
    percent: Number
    topics: tuple[Topic, ...]

    def link_topics(self, exam: str) -> "Domain":
        """Return the domain with topics that know where they belong."""
        return self.replace(
            topics=tuple(topic.replace(exam=exam, domain=self.title) for topic in self.topics)
        )


class Exam(Model):
    name: Text
    title: Text
    source: Links = ()
    domains: tuple[Domain, ...]

    @field_validator("domains")
    @classmethod
    def _link_topics(cls, domains: tuple[Domain, ...], info: ValidationInfo) -> tuple[Domain, ...]:
        return tuple(domain.link_topics(exam=info.data.get("name", "")) for domain in domains)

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

    @property
    def practised(self) -> int:
        """The number of topics that have a practice task."""
        return sum(bool(topic.tasks) for topic in self.topics)


class Project(Model):
    """A project for a real cluster. `first` is the first step. `lessons` prepare for the project."""

    title: Text
    about: Text
    first: Text
    lessons: NumberedLessons
    reading: Links = ()


class WhatNext(Model):
    """`besides` says what the exams need besides knowledge, and `sources` where that is written."""

    exams: tuple[Exam, ...]
    besides: OneOrMore[Markdown]
    sources: Links = ()
    projects: tuple[Project, ...]


def read(path: Path, by_number: Mapping[str, Lesson]) -> WhatNext | None:
    """Read the file. Returns None if the course has none. Raises LessonError."""
    if not path.exists():
        return None
    return Document.read(path).validate(WhatNext, context=by_number)
