"""An instructor's exercises, the library, and the page of one exercise."""

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.db.models import Max
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh

from courses import rights
from courses.authoring import drafts, library
from courses.authoring.forms import ImportForm, SharingForm, TextForm
from courses.catalogue import exercises
from courses.catalogue.document import LessonError
from courses.classroom.access import Role, class_view
from courses.errors import Refused
from courses.models import Assignment, AuthoredExercise, Classroom
from courses.models.authoring import Sharing
from courses.practice import attempts
from courses.term import assignments
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.site.htmx import HtmxRequest

LIBRARY_PAGE_SIZE = 50


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def overview(request: HtmxRequest) -> HttpResponse:
    author = library.instructor_or_403(request)
    form = ImportForm(request.POST, request.FILES) if request.method == "POST" else ImportForm()
    if form.is_valid():
        try:
            return redirect(drafts.create(author, form.cleaned_data["file"]).url)
        except (LessonError, Refused) as error:
            form.add_error("file", _describe_error(error))
    shared = AuthoredExercise.objects.filter(sharing=Sharing.LIBRARY, versions__number=1).exclude(author=None)
    pages = Paginator(shared.select_related("author").order_by("title", "pk"), LIBRARY_PAGE_SIZE)
    context = {
        "form": form,
        "own": author.exercises.annotate(version=Max("versions__number")).order_by("-changed_at"),
        "library": pages.get_page(request.GET.get("page")),
    }
    return render(request, "courses/authoring/list.html", context, status=400 if form.errors else 200)


@never_cache
@login_required
@require_safe
def page(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.readable_or_404(request, authored)
    is_own, latest = row.author_id == request.user.pk, attempts.find_exercise(row.slug)
    shown = exercises.parse(row.draft) if is_own and row.draft else latest
    assigned = dict(Assignment.objects.filter(exercise=row.slug).values_list("classroom", "pk"))
    classrooms = rights.managed_by(request.user).order_by("-created_at").prefetch_related("weeks")
    context = {
        "row": row,
        "is_own": is_own,
        "latest": latest,
        "variant": shown and shown.variant(0),
        "versions": row.versions.defer("text").reverse(),
        "classrooms": [(classroom, assigned.get(classroom.pk)) for classroom in classrooms],
        "sharing": SharingForm(initial={"sharing": row.sharing, "is_public": row.is_public}),
        "link": request.build_absolute_uri(row.url),
        "learners_link": request.build_absolute_uri(reverse("courses:exercise", args=[row.slug])),
    }
    return render(request, "courses/authoring/exercise.html", context)


@login_required
@require_POST
async def proof(request: HtmxRequest, authored: str) -> HttpResponse:
    """Begin or continue the proof, and show how far it is."""
    row = await sync_to_async(library.own_or_404)(request, authored)
    if row.is_being_proved and row.author_id:
        drafts.resume(row.author_id)
    if not request.htmx:
        return redirect(row.url)
    if not row.is_being_proved:
        return HttpResponseClientRefresh()
    return await sync_to_async(render)(request, "courses/authoring/_proof.html", {"row": row})


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def edit(request: HtmxRequest, authored: str) -> HttpResponse:
    row, excerpt = library.own_or_404(request, authored), []
    text = row.draft if row.draft and "version" not in request.GET else _load_version_text(request, row)
    form = TextForm(request.POST or None, initial={"text": text})
    if form.is_valid():
        try:
            drafts.save(row, form.cleaned_data["text"])
            return redirect(row.url)
        except (LessonError, Refused) as error:
            form.add_error(None, _describe_error(error))
            line = getattr(error, "line", 0)
            excerpt = form.cleaned_data["text"].split("\n")[line - 1 : line]
    context = {"row": row, "form": form, "excerpt": excerpt}
    return render(request, "courses/authoring/edit.html", context, status=400 if form.errors else 200)


@never_cache
@login_required
@require_safe
def download(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.readable_or_404(request, authored)
    headers = {"Content-Disposition": f'attachment; filename="{slugify(row.title) or "exercise"}.yaml"'}
    return HttpResponse(
        _load_version_text(request, row), content_type="application/yaml; charset=utf-8", headers=headers
    )


@login_required
@require_POST
def copy(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.readable_or_404(request, authored)
    try:
        row = drafts.create(library.instructor_or_403(request), _load_version_text(request, row))
        messages.success(request, _("This is your copy. Changes to the original do not affect it."))
    except (LessonError, Refused) as error:
        messages.error(request, _describe_error(error))
    return redirect(row.url)


@login_required
@require_POST
def try_out(request: HtmxRequest, authored: str) -> HttpResponse:
    """Open the learner's page, with a new cluster of the latest version."""
    row = library.readable_or_404(request, authored)
    attempt = attempts.find(owner_of(request.session), row.slug)
    if attempt is None:  # the sign-in of the admin site gives an account no learner
        messages.error(request, _("Sign out, and use “Sign in” at the foot of the page. Then try again."))
        return redirect(row.url)
    if attempt.pk:
        attempts.take_next_variant(attempt)
    else:
        attempt.variant = 0  # as it was recorded
        attempt.save()
    return redirect(attempt.url)


@login_required
@require_POST
def share(request: HtmxRequest, authored: str) -> HttpResponse:
    row, form = library.own_or_404(request, authored), SharingForm(request.POST)
    if form.is_valid():
        AuthoredExercise.objects.filter(pk=row.pk).update(**form.cleaned_data)
    return redirect(f"{row.url}#share")


@require_POST
@class_view(role=Role.INSTRUCTOR)
def assign(request: HtmxRequest, classroom: Classroom, authored: str) -> HttpResponse:
    row = library.own_or_404(request, authored)
    week = next((week for week in classroom.weeks.all() if str(week.pk) == request.POST.get("week")), None)
    try:
        assignments.assign(classroom=classroom, by=row.author, exercise=row.slug, week=week)
        messages.success(request, _("Assigned to %(name)s.") % {"name": classroom.name})
    except Refused as refusal:
        messages.error(request, str(refusal))
    return redirect(row.url)


@login_required
@require_POST
def delete(request: HtmxRequest, authored: str) -> HttpResponse:
    row = library.own_or_404(request, authored)
    if library.is_in_use(row):
        messages.error(request, _("A class or an exam uses this exercise, so it cannot be deleted."))
    elif request.POST.get("is_sure"):
        library.remove(row)
        return redirect("courses:authored_list")
    return redirect(row.url)


def _load_version_text(request: HtmxRequest, row: AuthoredExercise) -> str:
    """The latest version, or for the author the one that the query names. Raises Http404."""
    number = request.GET.get("version", "") if row.author_id == request.user.pk else ""
    version = (
        row.versions.filter(number=int(number[:9])) if number.isdecimal() else row.versions.all()
    ).last()
    if version is None:
        raise Http404("There is no such version.")
    return version.text


def _describe_error(error: LessonError | Refused) -> str:
    if isinstance(error, Refused):
        return str(error)
    return _("Line %(line)d: %(message)s") % {"line": max(error.line, 1), "message": error.message[:400]}
