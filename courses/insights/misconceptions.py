"""Follows each misconception of a class over the weeks.

A learner has a misconception from a first try or a review that shows it. A right answer corrects it if it is
a review of, or a first try at, a question that offers the same misconception. A second try corrects nothing,
because the learner has just read why the first was wrong.
"""

from bisect import bisect_right
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import accumulate
from typing import NamedTuple

from django.utils import timezone
from django.utils.formats import date_format

from courses.insights.subjects import ClassWork

PERIODS_SHOWN = 16
ONCE, AGAIN, REVIEWED, LEARNED = "once", "again", "reviewed", "learned"


class Period(NamedTuple):
    label: str
    starts_at: datetime


@dataclass(slots=True)
class Misconception:
    """`subject` is where it first came up. `changes`: by how many its holders grew in each period. `states`:
    what became of it for each learner who had it."""

    tag: str
    subject: str
    changes: list[int]
    states: dict[str, str] = field(default_factory=dict)

    @property
    def holders(self) -> list[int]:
        """How many had it at the end of each period."""
        return list(accumulate(self.changes))

    @property
    def outcomes(self) -> Counter[str]:
        return Counter(self.states.values())

    def is_held_by(self, owner: str) -> bool:
        return self.states.get(owner) in (ONCE, AGAIN)


def periods_of(work: ClassWork, now: datetime) -> list[Period]:
    """The weeks of the term, or else calendar weeks since the first try, in the current time zone."""
    periods = [Period(str(each.number), each.starts_at) for each in work.weeks if each.starts_at]
    if not periods and work.tries:
        today = timezone.localtime(now).replace(hour=0, minute=0, second=0, microsecond=0)
        mondays = [today - timedelta(days=today.weekday(), weeks=back) for back in range(PERIODS_SHOWN)]
        first = min(now, work.tries[0].created_at) - timedelta(weeks=1)
        periods = [
            Period(date_format(each, "j M"), each) for each in mondays if each > first or each is mondays[0]
        ]
    return sorted(periods, key=lambda each: each.starts_at)[-PERIODS_SHOWN:]


def misconceptions_in(work: ClassWork, periods: Sequence[Period]) -> list[Misconception]:
    """Those that most learners still have come first. One who was wrong again counts twice."""
    found: dict[str, Misconception] = {}
    ends = [each.starts_at for each in periods[1:]]
    for tried in work.tries:
        item, owner = work.items[tried.subject, tried.question], tried.learner
        if not tried.is_review and item.first[owner] is not tried:
            continue
        period = bisect_right(ends, tried.created_at)
        if tried.is_right:
            for tag in item.misconceptions:
                if tag in found and found[tag].is_held_by(owner):
                    found[tag].changes[period] -= 1
                    found[tag].states[owner] = REVIEWED if tried.is_review else LEARNED
        elif tag := tried.misconception:
            shown = found.setdefault(tag, Misconception(tag, tried.subject, [0] * len(periods)))
            shown.changes[period] += not shown.is_held_by(owner)
            shown.states[owner] = AGAIN if owner in shown.states else ONCE
    return sorted(found.values(), key=lambda each: (-sum(each.changes) - each.outcomes[AGAIN], each.tag))
