"""An instructor's forms for messages and questions."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.form_fields import optional_printable_text, printable_text
from courses.limits import CHOICE_CHARACTERS_MAX, CHOICES_MAX, OFFER_CHARACTERS_MAX
from k8sarch.sandbox import api as sandboxes


def list_lesson_choices() -> list[tuple[str, str]]:
    lessons = catalogue.current().lessons
    return [("", "–"), *((lesson.number, f"{lesson.number} {lesson.title}") for lesson in lessons)]


class MessageForm(forms.Form):
    """A message for one member. Without `to`, it is for the writers of the `exam`, or else for the whole
    class. A lesson or a link can be attached."""

    message = forms.CharField(label=_("Message"), max_length=OFFER_CHARACTERS_MAX, required=False)
    lesson = forms.ChoiceField(label=_("Attach a lesson"), choices=list_lesson_choices, required=False)
    link = forms.CharField(label=_("Or attach the link to a moment"), max_length=300, required=False)
    to = forms.IntegerField(min_value=1, max_value=2**31, required=False, widget=forms.HiddenInput)
    exam = forms.IntegerField(min_value=1, max_value=2**31, required=False, widget=forms.HiddenInput)

    def clean_message(self) -> str:
        return optional_printable_text(self.cleaned_data["message"])

    def clean_link(self) -> str:
        """The token in the link."""
        link = self.cleaned_data["link"]
        token = link.rstrip("/").rpartition("/")[2]
        if link and not sandboxes.is_moment(token):
            raise ValidationError(_("This is not a link to a moment. Copy one from the page of a cluster."))
        return token

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        given = {"lesson": data.get("lesson"), "moment": data.get("link")}
        attachment = {key: value for key, value in given.items() if value}
        if len(attachment) > 1:
            raise ValidationError(_("Attach a lesson or a link, but not both."))
        if not (self.errors or attachment or data["message"]):
            raise ValidationError(_("Write a message first."))
        return {**data, "attachment": attachment}


class QuestionForm(forms.Form):
    """A question with choices, of which at most one is marked as right. Without any, it is for discussion."""

    question = forms.CharField(label=_("Question"), max_length=OFFER_CHARACTERS_MAX)
    choices = forms.CharField(
        label=_("Choices"),
        help_text=_("One on each line, with a star before the right one. Leave it empty to discuss."),
        max_length=CHOICES_MAX * (CHOICE_CHARACTERS_MAX + 3),
        required=False,
        widget=forms.Textarea(attrs={"rows": 4}),
    )

    def clean_question(self) -> str:
        return printable_text(self.cleaned_data["question"])

    def clean_choices(self) -> tuple[list[str], int | None]:
        """The choices, and the index of the right one."""
        lines = [line.strip() for line in self.cleaned_data["choices"].splitlines() if line.strip()]
        stars = [index for index, line in enumerate(lines) if line.startswith("*")]
        choices = [printable_text(line.lstrip("* ")) for line in lines]
        if len(choices) == 1 or len(choices) > CHOICES_MAX or len(set(choices)) < len(choices):
            raise ValidationError(_("Write two to %(count)d different ones.") % {"count": CHOICES_MAX})
        if len(stars) > 1 or any(len(choice) > CHOICE_CHARACTERS_MAX for choice in choices):
            message = _("Mark at most one as right, and use at most %(count)d characters for each.")
            raise ValidationError(message % {"count": CHOICE_CHARACTERS_MAX})
        return choices, stars[0] if stars else None
