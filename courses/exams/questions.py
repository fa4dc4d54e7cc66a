"""Copies questions into the pool of an exam, and draws a learner's questions from it."""

import re
from collections import Counter
from collections.abc import Iterable
from hashlib import sha256
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue.explain_block import Explain
from courses.catalogue.lesson import Lesson, Part
from courses.catalogue.point import Point
from courses.catalogue.questions import Choice, Predict, Quiz
from courses.form_fields import printable_text
from courses.learning import points
from courses.learning.consumers import questions_of
from courses.limits import CHOICES_MAX, EXAM_QUESTIONS_MAX
from courses.models import ClassExam, ExamAnswer, ExamQuestion, Sitting
from k8sarch.sandbox import api as sandboxes

JOB_OWNER = "exams/proofs"
LINE_LENGTH_MAX = 500  # of an instructor's question, and of each answer


def copy_from_lesson(lesson: Lesson) -> list[ExamQuestion]:
    """Return unsaved copies of the questions that make sense without the lesson and its cluster."""
    copies = []
    for name, part in lesson.scored_parts.items():
        if question := _copy_part(lesson, part):
            question.lesson, question.name = lesson.number, name
            copies.append(question)
    return copies


def _copy_part(lesson: Lesson, part: Part) -> ExamQuestion | None:
    match part:
        case Quiz() if part in lesson.general_quizzes:
            return _build_choice(part.exam_ask or part.ask, part.choices, part.because)
        case Predict() if part.is_reviewable:
            return _copy_prediction(part)
        case Point() if part.exam_ask:
            return ExamQuestion(kind=ExamQuestion.SHAPE, ask=part.exam_ask, because=part.because)
        case Explain() if part.exam_ask:
            return ExamQuestion(kind=ExamQuestion.CHAIN, ask=part.exam_ask)
    return None


def _copy_prediction(predict: Predict) -> ExamQuestion | None:
    question = predict.question
    ask = predict.exam_ask or question.ask
    if question.kind == "choice":
        return _build_choice(ask, question.choices, predict.because)
    if question.kind == "shape":  # only the learner's own cluster knows the answer
        return None
    keys = {"kind", "ask", "right", "smallest", "largest", "unit", "within_percent"}
    content = {key: str(value) for key, value in question.model_dump(include=keys, by_alias=True).items()}
    return ExamQuestion(kind=ExamQuestion.NUMBER, ask=ask, because=predict.because, content=content)


def _build_choice(ask: str, choices: Iterable[Choice], because: str = "") -> ExamQuestion:
    content = {"choices": [{"text": choice.text, "is_right": choice.is_right} for choice in choices]}
    return ExamQuestion(kind=ExamQuestion.CHOICE, ask=ask, because=because, content=content)


def parse_own(text: str) -> list[ExamQuestion]:
    """Return an instructor's questions, unsaved. Raises ValidationError.

    Empty lines separate them. Each has its answers on the following lines, and a star before the right one.
    """
    paragraphs = re.split(r"\n\s*\n", text.strip()) if text.strip() else []
    if len(paragraphs) > EXAM_QUESTIONS_MAX:
        raise forms.ValidationError(_("Write at most %d questions.") % EXAM_QUESTIONS_MAX)
    questions_by_name = {}
    for number, paragraph in enumerate(paragraphs, start=1):
        try:
            question = _parse_own_question(paragraph)
        except forms.ValidationError as error:
            values = {"number": number, "reason": error.messages[0]}
            raise forms.ValidationError(_("Question %(number)d: %(reason)s") % values) from error
        question.name = sha256(format_own([question]).encode()).hexdigest()
        questions_by_name[question.name] = question
    return list(questions_by_name.values())


def _parse_own_question(paragraph: str) -> ExamQuestion:
    ask, *answers = lines = [line.strip() for line in paragraph.splitlines()]
    if any(len(line) > LINE_LENGTH_MAX for line in lines):
        raise forms.ValidationError(_("A line can have at most %d characters.") % LINE_LENGTH_MAX)
    choices = [Choice(printable_text(line.lstrip("* ")), is_right=line.startswith("*")) for line in answers]
    if not 2 <= len(choices) <= CHOICES_MAX or len({choice.text for choice in choices}) < len(choices):
        raise forms.ValidationError(_("Give two to %d different answers, one on each line.") % CHOICES_MAX)
    if sum(choice.is_right for choice in choices) != 1:
        raise forms.ValidationError(_("Put a star before exactly one answer."))
    return _build_choice(printable_text(ask), choices)


