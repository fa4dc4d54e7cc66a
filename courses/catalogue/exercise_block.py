"""Reads the block `exercise` of a lesson. The lesson has variant 0, so that a class can talk about it."""

from dataclasses import dataclass, replace
from hashlib import sha256
from pathlib import Path

from courses.catalogue import exercises, keys, scenes
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import CAUSE, Choice, Hint, Lesson, Quiz, Task, TaskPart
from courses.catalogue.variant import VARIANTS, Variant
from k8sarch.cluster import Solved
from k8sarch.explain.script import Execute, parse_script
from k8sarch.sandbox.checks import Incident, Part

TYPING = "run 5s"  # after each command, when a solution is played as a tape
OTHER_VARIANT = "same-symptom-same-cause"


@dataclass(frozen=True, slots=True, kw_only=True)
class ExerciseTask(Task):
    """A variant of an exercise as a task with one part. Its `seeds` are the numbers of other variants."""

    exercise: Exercise

    @property
    def needs_terminal(self) -> bool:
        return True


def read(name: str, content: str, path: Path | str, line: int) -> ExerciseTask:
    keys.name(name, "exercise", path, line)
    return _task(exercises.parse(content, name, path, line), 0)


def with_variant(lesson: Lesson, seed: int) -> Lesson:
    """Return the lesson with another variant of its exercise, if it has one."""
    if not isinstance(lesson.task, ExerciseTask):
        return lesson
    task = scenes.with_scenes(_task(lesson.task.exercise, seed), lesson.scene, lesson.focus)
    return replace(lesson, parts=tuple(task if part is lesson.task else part for part in lesson.parts))


def cause_quiz(variant: Variant) -> Quiz:
    """The question that follows the repair of an incident."""
    wrong = (Choice(text, False, tag or OTHER_VARIANT) for text, tag in variant.other_causes.items())
    choices = sorted(
        (Choice(variant.cause, True), *wrong), key=lambda each: sha256(each.text.encode()).digest()
    )
    return Quiz(CAUSE, "What was the cause?", tuple(choices), "The post-mortem below has the details.")


def _task(exercise: Exercise, seed: int) -> ExerciseTask:
    variant, causes = exercise.variant(seed), len(exercise.causes)
    done, answer = variant.criteria.done, _tape(variant.solution)
    part = Part("solved", {"criteria": variant.criteria}, done=done, answer=answer, is_goal=True)
    return ExerciseTask(
        name=exercise.slug,
        kind="exercise",
        exercise=exercise,
        variant=variant,
        parts=(TaskPart(variant.goal, "", part),),
        watch="",
        hints=tuple(map(Hint, variant.hints)),
        another=_tape(variant.another),
        wrong=_tape(variant.wrong),
        seeds=tuple(each for each in range(1, VARIANTS) if causes < 2 or each % causes)[:4],
        incident=Incident(variant.decisive, part, variant.within, variant.culprit)
        if variant.within
        else None,
    )


def _tape(commands: tuple[str, ...]) -> tuple[str, ...]:
    lines: list[str] = []
    for step in parse_script(commands, awaits=True):
        lines += [step.without_waiting().line, TYPING] if isinstance(step, Execute) else [str(step)]
    return (*lines, Solved.verb) if lines else ()
