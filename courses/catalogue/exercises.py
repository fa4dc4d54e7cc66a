"""Read exercises, and make their variants.

A placeholder can stand for any value, so an exercise is validated in two steps: its outline when it is read,
and all of `exercise_format.py` for each variant, after the placeholders are filled.
"""

import re
from dataclasses import dataclass, field, replace
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from django.conf import settings
from pydantic import ConfigDict

from courses.catalogue.document import Document, Key, LessonError, Mistake, Model
from courses.catalogue.exercise_format import Cause, Objective, Values, WrittenExercise
from courses.catalogue.fields import Lines, Number, Text
from courses.catalogue.questions import WrongAnswer
from courses.catalogue.variant import VARIANTS, Variant
from courses.catalogue.yaml_text import Mapping
from courses.limits import EXERCISE_VALUES_MAX, LESSON_CHARACTERS_MAX
from k8sarch.sandbox.checks import Part

PLACEHOLDER = re.compile(r"<([\w.-]+)>", re.ASCII)
OTHER_VARIANT = "same-symptom-same-cause"  # the misconception of naming the cause of another variant
ADDED_BY_CAUSE = ("setup", "checks", "hints", "decisive")
REPLACED_BY_CAUSE = ("solution", "another", "wrong", "shown_in")


class CauseOutline(Model):
    model_config = ConfigDict(extra="ignore")

    say: Text = ""
    reply: Text = ""
    values: Values = {}


class Outline(Model):
    """The keys of an exercise that can be read before its placeholders are filled."""

    model_config = ConfigDict(extra="ignore")

    title: Text = ""
    minutes: Number = 0
    exams: dict[str, Objective] = {}
    lessons: Lines = ()
    values: Values = {}
    causes: tuple[CauseOutline, ...] = ()


@dataclass(frozen=True, slots=True, eq=False)
class Exercise:
    """What all variants share. `exams`: (domain, objective) by the name of the exam. `lessons`: the numbers
    of those to read."""

    slug: str
    title: str
    minutes: int
    exams: dict[str, tuple[str, str]]
    lessons: tuple[str, ...]
    values: Values = field(repr=False)
    causes: tuple[CauseOutline, ...] = field(repr=False)
    document: Document = field(repr=False)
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
            with self.document.locate_mistakes():
                self._variants[number] = _build_variant(self, number)
        return self._variants[number]

    def find_key(self, key: str, number: int) -> tuple[Key, ...]:
        """Return the keys that lead to `key` for a variant: into its cause, if it is written there."""
        if self.causes:
            index = number % len(self.causes)
            if key in self.document.data["causes"][index]:
                return ("causes", index, key)
        return (key,)


def parse(text: str, slug: str = "", path: Path | str = "an exercise", line: int = 0) -> Exercise:
    """Read an exercise. Raises LessonError; so does `variant`, which reads the details."""
    if len(text) > LESSON_CHARACTERS_MAX:
        raise LessonError(path, line + 1, f"an exercise can have at most {LESSON_CHARACTERS_MAX} characters")
    return from_document(Document.parse(text, path, lines_before=line), slug)


def from_document(document: Document, slug: str) -> Exercise:
    """Read the outline of an exercise. Raises LessonError."""
    with document.locate_mistakes():
        WrittenExercise.refuse_unknown_keys(document.data)
    outline = document.validate(Outline)
    for index, cause in enumerate(document.data.get("causes", ())):
        with document.locate_mistakes("causes", index):
            Cause.refuse_unknown_keys(cause)
    return Exercise(
        slug=slug,
        title=outline.title,
        minutes=outline.minutes,
        exams={name: (exam.domain, exam.objective) for name, exam in outline.exams.items()},
        lessons=outline.lessons,
        values=outline.values,
        causes=outline.causes,
        document=document,
    )


@cache
def read(path: Path) -> Exercise:
    """Read the file of an exercise, once. Raises LessonError."""
    return parse(path.read_text(encoding="utf-8"), path.stem, path)


def practice_files() -> dict[str, Path]:
    """The files of the practice tasks, by slug."""
    return _list_practice_files(getattr(settings, "LESSON_CONTENT", None))


@cache
def _list_practice_files(content: Path | str | None) -> dict[str, Path]:
    folder = Path(content or Path(__file__).parent.parent / "content")
    return {path.stem: path for path in sorted(folder.glob("practice/*.yaml"))}


def practice() -> dict[str, Exercise]:
    """All practice tasks, by slug. The first call reads them."""
    return {slug: read(path) for slug, path in practice_files().items()}


