"""Forms of the Term tab. Times are read and shown in the current time zone, which the views set."""

from datetime import UTC, date, datetime
from functools import cache
from typing import Any
from zoneinfo import available_timezones

from django import forms
from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from courses import catalogue
from courses.catalogue.exercises import Exercise
from courses.classroom.groups import list_groups
from courses.form_fields import optional_printable_text
from courses.limits import CHOICES_MAX, DUE_DAYS_MAX, EXTRA_MINUTES_MAX, POINTS_MAX
from courses.models import Assignment, Classroom, Membership, Week
from courses.models.term import DEFAULT_POINTS, RULE_FIELDS
from courses.term import assignments, group_shifts, schedule
from courses.term.dates import as_deadline

ANSWER_CHARACTERS_MAX = 120
SHIFT_DAYS_MAX = 60
REGIONS = ("Africa/", "America/", "Asia/", "Atlantic/", "Australia/", "Europe/", "Indian/", "Pacific/")


@cache
def _places() -> list[str]:
    return sorted(name for name in available_timezones() if name.startswith(REGIONS))


def zones() -> dict[str, str]:
    return {name: name.replace("_", " ") for name in (settings.TIME_ZONE, "UTC", *_places())}


def check_day(day: date) -> None:
    if abs((day - timezone.localdate()).days) > DUE_DAYS_MAX:
        raise forms.ValidationError(_("This is more than two years from now. Check the year."))


class LocalTimeField(forms.DateTimeField):
    """A date with a time, cleaned to UTC."""

    widget = forms.DateTimeInput(attrs={"type": "datetime-local"}, format="%Y-%m-%dT%H:%M")

    def to_python(self, value: Any) -> datetime | None:
        try:
            when = super().to_python(value)
        except forms.ValidationError as error:
            if error.code != "ambiguous_timezone":
                raise
            message = _("The clocks change that night, so this time is skipped or repeated. Choose another.")
            raise forms.ValidationError(message) from error
        if when is None:
            return None
        check_day(when.date())
        return when.astimezone(UTC)


class DeadlineField(LocalTimeField):
    def to_python(self, value: Any) -> datetime | None:
        when = super().to_python(value)
        return as_deadline(timezone.localtime(when)).astimezone(UTC) if when else None


class TextField(forms.CharField):
    """Printable text. Line breaks become spaces."""

    def to_python(self, value: Any) -> str:
        return optional_printable_text(" ".join((super().to_python(value) or "").split()))


class RulesForm(forms.Form):
    starts_at = LocalTimeField(label=_("Start"), required=False)
    due_at = DeadlineField(label=_("Deadline"), required=False)
    points = forms.IntegerField(
        label=_("Points for each assignment"), min_value=0, max_value=POINTS_MAX, initial=DEFAULT_POINTS
    )
    participation_percent = forms.IntegerField(
        label=_("Share for taking part, in %"),
        help_text=_("The rest is for right answers and solved tasks."),
        min_value=0,
        max_value=100,
        initial=30,
    )
    late_penalty = forms.IntegerField(
        label=_("Late work loses, in % a day"),
        help_text=_("A day that has begun counts as a whole one."),
        min_value=0,
        max_value=100,
        initial=0,
    )
    late_days = forms.IntegerField(
        label=_("Accept late work for, in days"),
        help_text=_("Empty: no limit. 0: no late work."),
        min_value=0,
        max_value=DUE_DAYS_MAX,
        required=False,
    )

    def rule_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in RULE_FIELDS]

    def clean_due_at(self) -> datetime | None:
        due: datetime | None = self.cleaned_data["due_at"]
        if due and (starts := self.cleaned_data.get("starts_at")) and due <= starts:
            raise forms.ValidationError(_("The deadline must be after the start."))
        return due


