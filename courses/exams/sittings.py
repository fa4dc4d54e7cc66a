"""Begins the sittings of a class's exam, keeps their time, and releases the results."""

from collections.abc import Collection
from datetime import datetime, timedelta

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models.signals import post_save
from django.dispatch import receiver
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.classroom import presence
from courses.errors import Refused
from courses.exams import entry, questions, variants
from courses.models import (
    Assignment,
    ClassExam,
    ExamAnswer,
    ExerciseAttempt,
    Extension,
    GroupDates,
    Membership,
    Sitting,
    Submission,
)
from courses.practice import attempts, devices
from courses.term import assignments
from courses.term.dates import Dates, dates_for, effective
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web import open_sockets
from k8sarch.site.devices import Device


def deadline_for(exam: ClassExam, dates: Dates, begun: datetime) -> datetime:
    """Extra time also goes beyond the end of the window. Otherwise a tight window would cancel it."""
    limit = begun + timedelta(minutes=exam.minutes)
    return min(limit, dates.due_at or limit) + timedelta(minutes=dates.extra_minutes)


def running(exam: ClassExam, owner: str) -> Sitting | None:
    return exam.sittings.filter(learner=owner, ends_at__gt=timezone.now()).first()


def find_refusal(exam: ClassExam, membership: Membership, dates: Dates) -> str:
    """Why the learner cannot begin now, or ""."""
    now = timezone.now()
    if exam.is_released or (dates.due_at and dates.due_at <= now):
        return _("The exam is closed.")
    if exam.sittings.filter(learner=membership.learner_id).count() >= exam.attempts:
        return _("You have no attempt left.")
    if membership.classroom.requires_sign_in and membership.learner.user_id is None:
        return _("This class requires an account. Sign in, or ask your instructor for a personal link.")
    if not entry.is_admitted(exam, membership):
        return _(
            "Only learners on the roster can start this exam, and you have joined without a place on it. "
            "Open your personal link, come from your LMS, or ask your instructor to admit you."
        )
    if not dates.has_started(now):
        return _("The exam is not open yet.")
    if not variants.is_ready(exam, variants.load_pool(exam)):
        return _("The exam is still being prepared. If this lasts, tell your instructor.")
    return ""


@transaction.atomic
def begin(exam: ClassExam, membership: Membership, device: Device, code: str = "") -> Sitting:
    """Draw the tasks and questions and start the clock, or return the sitting that runs. Raises Refused."""
    exam, owner = ClassExam.objects.select_for_update().get(pk=exam.pk), membership.learner_id
    if sitting := running(exam, owner):
        return sitting
    dates = dates_for(exam.assignment, membership)
    if reason := find_refusal(exam, membership, dates):
        raise Refused(reason)
    entry.check_try(exam, membership, code)
    drawn, now = variants.draw(exam, variants.load_pool(exam), owner), timezone.now()
    deadline = deadline_for(exam, dates, now)
    sitting = exam.sittings.create(learner_id=owner, started_at=now, ends_at=deadline, clock_checked_at=now)
    for exercise, number in drawn:
        sitting.attempts.create(
            learner_id=owner, exercise=exercise.slug, version=exercise.version, variant=number
        )
    questions.hand_out(exam, sitting)
    devices.assign(sitting, device)
    return sitting


@transaction.atomic
def move(exam: ClassExam, membership: Membership, device: Device, code: str = "") -> Sitting:
    """Continue the running sitting on this device, and take it from the earlier one. Raises Refused."""
    exam, owner = ClassExam.objects.select_for_update().get(pk=exam.pk), membership.learner_id
    sitting = running(exam, owner)
    if sitting is None:
        raise Refused(_("The exam is over. Nothing was changed."))
    if not devices.is_current(sitting, device):
        entry.check_try(exam, membership, code, is_move=True)
        devices.assign(sitting, device)
        # The pages of the earlier device then ask again, and are refused.
        sockets = [open_sockets.owner_clusters_name(owner), presence.class_bars_name(owner)]
        transaction.on_commit(lambda: open_sockets.end(sockets))
    return sitting


def load_dates(assignment: Assignment) -> dict[Membership, Dates]:
    """The dates of each member of the class. It takes three queries."""
    extensions = {extension.membership_id: extension for extension in assignment.extensions.all()}
    group_dates = {row.group: row for row in assignment.group_dates.all()}
    return {
        member: effective(assignment, extensions.get(member.pk), group_dates.get(member.group))
        for member in assignment.classroom.memberships.all()
    }


