"""Track which learners have a page open. This is kept in the memory of the process that serves the class."""

import time

from django.db.models import QuerySet

from courses.classroom.memo import followed, polled
from courses.models import Classroom, Membership
from k8sarch.sandbox.web import open_sockets

# A learner has left when no page was connected for this long. Opening another page takes a few seconds.
LEFT_AFTER_SECONDS = 10

expected_until: dict[str, float] = {}  # learner → until when they count as present without a page (monotonic)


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


@polled
def present_learners(classroom: Classroom) -> frozenset[str]:
    """The IDs of the learners who take part in the live class, and have not left."""
    return frozenset(filter(has_learner, _learners_of(classroom)))


def select_present(classroom: Classroom) -> QuerySet[Membership]:
    return classroom.memberships.filter(learner__in=present_learners(classroom))


@followed
def _learners_of(classroom: Classroom) -> list[str]:
    return list(classroom.live_members.values_list("learner_id", flat=True))
