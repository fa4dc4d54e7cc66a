"""Template filters for scores."""

from django import template

from courses import formats
from courses.gradebook import final_grades, grades
from courses.term import assignments, dates

register = template.Library()

register.filter("points", formats.format_points)
register.filter("percent", formats.format_percent)
register.filter("column_key", grades.key_of)
register.filter("assignment_title", assignments.title_of)
register.filter("assignment_url", assignments.url_of)
register.filter("final_weight", final_grades.weight_of)
register.filter("delay_until", dates.describe_delay)
