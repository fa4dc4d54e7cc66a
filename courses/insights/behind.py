"""Finds the learners who are behind, and where they are stuck."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.db.models import Count, Q

from courses.gradebook.scores import Score, Scores
from courses.models import Assignment, Membership, Try

STUCK_FAILURES = 3


@dataclass(slots=True)
class Behind:
    """A learner with `overdue` work. `stuck_in` is None until `mark_stuck` finds such an assignment."""

    membership: Membership
    overdue: list[Score]
    stuck_in: Assignment | None = None


def select_overdue(scores: Iterable[Score]) -> list[Score]:
    """Work is no longer overdue once an instructor has set its score, or has excused it."""
    return [score for score in scores if score.is_overdue and not score.change]


def find_behind(scores: Scores) -> list[Behind]:
    """Those with the most overdue work come first. Those who never came are not among them."""
    learners = [
        Behind(member, overdue)
        for member in scores.memberships
        if member.last_visited_at and (overdue := select_overdue(scores.of_learner(member)))
    ]
    return sorted(learners, key=lambda learner: -len(learner.overdue))


def mark_stuck(learners: Sequence[Behind]) -> None:
    """Set `stuck_in` to the last overdue assignment with a question that the learner keeps failing."""
    owners = [learner.membership.learner_id for learner in learners]
    stuck = set(
        Try.objects.filter(learner__in=owners, is_review=False)
        .values("learner", "subject", "question")
        .annotate(count=Count("pk"), right=Count("pk", filter=Q(is_right=True)))
        .filter(count__gte=STUCK_FAILURES, right=0)
        .values_list("learner", "subject", "question")
    )
    subjects = {(owner, subject) for owner, subject, _question in stuck}
    for learner in learners:
        for score in learner.overdue:
            assignment = score.assignment
            if (learner.membership.learner_id, assignment.lesson or assignment.exercise) in subjects:
                learner.stuck_in = assignment
