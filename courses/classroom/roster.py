"""The roster of a class: who its members really are, from a file or from an LMS.

An entry is a Membership. Until somebody claims it, it has a Learner that no browser can act as. Its nickname
is never derived from the name, because the projector shows nicknames.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import count

from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.classroom.groups import list_groups
from courses.errors import Refused
from courses.limits import GROUPS_MAX, LEARNERS_MAX
from courses.models import Classroom, Learner, Membership
from k8sarch.sandbox.web.identity import new_owner

# The last visit of a member is stored at most this often.
VISIT_SAVE_SECONDS = 600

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


class _Index:
    """Finds members by the value of a field, ignoring case."""

    KEYS = ("learner_id", "name", "email", "student_number")

    def __init__(self, members: Iterable[Membership]) -> None:
        self._members: dict[tuple[str, str], list[Membership]] = defaultdict(list)
        for member in members:
            self.add(member)

    def add(self, member: Membership) -> None:
        for field in self.KEYS:
            self._members[field, getattr(member, field).lower()].append(member)

    def find(self, field: str, entry: Entry) -> list[Membership]:
        """The members that have the value of the entry. An empty value matches nobody."""
        value = getattr(entry, field).lower()
        return self._members[field, value] if value else []

    def apply(self, member: Membership, values: dict[str, str]) -> None:
        """Set fields of a member, so that it is found by their new values."""
        for field, value in values.items():
            if field in self.KEYS:
                if old_value := getattr(member, field).lower():
                    self._members[field, old_value].remove(member)
                self._members[field, value.lower()].append(member)
            setattr(member, field, value)


@transaction.atomic
def update(*, classroom: Classroom, entries: Sequence[Entry]) -> list[Membership]:
    """Add or update all entries, and return their memberships in the same order. Nobody is removed.

    Raises Refused, and then changes nothing.
    """
    Classroom.objects.select_for_update().get(pk=classroom.pk)
    group_count = len(list_groups(classroom))
    free_places = LEARNERS_MAX - classroom.memberships.count()
    listed_ids = {entry.learner_id for entry in entries}
    index = _Index(_load_candidates(classroom, listed_ids))
    lines: dict[str, int] = {}  # by the id of the learner
    members = []
    new_members: list[Membership] = []
    for entry in entries:
        member = _find_learner(entry, index, listed_ids) if entry.learner_id else _find_person(entry, index)
        if member is None:
            if len(new_members) >= free_places:
                reason = _("A class has at most %(count)d learners.") % {"count": LEARNERS_MAX}
                raise BadLine(entry.line, reason)
            member = Membership(
                classroom=classroom, learner_id=entry.learner_id or new_owner(), last_visited_at=None
            )
            index.add(member)
            new_members.append(member)
        elif entry.line and member.learner_id in lines:
            reason = _("This person is already in line %(line)d.") % {"line": lines[member.learner_id]}
            raise BadLine(entry.line, reason)
        _apply(entry, member, index)
        lines[member.learner_id] = entry.line
        members.append(member)
    if new_members:
        _insert(classroom, new_members)
    _check_groups(classroom, count_before=group_count)
    transaction.on_commit(lambda: notices.refresh_consoles([classroom.pk]))
    return members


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
    listed = set(after)
    return Preview(
        added=[member for member in after if member.pk not in before],
        changed=[member for member in existing if values_of(member) != values_of(before[member.pk])],
        unchanged=[member for member in existing if values_of(member) == values_of(before[member.pk])],
        missing=[member for member in before.values() if member.is_on_roster and member not in listed],
    )


def values_of(member: Membership) -> dict[str, str]:
    return {field: getattr(member, field) for field in FIELDS}


@transaction.atomic
def edit(*, membership: Membership, entry: Entry) -> None:
    """Replace all fields of an entry, also by empty ones. Raises Refused."""
    classroom = membership.classroom
    others = _Index(classroom.memberships.exclude(pk=membership.pk))
    if duplicates := others.find("student_number", entry) or others.find("email", entry):
        message = _("%(name)s has this student number or address. If that is the same person, merge the two.")
        raise Refused(message % {"name": duplicates[0].display_name})
    if membership.email and membership.email != entry.email:  # they may have gone to the wrong address
        membership.links.all().delete()
    group_count = len(list_groups(classroom))
    Membership.objects.filter(pk=membership.pk).update(**{field: getattr(entry, field) for field in FIELDS})
    _check_groups(classroom, count_before=group_count)
    transaction.on_commit(lambda: notices.refresh_consoles([classroom.pk]))


def _check_groups(classroom: Classroom, *, count_before: int) -> None:
    """Raise Refused if a change has made too many groups. A class that already had more may keep them."""
    group_count = len(list_groups(classroom))
    if group_count > max(GROUPS_MAX, count_before):
        message = _("This would make %(count)d groups, and a class has at most %(limit)d.")
        raise Refused(message % {"count": group_count, "limit": GROUPS_MAX})


def _load_candidates(classroom: Classroom, listed_ids: set[str]) -> Iterable[Membership]:
    """The members that entries with these learner ids can match. Each launch from an LMS brings one entry,
    and should not load the whole class."""
    members = classroom.memberships.select_related("learner", "lms_member").order_by("pk")
    if "" in listed_ids:
        return members
    listed = members.filter(learner__in=listed_ids)
    if len(listed) == len(listed_ids):
        return listed
    is_free = Q(last_visited_at=None, learner__user=None, lms_member=None)
    return members.filter(Q(learner__in=listed_ids) | is_free)


def _find_learner(entry: Entry, index: _Index, listed_ids: set[str]) -> Membership | None:
    """The learner's own entry, or else an unclaimed one with the same student number or address."""
    if own := index.find("learner_id", entry):
        return own[0]
    for member in (*index.find("student_number", entry), *index.find("email", entry)):
        # An entry that the LMS has listed waits for that person. Others may have given it the same address.
        is_reserved = member.pk is None or member.learner_id in listed_ids or hasattr(member, "lms_member")
        if not is_reserved and member.is_unclaimed:
            return member
    return None


