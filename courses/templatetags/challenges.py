"""Template tags of design challenges."""

from django import template

from courses.learning.challenges import result_of
from k8sarch.sandbox.api import find_job

register = template.Library()
register.simple_tag(result_of, name="challenge_result")
register.simple_tag(find_job)
