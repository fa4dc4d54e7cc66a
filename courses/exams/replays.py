"""The sandboxes in which instructors replay a learner's exam work.

Only this module creates `ExamReplay` rows. A replay belongs to the account that opened it, for as long as the
account teaches the learner. It is read-only.
"""

from uuid import UUID

from django.contrib.auth.models import AnonymousUser, User
from django.db.models import QuerySet

from courses import rights
from courses.models import ExamReplay, Membership, Submission
from k8sarch.sandbox import api as sandboxes


def owner_of(user: User) -> str:
    """Return the owner ID of this account's replays. No browser has such an ID, so the `SandboxPolicy`
    decides who has access."""
    return f"user-{user.pk}"


def select_opened_by(user: User | AnonymousUser) -> QuerySet[ExamReplay]:
    """Return the replays that this account opened in classes that it teaches."""
    if not user.is_authenticated:
        return ExamReplay.objects.none()
    class_ids = rights.taught_by(user).values("id")
    return ExamReplay.objects.filter(by=user.pk, membership__classroom__in=class_ids)


def find(*, by: User, membership: Membership, submission: Submission) -> ExamReplay | None:
    """Return this account's replay of a submission, if its sandbox still exists."""
    replays = membership.exam_replays.filter(by=by, source=submission.sandbox, at=submission.tape["end"])
    replay = replays.last()
    if replay is None or sandboxes.load_record(replay.sandbox) is None:
        return None
    return replay


def create(*, by: User, membership: Membership, submission: Submission, sandbox: UUID) -> ExamReplay:
    """Record that `sandbox` is this account's replay of a submission."""
    return membership.exam_replays.create(
        by=by, source=submission.sandbox, at=submission.tape["end"], sandbox=sandbox
    )
