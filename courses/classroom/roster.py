"""The roster of a class: who its members really are, from a file or from an LMS.

An entry is a Membership. Until somebody claims it, it has a Learner that no browser can act as. Its nickname
is never derived from the name, because the projector shows nicknames.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import count

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.errors import Refused
from courses.limits import LEARNERS_MAX, VISIT_SAVE_SECONDS
from courses.models import Classroom, Learner, Membership
from k8sarch.sandbox.web.identity import new_owner

FIELDS = {"name": 120, "email": 254, "student_number": 40, "group": 60}
"""The fields of an entry, with their maximum lengths."""


@dataclass(frozen=True, slots=True)
class Entry:
    """A person on a roster. An empty field leaves the stored value as it is.

    `line` is its line in a file. `learner_id` is given by a source that authenticates people, such as an LMS.
    That learner is created if necessary, and never gets an entry that somebody else has claimed.
    """

    name: str = ""
    email: str = ""
    student_number: str = ""
    group: str = ""
    learner_id: str = ""
    line: int = 0


class BadLine(Refused):
    def __init__(self, line: int, reason: str) -> None:
        super().__init__(
            _("Line %(line)d: %(reason)s") % {"line": line, "reason": reason} if line else reason
        )


@transaction.atomic
def update(*, classroom: Classroom, entries: Sequence[Entry]) -> list[Membership]:
    """Add or update all entries, and return their memberships in the same order. Nobody is removed.

    Raises Refused, and then changes nothing.
    """
    Classroom.objects.select_for_update().get(pk=classroom.pk)
    members = list(classroom.memberships.select_related("learner", "lms_member").order_by("pk"))
    listed_ids = {entry.learner_id for entry in entries}
    lines: dict[int, int] = {}
    result = []
    for entry in entries:
        member = (
            _find_learner(entry, members, listed_ids) if entry.learner_id else _find_person(entry, members)
        )
        if member is None:
            member = _add(classroom, entry, members)
            members.append(member)
        elif entry.line and member.pk in lines:
            raise BadLine(
                entry.line, _("This person is already in line %(line)d.") % {"line": lines[member.pk]}
            )
        _save(member, entry)
        lines[member.pk] = entry.line
        result.append(member)
    transaction.on_commit(lambda: notices.refresh_consoles([classroom.pk]))
    return result


@dataclass(frozen=True, slots=True)
class Preview:
    """What an import would do. `missing` are on the roster, but not in the list."""

    added: list[Membership]
    changed: list[Membership]
    unchanged: list[Membership]
    missing: list[Membership]


@transaction.atomic
def preview(*, classroom: Classroom, entries: Sequence[Entry]) -> Preview:
    """Try `update`, and undo it. Raises Refused."""
    before = {member.pk: member for member in classroom.memberships.order_by("pk")}
    after = update(classroom=classroom, entries=entries)
    transaction.set_rollback(True)
    existing = [member for member in after if member.pk in before]
    return Preview(
        added=[member for member in after if member.pk not in before],
        changed=[member for member in existing if values_of(member) != values_of(before[member.pk])],
        unchanged=[member for member in existing if values_of(member) == values_of(before[member.pk])],
        missing=[member for member in before.values() if member.is_on_roster and member not in existing],
    )


def values_of(member: Membership) -> dict[str, str]:
    return {field: getattr(member, field) for field in FIELDS}


def edit(*, membership: Membership, entry: Entry) -> None:
    """Replace all fields of an entry, also by empty ones. Raises Refused."""
    others = list(membership.classroom.memberships.exclude(pk=membership.pk))
    if duplicates := _filter_same("student_number", entry, others) or _filter_same("email", entry, others):
        message = _("%(name)s has this student number or address. If that is the same person, merge the two.")
        raise Refused(message % {"name": duplicates[0].display_name})
    if membership.email and membership.email != entry.email:  # they may have gone to the wrong address
        membership.links.all().delete()
    Membership.objects.filter(pk=membership.pk).update(**{field: getattr(entry, field) for field in FIELDS})
    notices.refresh_consoles([membership.classroom_id])


def _filter_same(field: str, entry: Entry, members: Sequence[Membership]) -> list[Membership]:
    value = getattr(entry, field).lower()
    return [member for member in members if value and getattr(member, field).lower() == value]


def _find_learner(entry: Entry, members: Sequence[Membership], listed_ids: set[str]) -> Membership | None:
    own = [member for member in members if member.learner_id == entry.learner_id]
    unclaimed = [member for member in members if member.is_unclaimed and member.learner_id not in listed_ids]
    # An entry that the LMS has listed waits for that person. Others may have typed the same address there.
    unclaimed = [member for member in unclaimed if not hasattr(member, "lms_member")]
    return next(
        iter(
            own or _filter_same("student_number", entry, unclaimed) or _filter_same("email", entry, unclaimed)
        ),
        None,
    )


def _find_person(entry: Entry, members: Sequence[Membership]) -> Membership | None:
    """Match by student number, then by address, then by name unless a number or an address differs."""

    def differs(field: str, member: Membership) -> bool:
        return bool(
            getattr(entry, field) and getattr(member, field) and not _filter_same(field, entry, [member])
        )

    by_number, by_email = (
        _filter_same("student_number", entry, members),
        _filter_same("email", entry, members),
    )
    by_name = [
        member
        for member in _filter_same("name", entry, members)
        if not differs("student_number", member) and not differs("email", member)
    ]
    matches = by_number or by_email or by_name
    if len(matches) > 1:
        raise BadLine(entry.line, _("Several learners match. Give a student number, or merge them first."))
    if by_email and (matches[0] not in by_email or differs("student_number", matches[0])):
        reason = _("%(email)s is the address of %(name)s, who does not have this student number.")
        raise BadLine(entry.line, reason % {"email": entry.email, "name": by_email[0].display_name})
    return matches[0] if matches else None


def _add(classroom: Classroom, entry: Entry, members: Sequence[Membership]) -> Membership:
    if len(members) >= LEARNERS_MAX:
        reason = _("A class has at most %(count)d learners. Make a class for each group.")
        raise BadLine(entry.line, reason % {"count": LEARNERS_MAX})
    taken = {member.nickname.lower() for member in members}
    nicknames = (_("Learner %(number)d") % {"number": number} for number in count(len(members) + 1))
    return Membership(
        classroom=classroom,
        learner=Learner.objects.get_or_create(id=entry.learner_id or new_owner())[0],
        nickname=next(nickname for nickname in nicknames if nickname.lower() not in taken),
        last_visited_at=None,
    )


def _save(member: Membership, entry: Entry) -> None:
    values = {field: getattr(entry, field)[:length] for field, length in FIELDS.items()}
    changed = [field for field, value in values.items() if value and value != getattr(member, field)]
    if member.email and "email" in changed:
        member.links.all().delete()
    for field in changed:
        setattr(member, field, values[field])
    member.save(update_fields=changed if member.pk else None)
    if entry.learner_id not in ("", member.learner_id):
        unused, member.learner = member.learner_id, Learner.objects.get_or_create(id=entry.learner_id)[0]
        member.save(update_fields=["learner"])
        member.links.all().delete()
        Learner.objects.filter(pk=unused, memberships=None).delete()


def record_visit(membership: Membership) -> None:
    """Note that the member is here. Like work, it counts in all classes that the learner attends."""
    now = timezone.now()
    if membership.last_visited_at is None:
        Membership.objects.filter(pk=membership.pk).update(last_visited_at=now, joined_at=now)
        transaction.on_commit(lambda: notices.refresh_consoles([membership.classroom_id]))
    elif now - membership.last_visited_at < timedelta(seconds=VISIT_SAVE_SECONDS):
        return
    Membership.objects.filter(learner=membership.learner_id, last_visited_at__isnull=False).update(
        last_visited_at=now
    )
    membership.last_visited_at = now
