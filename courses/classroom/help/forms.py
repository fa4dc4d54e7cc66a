"""An instructor's forms for helping: moments, notes, and everything that can be offered."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.form_fields import REFERENCE, optional_printable_text, printable_text
from courses.limits import CHOICES_MAX, OFFER_CHARACTERS_MAX
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import Position

INSTANT_MAX = 2**53  # microseconds; JavaScript cannot represent larger integers exactly


class MomentForm(forms.Form):
    """A learner and a moment: that of a raised hand, a position, or now."""

    membership = forms.IntegerField(min_value=1, max_value=2**31)
    hand = forms.IntegerField(min_value=1, max_value=2**31, required=False)
    sandbox = forms.UUIDField(required=False)
    attempt = forms.IntegerField(min_value=1, max_value=2**31, required=False)
    branch = forms.RegexField(r"^[A-Z]$", required=False)
    at = forms.IntegerField(min_value=0, max_value=INSTANT_MAX, required=False)

    def clean(self) -> dict[str, Any]:
        cleaned_data = super().clean() or {}
        is_named = cleaned_data.get("sandbox") is not None
        if is_named and (
            cleaned_data.get("attempt") is None
            or not cleaned_data.get("branch")
            or cleaned_data.get("at") is None
        ):
            raise ValidationError("A moment needs an attempt, a branch and an instant.")
        return cleaned_data

    def position(self) -> Position:
        """The position, if one is given."""
        cleaned_data = self.cleaned_data
        return Position(cleaned_data["attempt"], cleaned_data["branch"], cleaned_data["at"])


class NoteForm(forms.Form):
    """A note that goes with a fork."""

    message = forms.CharField(max_length=OFFER_CHARACTERS_MAX, required=False)


class PointerForm(NoteForm):
    """What to look at in the learner's cluster."""

    of = forms.RegexField(REFERENCE, max_length=300, required=False)
    # The copy that the instructor is looking at.
    help = forms.IntegerField(min_value=1, max_value=2**31, required=False)


class OfferForm(forms.Form):
    """An offer with a sentence, for one member or, without `to`, for the whole class."""

    kind = ""
    message_required = True
    message = forms.CharField(max_length=300)
    to = forms.IntegerField(required=False, min_value=1, max_value=2**31)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **{**kwargs, "auto_id": f"{self.kind}-%s"})  # all kinds are on one page
        self.fields["message"].required = self.message_required

    def clean_message(self) -> str:
        return optional_printable_text(self.cleaned_data["message"])


class HintOfferForm(OfferForm):
    kind = "hint"
    message = forms.CharField(label=_("Hint"), max_length=300)


class QuestionOfferForm(OfferForm):
    """A question with several choices. At most one is marked as right."""

    kind = "question"
    message = forms.CharField(label=_("Question"), max_length=200)
    choices = forms.CharField(
        label=_("Choices, one per line; put a star before the correct one"),
        max_length=CHOICES_MAX * 122,
        widget=forms.Textarea(attrs={"rows": 4}),
    )

    def clean_choices(self) -> tuple[list[str], int | None]:
        """The choices, and the index of the right one."""
        lines = [line.strip() for line in self.cleaned_data["choices"].splitlines() if line.strip()]
        stars = [index for index, line in enumerate(lines) if line.startswith("*")]
        choices = [printable_text(line.lstrip("* ")) for line in lines]
        if not 2 <= len(choices) <= CHOICES_MAX or len(set(choices)) < len(choices):
            raise forms.ValidationError(
                _("A question has two to %(count)d different choices.") % {"count": CHOICES_MAX}
            )
        if len(stars) > 1 or any(len(choice) > 120 for choice in choices):
            raise forms.ValidationError(
                _("Mark at most one choice as right, and use at most 120 characters for each.")
            )
        return choices, stars[0] if stars else None


class PointerOfferForm(OfferForm):
    """A moment in each learner's own cluster, and a thing to select there."""

    kind = "pointer"
    message_required = False
    at = forms.FloatField(label=_("Cluster time, in seconds"), min_value=0, max_value=1_000_000)
    of = forms.RegexField(
        REFERENCE,
        label=_("What to look at, for example nodes/worker-2"),
        required=False,
        max_length=300,
        error_messages={"invalid": _("Write it like nodes/worker-2 or pods/shop/web-1.")},
    )
    message = forms.CharField(label=_("Message"), max_length=300)

    def clean_at(self) -> int:
        """In microseconds."""
        return round(self.cleaned_data["at"] * 1_000_000)


class ScenarioOfferForm(OfferForm):
    """A lesson, or a permalink to a moment."""

    kind = "scenario"
    message_required = False
    lesson = forms.CharField(label=_("Lesson"), required=False, max_length=8)
    link = forms.CharField(label=_("Or the link to a moment"), required=False, max_length=300)
    message = forms.CharField(label=_("Message"), max_length=300)

    def clean_lesson(self) -> str:
        number = self.cleaned_data["lesson"]
        if number and catalogue.current().numbered(number) is None:
            raise forms.ValidationError(_("There is no such lesson."))
        return number

    def clean_link(self) -> str:
        """The token in the link."""
        link = self.cleaned_data["link"].strip()
        token = link.rstrip("/").rpartition("/")[2]
        if link and not sandboxes.is_moment(token):
            raise forms.ValidationError(
                _("This is not a link to a moment. Copy one from the page of a cluster.")
            )
        return token

    def clean(self) -> dict[str, Any]:
        cleaned_data = super().clean() or {}
        if not self.errors and bool(cleaned_data.get("lesson")) == bool(cleaned_data.get("link")):
            self.add_error("lesson", _("Choose a lesson, or enter the link to a moment."))
        return cleaned_data


OFFER_FORMS: dict[str, type[OfferForm]] = {
    form.kind: form for form in (HintOfferForm, QuestionOfferForm, PointerOfferForm, ScenarioOfferForm)
}
