"""Public pages: home, all lessons, what is not simulated."""

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses import catalogue, rights
from courses.catalogue import search, simplifications
from courses.classroom.faults.forms import fault_buttons
from courses.gradebook import assignments
from courses.learning import incidents, known, reports, reviews
from courses.models import Step
from k8sarch.cluster import KINDS_WITHOUT_EFFECT
from k8sarch.sandbox.web.identity import owner_of


@require_safe
def home(request: HttpRequest) -> HttpResponse:
    course = catalogue.current().course
    owner = owner_of(request.session)
    steps, skipped = reports.steps_of(owner), known.known_lessons(owner)
    first = reports.lesson_to_continue(course, request.session.get("path", ""), steps, skipped)
    return render(
        request,
        "courses/catalogue/home.html",
        {
            "course": course,
            "modules": course.modules,
            "next_lesson": first,
            "next_module": course.module_of(first) if first else None,
            "is_begun": bool(steps or skipped),
            "steps": steps,
            "known": skipped,
            "due_reviews": reviews.due_questions(owner, timezone.now()),
        },
    )


@require_safe
def lessons(request: HttpRequest) -> HttpResponse:
    """All lessons by module, or the lessons of the path that was last chosen in this browser."""
    course = catalogue.current().course
    if "path" in request.GET:
        chosen = course.path(request.GET["path"])
        request.session["path"] = chosen.slug if chosen else ""
    path = course.path(request.session.get("path", ""))
    owner = owner_of(request.session)
    steps, skipped = reports.steps_of(owner), known.known_lessons(owner)
    on_path = path.lessons if path else course.lessons
    context = {
        "course": course,
        "path": path,
        "on_path": on_path,
        "finished": sum(steps.get(lesson.number) == Step.DONE for lesson in on_path),
        "next_lesson": reports.lesson_to_continue(course, path.slug if path else "", steps, skipped),
        "is_begun": bool(steps or skipped),
        "modules": [path] if path else course.modules,
        "asked": assignments.assigned_lessons(owner),
        "steps": steps,
        "known": skipped,
        "due_reviews": reviews.due_questions(owner, timezone.now()),
        "mark_kinds": reports.MarkKind.choices,
        "marks": reports.marks_of(owner),
        "incidents": incidents.earned_marks(owner),
    }
    return render(request, "courses/catalogue/lessons.html", context)


@require_safe
def search_lessons(request: HttpRequest) -> HttpResponse:
    query = request.GET.get("q", "")[: search.LETTERS_MAX]
    return render(request, "courses/catalogue/search.html", {"query": query, "found": search.find(query)})


@require_safe
def glossary(request: HttpRequest) -> HttpResponse:
    return render(request, "courses/catalogue/glossary.html", {"terms": search.terms()})


@require_safe
def sources(request: HttpRequest) -> HttpResponse:
    """The sources of all lessons. Those of an incident tell its cause, so learners solve it first."""
    course, steps = catalogue.current().course, reports.steps_of(owner_of(request.session))
    lessons = () if rights.may_see_answers(request.user) else course.lessons
    hidden = [
        lesson for lesson in lessons if lesson.hides_cause(is_passed=steps.get(lesson.number, 0) > Step.WATCH)
    ]
    return render(request, "courses/catalogue/sources.html", {"modules": course.modules, "hidden": hidden})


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
    return render(
        request, "courses/catalogue/notes.html", {"lesson": lesson, "faults": fault_buttons(lesson)}
    )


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
    context = {"packages": simplifications.package_notes(), "stored": KINDS_WITHOUT_EFFECT}
    return render(request, "courses/catalogue/not_simulated.html", context)
