"""The causal chain of each lesson, for its handout: what a cluster records after the lesson's own answer.

`manage.py lesson chain` writes them into the file `chains.yaml` of the course.
`tests/content/test_lessons.py` fails when they are out of date.
"""

from collections.abc import Mapping
from pathlib import Path

import yaml

from courses.catalogue.document import Document
from courses.catalogue.fields import Lines
from courses.catalogue.lesson import sort_key

Chain = tuple[tuple[str, str], ...]  # the time since the first step, and a sentence
HEADER = (
    "# The causal chain of each lesson, for its handout. Written by: python3 manage.py lesson chain FILE...\n"
)


def read(path: Path) -> dict[str, Chain]:
    """The chains by the number of their lesson. Raises LessonError."""
    if not path.exists():
        return {}
    lines_by_lesson = Document.read(path).validate(dict[str, Lines])
    return {number: tuple(map(_parse_step, lines)) for number, lines in lines_by_lesson.items()}


def _parse_step(line: str) -> tuple[str, str]:
    clock, _, message = line.partition(" ")
    return clock, message


def write(path: Path, chains: Mapping[str, Chain]) -> None:
    """Replace the file."""
    in_order = sorted(chains, key=sort_key)
    lines = {number: [" ".join(step) for step in chains[number]] for number in in_order}
    path.write_text(
        HEADER + yaml.safe_dump(lines, sort_keys=False, allow_unicode=True, width=200), encoding="utf-8"
    )
