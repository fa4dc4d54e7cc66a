"""Saves a learner's answers to the questions of an exam, and describes them once they are marked."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.db import transaction
from django.db.models import QuerySet
from django.http import QueryDict
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.catalogue import shapes
from courses.catalogue.questions import Question
from courses.errors import Refused
from courses.learning.chain_cards import solution
from courses.models import ExamAnswer, ExamQuestion, Sitting


@dataclass(frozen=True, slots=True)
class AnswerReview:
    """An answer with its question. `given` and `right` are in words, with one entry for each card."""

    answer: ExamAnswer
    given: list[str]
    right: list[str]


def answers_in(sitting: Sitting) -> QuerySet[ExamAnswer]:
    """The answers in their order, with their questions."""
    return sitting.answers.select_related("question").defer("question__picture").order_by("number")


def parse_answer(question: ExamQuestion, data: QueryDict) -> Any:
    """Return the `value` of an ExamAnswer from the fields of its page. Raises ValidationError."""
    content = question.content
    match question.kind:
        case ExamQuestion.CHOICE:
            texts = [(choice["text"], choice["text"]) for choice in content["choices"]]
            return forms.ChoiceField(choices=texts).clean(data.get("choice"))
        case ExamQuestion.NUMBER:
            scale = Question.model_validate(content)
            field = forms.IntegerField(min_value=scale.smallest, max_value=scale.largest)
            return field.clean(data.get("number"))
        case ExamQuestion.SHAPE:
            references = [(shape, shape) for shape in content["among"]]
            return forms.ChoiceField(choices=references).clean(data.get("shape"))
        case _:
            order = data.getlist("card")
            if sorted(order) != sorted(map(str, range(len(content["cards"])))):
                raise forms.ValidationError(_("The answer must have each card once."))
            return list(map(int, order))


@transaction.atomic
def save_answer(answer: ExamAnswer, value: Any) -> None:
    """Replace the answer. Raises Refused after the deadline."""
    # With the lock, the sitting cannot be collected between this check and the write.
    sitting = Sitting.objects.select_for_update().get(pk=answer.sitting_id)
    if sitting.is_over or sitting.is_collected:
        raise Refused(_("The exam is over. Nothing was changed."))
    answer.value, answer.answered_at = value, timezone.now()
    answer.save(update_fields=["value", "answered_at"])


def review_answers(sitting: Sitting) -> list[AnswerReview]:
    """The answers beside the right ones. A learner may see these only after the release."""
    return [
        AnswerReview(answer, _describe_given(answer), describe_right(answer.question))
        for answer in answers_in(sitting)
    ]


def describe_right(question: ExamQuestion) -> list[str]:
    """The right answer in words, with one entry for each card of a chain."""
    content = question.content
    match question.kind:
        case ExamQuestion.CHOICE:
            return [choice["text"] for choice in content["choices"] if choice["is_right"]]
        case ExamQuestion.NUMBER:
            return [_("{right} {unit}, within {within} %").format(**content)]
        case ExamQuestion.SHAPE:
            return [_(" or ").join(map(shapes.name_of, content["right"]))]
        case _:
            return [card["message"] for card in solution(content["cards"])]


def _describe_given(answer: ExamAnswer) -> list[str]:
    if answer.value is None:
        return []
    content = answer.question.content
    match answer.question.kind:
        case ExamQuestion.CHOICE:
            return [answer.value]
        case ExamQuestion.NUMBER:
            return [f"{answer.value} {content['unit']}"]
        case ExamQuestion.SHAPE:
            return [shapes.name_of(answer.value)]
        case _:
            cards = content["cards"]
            return [cards[index]["message"] for index in answer.value[: len(solution(cards))]]
