"""Forms of the instructor's console."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.models import Step


class ConsoleForm(forms.Form):
    """The selected learner."""

    learner = forms.RegexField(r"^[A-Za-z0-9_-]+$", max_length=32, required=False)


class TeachForm(forms.Form):
    """The lesson of the class, or None to leave the choice for later, and whether the class works alone."""

    lesson = forms.CharField(max_length=8, required=False)
    is_alone = forms.BooleanField(required=False)

    def clean_lesson(self) -> Lesson | None:
        number = self.cleaned_data["lesson"]
        lesson = catalogue.current().numbered(number)
        if number and lesson is None:
            raise forms.ValidationError(_("There is no such lesson. Nothing was changed."))
        return lesson


class HoldForm(forms.Form):
    """The step before which the class waits, named by what comes before it."""

    def __init__(self, *args: Any, lesson: Lesson | None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices: list[tuple[int | str, object]] = []
        if lesson and lesson.predict:
            choices.append((Step.ACT.value, _("the prediction")))
        if lesson and lesson.has_questions:
            choices.append((Step.EXPLAIN.value, _("the result")))
        self.fields["before"] = forms.TypedChoiceField(
            choices=[*choices, ("", _("the end"))], coerce=int, empty_value=None, required=False
        )
