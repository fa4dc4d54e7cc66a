"""Reads the text of an exercise that nobody has reviewed, and writes one."""

import re
import time
from typing import Any

import yaml

from courses import limits
from courses.catalogue import exercises, keys, prose
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import LessonError
from courses.catalogue.variant import VARIANTS, Variant
from courses.catalogue.yaml_text import Mapping
from k8sarch.cluster import seconds
from k8sarch.explain.script import parse_script, sum_waits

PATH = "an exercise"
CLUSTER_KEYS = (
    *("control_planes", "workers", "zones", "app", "seed", "rate", "start", "version", "hidden"),
    *("system_pods", "etcd_quota", "certificates", "api_seats", "api_speed"),
)
LANGUAGES = ("", "text", "yaml", "json", "sh", "bash", "console")  # other lexers can take very long
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]")
CHARACTERS_MAX = {"title": 80, "goal": 4000, "explanation": 4000, "hints": 1000} | dict.fromkeys(
    ("say", "harm", "done"), 300
)
ENTRIES_MAX = {"causes": VARIANTS, "checks": 30, "hints": 10}


def read(text: str) -> Exercise:
    """Read an exercise with all its variants, and check its limits. Raises LessonError."""
    encoded, most = text.encode(errors="replace"), limits.EXERCISE_BYTES_MAX
    if len(encoded) > most:
        raise LessonError(PATH, encoded.count(b"\n", 0, most) + 1, f"the text is longer than {most} bytes")
    if found := CONTROL.search(text):
        raise LessonError(PATH, text.count("\n", 0, found.start()) + 1, "control characters are not allowed")
    data = keys.mapping(text, exercises.KEYS, PATH, 0)
    _check_sizes(data, "", 1)
    keys.text(data, "title", PATH, 0)
    keys.number(data, "minutes", PATH, 0)
    if isinstance(data.get("cluster"), Mapping):
        keys.known(data["cluster"], set(CLUSTER_KEYS), PATH, 0)
    exercise = exercises.from_mapping(data, "", PATH, 0)
    deadline = time.thread_time() + limits.EXERCISE_READING_MAX
    for number in range(VARIANTS):
        if time.thread_time() > deadline:
            raise LessonError(PATH, data.lines["goal"], "the Markdown of these texts is too complex")
        cause = exercise.causes[number % len(exercise.causes)] if exercise.causes else Mapping()
        _check_times(exercise.variant(number), data.lines | cause.lines)
        _check_prose(exercise.variant(number), data.lines | cause.lines)
    return exercise


def distinct_variants(exercise: Exercise) -> list[Variant]:
    """The variants that differ in more than their texts."""
    found: dict[str, Variant] = {}
    for each in map(exercise.variant, range(VARIANTS)):
        found.setdefault(repr((each.spec, each.criteria, each.solution, each.another, each.wrong)), each)
    return list(found.values())


def _check_sizes(value: Any, key: str, line: int) -> None:
    if isinstance(value, str):
        if CONTROL.search(value):
            raise LessonError(PATH, line, "control characters are not allowed")
        if len(value) > (most := CHARACTERS_MAX.get(key, limits.EXERCISE_COMMAND_MAX)):
            raise LessonError(PATH, line, f"a text in {key!r} can have at most {most} characters")
    elif len(value) > (most := ENTRIES_MAX.get(key, limits.EXERCISE_ENTRIES_MAX)):
        raise LessonError(PATH, line, f"{key!r} can have at most {most} entries")
    elif isinstance(value, Mapping):
        for name, each in value.items():
            _check_sizes(name, "", value.lines[name])
            _check_sizes(each, name, value.lines[name])
    else:
        for each in value:
            _check_sizes(each, key, line)


def _check_times(variant: Variant, lines: dict[str, int]) -> None:
    """A ClusterSpec limits the setup."""
    durations = {
        "settle": variant.criteria.settle,
        "checks": sum(each.visitors + _waited(each.after) for each in variant.criteria.requirements),
        **{way: _waited(getattr(variant, way)) for way in ("solution", "another", "wrong")},
    }
    for key, duration in durations.items():
        if duration > (most := limits.EXERCISE_SECONDS_MAX):
            raise LessonError(PATH, lines[key], f"{key!r} can wait at most {most} s, not {duration} s")


def _waited(commands: tuple[str, ...]) -> int:
    return sum_waits(parse_script(commands, awaits=True)) // seconds(1)


def _check_prose(variant: Variant, lines: dict[str, int]) -> None:
    """Check the texts as a page will render them: with their values, as blocks, and joined."""
    for key in ("goal", "explanation"):
        text, line = getattr(variant, key), lines.get(key, 1)
        _check_sizes(text, key, line)
        rows = text.split("\n")  # Markdown fills short rows of a table with empty cells
        if len(rows) * max(row.count("|") for row in rows) > limits.EXERCISE_CELLS_MAX:
            raise LessonError(PATH, line, "a table has too many columns for a text with so many lines")
        for token in prose.MARKDOWN.parse(text):
            prose.check_token(token, PATH, line - 1)
            if token.type == "fence" and token.info.strip() not in LANGUAGES:
                raise LessonError(PATH, line, f"a block of code can be {', '.join(LANGUAGES[1:])}")
    for each in variant.criteria.requirements:
        if each.is_harm:
            prose.inline(f"{variant.criteria.done}, but {each.say}", PATH, lines["checks"] - 1)


class Dumper(yaml.SafeDumper):
    """Indents lists, and writes texts of several lines as blocks."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


def write(*documents: Any) -> str:
    text: str = yaml.dump_all(documents, Dumper=Dumper, sort_keys=False, allow_unicode=True, width=10_000)
    return text
