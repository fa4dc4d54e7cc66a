"""The page on which a learner begins an exam, and the instructors' pages to set it and to follow it."""

from math import ceil
from secrets import token_hex

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.models import User
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from courses import rights
from courses.classroom.access import Role, class_view
from courses.classroom.controls import clean
from courses.classroom.groups import list_groups, select_group
from courses.classroom.help.forms import MessageForm
from courses.errors import Refused
from courses.exams import capacity, entry, sittings, submissions
from courses.exams.forms import ExamForm, GroupSittingForm, GuestsForm, ReopenForm, save_group_sittings
from courses.exams.overview import Overview
from courses.limits import EXAM_WRITERS_MAX
from courses.models import Assignment, ClassExam, Classroom, Membership
from courses.practice import devices
from courses.term.dates import dates_for, effective
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.site.devices import Device
from k8sarch.site.htmx import HtmxRequest

EXAMS = ClassExam.objects.select_related("assignment__classroom")


def exam_or_404(classroom: Classroom, assignment_id: int) -> ClassExam:
    assignment = get_object_or_404(classroom.assignments, pk=assignment_id)
    return get_object_or_404(EXAMS, assignment=assignment)


def render_exam(request: HtmxRequest, exam: ClassExam, name: str, context: dict[str, object]) -> HttpResponse:
    """Render a page with the times of the class."""
    classroom = exam.assignment.classroom
    with timezone.override(classroom.zone):
        return render(
            request, f"courses/exams/{name}.html", {"exam": exam, "classroom": classroom, **context}
        )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def entrance(request: HtmxRequest, assignment_id: int) -> HttpResponse:
    """The rules and the learner's sittings. A POST begins one, or moves it to this device."""
    exam = get_object_or_404(EXAMS, assignment=get_object_or_404(Assignment, pk=assignment_id))
    classroom, owner = exam.assignment.classroom, known_owner(request.session) or ""
    member = rights.member_of(classroom, owner)
    if member is None:
        if rights.taught_by(request.user).filter(pk=classroom.pk).exists():
            return redirect(exam.results_url)
        return render(request, "courses/exams/stranger.html", status=404)
    device = Device.from_request(request)
    device = device._replace(cookie=device.cookie or token_hex(16))
    respond = _enter if request.method == "POST" else _render_entrance
    response = respond(request, exam, member, device)
    response.set_cookie(
        settings.DEVICE_COOKIE_NAME,
        device.cookie,
        settings.DEVICE_COOKIE_AGE,
        secure=settings.IS_TLS,
        httponly=True,
        samesite="Lax",
    )
    return response


def _enter(request: HtmxRequest, exam: ClassExam, member: Membership, device: Device) -> HttpResponse:
    enter = sittings.move if request.POST.get("do") == "move" else sittings.begin
    try:
        return redirect(enter(exam, member, device, request.POST.get("code", "")).url)
    except entry.TryRefused as refusal:
        response = _render_entrance(request, exam, member, device, error=str(refusal))
        response.status_code = 400
        return response
    except Refused:
        return redirect(exam.url)  # it says why


def _render_entrance(
    request: HtmxRequest, exam: ClassExam, member: Membership, device: Device, error: str = ""
) -> HttpResponse:
    dates, now = dates_for(exam.assignment, member), timezone.now()
    running = sittings.running(exam, member.learner_id)
    context = {
        "member": member,
        "dates": dates,
        "minutes": exam.minutes + dates.extra_minutes,
        "left": ceil((sittings.deadline_for(exam, dates, now) - now).total_seconds() / 60),
        "running": running,
        "is_elsewhere": running and not devices.is_current(running, device),
        "error": error,
        "refusal": sittings.find_refusal(exam, member, dates),
        "sittings": exam.sittings.filter(learner=member.learner_id, ends_at__lte=now).order_by("pk"),
    }
    return render_exam(request, exam, "entrance", context)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@class_view(role=Role.INSTRUCTOR)
