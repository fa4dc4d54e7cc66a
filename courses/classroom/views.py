"""An instructor's classes, and a learner's cluster."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required, permission_required
from django.contrib.auth.models import User
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from courses import rights
from courses.classroom import classes
from courses.classroom.access import Role, class_view
from courses.classroom.forms import ClassForm, JoiningForm
from courses.errors import Refused
from courses.identity import users
from courses.learning import reports
from courses.models import Classroom
from courses.practice import attempts
from k8sarch.site.htmx import HtmxRequest


@never_cache
@login_required
@require_safe
def teach(request: HtmxRequest) -> HttpResponse:
    context = {
        "classrooms": rights.classrooms_of(request.user),
        "makes_classes": request.user.has_perm(users.CREATE_CLASSES),
    }
    return render(request, "courses/classroom/teach.html", context)


@never_cache
@login_required
@permission_required(users.CREATE_CLASSES, raise_exception=True)
@require_http_methods(["GET", "HEAD", "POST"])
def class_new(request: HtmxRequest) -> HttpResponse:
    form = ClassForm(request.POST or None)
    if request.method == "POST" and form.is_valid():
        assert isinstance(request.user, User), "login_required lets nobody else in"
        try:
            created = classes.create(instructor=request.user, name=form.cleaned_data["name"])
        except Refused as refusal:
            form.add_error("name", str(refusal))
        else:
            return redirect("courses:class", class_id=created.pk)
    return render(
        request, "courses/classroom/class_new.html", {"form": form}, status=400 if form.errors else 200
    )


@require_POST
@class_view(role=Role.ASSISTANT)
def class_joining(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    form = JoiningForm(request.POST)
    if form.is_valid():
        classes.set_open(classroom=classroom, **form.cleaned_data)
    if request.POST.get("back") != "people":
        return redirect("courses:live", class_id=classroom.pk)
    messages.success(request, _("The class is open.") if classroom.is_joinable else _("The class is closed."))
    return redirect("courses:people", class_id=classroom.pk)


@never_cache
@login_required
@require_safe
def watch_learner(request: HtmxRequest, learner_id: str) -> HttpResponse:
    """Watch a learner's cluster, read-only."""
    membership = rights.taught_membership(request.user, learner_id)
    if membership is None:
        raise Http404("None of your classes has this learner.")
    summary = attempts.load_visible_summaries(rights.taught_by(request.user), [learner_id]).get(learner_id)
    row = next(iter(reports.class_rows(membership.classroom, [learner_id])), None)
    if summary is None or row is None:
        message = _("%(nickname)s has no cluster open now. Try again when the tile shows one.")
        messages.info(request, message % {"nickname": membership.nickname})
        return redirect("courses:live", class_id=membership.classroom_id)
    context = {
        "membership": membership,
        "row": row,
        "socket": f"/ws/sandboxes/{summary['sandbox_id']}/",
    }
    return render(request, "courses/classroom/watch_learner.html", context)
