"""Stores the tapes of a sitting that is over, and judges them. Each step can be repeated, and two processes
can take it at once."""

import logging
from contextlib import suppress
from secrets import choice
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from courses.models import ClassExam, ExamAnswer, ExerciseAttempt, Sitting, Submission
from courses.practice import attempts, verdicts
from courses.practice.answers import answers_in
from courses.practice.credit import mark_answer
from k8sarch.cluster import SpecError, Tape, parse_spec
from k8sarch.sandbox import api as sandboxes

log = logging.getLogger(__name__)


def tape_of(submission: Submission) -> Tape:
    """Raises SpecError if this release cannot build its machines."""
    data = submission.tape
    return Tape(parse_spec(data["spec"]), tuple(map(tuple, data["lines"])), data["release"], data["end"])


async def _read(attempt: ExerciseAttempt) -> tuple[UUID, Tape] | None:
    """Raises JobFailed if the rows of the sandbox are damaged, or this release cannot read them."""
    try:
        return await attempts.collect_final_work(attempt)
    except (SpecError, LookupError, TypeError, ValueError) as error:
        log.warning("the tape of attempt %s could not be collected", attempt.pk, exc_info=True)
        raise sandboxes.JobFailed(
            _("The tape could not be collected. The operator finds the reason in the log.")
        ) from error


async def collect(sitting: Sitting) -> None:
    work_by_attempt = {}
    async for attempt in sitting.attempts.all():
        with suppress(sandboxes.JobFailed):  # `judge` tries again, and reports it
            if work := await _read(attempt):
                work_by_attempt[attempt] = work
    await sync_to_async(_store)(sitting, work_by_attempt)


@transaction.atomic
def _store(sitting: Sitting, work_by_attempt: dict[ExerciseAttempt, tuple[UUID, Tape]]) -> None:
    unchanged = Sitting.objects.filter(pk=sitting.pk, ends_at=sitting.ends_at, is_collected=False)
    if not unchanged.update(is_collected=True):
        return
    sitting.attempts.update(result={})  # a verdict may have been stored just as it was reopened
    for attempt, work in work_by_attempt.items():
        _store_tape(sitting, attempt, *work)


@transaction.atomic
def _store_tape(sitting: Sitting, attempt: ExerciseAttempt, sandbox: UUID, tape: Tape) -> None:
    is_unchanged = Sitting.objects.select_for_update().filter(pk=sitting.pk, ends_at=sitting.ends_at).exists()
    if is_unchanged and not Submission.objects.filter(attempt=attempt).exists():
        data = {"spec": tape.spec.plain(), "lines": tape.lines, "release": tape.release, "end": tape.end}
        record = sandboxes.load_record(sandbox)
        restarts = record.attempt - 1 if record else 0
        Submission.objects.create(attempt=attempt, sandbox=sandbox, tape=data, restarts=restarts)


async def judge(sitting: Sitting) -> None:
    """Judge a collected sitting, and store its share. Raises ServerBusy."""
    unchanged = sitting.attempts.filter(exam__ends_at=sitting.ends_at)  # none once it is reopened
    while unjudged := [task async for task in unchanged.filter(result={})]:
        attempt = choice(unjudged)
        submission = await Submission.objects.filter(attempt=attempt).afirst()
        try:
            work = (submission.sandbox, tape_of(submission)) if submission else await _read(attempt)
            if work and not submission:
                await sync_to_async(_store_tape)(sitting, attempt, *work)
            await verdicts.judge(attempt, work, "exams/verdicts")
        except (sandboxes.JobFailed, SpecError) as error:
            await sync_to_async(verdicts.give_up)(attempt, str(error))
    await sync_to_async(_store_share)(sitting)


@transaction.atomic
def _store_share(sitting: Sitting) -> None:
    """Mark the answers, and store the share of the credit once all tasks are judged."""
    unchanged = Sitting.objects.filter(pk=sitting.pk, ends_at=sitting.ends_at)  # not reopened
    tasks = list(sitting.attempts.select_for_update().order_by("pk"))
    if not all(task.result for task in tasks) or not unchanged.select_for_update().exists():
        return
    exam = ClassExam.objects.get(sittings=sitting)
    answers = list(answers_in(sitting))
    for answer in answers:
        credit = mark_answer(answer.question, answer.value)
        answer.credit = credit if exam.has_partial_credit else float(credit == 1)
    ExamAnswer.objects.bulk_update(answers, ["credit"])
    earned = exam.task_weight * sum(task.credit for task in tasks)
    earned += sum(answer.credit or 0 for answer in answers)
    possible = exam.task_weight * len(tasks) + len(answers)
    unchanged.update(share=earned / (possible or 1))


def failed_attempts(exam: ClassExam) -> QuerySet[ExerciseAttempt]:
    """The tasks that could not be judged."""
    results = ExerciseAttempt.objects.filter(exam__class_exam=exam).values_list("pk", "result")
    return ExerciseAttempt.objects.filter(pk__in=[pk for pk, result in results if "failure" in result])


@transaction.atomic
def retry(exam: ClassExam) -> None:
    sittings = list(failed_attempts(exam).values_list("exam", flat=True))
    failed_attempts(exam).update(result={})
    exam.sittings.filter(pk__in=sittings).update(share=None)