def edit(request: HtmxRequest, classroom: Classroom, assignment_id: int | None = None) -> HttpResponse:
    assert isinstance(request.user, User), "class_view lets nobody else in"
    exam = None if assignment_id is None else exam_or_404(classroom, assignment_id)
    week = next((week for week in classroom.weeks.all() if str(week.pk) == request.GET.get("week")), None)
    initial = {"week": week, "starts_at": week.starts_at, "due_at": week.due_at} if week else {}
    data = request.POST if request.method == "POST" else None
    with timezone.override(classroom.zone):
        form = ExamForm(data, initial=initial, classroom=classroom, user=request.user, exam=exam)
        try:
            if form.is_valid():
                return redirect(form.save().results_url)
        except Refused as refusal:
            form.add_error(None, str(refusal))
        context = {"classroom": classroom, "exam": exam, "form": form, "chosen": form["pool"].value() or ()}
        context["has_roster"] = entry.has_roster(classroom)
        context |= {"learners": classroom.memberships.count(), "writers_max": EXAM_WRITERS_MAX}
        return render(request, "courses/exams/edit.html", context, status=400 if form.errors else 200)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def results(request: HtmxRequest, classroom: Classroom, assignment_id: int) -> HttpResponse:
    exam = exam_or_404(classroom, assignment_id)
    group = select_group(request, classroom)
    overview = Overview(exam, group, request.GET.get("page"))
    if request.htmx and request.GET.get("shown") == overview.digest:
        return HttpResponse(status=204)  # replacing the page would lose a click or a selection
    message_form = MessageForm(initial={"exam": exam.pk}, auto_id="message-%s")
    del message_form.fields["lesson"], message_form.fields["link"]
    context = {
        "message_form": message_form,
        "has_roster": entry.has_roster(classroom),
        "overview": overview,
        "dates": effective(
            exam.assignment, group_dates=exam.assignment.group_dates.filter(group=group).first()
        ),
        "groups": list_groups(classroom),
        "group_dates": exam.assignment.group_dates.order_by("starts_at", "due_at", "group"),
        "link": request.build_absolute_uri(exam.url),
        "reopening": ReopenForm(exam=exam, initial={"group": group}),
    }
    return render_exam(request, exam, "results", context)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@class_view(role=Role.INSTRUCTOR)
def group_sittings(request: HtmxRequest, classroom: Classroom, assignment_id: int) -> HttpResponse:
    """The dates of each group. If the exam does not fit, the fields have a proposal that does."""
    exam = exam_or_404(classroom, assignment_id)
    data = request.POST if request.method == "POST" else None
    excess_writers = Overview(exam).excess_writers
    shown_dates, is_proposed, obstacle = list(exam.assignment.group_dates.all()), False, ""
    if excess_writers and data is None and not exam.sittings.exists():
        try:
            shown_dates, is_proposed = capacity.propose_sittings(exam), True
        except Refused as refusal:
            obstacle = str(refusal)
    dates_by_group = {dates.group: dates for dates in shown_dates}
    sizes = capacity.count_members(exam)
    with timezone.override(classroom.zone):
        group_forms = [
            GroupSittingForm(data, group=group, size=sizes[group], dates=dates_by_group.get(group))
            for group in list_groups(classroom)
        ]
        invalid_forms = [form for form in group_forms if form.errors]
    if data is not None and not invalid_forms:
        save_group_sittings(exam, group_forms)
        return redirect(exam.results_url)
    context = {
        "forms": group_forms,
        "has_errors": bool(invalid_forms),
        "excess_writers": excess_writers,
        "writers_max": EXAM_WRITERS_MAX,
        "is_proposed": is_proposed,
        "obstacle": obstacle,
    }
    response = render_exam(request, exam, "group_sittings", context)
    response.status_code = 400 if invalid_forms else 200
    return response


@require_POST
@class_view(role=Role.INSTRUCTOR)
def act(request: HtmxRequest, classroom: Classroom, assignment_id: int) -> HttpResponse:
    """Do what a button on the page of an exam asks for."""
    exam, now = exam_or_404(classroom, assignment_id), timezone.now()
    try:
        match request.POST.get("do"):
            case "release" | "withhold" as action:
                sittings.set_released(exam, is_released=action == "release")
            case "end":
                exam.sittings.filter(ends_at__gt=now).update(ends_at=now, clock_checked_at=None)
                messages.success(request, _("The work of everybody who was writing is handed in."))
            case "reopen":
                _reopen(request, exam)
            case "admit":
                entry.admit(exam, clean(GuestsForm(request.POST, exam=exam))["members"])
            case "bar":
                members = clean(GuestsForm(request.POST, exam=exam))["members"]
                exam.guests.filter(membership__in=members).delete()
            case "replace_code":
                entry.replace_start_code(exam)
                messages.success(request, _("There is a new start code. Those who are writing can go on."))
            case "retry":
                submissions.retry(exam)
            case "delete" if request.POST.get("is_sure"):
                sittings.delete_exam(exam)
                messages.success(request, _("The exam is deleted."))
                return redirect("courses:term", classroom.pk)
    except Refused as refusal:
        messages.error(request, str(refusal))
    return redirect(exam.results_url)


def _reopen(request: HtmxRequest, exam: ClassExam) -> None:
    assert isinstance(request.user, User), "login_required lets nobody else in"
    form = ReopenForm(request.POST, exam=exam)
    if not form.is_valid():
        raise Refused(_("Choose a learner or a group, and enter the minutes. Nothing was reopened."))
    minutes = form.cleaned_data["minutes"]
    count = sittings.reopen(exam, by=request.user, minutes=minutes, owners=form.load_owners())
    message = ngettext(
        "%d learner can continue after a reload.", "%d learners can continue after a reload.", count
    )
    messages.success(request, message % count)
