"""Read what pages and consoles show about learners, as plain values.

Instructors only see learners of their own classes.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import compress
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue import shapes
from courses.catalogue.lesson import CAUSE_QUIZ, Block, Hint, Lesson
from courses.catalogue.questions import Question, Quiz
from courses.formats import tenths
from courses.learning import incidents, needs
from courses.learning.chain_cards import Card, first_mistake, solution
from courses.learning.incidents import Report
from courses.learning.lesson_rows import progress_in, rows_of
from courses.learning.progress import (
    TRIES_BEFORE_SOLUTION,
    catch_up,
    facts_of,
    find_misconception,
    seconds_until_hint,
)
from courses.learning.tries import quiz_key
from courses.models import (
    Classroom,
    Hand,
    Lecture,
    LessonProgress,
    Mark,
    MarkKind,
    Membership,
    Prediction,
    QuizAnswer,
    Sitting,
    Step,
)
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import SandboxRecord

STRIP_STEPS = (Step.PREDICT, Step.ACT, Step.WATCH, Step.EXPLAIN, Step.CHECK)
FOLLOWED_LECTURE = Prepared(
    lambda owner, lesson: Lecture.objects.filter(
        attendances__membership__learner=owner, lesson=lesson, ended_at=None
    )
)


@dataclass(frozen=True, slots=True)
class QuizState:
    """A quiz with the learner's latest answer. `chosen` is None before the first."""

    quiz: Quiz
    chosen: int | None
    is_right: bool
    misconception: str
    tries: int = 0

    @property
    def reply(self) -> str:
        """Why the chosen answer is wrong, or "". The correction of a misconception would give the right
        answer away, so it stands in for a missing reply only after the last try."""
        if self.chosen is None or self.is_right:
            return ""
        correction = catalogue.current().corrections.get(self.misconception, "") if self.is_shown else ""
        return self.quiz.choices[self.chosen].reply or correction

    @property
    def is_found(self) -> bool:
        """Whether the learner gave the right answer before it was shown."""
        return self.is_right and self.tries <= TRIES_BEFORE_SOLUTION

    @property
    def is_shown(self) -> bool:
        """Whether the learner has used all tries, and sees the right answer."""
        return not self.is_right and self.tries >= TRIES_BEFORE_SOLUTION


@dataclass(frozen=True, slots=True)
class BlockState:
    """A block with what is saved about it. The page posts to `url` when it is done."""

    block: Block
    data: Mapping[str, Any]
    url: str

    @property
    def is_done(self) -> bool:
        return bool(self.data.get("is_done"))


@dataclass(frozen=True, slots=True)
class Score:
    """One question of the prediction with its measured result.

    `yours` and `true` are texts; `true` is None until it is measured. `later` is the answer to which the
    learner changed it on the way, or "". Only the first one is scored. `last` is the last answer itself.
    `shown_at` is the cluster time that decided it (microseconds). `reply` says why the first answer is
    wrong, or is "".
    """

    question: Question
    yours: str
    later: str
    last: str | int
    true: str | None
    message: str
    is_right: bool | None
    misconception: str
    shown_at: int
    reply: str


@dataclass(frozen=True, slots=True)
class ChainState:
    """The cards of a causal chain, as the learner has put them. `may_see`: the learner may ask for the
    solution. `mistake`: the index of the card that the last check named.
    """

    id: int
    cards: list[Card]
    order: list[int]
    tries: int
    is_right: bool
    is_shown: bool

    @property
    def solution(self) -> list[Card]:
        return solution(self.cards)

    @property
    def effect_at(self) -> int:
        """The instant of what is to be explained."""
        return int(self.solution[-1]["moment"]["at"])

    @property
    def is_open(self) -> bool:
        """Whether the learner has neither found nor seen the solution."""
        return not self.is_right and not self.is_shown

    @property
    def may_see(self) -> bool:
        return self.is_open and self.tries >= TRIES_BEFORE_SOLUTION

    @property
    def mistake(self) -> int | None:
        return first_mistake(self.cards, self.order) if self.order else None

    @property
    def reason(self) -> list[Any]:
        """Why that card is a mistake, as texts and moments."""
        assert self.mistake is not None, "there is a mistake to explain"
        card = self.cards[self.mistake]
        before, after = _("This happened at {moment}, but one of its causes must come first.").split(
            "{moment}"
        )
        return card.get("because") or [before, card["moment"], after]

    @property
    def placed(self) -> list[tuple[int, Card]]:
        """All cards with their indexes, as the learner has put them at the last check."""
        return [(index, self.cards[index]) for index in self.order or range(len(self.cards))]

    @property
    def answer(self) -> list[tuple[int, Card]]:
        return self.placed[: len(self.solution)]

    @property
    def rest(self) -> list[tuple[int, Card]]:
        """The cards that are not used."""
        return self.placed[len(self.solution) :]


