"""Find lessons and glossary terms by their words."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache

from django.utils.html import strip_tags

from courses import catalogue
from courses.catalogue.lesson import Lesson, Prose, Word

LETTERS_MAX = 100  # of a query
WORD = re.compile(r"[\w.-]+")
TITLE, SUMMARY, COMMAND, TEXT = 8, 4, 3, 1  # the weight of a word, by where it is found


@dataclass(frozen=True, slots=True)
class Found:
    """The lessons that contain all words of a query, best first, and the terms that contain one."""

    lessons: tuple[Lesson, ...] = ()
    terms: tuple[Word, ...] = ()


def find(query: str) -> Found:
    """Search all lessons. Words may be incomplete: "taint" finds "tainted"."""
    words = WORD.findall(query.lower())
    if not words:
        return Found()
    lessons = catalogue.current().lessons
    scores = {lesson: [score_of(lesson, word) for word in words] for lesson in lessons}
    matches = sorted(
        (lesson for lesson in lessons if all(scores[lesson])), key=lambda lesson: -sum(scores[lesson])
    )
    return Found(
        tuple(matches), tuple(term for term in terms() if any(w in term.term.lower() for w in words))
    )


def score_of(lesson: Lesson, word: str) -> int:
    return sum(weight for weight, text in texts_of(lesson) if word in text)


@cache
def texts_of(lesson: Lesson) -> tuple[tuple[int, str], ...]:
    """The texts of a lesson in lower case, each with its weight."""
    return tuple((weight, text.lower()) for weight, text in _texts(lesson))


def _texts(lesson: Lesson) -> Iterator[tuple[int, str]]:
    yield TITLE, lesson.title
    yield SUMMARY, f"{lesson.goal} {lesson.remember}"
    if lesson.task:
        yield COMMAND, " ".join(part.how for part in lesson.task.parts)
    yield TEXT, " ".join(strip_tags(part.html) for part in lesson.parts if isinstance(part, Prose))


def terms() -> tuple[Word, ...]:
    """All terms that lessons explain, sorted."""
    words = {word for lesson in catalogue.current().lessons for word in lesson.words}
    return tuple(sorted(words, key=lambda word: word.term.lower()))
