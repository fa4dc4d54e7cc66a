"""A fault for the whole class: the same commands at the same time in every cluster of its lesson.

First the rows (ClassFault and FaultOutcome) are saved, then the fault is scheduled in the sandboxes, then
each sandbox reports its outcome. If the server stops in between, `resume_after_restart` completes what is
open; it can be called at any time.
"""

import threading
from typing import Any, NamedTuple
from uuid import UUID

from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.db.models.functions import Now
from django.utils.translation import gettext as _

from courses import catalogue, notices
from courses.catalogue.lesson import Lesson
from courses.classroom import pace, presence
from courses.classroom.faults.forms import FaultCommands
from courses.classroom.memo import followed
from courses.classroom.predictions.boards import lesson_of
from courses.classroom.recording import events, sessions
from courses.errors import Refused
from courses.formats import SECOND
from courses.learning import progress
from courses.limits import (
    CLASS_FAULTS_MAX,
    CURVE_BEFORE_SECONDS,
    CURVE_SECONDS,
    LEARNERS_MAX,
)
from courses.models import (
    ClassFault,
    Classroom,
    FaultOutcome,
    LessonProgress,
    Membership,
    Prediction,
)
from k8sarch.cluster import SpecError
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import Outcome
from k8sarch.sandbox.checks import Named

NAME_PREFIX = "class_fault/"
scheduling = threading.Lock()  # held while a fault has rows but is not scheduled yet


def begin(
    *,
    classroom: Classroom,
    by: User,
    fault: FaultCommands,
    at: int | None = None,
    leaves_out: bool = False,
) -> ClassFault:
    """Schedule a fault in the clusters of the class's lesson, for the members who have not left. Clusters
    that are not open, or never were, are opened.

    `at` is in microseconds of cluster time; None means the next multiple of ten seconds that no cluster has
    passed. With `leaves_out`, clusters that have passed `at` are skipped. Raises Refused.
    """
    with scheduling:
        return _begin(classroom, by, fault, at, leaves_out=leaves_out)


def _begin(
    classroom: Classroom, by: User, fault: FaultCommands, at: int | None, *, leaves_out: bool
) -> ClassFault:
    lesson = lesson_of(classroom)
    if lesson is None:
        raise Refused(_("Choose the lesson of the class first. The fault applies to its clusters."))
    members = presence.present_members(classroom)
    if not members:
        raise Refused(_("Nobody is in the class now, so there is no cluster for the fault."))
    _resume(classroom)
    if waiting := FaultOutcome.objects.filter(fault__classroom=classroom, state=FaultOutcome.WAITING).count():
        raise Refused(
            _("The last fault has not reached %(count)d clusters yet. Try again when it has.")
            % {"count": waiting}
        )
    sandbox_by_member = {member.pk: open_cluster(member, lesson) for member in members}
    ids = list(sandbox_by_member.values())
    try:
        instant = async_to_sync(sandboxes.reserve_instant)(ids, at, leaves_out=leaves_out)
    except sandboxes.TooLate as late:
        raise Refused(
            _("A cluster of the class is already past %(seconds)s s. Choose a later time, or leave it empty.")
            % {"seconds": late}
        ) from late
    try:
        class_fault = create(classroom, by, lesson, fault, instant, sandbox_by_member)
        classroom.refresh_from_db()  # opening all clusters takes seconds
        if classroom.is_paused:
            pace.set_clock(classroom=classroom, is_paused=False)
        schedule(class_fault, lesson, list(class_fault.outcomes.values_list("sandbox", flat=True)))
    finally:
        async_to_sync(sandboxes.release_instant)(ids)
    notices.refresh_class(classroom.pk)
    return class_fault


def schedule(class_fault: ClassFault, lesson: Lesson, sandbox_ids: list[UUID]) -> None:
    """Schedule the fault in these clusters. They then go to the event at which the class is."""
    async_to_sync(sandboxes.schedule_fault)(
        sandbox_ids,
        name=f"{NAME_PREFIX}{class_fault.pk}",
        lines=class_fault.lines,
        at=class_fault.at,
        event=class_fault.event,
        turning_points=turning_points_of(lesson),
    )


def turning_points_of(lesson: Lesson) -> tuple[Named, ...]:
    """The turning points that the lesson names; none for the usual ones."""
    return lesson.task.turning_points if lesson.task else ()


def begin_for_latecomer(member: Membership, class_fault: ClassFault, lesson: Lesson) -> None:
    """Schedule a fault of the class for a member who came later, unless their cluster has passed its
    instant.
    """
    cluster = open_cluster(member, lesson)
    try:
        async_to_sync(sandboxes.reserve_instant)([cluster], class_fault.at)
    except sandboxes.TooLate:
        return
    try:
        FaultOutcome.objects.create(fault=class_fault, membership=member, sandbox=cluster)
        schedule(class_fault, lesson, [cluster])
    finally:
        async_to_sync(sandboxes.release_instant)([cluster])


