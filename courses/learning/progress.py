"""Record what a learner does in lessons. No other module writes these tables.

Steps are predict, break, watch, explain and check. `LessonProgress.step` is the first one that is not done:

- predict: a prediction is committed, or closed because the experiment or its result came first.
- break: the cluster was changed.
- watch: the task is passed, and the blocks before it are done.
- explain: the cards of the causal chain are in order, or their solution was shown, and every quiz is answered
  correctly. The blocks after the task are done.
- check: all of these.

A step that a lesson does not have counts as done, and has no mark.

Marks are independent of each other and never removed:

- predicted: committed before the first action, right or wrong.
- experiment checked: the step "watch" is done.
- explained: every quiz, and the cards in order, if the cluster's history gave a causal chain. Having seen the
  solution is not enough, but the learner can put the cards in order afterwards.
"""

import json
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import timedelta
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Greatest
from django.utils import timezone

from courses import notices
from courses.catalogue import shapes
from courses.catalogue.lesson import Block, Hint, Lesson
from courses.catalogue.questions import Choice, Question, Quiz
from courses.learning import activity, tries
from courses.learning.chain_cards import Card, first_mistake, solution
from courses.learning.lesson_rows import LessonRows, progress_in, rows_of
from courses.limits import HINT_WAIT_SECONDS, TOUR_STEP_SECONDS_MAX
from courses.models import (
    ChainAttempt,
    Learner,
    LessonProgress,
    Mark,
    MarkKind,
    Membership,
    Prediction,
    QuizAnswer,
    Step,
    TaskPass,
)
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import Position

# A lesson names a number for each misconception. A prediction matches that number if it differs by at most
# this fraction of the slider's range, because nobody sets a slider more exactly.
MISCONCEPTION_SCALE_SHARE = 0.05

TRIES_BEFORE_SOLUTION = 2  # wrong answers to a quiz or to the cards before the solution can be seen


class PredictionClosed(Exception):
    """The learner changed the cluster or saw the result before predicting."""


@dataclass(frozen=True, slots=True)
class Recorded:
    """A row, and whether this call changed it."""

    row: Prediction | QuizAnswer | TaskPass | ChainAttempt
    is_new: bool


SAME_LESSON = {"learner": OuterRef("learner"), "lesson": OuterRef("lesson")}
SAVED_RESULTS = Prepared(
    lambda owner, lesson, task: LessonProgress.objects.filter(learner=owner, lesson=lesson).values_list(
        Exists(TaskPass.objects.filter(**SAME_LESSON, task=task)),
        Exists(ChainAttempt.objects.filter(**SAME_LESSON)),
        "acted",
        "closed",
        Subquery(Prediction.objects.filter(**SAME_LESSON).values("measured")),
    )
)
CLASS_IDS = Prepared(lambda owner: Membership.objects.filter(learner=owner).values_list("classroom"))
HOLDS = Prepared(
    lambda owner, lesson: (
        Membership.objects.filter(
            learner=owner, classroom__lesson=lesson, classroom__held_before__isnull=False
        )
        .filter(Q(classroom__live_group="") | Q(group="") | Q(group=F("classroom__live_group")))
        .values_list("classroom__held_before")
    )
)


class Saved(NamedTuple):
    """Which results of a lesson's cluster are saved. `scored`: the kinds of questions that have a result.
    `has_acted`: `record_act` would change nothing."""

    is_passed: bool
    has_chain: bool
    has_acted: bool
    scored: frozenset[str]


def saved_results(*, owner: str, lesson: Lesson) -> Saved | None:
    """Return the saved results of a learner, or None if the learner has not opened the lesson."""
    task = lesson.task.name if lesson.task else ""
    for is_passed, has_chain, acted, closed, measured in SAVED_RESULTS.rows(
        owner=owner, lesson=lesson.number, task=task
    ):
        has_acted = bool(acted and (closed or measured is not None))
        return Saved(bool(is_passed), bool(has_chain), has_acted, frozenset(json.loads(measured or "{}")))
    return None


def get_or_create_learner(owner: str) -> Learner:
    """Return the learner with this ID. Call it in a transaction. Raises TooMany."""
    learner, is_new = Learner.objects.get_or_create(id=owner)
    if is_new:
        sandboxes.charge_network(owner, "learners")
    return learner


