"""The form in which a console says what it shows."""

from typing import Any

from django import forms

from courses.catalogue.lesson import Lesson
from courses.classroom.lectures.slides import list_slides
from courses.limits import SLIDE_OUTPUT_MAX
from k8sarch.explain import OF_MAX
from k8sarch.explain.scenes import SCENES

WORD = r"^[\w.-]+$"


class ViewForm(forms.Form):
    """`step` is the address of the step, which differs from its `slide` at a turning point. `message` is a
    sentence that only the console knows, and `output` its terminal. `console` tells the consoles apart."""

    step = forms.RegexField(WORD, max_length=100)
    scene = forms.ChoiceField(choices=[(name, name) for name in SCENES], required=False)
    focus = forms.RegexField(r"^\S+$", max_length=OF_MAX, required=False)
    message = forms.CharField(max_length=500, required=False)
    output = forms.CharField(max_length=2 * SLIDE_OUTPUT_MAX, required=False)  # a form doubles line breaks
    console = forms.RegexField(WORD, max_length=20, required=False)

    def __init__(self, *args: Any, lesson: Lesson) -> None:
        super().__init__(*args)
        self.fields["slide"] = forms.ChoiceField(choices=[(name, name) for name in list_slides(lesson)])
