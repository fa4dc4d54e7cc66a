"""Loads what a class did in its lessons, exercises and exams, with a fixed number of queries."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from statistics import mean
from typing import NamedTuple

from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.gradebook.scores import Score, Scores, scores_of
from courses.insights import questions
from courses.insights.questions import Item, Totals, TryRow
from courses.models import Assignment, Classroom, ExerciseAttempt, LessonProgress, Membership, Week
from courses.term import assignments

REPEATS_SHOWN = 3
REPEAT_ANSWERS_MIN = 3
UNASSIGNED_SHARE_MIN = 0.25  # of those who came must have opened a lesson that is not assigned
STATES = {
    "done": _("Finished"),
    "late": _("Finished late"),
    "overdue": _("Overdue"),
    "open": _("Not due yet"),
}


class Effort(NamedTuple):
    """One learner in one lesson or exercise. Only lessons have times."""

    hints: int
    seconds: int = 0
    opened_at: datetime | None = None
    finished_at: datetime | None = None


class Segment(NamedTuple):
    """A part of a stacked bar. `start` and `size` are percentages."""

    state: str
    label: str
    number: int
    start: int
    size: int


@dataclass
class Subject:
    """An assignment, or a lesson without one. `key` is the number of a lesson, the slug of an exercise, or ""
    for an exam. `efforts` are by learner."""

    key: str
    title: str
    items: dict[str, Item]
    learners: int
    url: str = ""
    week: Week | None = None
    assignment: Assignment | None = None
    scores: Sequence[Score] = ()
    efforts: dict[str, Effort] = field(default_factory=dict)

    @property
    def all_items(self) -> list[Item]:
        return list(self.items.values())

    @property
    def tested(self) -> list[Item]:
        """The items that were tried, and are part of the totals."""
        return [each for each in self.all_items if each.first and each.is_counted]

    @property
    def percent(self) -> int | None:
        if self.key:
            return questions.percent_right(self.tested)
        shares = [
            each.correctness for each in self.scores if each.finished_at and each.correctness is not None
        ]
        return round(100 * mean(shares)) if shares else None

    @property
    def time(self) -> str:
        return questions.median_time(
            each.seconds or None for each in self.efforts.values() if each.finished_at
        )

    @property
    def hinted(self) -> int:
        return sum(each.hints > 0 for each in self.efforts.values())

    @cached_property
    def states(self) -> Counter[str]:
        if self.assignment:
            return Counter(map(state_of, self.scores))
        done = sum(each.finished_at is not None for each in self.efforts.values())
        return Counter(done=done, open=self.learners - done)

    @property
    def finished(self) -> int:
        return self.states["done"] + self.states["late"]

    @property
    def segments(self) -> list[Segment]:
        return segments_of(self.states)


def state_of(score: Score) -> str:
    """A key of STATES. Work is no longer overdue once an instructor has set its score."""
    if score.finished_at or score.change:
        return "late" if score.is_late else "done"
    return "overdue" if score.is_overdue else "open"


def segments_of(states: Counter[str]) -> list[Segment]:
    found, before = [], 0
    for state, label in STATES.items():
        if number := states[state]:
            start, end = (round(100 * each / states.total()) for each in (before, before + number))
            found.append(Segment(state, str(label), number, start, end - start))
            before += number
    return found


@dataclass
class ClassWork:
    """`weeks` are those that have started, and `next_week` is the first that has not. `items` are by subject
    and question; they include lessons that too few have opened to be among the `subjects`."""

    scores: Scores
    weeks: list[Week]
    next_week: Week | None
    subjects: list[Subject]
    items: dict[tuple[str, str], Item]
    tries: list[TryRow]

    @cached_property
    def totals(self) -> Totals:
        return Totals(self.items.values())


def work_of(classroom: Classroom, members: Sequence[Membership], now: datetime, only: str = "") -> ClassWork:
    """With `only`, that subject is always included, and no other one gets scores and efforts."""
    owners, planned = [each.learner_id for each in members], list(classroom.weeks.all())
    weeks = [each for each in planned if not each.starts_at or each.starts_at <= now]
    started = [
        each for each in assignments.of_class(classroom) if not each.starts_at or each.starts_at <= now
    ]
    scores = scores_of(
        classroom, members, [each for each in started if only in ("", each.lesson or each.exercise)]
    )
    lessons = {
        each.number: Subject(
            each.number,
            f"{each.number} {each.title}",
            _by_key(questions.items_in(each)),
            len(members),
            each.url,
        )
        for each in catalogue.current().lessons
    }
    subjects = [_assigned(each, lessons, scores) for each in started]
    by_key = lessons | {each.key: each for each in subjects if each.key}
    _add_efforts({key: each for key, each in by_key.items() if only in ("", key)}, owners)
    items = {(key, item.key): item for key, each in by_key.items() for item in each.all_items}
    tries = [each for each in questions.load_tries(owners) if (each.subject, each.question) in items]
    for tried in tries:
        if not tried.is_review:
            items[tried.subject, tried.question].add(tried)
    needed = max(1, UNASSIGNED_SHARE_MIN * sum(each.last_visited_at is not None for each in members))
    subjects += [
        each
        for each in lessons.values()
        if not each.assignment and (len(each.efforts) >= needed or each.key == only)
    ]
    for subject in subjects:
        subject.week = subject.week if subject.week in weeks else _week_of(subject, weeks, now)
    return ClassWork(
        scores, weeks, next((each for each in planned if each not in weeks), None), subjects, items, tries
    )


def _by_key(items: Iterable[Item]) -> dict[str, Item]:
    return {each.key: each for each in items}


def _assigned(assignment: Assignment, lessons: dict[str, Subject], scores: Scores) -> Subject:
    subject = lessons.get(assignment.lesson) or Subject(
        assignment.exercise,
        assignments.title_of(assignment),
        _by_key([questions.exercise_item()] if assignment.exercise else []),
        len(scores.memberships),
        assignments.url_of(assignment),
    )
    subject.assignment, subject.week = assignment, assignment.week
    if assignment in scores.assignments:
        subject.scores = scores.of_assignment(assignment)
    return subject


def _add_efforts(subjects: dict[str, Subject], owners: Sequence[str]) -> None:
    progress = LessonProgress.objects.filter(learner__in=owners, lesson__in=subjects)
    for row in progress.values_list(
        "lesson", "learner", "hints", "active_seconds", "opened_at", "finished_at"
    ):
        subjects[row[0]].efforts[row[1]] = Effort(*row[2:])
    attempts = ExerciseAttempt.objects.filter(learner__in=owners, exercise__in=subjects, exam=None)
    for slug, owner, hints in attempts.values_list("exercise", "learner").annotate(Max("hints")):
        subjects[slug].efforts[owner] = Effort(hints)


def _week_of(subject: Subject, weeks: Sequence[Week], now: datetime) -> Week | None:
    """The week for a subject that has none: that in which the class worked on it."""
    opened = sorted(each.opened_at for each in subject.efforts.values() if each.opened_at)
    when = opened[len(opened) // 2] if opened else (subject.assignment and subject.assignment.due_at) or now
    return next((each for each in reversed(weeks) if not each.starts_at or each.starts_at <= when), None)


def to_repeat(subjects: Iterable[Subject]) -> list[tuple[Subject, Item]]:
    """The hardest items, at most one of each subject."""
    found = []
    for subject in subjects:
        needed = min(REPEAT_ANSWERS_MIN, subject.learners)
        if weak := [each for each in subject.all_items if each.is_weak and each.answered >= needed]:
            found.append((subject, max(weak, key=lambda each: each.difficulty)))
    return sorted(found, key=lambda pair: -pair[1].difficulty)[:REPEATS_SHOWN]