@transaction.atomic
def open_lesson(*, owner: str, lesson: Lesson) -> LessonProgress:
    """Record that this browser works on `lesson`. This creates its learner if necessary."""
    if opened := progress_in(owner, lesson):
        return opened
    progress, is_new = LessonProgress.objects.get_or_create(
        learner=get_or_create_learner(owner),
        lesson=lesson.number,
        defaults={
            "progressed_at": timezone.now(),
            "step": _facts(lesson).step,
            "scored_steps": lesson.scored_steps,
        },
    )
    if is_new:
        _notify_classes(owner)
    return progress


@transaction.atomic
def commit_prediction(
    *, owner: str, lesson: Lesson, choice: str = "", number: int | None = None, shape: str = ""
) -> Recorded:
    """Save the learner's prediction. Only the first one counts. Later answers are saved in `changed`.

    Raises PredictionClosed if the learner has already changed this lesson's cluster, in any way and before
    any restart, according to its tapes. A fault for the whole class closes it only with its result.
    """
    predict = lesson.predict
    assert predict is not None, f"lesson {lesson.number} asks for no prediction"
    progress = open_lesson(owner=owner, lesson=lesson)
    answers = {"choice": choice, "number": number, "shape": shape}
    earlier = Prediction.objects.filter(learner_id=progress.learner_id, lesson=lesson.number).first()
    if earlier is not None:
        return Recorded(earlier, _change_prediction(earlier, answers))
    if progress.closed or sandboxes.has_acted_in_lesson(owner, lesson.number):
        if not progress.closed:
            progress.closed = progress.acted = True
            _advance(progress, lesson)
        raise PredictionClosed
    prediction, is_new = Prediction.objects.get_or_create(
        learner_id=progress.learner_id,
        lesson=lesson.number,
        defaults={**answers, "misconception": find_misconception(predict.question, answers, {})},
    )
    if is_new:
        activity.add(learner_id=owner, lesson=lesson.number, kind="predict")
        _advance(progress, lesson)
    return Recorded(prediction, is_new)


def _change_prediction(prediction: Prediction, answers: Mapping[str, Any]) -> bool:
    """Save changed answers to the questions that have no result yet. Returns whether any was new."""
    changed = dict(prediction.changed)
    for kind, answer in answers.items():
        if answer in ("", None) or kind in prediction.measured:
            continue
        changed.pop(kind, None)
        if answer != getattr(prediction, kind):
            changed[kind] = answer
    is_new = changed != prediction.changed
    if is_new:
        prediction.changed = changed
        prediction.save(update_fields=["changed"])
    return is_new


@transaction.atomic
def score_prediction(*, owner: str, lesson: Lesson, measured: Mapping[str, Mapping[str, Any]]) -> bool:
    """Save the measured results of a prediction, by kind of question: {value, begun, at, message}. Existing
    results do not change. Returns whether there was a new one. A result closes a missing prediction.
    """
    predict = lesson.predict
    prediction = Prediction.objects.filter(learner_id=owner, lesson=lesson.number).first()
    if predict is None or prediction is None:
        if predict and measured:
            close_predictions(lesson=lesson, owners=[owner])
        return False
    question = predict.question
    kind = question.kind
    predicted = getattr(prediction, kind)
    if kind not in measured or kind in prediction.measured or predicted in ("", None):
        return False
    is_right, misconception = grade(question, predicted, measured[kind]["value"])
    tries.add_prediction(prediction, kind, Choice(str(predicted), is_right, misconception))
    prediction.measured[kind] = {**measured[kind], "is_right": is_right, "misconception": misconception}
    # A stored prediction can also have the result of a question that its lesson no longer asks.
    results = prediction.measured.values()
    prediction.is_right = all(result["is_right"] for result in results)
    prediction.misconception = next(filter(None, (result["misconception"] for result in results)), "")
    prediction.save()
    _notify_classes(prediction.learner_id)
    return True


def _select_unpredicted(lesson: Lesson, owners: Collection[str]) -> QuerySet[LessonProgress]:
    """The progress of those learners who could still predict."""
    opened = LessonProgress.objects.filter(learner__in=owners, lesson=lesson.number, closed=False)
    return opened.exclude(Exists(Prediction.objects.filter(**SAME_LESSON)))


def close_predictions(*, lesson: Lesson, owners: Collection[str]) -> None:
    """These learners have seen the result, so those who have not predicted no longer can."""
    _select_unpredicted(lesson, owners).update(closed=True, step=Greatest("step", Step.ACT.value))


