"""Gives one learner a later deadline, or more time in exams."""

from collections.abc import Iterable
from datetime import datetime

from django.contrib.auth.models import User
from django.db import transaction
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.models import Assignment, Membership
from courses.term import assignments
from courses.term.dates import effective, group_dates_of


@transaction.atomic
def extend(
    *,
    membership: Membership,
    rows: Iterable[Assignment],
    by: User | None,
    due_at: datetime | None = None,
    extra_minutes: int = 0,
    reason: str = "",
) -> int:
    """Give `due_at` to the assignments that are due earlier, and `extra_minutes` to the exams. What is left
    out stays as an earlier extension set it. Returns the number of assignments. Raises Refused if there is
    none.
    """
    count, group_dates = 0, group_dates_of(membership.classroom)
    for row in rows:
        fields: dict[str, object] = {}
        regular_due = effective(row, None, group_dates.get((membership.group, row.pk))).due_at
        if due_at and regular_due and regular_due < due_at:
            fields["due_at"] = due_at
        if extra_minutes and row.kind == Assignment.EXAM:
            fields["extra_minutes"] = extra_minutes
        if fields:
            fields |= {"by": by, "reason": reason} if reason else {"by": by}
            row.extensions.update_or_create(membership=membership, defaults=fields)
            count += 1
    if not count:
        raise Refused(
            _("Nothing was extended. Enter a deadline later than the regular one, or minutes for an exam.")
        )
    assignments.announce(membership.classroom)
    return count
