"""The console of a class, and its controls for the lesson and the mode."""

from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.middleware.csrf import get_token
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.classroom import groups, live, plans
from courses.classroom.access import Role, class_view
from courses.classroom.console.forms import ConsoleForm, HoldForm, TeachForm
from courses.classroom.console.parts import PARTS, render_part
from courses.classroom.controls import clean, control
from courses.classroom.faults.forms import ClassFaultForm
from courses.classroom.help.forms import MessageForm, QuestionForm
from courses.classroom.lectures import lectures
from courses.classroom.projector.forms import ProjectorForm
from courses.classroom.public_urls import join_url, short_url
from courses.classroom.wall.tiles import wall_of
from courses.models import Classroom


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def console_page(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """One of three pages: before a live class, in a lecture, and while the class works alone."""
    form = ConsoleForm(request.GET)
    learner_id = form.cleaned_data["learner"] if form.is_valid() else ""
    lesson, lecture = catalogue.current().numbered(classroom.lesson), lectures.find_running(classroom.pk)
    week = plans.current_week(classroom)
    week_plan = plans.build_plan(week) if week else None
    context = {
        "classroom": classroom,
        "lesson": lesson,
        "can_be_followed": lesson is not None and lectures.can_be_followed(lesson),
        "lesson_sections": [week_plan, *catalogue.current().course.modules],
        "week_plan": week_plan,
        "chosen_id": learner_id,
        "parts": {name: render_part(name, classroom, learner_id, get_token(request)) for name in PARTS},
        "join_shown": short_url(join_url(request)),
        "is_here_only": not settings.CLASSROOM_HOSTS,
        "message_form": MessageForm(auto_id="message-%s"),
        "question_form": QuestionForm(auto_id="question-%s"),
        "questions": plans.list_questions(classroom, lesson),
    }
    if lesson is None:
        sessions = classroom.sessions.exclude(ended_at=None).order_by("-started_at")
        return render(request, "courses/console/start.html", {**context, "sessions": sessions})
    if lecture is not None:
        return render(request, "courses/console/lecture.html", context | lectures.build_page_context(lecture))
    return render(request, "courses/console/alone.html", context | _describe_working_alone(classroom, lesson))


def _describe_working_alone(classroom: Classroom, lesson: Lesson) -> dict[str, Any]:
    return {
        "wall": wall_of(classroom),
        "hold_form": HoldForm(initial={"before": classroom.held_before or ""}, lesson=lesson),
        "projector_form": ProjectorForm(initial={"projector": classroom.projector}),
        "fault_form": ClassFaultForm(lesson=lesson) if lesson.task else None,
    }


@control
def teach(request: HttpRequest, classroom: Classroom) -> None:
    """Bring the class to a lesson. Without one, this only leads to the console."""
    data = clean(TeachForm(request.POST))
    if data["lesson"] is not None:
        group = groups.select_group(request, classroom)
        live.teach(classroom=classroom, lesson=data["lesson"], is_lecture=not data["is_alone"], group=group)


@control
def end(request: HttpRequest, classroom: Classroom) -> None:
    live.end(classroom=classroom)


@control
def hold(request: HttpRequest, classroom: Classroom) -> None:
    form = HoldForm(request.POST, lesson=catalogue.current().numbered(classroom.lesson))
    live.hold(classroom=classroom, before=clean(form)["before"])
