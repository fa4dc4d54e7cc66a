"""Track who is connected to a class. Learners' clocks are held only while an instructor is, and a fault for
the class leaves out the learners who have left.

Kept in the memory of the process that runs the sandboxes. After a restart every class gets the grace time
again, so that open consoles can reconnect.
"""

import time

from courses.classroom.memo import followed, polled
from courses.limits import ABSENCE_SECONDS, LEFT_AFTER_SECONDS
from courses.models import Classroom, Membership
from k8sarch.sandbox.web import open_sockets

started = time.monotonic()
last_seen: dict[int, float] = {}  # class → last time that an instructor was connected (monotonic)
expected_until: dict[str, float] = {}  # learner → until when they count as present without a page (monotonic)


def mark_present(class_id: int) -> None:
    """Record that an instructor is connected to the class now."""
    last_seen[class_id] = time.monotonic()


def has_instructor(class_id: int) -> bool:
    """Whether an instructor is connected, or was within the grace time."""
    return time.monotonic() - last_seen.get(class_id, started) < ABSENCE_SECONDS


def class_bars_name(owner: str | None) -> str:
    """The name for the sockets of a learner's class bars."""
    return f"class-bars/{owner}"


def expect_learner(owner: str, seconds: float = LEFT_AFTER_SECONDS) -> None:
    """Count a learner as present for that long, in which their next page can connect."""
    now = time.monotonic()
    for other, until in list(expected_until.items()):
        if until < now:
            expected_until.pop(other, None)
    expected_until[owner] = now + seconds


def has_learner(owner: str) -> bool:
    """Whether the learner has a page of this site open, or is about to."""
    return (
        open_sockets.count(class_bars_name(owner)) > 0
        or open_sockets.count(open_sockets.owner_clusters_name(owner)) > 0
        or time.monotonic() < expected_until.get(owner, 0.0)
    )


def present_members(classroom: Classroom) -> list[Membership]:
    """The members of a class who have not left, in the order in which they joined."""
    return [member for member in classroom.memberships.order_by("pk") if has_learner(member.learner_id)]


@polled
def present_learners(classroom: Classroom) -> frozenset[str]:
    """The learner IDs of `present_members`."""
    return frozenset(filter(has_learner, _learners_of(classroom)))


@followed
def _learners_of(classroom: Classroom) -> list[str]:
    return list(classroom.memberships.values_list("learner_id", flat=True))
