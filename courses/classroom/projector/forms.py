"""Forms of the projector."""

from django import forms

from courses.models import Projector


class ProjectorForm(forms.Form):
    projector = forms.ChoiceField(choices=Projector)
