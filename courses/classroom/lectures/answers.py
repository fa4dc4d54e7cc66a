"""A follower's own answers to the prediction and the quizzes of a lecture."""

from dataclasses import dataclass

from django.http import QueryDict
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Question, Quiz
from courses.classroom.controls import clean
from courses.classroom.lectures import slides
from courses.errors import Refused
from courses.learning import progress, reports
from courses.learning.forms import AnswerForm, PredictionForm
from courses.learning.tries import quiz_key
from courses.models import Lecture, Prediction, QuizAnswer


@dataclass(frozen=True, slots=True)
class Given:
    """An answer in words. Until it is revealed, `is_right` is None and there is no `reply`."""

    text: str
    is_right: bool | None = None
    reply: str = ""


@dataclass(frozen=True, slots=True)
class OwnAnswer:
    """The question with that `key`: a `quiz`, or else the prediction. `given` is empty without an answer."""

    key: str
    quiz: Quiz | None
    given: list[Given]
    is_open: bool


def list_own(lecture: Lecture, lesson: Lesson, owner: str) -> list[OwnAnswer]:
    answers = []
    if lesson.predict:
        row = Prediction.objects.filter(learner=owner, lesson=lesson.number).first()
        given = [_judge_prediction(lecture, lesson.predict.question, row)] if row else []
        answers.append(OwnAnswer(slides.PREDICTION, None, given, slides.is_open(lecture, slides.PREDICTION)))
    rows = QuizAnswer.objects.filter(learner=owner, lesson=lesson.number) if lesson.quizzes else ()
    chosen = {row.quiz: row for row in rows}
    for quiz in lesson.quizzes:
        given = [_judge_quiz(lecture, quiz, chosen[quiz.name])] if quiz.name in chosen else []
        answers.append(OwnAnswer(quiz_key(quiz), quiz, given, slides.is_open(lecture, quiz_key(quiz))))
    return answers


def _judge_prediction(lecture: Lecture, question: Question, prediction: Prediction) -> Given:
    answer = getattr(prediction, question.kind)
    text = reports.describe_prediction(question, answer)
    if slides.PREDICTION not in lecture.revealed or question.kind not in lecture.measured or answer is None:
        return Given(text)
    is_right, misconception = progress.grade(question, answer, lecture.measured[question.kind]["value"])
    return Given(text, is_right, question.find_reply(answer, misconception))


def _judge_quiz(lecture: Lecture, quiz: Quiz, row: QuizAnswer) -> Given:
    if quiz_key(quiz) not in lecture.revealed:
        return Given(row.choice)
    reply = next((choice.reply for choice in quiz.choices if choice.text == row.choice), "")
    return Given(row.choice, row.is_right, reply)


def save(*, lecture: Lecture, lesson: Lesson, owner: str, data: QueryDict) -> None:
    """Save the answer in a form, which names its `question`. Only the first one counts. Raises Refused."""
    key = data.get("question", "")
    quiz = next((quiz for quiz in lesson.quizzes if quiz_key(quiz) == key), None)
    if not slides.is_open(lecture, str(key)):
        raise Refused(_("It is too late for this answer: the class has gone on."))
    if quiz is not None:
        choice = clean(AnswerForm(data, quiz=quiz))["choice"]
        if not QuizAnswer.objects.filter(learner=owner, lesson=lesson.number, quiz=quiz.name).exists():
            progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=choice)
    elif key == slides.PREDICTION and lesson.predict is not None:
        form = PredictionForm(data, predict=lesson.predict, spec=catalogue.current().clusters[lesson.cluster])
        try:
            progress.commit_prediction(owner=owner, lesson=lesson, **clean(form))
        except progress.PredictionClosed:
            raise Refused(_("You already know this experiment, so you cannot predict it.")) from None
    else:
        raise Refused(_("This lesson has no such question."))
