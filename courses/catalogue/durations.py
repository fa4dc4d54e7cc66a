"""Find the durations in a lesson's text that are not proven.

A duration is proven if the lesson's sources contain it, or if something took that long while the lesson's
answer was played.
"""

import re
from collections.abc import Iterable, Iterator
from html import unescape
from typing import NamedTuple

from django.utils.html import strip_tags

from courses.catalogue.explain_block import Explain
from courses.catalogue.figure import Figure
from courses.catalogue.lesson import Block, Lesson, Prose, Task
from courses.catalogue.questions import Predict, Quiz

TOLERANCE, TOLERANCE_OF_ABOUT = 0.05, 0.1  # how far the run may differ from "5 s" and "about 5 s"
UNITS = {"ms": 1_000, "millisecond": 1_000, "s": 1_000_000, "second": 1_000_000, "minute": 60_000_000}
NUMBER_WORDS = {
    "half a": 0.5,
    "a": 1,
    "one": 1,
    "two": 2,
    "three": 3,
    "four": 4,
    "five": 5,
    "six": 6,
    "seven": 7,
}
NUMBER_WORDS |= {"eight": 8, "nine": 9, "ten": 10, "eleven": 11, "twelve": 12}
NUMBER = rf"(?:\d+(?:\.\d+)?|{'|'.join(NUMBER_WORDS)})"
DURATION = re.compile(
    rf"(?P<how>about |less than |within )?\b(?P<numbers>{NUMBER}(?:(?:, and | and |, | to ){NUMBER})*)"
    r"[ -](?P<unit>ms|s|(?:millisecond|second|minute)s?)\b(?! ago)",
    re.IGNORECASE,
)
NO_DURATION = re.compile(r"\ba second\b", re.IGNORECASE)  # "a second pod", "five requests a second"


class Duration(NamedTuple):
    """`message` is how the text writes the duration. `numbers` has one number, or two for a range such as "15
    to 20 s". A run proves it with a time from `least` to `most`. All numbers are microseconds.
    """

    message: str
    numbers: tuple[float, ...]
    least: float
    most: float


def durations_in(text: str) -> Iterator[Duration]:
    """Yield the durations in a text. Hours, days and "two minutes ago" are left out, because they describe no
    time in a run.
    """
    for match in DURATION.finditer(NO_DURATION.sub("", " ".join(text.split()))):
        qualifier, unit = (match["how"] or "").strip().lower(), match["unit"].lower()
        size = UNITS.get(unit) or UNITS[unit.removesuffix("s")]
        for span in re.split(", and | and |, ", match["numbers"].lower()):
            numbers = tuple((NUMBER_WORDS.get(word) or float(word)) * size for word in span.split(" to "))
            shortest, most = numbers[0], numbers[-1]
            if qualifier in ("less than", "within"):
                shortest = most / 2
            elif shortest == most:
                tolerance = TOLERANCE_OF_ABOUT if qualifier else TOLERANCE
                shortest, most = shortest * (1 - tolerance), most * (1 + tolerance)
            yield Duration(match[0], numbers, shortest, most)


def numbers_in(texts: Iterable[str]) -> set[float]:
    """The numbers of all durations in these texts."""
    return {number for text in texts for duration in durations_in(text) for number in duration.numbers}


def find_unproven(lesson: Lesson, took: Iterable[int]) -> list[str]:
    """Return a sentence for each duration that is not proven. `took` comes from `Trial.durations`."""
    sourced = numbers_in(lesson.sources)
    judged = lesson.task.judged if lesson.task else ()
    took = {
        *took,
        *(int(part.arguments.get("seconds", 0)) * UNITS["s"] for part in judged),
        *(int(part.arguments.get("within", 0)) * UNITS["ms"] for part in judged),
    }

    def is_proven(duration: Duration) -> bool:
        return sourced.issuperset(duration.numbers) or any(
            duration.least <= elapsed <= duration.most for elapsed in took
        )

    return [
        f"{duration.message!r} is neither in the sources nor a time of this run: {' '.join(text.split())}"
        for text in texts_of(lesson)
        for duration in durations_in(text)
        if not is_proven(duration)
    ]


def texts_of(lesson: Lesson) -> Iterator[str]:
    """The texts that must be true for the learner's cluster. Left out are wrong answers, and the first
    paragraph and the questions of quizzes, which describe other situations.
    """
    yield lesson.remember
    prose = "".join(part.html for part in lesson.parts if isinstance(part, Prose))
    prose = prose.replace("\N{NO-BREAK SPACE}", " ")
    yield from (unescape(strip_tags(html)) for html in re.split("</(?:p|li|tr)>", prose)[1:])
    for part in lesson.parts:
        match part:
            case Figure():
                yield from (part.caption, *map(str, part.data.values()))
            case Predict():
                question = part.question
                yield question.ask
                yield str(question.arguments.get("message", ""))
                yield from (choice.text for choice in question.choices if choice.is_right)
                yield part.because
            case Task():
                for task_part in part.parts:
                    yield from (
                        task_part.say,
                        task_part.details,
                        task_part.judged.done,
                        *dict(task_part.judged.instead).values(),
                    )
                yield from (hint.say for hint in part.hints)
                yield from (stop.text for stop in part.stop_texts)
                yield from (point.message for point in part.turning_points)
            case Explain():
                yield part.ask
                yield from (link.message for link in part.asked.own.values())
                yield from (reason for _, reason in part.asked.wrong)
            case Block():
                yield from part.summary
            case Quiz():
                yield part.because
