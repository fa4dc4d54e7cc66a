"""The preview of a lesson for its author: `manage.py lesson preview FILE` starts the site with it.

The server watches the files of the course. When one is saved, it reads the course again, and the open page
reloads. While a file has an error, the page shows the error above the last good version.
"""

from pathlib import Path

from django.conf import settings
from django.http import HttpRequest, JsonResponse
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue
from courses.catalogue.document import LessonError

POLL_PERIOD = 0.3  # real seconds


class Preview:
    """`version` counts the good versions. `error` is what is wrong with the files now, or ""."""

    def __init__(self) -> None:
        self.content = Path(settings.LESSON_CONTENT)
        self.files = self.modified()
        self.version = 1
        self.error = ""

    def modified(self) -> dict[Path, int]:
        """When each file of the course was last modified."""
        return {path: path.stat().st_mtime_ns for path in self.content.rglob("*.*")}

    def look(self) -> None:
        """Read the course again if a file has changed."""
        try:
            files = self.modified()
        except FileNotFoundError:  # an editor is replacing it
            return
        if files == self.files:
            return
        self.files = files
        try:
            catalogue.reload(self.content)
        except LessonError as error:
            full_stop = "" if error.message.endswith(("?", ".")) else "."
            self.error = f"{Path(error.path).name}, line {error.line}: {error.message}{full_stop}"
            print(error, flush=True)
        else:
            self.error = ""
            self.version += 1
            print(f"Version {self.version} is on the page.", flush=True)


preview = Preview() if settings.PREVIEWED_LESSON else None


def address() -> str:
    """The path of the lesson's page."""
    module, file = Path(settings.PREVIEWED_LESSON).parts[-2:]
    return reverse("courses:lesson", args=[module[3:], Path(file).stem[3:]])


@never_cache
@require_safe
def state(request: HttpRequest) -> JsonResponse:
    """The version and the error, which the open page polls."""
    assert preview is not None, "urls.py has this view only in a preview"
    return JsonResponse({"version": preview.version, "error": preview.error})
