"""Finds the exercises that instructors have made, and says who may use them."""

from dataclasses import replace
from functools import lru_cache

from django.contrib.auth.models import AnonymousUser, User
from django.db.models import F, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from courses import rights
from courses.catalogue import exercises
from courses.catalogue.exercises import Exercise
from courses.models import Assignment, AuthoredExercise, ClassExam, Classroom, ExerciseVersion, GroupDates
from courses.models.authoring import Sharing


def find(slug: str, version: int = 0) -> Exercise | None:
    """Return that version of an exercise; with 0, the latest."""
    versions = ExerciseVersion.objects.filter(exercise__slug=slug)
    found = (versions.filter(number=version) if version else versions).last()
    return _parsed(found.text, slug, found.number) if found else None


def usable_by(user: User | AnonymousUser) -> dict[str, Exercise]:
    """The exercises that an instructor may assign, by slug: their own and those of their classes, and then
    the practice tasks."""
    same = ExerciseVersion.objects.filter(exercise=OuterRef("exercise")).order_by("-number")
    latest = ExerciseVersion.objects.filter(number=Subquery(same.values("number")[:1]))
    own = latest.filter(exercise__in=AuthoredExercise.objects.filter(_is_taught_by(user))).order_by(
        "exercise__title"
    )
    rows = own.values_list("text", "exercise__slug", "number")
    return {slug: _parsed(text, slug, number) for text, slug, number in rows} | exercises.practice()


def readable_by(user: User | AnonymousUser) -> QuerySet[AuthoredExercise]:
    """The exercises whose solution this user may read. An assistant who is also a learner does not get those
    of their own classes through the library."""
    if not rights.may_see_answers(user):
        return AuthoredExercise.objects.filter(author=user.pk or 0)
    attended = _used_in(Classroom.objects.filter(memberships__learner__user=user.pk))
    return AuthoredExercise.objects.filter(_is_taught_by(user) | ~Q(sharing=Sharing.PRIVATE) & ~attended)


def is_assigned(owner: str, slug: str) -> bool:
    """Whether a class of the learner has assigned an exercise, and that has started for their group."""
    assigned = Assignment.objects.filter(exercise=slug, classroom__memberships__learner=owner)
    assigned = assigned.annotate(own_group=F("classroom__memberships__group"))
    group_dates = GroupDates.objects.filter(assignment=OuterRef("pk"), group=OuterRef("own_group"))
    starts = assigned.values_list(Coalesce(Subquery(group_dates.values("starts_at")), "starts_at"), flat=True)
    return any(start is None or start <= timezone.now() for start in starts)


def may_practise(owner: str, slug: str) -> bool:
    """Whether a learner may open an exercise outside an exam, and so reach its solution."""
    if is_assigned(owner, slug):
        return True
    user = User.objects.filter(learner=owner).first() or AnonymousUser()
    return (AuthoredExercise.objects.filter(is_public=True) | readable_by(user)).filter(slug=slug).exists()


def _is_taught_by(user: User | AnonymousUser) -> Q:
    return Q(author=user.pk or 0) | _used_in(rights.taught_by(user))


def _used_in(classrooms: QuerySet[Classroom]) -> Q:
    assignments = Assignment.objects.filter(classroom__in=classrooms)
    pools = ClassExam.objects.filter(assignment__in=assignments).values_list("pool", flat=True)
    return Q(slug__in=assignments.values("exercise")) | Q(slug__in={slug for pool in pools for slug in pool})


@lru_cache(maxsize=256)
def _parsed(text: str, slug: str, version: int) -> Exercise:
    return replace(exercises.parse(text, slug), version=version)
