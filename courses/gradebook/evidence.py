"""The details behind one cell of the gradebook: the prediction and what was measured, where the task was
passed, the answers, and the time. It only describes rows and grades nothing.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from courses import formats
from courses.catalogue.lesson import Block, Lesson
from courses.catalogue.questions import Question
from courses.formats import in_seconds
from courses.gradebook.records import Key, Records
from courses.learning import incidents, reports
from courses.models import ExerciseAttempt, MarkKind, Prediction, TaskPass

INCIDENT, TIME, ATTEMPTS = "incident", "time", "attempts"


@dataclass(frozen=True, slots=True)
class Fact:
    """One sentence of evidence."""

    message: str


@dataclass(frozen=True, slots=True)
class Part:
    """One aspect of a cell. `is_earned` is None if it is not a mark."""

    kind: str
    title: str
    is_earned: bool | None
    earned_at: datetime | None
    facts: tuple[Fact, ...]

    @property
    def message(self) -> str:
        """The whole text, for a cell of a spreadsheet."""
        when = [f"{self.earned_text}."] if self.earned_at else []
        return " ".join([*when, *(fact.message for fact in self.facts)])

    @property
    def earned_text(self) -> str:
        return formats.format_time(self.earned_at) if self.earned_at else ""


def marks_of(owner: str, lesson: Lesson, records: Records) -> tuple[Part, ...]:
    """The three marks."""
    key = owner, lesson.number
    marks = records.marks.get(key, {})

    def mark(kind: MarkKind, facts: Iterator[Fact]) -> Part:
        is_earned = kind in marks if kind in lesson.marks else None
        return Part(kind.value, str(kind.label), is_earned, marks.get(kind), tuple(facts))

    return (
        mark(MarkKind.PREDICTED, _prediction_facts(key, lesson, records)),
        mark(MarkKind.CHECKED, _task_facts(key, lesson, records)),
        mark(MarkKind.EXPLAINED, _explanation_facts(key, lesson, records)),
    )


def parts_of(owner: str, lesson: Lesson, records: Records) -> tuple[Part, ...]:
    """All parts of a learner's cell, in the order of a lesson's steps."""
    key = owner, lesson.number
    return (
        *marks_of(owner, lesson, records),
        *(
            [Part(INCIDENT, _("incident"), None, None, tuple(_incident_facts(key, records)))]
            if lesson.incident
            else []
        ),
        Part(TIME, _("time"), None, None, tuple(_time_facts(key, records))),
        Part(ATTEMPTS, _("attempts"), None, None, tuple(_attempt_facts(key, records))),
    )


def parts_of_exercise(owner: str, slug: str) -> tuple[Part, ...]:
    """When the learner worked on an exercise, and with how many hints."""
    attempt = ExerciseAttempt.objects.filter(learner=owner, exercise=slug, exam=None).last()
    if attempt is None:
        return ()
    times = (
        (attempt.started_at, _("First opened %(when)s.")),
        (attempt.solution_seen_at, _("A solution was opened %(when)s.")),
        (attempt.solved_at, _("A variant was solved without its solution %(when)s.")),
    )
    facts = [Fact(text % {"when": formats.format_time(when)}) for when, text in times if when]
    facts.append(Fact(_("Hints opened in the latest variant: %(hints)d.") % {"hints": attempt.hints}))
    return (Part(ATTEMPTS, _("attempts"), None, None, tuple(facts)),)


def _prediction_facts(key: Key, lesson: Lesson, records: Records) -> Iterator[Fact]:
    prediction, progress = records.predictions.get(key), records.progress.get(key)
    if lesson.predict is None:
        yield Fact(_("This lesson does not ask for a prediction."))
    elif prediction is None and progress is not None and progress.closed:
        yield Fact(_("Closed: the experiment began, or its result was shown, before a prediction was made."))
    elif prediction is None:
        yield Fact(_("No prediction was submitted."))
    else:
        faulted_at = records.faulted.get(key)
        if faulted_at is not None and faulted_at < prediction.created_at:
            yield Fact(_("Submitted after a fault for the whole class, before the learner's first action."))
        else:
            yield Fact(_("Submitted before the first action."))
        yield from _answer_facts(lesson.predict.question, prediction)
    if prediction is None and progress is not None and progress.prediction_excused and lesson.predict:
        yield Fact(_("The class went on before the learner could predict, so this step is left out."))


def _answer_facts(question: Question, prediction: Prediction) -> Iterator[Fact]:
    score = reports.score_of(question, prediction)
    values = {"ask": question.ask, "yours": score.yours.removesuffix(".")}
    yield Fact(_("“%(ask)s” Predicted: %(yours)s.") % values)
    if score.later:
        later = {"later": score.later.removesuffix(".")}
        yield Fact(_("Changed on the way to: %(later)s. The first answer is compared.") % later)
    if score.true is None:
        yield Fact(_("The cluster's history has not answered it yet."))
        return
    if score.is_right:
        message = _("History: %(message)s. So it was right.")
    else:
        message = _("History: %(message)s. It was: %(true)s.")
    measured = {"message": score.message, "true": score.true.removesuffix(".")}
    yield Fact(message % measured)


def _block_facts(key: Key, blocks: tuple[Block, ...], records: Records) -> Iterator[Fact]:
    progress = records.progress.get(key)
    for block in blocks:
        state = progress.blocks.get(block.key, {}) if progress else {}
        message = _("“%(name)s” is done.") if state.get("is_done") else _("“%(name)s” is not done yet.")
        yield Fact(message % {"name": block.name or block.kind})
        if "best" in state:
            yield Fact(_("Best score: %(score)d.") % state["best"])
        if state.get("tries"):
            yield Fact(_("Tries: %(tries)d.") % state)


def _task_facts(key: Key, lesson: Lesson, records: Records) -> Iterator[Fact]:
    task_pass = records.passes.get(key)
    yield from _block_facts(key, lesson.act_blocks, records)
    if lesson.task is None:
        yield Fact(_("This lesson has no experiment."))
    elif task_pass is None:
        yield Fact(_("The task “%(task)s” has not been completed yet.") % {"task": lesson.task.name})
    elif task_pass.with_class and not task_pass.sandbox:
        message = _("The task “%(task)s” was completed in a lecture that the learner followed.")
        yield Fact(message % {"task": task_pass.task})
    else:
        message = _(
            "The task “%(task)s” was completed, according to the history of the learner's own cluster."
        )
        yield Fact(message % {"task": task_pass.task})
        if task_pass.with_class:
            yield Fact(_("It was done with the class: a fault for the whole class was part of it."))
        if task_pass.sandbox:
            yield _where_passed(task_pass.sandbox, task_pass)
            yield from _instructor_commands(task_pass.sandbox, task_pass, records)


def _instructor_commands(sandbox: str, row: TaskPass, records: Records) -> Iterator[Fact]:
    """Yield the instructors' commands that the cluster had received by then."""
    for act in records.helped.get(sandbox, []):
        if row.at is not None and act.attempt == row.attempt and act.at <= row.at:
            values = {"branch": act.branch, "at": in_seconds(act.at)}
            message = _(
                "An instructor had acted on this cluster: branch %(branch)s, at %(at)s of cluster time."
            )
            yield Fact(message % values)