def excuse_predictions(*, lesson: Lesson, owners: Collection[str]) -> None:
    """The class went on before these learners could predict, so a missing prediction costs them nothing."""
    _select_unpredicted(lesson, owners).update(prediction_excused=True)


@transaction.atomic
def record_act(*, owner: str, lesson: Lesson, by_learner: bool = True) -> LessonProgress:
    """Record that the cluster of this lesson was changed, by the learner or by a fault for the whole class.
    Only the learner's own first change closes a prediction that was not committed.
    """
    progress = open_lesson(owner=owner, lesson=lesson)
    if not (by_learner or progress.closed or progress.prediction_excused):
        progress.prediction_excused = True
        progress.save(update_fields=["prediction_excused"])
    if _record_act(progress, lesson, closes_prediction=by_learner):
        _advance(progress, lesson)
    return progress


@transaction.atomic
def undo_class_fault(*, owner: str, lesson: Lesson) -> None:
    """A fault for the whole class was undone, so it no longer counts as the experiment. The learner keeps
    everything else.
    """
    progress = open_lesson(owner=owner, lesson=lesson)
    has_acted = sandboxes.has_acted_in_lesson(owner, lesson.number)
    if progress.acted != has_acted:
        progress.acted = has_acted
        _advance(progress, lesson)


def _record_act(progress: LessonProgress, lesson: Lesson, *, closes_prediction: bool) -> bool:
    """Set `acted` and `closed`. Returns whether either changed. The command and the verdict that it causes
    may arrive in either order.
    """
    before = (progress.acted, progress.closed)
    of_lesson = {"learner_id": progress.learner_id, "lesson": lesson.number}
    progress.acted = True
    if closes_prediction and lesson.predict is not None and not progress.closed:
        progress.closed = not Prediction.objects.filter(**of_lesson).exists()
    return (progress.acted, progress.closed) != before


@transaction.atomic
def pass_task(
    *,
    owner: str,
    lesson: Lesson,
    task: str,
    sandbox: str = "",
    position: Position | None = None,
    cards: Sequence[Card] | None = None,
    with_class: bool = False,
) -> Recorded:
    """Record that the learner passed `task` in `sandbox`, and store the cards of the causal chain. Passing
    again changes nothing. `with_class`: it happened in a lecture, or with a fault for the whole class.
    """
    progress = open_lesson(owner=owner, lesson=lesson)
    of_lesson = {"learner_id": owner, "lesson": lesson.number}
    location = {"sandbox": sandbox, "with_class": with_class, **(asdict(position) if position else {})}
    passed, is_new = TaskPass.objects.get_or_create(**of_lesson, task=task, defaults=location)
    has_new_cards = False
    if cards is not None:
        defaults = {"cards": cards, "sandbox": sandbox}
        _, has_new_cards = ChainAttempt.objects.get_or_create(**of_lesson, defaults=defaults)
    if is_new or has_new_cards:
        _record_act(progress, lesson, closes_prediction=True)
        _advance(progress, lesson)
    return Recorded(passed, is_new)


@transaction.atomic
def save_block(*, owner: str, lesson: Lesson, block: Block, is_done: bool = True, **data: Any) -> None:
    """Add `data` to the state of a block. A block that is done stays done."""
    opened = open_lesson(owner=owner, lesson=lesson)
    progress = LessonProgress.objects.select_for_update().get(pk=opened.pk)
    earlier = progress.blocks.get(block.key, {})
    state = {**earlier, **data, "is_done": is_done or earlier.get("is_done", False)}
    if is_done and not earlier.get("is_done"):
        state["done_at"] = timezone.now().isoformat()
    if state != earlier:
        progress.blocks[block.key] = state
        progress.save(update_fields=["blocks"])
        _record_try(progress, lesson, is_progress=is_done or not earlier)


def block_data(owner: str, lesson: Lesson, block: Block) -> dict[str, Any]:
    """What `save_block` has saved."""
    progress = LessonProgress.objects.filter(learner_id=owner, lesson=lesson.number).first()
    return progress.blocks.get(block.key, {}) if progress else {}