class WeekForm(RulesForm):
    title = TextField(label=_("Title"), max_length=80)
    starts_at = LocalTimeField(label=_("Start"))
    about = TextField(
        label=_("Description for learners"),
        max_length=500,
        required=False,
        widget=forms.Textarea({"rows": 2}),
    )
    notes = TextField(
        label=_("Notes for instructors"),
        help_text=_("Live shows them in the opening of the class."),
        max_length=1000,
        required=False,
        widget=forms.Textarea({"rows": 4}),
    )


class MoveForm(forms.Form):
    days = forms.IntegerField(
        label=_("Days"),
        help_text=_("A negative number moves them back."),
        min_value=-365,
        max_value=365,
        initial=7,
    )


class GroupShiftForm(forms.Form):
    days = forms.IntegerField(
        label=_("Days after the class"),
        help_text=_("This replaces an earlier shift. 0 removes it, and a negative number means earlier."),
        min_value=-SHIFT_DAYS_MAX,
        max_value=SHIFT_DAYS_MAX,
    )

    def __init__(self, *args: Any, classroom: Classroom, shifted: set[str], **kwargs: Any) -> None:
        """A group that is `shifted` can be chosen even if it has no members, as in the copy of a class."""
        super().__init__(*args, **kwargs)
        self.classroom = classroom
        groups = sorted({*list_groups(classroom), *shifted}, key=str.casefold)
        self.fields["group"] = forms.ChoiceField(label=_("Group"), choices=[(name, name) for name in groups])
        self.fields["week"] = forms.ModelChoiceField(
            classroom.weeks.all(), label=_("For"), required=False, empty_label=_("The whole term")
        )
        self.order_fields(["group", "week"])

    def clean_week(self) -> Week | None:
        week: Week | None = self.cleaned_data["week"]
        if not group_shifts.list_shiftable(self.classroom, week).exists():
            raise forms.ValidationError(_("This has no lessons or exercises to shift. Assign some first."))
        return week


