"""Which sitting of a learner counts."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import F
from django.urls import reverse

from courses.models import Assignment, Membership, Sitting


@dataclass(frozen=True, slots=True)
class Result:
    """`share` of the credit was earned; it is None until the sitting is judged."""

    share: float | None
    finished_at: datetime | None
    membership: Membership
    assignment_id: int

    @property
    def url(self) -> str:
        """The instructors' page with the evidence."""
        arguments = [self.membership.classroom_id, self.assignment_id, self.membership.pk]
        return reverse("courses:exam_evidence", args=arguments)


def counting(sittings: Sequence[Sitting], allowed: int) -> Sitting:
    """The best of a learner's first sittings. A merged learner can have more than are allowed."""
    return max(sittings[:allowed], key=lambda each: -1 if each.share is None else each.share)


def results_of(
    assignments: Iterable[Assignment], memberships: Iterable[Membership]
) -> dict[tuple[int, int], Result]:
    """The results in one class by (membership ID, assignment ID), released or not. It takes one query."""
    members = {each.learner_id: each for each in memberships}
    rows = Sitting.objects.filter(
        class_exam__assignment__in=[each.pk for each in assignments], learner__in=list(members)
    ).annotate(assignment=F("class_exam__assignment"), allowed=F("class_exam__attempts"))
    grouped: dict[tuple[str, int, int], list[Sitting]] = defaultdict(list)
    for row in rows.order_by("pk"):
        grouped[row.learner_id, row.assignment, row.allowed].append(row)
    results = {}
    for (owner, assignment_id, allowed), sittings in grouped.items():
        best, member = counting(sittings, allowed), members[owner]
        finished = best.ends_at if best.is_over else None
        results[member.pk, assignment_id] = Result(best.share, finished, member, assignment_id)
    return results
