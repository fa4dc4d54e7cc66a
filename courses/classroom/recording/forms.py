"""Forms about recorded sessions: names, bookmarks, the replay."""

from django import forms

from courses.form_fields import optional_printable_text, printable_text
from courses.limits import SESSION_SECONDS_MAX


class SessionForm(forms.Form):
    """An optional name."""

    name = forms.CharField(max_length=60, required=False)

    def clean_name(self) -> str:
        return optional_printable_text(self.cleaned_data["name"])


class BookmarkForm(forms.Form):
    """A bookmark. In a replay, `at` is the second of the session."""

    message = forms.CharField(max_length=120)
    at = forms.IntegerField(min_value=0, max_value=SESSION_SECONDS_MAX, required=False)

    def clean_message(self) -> str:
        return printable_text(self.cleaned_data["message"])


class ReplayForm(forms.Form):
    """The second of the session to show."""

    at = forms.IntegerField(min_value=0, max_value=SESSION_SECONDS_MAX, required=False)
