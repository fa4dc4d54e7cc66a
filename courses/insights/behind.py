"""Finds the learners who are behind, and says why."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from itertools import chain
from statistics import median
from typing import NamedTuple

from django.utils.translation import gettext as _

from courses.insights.subjects import ClassWork, state_of
from courses.models import Assignment, Membership
from courses.term.assignments import title_of

STUCK_FAILURES = 3
AWAY_DAYS = 14
LOW_ANSWERS_MIN = 10
LOW_POINTS = 25  # percentage points below the median of the class
EXAM_SHARE_MIN = 0.5
URGENT = 4  # a reason other than overdue work weighs as much as this many overdue assignments


class Reason(NamedTuple):
    kind: str
    label: str
    message: str
    weight: int = URGENT


class Behind(NamedTuple):
    membership: Membership
    reasons: list[Reason]


Found = Iterator[tuple[str, Reason]]  # with the id of the learner


def behind_in(work: ClassWork, now: datetime) -> list[Behind]:
    """The most urgent first. Those who never came are not among them."""
    reasons: dict[str, list[Reason]] = defaultdict(list)
    for owner, reason in chain(_overdue(work, now), _stuck(work), _often_wrong(work), _low_in_exams(work)):
        reasons[owner].append(reason)
    found = [
        Behind(each, reasons[each.learner_id])
        for each in work.scores.memberships
        if each.last_visited_at and each.learner_id in reasons
    ]
    return sorted(found, key=lambda each: -sum(reason.weight for reason in each.reasons))


def _overdue(work: ClassWork, now: datetime) -> Found:
    for member in work.scores.memberships:
        overdue = [each for each in work.scores.of_learner(member) if state_of(each) == "overdue"]
        if not overdue or member.last_visited_at is None:
            continue
        if (days := (now - member.last_visited_at).days) >= AWAY_DAYS:
            message = _("Last here %(days)d days ago") % {"days": days}
            yield member.learner_id, Reason("away", _("Away"), message)
        message = title_of(overdue[-1].assignment)
        if len(overdue) > 1:
            message = _("%(count)d assignments") % {"count": len(overdue)}
        yield member.learner_id, Reason("overdue", _("Overdue"), message, len(overdue))


def _stuck(work: ClassWork) -> Found:
    """Only the last such item of each learner."""
    found = {}
    for subject in work.subjects:
        settled = {owner for owner, effort in subject.efforts.items() if effort.finished_at}
        settled |= {each.membership.learner_id for each in subject.scores if each.finished_at or each.change}
        for item in subject.all_items:
            for owner, count in item.failures.items():
                if count >= STUCK_FAILURES and owner not in item.solved and owner not in settled:
                    values = {"count": count, "title": subject.title, "kind": item.kind.lower()}
                    message = _("%(count)d failures in “%(title)s” (%(kind)s)") % values
                    found[owner] = Reason("stuck", _("Stuck"), message)
    yield from found.items()


def _often_wrong(work: ClassWork) -> Found:
    percents = {
        owner: round(100 * work.totals.right[owner] / answered)
        for owner, answered in work.totals.answered.items()
        if answered >= LOW_ANSWERS_MIN
    }
    usual = median(percents.values()) if percents else 0
    for owner, percent in percents.items():
        if percent <= usual - LOW_POINTS:
            message = _("%(own)d%% right at the first try; the median is %(usual)d%%")
            yield owner, Reason("low", _("Often wrong"), message % {"own": percent, "usual": usual})


def _low_in_exams(work: ClassWork) -> Found:
    for exam in (each for each in work.scores.assignments if each.kind == Assignment.EXAM):
        for score in work.scores.of_assignment(exam):
            if score.finished_at and score.points is not None and score.points < EXAM_SHARE_MIN * exam.points:
                values = {"percent": 100 * score.points / exam.points, "title": exam.title}
                message = _("%(percent)d%% of the points in %(title)s") % values
                yield score.membership.learner_id, Reason("low", _("Exam"), message)