@transaction.atomic
def save_tour_step(*, owner: str, lesson: Lesson, tour: Block, step: int) -> None:
    """Remember where the learner is in a tour. A tour has no socket, so its steps also measure the time."""
    progress, now = open_lesson(owner=owner, lesson=lesson), timezone.now()
    spent = min(round((now - progress.progressed_at).total_seconds()), TOUR_STEP_SECONDS_MAX)
    LessonProgress.objects.filter(pk=progress.pk).update(
        progressed_at=now, active_seconds=F("active_seconds") + max(spent, 0)
    )
    save_block(owner=owner, lesson=lesson, block=tour, is_done=False, step=step)


def _are_done(progress: LessonProgress, blocks: Sequence[Block]) -> bool:
    """A finished lesson stays finished if its author adds a block."""
    return progress.finished_at is not None or all(
        progress.blocks.get(block.key, {}).get("is_done") for block in blocks
    )


def is_held_before_explaining(owner: str, lesson: Lesson) -> bool:
    """Whether a class of this learner waits before the cards and the quizzes of this lesson."""
    return bool(HOLDS.rows(owner=owner, lesson=lesson.number))


def is_held_before_acting(owner: str, lesson: Lesson) -> bool:
    """Whether a class of this learner waits before the experiment, and the learner has not begun it."""
    if (Step.ACT,) not in HOLDS.rows(owner=owner, lesson=lesson.number):
        return False
    progress = progress_in(owner, lesson)
    return progress is None or not progress.acted


def add_active_seconds(*, owner: str, lesson: Lesson, seconds: int) -> None:
    """Add to the learner's time on the lesson page. No console shows it, so there is no notice."""
    LessonProgress.objects.filter(learner_id=owner, lesson=lesson.number).update(
        active_seconds=F("active_seconds") + seconds
    )


@transaction.atomic
def check_cards(*, owner: str, lesson: Lesson, question: int, order: Sequence[int]) -> Recorded | None:
    """Check the order in which the learner has put the cards. After a wrong one, the learner can try again.

    `question` is the id of the attempt that the page showed. Returns None if that attempt was replaced, or if
    `order` is not a permutation of the indexes of its cards.
    """
    attempt = ChainAttempt.objects.filter(pk=question, learner_id=owner, lesson=lesson.number).first()
    if attempt is None or sorted(order) != list(range(len(attempt.cards))):
        return None
    needed = len(solution(attempt.cards))
    if attempt.is_right or attempt.order[:needed] == list(order[:needed]):
        return Recorded(attempt, is_new=False)
    attempt.order, attempt.tries = list(order), attempt.tries + 1
    mistake = first_mistake(attempt.cards, order)
    attempt.is_right = mistake is None
    if attempt.is_right:
        attempt.finished_at = attempt.finished_at or timezone.now()
    attempt.save()
    progress = open_lesson(owner=owner, lesson=lesson)
    answer = Choice("" if mistake is None else attempt.cards[mistake]["message"], attempt.is_right)
    tries.add(owner, lesson.number, tries.CARDS, answer, since=progress.progressed_at)
    _record_try(progress, lesson, is_progress=attempt.is_right or attempt.tries == 1)
    return Recorded(attempt, is_new=True)


@transaction.atomic
def show_solution(*, owner: str, lesson: Lesson) -> bool:
    """Let the learner see the solution of the cards, after enough tries. Returns whether this is new."""
    attempt = ChainAttempt.objects.filter(learner_id=owner, lesson=lesson.number).first()
    if attempt is None or attempt.tries < TRIES_BEFORE_SOLUTION or attempt.is_right or attempt.is_shown:
        return False
    attempt.is_shown, attempt.finished_at = True, timezone.now()
    attempt.save()
    _advance(open_lesson(owner=owner, lesson=lesson), lesson)
    return True


@transaction.atomic
def record_viewed(*, owner: str, lesson: Lesson, of: str) -> bool:
    """Record that the learner looked at `of`, if an open hint asks for that. Returns whether this was new."""
    progress = LessonProgress.objects.filter(learner_id=owner, lesson=lesson.number).first()
    if progress is None or lesson.task is None:
        return False
    wanted = [hint.look for hint in lesson.task.hints[: progress.hints] if hint.look]
    seen = next(
        (target for target in wanted if fnmatchcase(of, target) and target not in progress.looked), None
    )
    if seen is None:
        return False
    progress.looked = [*progress.looked, seen]
    progress.save()
    return True