def find(slug: str) -> Exercise | None:
    """The practice task with that slug. No other one is read."""
    path = practice_files().get(slug)
    return read(path) if path else None


class Placeholders:
    """Fills in the values of one variant, and limits their total length, because nested values multiply."""

    def __init__(self, exercise: Exercise, number: int, cause_index: int) -> None:
        """Choose the entries for variant `number` from the lists of the exercise, and of that cause."""
        self.keys = exercise.find_key("values", cause_index)
        self.characters_left = EXERCISE_VALUES_MAX
        self.values: dict[str, str] = {}
        self._choose_values(exercise.values, number)
        if exercise.causes:
            self._choose_values(exercise.causes[cause_index].values, number)

    def _choose_values(self, lists: Values, number: int) -> None:
        for name, entries in lists.items():
            index = number if number < 2 else sha256(f"{name}/{number}".encode()).digest()[0]
            entry = entries[index % len(entries)] if isinstance(entries, tuple) else entries
            if isinstance(entry, str):
                self.values[name] = entry
            else:
                self.values |= {f"{name}.{key}": value for key, value in entry.items()}

    def fill(self, data: Any) -> Any:
        """Return a copy of YAML data in which the placeholders are replaced. Raises Mistake."""
        if isinstance(data, str):
            text = PLACEHOLDER.sub(self._look_up, data)
            return PLACEHOLDER.sub(self._look_up, text)  # a value can contain placeholders, too
        if isinstance(data, tuple):
            return tuple(self.fill(entry) for entry in data)
        filled = Mapping()
        for key, value in data.items():
            filled_key = self.fill(key)
            filled[filled_key] = self.fill(value)
            filled.lines[filled_key] = data.lines[key]
        return filled

    def _look_up(self, match: re.Match[str]) -> str:
        self.characters_left -= len(self.values.get(match[1], ""))
        if self.characters_left < 0:
            raise Mistake(
                f"the placeholders stand for more than {EXERCISE_VALUES_MAX} characters", *self.keys
            )
        return self.values.get(match[1], match[0])


def _build_variant(exercise: Exercise, number: int) -> Variant:
    """Raises LessonError and Mistake."""
    written = _validate_variant(exercise, number)
    variant = written.build_variant()
    answers = _describe_causes(exercise, number)
    cause = written.causes[0].say if written.causes else ""
    shown_in = written.shown_in
    return replace(
        variant,
        number=number,
        scene=written.scene or "cluster",
        focus=written.focus,
        explanation=written.explanation,
        cause=cause,
        other_causes={say: answer for say, answer in answers.items() if say != cause} | written.not_causes,
        within=written.within,
        culprit=written.culprit,
        decisive=tuple((entry.say, Part(entry.check, entry.arguments)) for entry in written.decisive),
        shown_in=(shown_in.scene, shown_in.focus) if shown_in and shown_in.model_fields_set else (),
    )


def _validate_variant(exercise: Exercise, number: int) -> WrittenExercise:
    """Fill the placeholders, drop the causes of other variants, and merge the one that is left."""
    cause_index = number % max(1, len(exercise.causes))
    data = Placeholders(exercise, number, cause_index).fill(exercise.document.data)
    if not exercise.causes:
        return replace(exercise.document, data=data).validate(WrittenExercise)
    data["causes"] = (data["causes"][cause_index],)
    replaced_keys = [key for key in REPLACED_BY_CAUSE if key in data["causes"][0]]
    for key in replaced_keys:
        data.pop(key, None)  # it can have placeholders that only other causes define
    base_exercise = replace(exercise.document, data=data).validate(WrittenExercise)
    [cause] = base_exercise.causes
    changes = {key: getattr(cause, key) for key in replaced_keys}
    changes |= {key: getattr(base_exercise, key) + getattr(cause, key) for key in ADDED_BY_CAUSE}
    explanations = [text for text in (base_exercise.explanation, cause.explanation) if text]
    return base_exercise.replace(explanation="\n\n".join(explanations), **changes)


def _describe_causes(exercise: Exercise, number: int) -> dict[str, WrongAnswer]:
    """Return each cause as a wrong answer, with the values that it would have in this variant."""
    answers = {}
    for index, data in enumerate(exercise.document.data.get("causes", ())):
        filled = Placeholders(exercise, number, index).fill(data)
        cause = replace(exercise.document, data=filled).validate(CauseOutline)
        answers[cause.say] = WrongAnswer.model_construct(belief=OTHER_VARIANT, reply=cause.reply)
    return answers