def open_cluster(member: Membership, lesson: Lesson) -> UUID:
    """The member's cluster of the lesson, created if necessary. Raises Refused."""
    spec = catalogue.current().clusters[lesson.cluster]
    try:
        return sandboxes.get_or_create_for_lesson(
            member.learner_id, lesson.number, lesson.title, dict(spec)
        ).id
    except SpecError as error:
        raise Refused(_("The cluster of this lesson cannot be built: %(why)s") % {"why": error}) from error


@transaction.atomic
def create(
    classroom: Classroom,
    by: User,
    lesson: Lesson,
    fault: FaultCommands,
    at: int,
    sandbox_by_member: dict[int, UUID],
) -> ClassFault:
    """Save the rows of a fault, without members who have left, and delete the oldest faults beyond the
    limit.
    """
    old = ClassFault.objects.filter(classroom=classroom).order_by("-pk").values_list("pk", flat=True)
    ClassFault.objects.filter(pk__in=list(old[CLASS_FAULTS_MAX - 1 :])).delete()
    class_fault = ClassFault.objects.create(
        classroom=classroom,
        lesson=lesson.number,
        lines=fault.lines,
        label=fault.label,
        at=at,
        by=by,
    )
    remaining = classroom.memberships.filter(pk__in=sandbox_by_member).values_list("pk", flat=True)
    FaultOutcome.objects.bulk_create(
        FaultOutcome(fault=class_fault, membership_id=member, sandbox=sandbox_by_member[member])
        for member in remaining
    )
    return class_fault


def record_outcomes(outcomes: list[Outcome], *, is_guess: bool = False) -> None:
    """Save the outcomes in some sandboxes. `is_guess`: derived after a restart; a sandbox's own report takes
    precedence.
    """
    by_class: dict[int, list[int]] = {}
    for classroom_id, membership_id in sorted(save_outcomes(outcomes, is_guess=is_guess)):
        by_class.setdefault(classroom_id, []).append(membership_id)
    for classroom_id, membership_ids in by_class.items():
        notices.refresh_members(classroom_id, *membership_ids)  # other learners' pages do not show it


@transaction.atomic
def save_outcomes(outcomes: list[Outcome], *, is_guess: bool) -> set[tuple[int, int]]:
    """Save the outcomes in one transaction. Returns (class, member) pairs to notify."""
    changed = set()
    for outcome in outcomes:
        if not outcome.name.startswith(NAME_PREFIX):
            continue
        rows = FaultOutcome.objects.filter(
            fault=int(outcome.name.removeprefix(NAME_PREFIX)), sandbox=outcome.sandbox_id
        ).select_related("fault", "membership")
        rows = (
            rows.filter(state=FaultOutcome.WAITING) if is_guess else rows.exclude(state=FaultOutcome.UNDONE)
        )
        for row in rows:
            if outcome.state in (sandboxes.UNDONE, sandboxes.KEPT):
                _write_undone(row, outcome)
            else:
                _write_outcome(row, outcome)
            changed.add((row.fault.classroom_id, row.membership_id))
    return changed


def _write_outcome(row: FaultOutcome, outcome: Outcome) -> None:
    """Save that the fault reached this cluster, or why it did not."""
    row.state, row.message = outcome.state, outcome.message[:200]
    row.attempt, row.branch, row.prepared = outcome.attempt, outcome.branch, list(outcome.prepared)
    row.save(update_fields=["state", "message", "attempt", "branch", "prepared"])
    lesson = catalogue.current().numbered(row.fault.lesson)
    if row.state == FaultOutcome.DONE and lesson is not None:
        progress.record_act(owner=row.membership.learner_id, lesson=lesson, by_learner=False)


def _write_undone(row: FaultOutcome, outcome: Outcome) -> None:
    """Save that the fault was undone in this cluster, or why it was not."""
    if outcome.state == sandboxes.UNDONE:
        row.state, row.message = FaultOutcome.UNDONE, ""
    else:
        row.message = (_("Not undone.") + f" {outcome.message}")[:200]
    row.save(update_fields=["state", "message"])
    lesson = catalogue.current().numbered(row.fault.lesson)
    if row.state == FaultOutcome.UNDONE and lesson is not None:
        progress.undo_class_fault(owner=row.membership.learner_id, lesson=lesson)


def undo(*, class_fault: ClassFault) -> None:
    """Undo the fault in every cluster that it reached or will reach. Calling it again retries the others."""
    outcomes = class_fault.outcomes.filter(state__in=(FaultOutcome.WAITING, FaultOutcome.DONE))
    ids = list(outcomes.values_list("sandbox", flat=True))
    if not ids:
        return
    sessions.record(classroom_id=class_fault.classroom_id, kind=events.UNDONE, message=class_fault.label)
    async_to_sync(sandboxes.undo_fault)(ids, name=f"{NAME_PREFIX}{class_fault.pk}", at=class_fault.at)


def resume_after_restart(*, classroom: Classroom) -> None:
    """After a restart of the server, reopen clusters that still wait for a fault, and save what the others'
    tapes say.
    """
    if scheduling.acquire(blocking=False):  # otherwise a fault is being scheduled right now
        try:
            _resume(classroom)
        finally:
            scheduling.release()


