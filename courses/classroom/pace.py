"""The lesson, pace, clock and hold of a class, and their effect on the learners' clusters.

The database row says how the class should move; `apply_to_class` and `apply_to_learner` make the clusters
follow. They can be called at any time.

Clocks are held only while an instructor is connected and the session has not ended (`release_class`).
"""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction
from django.db.models import Q
from django.dispatch import Signal, receiver
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.catalogue.lesson import Lesson
from courses.catalogue.plans import Plan
from courses.classroom import plans, presence
from courses.classroom.recording import events, sessions
from courses.errors import Refused
from courses.models import Classroom, Membership, Pace, Step
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox import api as sandboxes

HOLDS_CLOCKS = Q(pace=Pace.LOCKED) | Q(is_paused=True) | Q(held_before=Step.ACT)
HOLDING_CLASSES = Prepared(
    lambda owner: Classroom.objects.filter(HOLDS_CLOCKS, memberships__learner=owner).exclude(lesson="")
)
FIELDS = ("lesson", "pace", "is_paused", "held_before", "called_at", "plan", "plan_step")
"""The fields that this module writes. Another instructor may have changed them since the row was read."""

moved_on = Signal()
"""Sent with `classroom` when the class has left a lesson or a step of its plan."""


@contextmanager
def editing(classroom: Classroom) -> Iterator[None]:
    """Lock and reload the class's row, and save it at the end."""
    with transaction.atomic():
        classroom.refresh_from_db(fields=FIELDS)
        yield
        classroom.save(update_fields=FIELDS)


def choose_lesson(*, classroom: Classroom, lesson: Lesson | None) -> None:
    """Set or clear the lesson of the class. Unless the pace is free, everybody is brought there."""
    presence.mark_present(classroom.pk)
    with editing(classroom):
        is_new_lesson = classroom.lesson != (lesson.number if lesson else "")
        classroom.lesson = lesson.number if lesson else ""
        if lesson is None:
            classroom.pace, classroom.is_paused, classroom.held_before = Pace.FREE, False, None
        elif classroom.pace != Pace.FREE:
            classroom.called_at = timezone.now()
        plan = plans.find(classroom, classroom.plan)
        if is_new_lesson and plan is not None:
            steps = (index for index, step in enumerate(plan.steps) if lesson and step.lesson is lesson)
            classroom.plan_step = next(steps, None)
    if is_new_lesson:
        _move_on(classroom, lesson)
    apply(classroom)


def follow_plan(*, classroom: Classroom, plan: Plan | None) -> None:
    """Show a plan on the console, or none."""
    with editing(classroom):
        classroom.plan, classroom.plan_step = plan.slug if plan else "", None
    notices.refresh_consoles([classroom.pk])


def start_step(*, classroom: Classroom, plan: Plan, index: int) -> None:
    """Start a step of a plan: set its lesson and its pace, and hold the class before Act. All happens at
    once, so that nobody acts in between. Nothing changes if the class is at that step, with its pace.
    """
    presence.mark_present(classroom.pk)
    step, lesson = plan.steps[index], plan.steps[index].lesson
    pace = Pace.FREE if lesson is None else Pace.LOCKED if step.is_locked else Pace.GATHERED
    with editing(classroom):
        if (classroom.plan, classroom.plan_step, classroom.pace) == (plan.slug, index, pace):
            return
        classroom.plan, classroom.plan_step = plan.slug, index
        classroom.pace, classroom.is_paused, classroom.held_before = pace, False, None
        if lesson is not None:
            classroom.lesson, classroom.called_at = lesson.number, timezone.now()
            classroom.held_before = Step.ACT if lesson.predict else None
    sessions.record(classroom_id=classroom.pk, kind=events.PACE, message=classroom.pace)
    _move_on(classroom, lesson)
    apply(classroom)


def _move_on(classroom: Classroom, lesson: Lesson | None) -> None:
    if lesson is not None:
        sessions.record(classroom_id=classroom.pk, kind=events.LESSON, message=lesson.number)
    moved_on.send(Classroom, classroom=classroom)


def hold(*, classroom: Classroom, before: int | None) -> None:
    """Let nobody begin that step of the class's lesson; None lets them go on. Before Act, the clocks are held
    too, so that all clusters stay alike. Raises Refused without a lesson.
    """
    presence.mark_present(classroom.pk)
    with editing(classroom):
        if before is not None and not classroom.lesson:
            raise Refused(_("Choose the lesson of the class first."))
        classroom.held_before = before
    apply(classroom)


