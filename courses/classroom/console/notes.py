"""Instructors' notes about the class or a member. Learners do not see them on a page, but in their data
export.
"""

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from courses import notices
from courses.errors import Refused
from courses.limits import NOTES_MAX
from courses.models import Classroom, Membership, Note


def notes_of(classroom: Classroom) -> QuerySet[Note]:
    """All notes of a class, the newest first."""
    return classroom.notes.select_related("membership", "by").order_by("-id")


@transaction.atomic
def write(*, classroom: Classroom, by: User, text: str, membership: Membership | None = None) -> Note:
    """Write a note about the class or one of its members. Raises Refused if there are too many."""
    assert membership is None or membership.classroom_id == classroom.pk, "a member of this class"
    if classroom.notes.count() >= NOTES_MAX:
        raise Refused(
            _("This class has %(count)d notes, the maximum. Delete some first.") % {"count": NOTES_MAX}
        )
    note = Note.objects.create(classroom=classroom, membership=membership, by=by, text=text)
    _notify(classroom)
    return note


@transaction.atomic
def delete(*, classroom: Classroom, note_id: int) -> None:
    classroom.notes.filter(pk=note_id).delete()
    _notify(classroom)


def _notify(classroom: Classroom) -> None:
    transaction.on_commit(lambda: notices.refresh_consoles([classroom.pk]))
