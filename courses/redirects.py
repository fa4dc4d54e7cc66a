"""Redirect the old address of a lesson, and of every page below it."""

from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect
from django.urls.converters import PathConverter
from django.utils.encoding import escape_uri_path
from django.views.decorators.http import require_safe

from courses import catalogue


class MovedLessonConverter(PathConverter):
    """Matches MODULE/OLD-SLUG/REST, and gives the view the new path."""

    regex = "[^/]+/[^/]+/.*"

    def to_python(self, value: str) -> str:
        module_slug, slug, rest = value.split("/", 2)
        lesson = catalogue.current().find_moved(module_slug, slug)
        if lesson is None:
            raise ValueError(value)  # Django then tries the next URL pattern
        return lesson.url + escape_uri_path(rest)


@require_safe
def redirect_to_lesson(request: HttpRequest, address: str) -> HttpResponse:
    query = request.GET.urlencode()
    return HttpResponsePermanentRedirect(f"{address}?{query}" if query else address)
