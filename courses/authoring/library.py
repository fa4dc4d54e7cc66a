"""Which exercises an instructor may read, and how long they are kept."""

from django.contrib.auth.models import User
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from courses import rights
from courses.models import Assignment, AuthoredExercise, ClassExam, ExerciseAttempt
from courses.models.authoring import Sharing
from courses.practice import attempts, authored
from k8sarch.sandbox import api as sandboxes


def instructor_or_403(request: HttpRequest) -> User:
    if not isinstance(request.user, User) or not rights.may_see_answers(request.user):
        raise PermissionDenied
    return request.user


def own_or_404(request: HttpRequest, slug: str) -> AuthoredExercise:
    return get_object_or_404(AuthoredExercise, slug=slug, author=request.user.pk or 0)


def readable_or_404(request: HttpRequest, slug: str) -> AuthoredExercise:
    rows = authored.readable_by(request.user).filter(Q(author=request.user.pk) | Q(versions__number=1))
    return get_object_or_404(rows.distinct(), slug=slug)


def is_in_use(row: AuthoredExercise) -> bool:
    """Whether a class needs it, for its work or as the evidence of an exam."""
    return (
        Assignment.objects.filter(exercise=row.slug).exists()
        or any(row.slug in pool for pool in ClassExam.objects.values_list("pool", flat=True))
        or ExerciseAttempt.objects.filter(exercise=row.slug).exclude(exam=None).exists()
    )


@transaction.atomic
def remove(row: AuthoredExercise) -> None:
    """Delete an exercise. If it is in use, its versions stay without an author."""
    if is_in_use(row):
        row.author, row.sharing, row.is_public = None, Sharing.PRIVATE, False
        row.recording, row.draft, row.proofs = {}, "", []
        row.save()
        return
    practised = ExerciseAttempt.objects.filter(exercise=row.slug)
    sandboxes.remove(list(filter(None, map(attempts.find_sandbox, practised))))
    practised.delete()
    row.delete()
