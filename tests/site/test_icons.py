"""The cached `lucide` tag renders what the library renders."""

from django.template import Context, Engine, Template
from django.utils import translation

SOURCE = """{% load lucide %}
{% lucide "x" %} {% lucide "x" size=14 %} {% lucide "check" size=14 class=name aria_label=_("Yes") %}"""


def test_cached_icons_equal_those_of_the_library_in_each_language():
    original = Engine(libraries={"lucide": "lucide.templatetags.lucide"}).from_string(SOURCE)
    for language, word in (("en", "Yes"), ("de", "Ja"), ("en", "Yes")):
        with translation.override(language):
            context = Context({"name": '"><script>'})
            html = Template(SOURCE).render(context)

            assert html == original.render(context)
            assert f'aria-label="{word}"' in html and "<script>" not in html
