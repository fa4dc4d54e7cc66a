"""Show how a learner handled an incident: four marks, and the learner's timeline beside that of the lesson's
answer.

The sandbox judges three marks from the history of the cluster. The fourth is for the first answer to the
question about the cause.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from typing import Any
from uuid import UUID

from django.utils.translation import gettext as _

from courses.catalogue.lesson import CAUSE_QUIZ, Lesson
from courses.models import QuizAnswer, TaskPass
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import IncidentReport, Job, Position

BAR, TICK = 1000, 6  # length of a timeline's bar, and of an instant on it


@dataclass(frozen=True, slots=True)
class JudgedMark:
    name: str
    is_earned: bool
    message: str


@dataclass(frozen=True, slots=True)
class Timeline:
    """What somebody did, as rows from `k8sarch.sandbox.checks.incidents.tell`. `longest` is the length in
    microseconds of the longest timeline on the page, so that all have the same scale.
    """

    name: str
    rows: list[dict[str, Any]]
    longest: int

    @property
    def bars(self) -> list[dict[str, Any]]:
        """Each row as a part of a bar that is BAR long: {kind, x, width}."""
        return [
            {
                "kind": row["kind"],
                "x": (BAR - TICK) * row["at"] // self.longest,
                "width": max(TICK, BAR * (row["until"] - row["at"]) // self.longest),
            }
            for row in self.rows
        ]


@dataclass(frozen=True, slots=True)
class Report:
    """How an incident was handled. It is empty until the server has compared the clusters."""

    marks: tuple[JudgedMark, ...] = ()
    timelines: tuple[Timeline, ...] = ()

    @property
    def repair(self) -> list[dict[str, Any]]:
        """What the learner changed."""
        return [row for row in self.timelines[0].rows if row["kind"] == "change"]


def find_solved_row(owner: str, lesson: Lesson) -> TaskPass | None:
    """Return the row that says where this learner solved the incident of a lesson, or None."""
    if lesson.incident is None:
        return None
    return TaskPass.objects.filter(learner_id=owner, lesson=lesson.number).exclude(at=None).first()


def report_of(row: TaskPass, answers: Iterable[QuizAnswer]) -> Report:
    """Make the report. `answers` are the learner's in this lesson."""
    if not row.judged:
        return Report()
    names = {"evidence": _("Evidence"), "harm": _("Harm"), "time": _("Time")}
    marks = [
        JudgedMark(names[mark["kind"]], mark["is_earned"], mark["message"]) for mark in row.judged["marks"]
    ]
    marks.append(cause_mark(next((answer for answer in answers if answer.quiz == CAUSE_QUIZ), None)))
    histories = (_("You"), row.judged["own"]), (_("The lesson's answer"), row.judged["answer"])
    longest = max((event["until"] for _name, rows in histories for event in rows), default=0) or 1
    return Report(tuple(marks), tuple(Timeline(name, rows, longest) for name, rows in histories))


def cause_mark(answer: QuizAnswer | None) -> JudgedMark:
    """The mark for naming the cause at the first try."""
    if answer is None:
        return JudgedMark(_("Cause"), False, _("You have not named the cause."))
    if answer.is_right and answer.tries == 1:
        return JudgedMark(_("Cause"), True, _("Your first answer was right."))
    return JudgedMark(_("Cause"), False, _("Your first answer was not the cause."))


def earned_marks(owner: str) -> dict[str, frozenset[str]]:
    """The names of the marks that the learner has earned in each judged incident, by lesson number."""
    answers = {row.lesson: [row] for row in QuizAnswer.objects.filter(learner_id=owner, quiz=CAUSE_QUIZ)}
    earned = {}
    for row in TaskPass.objects.filter(learner_id=owner).exclude(judged={}):
        report = report_of(row, answers.get(row.lesson, ()))
        earned[row.lesson] = frozenset(mark.name for mark in report.marks if mark.is_earned)
    return earned


async def judge(row: TaskPass, lesson: Lesson) -> Job[None]:
    """Start to judge an incident, or return the job that does so. Raises ServerBusy and RequestError."""
    assert lesson.task is not None and lesson.task.incident is not None and row.at is not None, "it is solved"
    return await sandboxes.judge_incident(
        sandbox=UUID(str(row.sandbox)),
        position=Position(row.attempt or 1, row.branch, row.at),
        owner=row.learner_id,
        incident=lesson.task.incident,
        answer=lesson.task.answer,
        files=lesson.files,
        save=partial(save, row),
    )


def save(row: TaskPass, result: IncidentReport) -> None:
    TaskPass.objects.filter(pk=row.pk).update(judged=result)
