"""The console's section about misconceptions: counts without names."""

from typing import Any

from django.contrib.auth.models import AnonymousUser, User

from courses.models import Classroom

CONSOLE_LIVE = ("side_misconceptions",)


def console_context(classroom: Classroom, user: User | AnonymousUser) -> dict[str, Any]:
    """Empty, because the template reads the wall."""
    return {}
