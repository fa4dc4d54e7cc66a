"""Proves the variants of an exam's pool, and draws a learner's tasks from the proved ones."""

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from random import sample
from secrets import choice

from asgiref.sync import sync_to_async
from django.db import transaction

from courses.authoring.proofs import Proof, run_proof
from courses.catalogue.document import LessonError
from courses.catalogue.exercises import Exercise
from courses.catalogue.variant import VARIANTS
from courses.exams import questions
from courses.models import ClassExam, ExerciseAttempt
from courses.practice import attempts
from k8sarch.cluster import release
from k8sarch.sandbox import api as sandboxes


@dataclass(frozen=True, slots=True)
class PoolEntry:
    """An exercise with the numbers of its variants: `proved` ones, those with `problems`, and those that this
    release has not tried. An earlier release's proof holds until then, so that an update stops no exam."""

    exercise: Exercise
    proved: list[int]
    problems: dict[int, str]
    untried: list[int]

    @property
    def count(self) -> int:
        return len(distinct_numbers(self.exercise))


@lru_cache(maxsize=256)
def distinct_numbers(exercise: Exercise) -> tuple[int, ...]:
    """The numbers of the variants that differ in their cluster, their goal or their checks."""
    first_numbers: dict[str, int] = {}
    for number in range(VARIANTS):
        try:
            variant = exercise.variant(number)
        except LessonError:
            continue
        first_numbers.setdefault(repr((variant.spec, variant.goal, variant.criteria)), number)
    return tuple(first_numbers.values())


def load_pool(exam: ClassExam) -> list[PoolEntry]:
    entries = []
    for slug, version in exam.pool.items():
        if exercise := attempts.find_exercise(slug, version):
            numbers, stored = distinct_numbers(exercise), exam.proofs.get(slug, {})
            tried = {number: stored[str(number)] for number in numbers if str(number) in stored}
            problems = {number: proof["problem"] for number, proof in tried.items() if proof["problem"]}
            untried = [
                number for number in numbers if release() not in tried.get(number, {}).get("releases", ())
            ]
            entries.append(PoolEntry(exercise, [n for n in tried if n not in problems], problems, untried))
    return sorted(entries, key=lambda entry: entry.exercise.title)


def is_ready(exam: ClassExam, pool: list[PoolEntry]) -> bool:
    has_tasks = sum(bool(entry.proved) for entry in pool) >= exam.tasks
    return bool(exam.proved_under) and has_tasks and exam.question_pool.count() >= exam.questions


def draw(exam: ClassExam, pool: list[PoolEntry], owner: str) -> list[tuple[Exercise, int]]:
    """The tasks of a learner's next sitting, with their variants. What the learner had in an earlier sitting
    comes last. Nobody can compute this without the secret of the exam, and practice has no effect on it."""
    earlier = ExerciseAttempt.objects.filter(exam__class_exam=exam, learner=owner)
    earlier_tasks = list(earlier.values_list("exercise", "variant"))
    counts = Counter([*earlier_tasks, *((slug, None) for slug, _variant in earlier_tasks)])

    def rank(entry: PoolEntry, number: int | None = None) -> tuple[int, bytes]:
        slug = entry.exercise.slug
        return counts[slug, number], exam.sign(f"{owner}/{slug}/{number}")

    drawn = sorted((entry for entry in pool if entry.proved), key=rank)[: exam.tasks]
    return [(entry.exercise, min((rank(entry, n), n) for n in entry.proved)[1]) for entry in drawn]


async def prepare_clusters(exam: ClassExam) -> None:
    """Prepare the cluster of each variant. The order is random, so that processes with the same data folder
    share the work. Raises ServerBusy."""
    pool = await sync_to_async(load_pool)(exam)
    tasks = [(entry.exercise, number) for entry in pool for number in distinct_numbers(entry.exercise)]
    for exercise, number in sample(tasks, len(tasks)):
        with suppress(sandboxes.JobFailed):  # its proof reports that
            await sandboxes.prepare_cluster(exercise.variant(number).spec, is_personal=bool(exercise.version))


async def prove_next(exam: ClassExam) -> None:
    """Record one more question, or try one more variant. It is a random one, so that several processes share
    the work. Raises ServerBusy."""
    if question := await exam.question_pool.filter(content={}).order_by("?").afirst():
        await questions.record(question, exam.secret)
        return
    pool = await sync_to_async(load_pool)(exam)
    untried = [(entry.exercise, number) for entry in pool for number in entry.untried]
    if untried:
        exercise, number = choice(untried)
        proof = await run_proof(exercise.variant(number), questions.JOB_OWNER, waits=exam.has_partial_credit)
        await sync_to_async(_store)(exam, exercise, number, proof)
    else:
        await sync_to_async(_finish)(exam)


@transaction.atomic
def _store(proved: ClassExam, exercise: Exercise, number: int, proof: Proof) -> None:
    unchanged = ClassExam.objects.filter(pk=proved.pk, has_partial_credit=proved.has_partial_credit)
    exam = unchanged.select_for_update().first()
    if exam and exam.pool.get(exercise.slug) == exercise.version:
        proofs = exam.proofs.setdefault(exercise.slug, {})
        other_releases = [
            name for name in proofs.get(str(number), {}).get("releases", ()) if name != release()
        ]
        # Two releases run during an update. They must not undo each other's work.
        proofs[str(number)] = {
            "problem": proof.problem,
            "releases": [*other_releases[-1:], release()],
            "idle": proof.idle_outcomes,
        }
        exam.save(update_fields=["proofs"])


@transaction.atomic
def _finish(exam: ClassExam) -> None:
    current = ClassExam.objects.select_for_update().filter(pk=exam.pk).first()
    if current is None or current.question_pool.filter(content={}).exists():
        return
    if not any(entry.untried for entry in load_pool(current)):  # the exam may just have been changed
        current.proved_under = release()
        current.save(update_fields=["proved_under"])
