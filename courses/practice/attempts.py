"""Begins and judges a learner's attempts at exercises. The sandbox of one is made when its page opens."""

from collections.abc import Iterable
from dataclasses import asdict
from secrets import choice
from typing import Any
from uuid import UUID
from zlib import crc32

from asgiref.sync import sync_to_async
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue import exercises
from courses.catalogue.exercise_block import ExerciseTask
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import Lesson
from courses.catalogue.variant import VARIANTS, Variant
from courses.learning import tries
from courses.models import Classroom, ExerciseAttempt, Learner, Sitting, TaskPass
from courses.models.authoring import AUTHORED_SLUG_PREFIX
from courses.models.exercises import EXAM_KEY_PREFIX
from courses.practice import authored
from k8sarch.cluster import Tape
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.exercises import Assessment
from k8sarch.sandbox.models import SandboxRecord


def lesson_of(slug: str) -> Lesson | None:
    """The lesson whose exercise has this slug, or None."""
    lessons = catalogue.current().lessons
    return next((each for each in lessons if each.variant and each.cluster == slug), None)


def exercise_of(slug: str, version: int = 0) -> Exercise | None:
    """A practice task, the exercise of a lesson, or that of an instructor, which is in the database."""
    if slug.startswith(AUTHORED_SLUG_PREFIX):
        return authored.find(slug, version)
    lesson = lesson_of(slug)
    return lesson.task.exercise if lesson and isinstance(lesson.task, ExerciseTask) else exercises.find(slug)


def variant_of(attempt: ExerciseAttempt) -> Variant:
    exercise = exercise_of(attempt.exercise, attempt.version)
    assert exercise is not None, "see find"
    return exercise.variant(attempt.variant)


def find(owner: str, key: str) -> ExerciseAttempt | None:
    """Return the learner's attempt with that key, or None if the learner cannot have it. The first one at a
    practice task is not saved yet. The exercise of a lesson opens when that lesson's task is passed."""
    own, number = ExerciseAttempt.objects.filter(learner_id=owner), key.removeprefix(EXAM_KEY_PREFIX)
    if key.startswith(EXAM_KEY_PREFIX) and number.isdecimal():
        attempt = own.exclude(exam=None).filter(pk=int(number[:18])).first()
        return attempt if attempt and exercise_of(attempt.exercise) else None
    lesson = lesson_of(key)
    is_locked = lesson and not TaskPass.objects.filter(learner_id=owner, lesson=lesson.number).exists()
    exercise = exercise_of(key)
    if is_locked or exercise is None or (exercise.version and not authored.may_practise(owner, key)):
        return None
    first = 1 if lesson else crc32(f"{owner}/{key}".encode()) % VARIANTS
    attempt = own.filter(exercise=key, exam=None).order_by("pk").last()
    return attempt or ExerciseAttempt(learner_id=owner, exercise=key, variant=first, version=exercise.version)


@transaction.atomic
def saved(attempt: ExerciseAttempt) -> ExerciseAttempt:
    """Return an attempt from `find` as a saved row."""
    if attempt.pk is None:
        Learner.objects.select_for_update().get_or_create(id=attempt.learner_id)
        attempt = find(attempt.learner_id, attempt.key) or attempt
        attempt.save()
    return attempt


def begin(*, exam: Sitting, exercise: Exercise) -> ExerciseAttempt:
    """Begin a task of a mock exam, with another variant than the learner has for practice."""
    practised = find(exam.learner_id, exercise.slug)
    variant = choice(
        [each for each in range(VARIANTS) if not practised or each != practised.variant % VARIANTS]
    )
    return exam.attempts.create(learner_id=exam.learner_id, exercise=exercise.slug, variant=variant)


def solved(owner: str) -> set[str]:
    """The slugs of the exercises that the learner has solved."""
    rows = ExerciseAttempt.objects.filter(learner_id=owner).exclude(solved_at=None)
    return set(rows.values_list("exercise", flat=True))


def help_with(attempt: ExerciseAttempt) -> None:
    """Open the next hint, and after the last one the solution."""
    if attempt.hints < len(variant_of(attempt).hints):
        attempt.hints += 1
    else:
        attempt.is_solution_shown = True
        attempt.solution_seen_at = attempt.solution_seen_at or timezone.now()
    attempt.save(update_fields=["hints", "is_solution_shown", "solution_seen_at"])