def format_own(questions: Iterable[ExamQuestion]) -> str:
    """Return the text from which `parse_own` makes these questions."""
    paragraphs = []
    for question in questions:
        answers = [
            f"* {choice['text']}" if choice["is_right"] else choice["text"]
            for choice in question.content["choices"]
        ]
        paragraphs.append("\n".join([question.ask, *answers]))
    return "\n\n".join(paragraphs)


def replace_pool(exam: ClassExam, questions: list[ExamQuestion]) -> None:
    """Make the unsaved `questions` the pool. Those that it already has stay as they were copied."""
    stored_ids = {
        (lesson, name): pk for lesson, name, pk in exam.question_pool.values_list("lesson", "name", "pk")
    }
    new_questions = []
    for question in questions:
        if stored_ids.pop((question.lesson, question.name), None) is None:
            question.exam = exam
            new_questions.append(question)
    exam.question_pool.filter(pk__in=stored_ids.values()).delete()
    ExamQuestion.objects.bulk_create(new_questions)


async def record(question: ExamQuestion, secret: str) -> None:
    """Play the lesson of a question that has no content yet. If that gives none, it leaves the pool.

    `secret` is that of its exam. Raises ServerBusy.
    """
    try:
        fields = await _play_lesson(question, secret)
    except sandboxes.JobFailed:
        fields = None
    unrecorded = ExamQuestion.objects.filter(pk=question.pk, content={})
    if fields:
        await unrecorded.aupdate(**fields)
    else:
        await unrecorded.adelete()


async def _play_lesson(question: ExamQuestion, secret: str) -> dict[str, Any] | None:
    lesson = catalogue.current().numbered(question.lesson)
    if lesson is None or lesson.task is None:
        return None
    spec = catalogue.current().clusters[lesson.cluster]
    solution = sandboxes.Solution(spec, questions_of(lesson), lesson.task.answer, lesson.files)
    part = lesson.scored_parts.get(question.name)
    if isinstance(part, Explain):
        # Pages name the cards by their indexes, so nobody may be able to compute those.
        seed = f"{secret}/{lesson.number}"
        cards = await sandboxes.jobs.run(sandboxes.record_cards, solution, seed, owner=JOB_OWNER)
        return {"content": {"cards": cards}} if cards else None
    if isinstance(part, Point):
        moment = (part.moment.fact, part.moment.where, part.right, part.scene, part.focus)
        recorded = await sandboxes.jobs.run(sandboxes.record_moment, solution, *moment, owner=JOB_OWNER)
        if recorded is None:
            return None
        located, picture = recorded
        if picks := points.build_question(lesson, part, located):
            return {"content": {"among": picks["among"], "right": picks["right"]}, "picture": picture}
    return None


def draw(exam: ClassExam, owner: str) -> list[ExamQuestion]:
    """The questions of a learner's next sitting, in their order. Nobody can compute this without the secret.

    The instructor's own are taken first, and what the learner had in an earlier sitting last. A lesson gets
    a second question only when all have one, because its questions can give each other away.
    """
    earlier = ExamAnswer.objects.filter(sitting__class_exam=exam, sitting__learner=owner)
    times_asked = Counter(earlier.values_list("question", flat=True))
    shuffled = sorted(
        exam.question_pool.defer("picture"),
        key=lambda question: (times_asked[question.pk], exam.sign(f"{owner}/question/{question.pk}")),
    )
    taken_by_lesson: Counter[str] = Counter()
    ranks = {}
    for question in shuffled:
        taken_by_lesson[question.lesson] += 1
        ranks[question] = (bool(question.lesson), times_asked[question.pk], taken_by_lesson[question.lesson])
    drawn = sorted(shuffled, key=ranks.__getitem__)[: exam.questions]
    return sorted(drawn, key=lambda question: exam.sign(f"{owner}/position/{question.pk}"))


def hand_out(exam: ClassExam, sitting: Sitting) -> None:
    """Draw the questions of a new sitting, and shuffle their choices and cards."""
    answers = []
    for number, question in enumerate(draw(exam, sitting.learner_id), start=1):
        options = question.content.get("choices") or question.content.get("cards") or ()
        prefix = f"{sitting.learner_id}/option/{question.pk}"
        ranked = sorted((exam.sign(f"{prefix}/{index}"), index) for index in range(len(options)))
        order = [index for _rank, index in ranked]
        answers.append(ExamAnswer(sitting=sitting, question=question, number=number, order=order))
    ExamAnswer.objects.bulk_create(answers)
