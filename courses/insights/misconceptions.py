"""Finds the most common misconceptions of a class, and follows them over the weeks. `learning/tries.py` says
when a learner has one.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import accumulate
from typing import NamedTuple

from django.db.models import Count, QuerySet
from django.utils import timezone
from django.utils.formats import date_format

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.insights import questions
from courses.insights.questions import Item, TryRow
from courses.learning.tries import list_offered
from courses.models import Classroom, Membership, Try

PERIODS_SHOWN = 16
ONCE, AGAIN, REVIEWED, LEARNED = "once", "again", "reviewed", "learned"


class Source(NamedTuple):
    """A question with a wrong answer that shows a misconception."""

    lesson: Lesson
    item: Item


class Common(NamedTuple):
    """A misconception that `holders` learners still have. `source` showed it most often."""

    tag: str
    holders: int
    source: Source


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


def find_common(members: QuerySet[Membership], count: int) -> list[Common]:
    """The `count` misconceptions that most of these members still have, and that the course still has."""
    sources = _list_sources()
    held = Try.objects.filter(learner__in=members.values("learner"), is_held=True)
    holders = held.values_list("misconception").annotate(holders=Count("learner", distinct=True))
    ranked = [row for row in holders.order_by("-holders", "misconception") if row[0] in sources][:count]
    shown = held.filter(misconception__in=dict(ranked)).values_list("misconception", "subject", "question")
    showings = Counter(shown)

    def find_main_source(tag: str) -> Source:
        return max(sources[tag], key=lambda source: showings[tag, source.lesson.number, source.item.key])

    return [Common(tag, holder_count, find_main_source(tag)) for tag, holder_count in ranked]


def _list_sources() -> dict[str, list[Source]]:
    """The questions that offer each misconception, by its tag."""
    sources = defaultdict(list)
    for lesson in catalogue.current().lessons:
        offered = list_offered(lesson)
        for item in questions.items_in(lesson):
            for tag in offered.get(item.key, ()):
                sources[tag].append(Source(lesson, item))
    return dict(sources)


def load_evidence(members: QuerySet[Membership], tags: Collection[str]) -> list[TryRow]:
    """The tries of these members at the questions that offer these misconceptions, the oldest first."""
    sources = [source for tag, offering in _list_sources().items() if tag in tags for source in offering]
    tries = Try.objects.filter(
        learner__in=members.values("learner"),
        subject__in={source.lesson.number for source in sources},
        question__in={source.item.key for source in sources},
    )
    return questions.load_tries(tries)


def list_periods(classroom: Classroom, first_try_at: datetime) -> list[Period]:
    """The weeks of the term so far, or else calendar weeks since the first try."""
    now = timezone.now().astimezone(classroom.zone)
    weeks = classroom.weeks.filter(starts_at__lte=now).values_list("number", "starts_at")
    periods = [Period(str(number), starts_at) for number, starts_at in weeks if starts_at]
    if not periods:
        today = now.replace(hour=0, minute=0, second=0, microsecond=0)
        for weeks_back in range(PERIODS_SHOWN):
            monday = today - timedelta(days=today.weekday(), weeks=weeks_back)
            periods.append(Period(date_format(monday, "j M"), monday))
            if monday <= first_try_at:
                break
    return sorted(periods, key=lambda period: period.starts_at)[-PERIODS_SHOWN:]


def trace(tries: Sequence[TryRow], periods: Sequence[Period] = ()) -> dict[str, Misconception]:
    """Follow the misconceptions through tries that are in order of time. The result is by tag."""
    offered = {lesson.number: list_offered(lesson) for lesson in catalogue.current().lessons}
    traced: dict[str, Misconception] = {}
    answered = set()
    ends = [period.starts_at for period in periods[1:]]
    for tried in tries:
        owner = tried.learner
        if not tried.is_review:
            if (owner, tried.subject, tried.question) in answered:
                continue
            answered.add((owner, tried.subject, tried.question))
        period = bisect_right(ends, tried.created_at)
        if tried.is_right:
            for tag in offered.get(tried.subject, {}).get(tried.question, ()):
                if tag in traced and traced[tag].is_held_by(owner):
                    traced[tag].changes[period] -= 1
                    traced[tag].states[owner] = REVIEWED if tried.is_review else LEARNED
        elif tag := tried.misconception:
            shown = traced.setdefault(tag, Misconception(tag, tried.subject, [0] * (len(ends) + 1)))
            shown.changes[period] += not shown.is_held_by(owner)
            shown.states[owner] = AGAIN if owner in shown.states else ONCE
    return traced


def find_held(member: Membership) -> list[Misconception]:
    """The misconceptions that a learner still has: first those shown more than once, then the latest."""
    traced = trace(questions.load_tries(member.learner.tries.all()))
    held = [entry for entry in reversed(traced.values()) if entry.is_held_by(member.learner_id)]
    return sorted(held, key=lambda entry: -entry.outcomes[AGAIN])