@receiver(post_save, sender=Assignment)
@receiver(post_save, sender=GroupDates)
@receiver(post_save, sender=Extension)
def extend_running(
    instance: Assignment | GroupDates | Extension, raw: bool = False, **kwargs: object
) -> None:
    """Apply the current time limit to running sittings. A clock that runs never loses time."""
    if raw:
        return
    assignment = instance if isinstance(instance, Assignment) else instance.assignment
    if assignment.kind != Assignment.EXAM:
        return
    rows = Sitting.objects.filter(class_exam__assignment=assignment, ends_at__gt=timezone.now())
    exam = ClassExam.objects.filter(assignment=assignment).first()
    if exam is None or not rows.exists():
        return
    dates_by_learner = {member.learner_id: dates for member, dates in load_dates(assignment).items()}
    for sitting in rows:
        if sitting.started_at and (dates := dates_by_learner.get(sitting.learner_id)):
            deadline = deadline_for(exam, dates, sitting.started_at) + sitting.time_added
            if deadline > sitting.ends_at:
                unchanged = Sitting.objects.filter(pk=sitting.pk, ends_at=sitting.ends_at, is_collected=False)
                unchanged.update(ends_at=deadline)


@transaction.atomic
def reopen(exam: ClassExam, *, by: User, minutes: int, owners: Collection[str]) -> int:
    """Let these learners continue their last sitting if it is over. It is collected and judged again
    afterwards, and the earlier verdicts stay on record. Returns the number of sittings. Raises Refused."""
    exam, now = ClassExam.objects.select_for_update().get(pk=exam.pk), timezone.now()
    if exam.is_released:
        raise Refused(_("The results are released. Nothing was reopened."))
    last_sittings = {
        sitting.learner_id: sitting
        for sitting in exam.sittings.order_by("pk")
        if sitting.learner_id in owners
    }
    ended_ids = [sitting.pk for sitting in last_sittings.values() if sitting.is_over]
    tapes = Submission.objects.filter(attempt__exam__in=ended_ids)
    if not all(
        map(sandboxes.load_record, tapes.values_list("sandbox", flat=True))
    ):  # after an earlier release
        raise Refused(_("Some of the clusters no longer exist. Nothing was reopened."))
    for task in ExerciseAttempt.objects.filter(exam__in=ended_ids).select_for_update().order_by("pk"):
        times = {"handed_in": last_sittings[task.learner_id].ends_at.isoformat(), "reopened": now.isoformat()}
        task.reopenings = [*(task.reopenings or ()), {**times, "by": by.pk, "result": task.result}]
        task.result = {}
        task.save(update_fields=["reopenings", "result"])
    deadline = now + timedelta(minutes=minutes)
    reopened = exam.sittings.filter(pk__in=ended_ids)
    reopened.update(ends_at=deadline, clock_checked_at=now, is_collected=False, share=None)
    ExamAnswer.objects.filter(sitting__in=ended_ids).update(credit=None)
    tapes.delete()
    return len(ended_ids)


def find_waiting_group(exam: ClassExam) -> str:
    """The group with the next sitting that has not opened yet, or ""."""
    groups = exam.assignment.classroom.memberships.values("group")
    waiting = exam.assignment.group_dates.filter(starts_at__gt=timezone.now(), group__in=groups)
    return waiting.order_by("starts_at").values_list("group", flat=True).first() or ""


@transaction.atomic
def set_released(exam: ClassExam, *, is_released: bool) -> None:
    """Show the learners their results and close the exam, or take that back. Raises Refused."""
    exam = ClassExam.objects.select_for_update().get(pk=exam.pk)
    if is_released and exam.sittings.filter(share=None).exists():
        raise Refused(_("Somebody is still writing, or some work is not checked yet. Nothing was released."))
    if is_released and (group := find_waiting_group(exam)):
        raise Refused(_("The sitting of %s has not begun. Nothing was released.") % group)
    exam.released_at = timezone.now() if is_released else None
    exam.save(update_fields=["released_at"])


@transaction.atomic
def delete_exam(exam: ClassExam) -> None:
    """Delete an exam with all work. Clusters that stayed behind would tell its tasks. Raises Refused."""
    assignments.check_not_in_lms(exam.assignment)
    tasks = ExerciseAttempt.objects.filter(exam__class_exam=exam)
    sandboxes.remove(list(filter(None, map(attempts.find_sandbox, tasks))))
    exam.assignment.delete()
    assignments.announce(exam.assignment.classroom)
