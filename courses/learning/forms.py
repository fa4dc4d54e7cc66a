"""Forms of a lesson: predictions, explanations, quiz answers."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from courses.catalogue import shapes
from courses.catalogue.questions import Predict, Quiz
from k8sarch.sandbox.checks import LINKS_MAX, WRONG_MAX


class PredictionForm(forms.Form):
    """The field for the question of `predict`. `spec` describes the lesson's cluster."""

    def __init__(self, *args: Any, predict: Predict, spec: Mapping[str, object], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        question = predict.question
        if question.kind == "number":
            self.fields["number"] = forms.IntegerField(
                min_value=question.smallest, max_value=question.largest
            )
            return
        offered = (
            [(choice.text, choice.text) for choice in question.choices]
            if question.kind == "choice"
            else [(shape, shapes.name_of(shape)) for shape in shapes.choices_for(question, spec)]
        )
        self.fields[question.kind] = forms.ChoiceField(
            choices=offered,
            error_messages={
                "required": _("Choose one answer first.")
                if question.kind == "choice"
                else _("Choose one first, in the picture or here."),
                "invalid_choice": _("Choose one of the offered answers."),
            },
        )


class CardsForm(forms.Form):
    """The question that the page showed, and the indexes of its cards in the order of the learner."""

    question = forms.IntegerField(min_value=1)
    card = forms.TypedMultipleChoiceField(
        coerce=int, choices=[(str(index), index) for index in range(LINKS_MAX + WRONG_MAX)]
    )


class AnswerForm(forms.Form):
    """The index of the chosen answer."""

    def __init__(self, *args: Any, quiz: Quiz, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["choice"] = forms.TypedChoiceField(
            coerce=int,
            choices=[(str(index), choice.text) for index, choice in enumerate(quiz.choices)],
            error_messages={
                "required": _("Choose one answer first."),
                "invalid_choice": _("Choose one answer."),
            },
        )
