"""Who may start an exam: the roster, the guests, and whoever knows the start code."""

from collections.abc import Iterable
from math import ceil
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.identity import rate_limits
from courses.identity.codes import generate_code, normalize_code
from courses.limits import EXAM_ENTRY_TRIES_MAX, EXAM_ENTRY_WINDOW_SECONDS
from courses.models import ClassExam, Classroom, ExamGuest, Membership

# Symbols of an exam's start code. These are 30 bits.
START_CODE_LENGTH = 6

HAS_ENTRY = ~Q(name="", email="", student_number="")
# An LMS may send no name, and keeps the entry of somebody who has left its course.
IS_LISTED = Q(lms_member__is_enrolled=True) | (Q(lms_member=None) & HAS_ENTRY)


class TryRefused(Refused):
    """The start code is wrong, or there were too many tries."""


class Unlisted(NamedTuple):
    """The members who are not on the roster of their class, the latest first."""

    barred: list[Membership]
    guests: list[Membership]


def has_roster(classroom: Classroom) -> bool:
    return classroom.memberships.filter(HAS_ENTRY | Q(lms_member__isnull=False)).exists()


def _select_unlisted(exam: ClassExam) -> QuerySet[Membership]:
    classroom = exam.assignment.classroom
    members = classroom.memberships.filter(is_rehearsal=False)
    return members.exclude(IS_LISTED) if has_roster(classroom) else members.none()


def load_unlisted(exam: ClassExam) -> Unlisted:
    members = _select_unlisted(exam).order_by("-pk")
    is_guest = Exists(exam.guests.filter(membership=OuterRef("pk")))
    return Unlisted(list(members.exclude(is_guest)), list(members.filter(is_guest)))


def is_admitted(exam: ClassExam, membership: Membership) -> bool:
    is_unlisted = _select_unlisted(exam).filter(pk=membership.pk).exists()
    return not is_unlisted or exam.guests.filter(membership=membership).exists()


def admit(exam: ClassExam, members: Iterable[Membership]) -> None:
    guests = [ExamGuest(exam=exam, membership=member) for member in members]
    ExamGuest.objects.bulk_create(guests, ignore_conflicts=True)


def replace_start_code(exam: ClassExam) -> None:
    exam.start_code = generate_code(START_CODE_LENGTH)
    exam.save(update_fields=["start_code"])


def check_try(exam: ClassExam, membership: Membership, code: str, *, is_move: bool = False) -> None:
    """Check a try to begin, or to change the device. Wrong codes and changes are limited, and a new start
    code lifts that limit. The caller has locked the exam. Raises TryRefused."""
    key = f"exam/{exam.sign(exam.start_code).hex()}/{membership.pk}"
    is_limited = bool(exam.start_code) or is_move
    if is_limited and rate_limits.tries_of(key) >= EXAM_ENTRY_TRIES_MAX:
        minutes = ceil(rate_limits.seconds_left(key) / 60)
        raise TryRefused(_("Too many tries. Wait %d min, or ask your instructor for a new code.") % minutes)
    is_wrong = bool(exam.start_code) and not constant_time_compare(normalize_code(code), exam.start_code)
    if is_wrong or is_move:
        rate_limits.add_try(key, EXAM_ENTRY_WINDOW_SECONDS)
    if is_wrong:
        raise TryRefused(_("That is not the start code. Ask your instructor for it."))
