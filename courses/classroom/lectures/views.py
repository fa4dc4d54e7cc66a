"""The page on which a learner follows a lecture, and what a console requests for one."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.classroom.access import Role, class_view
from courses.classroom.controls import clean, control
from courses.classroom.lectures import answers, lectures
from courses.classroom.lectures.forms import ViewForm
from courses.errors import Refused
from courses.models import Classroom, Lecture, Membership
from k8sarch.sandbox.web.identity import known_owner


def _lesson_or_404(lecture: Lecture) -> Lesson:
    lesson = catalogue.current().numbered(lecture.lesson)
    if lesson is None:
        raise Http404(_("This lesson no longer exists."))
    return lesson


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def steps(request: HttpRequest, classroom: Classroom, lecture_id: int) -> HttpResponse:
    """The steps of the console. It requests them when the cluster reports progress."""
    lecture = get_object_or_404(classroom.lectures, pk=lecture_id)
    return render(request, "courses/lecture/_steps.html", lectures.build_page_context(lecture))


@control
def show(request: HttpRequest, classroom: Classroom, lecture_id: int) -> None:
    lesson = _lesson_or_404(get_object_or_404(classroom.lectures, pk=lecture_id))
    lectures.show(lecture_id=lecture_id, lesson=lesson, view=clean(ViewForm(request.POST, lesson=lesson)))


@never_cache
@require_safe
def follow(request: HttpRequest, lecture_id: int) -> HttpResponse:
    """After the end of the lecture, this leads to its lesson."""
    lecture = get_object_or_404(Lecture, pk=lecture_id)
    members = Membership.objects.filter(classroom=lecture.classroom_id).select_related("classroom")
    membership = get_object_or_404(members, learner=known_owner(request.session) or "-")
    lesson = _lesson_or_404(lecture)
    if lecture.ended_at is not None or not membership.classroom.is_live_for(membership):
        return redirect(lesson.url)
    lectures.attend(lecture=lecture, lesson=lesson, membership=membership)
    context = lectures.build_page_context(lecture) | _describe_answers(lecture, lesson, membership.learner_id)
    return render(request, "courses/lecture/page.html", context)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def answer(request: HttpRequest, lecture_id: int) -> HttpResponse:
    """A follower's own answers, after saving the one that is posted."""
    owner = known_owner(request.session) or "-"
    lecture = get_object_or_404(Lecture, pk=lecture_id, attendances__membership__learner=owner)
    lesson, refusal = _lesson_or_404(lecture), ""
    if request.method == "POST":
        try:
            answers.save(lecture=lecture, lesson=lesson, owner=owner, data=request.POST)
        except Refused as error:
            refusal = str(error)
    context = {**_describe_answers(lecture, lesson, owner), "refusal": refusal}
    return render(request, "courses/lecture/_own_answers.html", context)


def _describe_answers(lecture: Lecture, lesson: Lesson, owner: str) -> dict[str, Any]:
    return {
        "lecture": lecture,
        "lesson": lesson,
        "answers": answers.list_own(lecture, lesson, owner),
        "spec": catalogue.current().clusters[lesson.cluster],
    }