def _resume(classroom: Classroom) -> None:
    rows = FaultOutcome.objects.filter(fault__classroom=classroom, state=FaultOutcome.WAITING).select_related(
        "fault"
    )
    by_fault: dict[int, list[FaultOutcome]] = {}
    for row in rows:
        by_fault.setdefault(row.fault_id, []).append(row)
    for outcomes in by_fault.values():
        ids, class_fault = [row.sandbox for row in outcomes], outcomes[0].fault
        pending = sandboxes.list_pending_faults(ids)
        name = f"{NAME_PREFIX}{class_fault.pk}"
        on_tape = sandboxes.find_branches_with_command(ids, class_fault.at, class_fault.lines)
        lost_message = _("The server stopped before the fault reached this cluster.")
        record_outcomes(
            [
                Outcome(name, row.sandbox, sandboxes.DONE, "", *on_tape[row.sandbox])
                if row.sandbox in on_tape
                else Outcome(name, row.sandbox, sandboxes.REFUSED, lost_message)
                for row in outcomes
                if pending.get(row.sandbox) != name
            ],
            is_guess=True,
        )
        async_to_sync(sandboxes.resume_faults)(
            [sandbox_id for sandbox_id in ids if pending.get(sandbox_id) == name]
        )


class OpenCurve(NamedTuple):
    """An outcome that can still change. `at` and `event` are those of its fault."""

    pk: int
    sandbox: UUID
    attempt: int
    branch: str
    reached: int
    arrived: int
    events: list[list[Any]]
    at: int
    event: int


def update_curves(*, class_id: int) -> None:
    """Update the recovery curves and events of the class's faults now."""
    if changed_curves := async_to_sync(read_curves)(open_curves(class_id)):
        save_curves(changed_curves)


@followed
def open_curves(class_id: int) -> list[OpenCurve]:
    is_changing = Q(reached__lt=CURVE_SECONDS * SECOND) | Q(arrived__lt=F("fault__event"))
    rows = FaultOutcome.objects.filter(is_changing, fault__classroom=class_id, state=FaultOutcome.DONE)
    values = rows.annotate(at=F("fault__at"), event=F("fault__event")).values_list(*OpenCurve._fields)
    return [OpenCurve(*row) for row in values.order_by("-pk")[:LEARNERS_MAX]]


async def read_curves(rows: list[OpenCurve]) -> dict[int, dict[str, Any]]:
    """Read the clusters of these outcomes. Returns the new fields of those that changed, by key."""
    limit, changed_curves = CURVE_SECONDS * SECOND, {}
    for row in rows:
        recovery = await sandboxes.describe_recovery(
            row.sandbox, row.attempt, row.branch, row.at, CURVE_BEFORE_SECONDS * SECOND
        )
        if recovery is None:
            continue
        arrived = row.event if recovery.is_over or len(recovery.events) >= row.event else row.arrived
        reached = min(recovery.reached, limit)
        if (reached, len(recovery.events)) > (row.reached, len(row.events)) or arrived != row.arrived:
            changed_curves[row.pk] = {
                "reached": reached,
                "arrived": arrived,
                "events": recovery.events,
                "curve": [point for point in recovery.curve if point[0] <= limit],
                "marks": {name: at for name, at in recovery.marks.items() if at <= limit},
            }
    return changed_curves


@transaction.atomic
def save_curves(changed_curves: dict[int, dict[str, Any]]) -> None:
    for pk, fields in changed_curves.items():
        FaultOutcome.objects.filter(pk=pk).update(**fields)


def show(*, class_fault: ClassFault, curves: bool) -> None:
    """Show a fault on the projector: one of its clusters, or the curves of all."""
    ClassFault.objects.filter(pk=class_fault.pk).update(shown_at=Now(), shows_curves=curves)
    notices.refresh_consoles([class_fault.classroom_id])


def close_all(*, classroom: Classroom) -> None:
    """Stop showing and following the faults of a class. They stay in the clusters."""
    if ClassFault.objects.filter(classroom=classroom, closed_at=None).update(closed_at=Now()):
        notices.refresh_class(classroom.pk)


# Queries


def latest(classroom: Classroom) -> ClassFault | None:
    """The latest fault for the whole class, or None after the class has moved on."""
    return ClassFault.objects.filter(classroom=classroom, closed_at=None).order_by("-pk").first()


def count_affected(classroom: Classroom, lesson: Lesson) -> dict[str, int]:
    """What a fault would affect now: the number of `clusters` and of `open_predictions`, and how many
    members have `left`."""
    present = [member.pk for member in presence.present_members(classroom)]
    return {
        "clusters": len(present),
        "open_predictions": count_unpredicted(classroom.memberships.filter(pk__in=present), lesson),
        "left": classroom.attendees.count() - len(present),
    }


def count_unpredicted(members: QuerySet[Membership], lesson: Lesson) -> int:
    """How many of these members can still make a prediction in the lesson."""
    if lesson.predict is None:
        return 0
    of_lesson = {"learner": OuterRef("learner"), "lesson": lesson.number}
    return members.exclude(
        Exists(Prediction.objects.filter(**of_lesson))
        | Exists(LessonProgress.objects.filter(**of_lesson, closed=True))
    ).count()
