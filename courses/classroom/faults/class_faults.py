"""A fault for the whole class: the same commands in every cluster of its lesson.

A cluster gets the fault in its own present, as soon as a page shows it. Its learner then goes on at their
own pace.
"""

import asyncio

from asgiref.sync import async_to_sync, sync_to_async
from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue, notices
from courses.catalogue.lesson import Lesson
from courses.classroom.faults.forms import FaultCommands
from courses.classroom.sessions import sessions
from courses.errors import Refused
from courses.learning import progress
from courses.limits import CLASS_FAULTS_MAX
from courses.models import ClassFault, Classroom, FaultOutcome, Membership
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.protocol.requests import RequestError

MEMBERS_WITH_FAULTS = Prepared(
    lambda owner, lesson: Membership.objects.filter(
        Exists(ClassFault.objects.filter(classroom=OuterRef("classroom"), lesson=lesson, closed_at=None)),
        learner=owner,
    )
)


def latest(classroom: Classroom) -> ClassFault | None:
    """The latest fault for the whole class, or None after it was undone or the class has moved on."""
    return classroom.class_faults.filter(closed_at=None).order_by("-pk").first()


def begin(*, classroom: Classroom, by: User, fault: FaultCommands) -> ClassFault:
    """Apply a fault to the open clusters of the class's lesson. Raises Refused if it is the latest one."""
    with transaction.atomic():
        Classroom.objects.select_for_update().get(pk=classroom.pk)
        if (earlier := latest(classroom)) and earlier.lines == fault.lines:
            raise Refused(_("The class already has this fault. Nothing was changed."))
        surplus = classroom.class_faults.order_by("-pk").values_list("pk", flat=True)[CLASS_FAULTS_MAX - 1 :]
        ClassFault.objects.filter(pk__in=list(surplus)).delete()
        class_fault = classroom.class_faults.create(
            lesson=classroom.lesson, lines=fault.lines, label=fault.label, by=by
        )
    async_to_sync(_apply_all)(_claim(class_fault, list(classroom.live_members)))
    notices.refresh_class(classroom.pk)
    return class_fault


async def include_latecomer(*, owner: str, lesson: Lesson) -> None:
    """Apply the latest fault of a learner's class to the cluster that they have opened, unless it has it."""

    def claim_outcomes() -> list[FaultOutcome]:
        outcomes = []
        for member in MEMBERS_WITH_FAULTS.objects(owner=owner, lesson=lesson.number):
            if member.classroom.is_live_for(member) and (class_fault := latest(member.classroom)):
                outcomes += _claim(class_fault, [member])
        return outcomes

    for outcome in await sync_to_async(claim_outcomes)():
        await asyncio.shield(_apply(outcome))  # a closing socket cancels its task
        notices.refresh_members(outcome.fault.classroom_id, outcome.membership_id)


@transaction.atomic
def _claim(class_fault: ClassFault, members: list[Membership]) -> list[FaultOutcome]:
    """Create the missing outcomes of those members whose clusters a page shows, and return them."""
    clusters = sandboxes.find_watched_for_lesson(
        [member.learner_id for member in members], class_fault.lesson
    )
    claimed = []
    for member in members:
        if member.learner_id in clusters:
            defaults = {"sandbox": clusters[member.learner_id]}
            outcome, is_new = class_fault.outcomes.get_or_create(membership=member, defaults=defaults)
            claimed += [outcome] * is_new
    return claimed


async def _apply_all(outcomes: list[FaultOutcome]) -> None:
    await asyncio.gather(*map(_apply, outcomes))


async def _apply(outcome: FaultOutcome) -> None:
    try:
        applied = await sandboxes.apply_fault(outcome.sandbox, outcome.fault.lines)
    except RequestError as error:
        fields = {"state": FaultOutcome.REFUSED, "message": str(error)[:200]}
        await FaultOutcome.objects.filter(pk=outcome.pk).aupdate(**fields)
    else:
        await sync_to_async(_save_applied)(outcome, applied)


@transaction.atomic
def _save_applied(outcome: FaultOutcome, applied: sandboxes.AppliedFault) -> None:
    is_member = FaultOutcome.objects.filter(pk=outcome.pk).update(
        state=FaultOutcome.DONE,
        branch=applied.branch,
        at=applied.at,
        message=applied.message[:200],
    )
    if is_member and (lesson := catalogue.current().numbered(outcome.fault.lesson)):
        progress.record_act(owner=outcome.membership.learner_id, lesson=lesson, by_learner=False)


def undo(*, class_fault: ClassFault) -> None:
    """Undo the fault in every cluster that it reached. Raises Refused if some of them have to keep it."""
    if ClassFault.objects.filter(pk=class_fault.pk, closed_at=None).update(closed_at=timezone.now()):
        sessions.record(
            classroom_id=class_fault.classroom_id, kind=sessions.UNDONE, message=class_fault.label
        )
    lesson = catalogue.current().numbered(class_fault.lesson)
    refusals = []
    for outcome in class_fault.outcomes.filter(state=FaultOutcome.DONE).select_related("membership"):
        try:
            async_to_sync(sandboxes.undo_fault)(outcome.sandbox, outcome.at)
        except RequestError as error:
            refusals.append(f"{outcome.membership.display_name}: {error}")
            continue
        if FaultOutcome.objects.filter(pk=outcome.pk).update(state=FaultOutcome.UNDONE) and lesson:
            progress.undo_class_fault(owner=outcome.membership.learner_id, lesson=lesson)
    notices.refresh_class(class_fault.classroom_id)
    if refusals:
        message = _("The fault stays in %(count)d of the clusters. %(first)s")
        raise Refused(message % {"count": len(refusals), "first": refusals[0]})


def close_all(*, classroom: Classroom) -> None:
    """Stop showing the faults of a class, and applying them to latecomers. They stay in the clusters."""
    classroom.class_faults.filter(closed_at=None).update(closed_at=timezone.now())
