"""After a fault for the whole class, all clusters go from event to event together.

An event is a turning point of the lesson. The class is at event number `ClassFault.event`, counted from the
fault. "Next event" sends every cluster there; where it happens a little later, the cluster stops a little
later. Nobody waits for the others: a learner whose clock is free can go on alone, and stays ahead until the
class arrives.
"""

from uuid import UUID

from asgiref.sync import async_to_sync
from django.db.models import Exists, OuterRef
from django.utils.translation import gettext as _

from courses import notices
from courses.catalogue.lesson import Lesson
from courses.classroom import pace, presence
from courses.classroom.faults import class_faults
from courses.classroom.predictions.boards import lesson_of
from courses.classroom.recording import sessions
from courses.errors import Refused
from courses.models import ClassFault, Classroom, FaultOutcome, Membership
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox import api as sandboxes


def current_fault(classroom: Classroom) -> ClassFault | None:
    """The fault whose events the class follows: the latest one in its lesson, unless it was undone."""
    class_fault = class_faults.latest(classroom)
    if class_fault is None or classroom.lesson not in ("", class_fault.lesson):
        return None
    return None if class_fault.outcomes.filter(state=FaultOutcome.UNDONE).exists() else class_fault


def advance(*, classroom: Classroom) -> None:
    """Send all clusters to the next event. If most have not reached the current one, they go there
    instead, so that a second click skips nothing. In a locked class, each cluster without the fault goes to
    its own next event. Raises Refused.
    """
    lesson = lesson_of(classroom)
    if lesson is None:
        raise Refused(_("Choose the lesson of the class first."))
    if classroom.is_paused:
        pace.set_clock(classroom=classroom, is_paused=False)
    class_fault = current_fault(classroom)
    owners = [member.learner_id for member in presence.present_members(classroom)]
    if class_fault is None:
        _send_to_event(sandboxes.list_lesson_sandboxes(owners, lesson.number), lesson)
        return
    if pace.is_locked(classroom):
        reached = set(
            class_fault.outcomes.exclude(state=FaultOutcome.REFUSED).values_list("sandbox", flat=True)
        )
        clusters = sandboxes.list_lesson_sandboxes(owners, lesson.number)
        _send_to_event([sandbox_id for sandbox_id in clusters if sandbox_id not in reached], lesson)
    class_faults.update_curves(class_id=classroom.pk)
    affected = class_fault.outcomes.filter(state=FaultOutcome.DONE)
    arrived = affected.filter(arrived__gte=class_fault.event).count()
    if arrived * 2 > affected.count():
        unchanged = ClassFault.objects.filter(pk=class_fault.pk, event=class_fault.event)
        unchanged.update(event=class_fault.event + 1)  # unless another instructor was faster
        class_fault.refresh_from_db(fields=["event"])
    _send_to_event(list(affected.values_list("sandbox", flat=True)), lesson, class_fault)
    notices.refresh_class(classroom.pk)


def _send_to_event(sandbox_ids: list[UUID], lesson: Lesson, class_fault: ClassFault | None = None) -> None:
    """Let these clusters go to the present event of the class fault, or to their own next one."""
    async_to_sync(sandboxes.go_to_event)(
        sandbox_ids,
        at=class_fault.at if class_fault else None,
        event=class_fault.event if class_fault else 1,
        turning_points=class_faults.turning_points_of(lesson),
    )


MEMBERS_WITH_FAULTS = Prepared(
    lambda owner, lesson: Membership.objects.filter(
        Exists(ClassFault.objects.filter(classroom=OuterRef("classroom"))),
        learner=owner,
        classroom__lesson=lesson,
    )
)


def include_latecomer(*, owner: str, lesson: Lesson) -> None:
    """Apply the class's current fault to a learner who comes late, at the same instant.
    Nothing happens if their cluster has passed that instant.
    """
    for member in MEMBERS_WITH_FAULTS.objects(owner=owner, lesson=lesson.number):
        class_fault = current_fault(member.classroom)
        session = sessions.running(member.classroom_id)
        if class_fault is None or session is None or class_fault.created_at < session.started_at:
            continue
        if not class_fault.outcomes.filter(membership=member).exists():
            class_faults.begin_for_latecomer(member, class_fault, lesson)
