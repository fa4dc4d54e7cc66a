"""The parts of an instructor's console: their protocol, and how they are rendered.

Each feature defines its parts in a module `console_parts.py`; `console/registry.py` lists them. A control in
a part is a form with method, action and `hx-post`. Its view returns `part_response(...)`.
"""

from enum import Enum, auto
from functools import cached_property
from typing import Any, Protocol

from django.contrib import messages
from django.contrib.auth.models import AnonymousUser, User
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.functional import SimpleLazyObject
from django.utils.safestring import SafeString

from courses.classroom.memo import followed
from courses.classroom.wall.tiles import Tile, Wall, wall_of
from courses.models import Classroom, Membership
from k8sarch.site.htmx import HtmxRequest


class ConsoleState:
    """What one console shows: the class, the instructor, and the selected learner or None.

    The wall is read when it is first used.
    """

    def __init__(
        self, classroom: Classroom, user: User | AnonymousUser, chosen: Membership | None = None
    ) -> None:
        self.classroom, self.user, self.chosen = classroom, user, chosen

    @cached_property
    def wall(self) -> Wall:
        return wall_of(self.classroom)

    @property
    def tile(self) -> Tile | None:
        """The tile of the selected learner."""
        return _tile_of(self.classroom, self.chosen.learner_id) if self.chosen else None


@followed
def _tile_of(classroom: Classroom, learner_id: str) -> Tile | None:
    return wall_of(classroom).tile_of(learner_id)


class Selection(Enum):
    """Something that the instructor chooses on the console."""

    LEARNER = auto()
    LESSON = auto()


class ConsolePart(Protocol):
    """A part of the console. Subclass this to inherit the defaults."""

    name: str
    """The template is `courses/console/_NAME.html`, and the page places it in `<div id="part-NAME">`."""

    live_templates: tuple[str, ...]
    """The templates within the part that are updated while the page is open.

    Their outermost element has an id and `{% if oob %}hx-swap-oob="true"{% endif %}`. Do not list one with a
    text field: an update would delete what somebody is typing.
    """

    depends_on: Selection | None = None
    """When this selection changes, the whole part is replaced and its fields are emptied."""

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        """Return what the templates need besides `classroom`, `user`, `chosen` and `tile`.

        An open console calls this again when a table that the part has read changes. Read the time and
        the memory of the process through `memo.polled` functions, or the part will not follow them.
        """
        return {}


def _build_context(part: ConsolePart, state: ConsoleState) -> dict[str, Any]:
    return {
        "classroom": state.classroom,
        "user": state.user,
        "chosen": state.chosen,
        "tile": SimpleLazyObject(lambda: state.tile) if state.chosen else None,
        **part.get_context(state),
    }


def template_path(name: str) -> str:
    return f"courses/console/_{name}.html"


def render_part(request: HtmxRequest, part: ConsolePart, state: ConsoleState, **extra: object) -> SafeString:
    return render_to_string(template_path(part.name), {**_build_context(part, state), **extra}, request)


def render_live_templates(part: ConsolePart, state: ConsoleState, csrf_token: str) -> dict[str, str]:
    """Render the live templates of a part for a WebSocket. Returns the HTML by template name."""
    context = _build_context(part, state) | {"oob": True, "csrf_token": csrf_token}
    return {name: render_to_string(template_path(name), context) for name in part.live_templates}


def render_replacement(part: ConsolePart, state: ConsoleState, csrf_token: str) -> str:
    """Render a whole part with empty fields for a WebSocket."""
    context = _build_context(part, state) | {"csrf_token": csrf_token}
    return _out_of_band(part, render_to_string(template_path(part.name), context))


def _out_of_band(part: ConsolePart, html: str) -> str:
    return f'<div id="part-{part.name}" hx-swap-oob="true">{html}</div>'


def console_url(classroom: Classroom, chosen: Membership | None = None) -> str:
    """The URL of the console, with that learner selected."""
    url = reverse("courses:live", kwargs={"class_id": classroom.pk})
    return f"{url}?learner={chosen.learner_id}" if chosen else url


def part_response(
    request: HtmxRequest,
    classroom: Classroom,
    part: ConsolePart,
    *,
    refusal: str = "",
    chosen: Membership | None = None,
    **extra: object,
) -> HttpResponse:
    """The response to a control of `part`. `refusal` says why nothing was done.

    For htmx, this is the new part. Its fields are empty, unless `extra` has a form with errors. Without
    JavaScript, it is a redirect to the console.
    """
    if request.htmx:
        state = ConsoleState(classroom, request.user, chosen)
        return HttpResponse(_out_of_band(part, render_part(request, part, state, refusal=refusal, **extra)))
    if refusal:
        messages.error(request, refusal)
    return redirect(console_url(classroom, chosen))
