"""Do a lesson's task again in a cluster with another seed and without hints. Learners who only remember where
to click find the pods elsewhere.
"""

from dataclasses import asdict, dataclass
from uuid import UUID
from zlib import crc32

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue, notices
from courses.catalogue.exercise_block import with_variant
from courses.catalogue.lesson import Lesson
from courses.errors import Refused
from courses.limits import MASTERY_ATTEMPTS_MAX
from courses.models import Learner, Mastery, TaskPass
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import Position

SEEDS = (101, 103, 104, 105, 106, 108)
"""Seeds with which a lesson's own solution passes its task; a test plays them. There are only a few, so that
a class shares prepared clusters. No lesson uses one of them itself. Lessons that name a certain leader or
worker have seeds of their own.
"""


@dataclass(frozen=True, slots=True)
class Standing:
    """The state of one learner's second run. `mastery` is None if it was not started."""

    has_passed_once: bool
    mastery: Mastery | None

    @property
    def is_passed(self) -> bool:
        return self.mastery is not None and self.mastery.passed_at is not None


def standing_of(owner: str, lesson: Lesson) -> Standing:
    passed = TaskPass.objects.filter(learner_id=owner, lesson=lesson.number).exists()
    return Standing(passed, mastery_of(owner, lesson))


def mastery_of(owner: str, lesson: Lesson) -> Mastery | None:
    return Mastery.objects.filter(learner_id=owner, lesson=lesson.number).first()


@transaction.atomic
def begin(*, owner: str, lesson: Lesson) -> Mastery:
    """Open a cluster with the next seed for the lesson's task, and delete an earlier one that was not passed.

    If the task is already passed, nothing changes. Raises Refused.
    """
    if lesson.task is None:
        raise Refused(_("This lesson has no experiment to repeat."))
    if not TaskPass.objects.filter(learner_id=owner, lesson=lesson.number).exists():
        raise Refused(
            _("Pass the experiment of the lesson first. Then you can repeat it in a different cluster.")
        )
    learner = Learner.objects.select_for_update().get(pk=owner)
    mastery = mastery_of(owner, lesson)
    if mastery is not None and mastery.passed_at is not None:
        return mastery
    attempts = mastery.attempts + 1 if mastery else 1
    if attempts > MASTERY_ATTEMPTS_MAX:
        raise Refused(
            _("You have started this %(count)d times, the maximum. Start over in the last cluster instead.")
            % {"count": MASTERY_ATTEMPTS_MAX}
        )
    seeds = lesson.task.seeds or SEEDS
    seed = seeds[(crc32(owner.encode()) + attempts) % len(seeds)]
    variant = with_variant(lesson, seed).variant
    spec = variant.spec if variant else {**catalogue.current().clusters[lesson.cluster], "seed": seed}
    record = sandboxes.open_fresh_for_lesson(owner, lesson.number, lesson.title, spec)
    mastery, _is_new = Mastery.objects.update_or_create(
        learner=learner,
        lesson=lesson.number,
        defaults={"seed": seed, "sandbox": record.id, "attempts": attempts},
    )
    return mastery


@transaction.atomic
def record_pass(*, owner: str, lesson: Lesson, sandbox: UUID, position: Position | None) -> None:
    """Record that the task was passed in `sandbox`. Only the cluster that was begun last counts, and only
    once.
    """
    changed = Mastery.objects.filter(
        learner_id=owner, lesson=lesson.number, sandbox=sandbox, passed_at=None
    ).update(passed_at=timezone.now(), **(asdict(position) if position else {}))
    if changed:
        classrooms = list(Learner.objects.get(pk=owner).memberships.values_list("classroom_id", flat=True))
        transaction.on_commit(lambda: notices.refresh_consoles(classrooms))
