"""Forms of the projector."""

from django import forms

from courses.models import Projector


class ProjectorForm(forms.Form):
    projector = forms.ChoiceField(choices=Projector)


class SpotlightForm(forms.Form):
    """Which learner to ask, and whether their name should be shown."""

    membership = forms.IntegerField(min_value=1, max_value=2**31)
    is_named = forms.BooleanField(required=False)
