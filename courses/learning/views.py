"""Pages of a lesson."""

from contextlib import suppress

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from courses import catalogue, rights
from courses.catalogue.lesson import Lesson
from courses.catalogue.point import Point
from courses.catalogue.tour import tour_of
from courses.learning import incidents, known, points, progress, reports, reviews, tries
from courses.learning.forms import AnswerForm, CardsForm, PredictionForm
from courses.learning.signals import lesson_page_wanted
from courses.models import Assignment, QuizAnswer, Step
from courses.preview import preview
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import ServerBusy
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.site.htmx import HtmxRequest

GRADED_ASSIGNMENTS = Prepared(
    lambda owner, lesson: Assignment.objects.filter(
        classroom__memberships__learner=owner, lesson=lesson, points__gt=0, participation_percent__lt=100
    ).values_list("pk")
)


@never_cache
@require_safe
def lesson(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    course, lesson = catalogue.lesson_or_404(module, slug)
    lesson_page_wanted.send(None, owner=known_owner(request.session), lesson=lesson)
    context = {
        **strip_context(request, lesson),
        "course": course,
        "module": course.module_of(lesson),
        "socket": f"/ws/lessons/{module}/{slug}/",
        "preview": preview,
        "tour": tour_of(lesson),
        "may_see_notes": rights.may_see_answers(request.user),
    }
    template = "one_page.html" if request.GET.get("view") == "page" else "page.html"
    return render(request, f"courses/lesson/{template}", context)


@never_cache
@require_safe
def strip(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """The current strip. The page requests it when the cluster reports progress."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    return render(request, "courses/lesson/_strip.html", strip_context(request, lesson))


@require_POST
def predict(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    _course, lesson = catalogue.lesson_or_404(module, slug)
    if lesson.predict is None:
        return strip_response(request, lesson)
    form = PredictionForm(
        request.POST, predict=lesson.predict, spec=catalogue.current().clusters[lesson.cluster]
    )
    if not form.is_valid():
        return strip_response(request, lesson, predict_form=form)
    # If the prediction is closed, the new strip says so.
    with suppress(progress.PredictionClosed):
        progress.commit_prediction(owner=owner_of(request.session), lesson=lesson, **form.cleaned_data)
    return strip_response(request, lesson)


@require_POST
def explain(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """Check the cards of the causal chain, or show their solution."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    owner = owner_of(request.session)
    if progress.is_held_before_explaining(owner, lesson):  # the strip says so
        return strip_response(request, lesson)
    if "show" in request.POST:
        progress.show_solution(owner=owner, lesson=lesson)
        return strip_response(request, lesson)
    form = CardsForm(request.POST)
    if not form.is_valid():
        return strip_response(request, lesson, cards_form=form)
    data = form.cleaned_data
    progress.check_cards(owner=owner, lesson=lesson, question=data["question"], order=data["card"])
    return strip_response(request, lesson)


@require_POST
def hint(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """Open the next hint, or say when it opens."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    opened = progress.open_hint(owner=owner_of(request.session), lesson=lesson)
    return strip_response(request, lesson) if opened else strip_response(request, lesson, is_hint_early=True)


@require_POST
def answer(request: HtmxRequest, module: str, slug: str, quiz: str) -> HttpResponse:
    _course, lesson = catalogue.lesson_or_404(module, slug)
    question = lesson.quiz(quiz)
    if question is None:
        raise Http404(f"There is no quiz {quiz} in this lesson.")
    owner = owner_of(request.session)
    if progress.is_held_before_explaining(owner, lesson) or quiz in reports.find_withheld(owner, lesson):
        return strip_response(request, lesson)
    if lesson.incident and lesson.hides_cause(is_passed=reports.strip_of(owner, lesson).is_passed):
        return strip_response(request, lesson)
    form = AnswerForm(request.POST, quiz=question)
    if not form.is_valid():
        return strip_response(request, lesson, quiz_forms={quiz: form})
    progress.answer_quiz(owner=owner, lesson=lesson, quiz=question, choice=form.cleaned_data["choice"])
    return strip_response(request, lesson, just_answered=quiz)


@require_POST
def finish_block(request: HtmxRequest, module: str, slug: str, key: str) -> HttpResponse:
    """Judge a pick, or record that the learner went through a block in which there is nothing to judge."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    owner, block = owner_of(request.session), lesson.block(key)
    if isinstance(block, Point) and not progress.is_held_before_explaining(owner, lesson):
        points.answer(owner=owner, lesson=lesson, point=block, shape=request.POST.get("shape", ""))
    elif block is not None and block.is_self_reported:
        progress.save_block(owner=owner, lesson=lesson, block=block)
    return strip_response(request, lesson)


def strip_context(request: HtmxRequest, lesson: Lesson) -> dict[str, object]:
    owner = owner_of(request.session)
    strip = reports.strip_of(owner, lesson)
    course = catalogue.current().course_of(lesson)
    path = course.choose_path(request.session.get("path"))
    graded = GRADED_ASSIGNMENTS.rows(owner=owner, lesson=lesson.number)
    following = finished_path = None
    if strip.step == Step.DONE:
        state = reports.steps_of(owner), known.known_lessons(owner)
        is_on_path = lesson in course.lessons_on(path)
        following = reports.next_unfinished(course.lessons_on(path if is_on_path else ""), *state, lesson)
        finished_path = course.path(path) if is_on_path and not following else None
        following = following or reports.first_unfinished(course.lessons, *state)
    return {
        "lesson": lesson,
        "strip": strip,
        "is_graded": bool(graded),
        "hides_cause": lesson.hides_cause(is_passed=strip.knows_cause),
        "continue_with": following,
        "finished_path": finished_path,
        "spec": catalogue.current().clusters[lesson.cluster],
    }


def strip_response(
    request: HtmxRequest, lesson: Lesson, just_answered: str = "", **forms: object
) -> HttpResponse:
    """The new strip for htmx. Without JavaScript, redirect to the lesson's page. `forms` are those that were
    refused.
    """
    if request.htmx:
        context = {**strip_context(request, lesson), **forms}
        return render(request, "courses/lesson/_strip.html", context)
    if "is_hint_early" in forms:
        messages.info(
            request,
            _("The next hint opens after a minute, or when you look at what the last hint mentions."),
        )
    elif forms:
        messages.error(request, _("Choose an answer first."))
    return redirect(f"{lesson.url}#answer-{just_answered}" if just_answered else f"{lesson.url}#strip")


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def review(request: HtmxRequest) -> HttpResponse:
    """Ask the next question that is due, or show the result of an answer."""
    owner, now = owner_of(request.session), timezone.now()
    context: dict[str, object] = {}
    if request.method == "POST":
        asked = reviews.find_question(owner, request.POST.get("lesson", ""), request.POST.get("question", ""))
        form = AnswerForm(request.POST, quiz=asked.quiz) if asked else None
        if asked is None or form is None or not form.is_valid():
            return redirect("courses:review")
        chosen = asked.quiz.choices[form.cleaned_data["choice"]]
        reviews.record_answer(owner=owner, asked=asked, chosen=chosen, now=now)
        context = {"asked": asked, "chosen": chosen}
    due = reviews.due_questions(owner, now)
    return render(
        request, "courses/lesson/review.html", {"asked": due[0] if due else None, "due": due, **context}
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def skip(request: HtmxRequest, module: str) -> HttpResponse:
    """A test on a module. Learners who pass it can skip the module."""
    course_module = catalogue.module_or_404(module)
    data = request.POST if request.method == "POST" else None
    questions = [
        (lesson, quiz, AnswerForm(data, quiz=quiz, prefix=f"{lesson.number}-{quiz.name}"))
        for lesson, quiz in known.quizzes_of(course_module)
    ]
    if not questions:
        raise Http404(f"The module {module} has no questions.")
    context: dict[str, object] = {"module": course_module, "asked": questions}
    if data is None or not all(form.is_valid() for _lesson, _quiz, form in questions):
        return render(request, "courses/lesson/skip.html", context)
    answers = [(lesson, quiz, quiz.choices[form.cleaned_data["choice"]]) for lesson, quiz, form in questions]
    chosen_in = [(lesson, chosen) for lesson, _quiz, chosen in answers]
    if to_repeat := known.grade_test(
        owner=owner_of(request.session), module=course_module, answers=chosen_in
    ):
        missed = [(quiz, chosen) for _lesson, quiz, chosen in answers if not chosen.is_right]
        context |= {"helpful": to_repeat, "right": len(answers) - len(missed), "missed": missed}
        return render(request, "courses/lesson/skip.html", context)
    messages.success(
        request, _("All answers are right. You can skip %(module)s.") % {"module": course_module.title}
    )
    return redirect(f"{reverse('courses:lessons')}#module-{course_module.number}")


@require_POST
async def check(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """Judge the exercise of a lesson. A success goes on the tape, and the socket saves it like any other."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    owner = await sync_to_async(owner_of)(request.session)
    sandbox_ids = await sync_to_async(sandboxes.list_lesson_sandboxes)([owner], lesson.number)
    answer: dict[str, object] = {"refusal": _("Your cluster is not ready yet. Try again in a moment.")}
    if sandbox_ids and lesson.variant is not None:
        try:
            result = await sandboxes.assess(sandbox_ids[0], lesson.variant.criteria, owner)
            answer = {"result": result}
            if not result.is_passed:
                await sync_to_async(tries.add_check)(owner, lesson.number, result)
        except RequestError as error:
            answer = {"refusal": str(error)}
    context = await sync_to_async(strip_context)(request, lesson)
    return await sync_to_async(render)(request, "courses/lesson/_strip.html", {**context, **answer})


@never_cache
@require_safe
async def incident(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """Show how the learner handled an incident. The page asks again until the server has compared the
    clusters.
    """
    _course, lesson = catalogue.lesson_or_404(module, slug)
    owner = await sync_to_async(owner_of)(request.session)
    solved = await sync_to_async(incidents.find_solved_row)(owner, lesson)
    if solved is None:
        raise Http404(_("You have not solved this incident yet."))
    context: dict[str, object] = {"lesson": lesson}
    if not solved.judged:
        try:
            job = await incidents.judge(solved, lesson)
            context["refusal"] = job.error
            if job.is_done:
                await solved.arefresh_from_db()
        except RequestError as error:
            context["refusal"] = str(error)
        except ServerBusy:  # the page asks again
            pass
    answers = [answer async for answer in QuizAnswer.objects.filter(learner=owner, lesson=lesson.number)]
    context["report"] = incidents.report_of(solved, answers)
    return await sync_to_async(render)(request, "courses/lesson/_incident.html", context)


@never_cache
@require_safe
def post_mortem(request: HtmxRequest, module: str, slug: str) -> HttpResponse:
    """Sum up an incident on a page to print, for the learner who solved it."""
    _course, lesson = catalogue.lesson_or_404(module, slug)
    owner = owner_of(request.session)
    solved = incidents.find_solved_row(owner, lesson)
    strip = reports.strip_of(owner, lesson)
    if solved is None or not solved.judged or not strip.knows_cause:
        raise Http404(_("Solve the incident first. Then you find its post-mortem here."))
    context = {"lesson": lesson, "solved": solved, "report": strip.incident}
    return render(request, "courses/lesson/post_mortem.html", context)