@dataclass(frozen=True, slots=True)
class HintState:
    """The open hints, and how the next one opens: now (`wait` is 0), after viewing `look`, or in `wait`
    seconds.
    """

    open: tuple[Hint, ...]
    count: int
    look: str
    wait: int

    @property
    def next_number(self) -> int:
        """The number of the next hint, counted from 1; 0 if all are open."""
        return len(self.open) + 1 if len(self.open) < self.count else 0


@dataclass(frozen=True, slots=True)
class StripState:
    """The task strip of one learner in one lesson. `step` is the first step that is not done. `is_new`: the
    learner has not worked on the lesson. `withheld`: see `find_withheld`.
    """

    is_new: bool
    step: Step
    prediction: Prediction | None
    score: Score | None
    is_closed: bool
    quizzes: tuple[QuizState, ...]
    withheld: frozenset[str]
    chain: ChainState | None
    hints: HintState
    is_passed: bool
    passed_at: int | None  # cluster time in microseconds
    marks: frozenset[str]
    incident: Report | None  # of a solved incident
    act_blocks: tuple[BlockState, ...]
    explain_blocks: tuple[BlockState, ...]

    @property
    def is_begun(self) -> bool:
        """Whether the learner has done something in the lesson."""
        return bool(self.marks or self.is_closed or self.step == Step.WATCH)

    @property
    def cause(self) -> QuizState | None:
        """The question about the cause of an incident, once it is repaired."""
        return next(
            (state for state in self.quizzes if self.is_passed and state.quiz.name == CAUSE_QUIZ), None
        )

    @property
    def knows_cause(self) -> bool:
        return self.is_passed and (self.cause is None or self.cause.is_right)

    @property
    def has_outcome(self) -> bool:
        """Whether there is a result to show for the prediction, or for a closed one."""
        return self.is_passed and self.is_closed or (self.score is not None and self.score.true is not None)

    @property
    def result(self) -> dict[str, Any] | None:
        """What the line of the result shows about the prediction, once its answer is known: {begun, at,
        until (microseconds), after and later (the predicted seconds, and those to which they were changed,
        or None)}. A number is known at the instant `at`, another answer when the task is done. After a
        command later than `until`, the line is out of date.
        """
        score = self.score
        if self.prediction is None or score is None or score.true is None:
            return None
        is_time = score.question.kind == "number" and score.question.unit == "s"
        if not is_time and not self.is_passed:
            return None
        measured = self.prediction.measured[score.question.kind]
        return {
            "begun": measured["begun"],
            "at": measured["at"],
            "until": max(measured["at"], self.passed_at or 0),
            "after": self.prediction.number if is_time else None,
            "later": self.prediction.changed.get("number") if is_time else None,
        }

    @property
    def is_changeable(self) -> bool:
        """Whether the prediction may still be changed, because nothing has decided it yet."""
        if self.is_passed or self.score is None or self.score.true is not None:
            return False
        return self.score.question.kind == "choice" or bool(self.score.question.yet)

    @property
    def drawn(self) -> dict[str, Any] | None:
        """The prediction as the timeline draws it: {after (seconds), later (the number to which it was
        changed, or None), unit, begun (microseconds, None before it is measured), shape}.
        """
        if self.prediction is None:
            return None
        number = self.score if self.score and self.score.question.kind == "number" else None
        measured = self.prediction.measured.get("number", {})
        return {
            "after": self.prediction.number,
            "later": self.prediction.changed.get("number"),
            "unit": number.question.unit if number else "",
            "begun": measured.get("begun"),
            "shape": self.prediction.shape,
        }


