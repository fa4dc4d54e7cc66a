"""Forms about a class: its name, and who can join."""

from django import forms
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from courses.form_fields import printable_text
from courses.limits import JOINING_HOURS


class ClassForm(forms.Form):
    name = forms.CharField(
        label=_("Name of the class"), max_length=60, widget=forms.TextInput(attrs={"autofocus": True})
    )

    def clean_name(self) -> str:
        return printable_text(self.cleaned_data["name"])


class JoiningForm(forms.Form):
    """Whether learners can join, and for how many hours. Empty means without a limit."""

    is_open = forms.BooleanField(required=False)
    hours = forms.TypedChoiceField(
        label=_("For how long"),
        required=False,
        coerce=int,
        empty_value=None,
        choices=[
            ("", _("until I close it")),
            *(
                (hours, format_lazy("{hours} {unit}", hours=hours, unit=_("hours")))
                for hours in JOINING_HOURS[:-1]
            ),
            (JOINING_HOURS[-1], _("a week")),
        ],
    )
