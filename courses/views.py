"""Public pages: home, the course and its lessons, the components, search, what is not simulated."""

from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue, rights
from courses.catalogue import search, simplifications
from courses.learning import course_map, incidents, known, reports, reviews
from courses.models import Step
from courses.term import schedule
from k8sarch.cluster import KINDS_WITHOUT_EFFECT
from k8sarch.sandbox.web.identity import owner_of


def _progress(request: HttpRequest) -> dict[str, Any]:
    """The visitor's progress in the whole course and in the path that this browser follows."""
    course, owner = catalogue.current().course, owner_of(request.session)
    path = course.path(course.choose_path(request.session.get("path")))
    steps, skipped = reports.steps_of(owner), known.known_lessons(owner)
    following = reports.lesson_to_continue(course, path.slug if path else "", steps, skipped)
    return {
        "course": course,
        "path": path,
        "steps": steps,
        "known": skipped,
        "is_begun": bool(steps or skipped),
        "next_lesson": following,
        "map": course_map.map_of(course, steps, skipped, following),
        "due_reviews": reviews.due_questions(owner, timezone.now()),
    }


@require_safe
def home(request: HttpRequest) -> HttpResponse:
    return render(request, "courses/catalogue/home.html", _progress(request))


@require_safe
def course_page(request: HttpRequest) -> HttpResponse:
    """The course as a map of the architecture."""
    context = _progress(request)
    context["finished"] = sum(tile.done for tile in context["map"].tiles)
    context["asked"] = schedule.to_do_of(owner_of(request.session))
    return render(request, "courses/catalogue/course.html", context)


@require_safe
def component_page(request: HttpRequest, component: str) -> HttpResponse:
    """The reference page of a component."""
    course, owner = catalogue.current().course, owner_of(request.session)
    page = course.components.get(component)
    if page is None:
        raise Http404(f"There is no component {component}.")
    steps, skipped = reports.steps_of(owner), known.known_lessons(owner)
    context = {
        "course": course,
        "component": page,
        "talks": [(course.components[key], text) for key, text in page.talks],
        "lessons": course_map.states_of(page.lessons, steps, skipped),
        "related": course_map.states_of(page.related, steps, skipped),
        "socket": f"/ws/home/{page.key}/",
    }
    return render(request, "courses/catalogue/component.html", context)


@require_safe
def lessons(request: HttpRequest) -> HttpResponse:
    """All lessons by module, or the lessons of the path that was last chosen in this browser."""
    course = catalogue.current().course
    if "path" in request.GET:
        request.session["path"] = course.choose_path(request.GET["path"])
    context, owner = _progress(request), owner_of(request.session)
    path = course.path(request.session.get("path", ""))
    on_path = path.lessons if path else course.lessons
    context |= {
        "path": path,
        "on_path": on_path,
        "finished": sum(context["steps"].get(lesson.number) == Step.DONE for lesson in on_path),
        "modules": [path] if path else course.modules,
        "asked": schedule.to_do_of(owner),
        "marks": reports.marks_of(owner),
        "incidents": incidents.earned_marks(owner),
    }
    return render(request, "courses/catalogue/lessons.html", context)


@never_cache
@require_safe
def path_end(request: HttpRequest, path_slug: str) -> HttpResponse:
    """Sum up a path, and offer the others. A summary gives answers away, so open lessons have none."""
    course, steps = catalogue.current().course, reports.steps_of(owner_of(request.session))
    path = course.path(path_slug)
    if path is None:
        raise Http404(f"There is no path {path_slug}.")
    finished = [lesson for lesson in path.lessons if steps.get(lesson.number) == Step.DONE]
    context = {
        "course": course,
        "path": path,
        "finished": finished,
        "is_over": len(finished) == len(path.lessons),
    }
    return render(request, "courses/catalogue/path_end.html", context)


@require_safe
def search_lessons(request: HttpRequest) -> HttpResponse:
    query = request.GET.get("q", "")[: search.LETTERS_MAX]
    return render(request, "courses/catalogue/search.html", {"query": query, "found": search.find(query)})


@require_safe
def glossary(request: HttpRequest) -> HttpResponse:
    return render(request, "courses/catalogue/glossary.html", {"terms": catalogue.current().terms})


@require_safe
def sources(request: HttpRequest) -> HttpResponse:
    """The sources of all lessons. Those of an incident tell its cause, so learners solve it first. Those
    of a lesson that is still ahead are folded, because they can answer a prediction."""
    course, steps = catalogue.current().course, reports.steps_of(owner_of(request.session))
    lessons = () if rights.may_see_answers(request.user) else course.lessons
    hidden = [
        lesson for lesson in lessons if lesson.hides_cause(is_passed=steps.get(lesson.number, 0) > Step.WATCH)
    ]
    folded = [lesson for lesson in lessons if steps.get(lesson.number, 0) <= Step.PREDICT]
    context = {"modules": course.modules, "hidden": hidden, "folded": folded}
    return render(request, "courses/catalogue/sources.html", context)


@require_safe
def what_next(request: HttpRequest) -> HttpResponse:
    """What learners can do after the course."""
    course = catalogue.current().course
    if course.what_next is None:
        raise Http404("The course does not say what comes next.")
    return render(request, "courses/catalogue/what_next.html", {"next": course.what_next})


@login_required
@require_safe
def notes(request: HttpRequest, module: str, slug: str) -> HttpResponse:
    """Notes for instructors: the lesson with all its answers."""
    if not rights.may_see_answers(request.user):
        raise PermissionDenied
    _course, lesson = catalogue.lesson_or_404(module, slug)
    return render(request, "courses/catalogue/notes.html", {"lesson": lesson})


@never_cache
@require_safe
def handout(request: HttpRequest, module: str, slug: str = "") -> HttpResponse:
    """A lesson or a module on paper. It has answers, so learners see only what they have finished."""
    course_module = catalogue.module_or_404(module)
    single_lesson = catalogue.lesson_or_404(module, slug)[1] if slug else None
    steps, sees_all = reports.steps_of(owner_of(request.session)), rights.may_see_answers(request.user)
    context = {
        "title": f"{single_lesson.number} {single_lesson.title}"
        if single_lesson
        else f"{course_module.number} {course_module.title}",
        "one": single_lesson,
        "lessons": [
            lesson
            for lesson in ([single_lesson] if single_lesson else course_module.lessons)
            if sees_all or steps.get(lesson.number) == Step.DONE
        ],
    }
    return render(request, "courses/catalogue/handout.html", context)


@require_safe
def not_simulated(request: HttpRequest) -> HttpResponse:
    context = {"activities": simplifications.notes_by_activity(), "stored": KINDS_WITHOUT_EFFECT}
    return render(request, "courses/catalogue/not_simulated.html", context)