@dataclass(frozen=True, slots=True)
class RaisedHand:
    """A raised hand. `of` is the thing in the learner's cluster that it is about, or ""."""

    of: str
    message: str
    raised_at: datetime


@dataclass(frozen=True, slots=True)
class LearnerRow:
    """One learner of a class. `lesson` is the latest one; `progressed_at` is None before the first. `need`
    says what help the latest actions suggest. `misconceptions` are tags, the most telling first. The row of
    somebody who `is_writing` an exam of the class has no lesson.

    `nickname` is the real name if the roster has one, so rows are not for the projector.
    """

    membership_id: int
    learner_id: str
    nickname: str
    lesson: Lesson | None
    step: Step | None
    progressed_at: datetime | None
    misconceptions: tuple[str, ...]
    prediction: str
    hand: RaisedHand | None = None
    need: str = ""
    is_writing: bool = False

    @property
    def is_done(self) -> bool:
        return self.step == Step.DONE

    @property
    def misconception(self) -> str:
        """The one that a tile has room for, or ""."""
        return next(iter(self.misconceptions), "")


@dataclass(frozen=True, slots=True)
class Aggregates:
    """A class without names. `misconceptions` and `predictions` are (text, count), the most frequent
    first.
    """

    learners: int
    at_step: tuple[tuple[Step, int], ...]
    finished: int
    lesson: Lesson | None
    predictions: tuple[tuple[str, int], ...]
    misconceptions: tuple[tuple[str, int], ...]


@dataclass(frozen=True, slots=True)
class _LatestLesson:
    """The latest lesson of a learner."""

    number: str
    step: int
    progressed_at: datetime
    need: dict[str, Any]


@dataclass(slots=True)
class _Answers:
    """Answers of learners in their latest lesson: the misconception of the last wrong answer, and the
    prediction as (misconceptions, first answer in words).
    """

    answers: dict[str, str] = field(default_factory=dict)
    predictions: dict[str, tuple[tuple[str, ...], str]] = field(default_factory=dict)


# For learners


def memberships_of(owner: str) -> list[Membership]:
    return list(
        Membership.objects.filter(learner_id=owner).select_related("classroom").order_by("-joined_at")
    )


def steps_of(owner: str) -> dict[str, Step]:
    """The step of this browser's learner in each lesson, by number, the latest lesson first."""
    rows = LessonProgress.objects.filter(learner_id=owner).order_by("-progressed_at")
    return {lesson: Step(step) for lesson, step in rows.values_list("lesson", "step")}


def first_unfinished(lessons: Sequence[Lesson], steps: Mapping[str, Step], known: Set[str]) -> Lesson | None:
    """The first lesson that is neither finished nor in `known`, or None."""
    return next(
        (
            lesson
            for lesson in lessons
            if steps.get(lesson.number) != Step.DONE and lesson.number not in known
        ),
        None,
    )


def lesson_to_continue(
    course: catalogue.Course, path: str, steps: Mapping[str, Step], known: Set[str]
) -> Lesson | None:
    """The lesson that the learner left half done most recently. Otherwise the first unfinished one of the
    path with that slug, or else of the course, or None."""
    lessons = {lesson.number: lesson for lesson in course.lessons}
    latest = [
        lessons[number]
        for number, step in steps.items()
        if number in lessons and step > steps_in(lessons[number])[0]
    ]
    return first_unfinished((*latest[:1], *course.lessons_on(path), *course.lessons), steps, known)


