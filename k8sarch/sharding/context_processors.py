"""Template context about the process that serves a request."""

from django.conf import settings
from django.http import HttpRequest


def served_by(request: HttpRequest) -> dict[str, str]:
    """Return the name of this process for the footer, if there can be others."""
    return {"served_by": settings.PROCESS_NAME if settings.IS_SHARDED else ""}
