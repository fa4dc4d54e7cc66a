"""The summary of a session."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses.classroom.access import Role, class_view
from courses.classroom.controls import control
from courses.classroom.sessions import sessions, summary
from courses.models import Classroom
from k8sarch.sandbox import api as sandboxes


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def summary_page(request: HttpRequest, classroom: Classroom, session_id: int) -> HttpResponse:
    session = get_object_or_404(classroom.sessions, pk=session_id)
    lectures = [
        {
            "title": summary.describe_lesson(lecture.lesson),
            "followers": lecture.attendances.count(),
            "sandbox": lecture.sandbox and sandboxes.load_record(lecture.sandbox),
        }
        for lecture in session.lectures.order_by("pk")
    ]
    context = {
        "classroom": classroom,
        "session": session,
        "lectures": lectures,
        "figures": summary.count_work(session),
        "events": summary.list_events(session),
    }
    return render(request, "courses/console/session.html", context)


@control
def remove(request: HttpRequest, classroom: Classroom, session_id: int) -> None:
    sessions.remove(session=get_object_or_404(classroom.sessions, pk=session_id))
