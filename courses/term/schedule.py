"""The term as its pages show it: to instructors with the progress of the class, and to one learner."""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import Count, Min, QuerySet
from django.db.models.functions import Coalesce
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from courses import catalogue, formats
from courses.catalogue import exercises
from courses.models import (
    Assignment,
    Classroom,
    ExerciseAttempt,
    GroupDates,
    LessonProgress,
    Membership,
    ScoreChange,
    Sitting,
    Week,
)
from courses.models.term import Rules
from courses.term import assignments
from courses.term.dates import Dates, describe_delay, effective, shifted

CLASSES_SHOWN = 10  # of one learner, the latest
NEXT_SHOWN = 6


def describe_late_rule(rules: Rules) -> str:
    """The rule for late work, as a sentence. Empty without a deadline."""
    values = {"percent": rules.late_penalty, "days": rules.late_days}
    if rules.due_at is None:
        return ""
    if rules.late_days == 0 or rules.late_penalty == 100:
        return _("Late work earns no points.")
    if rules.late_days is None:
        if rules.late_penalty:
            return _("Late work loses %(percent)d%% per started day.") % values
        return _("Late work counts in full.")
    values_in_words = values | {"days": ngettext("%d day", "%d days", rules.late_days) % rules.late_days}
    if rules.late_penalty:
        message = _("Late work loses %(percent)d%% per started day, and earns nothing after %(days)s.")
        return message % values_in_words
    return _("Late work counts in full, but earns nothing after %(days)s.") % values_in_words


@dataclass(frozen=True, slots=True)
class Item:
    """An assignment for one learner, or for a class or a group.

    - `done`: how many of them have finished it
    - `finished_at`, `is_excused`: only for one learner
    - `shift_days`: how much later than the class their group works on it
    """

    assignment: Assignment
    dates: Dates
    now: datetime
    shift_days: int
    done: int
    finished_at: datetime | None = None
    is_excused: bool = False

    @property
    def title(self) -> str:
        return assignments.title_of(self.assignment)

    @property
    def url(self) -> str:
        return assignments.url_of(self.assignment)

    @property
    def is_exam(self) -> bool:
        return self.assignment.kind == Assignment.EXAM

    @property
    def minutes(self) -> int:
        """The expected time of a lesson or a practice task; 0 for others."""
        row = self.assignment
        found = exercises.find(row.exercise) if row.exercise else catalogue.current().numbered(row.lesson)
        return found.minutes if found else 0

    @property
    def has_started(self) -> bool:
        return self.dates.has_started(self.now)

    @property
    def has_own_dates(self) -> bool:
        week = self.assignment.week
        if week is None or self.dates.is_extended:
            return True
        dates = self.dates if self.is_exam else self.assignment  # a shifted group has a shifted week
        return (week.starts_at, week.due_at) != (dates.starts_at, dates.due_at)

    @property
    def own_late_rule(self) -> str:
        """Its rule for late work, unless its week says the same."""
        rule, week = describe_late_rule(self.assignment), self.assignment.week
        return "" if self.is_exam or (week and describe_late_rule(week) == rule) else rule

    @property
    def is_open(self) -> bool:
        return not self.done and not self.is_excused

    @property
    def is_overdue(self) -> bool:
        return self.is_open and self.dates.days_late(self.now) > 0

    @property
    def is_closed(self) -> bool:
        """Whether it is too late to earn points."""
        return self.is_overdue and (self.is_exam or not self.dates.share_at(self.now))

    @property
    def message(self) -> str:
        """The state for one learner, in words."""
        due, zone = self.dates.due_at, self.assignment.classroom.zone
        if self.is_excused:
            return _("excused")
        if self.finished_at:
            late = "" if self.is_exam else describe_delay(due, self.finished_at)
            return _("done %(late)s after it was due") % {"late": late} if late else _("done")
        if due is None:
            return _("no deadline")
        if not self.is_overdue:
            return _("due %(when)s") % {"when": formats.format_time(due, zone)}
        values = {"ago": describe_delay(due, self.now), "percent": round(100 * self.dates.share_at(self.now))}
        if self.is_closed:
            return _("was due %(ago)s ago; it earns no more points") % values
        if values["percent"] == 100:
            return _("was due %(ago)s ago; it still counts in full") % values
        return _("was due %(ago)s ago; it still counts %(percent)d%%") % values


@dataclass(frozen=True, slots=True)
class Section:
    """A week with its assignments, or, without `week`, those that are in none."""

    week: Week | None
    items: list[Item]

    @property
    def dates(self) -> dict[str, datetime | None]:
        """The start and the deadline of the week, with the shift of the group."""
        assert self.week is not None, "only a week has dates"
        days = next((item.shift_days for item in self.items if not item.is_exam), 0)
        zone = self.week.classroom.zone
        return {name: shifted(getattr(self.week, name), days, zone) for name in ("starts_at", "due_at")}

    @property
    def points(self) -> int:
        return sum(each.assignment.points for each in self.items)

    @property
    def home_minutes(self) -> int:
        return sum(each.minutes for each in self.items if not each.assignment.is_in_class)

    @property
    def done(self) -> int:
        return sum(item.done for item in self.items)

    @property
    def has_started(self) -> bool:
        return any(each.has_started for each in self.items)

    @property
    def has_exam(self) -> bool:
        return any(each.is_exam for each in self.items)

    @property
    def overdue(self) -> int:
        return sum(each.is_overdue for each in self.items)

    @property
    def late_rule(self) -> str:
        return describe_late_rule(self.week) if self.week else ""


