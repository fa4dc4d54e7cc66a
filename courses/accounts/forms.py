"""Forms about people: signing in, joining a class, personal codes, members and instructors."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.contrib.auth.forms import (
    AuthenticationForm,
    PasswordChangeForm,
    PasswordResetForm,
    SetPasswordForm,
)
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from courses.accounts.oidc.protocol import providers
from courses.form_fields import printable_text
from courses.models import Classroom, Membership

ID_DIGITS_MAX = 18  # so that it fits into 64 bits
# Keep browsers from completing or correcting a code.
CODE_ATTRIBUTES = {
    "autocomplete": "off",
    "autocapitalize": "characters",
    "spellcheck": "false",
    "class": "code",
}


class JoinForm(forms.Form):
    code = forms.CharField(
        label=_("Join code"),
        max_length=16,
        widget=forms.TextInput(attrs=CODE_ATTRIBUTES),
    )
    nickname = forms.CharField(
        label=_("Nickname"), max_length=24, widget=forms.TextInput(attrs={"autocomplete": "nickname"})
    )

    def clean_nickname(self) -> str:
        return printable_text(self.cleaned_data["nickname"])


class PersonalCodeForm(forms.Form):
    """A learner's personal code, and whether the progress in this browser is theirs too."""

    code = forms.CharField(
        label=_("Personal code"),
        max_length=24,
        widget=forms.TextInput(attrs=CODE_ATTRIBUTES),
    )
    is_mine = forms.BooleanField(
        label=_("The progress saved in this browser is also mine. Add it to my progress."), required=False
    )


class NicknameForm(forms.Form):
    nickname = forms.CharField(
        label=_("Nickname"), max_length=24, widget=forms.TextInput(attrs={"autocomplete": "off"})
    )

    def clean_nickname(self) -> str:
        return printable_text(self.cleaned_data["nickname"])


class ClassChoiceForm(forms.Form):
    classroom = forms.IntegerField(min_value=1, max_value=2**31)


class InstructorForm(forms.Form):
    """An instructor of the class."""

    user = forms.IntegerField(min_value=1, max_value=2**31)


class ConfirmForm(forms.Form):
    """Confirms something that cannot be undone."""

    is_sure = forms.BooleanField(
        label=_("I know that this cannot be undone."),
        error_messages={"required": _("Nothing was removed. Tick this box first.")},
    )


class MergeForm(ConfirmForm):
    """The other nickname of the same person in the class. Any of `others` is valid, but only those `offered`
    are listed, because a class can have a thousand."""

    into = forms.ModelChoiceField(label=_("The same person as"), queryset=Membership.objects.none())
    field_order = ("into", "is_sure")

    def __init__(
        self, *args: Any, others: QuerySet[Membership], offered: Iterable[Membership], **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        field = self.fields["into"]
        assert isinstance(field, forms.ModelChoiceField), "declared above"
        field.queryset = others
        # The student number tells apart two learners with the same name.
        choices = [(member.pk, f"{member.display_name} {member.student_number}") for member in offered]
        field.widget.choices = [("", _("Choose a learner")), *choices]


class LearnersField(forms.ModelMultipleChoiceField):  # type: ignore[type-arg]  # generic only in the stubs
    """A choice of several learners. Rejects IDs that would overflow an integer in SQLite."""

    def clean(self, value: Any) -> Any:
        if any(len(str(each)) > ID_DIGITS_MAX for each in value or ()):
            raise forms.ValidationError(self.error_messages["invalid_choice"])
        return super().clean(value)


class RemoveMembersForm(forms.Form):
    """Some members of a class."""

    members = LearnersField(
        queryset=Membership.objects.none(),
        error_messages={
            "required": _("Nobody was removed. Select at least one learner."),
            "invalid_choice": _("Nobody was removed, because the list has changed. Select them again."),
        },
    )
    closes = forms.BooleanField(
        label=_("Also close the class, so that they cannot join again."), required=False, initial=True
    )

    def __init__(self, *args: Any, classroom: Classroom, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        field = self.fields["members"]
        assert isinstance(field, forms.ModelMultipleChoiceField), "declared above"
        field.queryset = classroom.memberships.filter(is_rehearsal=False)


class ForgotPasswordForm(PasswordResetForm):
    email = forms.EmailField(
        label=_("E-mail address of the account"),
        max_length=254,
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )


def shorten_help_texts(fields: dict[str, forms.Field]) -> None:
    """Replace Django's list of password rules, which is longer than the form, by one sentence."""
    fields["new_password1"].help_text = _(
        "At least 8 characters. Not a common password, and not similar to your name."
    )
    fields["new_password2"].help_text = ""


class NewPasswordForm(SetPasswordForm):  # type: ignore[type-arg]  # generic only in the stubs
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        shorten_help_texts(self.fields)


class ChangePasswordForm(PasswordChangeForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        shorten_help_texts(self.fields)


class SignInForm(AuthenticationForm):
    error_messages = {
        "invalid_login": _("The user name or the password is wrong. Try again."),
        "inactive": _("This account is disabled. Ask the operator."),
    }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The focus would invite people to type the password of their school here.
        self.fields["username"].widget.attrs["autofocus"] = not providers()