def _where_passed(sandbox: str, row: TaskPass) -> Fact:
    """Where a task was passed."""
    if row.at is None:
        return Fact(_("Seen in sandbox %(sandbox)s.") % {"sandbox": sandbox[:8]})
    values = {"sandbox": sandbox[:8], "branch": row.branch, "at": in_seconds(row.at)}
    return Fact(_("Seen in sandbox %(sandbox)s, branch %(branch)s, at %(at)s of cluster time.") % values)


def _explanation_facts(key: Key, lesson: Lesson, records: Records) -> Iterator[Fact]:
    yield from _block_facts(key, lesson.explain_blocks, records)
    chain = records.chains.get(key)
    if chain is not None:
        if chain.is_right:
            yield Fact(_("The chain of causes was explained on try %(tries)d.") % {"tries": chain.tries})
        elif chain.tries:
            yield Fact(
                _("The chain of causes has not been explained; tries so far: %(tries)d.")
                % {"tries": chain.tries}
            )
        else:
            yield Fact(_("The chain of causes has not been explained yet."))
        if chain.is_shown:
            yield Fact(_("The right order was shown."))
    answers = {answer.quiz: answer for answer in records.answers.get(key, [])}
    for quiz in lesson.quizzes:
        answer = answers.get(quiz.name)
        if answer is None:
            yield Fact(_("“%(ask)s” Not answered yet.") % {"ask": quiz.ask})
            continue
        values = {"ask": quiz.ask, "choice": answer.choice.removesuffix("."), "tries": answer.tries}
        if answer.is_right:
            yield Fact(_("“%(ask)s” Answered correctly on try %(tries)d: %(choice)s.") % values)
        else:
            yield Fact(_("“%(ask)s” Answered wrongly, tries so far %(tries)d: %(choice)s.") % values)
    if not lesson.has_questions:
        yield Fact(_("This lesson has no questions."))


def _incident_facts(key: Key, records: Records) -> Iterator[Fact]:
    """How the learner handled the incident of the lesson."""
    task_pass = records.passes.get(key)
    report = incidents.report_of(task_pass, records.answers.get(key, ())) if task_pass else None
    if report is None or not report.marks:
        yield Fact(_("Not judged yet."))
        return
    for mark in report.marks:
        result = _("earned") if mark.is_earned else _("not earned")
        yield Fact(f"{mark.name}, {result}: {mark.message}")


def _time_facts(key: Key, records: Records) -> Iterator[Fact]:
    progress = records.progress.get(key)
    if progress is None:
        yield Fact(_("The lesson's page was not opened."))
        return
    values = {
        "span": formats.format_duration(progress.active_seconds),
        "opened": formats.format_time(progress.opened_at),
    }
    yield Fact(_("%(span)s active on the lesson's page; first opened %(opened)s.") % values)
    if progress.finished_at:
        yield Fact(_("Finished %(when)s.") % {"when": formats.format_time(progress.finished_at)})


def _attempt_facts(key: Key, records: Records) -> Iterator[Fact]:
    progress, attempts = records.progress.get(key), records.attempts.get(key, 0)
    if attempts > 1:
        values = {"count": attempts, "over": attempts - 1}
        yield Fact(_("The cluster was started %(count)d times, %(over)d of them by starting over.") % values)
    else:
        yield Fact(_("The cluster was started once.") if attempts else _("No cluster was started."))
    counts = {"tries": records.tries(key), "hints": progress.hints if progress else 0}
    yield Fact(_("Answers given: %(tries)d. Hints opened: %(hints)d.") % counts)
