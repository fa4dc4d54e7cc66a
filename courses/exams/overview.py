"""What instructors see of an exam: who is writing, and how each learner, task and question did."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from statistics import fmean
from typing import NamedTuple
from zlib import crc32

from django.core.paginator import Page, Paginator
from django.utils import timezone

from courses.classroom.help import hands
from courses.exams import capacity, device_changes, results, sittings, submissions, variants
from courses.exams.device_changes import DeviceEntry
from courses.exams.entry import load_unlisted
from courses.exams.variants import PoolEntry
from courses.limits import EXAM_WRITERS_MAX
from courses.models import ClassExam, ExamAnswer, ExamQuestion, ExerciseAttempt, Membership, Sitting
from courses.practice.answers import describe_right
from courses.term.dates import Dates

# Learners on one page of an exam's results.
EXAM_ROWS_SHOWN = 50

ABSENT, WRITING, CHECKING, DONE = "absent", "writing", "checking", "done"


class Credit(NamedTuple):
    """What one task or question has earned, from 0 to 1. `has_failed`: it could not be checked."""

    title: str
    share: float
    has_failed: bool = False


class Average(NamedTuple):
    """The mean credit for a task or a question, and how many learners had it."""

    share: float
    learners: int


@dataclass(frozen=True, slots=True)
class Row:
    """A learner. `counting` is the sitting that counts, if it is judged. `Overview.page` adds its credits."""

    member: Membership
    dates: Dates
    sittings: list[Sitting]
    counting: Sitting | None
    tasks: list[Credit] = field(default_factory=list)
    answers: list[Credit] = field(default_factory=list)

    @property
    def last(self) -> Sitting | None:
        return self.sittings[-1] if self.sittings else None

    @property
    def state(self) -> str:
        if self.last is None:
            return ABSENT
        return WRITING if not self.last.is_over else CHECKING if self.last.share is None else DONE


class Overview:
    """The state of an exam in the whole class, and the results of one `group`, or with "" of all.

    The credits are loaded on first use, because an open page asks for the `digest` every few seconds.
    """

    writers_max = EXAM_WRITERS_MAX

    def __init__(self, exam: ClassExam, group: str = "", page_number: str | None = None) -> None:
        self.exam, self.page_number = exam, page_number
        self.pool = variants.load_pool(exam)
        self.questions = list(exam.question_pool.defer("picture"))
        all_rows = _load_rows(exam)
        self.rows = [row for row in all_rows if group in ("", row.member.group)]
        self.counts = Counter(row.state for row in all_rows)
        self.group_counts = Counter(row.state for row in self.rows)
        now = timezone.now()
        still_open = [row for row in all_rows if not row.dates.due_at or now < row.dates.due_at]
        self.unused = sum(len(row.sittings) < exam.attempts for row in still_open)
        unfinished = [row for row in all_rows if row.state == WRITING or len(row.sittings) < exam.attempts]
        self.excess_writers = capacity.count_excess_writers(exam, [row.dates for row in unfinished])
        self.waiting_group = sittings.find_waiting_group(exam)
        self.failed = submissions.failed_attempts(exam).count()
        self.is_ready = variants.is_ready(exam, self.pool)
        self.to_prepare = sum(entry.count for entry in self.pool) + len(self.questions)
        untried = sum(len(entry.untried) for entry in self.pool)
        self.prepared = self.to_prepare - untried - sum(not question.content for question in self.questions)
        self.unlisted = load_unlisted(exam)
        self.hands = list(hands.select_raised(exam.assignment.classroom))
        self.announcements = list(exam.announcements.filter(withdrawn_at=None).order_by("pk"))
        self._changed_uses = device_changes.select_changed(exam)

    @cached_property
    def digest(self) -> str:
        """Changes when the page has to be shown again."""
        exam = self.exam
        learners = [
            (row.member.pk, row.state, row.dates, row.last and (row.last.ends_at, row.last.share))
            for row in self.rows
        ]
        state = (
            exam.released_at,
            exam.proved_under,
            self.prepared,
            self.failed,
            self.unused,
            self.waiting_group,
            [[row.pk for row in rows] for rows in (*self.unlisted, self.hands, self.announcements)],
            self._changed_uses.count(),
        )
        return str(crc32(repr((state, self.counts, learners)).encode()))

    @cached_property
    def page(self) -> Page[Row]:
        page = Paginator(self.rows, EXAM_ROWS_SHOWN).get_page(self.page_number)
        rows = {row.counting.pk: row for row in page if row.counting}
        titles = {entry.exercise.slug: entry.exercise.title for entry in self.pool}
        for task in ExerciseAttempt.objects.filter(exam__in=rows).order_by("pk"):
            title = titles.get(task.exercise, task.exercise)
            credit = Credit(title, task.credit, has_failed="failure" in task.result)
            rows[task.exam_id or 0].tasks.append(credit)
        asks = {question.pk: question.ask for question in self.questions}
        answers = ExamAnswer.objects.filter(sitting__in=rows).order_by("number")
        for sitting_id, question_id, share in answers.values_list("sitting", "question", "credit"):
            rows[sitting_id].answers.append(Credit(asks[question_id], share or 0))
        return page

    @cached_property
    def changed_devices(self) -> list[tuple[Membership, list[DeviceEntry]]]:
        """Each sitting in which the device has changed, with its learner. The latest change comes first."""
        entries = device_changes.list_entries(self._changed_uses)
        changed = [
            (row.member, entries[sitting.pk])
            for row in self.rows
            for sitting in row.sittings
            if sitting.pk in entries
        ]
        return sorted(changed, key=lambda pair: pair[1][-1].use.pk, reverse=True)

    @cached_property
    def task_averages(self) -> list[tuple[PoolEntry, Average | None]]:
        credits = defaultdict(list)
        for task in ExerciseAttempt.objects.filter(exam__in=self._counting_ids).only("exercise", "result"):
            credits[task.exercise].append(task.credit)
        return [(entry, _average(credits[entry.exercise.slug])) for entry in self.pool]

    @cached_property
    def question_averages(self) -> list[tuple[ExamQuestion, list[str], Average | None]]:
        """Each question that is ready, with its right answer."""
        credits = defaultdict(list)
        answers = ExamAnswer.objects.filter(sitting__in=self._counting_ids)
        for question_id, credit in answers.values_list("question", "credit"):
            credits[question_id].append(credit or 0)
        return [
            (question, describe_right(question), _average(credits[question.pk]))
            for question in self.questions
            if question.content
        ]

    @property
    def _counting_ids(self) -> list[int]:
        return [row.counting.pk for row in self.rows if row.counting]


def _average(credits: Sequence[float]) -> Average | None:
    return Average(fmean(credits), len(credits)) if credits else None


def _load_rows(exam: ClassExam) -> list[Row]:
    sittings_by_learner = defaultdict(list)
    for sitting in exam.sittings.order_by("pk"):
        sittings_by_learner[sitting.learner_id].append(sitting)
    rows = []
    for member, dates in sittings.load_dates(exam.assignment).items():
        own = sittings_by_learner[member.learner_id]
        best = results.counting(own, exam.attempts) if own else None
        rows.append(Row(member, dates, own, best if best and best.share is not None else None))
    return sorted(rows, key=lambda row: row.member.display_name.casefold())
