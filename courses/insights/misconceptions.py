"""Finds the most common misconceptions of a class, and follows them over the weeks.

A learner has a misconception from a first try or a review that shows it. A right answer corrects it if it is
a review of, or a first try at, a question that offers the same misconception. A second try corrects nothing,
because the learner has just read why the first was wrong.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import reduce
from itertools import accumulate
from operator import or_
from typing import NamedTuple

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.insights import questions
from courses.insights.questions import Item, TryRow
from courses.learning.tries import prediction_key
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


def list_sources() -> dict[str, list[Source]]:
    """The questions that offer each misconception, by its tag."""
    sources = defaultdict(list)
    for lesson in catalogue.current().lessons:
        for item in questions.items_in(lesson):
            for tag in filter(None, item.misconceptions):
                sources[tag].append(Source(lesson, item))
    return dict(sources)


def find_common(members: QuerySet[Membership], count: int) -> list[Common]:
    """The `count` misconceptions that most of these members still have.

    Counting the holders of one takes a query. Those who ever showed it are an upper bound, so only the first
    few need that.
    """
    sources = list_sources()
    tries = Try.objects.filter(learner__in=members.values("learner")).exclude(misconception="")
    shown = tries.values_list("misconception")
    common: list[Common] = []
    for tag, bound in shown.annotate(bound=Count("learner", distinct=True)).order_by(
        "-bound", "misconception"
    ):
        if len(common) == count and bound <= common[-1].holders:
            break
        if tag in sources and (held := _count_holders(tries, tag, sources[tag])):
            common = sorted([*common, held], key=lambda entry: -entry.holders)[:count]
    return common


def _count_holders(tries: QuerySet[Try], tag: str, sources: Sequence[Source]) -> Common | None:
    """Returns None if nobody has the misconception any more."""
    earlier = Try.objects.filter(
        learner=OuterRef("learner"),
        subject=OuterRef("subject"),
        question=OuterRef("question"),
        is_review=False,
        created_at__lt=OuterRef("created_at"),
    )
    is_prediction = Q(question__startswith=prediction_key(""))  # it has no second try
    counts = Q(is_review=True) | is_prediction | ~Exists(earlier)
    corrections = Try.objects.filter(
        _match_sources(sources),
        counts,
        learner=OuterRef("learner"),
        is_right=True,
        created_at__gt=OuterRef("created_at"),
    )
    held = tries.filter(counts, ~Exists(corrections), misconception=tag)
    rows = set(held.values_list("learner", "subject", "question"))
    if not rows:
        return None
    by_question = Counter((subject, question) for _owner, subject, question in rows)
    source = max(sources, key=lambda source: by_question[source.lesson.number, source.item.key])
    return Common(tag, len({owner for owner, _subject, _question in rows}), source)


def _match_sources(sources: Collection[Source]) -> Q:
    # The two lists repeat the pairs, in a form for which the database uses its index.
    return Q(
        reduce(or_, (Q(subject=lesson.number, question=item.key) for lesson, item in sources)),
        subject__in={lesson.number for lesson, _item in sources},
        question__in={item.key for _lesson, item in sources},
    )


def load_evidence(members: QuerySet[Membership], tags: Collection[str] | None = None) -> list[TryRow]:
    """The tries of these members that bear on these misconceptions, or on any. The oldest come first."""
    tries = Try.objects.filter(learner__in=members.values("learner"))
    if tags is None:
        return questions.load_tries(tries)
    sources = [source for tag, offering in list_sources().items() if tag in tags for source in offering]
    return questions.load_tries(tries.filter(_match_sources(sources))) if sources else []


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
    offered = defaultdict(list)
    for tag, sources in list_sources().items():
        for lesson, item in sources:
            offered[lesson.number, item.key].append(tag)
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
            for tag in offered[tried.subject, tried.question]:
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
    traced = trace(load_evidence(Membership.objects.filter(pk=member.pk)))
    held = [entry for entry in reversed(traced.values()) if entry.is_held_by(member.learner_id)]
    return sorted(held, key=lambda entry: -entry.outcomes[AGAIN])