def next_unfinished(
    lessons: Sequence[Lesson], steps: Mapping[str, Step], known: Set[str], lesson: Lesson
) -> Lesson | None:
    """Return the next lesson that is neither finished nor in `known`. After the last lesson, start again with
    the first. Returns None if there is none."""
    later = lessons[lessons.index(lesson) + 1 :] if lesson in lessons else ()
    return first_unfinished(later, steps, known) or first_unfinished(lessons, steps, known)


def marks_of(owner: str) -> dict[str, frozenset[str]]:
    """The learner's marks, by lesson number."""
    marks: dict[str, set[str]] = {}
    for lesson, kind in Mark.objects.filter(learner_id=owner).values_list("lesson", "kind"):
        marks.setdefault(lesson, set()).add(kind)
    return {lesson: frozenset(kinds) for lesson, kinds in marks.items()}


def find_withheld(owner: str, lesson: Lesson) -> frozenset[str]:
    """The names of the quizzes that wait for their reveal in a lecture that the learner follows. Those that
    the learner had answered before it are left out."""
    lecture = FOLLOWED_LECTURE.first(owner=owner, lesson=lesson.number) if lesson.quizzes else None
    if lecture is None:
        return frozenset()
    earlier = QuizAnswer.objects.filter(
        learner=owner, lesson=lesson.number, answered_at__lt=lecture.started_at
    )
    unrevealed = frozenset(quiz.name for quiz in lesson.quizzes if quiz_key(quiz) not in lecture.revealed)
    return unrevealed.difference(earlier.values_list("quiz", flat=True))


def strip_of(owner: str, lesson: Lesson) -> StripState:
    """The strip of this browser's learner in a lesson."""
    progress = progress_in(owner, lesson)
    is_begun = progress is not None
    rows = catch_up(rows_of(progress, lesson), lesson)
    prediction, answers, attempt = rows.prediction, rows.answers, rows.attempt
    facts = facts_of(rows, lesson)
    solved = incidents.find_solved_row(owner, lesson) if is_begun else None
    withheld = find_withheld(owner, lesson) if is_begun else frozenset()
    step, marks = facts.step, rows.marks & set(lesson.marks)
    if withheld & answers.keys():  # a finished lesson would tell that the answer was right
        step, marks = min(step, Step.EXPLAIN), marks - {MarkKind.EXPLAINED}
    return StripState(
        is_new=not is_begun,
        step=step,
        withheld=withheld,
        prediction=prediction,
        score=_find_score(lesson, prediction),
        is_closed=progress is not None and progress.closed and lesson.predict is not None,
        quizzes=tuple(_quiz_state(quiz, answers.get(quiz.name)) for quiz in lesson.quizzes),
        chain=ChainState(
            attempt.pk, attempt.cards, attempt.order, attempt.tries, attempt.is_right, attempt.is_shown
        )
        if attempt
        else None,
        hints=_hint_state(progress, lesson),
        is_passed=facts.is_passed,
        passed_at=rows.passes[lesson.task.name].at if lesson.task and facts.is_passed else None,
        marks=marks,
        incident=incidents.report_of(solved, answers.values()) if solved else None,
        act_blocks=tuple(_block_state(progress, lesson, block) for block in lesson.act_blocks),
        explain_blocks=tuple(_block_state(progress, lesson, block) for block in lesson.explain_blocks),
    )


def _block_state(progress: LessonProgress | None, lesson: Lesson, block: Block) -> BlockState:
    url = reverse("courses:block", args=[lesson.module_slug, lesson.slug, block.key])
    return BlockState(block, progress.blocks.get(block.key, {}) if progress else {}, url)


def steps_in(lesson: Lesson) -> tuple[Step, ...]:
    """The steps that a lesson has."""
    return tuple(
        compress(STRIP_STEPS, (lesson.predict, lesson.has_act, lesson.predict, lesson.has_questions, True))
    )


def _find_score(lesson: Lesson, prediction: Prediction | None) -> Score | None:
    """Return the score of the lesson's prediction, or None if the learner has not answered its question."""
    if lesson.predict is None or prediction is None:
        return None
    question = lesson.predict.question
    if getattr(prediction, question.kind) in ("", None):
        return None
    return score_of(question, prediction)


