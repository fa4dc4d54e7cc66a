"""The block `exercise` of a lesson. The lesson has variant 0, so that a class can talk about it."""

from dataclasses import dataclass
from hashlib import sha256

from courses.catalogue import exercises
from courses.catalogue.document import Document
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import CAUSE_QUIZ, Hint, Task, TaskPart
from courses.catalogue.questions import Choice, Quiz
from courses.catalogue.variant import Variant
from k8sarch.cluster import Solved
from k8sarch.explain.script import Execute, parse_script
from k8sarch.sandbox.checks import Incident, Part

TYPING_PAUSE = "run 5s"  # after each command, when a solution is played as a tape


@dataclass(frozen=True, slots=True, kw_only=True)
class ExerciseTask(Task):
    """Variant 0 of an exercise as a task with one part."""

    exercise: Exercise


def read(name: str, document: Document) -> ExerciseTask:
    """Read the block as variant 0 of its exercise. Raises LessonError."""
    return _build_task(exercises.from_document(document, name))


def cause_quiz(variant: Variant) -> Quiz:
    """The question that follows the repair of an incident."""
    choices = [Choice(variant.cause, is_right=True)]
    for cause, answer in variant.other_causes.items():
        choices.append(Choice(cause, is_right=False, misconception=answer.belief, reply=answer.reply))
    choices.sort(key=lambda choice: sha256(choice.text.encode()).digest())
    return Quiz(CAUSE_QUIZ, "What was the cause?", tuple(choices), "The post-mortem has the details.")


def _build_task(exercise: Exercise) -> ExerciseTask:
    variant = exercise.variant(0)
    answer = _to_tape_lines(variant.solution)
    part = Part(
        "solved", {"criteria": variant.criteria}, done=variant.criteria.done, answer=answer, is_goal=True
    )
    incident = Incident(variant.decisive, part, variant.within, variant.culprit) if variant.within else None
    return ExerciseTask(
        name=exercise.slug,
        kind="exercise",
        exercise=exercise,
        variant=variant,
        parts=(TaskPart(variant.goal, "", part),),
        hints=tuple(Hint.model_construct(say=hint) for hint in variant.hints),
        another=_to_tape_lines(variant.another),
        wrong=_to_tape_lines(variant.wrong),
        incident=incident,
    )


def _to_tape_lines(commands: tuple[str, ...]) -> tuple[str, ...]:
    lines: list[str] = []
    for step in parse_script(commands, awaits=True):
        lines += [step.without_waiting().line, TYPING_PAUSE] if isinstance(step, Execute) else [str(step)]
    return (*lines, Solved.verb) if lines else ()