@transaction.atomic
def take_next_variant(attempt: ExerciseAttempt) -> None:
    """Delete the cluster, and begin again with the next cause."""
    if sandbox := sandbox_of(attempt):
        sandboxes.remove([sandbox])
    latest = exercise_of(attempt.exercise)
    attempt.version = latest.version if latest else attempt.version
    attempt.variant += 1
    attempt.hints, attempt.is_solution_shown, attempt.result = 0, False, {}
    attempt.save()


def _sandbox_key(attempt: ExerciseAttempt) -> str:
    return f"{attempt.pk}/{attempt.variant}"


def sandbox_of(attempt: ExerciseAttempt) -> UUID | None:
    return sandboxes.find_for_exercise(attempt.learner_id, _sandbox_key(attempt))


def open_sandbox(attempt: ExerciseAttempt) -> UUID:
    """Return the sandbox of a saved attempt; create it if there is none."""
    named = lesson_of(attempt.exercise) or exercise_of(attempt.exercise)
    name, spec = named.title[:80] if named else "", variant_of(attempt).spec
    return sandboxes.get_or_create_for_exercise(attempt.learner_id, _sandbox_key(attempt), name, spec)


def url_of(record: SandboxRecord) -> str:
    """The URL of the exercise to which a sandbox belongs, or ""."""
    attempt = attempt_in(record)
    return attempt.url if attempt else ""


def command_refusal(record: SandboxRecord) -> str:
    """Why a sandbox takes no more commands, or ""."""
    attempt = attempt_in(record) if record.kind == record.EXERCISE else None
    return _("The exam is over. Nothing was changed.") if attempt and attempt.is_over else ""


def export_refusal(record: SandboxRecord) -> str:
    """Why the history of a sandbox has to stay where it is, or ""."""
    attempt = attempt_in(record) if record.kind == record.EXERCISE else None
    is_withheld = attempt and attempt.exam and attempt.exam.is_withheld
    return _("This cluster belongs to an exam whose results are not released yet.") if is_withheld else ""


async def final_work(attempt: ExerciseAttempt) -> tuple[UUID, Tape] | None:
    """The sandbox and the tape of a task whose exam is over; None if it was never opened."""
    sandbox = await sync_to_async(sandbox_of)(attempt)
    tape = await sandboxes.collect_tape(sandbox) if sandbox else None
    return (sandbox, tape) if sandbox and tape else None


def examining_class(record: SandboxRecord) -> int | None:
    """The ID of the class to whose exam this sandbox belongs, or None."""
    attempt = attempt_in(record) if record.kind == record.EXERCISE else None
    exam = attempt.exam.class_exam if attempt and attempt.exam else None
    return exam.assignment.classroom_id if exam else None


def summaries_for(classrooms: Iterable[Classroom], owners: list[str]) -> dict[str, dict[str, Any]]:
    """Like `sandboxes.load_summaries`, without the clusters that belong to an exam of another class."""
    found = sandboxes.load_summaries(owners)
    in_exercise = [owner for owner, summary in found.items() if "/" in summary["lesson"]]
    if not in_exercise:
        return found
    tasks = ExerciseAttempt.objects.filter(learner__in=in_exercise, exam__class_exam__isnull=False)
    foreign = tasks.exclude(exam__class_exam__assignment__classroom__in=classrooms)
    hidden = set(map(_sandbox_key, foreign.only("variant")))
    return {owner: summary for owner, summary in found.items() if summary["lesson"] not in hidden}


def attempt_in(record: SandboxRecord) -> ExerciseAttempt | None:
    return ExerciseAttempt.objects.filter(pk=int(record.lesson.partition("/")[0])).first()


async def assess(attempt: ExerciseAttempt, network: str) -> None:
    """Judge the cluster of a practice task, and save the result. Raises RequestError."""
    asked = timezone.now()  # a busy server must not make the work late
    sandbox = await sync_to_async(sandbox_of)(attempt)
    if sandbox is None or await sync_to_async(exercise_of)(attempt.exercise) is None:
        found = Assessment(False, _("You have not worked on this task."), ())
    else:
        variant = await sync_to_async(variant_of)(attempt)
        found = await sandboxes.assess(sandbox, variant.criteria, attempt.learner_id, network)
    await sync_to_async(tries.add_check)(
        attempt.learner_id, attempt.exercise, found, since=attempt.started_at
    )
    attempt.result = asdict(found)
    if found.is_passed:
        attempt.passed_at = attempt.passed_at or asked
    if found.is_passed and not attempt.is_solution_shown:
        attempt.solved_at = attempt.solved_at or asked
    same = ExerciseAttempt.objects.filter(pk=attempt.pk, variant=attempt.variant)
    await same.aupdate(result=attempt.result, solved_at=attempt.solved_at, passed_at=attempt.passed_at)
