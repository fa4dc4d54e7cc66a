"""Begin a demo with simulated learners, and remove them."""

from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from courses import catalogue
from courses.classroom import live
from courses.classroom.access import Role, class_view
from courses.classroom.controls import console_url, control
from courses.classroom.lectures import lectures, slides
from courses.errors import Refused
from courses.models import Classroom
from courses.rehearsal import rehearsals

DEMO_LESSON = "6.1"
DEMO_COUNTS = {"careful": 5, "hasty": 4, "stuck": 7}


@require_POST
@class_view(role=Role.ASSISTANT)
def begin_demo(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Let simulated learners join. Unless the class is live, also begin a lecture in which a node dies."""
    target = rehearsals.target_of(classroom, loopback_url(request), tls=settings.SESSION_COOKIE_SECURE)
    try:
        rehearsals.begin(classroom=classroom, target=target, counts=DEMO_COUNTS)
    except Refused as error:
        messages.error(request, str(error))
        return redirect(console_url(classroom))
    if classroom.lesson:
        return redirect(console_url(classroom))
    lesson = catalogue.current().numbered(DEMO_LESSON) or catalogue.current().lessons[0]
    live.teach(classroom=classroom, lesson=lesson, is_lecture=True)
    if lesson.predict and (lecture := lectures.find_running(classroom.pk)):
        view = {"step": slides.PREDICTION, "slide": slides.PREDICTION}
        lectures.show(lecture_id=lecture.pk, lesson=lesson, view=view)
    return redirect(f"{console_url(classroom)}?demo")


@control
def remove(request: HttpRequest, classroom: Classroom) -> None:
    rehearsals.remove(classroom=classroom)


def loopback_url(request: HttpRequest) -> str:
    """Where this server listens on its own machine, regardless of the Host header."""
    server = getattr(request, "scope", {}).get("server") or ("127.0.0.1", request.get_port())
    return f"http://127.0.0.1:{server[1]}"
