"""Judges the tasks of an exam that is over, and stores the verdicts. A stored verdict is not replaced,
because another release may compute another one."""

from dataclasses import asdict, replace
from functools import partial
from uuid import UUID

from asgiref.sync import sync_to_async
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.models import ExerciseAttempt, Sitting
from courses.practice import attempts
from courses.practice.credit import mark_task
from k8sarch.cluster import Tape, minutes, release
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.exercises import Assessment

# A cluster stands still once its page is left, so a repair may not have taken effect. This is the kubelet's
# longest back-off.
SETTLE_TIME = minutes(5)


async def judge(attempt: ExerciseAttempt, work: tuple[UUID, Tape] | None, owner: str) -> None:
    """`work`: the sandbox and its tape, if the learner opened the task. Raises like `assess_tape`."""
    if work is None or not work[1].lines:
        await sync_to_async(_store)(attempt, Assessment(False, _("Nothing was done in this task."), ()))
        return
    if await sync_to_async(attempts.find_exercise)(attempt.exercise, attempt.version) is None:
        raise sandboxes.JobFailed(_("The exercise no longer exists."))
    (source, tape), criteria = work, (await sync_to_async(attempts.variant_of)(attempt)).criteria
    assess = partial(sandboxes.assess_tape, criteria=criteria, source=source, owner=owner)
    idle_outcomes = await sync_to_async(_load_idle_outcomes)(attempt)
    mark = partial(mark_task, criteria.requirements, idle_outcomes=idle_outcomes)
    assessment = await assess(tape)
    settled_at = tape.lines[-1][0] + SETTLE_TIME
    caveat = {}
    if not assessment.is_passed and tape.end < settled_at:
        try:
            settled = await assess(replace(tape, end=settled_at))
            assessment = max(assessment, settled, key=mark)
        except sandboxes.JobFailed as error:
            caveat["failure"] = str(error)
    is_proof_stale = any(len(outcomes) != len(criteria.requirements) for outcomes in idle_outcomes)
    if not assessment.is_passed and (tape.release != release() or is_proof_stale):
        caveat["failure"] = _(
            "The site was updated before this was checked. The commands may have had another effect then."
        )
    await sync_to_async(_store)(attempt, assessment, credit=mark(assessment), **caveat)


def _load_idle_outcomes(attempt: ExerciseAttempt) -> list[list[bool]]:
    """What the checks say of an untouched cluster. It is empty if there is no partial credit."""
    exam = attempt.exam.class_exam if attempt.exam else None
    if exam is None or not exam.has_partial_credit:
        return []
    return exam.proofs.get(attempt.exercise, {}).get(str(attempt.variant), {}).get("idle", [])


def give_up(attempt: ExerciseAttempt, reason: str = "") -> None:
    """Count a task that cannot be judged as not solved. Instructors see the reason."""
    _store(attempt, Assessment(False, _("This task could not be checked."), ()), failure=reason)


def _store(attempt: ExerciseAttempt, assessment: Assessment, **extra: object) -> None:
    assert attempt.exam is not None, "only the tasks of exams get verdicts"
    # The list of practice tasks shows `solved_at`, which would tell the result of a class's exam.
    is_mock = attempt.exam.class_exam_id is None
    solved_at = timezone.now() if assessment.is_passed and is_mock else None
    result = {**asdict(assessment), "may_continue": False, "release": release(), **extra}
    unchanged = Sitting.objects.filter(pk=attempt.exam.pk, ends_at=attempt.exam.ends_at)  # not reopened
    unjudged = ExerciseAttempt.objects.filter(pk=attempt.pk, result={}, exam__in=unchanged)
    unjudged.update(result=result, solved_at=solved_at)
