"""Which classes and learners an instructor may see."""

from django.contrib.auth.models import AnonymousUser, User
from django.db.models import Count, QuerySet

from courses.models import Classroom, Membership
from k8sarch.database.prepared import Prepared


def taught_by(user: User | AnonymousUser) -> QuerySet[Classroom]:
    """The classes that this user teaches. Empty for visitors and disabled accounts."""
    if not user.is_authenticated:
        return Classroom.objects.none()
    return _taught_by(user.pk)


def _taught_by(user_id: int) -> QuerySet[Classroom]:
    return Classroom.objects.filter(instructors=user_id, instructors__is_active=True)


TAUGHT = Prepared(lambda user_id, class_id: _taught_by(user_id).filter(pk=class_id).values_list("pk"))


def still_teaches(user: User | AnonymousUser, class_id: int) -> bool:
    """Whether a class that was in `taught_by(user)` still is. Cheap enough for each update of a page."""
    return bool(TAUGHT.rows(user_id=user.pk, class_id=class_id))


def managed_by(user: User | AnonymousUser) -> QuerySet[Classroom]:
    """The classes that this user teaches, and not as an assistant."""
    return taught_by(user).exclude(assistants=user.pk or 0)


def may_see_answers(user: User | AnonymousUser) -> bool:
    """Whether this user may read the answers of lessons without doing them: whoever may create classes, or
    teaches one. An account alone is not enough, because learners have accounts, too."""
    return user.has_perm("courses.add_classroom") or taught_by(user).exists()


def classrooms_of(user: User | AnonymousUser) -> QuerySet[Classroom]:
    """The classes that this user teaches, newest first, annotated with `learner_count`."""
    return taught_by(user).annotate(learner_count=Count("memberships", distinct=True)).order_by("-created_at")


def taught_membership(user: User | AnonymousUser, learner_id: str) -> Membership | None:
    """The membership through which `user` teaches this learner, or None."""
    return (
        Membership.objects.filter(learner_id=learner_id, classroom__in=taught_by(user).values("id"))
        .select_related("classroom", "learner")
        .order_by("-joined_at")
        .first()
    )


def member_of(classroom: Classroom, learner_id: str) -> Membership | None:
    """The learner's membership in that class, or None."""
    if not learner_id:
        return None
    return classroom.memberships.filter(learner_id=learner_id).select_related("learner").first()


def may_watch(*, user: User | AnonymousUser, owner: str) -> bool:
    """Whether `user` may watch the owner's sandboxes: only the owner's instructors may."""
    return taught_membership(user, owner) is not None
