"""The console of a class consists of parts. Each has a template and a module that provides its context.

The template is `templates/courses/console/_NAME.html`; it is placed in `<div id="part-NAME">`. The module
defines `console_context(classroom, user) -> dict`. Parts in `OF_LEARNER` take the selected Membership, or
None, as a third argument. Every template also has `classroom`, `user`, `csrf_token`, `chosen` (the selected
Membership or None), `wall` (read when a template uses it) and `tile` (the selected learner's, or None).

`CONSOLE_LIVE` names the templates of a part that are updated while the page is open. Their outermost element
has an id and `{% if oob %}hx-swap-oob="true"{% endif %}`. They get the same context, with `oob` true. A
template with a text field must not be listed, because an update would delete what somebody is typing.
Contexts are computed at least once a second for each console, so use two or three queries at most.

A control is a form with method, action and `hx-post`. Its view returns `part_response(...)`.
"""

from dataclasses import dataclass
from types import ModuleType
from typing import Any

from django.contrib import messages
from django.contrib.auth.models import AnonymousUser, User
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.functional import SimpleLazyObject
from django.utils.safestring import SafeString

from courses.classroom import pace
from courses.classroom.console import lesson_choice, misconceptions, notes, selected_learner
from courses.classroom.faults import class_events, class_faults
from courses.classroom.help import copies, offers
from courses.classroom.predictions import boards
from courses.classroom.recording import sessions
from courses.classroom.wall.tiles import Wall, wall_of
from courses.models import Classroom, Membership
from courses.rehearsal import console_part
from k8sarch.site.htmx import HtmxRequest

Viewer = User | AnonymousUser


@dataclass(frozen=True, slots=True)
class Part:
    """A part of the page, and the module that provides its context."""

    name: str
    module: ModuleType


PARTS = (
    Part("head_lesson", lesson_choice),
    Part("head_event", class_events),
    Part("head_pace", pace),
    Part("side_learner", selected_learner),
    Part("side_help", copies),
    Part("side_board", boards),
    Part("side_misconceptions", misconceptions),
    Part("side_class_fault", class_faults),
    Part("side_offers", offers),
    Part("side_session", sessions),
    Part("side_rehearsal", console_part),
    Part("side_notes", notes),
)
OF_LEARNER = frozenset({"side_learner", "side_help", "side_notes"})
OF_LESSON = frozenset({"side_class_fault"})  # their fields depend on the machines of the class's lesson


def part_named(name: str) -> Part:
    return next(part for part in PARTS if part.name == name)


@dataclass(frozen=True, slots=True)
class ConsoleState:
    """What a console shows: the class, the selected learner, and the wall, which is read when needed."""

    classroom: Classroom
    chosen: Membership | None
    wall: Any  # a Wall, or a lazy object that becomes one

    @property
    def tile(self) -> Any:
        """The selected learner's tile, or a lazy object that becomes one."""
        if self.chosen is None:
            return None
        learner_id = self.chosen.learner_id
        return SimpleLazyObject(lambda: self.wall.tile_of(learner_id))


def console_state(classroom: Classroom, chosen: Membership | None, wall: Wall | None = None) -> ConsoleState:
    return ConsoleState(classroom, chosen, wall or SimpleLazyObject(lambda: wall_of(classroom)))


def context_of(part: Part, looked: ConsoleState, user: Viewer) -> dict[str, Any]:
    """The context for the templates of a part, except `oob` and `csrf_token`."""
    classroom, learner = looked.classroom, looked.chosen
    base = {
        "classroom": classroom,
        "user": user,
        "chosen": learner,
        "wall": looked.wall,
        "tile": looked.tile,
    }
    provider = part.module.console_context
    of_learner = (learner,) if part.name in OF_LEARNER else ()
    return {**base, **provider(classroom, user, *of_learner)}


def render_parts(request: HtmxRequest, looked: ConsoleState) -> dict[str, SafeString]:
    """The HTML of every part, by name."""
    return {part.name: render_part(request, part, looked) for part in PARTS}


def render_part(request: HtmxRequest, part: Part, looked: ConsoleState, **more: object) -> SafeString:
    context = {**context_of(part, looked, request.user), **more}
    return render_to_string(template_of(part.name), context, request)


def live_parts(looked: ConsoleState, user: Viewer, csrf_token: str) -> dict[str, str]:
    """The HTML of everything that is updated while the page is open, by template name."""
    found: dict[str, str] = {}
    for part in PARTS:
        names = live_names(part)
        if names:
            context = context_of(part, looked, user) | {"oob": True, "csrf_token": csrf_token}
            found |= {name: render_to_string(template_of(name), context) for name in names}
    return found


def reset_parts(names: frozenset[str], looked: ConsoleState, user: Viewer, csrf_token: str) -> list[str]:
    """These parts with empty fields, because the selected learner or the lesson changed."""
    replacements = []
    for part in PARTS:
        if part.name in names:
            context = context_of(part, looked, user) | {"csrf_token": csrf_token}
            html = render_to_string(template_of(part.name), context)
            replacements.append(f'<div id="part-{part.name}" hx-swap-oob="true">{html}</div>')
    return replacements


def live_names(part: Part) -> tuple[str, ...]:
    """The templates of a part that are updated."""
    return part.module.CONSOLE_LIVE


def template_of(name: str) -> str:
    return f"courses/console/_{name}.html"


def part_response(
    request: HtmxRequest,
    classroom: Classroom,
    name: str,
    *,
    refusal: str = "",
    chosen: Membership | None = None,
    **more: object,
) -> HttpResponse:
    """The response to a control of the part `name`.

    For htmx, this is the new part, which replaces `#part-NAME`. Its fields are empty, unless `more` has a
    `form` with errors. Without JavaScript, redirect to the console. `refusal` says why nothing was done.
    """
    if request.htmx:
        looked = console_state(classroom, chosen)
        html = render_part(request, part_named(name), looked, refusal=refusal, **more)
        return HttpResponse(f'<div id="part-{name}" hx-swap-oob="true">{html}</div>')
    if refusal:
        messages.error(request, refusal)
    address = reverse("courses:class", kwargs={"class_id": classroom.pk})
    return redirect(f"{address}?learner={chosen.learner_id}" if chosen else address)