def score_of(question: Question, prediction: Prediction) -> Score:
    result = prediction.measured.get(question.kind, {})
    answer, later = getattr(prediction, question.kind), prediction.changed.get(question.kind)
    misconception = result.get("misconception", "")
    true_answer = None
    if result and question.kind == "number":
        true_answer = f"{tenths(result['value'])} {question.unit}".strip()
    elif result and question.kind == "shape":
        true_answer = shapes.name_of(result["value"])
    elif result:
        true_answer = next((choice.text for choice in question.choices if choice.is_right), "")
    return Score(
        question=question,
        yours=describe_prediction(question, answer),
        later=describe_prediction(question, later) if later is not None else "",
        last=answer if later is None else later,
        true=true_answer,
        message=result.get("message", ""),
        is_right=result.get("is_right"),
        misconception=misconception,
        shown_at=result.get("at", 0),
        reply=question.find_reply(answer, misconception)
        or catalogue.current().corrections.get(misconception, ""),
    )


def describe_prediction(question: Question, answer: Any) -> str:
    """A prediction in words."""
    if question.kind == "number":
        return f"{answer} {question.unit}".strip()
    return shapes.name_of(answer) if question.kind == "shape" else answer


def _hint_state(progress: LessonProgress | None, lesson: Lesson) -> HintState:
    hints = lesson.task.hints if lesson.task else ()
    opened = hints[: progress.hints] if progress else ()
    wait = seconds_until_hint(progress, hints)
    return HintState(opened, len(hints), opened[-1].look if opened else "", wait)


def _quiz_state(quiz: Quiz, answer: QuizAnswer | None) -> QuizState:
    chosen = None
    if answer is not None:  # a right answer stays right if its text has changed
        matches = [
            choice.is_right if answer.is_right else choice.text == answer.choice for choice in quiz.choices
        ]
        chosen = matches.index(True) if any(matches) else None
    if answer is None or chosen is None:
        return QuizState(quiz, chosen=None, is_right=False, misconception="")
    return QuizState(quiz, chosen, answer.is_right, answer.misconception, answer.tries)


# For instructors


def lesson_url_of(record: SandboxRecord) -> str:
    """The URL of the lesson to which a sandbox belongs, or "". Its socket has the same URL under /ws."""
    lesson = catalogue.current().numbered(record.lesson) if record.kind == SandboxRecord.LESSON else None
    return lesson.url if lesson else ""


def select_running_sittings(classroom: Classroom) -> QuerySet[Sitting]:
    return Sitting.objects.filter(class_exam__assignment__classroom=classroom, ends_at__gt=timezone.now())


def class_rows(classroom: Classroom, learner_ids: Sequence[str]) -> list[LearnerRow]:
    """One row for each of these learners: those without progress for longest first, finished ones last."""
    attendees = classroom.attendees.filter(learner__in=learner_ids)
    writers = set(select_running_sittings(classroom).values_list("learner", flat=True))
    latest = _load_latest(attendees.exclude(learner__in=writers))
    answers = _load_answers(latest)
    hands = _load_hands(classroom)
    members = attendees.values_list("pk", "learner_id", "name", "nickname")
    rows = [
        _build_row(
            membership_id, owner, name or nickname, latest.get(owner), answers, hands.get(membership_id)
        )
        for membership_id, owner, name, nickname in members
    ]
    rows = [replace(row, is_writing=True) if row.learner_id in writers else row for row in rows]
    return sorted(rows, key=_by_need)


def _load_latest(members: QuerySet[Membership]) -> dict[str, _LatestLesson]:
    """The latest lesson of each learner."""
    own_progress = LessonProgress.objects.filter(learner=OuterRef("learner")).order_by(
        "-progressed_at", "-pk"
    )
    last = members.values(last=Subquery(own_progress.values("pk")[:1]))
    rows = LessonProgress.objects.filter(pk__in=last)
    values = rows.values_list("learner_id", "lesson", "step", "progressed_at", "need")
    return {learner_id: _LatestLesson(*fields) for learner_id, *fields in values}


