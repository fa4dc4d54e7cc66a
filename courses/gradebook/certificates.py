"""Certificates of what a learner earned in a class, each on its own page with a signed link.

A learner gets a certificate when every assigned lesson has all its marks. If a prediction is closed,
because the learner changed the cluster first, passing the experiment again with another seed replaces that
mark. A certificate shows the state on the day of issue; later assignments do not change it.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any
from uuid import UUID

from django.core.signing import BadSignature, Signer
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue, formats
from courses.catalogue.lesson import Lesson, sort_key
from courses.errors import Refused
from courses.gradebook.records import Records, load_records
from courses.limits import CERTIFICATES_PER_LEARNER
from courses.models import Certificate, Classroom, MarkKind, Membership


@dataclass(frozen=True, slots=True)
class LessonResult:
    """What a learner earned in one assigned lesson."""

    lesson: Lesson
    marks: frozenset[str]
    mastered: bool
    is_closed: bool
    finished_at: datetime | None

    @property
    def missing(self) -> tuple[str, ...]:
        """The marks that are still needed."""
        replaced = MarkKind.PREDICTED if self.is_closed and self.mastered else None
        return tuple(kind for kind in self.lesson.marks if kind not in self.marks and kind != replaced)

    @property
    def message(self) -> str:
        """What is missing, in words, or ""."""
        if MarkKind.PREDICTED in self.missing and self.is_closed:
            others = [str(MarkKind(kind).label) for kind in self.missing if kind != MarkKind.PREDICTED]
            closed = _("the prediction is closed: pass the experiment again in a different cluster instead")
            return "; ".join([*others, closed])
        return ", ".join(str(MarkKind(kind).label) for kind in self.missing)


@dataclass(frozen=True, slots=True)
class Standing:
    """How close a member is to the certificate of a class. `certificate` is the latest one issued."""

    membership: Membership
    lessons: tuple[LessonResult, ...]
    certificate: Certificate | None

    @property
    def missing(self) -> tuple[LessonResult, ...]:
        return tuple(each for each in self.lessons if each.missing)

    @property
    def is_earned(self) -> bool:
        return bool(self.lessons) and not self.missing


def standings_of(owner: str) -> list[Standing]:
    """The learner's standing in each of their classes, the latest class first."""
    memberships = list(
        Membership.objects.filter(learner_id=owner).select_related("classroom").order_by("-joined_at")
    )
    if not memberships:
        return []
    records = load_records([owner])
    return [_standing(membership, records) for membership in memberships]


def _standing(membership: Membership, records: Records) -> Standing:
    numbers = set(membership.classroom.assignments.values_list("lesson", flat=True))
    owner = membership.learner_id
    found = (_find_result(owner, number, records) for number in numbers)
    results = {result.lesson.number: result for result in found if result}
    return Standing(
        membership=membership,
        lessons=tuple(results[number] for number in sorted(results, key=sort_key)),
        certificate=Certificate.objects.filter(learner_id=owner, classroom=membership.classroom)
        .order_by("-issued_at")
        .first(),
    )


def _find_result(owner: str, number: str, records: Records) -> LessonResult | None:
    """The result in an assigned lesson. One that was merged into another counts if it has all its marks.
    Otherwise that other one does."""
    lesson, earlier = catalogue.current().find_successor(number), catalogue.current().find_earlier(number)
    if lesson and earlier and lesson.number != number:
        result = _lesson_result(owner, replace(lesson, number=number, title=earlier.title), records)
        if not result.missing:
            return result
    return _lesson_result(owner, lesson, records) if lesson else None


def _lesson_result(owner: str, lesson: Lesson, records: Records) -> LessonResult:
    key = (owner, lesson.number)
    progress, mastery = records.progress.get(key), records.masteries.get(key)
    return LessonResult(
        lesson=lesson,
        marks=frozenset(records.marks.get(key, {})),
        mastered=mastery is not None and mastery.passed_at is not None,
        is_closed=progress is not None and progress.closed,
        finished_at=progress.finished_at if progress else None,
    )


@transaction.atomic
def issue(*, owner: str, classroom_id: int, holder: str) -> Certificate:
    """Issue a certificate for `holder`, the name that appears on it. If there is one already, return that.
    Raises Refused.
    """
    membership = (
        Membership.objects.select_related("classroom")
        .filter(learner_id=owner, classroom_id=classroom_id)
        .first()
    )
    if membership is None:
        raise Refused(_("You are not in this class. Nothing was changed."))
    standing = _standing(membership, load_records([owner]))
    if standing.certificate is not None:
        if standing.certificate.revoked_at:
            raise Refused(_("The certificate of this class was revoked. Ask your instructor."))
        return standing.certificate
    if not standing.lessons:
        raise Refused(_("No lesson is assigned to this class yet, so there is nothing to certify."))
    if not standing.is_earned:
        raise Refused(_("Some marks are still missing. Nothing was changed."))
    if Certificate.objects.filter(learner_id=owner).count() >= CERTIFICATES_PER_LEARNER:
        raise Refused(
            _("You have %(count)d certificates, the maximum. Delete one first.")
            % {"count": CERTIFICATES_PER_LEARNER}
        )
    return Certificate.objects.create(
        learner_id=owner,
        classroom=membership.classroom,
        holder=holder,
        content=_content(membership.classroom, standing.lessons),
    )


def _content(classroom: Classroom, lessons: Iterable[LessonResult]) -> dict[str, Any]:
    """Everything that the page shows, so that it does not depend on other rows."""
    return {
        "class": classroom.name,
        "instructors": [
            user.get_full_name() or user.get_username() for user in classroom.instructors.order_by("username")
        ],
        "lessons": [
            {
                "number": each.lesson.number,
                "title": each.lesson.title,
                "marks": [kind.value for kind in MarkKind if kind in each.marks],
                "mastered": each.mastered,
                "finished": formats.format_day(each.finished_at) if each.finished_at else "",
            }
            for each in lessons
        ],
    }


def delete(*, owner: str, certificate_id: UUID) -> None:
    """Delete a learner's own certificate, so that its link stops working. A revoked one stays, so that the
    learner cannot request it again.
    """
    Certificate.objects.filter(pk=certificate_id, learner_id=owner, revoked_at=None).delete()


def revoke(*, classroom: Classroom, certificate_id: UUID) -> None:
    """Revoke a certificate of the class. Its page then says so."""
    Certificate.objects.filter(pk=certificate_id, classroom=classroom, revoked_at=None).update(
        revoked_at=timezone.now()
    )


def of_class(classroom: Classroom) -> QuerySet[Certificate]:
    """The certificates of a class, the latest first."""
    return classroom.certificates.order_by("-issued_at")


def of_owner(owner: str) -> QuerySet[Certificate]:
    """The certificates of this browser's learner, the latest first."""
    return Certificate.objects.filter(learner_id=owner).order_by("-issued_at")


# Links


def signer() -> Signer:
    """Signs the ids of certificates with the site's secret key."""
    return Signer(sep=".", salt="courses.certificate")


def token_of(certificate: Certificate) -> str:
    """The signed id in the link."""
    return signer().sign(certificate.id.hex)


def find(token: str) -> Certificate | None:
    """The certificate of a token, or None if the token is invalid or the certificate was deleted."""
    try:
        return Certificate.objects.filter(pk=UUID(hex=signer().unsign(token))).first()
    except (BadSignature, ValueError):
        return None
