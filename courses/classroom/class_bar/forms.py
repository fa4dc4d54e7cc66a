"""Forms that a learner sends from the class bar."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from courses.form_fields import REFERENCE, optional_printable_text
from courses.limits import CHOICES_MAX


class HandForm(forms.Form):
    """A raised hand, with an optional sentence and what the page says it is about."""

    message = forms.CharField(required=False, max_length=200, label=_("Your question (optional)"))
    of = forms.RegexField(REFERENCE, required=False, max_length=300)

    def clean_message(self) -> str:
        return optional_printable_text(self.cleaned_data["message"])


class AnswerForm(forms.Form):
    """An answer to an offer."""

    TAKE, PUT_AWAY, CHOOSE = "take", "put_away", "choose"
    do = forms.ChoiceField(choices=[(each, each) for each in (TAKE, PUT_AWAY, CHOOSE)])
    choice = forms.IntegerField(required=False, min_value=0, max_value=CHOICES_MAX - 1)

    def clean(self) -> dict[str, Any]:
        cleaned_data = super().clean() or {}
        if cleaned_data.get("do") == self.CHOOSE and cleaned_data.get("choice") is None:
            self.add_error("choice", _("Choose one answer first."))
        return cleaned_data
