"""Instructors' notes about a learner. Learners do not see them on a page, but in their data export."""

from django.contrib.auth.models import User
from django.db import transaction
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.limits import NOTES_MAX
from courses.models import Membership, Note


@transaction.atomic
def write(*, membership: Membership, by: User, text: str) -> Note:
    """Raises Refused if the learner has too many notes."""
    if membership.notes.count() >= NOTES_MAX:
        message = _("There are %(count)d notes about this learner, the maximum. Delete some first.")
        raise Refused(message % {"count": NOTES_MAX})
    return membership.notes.create(classroom=membership.classroom, by=by, text=text)