def _load_hands(classroom: Classroom) -> dict[int, RaisedHand]:
    """The raised hands, by membership."""
    raised = Hand.objects.filter(membership__classroom=classroom, lowered_at=None)
    return {hand.membership_id: RaisedHand(hand.of, hand.message, hand.raised_at) for hand in raised}


def _load_answers(latest: dict[str, _LatestLesson]) -> _Answers:
    result = _Answers()
    numbers = {lesson.number for lesson in latest.values()}
    filters = {"learner__in": list(latest), "lesson__in": numbers}
    answers = QuizAnswer.objects.filter(**filters, is_right=False).order_by("answered_at")
    for owner, number, misconception in answers.values_list("learner_id", "lesson", "misconception"):
        if owner in latest and latest[owner].number == number:
            result.answers[owner] = misconception
    predictions = Prediction.objects.filter(**filters)
    values = predictions.values_list("learner_id", "lesson", "measured", "choice", "number", "shape")
    lessons = {number: catalogue.current().numbered(number) for number in numbers}
    predicts = {number: lesson.predict for number, lesson in lessons.items() if lesson}
    for owner, number, measured, choice, predicted_number, shape in values:
        predict = predicts.get(number)
        if predict and owner in latest and latest[owner].number == number:
            answers_by_kind: dict[str, Any] = {"choice": choice, "number": predicted_number, "shape": shape}
            question = predict.question
            text = describe_prediction(question, answers_by_kind[question.kind])
            misconception = find_misconception(question, answers_by_kind, measured)
            result.predictions[owner] = ((misconception,) if misconception else (), text)
    return result


def _build_row(
    membership_id: int,
    owner: str,
    nickname: str,
    latest: _LatestLesson | None,
    answers: _Answers,
    hand: RaisedHand | None,
) -> LearnerRow:
    predicted, prediction = answers.predictions.get(owner, ((), ""))
    answered = answers.answers.get(owner, "")
    # After the result, a prediction no longer says what the learner believes.
    misconceptions = (answered,) if answered else predicted if latest and latest.step <= Step.WATCH else ()
    lesson = catalogue.current().numbered(latest.number) if latest else None
    return LearnerRow(
        membership_id=membership_id,
        learner_id=owner,
        nickname=nickname,
        lesson=lesson,
        step=Step(latest.step).shown if latest and lesson else None,
        progressed_at=latest.progressed_at if latest and lesson else None,
        misconceptions=misconceptions,
        prediction=prediction,
        hand=hand,
        need=needs.describe_need(latest.need, sandboxes.describe_command) if latest and lesson else "",
    )


def _by_need(row: LearnerRow) -> tuple[int, float, str]:
    if row.progressed_at is None:
        return (1, 0.0, row.nickname.casefold())
    return (2 if row.is_done else 0, row.progressed_at.timestamp(), row.nickname.casefold())


def aggregates(rows: list[LearnerRow]) -> Aggregates:
    """Summarise the rows without names, for the lesson that most learners are in."""
    lessons = Counter(row.lesson for row in rows if row.lesson)
    lesson = max(lessons, key=lambda lesson: (lessons[lesson], lesson.number)) if lessons else None
    lesson_rows = [row for row in rows if row.lesson is lesson and lesson is not None]
    steps = Counter(row.step for row in lesson_rows)
    return Aggregates(
        learners=len(rows),
        at_step=tuple(
            (step, steps[step])
            for step in (steps_in(lesson) if lesson else STRIP_STEPS)
            if step.shown == step
        ),
        finished=steps[Step.DONE],
        lesson=lesson,
        predictions=_most_common(row.prediction for row in lesson_rows),
        misconceptions=_most_common(tag for row in lesson_rows for tag in row.misconceptions),
    )


def _most_common(values: Iterable[str]) -> tuple[tuple[str, int], ...]:
    counted = Counter(value for value in values if value)
    return tuple(sorted(counted.items(), key=lambda pair: (-pair[1], pair[0])))