def items_of(classroom: Classroom, member: Membership) -> list[Item]:
    """The assignments for one member."""
    rows, now = assignments.of_class(classroom), timezone.now()
    if not rows:
        return []
    finishes, group_dates = (
        _load_finishes(rows, member.learner_id),
        _load_group_dates(classroom, member.group),
    )
    extensions = {extension.assignment_id: extension for extension in member.extensions.all()}
    changes = ScoreChange.objects.filter(membership=member).order_by("pk")
    excused = dict(changes.values_list("assignment", "is_excused"))  # the latest change counts
    return [
        Item(
            assignment=row,
            dates=effective(row, extensions.get(row.pk), group_dates.get(row.pk)),
            now=now,
            shift_days=_find_shift(group_dates.get(row.pk)),
            done=int(row.pk in finishes),
            finished_at=finishes.get(row.pk),
            is_excused=excused.get(row.pk, False),
        )
        for row in rows
    ]


def load_class_items(classroom: Classroom, group: str, members: QuerySet[Membership]) -> list[Item]:
    """The assignments with the dates of `group`, or of the class for "", and the progress of `members`."""
    rows, now = assignments.of_class(classroom), timezone.now()
    counts, group_dates = _count_finishes(rows, members), _load_group_dates(classroom, group)
    return [
        Item(
            assignment=row,
            dates=effective(row, None, group_dates.get(row.pk)),
            now=now,
            shift_days=_find_shift(group_dates.get(row.pk)),
            done=counts[row.pk],
        )
        for row in rows
    ]


def _load_group_dates(classroom: Classroom, group: str) -> dict[int, GroupDates]:
    rows = GroupDates.objects.filter(assignment__classroom=classroom, group=group) if group else []
    return {row.assignment_id: row for row in rows}


def _find_shift(dates: GroupDates | None) -> int:
    return (dates.days or 0) if dates else 0


def _list_subjects(row: Assignment) -> set[str]:
    """The exercise or the lessons that finish an assignment. A lesson may be part of another one now."""
    successor = catalogue.current().find_successor(row.lesson)
    return {row.lesson, successor.number} if successor else {row.exercise}


def _load_finishes(rows: list[Assignment], owner: str) -> dict[int, datetime]:
    """When a learner first finished assignments, by their ids."""
    lessons = LessonProgress.objects.filter(learner=owner).values_list("lesson", "finished_at")
    attempts = ExerciseAttempt.objects.filter(learner=owner, exam=None).values_list("exercise")
    times = dict([*lessons, *attempts.annotate(when=Min(Coalesce("passed_at", "solved_at")))])
    ended = Sitting.objects.filter(
        learner=owner, class_exam__assignment__in=rows, ends_at__lte=timezone.now()
    )
    finishes = dict(ended.order_by("-ends_at").values_list("class_exam__assignment", "ends_at"))
    for row in rows:
        if finished := [times[subject] for subject in _list_subjects(row) if times.get(subject)]:
            finishes[row.pk] = min(finished)
    return finishes


def _count_finishes(rows: list[Assignment], members: QuerySet[Membership]) -> dict[int, int]:
    """How many members have finished each assignment, by its id."""
    owners, learners = members.values("learner"), Count("learner", distinct=True)
    lessons = LessonProgress.objects.filter(learner__in=owners).exclude(finished_at=None)
    attempts = ExerciseAttempt.objects.filter(learner__in=owners, exam=None)
    passed = attempts.exclude(passed_at=None, solved_at=None)
    by_subject = dict(
        [
            *lessons.values_list("lesson").annotate(learners),
            *passed.values_list("exercise").annotate(learners),
        ]
    )
    ended = Sitting.objects.filter(
        learner__in=owners, class_exam__assignment__in=rows, ends_at__lte=timezone.now()
    )
    counts = dict(ended.values_list("class_exam__assignment").annotate(learners))
    for row in rows:
        if len(subjects := _list_subjects(row)) > 1:
            counts[row.pk] = lessons.filter(lesson__in=subjects).values("learner").distinct().count()
        else:
            counts.setdefault(row.pk, by_subject.get(row.lesson or row.exercise, 0))
    return counts


def sections_of(classroom: Classroom, items: list[Item]) -> list[Section]:
    sections = [
        Section(week, [each for each in items if each.assignment.week_id == week.pk])
        for week in classroom.weeks.prefetch_related("questions")
    ]
    others = [each for each in items if each.assignment.week_id is None]
    return [*sections, Section(None, others)] if others else sections


def memberships_of(owner: str) -> list[Membership]:
    rows = Membership.objects.filter(learner_id=owner).select_related("classroom")
    return list(rows.order_by("-joined_at")[:CLASSES_SHOWN])


@dataclass(frozen=True, slots=True)
class ToDo:
    """What a learner should do next, and how many `more` assignments are open."""

    items: list[Item]
    more: int


def to_do(items: list[Item]) -> ToDo | None:
    """The open assignments: exams, and then the others by deadline. None if nothing is assigned."""
    waiting = [each for each in items if each.has_started and each.is_open and not each.is_closed]
    waiting.sort(
        key=lambda each: (not each.is_exam, each.dates.due_at is None, each.dates.due_at or each.now)
    )
    return ToDo(waiting[:NEXT_SHOWN], len(waiting[NEXT_SHOWN:])) if items else None


def to_do_of(owner: str) -> ToDo | None:
    return to_do([item for member in memberships_of(owner) for item in items_of(member.classroom, member)])
