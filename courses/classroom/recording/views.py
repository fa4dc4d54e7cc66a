"""An instructor's pages about recorded sessions: list, replay, bookmarks."""

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import formats
from courses.classroom.access import Role, class_view
from courses.classroom.parts import part_response
from courses.classroom.recording import replay, sessions
from courses.classroom.recording.console_parts import SessionPart
from courses.classroom.recording.forms import BookmarkForm, ReplayForm, SessionForm
from courses.errors import Refused
from courses.models import Classroom, ClassSession
from k8sarch.site.htmx import HtmxRequest

PART = SessionPart()


def session_or_404(classroom: Classroom, session_id: int) -> ClassSession:
    return get_object_or_404(ClassSession.objects.filter(classroom=classroom), pk=session_id)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def history(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """All sessions of the class, the latest first."""
    rows = [
        (session, formats.format_duration(replay.seconds_of(session)))
        for session in replay.sessions_of(classroom)
    ]
    return render(request, "courses/recording/history.html", {"classroom": classroom, "rows": rows})


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def replay_page(request: HtmxRequest, classroom: Classroom, session_id: int) -> HttpResponse:
    """The replay of a session at the second `at`. For htmx, only the wall."""
    session = session_or_404(classroom, session_id)
    form = ReplayForm(request.GET)
    if not form.is_valid():
        raise Http404("The session is not that long.")
    duration = replay.seconds_of(session)
    snapshot = replay.wall_at(session, min(form.cleaned_data["at"] or 0, duration))
    context = {"classroom": session.classroom, "session": session, "snapshot": snapshot, "whole": duration}
    if request.htmx:
        return render(request, "courses/recording/_snapshot.html", context)
    timeline_events = replay.track_events(session)
    context |= {
        "placed": timeline_events,
        "along": round(100 * snapshot.second / duration, 2),
        "ruler": replay.ruler(session),
        "lasted": formats.format_duration(replay.seconds_of(session)),
    }
    return render(request, "courses/recording/replay.html", context)


@require_POST
@class_view(role=Role.ASSISTANT)
def begin(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    sessions.begin(classroom=classroom)
    return part_response(request, classroom, PART)


@require_POST
@class_view(role=Role.ASSISTANT)
def end(request: HtmxRequest, classroom: Classroom, session_id: int) -> HttpResponse:
    session = session_or_404(classroom, session_id)
    sessions.end(session=session, by_instructor=True)
    return part_response(request, session.classroom, PART)


@require_POST
@class_view(role=Role.ASSISTANT)
def bookmark_now(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Set a bookmark now, and begin a session if none is running."""
    form = BookmarkForm(request.POST)
    if not form.is_valid():
        return part_response(request, classroom, PART, refusal=_("Describe this moment in a few words."))
    refusal = ""
    try:
        sessions.add_bookmark(
            session=sessions.begin(classroom=classroom), message=form.cleaned_data["message"]
        )
    except Refused as error:
        refusal = str(error)
    return part_response(request, classroom, PART, refusal=refusal)


@require_POST
@class_view(role=Role.ASSISTANT)
def bookmark(request: HtmxRequest, classroom: Classroom, session_id: int) -> HttpResponse:
    """Set a bookmark at a second of a session, from its replay."""
    session = session_or_404(classroom, session_id)
    form = BookmarkForm(request.POST)
    if not form.is_valid():
        messages.error(request, _("Describe this moment in a few words."))
        return redirect_to_replay(session, 0)
    second = form.cleaned_data["at"] or 0
    try:
        sessions.add_bookmark_at_second(session=session, message=form.cleaned_data["message"], second=second)
    except Refused as error:
        messages.error(request, str(error))
    return redirect_to_replay(session, second)


@require_POST
@class_view(role=Role.ASSISTANT)
def bookmark_remove(
    request: HtmxRequest, classroom: Classroom, session_id: int, mark_id: int
) -> HttpResponse:
    session = session_or_404(classroom, session_id)
    sessions.remove_bookmark(session=session, mark_id=mark_id)
    form = ReplayForm(request.POST)
    return redirect_to_replay(session, (form.cleaned_data["at"] or 0) if form.is_valid() else 0)


@require_POST
@class_view(role=Role.ASSISTANT)
def rename(request: HtmxRequest, classroom: Classroom, session_id: int) -> HttpResponse:
    session = session_or_404(classroom, session_id)
    form = SessionForm(request.POST)
    if form.is_valid():
        sessions.rename(session=session, name=form.cleaned_data["name"])
        messages.success(request, _("The name is saved."))
    else:
        messages.error(request, _("This name cannot be shown. Nothing was changed."))
    return redirect_to_replay(session, 0)


@require_POST
@class_view(role=Role.ASSISTANT)
def remove(request: HtmxRequest, classroom: Classroom, session_id: int) -> HttpResponse:
    """Delete an ended session."""
    session = session_or_404(classroom, session_id)
    try:
        sessions.remove(session=session)
    except Refused as error:
        messages.error(request, str(error))
    return redirect("courses:sessions", class_id=classroom.pk)


def redirect_to_replay(session: ClassSession, second: int) -> HttpResponse:
    kwargs = {"class_id": session.classroom_id, "session_id": session.pk}
    return redirect(f"{reverse('courses:replay', kwargs=kwargs)}?at={second}")
