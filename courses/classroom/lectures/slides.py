"""The steps of a lesson as slides for a whole class."""

from dataclasses import asdict, dataclass
from enum import StrEnum
from functools import lru_cache
from typing import Any

from django.template.loader import render_to_string
from django.utils.translation import gettext_lazy as _

from courses.catalogue.lesson import Lesson, Task
from courses.catalogue.questions import Question, Quiz
from courses.catalogue.tour import Tour, tour_of
from courses.classroom.predictions import tallies
from courses.learning.tries import quiz_key
from courses.models import Lecture, Membership

JOIN = "join"  # the first slide
PREDICTION = "predict"  # the key of that question, and its slide


class Phase(StrEnum):
    PREDICT = "predict"
    BREAK = "break"
    WATCH = "watch"
    REVEAL = "reveal"
    EXPLAIN = "explain"


PHASE_LABELS = {
    Phase.PREDICT: _("Predict"),
    Phase.BREAK: _("Break"),
    Phase.WATCH: _("Watch"),
    Phase.REVEAL: _("Reveal"),
    Phase.EXPLAIN: _("Explain"),
}


@dataclass(frozen=True, slots=True)
class Slide:
    """`id` is that of the step on the console. `kind` selects how `content`, a part of the lesson, is shown.

    `question` is the key of the question that the slide asks, or reveals if `is_reveal`.
    """

    id: str
    kind: str
    phase: Phase
    content: Any = None
    question: str = ""
    is_reveal: bool = False

    @property
    def asked(self) -> Question | Quiz:
        """What a slide with a `question` asks."""
        asked: Question | Quiz = self.content.question if self.question == PREDICTION else self.content
        return asked


@lru_cache(maxsize=256)
def list_slides(lesson: Lesson) -> dict[str, Slide]:
    """All slides by ID, in order. Those of turning points are shown when the cluster reaches them."""
    tour = tour_of(lesson)
    opening_phase = Phase.PREDICT if lesson.predict else Phase.WATCH
    slides = [Slide(JOIN, "join", opening_phase)]
    for number, section in enumerate(lesson.opening_sections):
        slides.append(Slide(f"start-{number}", "text", opening_phase, section))
    if lesson.predict:
        slides.append(Slide(PREDICTION, "predict", Phase.PREDICT, lesson.predict, PREDICTION))
    if tour:
        slides += _list_tour_slides(tour)
    elif lesson.task:
        slides += _list_task_slides(lesson.task)
    if lesson.predict:
        slides.append(Slide("result", "result", Phase.REVEAL, lesson.predict, PREDICTION, is_reveal=True))
    for number, section in enumerate(lesson.explanation_sections):
        slides.append(Slide(f"explanation-{number}", "text", Phase.EXPLAIN, section))
    for quiz in lesson.quizzes:
        slides.append(Slide(f"quiz-{quiz.name}", "quiz", Phase.EXPLAIN, quiz, quiz_key(quiz)))
        slides.append(
            Slide(f"answer-{quiz.name}", "result", Phase.EXPLAIN, quiz, quiz_key(quiz), is_reveal=True)
        )
    slides.append(Slide("end", "end", Phase.EXPLAIN))
    return {slide.id: slide for slide in slides}


def _list_tour_slides(tour: Tour) -> list[Slide]:
    return [Slide(f"tour-{number}", "tour", Phase.WATCH, step) for number, step in enumerate(tour.steps, 1)]


def _list_task_slides(task: Task) -> list[Slide]:
    """The IDs are those of `lesson/_parts.html`."""
    parts = [
        Slide(f"part-{number}", "part", Phase.BREAK if part.judged.commands else Phase.WATCH, part)
        for number, part in enumerate(task.parts, 1)
    ]
    stops = [Slide(f"stop-{index}", "stop", Phase.WATCH, stop) for index, stop in enumerate(task.stop_texts)]
    return [*parts, *stops, Slide("stop", "stop", Phase.WATCH)]


def list_phases(lesson: Lesson) -> list[tuple[Phase, object]]:
    """The phases that a lesson has, with their labels."""
    phases = {slide.phase for slide in list_slides(lesson).values()}
    return [(phase, label) for phase, label in PHASE_LABELS.items() if phase in phases]


def find_shown(lecture: Lecture, lesson: Lesson) -> Slide:
    """The slide that the class sees. If an author has removed it, the first one."""
    slides = list_slides(lesson)
    return slides.get(lecture.view["slide"], slides[JOIN])


def is_open(lecture: Lecture, question: str) -> bool:
    """Whether the class can still answer the question with that key."""
    is_too_late = question in lecture.revealed or (question == PREDICTION and lecture.has_acted)
    return lecture.ended_at is None and not is_too_late


def tally(lecture: Lecture, lesson: Lesson, slide: Slide) -> list[tallies.Tally]:
    """The answers of the followers to the quiz of that slide, or else to the prediction, with the results."""
    followers = Membership.objects.filter(attendances__lecture=lecture)
    if slide.question in ("", PREDICTION):
        return tallies.tally_prediction(lesson, followers, measured=lecture.measured)
    return [tallies.tally_quiz(lesson, slide.content, followers)]


def render(lecture: Lecture, lesson: Lesson) -> str:
    """The HTML of the shown slide. It is the same for everybody, and has only revealed results."""
    slide = find_shown(lecture, lesson)
    question = slide.question
    if slide.kind == "part" and lesson.predict and is_open(lecture, PREDICTION):
        question = PREDICTION  # whoever is slow can still answer
    tour = tour_of(lesson)
    context = {
        "lecture": lecture,
        "lesson": lesson,
        "slide": slide,
        "question": question,
        "tallies": tally(lecture, lesson, slide) if slide.is_reveal else [],
        "tour_view": _describe_tour_view(tour, slide) if tour else None,
    }
    return render_to_string("courses/lecture/_slide.html", context)


def _describe_tour_view(tour: Tour, slide: Slide) -> dict[str, object]:
    """The step of the recording that belongs to a slide, and what its picture marks and has introduced."""
    index = len(tour.steps) - 1 if slide.phase == Phase.EXPLAIN else 0
    if slide.kind == "tour":
        index = int(slide.id.removeprefix("tour-")) - 1
    introduced = [name for step in tour.steps[: index + 1] for name in step.adds]
    named = slide.content.names if slide.kind == "tour" else ()
    picture = asdict(slide.content.picture) if slide.kind == "text" else {}
    return {"index": index, "picture": picture, "named": named, "introduced": introduced}
