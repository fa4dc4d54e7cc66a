"""Reads exercises, and makes their variants. See docs/reference/exercise-format.md."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from django.conf import settings

from courses.catalogue import fences, keys, scenes
from courses.catalogue.lesson import LessonError
from courses.catalogue.variant import VARIANTS, Variant
from courses.catalogue.yaml_text import Mapping
from courses.limits import EXERCISE_VALUES_MAX, LESSON_CHARACTERS_MAX
from k8sarch.cluster import PAST_MAX, WARM_UP_MAX, parse_spec, seconds
from k8sarch.explain.script import Execute, Wait, parse_script
from k8sarch.sandbox.checks import CHECKS, Part
from k8sarch.sandbox.checks.exercises import SETUP_BEGINS, Criteria, Requirement

CLUSTER = {"control_planes": "1", "workers": "2", "zones": "1", "app": "none", "hidden": "machines"}
SETTLE = 20  # seconds
ADDED = {"values", "setup", "checks", "hints", "explanation", "decisive"}
REPLACED = {"solution", "another", "wrong", "shown_in"}
KEYS = ADDED | REPLACED | {"title", "minutes", "exams", "lessons", "cluster", "scene", "focus"}
KEYS |= {"goal", "done", "settle", "causes", "within", "culprit", "not_causes"}
CHECK_KINDS = {"probe", "check", "never", "visitors"}
CHECK_KEYS = CHECK_KINDS | {"say", "harm", "after", "prints", "lacks", "fails", "with", "within"}
PLACEHOLDER = re.compile(r"<([\w.-]+)>", re.ASCII)
Filler = Callable[[re.Match[str]], str]


@dataclass(frozen=True, slots=True, eq=False)
class Exercise:
    """What all variants share. `exams`: (domain, objective) by the name of the exam. `lessons`: the numbers
    of those to read. `path` and `line` say where its text begins."""

    slug: str
    title: str
    minutes: int
    exams: dict[str, tuple[str, str]]
    lessons: tuple[str, ...]
    data: Mapping = field(repr=False)
    causes: tuple[Mapping, ...] = field(repr=False)
    path: Path | str
    line: int
    version: int = 0  # of an exercise that an instructor has made
    _variants: dict[int, Variant] = field(default_factory=dict, repr=False)

    @property
    def samples(self) -> range:
        """The numbers of the variants that show every cause, and two values of each list."""
        return range(max(2, len(self.causes)))

    def variant(self, seed: int) -> Variant:
        """Return the variant for any number. Raises LessonError."""
        number = seed % VARIANTS
        if number not in self._variants:
            self._variants[number] = _variant(self, number)
        return self._variants[number]


def parse(text: str, slug: str = "", path: Path | str = "an exercise", line: int = 0) -> Exercise:
    """Read an exercise. Raises LessonError; so does `variant`, which reads the details."""
    if len(text) > LESSON_CHARACTERS_MAX:
        raise LessonError(path, line + 1, f"an exercise can have at most {LESSON_CHARACTERS_MAX} characters")
    return from_mapping(keys.mapping(text, KEYS, path, line), slug, path, line)


def from_mapping(data: Mapping, slug: str, path: Path | str, line: int) -> Exercise:
    listed, exams = _mapping(data, "exams", path, line), {}
    for name in listed:
        exam = _mapping(listed, name, path, line)
        exams[name] = (keys.text(exam, "domain", path, line), keys.text(exam, "objective", path, line))
    causes = keys.mappings(data, "causes", ADDED | REPLACED | {"say"}, path, line) if "causes" in data else ()
    return Exercise(
        slug=slug,
        title=keys.optional_text(data, "title", path, line),
        minutes=keys.number(data, "minutes", path, line) if "minutes" in data else 0,
        exams=exams,
        lessons=_lines(data, "lessons", path, line),
        data=data,
        causes=causes,
        path=path,
        line=line,
    )


@cache
def read(path: Path) -> Exercise:
    """Read the file of an exercise, once. Raises LessonError."""
    return parse(path.read_text(encoding="utf-8"), path.stem, path)


def practice_files() -> dict[str, Path]:
    """The files of the practice tasks, by slug."""
    content = Path(getattr(settings, "LESSON_CONTENT", Path(__file__).parent.parent / "content"))
    return {path.stem: path for path in sorted(content.glob("practice/*.yaml"))}


def practice() -> dict[str, Exercise]:
    """All practice tasks, by slug. The first call reads them."""
    return {slug: read(path) for slug, path in practice_files().items()}


def find(slug: str) -> Exercise | None:
    """The practice task with that slug. No other one is read."""
    path = practice_files().get(slug)
    return read(path) if path else None


def _variant(exercise: Exercise, number: int) -> Variant:
    where = exercise.path, exercise.line
    causes = exercise.causes or (Mapping(),)
    index = number % len(causes)
    shared = _values(exercise.data, number, *where)
    values = [_filler(shared | _values(each, number, *where), exercise, each) for each in causes]
    said = [keys.optional_text(_filled(*pair), "say", *where) for pair in zip(causes, values, strict=True)]
    data, cause = _filled((exercise.data, causes[index]), values[index])

    def having(key: str) -> list[Mapping]:
        return [each for each in (data, cause) if key in each]

    def last(key: str) -> Mapping:
        found: Mapping = cause if key in cause else data
        return found

    def entries(key: str, known: set[str]) -> list[Mapping]:
        return [entry for each in having(key) for entry in keys.mappings(each, key, known, *where)]

    requirements = tuple(_requirement(each, *where) for each in entries("checks", CHECK_KEYS))
    if all(each.is_harm for each in requirements):
        raise LessonError(exercise.path, exercise.line + 1, "an exercise needs a check with 'say'")
    keys.lines(last("solution"), "solution", *where)
    settle = keys.number(data, "settle", *where) if "settle" in data else SETTLE
    return Variant(
        number=number,
        spec=_spec(data, _commands(data, "setup", *where) + _commands(cause, "setup", *where), *where),
        scene=scenes.scene_of(data, *where) or "cluster",
        focus=scenes.focus_of(data, *where),
        goal=keys.text(data, "goal", *where),
        criteria=Criteria(requirements, keys.text(data, "done", *where), settle),
        hints=tuple(hint for each in having("hints") for hint in keys.prose_lines(each, "hints", *where)),
        solution=_commands(last("solution"), "solution", *where),
        another=_commands(last("another"), "another", *where),
        wrong=_commands(last("wrong"), "wrong", *where),
        explanation="\n\n".join(keys.text(each, "explanation", *where) for each in having("explanation")),
        cause=said[index],
        other_causes=dict.fromkeys((each for each in said if each != said[index]), "")
        | _mapping(data, "not_causes", *where),
        within=keys.number(data, "within", *where) if "within" in data else 0,
        culprit=keys.optional_text(data, "culprit", *where),
        decisive=tuple(
            (keys.text(each, "say", *where), _history(each, "check", *where))
            for each in entries("decisive", {"say", "check", "with"})
        ),
        shown_in=_scene(_mapping(last("shown_in"), "shown_in", *where), *where),
    )


def _scene(data: Mapping, path: Path | str, line: int) -> tuple[str, ...]:
    keys.known(data, {"scene", "focus"}, path, line)
    return (scenes.scene_of(data, path, line), scenes.focus_of(data, path, line)) if data else ()


def _values(data: Mapping, number: int, path: Path | str, line: int) -> dict[str, str]:
    """Choose one entry of each list."""
    lists = _mapping(data, "values", path, line)
    chosen: dict[str, str] = {}
    for name, entries in lists.items():
        entries = entries if isinstance(entries, tuple) and entries else (entries,)
        index = number if number < 2 else sha256(f"{name}/{number}".encode()).digest()[0]
        entry = entries[index % len(entries)]
        found = {f"{name}.{key}": entry[key] for key in entry} if isinstance(entry, dict) else {name: entry}
        if not all(isinstance(each, str) for each in found.values()):
            raise LessonError(
                path, line + lists.lines[name], f"{name!r} must list texts, or mappings to texts"
            )
        chosen |= found
    return chosen


def _filler(values: dict[str, str], exercise: Exercise, cause: Mapping) -> Filler:
    """Return the function that fills a placeholder. It counts, because nested values multiply."""
    left = EXERCISE_VALUES_MAX

    def fill(match: re.Match[str]) -> str:
        nonlocal left
        left -= len(values.get(match[1], ""))
        if left < 0:
            line = exercise.line + (exercise.data.lines | cause.lines)["values"]
            message = f"the placeholders stand for more than {EXERCISE_VALUES_MAX} characters"
            raise LessonError(exercise.path, line, message)
        return values.get(match[1], match[0])

    return fill


def _filled(value: Any, values: Filler) -> Any:
    """Replace the placeholders in all texts. Those within a value are replaced, too."""
    if isinstance(value, str):
        for _ in range(2):
            value = PLACEHOLDER.sub(values, value)
        return value
    if isinstance(value, tuple):
        return tuple(_filled(each, values) for each in value)
    filled = Mapping()
    for key, each in value.items():
        name = _filled(key, values)
        filled[name], filled.lines[name] = _filled(each, values), value.lines[key]
    return filled


def _spec(data: Mapping, setup: tuple[str, ...], path: Path | str, line: int) -> dict[str, Any]:
    """Return the cluster, with the setup as its past."""
    at, past = SETUP_BEGINS, []
    for step in parse_script(setup, awaits=True):
        if isinstance(step, Wait):
            at += step.duration // seconds(1)
        elif isinstance(step, Execute) and not step.depends_on_cluster:
            past.append(f"@{at}s {step.parse_command().line()}")
            at += 1
        else:
            message = "the setup can have only 'run' and commands without placeholders"
            raise LessonError(path, line + keys.line_of(data, "setup"), message)
    if len(past) > PAST_MAX or at > WARM_UP_MAX:
        message = f"the setup can have at most {PAST_MAX} commands, and take {WARM_UP_MAX} s"
        raise LessonError(path, line + keys.line_of(data, "setup"), message)
    given = CLUSTER | _mapping(data, "cluster", path, line)
    try:
        return parse_spec({**given, "past": past, "warm_up": max(at, 30)}).plain()
    except ValueError as error:
        raise LessonError(path, line + keys.line_of(data, "cluster"), str(error)) from error


def _requirement(data: Mapping, path: Path | str, line: int) -> Requirement:
    kinds = CHECK_KINDS & set(data)
    if len(kinds) != 1 or not isinstance(data.get("probe", ""), str):
        message = f"a check needs exactly one of {', '.join(sorted(CHECK_KINDS))}"
        raise LessonError(path, line + keys.line_of(data, "say"), message)
    [kind] = kinds
    return Requirement(
        say=keys.text(data, "harm" if "harm" in data else "say", path, line),
        is_harm="harm" in data,
        after=_commands(data, "after", path, line),
        probe=data.get("probe", ""),
        prints=("",) if data.get("prints") == "" else _lines(data, "prints", path, line),
        lacks=_lines(data, "lacks", path, line),
        history=_history(data, kind, path, line) if kind in ("check", "never") else None,
        is_negated=kind == "never" or fences._is_yes(data, "fails", "no", path, line),
        visitors=keys.number(data, kind, path, line) if kind == "visitors" else 0,
        within=str(keys.number(data, "within", path, line)) if "within" in data else "",
    )


def _history(data: Mapping, key: str, path: Path | str, line: int) -> Part:
    check, arguments = keys.text(data, key, path, line), _mapping(data, "with", path, line)
    fences._check_call(CHECKS, check, arguments, path, line + data.lines[key])
    return Part(check, dict(arguments))


def _commands(data: Mapping, key: str, path: Path | str, line: int) -> tuple[str, ...]:
    commands = tuple(each.strip() for each in _lines(data, key, path, line))
    try:
        parse_script(commands, awaits=True)
    except ValueError as error:
        raise LessonError(path, line + data.lines[key], str(error)) from error
    return commands


def _lines(data: Mapping, key: str, path: Path | str, line: int) -> tuple[str, ...]:
    return keys.lines(data, key, path, line) if key in data else ()


def _mapping(data: Mapping, key: str, path: Path | str, line: int) -> Mapping:
    found = data.get(key, Mapping())
    if not isinstance(found, Mapping):
        raise LessonError(path, line + data.lines[key], f"{key!r} must have keys and values")
    return found