def set_pace(*, classroom: Classroom, pace: str) -> None:
    """Set the pace. Gathering again brings back those who left. Raises Refused without a lesson."""
    presence.mark_present(classroom.pk)
    with editing(classroom):
        if pace != Pace.FREE:
            if not classroom.lesson:
                raise Refused(_("Choose the lesson of the class first."))
            classroom.called_at = timezone.now()
        classroom.pace = Pace(pace)
    sessions.record(classroom_id=classroom.pk, kind=events.PACE, message=pace)
    apply(classroom)


def set_clock(*, classroom: Classroom, is_paused: bool) -> None:
    """Pause or resume all clusters of the class's lesson. Raises Refused without a lesson."""
    presence.mark_present(classroom.pk)
    with editing(classroom):
        if not classroom.lesson:
            raise Refused(
                _("Choose the lesson of the class first. You can only pause clusters of that lesson.")
            )
        if classroom.is_paused != is_paused:
            message = events.HELD if is_paused else events.GOES
            sessions.record(classroom_id=classroom.pk, kind=events.CLOCK, message=message)
        classroom.is_paused = is_paused
    apply(classroom)


@receiver(sessions.session_ended)
def release_class(class_id: int, **kwargs: object) -> None:
    """Set the pace to free and return the clocks to the learners, because the session ended or no instructor
    is connected.
    """
    classrooms = Classroom.objects.filter(pk=class_id)
    classroom = classrooms.exclude(pace=Pace.FREE, is_paused=False, held_before=None).first()
    if classroom is None:
        return
    with editing(classroom):
        classroom.pace, classroom.is_paused, classroom.held_before = Pace.FREE, False, None
    sessions.record(classroom_id=class_id, kind=events.PACE, message=Pace.FREE)
    apply(classroom)


def release_if_abandoned(class_id: int) -> None:
    """Release a class that holds its learners while no instructor is connected."""
    holding = Classroom.objects.filter(HOLDS_CLOCKS | Q(held_before__isnull=False), pk=class_id)
    if not presence.has_instructor(class_id) and holding.exists():
        release_class(class_id)


def apply(classroom: Classroom) -> None:
    """Apply the class's pace to its clusters, and update all pages."""
    apply_to_class(classroom)
    notices.refresh_class(classroom.pk)


def apply_to_class(classroom: Classroom) -> None:
    """Apply the class's pace to the clusters of all members."""
    applied: list[object] = []
    while (wanted := reload_pace(classroom)) != applied:  # repeat if another instructor changed it meanwhile
        applied = wanted
        owners = list(classroom.memberships.values_list("learner_id", flat=True))
        if is_holding(classroom):
            hold_clocks(classroom, owners)
        release_free_clocks(owners)


def reload_pace(classroom: Classroom) -> list[object]:
    """The current values in the database."""
    classroom.refresh_from_db(fields=FIELDS)
    return [getattr(classroom, name) for name in FIELDS]


def apply_to_learner(owner: str) -> None:
    """Apply the pace of all classes to one learner's clusters. Call this when the learner opens a lesson or
    leaves a class.
    """
    for classroom in HOLDING_CLASSES.objects(owner=owner):
        hold_clocks(classroom, [owner])
    release_free_clocks([owner])


def is_holding(classroom: Classroom) -> bool:
    """Whether the class holds the clocks of its lesson's clusters."""
    return bool(classroom.lesson) and (is_locked(classroom) or classroom.is_paused)


def is_locked(classroom: Classroom) -> bool:
    """Whether the instructor moves the clusters from event to event."""
    return classroom.pace == Pace.LOCKED or classroom.held_before == Step.ACT


def hold_clocks(classroom: Classroom, owners: list[str]) -> None:
    """Hold these learners' clocks according to the class."""
    sandboxes.hold_clocks(
        owners,
        classroom.lesson,
        paused=classroom.is_paused,
        speed=1 if is_locked(classroom) else None,
        is_live=is_locked(classroom),
        read_only=classroom.held_before == Step.ACT,
    )


def release_free_clocks(owners: list[str]) -> None:
    """Return the clocks that no class of these learners holds any more."""
    held = set(sandboxes.list_held_clocks(owners))
    if not held:
        return
    rows = Membership.objects.filter(
        learner_id__in=owners, classroom__in=Classroom.objects.filter(HOLDS_CLOCKS)
    )
    free = held - set(rows.values_list("learner_id", "classroom__lesson"))
    by_lesson: dict[str, list[str]] = {}
    for owner, lesson in sorted(free):
        by_lesson.setdefault(lesson, []).append(owner)
    for lesson, lesson_owners in by_lesson.items():
        sandboxes.release_clocks(lesson_owners, [lesson])
