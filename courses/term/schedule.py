"""The term as its pages show it: to instructors with the progress of the class, and to one learner."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Min
from django.db.models.functions import Coalesce
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from courses import catalogue, formats
from courses.catalogue import exercises
from courses.models import Assignment, Classroom, ExerciseAttempt, LessonProgress, Membership, Sitting, Week
from courses.models.term import Rules
from courses.term import assignments
from courses.term.dates import Dates, describe_delay, effective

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
    """An assignment, with the times at which the learners in question finished it."""

    assignment: Assignment
    dates: Dates
    finishes: list[datetime]
    now: datetime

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
        return week is None or (week.starts_at, week.due_at) != (self.dates.starts_at, self.dates.due_at)

    @property
    def own_late_rule(self) -> str:
        """Its rule for late work, unless its week says the same."""
        rule, week = describe_late_rule(self.assignment), self.assignment.week
        return "" if self.is_exam or (week and describe_late_rule(week) == rule) else rule

    @property
    def is_overdue(self) -> bool:
        return not self.finishes and self.dates.days_late(self.now) > 0

    @property
    def is_closed(self) -> bool:
        """Whether it is too late to earn points."""
        return self.is_overdue and (self.is_exam or not self.dates.share_at(self.now))

    @property
    def message(self) -> str:
        """The state for one learner, in words."""
        due, zone = self.dates.due_at, self.assignment.classroom.zone
        if self.finishes:
            late = "" if self.is_exam else describe_delay(due, self.finishes[0])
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
    def points(self) -> int:
        return sum(each.assignment.points for each in self.items)

    @property
    def home_minutes(self) -> int:
        return sum(each.minutes for each in self.items if not each.assignment.is_in_class)

    @property
    def done(self) -> int:
        return sum(len(each.finishes) for each in self.items)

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


def items_of(classroom: Classroom, member: Membership | None = None) -> list[Item]:
    """The assignments for one member, or for the whole class."""
    rows, now = assignments.of_class(classroom), timezone.now()
    if not rows:
        return []
    members = [member] if member else classroom.memberships.filter(is_rehearsal=False)
    finishes = _finishes(rows, [each.learner_id for each in members])
    extended = {each.assignment_id: each for each in member.extensions.all()} if member else {}
    return [
        Item(row, effective(row, extended.get(row.pk)), [*finishes[row.pk].values()], now) for row in rows
    ]


def _finishes(rows: list[Assignment], owners: list[str]) -> dict[int, dict[str, datetime]]:
    """When learners first finished assignments, by assignment and learner."""
    ids: dict[str, list[int]] = defaultdict(list)  # the assignments that a lesson or an exercise finishes
    for row in rows:
        ids[row.lesson or row.exercise].append(row.pk)
        successor = catalogue.current().find_successor(row.lesson)
        if successor and successor.number != row.lesson:
            ids[successor.number].append(row.pk)
    lessons = LessonProgress.objects.filter(learner__in=owners, lesson__in=ids)
    tasks = ExerciseAttempt.objects.filter(learner__in=owners, exercise__in=ids, exam=None)
    found: dict[int, dict[str, datetime]] = defaultdict(dict)
    for key, owner, when in (
        *lessons.values_list("lesson", "learner", "finished_at"),
        *tasks.values_list("exercise", "learner").annotate(when=Min(Coalesce("passed_at", "solved_at"))),
    ):
        for pk in ids[key] if when else ():
            found[pk][owner] = min(when, found[pk].get(owner, when))
    ended = Sitting.objects.filter(
        learner__in=owners, class_exam__assignment__in=rows, ends_at__lte=timezone.now()
    )
    for pk, owner, when in ended.order_by("-ends_at").values_list(
        "class_exam__assignment", "learner", "ends_at"
    ):
        found[pk][owner] = when
    return found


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
    waiting = [each for each in items if each.has_started and not each.finishes and not each.is_closed]
    waiting.sort(
        key=lambda each: (not each.is_exam, each.dates.due_at is None, each.dates.due_at or each.now)
    )
    return ToDo(waiting[:NEXT_SHOWN], len(waiting[NEXT_SHOWN:])) if items else None


def to_do_of(owner: str) -> ToDo | None:
    return to_do([item for member in memberships_of(owner) for item in items_of(member.classroom, member)])