def _find_person(entry: Entry, index: _Index) -> Membership | None:
    """Match by student number, then by address, then by name unless a number or an address differs."""

    def differs(field: str, member: Membership) -> bool:
        listed, stored = getattr(entry, field).lower(), getattr(member, field).lower()
        return bool(listed and stored and listed != stored)

    by_number, by_email = index.find("student_number", entry), index.find("email", entry)
    by_name = [
        member
        for member in index.find("name", entry)
        if not differs("student_number", member) and not differs("email", member)
    ]
    matches = by_number or by_email or by_name
    if len(matches) > 1:
        raise BadLine(entry.line, _("Several learners match. Give a student number, or merge them first."))
    if by_email and (matches[0] not in by_email or differs("student_number", matches[0])):
        reason = _("%(email)s is the address of %(name)s, who does not have this student number.")
        raise BadLine(entry.line, reason % {"email": entry.email, "name": by_email[0].display_name})
    return matches[0] if matches else None


def _apply(entry: Entry, member: Membership, index: _Index) -> None:
    """Give a member the values of an entry. A new member is saved later, together with the others."""
    values = {field: getattr(entry, field)[:length] for field, length in FIELDS.items()}
    values["learner_id"] = entry.learner_id
    changed = {field: value for field, value in values.items() if value and value != getattr(member, field)}
    old_email, old_learner_id = member.email, member.learner_id
    index.apply(member, changed)
    if member.pk is None or not changed:
        return
    if "learner_id" in changed or (old_email and "email" in changed):
        member.links.all().delete()
    if "learner_id" in changed:
        Learner.objects.get_or_create(id=member.learner_id)
    member.save(update_fields=changed)
    if "learner_id" in changed:
        Learner.objects.filter(pk=old_learner_id, memberships=None).delete()


def _insert(classroom: Classroom, members: Sequence[Membership]) -> None:
    """Save new members, with their learners and with nicknames that are free."""
    taken = {nickname.lower() for nickname in classroom.memberships.values_list("nickname", flat=True)}
    nicknames = (_("Learner %(number)d") % {"number": number} for number in count(len(taken) + 1))
    for member in members:
        member.nickname = next(nickname for nickname in nicknames if nickname.lower() not in taken)
    Learner.objects.bulk_create([Learner(id=member.learner_id) for member in members], ignore_conflicts=True)
    Membership.objects.bulk_create(members)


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
