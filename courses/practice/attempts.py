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
    return next((lesson for lesson in lessons if lesson.cluster == slug and lesson.variant), None)


def find_exercise(slug: str, version: int = 0) -> Exercise | None:
    """A practice task, the exercise of a lesson, or that of an instructor, which is in the database."""
    if slug.startswith(AUTHORED_SLUG_PREFIX):
        return authored.find(slug, version)
    lesson = lesson_of(slug)
    return lesson.task.exercise if lesson and isinstance(lesson.task, ExerciseTask) else exercises.find(slug)


def variant_of(attempt: ExerciseAttempt) -> Variant:
    exercise = find_exercise(attempt.exercise, attempt.version)
    assert exercise is not None, "see find"
    return exercise.variant(attempt.variant)


def find(owner: str, key: str) -> ExerciseAttempt | None:
    """Return the learner's attempt with that key, or None if the learner cannot have it. The first one at a
    practice task is not saved yet. The exercise of a lesson opens when that lesson's task is passed."""
    attempts, number = ExerciseAttempt.objects.filter(learner_id=owner), key.removeprefix(EXAM_KEY_PREFIX)
    if key.startswith(EXAM_KEY_PREFIX) and number.isdecimal():
        attempt = attempts.exclude(exam=None).filter(pk=int(number[:18])).first()
        return attempt if attempt and find_exercise(attempt.exercise) else None
    lesson = lesson_of(key)
    is_locked = lesson and not TaskPass.objects.filter(learner_id=owner, lesson=lesson.number).exists()
    exercise = find_exercise(key)
    if is_locked or exercise is None or (exercise.version and not authored.may_practise(owner, key)):
        return None
    first_variant = 1 if lesson else crc32(f"{owner}/{key}".encode()) % VARIANTS
    attempt = attempts.filter(exercise=key, exam=None).order_by("pk").last()
    return attempt or ExerciseAttempt(
        learner_id=owner, exercise=key, variant=first_variant, version=exercise.version
    )


@transaction.atomic
def ensure_saved(attempt: ExerciseAttempt) -> ExerciseAttempt:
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
        [number for number in range(VARIANTS) if not practised or number != practised.variant % VARIANTS]
    )
    return exam.attempts.create(learner_id=exam.learner_id, exercise=exercise.slug, variant=variant)


def load_solved_slugs(owner: str) -> set[str]:
    """The slugs of the exercises that the learner has solved."""
    rows = ExerciseAttempt.objects.filter(learner_id=owner).exclude(solved_at=None)
    return set(rows.values_list("exercise", flat=True))


def reveal_next_hint(attempt: ExerciseAttempt) -> None:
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
    if sandbox := find_sandbox(attempt):
        sandboxes.remove([sandbox])
    latest = find_exercise(attempt.exercise)
    attempt.version = latest.version if latest else attempt.version
    attempt.variant += 1
    attempt.hints, attempt.is_solution_shown, attempt.result = 0, False, {}
    attempt.save()


def _sandbox_key(attempt: ExerciseAttempt) -> str:
    return f"{attempt.pk}/{attempt.variant}"


def find_sandbox(attempt: ExerciseAttempt) -> UUID | None:
    return sandboxes.find_for_exercise(attempt.learner_id, _sandbox_key(attempt))


def open_sandbox(attempt: ExerciseAttempt) -> UUID:
    """Return the sandbox of a saved attempt; create it if there is none."""
    source = lesson_of(attempt.exercise) or find_exercise(attempt.exercise)
    name, spec = source.title[:80] if source else "", variant_of(attempt).spec
    return sandboxes.get_or_create_for_exercise(attempt.learner_id, _sandbox_key(attempt), name, spec)


def url_of(record: SandboxRecord) -> str:
    """The URL of the exercise to which a sandbox belongs, or ""."""
    attempt = load_attempt(record)
    return attempt.url if attempt else ""


def command_refusal(record: SandboxRecord) -> str:
    """Why a sandbox takes no more commands, or ""."""
    attempt = load_attempt(record) if record.kind == record.EXERCISE else None
    return _("The exam is over. Nothing was changed.") if attempt and attempt.is_over else ""


def export_refusal(record: SandboxRecord) -> str:
    """Why the history of a sandbox has to stay where it is, or ""."""
    attempt = load_attempt(record) if record.kind == record.EXERCISE else None
    is_withheld = attempt and attempt.exam and attempt.exam.is_withheld
    return _("This cluster belongs to an exam whose results are not released yet.") if is_withheld else ""


async def collect_final_work(attempt: ExerciseAttempt) -> tuple[UUID, Tape] | None:
    """The sandbox and the tape of a task whose exam is over; None if it was never opened."""
    sandbox = await sync_to_async(find_sandbox)(attempt)
    tape = await sandboxes.collect_tape(sandbox) if sandbox else None
    return (sandbox, tape) if sandbox and tape else None


def find_exam_class_id(record: SandboxRecord) -> int | None:
    """The ID of the class to whose exam this sandbox belongs, or None."""
    attempt = load_attempt(record) if record.kind == record.EXERCISE else None
    exam = attempt.exam.class_exam if attempt and attempt.exam else None
    return exam.assignment.classroom_id if exam else None


def load_visible_summaries(classrooms: Iterable[Classroom], owners: list[str]) -> dict[str, dict[str, Any]]:
    """Like `sandboxes.load_summaries`, without the clusters that belong to an exam of another class."""
    summaries = sandboxes.load_summaries(owners)
    in_exercise = [owner for owner, summary in summaries.items() if "/" in summary["lesson"]]
    if not in_exercise:
        return summaries
    tasks = ExerciseAttempt.objects.filter(learner__in=in_exercise, exam__class_exam__isnull=False)
    foreign = tasks.exclude(exam__class_exam__assignment__classroom__in=classrooms)
    hidden = set(map(_sandbox_key, foreign.only("variant")))
    return {owner: summary for owner, summary in summaries.items() if summary["lesson"] not in hidden}


def load_attempt(record: SandboxRecord) -> ExerciseAttempt | None:
    return ExerciseAttempt.objects.filter(pk=int(record.lesson.partition("/")[0])).first()


async def assess(attempt: ExerciseAttempt) -> None:
    """Judge the cluster of a practice task, and save the result. Raises RequestError."""
    requested_at = timezone.now()  # a busy server must not make the work late
    sandbox = await sync_to_async(find_sandbox)(attempt)
    if sandbox is None or await sync_to_async(find_exercise)(attempt.exercise) is None:
        assessment = Assessment(False, _("You have not worked on this task."), ())
    else:
        variant = await sync_to_async(variant_of)(attempt)
        assessment = await sandboxes.assess(sandbox, variant.criteria, attempt.learner_id)
    await sync_to_async(tries.add_check)(
        attempt.learner_id, attempt.exercise, assessment, since=attempt.started_at
    )
    attempt.result = asdict(assessment)
    if assessment.is_passed:
        attempt.passed_at = attempt.passed_at or requested_at
    if assessment.is_passed and not attempt.is_solution_shown:
        attempt.solved_at = attempt.solved_at or requested_at
    unchanged = ExerciseAttempt.objects.filter(pk=attempt.pk, variant=attempt.variant)
    await unchanged.aupdate(result=attempt.result, solved_at=attempt.solved_at, passed_at=attempt.passed_at)
