"""Forms of the gradebook."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from courses.form_fields import printable_text
from courses.gradebook.final_grades import CATEGORIES
from courses.limits import ASSIGNMENTS_MAX
from courses.models import Classroom
from courses.term import assignments

VIEW_FIELDS = ("week", "search", "sort", "page")


class GradebookForm(forms.Form):
    """What to show, and the selected cell. `week` is the key of the unfolded section of the table."""

    week = forms.CharField(max_length=12, required=False)
    search = forms.CharField(max_length=60, required=False)
    sort = forms.CharField(max_length=20, required=False)
    page = forms.IntegerField(min_value=1, max_value=2**31, required=False)
    learner = forms.IntegerField(min_value=1, max_value=2**31, required=False)
    column = forms.CharField(max_length=12, required=False)

    def chosen(self, *names: str) -> dict[str, Any]:
        """Those of these fields that have a valid value."""
        self.is_valid()
        return {name: value for name in names if (value := self.cleaned_data.get(name))}


class ChangeForm(forms.Form):
    """`restore` lets the computed points count again, and `excuse` leaves the assignment out."""

    points = forms.DecimalField(label=_("Points"), max_digits=7, decimal_places=2)
    reason = forms.CharField(label=_("Reason"), max_length=500)
    restore = forms.BooleanField(required=False)
    excuse = forms.BooleanField(required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self["restore"].data or self["excuse"].data:
            del self.fields["points"]

    def clean_reason(self) -> str:
        return printable_text(" ".join(self.cleaned_data["reason"].split()))


class WeightsForm(forms.Form):
    """Cleans to the `weights` and `drops` of a class. Without any weight, both are empty."""

    def __init__(self, *args: Any, classroom: Classroom, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        graded = [row for row in assignments.of_class(classroom) if row.points]
        self.points = {kind: [row.points for row in graded if row.kind == kind] for kind in CATEGORIES}
        for kind in CATEGORIES:
            self.fields[f"{kind}_weight"] = forms.IntegerField(
                label=_("Weight, in %"),
                min_value=0,
                max_value=100,
                required=False,
                initial=classroom.weights.get(kind),
            )
            self.fields[f"{kind}_drops"] = forms.IntegerField(
                label=_("Lowest scores to drop"),
                min_value=0,
                max_value=ASSIGNMENTS_MAX,
                required=False,
                initial=classroom.drops.get(kind),
            )

    def list_categories(self) -> list[dict[str, Any]]:
        return [
            {
                "label": label,
                "count": len(self.points[kind]),
                "points": sum(self.points[kind]),
                "fields": [self[f"{kind}_weight"], self[f"{kind}_drops"]],
            }
            for kind, label in CATEGORIES.items()
        ]

    def clean(self) -> dict[str, Any]:
        if self.errors:
            return self.cleaned_data
        weights, drops = self._collect("weight"), self._collect("drops")
        if weights and (total := sum(weights.values())) != 100:
            raise forms.ValidationError(_("The weights add up to %(total)d, not to 100.") % {"total": total})
        for kind, count in drops.items():
            if kind not in weights:
                self.add_error(f"{kind}_drops", _("Only a category with a weight can drop scores."))
            elif count >= len(self.points[kind]):
                self.add_error(f"{kind}_drops", _("At least one assignment must remain."))
        return {"weights": weights, "drops": drops}

    def _collect(self, suffix: str) -> dict[str, int]:
        return {kind: value for kind in CATEGORIES if (value := self.cleaned_data[f"{kind}_{suffix}"])}


class CommentForm(forms.Form):
    """With `replay`, it is about the instant `at` in that replay of an exam."""

    message = forms.CharField(label=_("Comment"), max_length=500)
    replay = forms.IntegerField(min_value=1, max_value=2**31, required=False)
    at = forms.IntegerField(min_value=0, required=False)

    def clean_message(self) -> str:
        return printable_text(" ".join(self.cleaned_data["message"].split()))