@transaction.atomic
def open_hint(*, owner: str, lesson: Lesson) -> bool:
    """Open the next hint if the learner looked at what the last one names, or waited long enough. Returns
    whether it opened.
    """
    progress = open_lesson(owner=owner, lesson=lesson)
    hints = lesson.task.hints if lesson.task else ()
    if progress.hints >= len(hints) or seconds_until_hint(progress, hints) > 0:
        return False
    progress.hints += 1
    progress.hint_opened_at = timezone.now()
    progress.save()
    return True


def seconds_until_hint(progress: LessonProgress | None, hints: tuple[Hint, ...]) -> int:
    """Seconds until the next hint opens by itself; 0 if it can be opened now."""
    if progress is None or progress.hints == 0 or progress.hint_opened_at is None:
        return 0
    last = hints[min(progress.hints, len(hints)) - 1]
    if not last.look or last.look in progress.looked:
        return 0
    opens_at = progress.hint_opened_at + timedelta(seconds=HINT_WAIT_SECONDS)
    return max(0, round((opens_at - timezone.now()).total_seconds()))


@transaction.atomic
def answer_quiz(*, owner: str, lesson: Lesson, quiz: Quiz, choice: int) -> Recorded:
    """Grade the choice with that index. After a wrong answer, the learner can try again."""
    progress = open_lesson(owner=owner, lesson=lesson)
    chosen = quiz.choices[choice]
    fields = {
        "choice": chosen.text,
        "is_right": chosen.is_right,
        "misconception": chosen.misconception,
        "answered_at": timezone.now(),
    }
    answer, is_new = QuizAnswer.objects.get_or_create(
        learner_id=progress.learner_id, lesson=lesson.number, quiz=quiz.name, defaults=fields
    )
    if not is_new and not answer.is_right:
        for name, value in fields.items():
            setattr(answer, name, value)
        answer.tries += 1
        answer.save()
        is_new = True
    if is_new:
        tries.add(owner, lesson.number, tries.quiz_key(quiz), chosen, since=progress.progressed_at)
        outcome = "right" if chosen.is_right else "wrong"
        activity.add(learner_id=owner, lesson=lesson.number, kind="answer", of=f"{quiz.name} {outcome}")
        _record_try(progress, lesson, is_progress=chosen.is_right or answer.tries == 1)
    return Recorded(answer, is_new)


def _record_try(progress: LessonProgress, lesson: Lesson, *, is_progress: bool) -> None:
    """Record an answer. Another wrong guess is not progress, so the console can show that the learner is
    stuck.
    """
    if is_progress:
        _advance(progress, lesson)
        return
    progress.need = activity.find_need(progress)
    progress.save(update_fields=["need"])
    _notify_classes(progress.learner_id)


def grade(question: Question, predicted: Any, value: Any) -> tuple[bool, str]:
    """Whether a prediction matches the measured value, and the misconception behind a wrong one, or ""."""
    if question.kind == "choice":
        chosen = next((offered for offered in question.choices if offered.text == predicted), None)
        if chosen is None:  # the lesson's text changed since then
            return False, ""
        return bool(chosen.is_right and value), chosen.misconception
    if question.kind == "shape":
        return predicted == value, "" if predicted == value else shapes.why_wrong(question.wrong, predicted)
    if _is_near(predicted, value, question.within_percent):
        return True, ""
    # A number that is far from all those that the lesson names is wrong, but shows no particular belief.
    tolerance = (question.largest - question.smallest) * MISCONCEPTION_SCALE_SHARE
    near = [
        (abs(predicted - number), misconception)
        for number, misconception in question.misconceptions
        if _is_near(predicted, number, question.within_percent) or abs(predicted - number) <= tolerance
    ]
    return False, min(near)[1] if near else ""


def find_misconception(
    question: Question, answers: Mapping[str, Any], measured: Mapping[str, Mapping[str, Any]]
) -> str:
    """Return the misconception behind a prediction, or "". Without a result, the lesson's answer counts.

    `answers` and `measured` are by kind of question, as in Prediction.
    """
    if question.kind in measured:
        return str(measured[question.kind].get("misconception", ""))
    answer = answers[question.kind]
    if question.kind == "shape" or answer in ("", None):
        return ""
    expected = question.nominal if question.kind == "number" else True
    return grade(question, answer, expected)[1]


def _is_near(number: float, other: float, percent: int) -> bool:
    return abs(number - other) * 100 <= percent * other


