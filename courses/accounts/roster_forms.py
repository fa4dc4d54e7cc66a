"""Forms of the roster and of invitations."""

from typing import Any

from django import forms
from django.contrib.auth.forms import UserCreationForm
from django.utils.translation import gettext_lazy as _

from courses.classroom import roster_files
from courses.classroom.roster import FIELDS, Entry
from courses.errors import Refused
from courses.form_fields import printable_text
from courses.identity import users
from courses.limits import NOTE_CHARACTERS_MAX, ROSTER_BYTES_MAX
from courses.models import LinkKind

EXAMPLE = (
    "Amara Okafor, amara@school.example, 2041877, Lab A\nBirk Hansen, birk@school.example, 2041902, Lab B"
)
CODE_PAGES = (
    ("cp1252", _("Western European")),
    ("cp1250", _("Central European")),
    ("cp1251", _("Cyrillic")),
    ("cp1253", _("Greek")),
    ("cp1254", _("Turkish")),
    ("cp932", _("Japanese")),
    ("cp936", _("Simplified Chinese")),
    ("cp949", _("Korean")),
)


class ImportForm(forms.Form):
    text = forms.CharField(
        label=_("Paste a list"),
        help_text=_("One learner on each line. A name or an e-mail address is enough."),
        required=False,
        strip=False,
        widget=forms.Textarea(
            attrs={"rows": 8, "placeholder": EXAMPLE, "spellcheck": "false", "wrap": "off"}
        ),
    )
    file = forms.FileField(
        label=_("Or choose a CSV file"),
        help_text=_("Columns other than name, e-mail address, student number and group are not stored."),
        required=False,
        widget=forms.FileInput(attrs={"accept": ".csv,.tsv,.txt"}),
    )
    encoding = forms.ChoiceField(
        label=_("Encoding, if the file is not Unicode"), choices=CODE_PAGES, required=False
    )

    def read_entries(self) -> list[Entry]:
        """Raises Refused."""
        text, file = self.cleaned_data["text"], self.cleaned_data["file"]
        if file and text.strip():
            raise Refused(_("Paste a list or choose a file, but not both."))
        if file and file.size > ROSTER_BYTES_MAX:
            raise Refused(_("The file is too large. Remove the columns with grades."))
        if file:
            text = roster_files.decode(file.read(), self.cleaned_data["encoding"] or CODE_PAGES[0][0])
        return roster_files.parse(text)


class EntryForm(forms.Form):
    name = forms.CharField(label=_("Name"), max_length=FIELDS["name"], required=False)
    email = forms.EmailField(label=_("E-mail address"), max_length=FIELDS["email"], required=False)
    student_number = forms.CharField(
        label=_("Student number"), max_length=FIELDS["student_number"], required=False
    )
    group = forms.CharField(label=_("Group"), max_length=FIELDS["group"], required=False)


class InvitationForm(forms.Form):
    note = forms.CharField(
        label=_("Name or e-mail address"),
        max_length=254,
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )
    kind = forms.TypedChoiceField(
        label=_("Role"),
        coerce=LinkKind,
        choices=[(kind.value, kind.label) for kind in (LinkKind.ASSISTANT, LinkKind.INSTRUCTOR)],
        help_text=_("Assistants teach live and read grades. They cannot change the term, grades or roster."),
    )

    def clean_note(self) -> str:
        return printable_text(self.cleaned_data["note"])


class TutorForm(forms.Form):
    group = forms.CharField(max_length=FIELDS["group"])
    user = forms.IntegerField(min_value=1, max_value=2**31)


class SearchForm(forms.Form):
    search = forms.CharField(max_length=FIELDS["email"], required=False)

    def read_text(self) -> str:
        """The text to search for; "" if it is invalid."""
        return self.cleaned_data["search"] if self.is_valid() else ""


class NoteForm(forms.Form):
    text = forms.CharField(
        label=_("New note"), max_length=NOTE_CHARACTERS_MAX, widget=forms.Textarea(attrs={"rows": 2})
    )


class LinkForm(forms.Form):
    link = forms.UUIDField()


class NewAccountForm(UserCreationForm):  # type: ignore[type-arg]  # generic only in the stubs
    """An account for somebody who was invited. It gets no e-mail address, because nobody has verified one."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for field in self.fields.values():
            field.help_text = ""
        self.fields["password1"].help_text = _(
            "At least 8 characters. Not a common password, and not similar to your name."
        )

    def clean_username(self) -> str:
        if self.cleaned_data["username"].lower() == users.DEMO_INSTRUCTOR:  # a start would give it a class
            raise forms.ValidationError(_("This name is reserved. Choose another one."))
        if "@" in self.cleaned_data["username"]:  # it would pass for an account of an identity provider
            raise forms.ValidationError(_("Choose a name without @."))
        return super().clean_username()
