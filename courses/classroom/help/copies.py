"""Let an instructor help without taking over: copy a learner's cluster at one moment, and send a solution
back.

Only this module writes `Help` rows and fork offers. A copy belongs to the account that opened it, for as
long as the account teaches the learner. It is read-only until it becomes a fork. The learner's own cluster
does not change.
"""

from typing import Any
from uuid import UUID

from django.contrib.auth.models import AnonymousUser, User
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices, rights
from courses.classroom.help import hands
from courses.errors import Refused
from courses.models import Hand, Help, Lecture, Membership, Offer, OfferAnswer, OfferKind
from courses.practice import attempts
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import Position, SentFork
from k8sarch.sandbox.protocol.requests import Right
from k8sarch.sandbox.web.rights import DRIVE, TRAVEL, WATCH

# Permissions


def owner_of(user: User) -> str:
    """Return the owner id of this account's copies. Browsers never have such an id: `right_in_copy` decides
    who has access.
    """
    return f"user-{user.pk}"


def right_in_copy(*, user: User | AnonymousUser, sandbox_id: UUID) -> Right | None:
    """What `user` may do with a copy, or with the cluster of a lecture outside its console, or None."""
    if help := helps_of(user).filter(sandbox=sandbox_id).first():
        return DRIVE if help.is_fork else TRAVEL
    if lecture := Lecture.objects.filter(sandbox=sandbox_id, classroom__in=rights.taught_by(user)).first():
        return TRAVEL if lecture.ended_at else WATCH
    return None


def helps_of(user: User | AnonymousUser) -> QuerySet[Help]:
    """The copies that this account opened in classes that it teaches."""
    if not user.is_authenticated:
        return Help.objects.none()
    class_ids = rights.taught_by(user).values("id")
    return Help.objects.filter(by=user.pk, membership__classroom__in=class_ids).select_related(
        "membership__classroom", "membership__learner"
    )


def position_of(help: Help) -> Position:
    """The moment of the learner's cluster that was copied."""
    return Position(help.attempt, help.branch, help.at)


# Moments


def find_moment(membership: Membership, hand: Hand | None = None) -> tuple[UUID, Position]:
    """The sandbox and moment to help with: that of the raised hand, or the learner's current one. Raises
    Refused without a cluster.
    """
    if hand is not None and hand.sandbox is not None:
        return hand.sandbox, Position(hand.attempt, hand.branch, hand.at)
    position = sandboxes.locate_lesson_sandbox(membership.learner_id, membership.classroom.lesson)
    if position is None:
        raise Refused(
            _("%(nickname)s has not opened a cluster yet. Nothing was changed.")
            % {"nickname": membership.nickname}
        )
    return position.sandbox_id, Position(position.attempt, position.branch, position.at)


def check_sandbox(membership: Membership, sandbox_id: UUID) -> None:
    """Raise Refused unless the sandbox is this learner's, and the team of this class may see it."""
    record = sandboxes.load_record(sandbox_id)
    if record is None or record.owner != membership.learner_id:
        raise Refused(_("This cluster of %(nickname)s no longer exists.") % {"nickname": membership.nickname})
    if attempts.find_exam_class_id(record) not in (None, membership.classroom_id):
        raise Refused(_("This cluster belongs to an exam of another class."))


def check_attempt(content: dict[str, Any]) -> None:
    """Raise Refused if the learner has started over since then. Branch letters are then reused."""
    record = sandboxes.load_record(UUID(content["sandbox"]))
    if record is not None and record.attempt != content.get("attempt", record.attempt):
        raise Refused(
            _("You started over since then, so this moment no longer exists. Your instructor can help.")
        )


def find_copy(*, by: User, membership: Membership, sandbox: UUID, position: Position) -> Help | None:
    """This account's copy of exactly that moment, if it still exists and is not a fork yet."""
    copy = (
        Help.objects.select_related("membership")
        .filter(
            by=by,
            membership=membership,
            source=sandbox,
            attempt=position.attempt,
            branch=position.branch,
            at=position.at,
            is_fork=False,
        )
        .last()
    )
    if copy is None or copy.sandbox is None or sandboxes.load_record(copy.sandbox) is None:
        return None
    return copy


# Changes


def open_copy(*, by: User, membership: Membership, source: UUID, position: Position, sandbox: UUID) -> Help:
    """Record that `sandbox` is this account's copy of the learner's cluster at that moment."""
    return Help.objects.create(
        membership=membership,
        by=by,
        source=source,
        attempt=position.attempt,
        branch=position.branch,
        at=position.at,
        sandbox=sandbox,
    )


def make_fork(*, help: Help) -> None:
    """Make the copy writable."""
    Help.objects.filter(pk=help.pk).update(is_fork=True)


def offer_fork(*, help: Help, sent: SentFork, message: str) -> Offer:
    """Offer the learner a fork that was sent, with a note."""
    with transaction.atomic():
        Help.objects.filter(pk=help.pk).update(sent_at=timezone.now())
        offer = Offer.objects.create(
            classroom=help.membership.classroom,
            membership=help.membership,
            by=help.by,
            kind=OfferKind.FORK,
            lesson=help.membership.classroom.lesson,
            message=message,
            content={
                "help": help.pk,
                "sandbox": str(sent.sandbox),
                "branch": sent.branch,
                "at": sent.at,
                "is_branch": sent.sandbox == help.source,
                "attempt": help.attempt if sent.sandbox == help.source else 1,
                **hands.answer(membership=help.membership),
            },
        )
    notices.refresh_members(help.membership.classroom_id, help.membership_id)
    return offer


def record_answer(*, offer: Offer, is_taken: bool) -> None:
    """Save the learner's answer to a fork. A later one replaces it."""
    assert offer.membership_id is not None, "a fork is for one member"
    state = OfferAnswer.TAKEN if is_taken else OfferAnswer.DECLINED
    OfferAnswer.objects.update_or_create(offer=offer, membership=offer.membership, defaults={"answer": state})
    notices.refresh_members(offer.classroom_id, offer.membership_id)
