"""Create classes, and let learners join and leave them. Refusals raise Refused with a sentence for the
page.
"""

from datetime import timedelta
from functools import partial
from uuid import UUID

from django.contrib.auth.models import User
from django.db import IntegrityError, transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.classroom import presence
from courses.errors import Refused
from courses.identity.codes import generate_code, normalize_code
from courses.limits import CLASSES_MAX, LEARNERS_MAX, UNLOCKED_HOURS
from courses.models import Classroom, ExamReplay, Learner, Membership
from k8sarch.sandbox import api as sandboxes

# How long a learner counts as present after joining, although no page has connected.
JOINED_PRESENT_SECONDS = 120


class NoSuchClass(Refused):
    """Wrong, closed and unknown codes get the same response, so that guessing reveals nothing."""

    def __init__(self) -> None:
        super().__init__(
            _("No open class has this code. Nothing was changed. Compare it with the projector.")
        )


class SignInRequired(Refused):
    def __init__(self) -> None:
        super().__init__(
            _("This class requires sign-in. If you have no account, ask your instructor for a personal link.")
        )


def create(*, instructor: User, name: str) -> Classroom:
    """Create an open class with a new join code. Raises Refused."""
    if instructor.classrooms.count() >= CLASSES_MAX:
        raise Refused(
            _("You have %(count)d classes, the maximum. Ask the operator to remove old ones.")
            % {"count": CLASSES_MAX}
        )
    while True:
        code = generate_code(8)
        try:
            with transaction.atomic():
                classroom = Classroom.objects.create(name=name, join_code=code, lead=instructor)
                classroom.instructors.add(instructor)
                return classroom
        except IntegrityError:
            if not Classroom.objects.filter(join_code=code).exists():
                raise


def set_open(*, classroom: Classroom, is_open: bool, hours: int | None = None) -> None:
    """Let learners join, for `hours` or without a limit, or stop that. Members stay."""
    classroom.is_open = is_open
    classroom.closes_at = timezone.now() + timedelta(hours=hours) if is_open and hours else None
    classroom.save(update_fields=["is_open", "closes_at"])
    notices.refresh_class(classroom.id)


def join(*, owner: str, code: str, nickname: str) -> Membership:
    """Add the browser's learner to the class with that code. A member only changes the nickname.

    Raises Refused if there is no such class, it is full, or the nickname is taken.
    """
    with transaction.atomic():
        classroom = Classroom.objects.select_for_update().filter(join_code=normalize_code(code)).first()
        if classroom is None or not classroom.is_joinable:
            raise NoSuchClass
        if classroom.requires_sign_in and not Learner.objects.filter(pk=owner).exclude(user=None).exists():
            raise SignInRequired
        membership = _add_member(classroom, owner, nickname)
    presence.expect_learner(owner, JOINED_PRESENT_SECONDS)
    notices.refresh_consoles([classroom.id])
    return membership


def _add_member(classroom: Classroom, owner: str, nickname: str) -> Membership:
    """The caller has locked the row of the class. Raises Refused."""
    others = classroom.memberships.exclude(learner_id=owner)
    if others.count() >= LEARNERS_MAX:
        raise Refused(
            _("This class is full: %(count)d learners. Ask your instructor.") % {"count": LEARNERS_MAX}
        )
    if others.filter(nickname__iexact=nickname).exists():
        raise Refused(
            _(
                "Somebody in this class is already called %(nickname)s. If that is you, continue "
                "with your personal code. If not, choose another nickname."
            )
            % {"nickname": nickname}
        )
    learner, is_new = Learner.objects.update_or_create(
        id=owner, defaults={"nickname": nickname, "removed_from": ""}
    )
    membership, is_new = Membership.objects.update_or_create(
        classroom=classroom,
        learner=learner,
        defaults={"nickname": nickname, "last_visited_at": timezone.now()},
    )
    return membership


def unlock(*, classroom: Classroom) -> None:
    """Accept the codes of this class for UNLOCKED_HOURS, however many wrong ones are sent. Resetting the
    counts would not help: a script fills them again within seconds.
    """
    classroom.unlock_expires_at = timezone.now() + timedelta(hours=UNLOCKED_HOURS)
    classroom.save(update_fields=["unlock_expires_at"])


def rename(*, membership: Membership, nickname: str) -> None:
    """Change a member's nickname in the class. Raises Refused if it is taken."""
    try:
        with transaction.atomic():
            Membership.objects.filter(pk=membership.pk).update(nickname=nickname)
    except IntegrityError as error:
        raise Refused(
            _("Somebody in this class is already called %(nickname)s. Nothing was changed.")
            % {"nickname": nickname}
        ) from error
    Learner.objects.filter(pk=membership.learner_id, nickname=membership.nickname).update(nickname=nickname)
    notices.refresh_consoles([membership.classroom_id])


def leave(*, owner: str, classroom_id: int, is_removed: bool = False) -> None:
    """Remove a learner from the class, and delete the instructors' replays of the learner's exams. The
    learner keeps their progress.

    `is_removed`: an instructor did it, and the learner's pages say so. Leaving twice changes nothing.
    """
    with transaction.atomic():
        leaving = Membership.objects.filter(learner_id=owner, classroom_id=classroom_id)
        membership_ids = list(leaving.values_list("pk", flat=True))
        sandboxes.remove(list_replay_sandboxes(leaving))
        if is_removed and membership_ids:
            name = Classroom.objects.get(pk=classroom_id).name
            Learner.objects.filter(pk=owner).update(removed_from=name)
        leaving.delete()
    sandboxes.recheck_watchers([owner])
    notices.refresh_members(classroom_id, *membership_ids)


def close_removal(*, owner: str) -> None:
    """Close the notice that an instructor removed the learner."""
    Learner.objects.filter(pk=owner).update(removed_from="")


def list_replay_sandboxes(memberships: QuerySet[Membership]) -> list[UUID]:
    """Return the sandboxes in which instructors replay the exam work of these members."""
    return list(ExamReplay.objects.filter(membership__in=memberships).values_list("sandbox", flat=True))


@transaction.atomic
def delete_learner(*, owner: str) -> None:
    """Delete a learner with their memberships, progress and sandboxes, and the instructors' replays of their
    exams.
    """
    learner = Learner.objects.filter(id=owner).first()
    sandboxes.remove_all(owner)
    if learner is None:
        return
    for class_id in learner.memberships.values_list("classroom_id", flat=True):
        transaction.on_commit(partial(notices.refresh_class, class_id))
    sandboxes.remove(list_replay_sandboxes(learner.memberships.all()))
    learner.delete()