def catch_up(rows: LessonRows, lesson: Lesson) -> LessonRows:
    """Finish a lesson whose author has removed all that the learner had left to do. Returns the new rows."""
    progress = rows.progress
    if progress is None or (progress.finished_at and MarkKind.EXPLAINED in rows.marks):
        return rows
    facts = facts_of(rows, lesson)
    is_unsaved = progress.finished_at is None or facts.marks[MarkKind.EXPLAINED]
    if facts.step != Step.DONE or not is_unsaved:
        return rows
    with transaction.atomic():
        progress = LessonProgress.objects.select_for_update().get(pk=progress.pk)
        _advance(progress, lesson)
    return rows_of(progress, lesson)


def _advance(progress: LessonProgress, lesson: Lesson) -> None:
    """Record progress: give the earned marks, update the step, and notify the classes."""
    rows = rows_of(progress, lesson)
    facts = facts_of(rows, lesson)
    for kind, is_earned in facts.marks.items():
        if is_earned and kind not in rows.marks:
            Mark.objects.get_or_create(learner_id=progress.learner_id, lesson=lesson.number, kind=kind)
    progress.progressed_at = timezone.now()
    progress.step = facts.step
    if progress.step == Step.DONE and progress.finished_at is None:
        progress.finished_at = progress.progressed_at
    progress.need = activity.find_need(progress)
    progress.save()
    _notify_classes(progress.learner_id)


@dataclass(frozen=True, slots=True)
class Facts:
    """What is done in one lesson, by step and by mark. `is_passed`: the task is passed."""

    done: dict[Step, bool]
    marks: dict[MarkKind, bool]
    is_passed: bool

    @property
    def step(self) -> Step:
        """The first step that is not done."""
        return next((step for step, is_done in self.done.items() if not is_done), Step.DONE)


def facts_of(rows: LessonRows, lesson: Lesson) -> Facts:
    """Return what is done according to these rows."""
    progress, attempt = rows.progress, rows.attempt
    if progress is None:
        return _facts(lesson)
    passed = lesson.task is not None and lesson.task.name in rows.passes
    right = {quiz for quiz, answer in rows.answers.items() if answer.is_right}
    # With a cluster, the learner has to order the cards. Without JavaScript there are only quizzes.
    cards_are_pending = (
        lesson.explain is not None
        and not passed
        and (progress.acted or sandboxes.exists_for_lesson(progress.learner_id, lesson.number))
    )
    answered = all(quiz.name in right for quiz in lesson.quizzes)
    answered = answered and _are_done(progress, lesson.explain_blocks)
    explained = MarkKind.EXPLAINED in rows.marks or (
        answered
        and (attempt.is_right if attempt is not None else not cards_are_pending)
        and bool(lesson.quizzes or lesson.explain_blocks or attempt or passed)
    )
    return _facts(
        lesson,
        predicted=rows.prediction is not None,
        passed=passed,
        checked=(passed or lesson.task is None) and _are_done(progress, lesson.act_blocks),
        acted=progress.acted,
        closed=progress.closed,
        explained=explained,
        shown=answered and attempt is not None and attempt.is_shown,
        finished=progress.finished_at is not None,
    )


def _facts(
    lesson: Lesson,
    *,
    predicted: bool = False,
    passed: bool = False,
    checked: bool = False,
    acted: bool = False,
    closed: bool = False,
    explained: bool = False,
    shown: bool = False,
    finished: bool = False,
) -> Facts:
    """A step that the lesson does not have counts as done. A finished lesson stays so if it is edited."""
    done = {
        Step.PREDICT: predicted or closed or lesson.predict is None,
        Step.ACT: checked or acted or not lesson.has_act,
        Step.WATCH: checked or not lesson.has_act,
        Step.EXPLAIN: explained or shown or not lesson.has_questions,
    }
    done[Step.CHECK] = all(done.values())
    if finished:
        done = dict.fromkeys(done, True)
    marks = {MarkKind.PREDICTED: predicted, MarkKind.CHECKED: checked, MarkKind.EXPLAINED: explained}
    return Facts(
        done, {kind: is_earned and kind in lesson.marks for kind, is_earned in marks.items()}, passed
    )


def _notify_classes(owner: str) -> None:
    """Notify the consoles of the learner's classes after the transaction is committed."""
    classrooms = [classroom for (classroom,) in CLASS_IDS.rows(owner=owner)]
    if classrooms:
        transaction.on_commit(lambda: notices.refresh_consoles(classrooms))