class AssignmentForm(RulesForm):
    is_in_class = forms.BooleanField(
        label=_("Taught in class: a lesson becomes a step of the week's plan on Live"), required=False
    )

    def __init__(self, *args: Any, classroom: Classroom, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["week"] = forms.ModelChoiceField(
            classroom.weeks.all(), label=_("Week"), required=False, empty_label=_("No week")
        )


class AssignForm(AssignmentForm):
    """Many lessons and exercises. With a week, the fields for the rules are ignored."""

    def __init__(self, *args: Any, usable: dict[str, Exercise], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name, keys in (("lessons", catalogue.current().by_number), ("exercises", usable)):
            self.fields[name] = forms.MultipleChoiceField(
                choices=[(key, key) for key in keys], required=False
            )

    def clean_due_at(self) -> datetime | None:
        due = super().clean_due_at()
        if due and due <= timezone.now():
            raise forms.ValidationError(_("This time is in the past. Choose a later one, or leave it empty."))
        return due

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        for name in RULE_FIELDS if data.get("week") else ():
            data.pop(name, None)
            self.errors.pop(name, None)
        if "lessons" not in data or "exercises" not in data:
            raise forms.ValidationError(_("There is no such lesson or exercise. Nothing was assigned."))
        if not data["lessons"] and not data["exercises"]:
            raise forms.ValidationError(_("Tick at least one lesson or exercise."))
        return data


class ZoneForm(forms.Form):
    time_zone = forms.ChoiceField(label=_("Time zone"), choices=zones)
    keeps_times = forms.BooleanField(
        label=_("Keep the times of day: a deadline at 23:59 is then at 23:59 in the new zone"),
        required=False,
        initial=True,
    )


class TermPlanForm(RulesForm):
    time_zone = forms.ChoiceField(label=_("Time zone"), choices=zones)
    starts_at = LocalTimeField(label=_("Start of the first class"))
    due_at = DeadlineField(
        label=_("Deadline of the first week"),
        help_text=_("Empty: at 23:59 on the day before the next class."),
        required=False,
    )


class CopyForm(forms.Form):
    name = TextField(label=_("Name of the new class"), max_length=60)
    begins = forms.DateField(
        label=_("First day"), validators=[check_day], widget=forms.DateInput({"type": "date"}, "%Y-%m-%d")
    )


class QuestionForm(forms.Form):
    text = TextField(label=_("Question"), max_length=200)
    right = TextField(label=_("Right answer"), max_length=ANSWER_CHARACTERS_MAX, required=False)
    wrong = forms.CharField(
        label=_("Other answers, one per line"),
        help_text=_(
            "Learners see all answers in alphabetical order. Without a right one, this is a poll. "
            "Without any, it is for discussion."
        ),
        max_length=1000,
        required=False,
        widget=forms.Textarea({"rows": 3}),
    )

    def __init__(self, *args: Any, week: Week, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        taught = week.assignments.filter(is_in_class=True).exclude(lesson="").order_by("pk")
        steps = {"": str(_("Opening")), **{row.lesson: assignments.title_of(row) for row in taught}}
        self.fields["lesson"] = forms.ChoiceField(label=_("Step of the class"), choices=steps, required=False)

    def clean_wrong(self) -> str:
        lines = [optional_printable_text(line) for line in self.cleaned_data["wrong"].splitlines()]
        answers = [each for each in (self.cleaned_data.get("right"), *lines) if each]
        if len(answers) == 1 or len(answers) > CHOICES_MAX or len(set(answers)) < len(answers):
            message = _("Give two to %(count)d different answers, or none.")
            raise forms.ValidationError(message % {"count": CHOICES_MAX})
        if any(len(each) > ANSWER_CHARACTERS_MAX for each in answers):
            message = _("An answer can have %(count)d characters.")
            raise forms.ValidationError(message % {"count": ANSWER_CHARACTERS_MAX})
        return "\n".join(filter(None, lines))


class ExtensionForm(forms.Form):
    """An extension for `member`. Cleans `rows` to assignments."""

    due_at = DeadlineField(label=_("New deadline"), required=False)
    extra_minutes = forms.IntegerField(
        label=_("Extra minutes in an exam"), min_value=0, max_value=EXTRA_MINUTES_MAX, required=False
    )
    reason = TextField(
        label=_("Reason"),
        help_text=_("Optional. The learner can read it in the export of their data."),
        max_length=200,
        required=False,
    )

    def __init__(
        self, *args: Any, classroom: Classroom, member: Membership | None, scope: str | None, **kwargs: Any
    ) -> None:
        """`scope` is the preselected choice. By default, that is the member's overdue work."""
        super().__init__(*args, **kwargs)
        self.member = member
        scopes: dict[str, list[Assignment]] = {}
        several, single = {}, {}
        items = schedule.items_of(classroom, member) if member else []
        self.overdue = [item for item in items if item.is_overdue and not item.is_exam]
        if self.overdue:
            scopes["overdue"] = [item.assignment for item in self.overdue]
            several["overdue"] = _("All overdue work (%(count)d)") % {"count": len(self.overdue)}
        for row in (item.assignment for item in items):
            scopes[str(row.pk)], single[str(row.pk)] = [row], assignments.title_of(row)
            if row.kind == Assignment.EXAM:
                several["exams"] = str(_("All exams"))
                scopes.setdefault("exams", []).append(row)
            elif row.week:
                several[row.week.plan_slug] = str(row.week)
                scopes.setdefault(row.week.plan_slug, []).append(row)
        self.fields["rows"] = forms.TypedChoiceField(
            label=_("For"),
            help_text=_("A week stands for its lessons and exercises."),
            choices=[("", _("Choose a week or an assignment")), *several.items(), *single.items()],
            coerce=scopes.__getitem__,
            initial=scope or "overdue",
        )
        self.order_fields(["rows"])

    def clean(self) -> dict[str, Any]:
        if self.member is None:
            raise forms.ValidationError(_("Choose a learner of this class."))
        return {**self.cleaned_data, "membership": self.member}

    def clean_extra_minutes(self) -> int:
        return int(self.cleaned_data["extra_minutes"] or 0)
