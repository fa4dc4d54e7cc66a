"""Reads the text of an exercise that nobody has reviewed, and writes one."""

import re
import time
from typing import Any

import yaml

from courses import limits
from courses.catalogue import exercises, prose
from courses.catalogue.document import Document, Key, LessonError, Mistake, require_known
from courses.catalogue.exercises import Exercise
from courses.catalogue.variant import VARIANTS, Variant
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
    encoded, limit = text.encode(errors="replace"), limits.EXERCISE_BYTES_MAX
    if len(encoded) > limit:
        raise LessonError(PATH, encoded.count(b"\n", 0, limit) + 1, f"the text is longer than {limit} bytes")
    if control := CONTROL.search(text):
        raise LessonError(
            PATH, text.count("\n", 0, control.start()) + 1, "control characters are not allowed"
        )
    deadline = time.thread_time() + limits.EXERCISE_READING_MAX
    document = Document.parse(text, PATH)
    with document.locate_mistakes():
        _check_sizes(document.data)
        exercise = exercises.from_document(document, slug="")
        _check_keys(document.data)
        for number in range(VARIANTS):
            if time.thread_time() > deadline:
                raise Mistake("the Markdown of these texts is too complex", "goal")
            _check_times(exercise, number)
            _check_prose(exercise, number)
    return exercise


def distinct_variants(exercise: Exercise) -> list[Variant]:
    """The variants that differ in more than their texts."""
    distinct: dict[str, Variant] = {}
    for variant in map(exercise.variant, range(VARIANTS)):
        key = repr((variant.spec, variant.criteria, variant.solution, variant.another, variant.wrong))
        distinct.setdefault(key, variant)
    return list(distinct.values())


def _check_keys(data: dict[str, Any]) -> None:
    """An instructor's exercise needs more keys than one in a lesson, and its cluster can have fewer."""
    for key in ("title", "minutes"):
        if key not in data:
            raise Mistake(f"{key!r} is missing", key)
    if isinstance(data.get("cluster"), dict):
        for key in data["cluster"]:
            require_known("key", key, CLUSTER_KEYS, "cluster", key)


def _check_sizes(value: Any, name: str = "", keys: tuple[Key, ...] = ()) -> None:
    """Check a value and all that it contains. Its key `name` selects the limit, and `keys` lead to it."""
    if isinstance(value, str):
        if CONTROL.search(value):
            raise Mistake("control characters are not allowed", *keys)
        if len(value) > (limit := CHARACTERS_MAX.get(name, limits.EXERCISE_COMMAND_MAX)):
            raise Mistake(f"a text in {name!r} can have at most {limit} characters", *keys)
    elif len(value) > (limit := ENTRIES_MAX.get(name, limits.EXERCISE_ENTRIES_MAX)):
        raise Mistake(f"{name!r} can have at most {limit} entries", *keys)
    elif isinstance(value, dict):
        for key, entry in value.items():
            _check_sizes(key, "", (*keys, key))
            _check_sizes(entry, key, (*keys, key))
    else:
        for index, entry in enumerate(value):
            _check_sizes(entry, name, (*keys, index))


def _check_times(exercise: Exercise, number: int) -> None:
    """Limit the waits of a variant. A ClusterSpec limits those of the setup."""
    variant = exercise.variant(number)
    durations = {
        "settle": variant.criteria.settle,
        "checks": sum(
            check.visitors + _seconds_waited(check.after) for check in variant.criteria.requirements
        ),
        **{script: _seconds_waited(getattr(variant, script)) for script in ("solution", "another", "wrong")},
    }
    for key, duration in durations.items():
        if duration > (limit := limits.EXERCISE_SECONDS_MAX):
            raise Mistake(
                f"{key!r} can wait at most {limit} s, not {duration} s", *exercise.find_key(key, number)
            )


def _seconds_waited(commands: tuple[str, ...]) -> int:
    return sum_waits(parse_script(commands, awaits=True)) // seconds(1)


def _check_prose(exercise: Exercise, number: int) -> None:
    """Check the texts of a variant as a page will render them: with their values, as blocks, and joined."""
    variant = exercise.variant(number)
    for key, text in (("goal", variant.goal), ("explanation", variant.explanation)):
        with exercise.document.locate_mistakes(*exercise.find_key(key, number)):
            _check_sizes(text, key)
            _check_blocks(text)
    with exercise.document.locate_mistakes(*exercise.find_key("checks", number)):
        for requirement in variant.criteria.requirements:
            if requirement.is_harm:
                prose.inline(f"{variant.criteria.done}, but {requirement.say}")


def _check_blocks(text: str) -> None:
    """Refuse Markdown that is unsafe, or slow to render."""
    rows = text.split("\n")  # Markdown fills short rows of a table with empty cells
    if len(rows) * max(row.count("|") for row in rows) > limits.EXERCISE_CELLS_MAX:
        raise Mistake("a table has too many columns for a text with so many lines")
    for token in prose.MARKDOWN.parse(text):
        prose.check_token(token)
        if token.type == "fence" and token.info.strip() not in LANGUAGES:
            raise Mistake(f"a block of code can be {', '.join(LANGUAGES[1:])}")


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
