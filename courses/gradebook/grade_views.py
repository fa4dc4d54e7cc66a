"""The Grades tab of a class with its exports, and the page with a learner's own points."""

import asyncio
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Iterator
from typing import Any

from asgiref.sync import sync_to_async
from django import forms
from django.contrib import messages
from django.contrib.auth.models import User
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.http import urlencode
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.classroom.access import Role, class_view, is_assistant
from courses.classroom.groups import select_group
from courses.errors import Refused
from courses.exams import replays
from courses.gradebook import deliveries, evidence, export, feedback
from courses.gradebook.final_grades import explain_final_grades
from courses.gradebook.grade_forms import VIEW_FIELDS, ChangeForm, CommentForm, GradebookForm, WeightsForm
from courses.gradebook.grades import find_score, load_gradebook, total_of
from courses.gradebook.records import load_records
from courses.gradebook.scores import Score, scores_of
from courses.gradebook.table import FINAL, Table
from courses.limits import GRADED_CLASSES_SHOWN
from courses.models import Classroom, ExamReplay, Membership, ScoreChange, ScoreComment
from courses.term.views.class_pages import FORM_METHODS, post_data, term_view
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.site.htmx import HtmxRequest

# The detailed export pauses this many times as long as it has computed, so it takes a third of a core.
EXPORT_PAUSE_FACTOR = 2

CSV = "text/csv; charset=utf-8"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
ENDINGS = {"csv": ".csv", "xlsx": ".xlsx", "details": "-details.csv"}


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def gradebook(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """The gradebook. For htmx, only the details of the selected cell."""
    form = GradebookForm(request.GET)
    view = form.chosen(*VIEW_FIELDS)
    with timezone.override(classroom.zone):
        context = {
            "classroom": classroom,
            "query": urlencode(view),
            **_load_selected_cell(request, classroom),
        }
        if request.htmx:
            return render(request, "courses/gradebook/_grade_details.html", context)
        scores = load_gradebook(classroom, group=select_group(request, classroom), **form.chosen("search"))
        context |= {
            "table": Table(scores, view, **form.chosen("learner", "column")),
            "search": view.get("search", ""),
        }
        return render(request, "courses/gradebook/gradebook.html", context)


def _load_selected_cell(request: HtmxRequest, classroom: Classroom) -> dict[str, Any]:
    cell = GradebookForm(request.GET).chosen("learner", "column")
    if cell.get("column") != FINAL:
        score = _selected_score(request, classroom)
        return _load_details(classroom, score) if score else {}
    member = classroom.memberships.filter(pk=cell.get("learner", 0)).first()
    if member is None:
        return {}
    return {"member": member, "grade": explain_final_grades(scores_of(classroom, [member]))[member.pk]}


def _selected_score(request: HtmxRequest, classroom: Classroom) -> Score | None:
    cell = GradebookForm(request.GET).chosen("learner", "column")
    return find_score(classroom, cell.get("learner"), cell.get("column", ""))


def _load_details(classroom: Classroom, score: Score) -> dict[str, Any]:
    owner, lesson = score.membership.learner_id, catalogue.current().numbered(score.assignment.lesson)
    details = {
        "member": score.membership,
        "score": score,
        "delivery": deliveries.Deliveries(classroom, [score.membership]).status_of(score),
        "changes": feedback.changes_of(score),
        "comments": feedback.comments_on(score),
    }
    if lesson and score.is_begun:
        details["parts"] = evidence.parts_of(owner, lesson, load_records([owner], lesson.number))
    elif score.assignment.exercise:
        details["parts"] = evidence.parts_of_exercise(owner, score.assignment.exercise)
    return details


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def gradebook_file(request: HtmxRequest, classroom: Classroom, kind: str) -> HttpResponseBase:
    """Download all pages of the chosen group and search. `kind` is a key of ENDINGS."""
    search = GradebookForm(request.GET).chosen("search")
    scores = load_gradebook(classroom, group=select_group(request, classroom), **search)
    with timezone.override(classroom.zone):
        name = f"gradebook-{slugify(classroom.name) or classroom.pk}-{timezone.localdate().isoformat()}"
        headers = {"Content-Disposition": f'attachment; filename="{name}{ENDINGS[kind]}"'}
        if kind == "csv":
            return HttpResponse(export.csv_of(scores), content_type=CSV, headers=headers)
        if kind == "xlsx":
            return HttpResponse(export.xlsx_of(scores), content_type=XLSX, headers=headers)
    pieces = export.stream_details(scores)
    content = _iterate_in_thread(pieces) if isinstance(request, ASGIRequest) else pieces
    return StreamingHttpResponse(content, content_type=CSV, headers=headers)


async def _iterate_in_thread(pieces: Iterator[bytes]) -> AsyncIterator[bytes]:
    """Compute each piece in a thread, and pause after it, so that the export leaves time to live classes.

    Under ASGI, Django would collect all pieces of a plain iterator before it sends the first.
    """
    while True:
        started = time.monotonic()
        piece = await sync_to_async(lambda: next(pieces, b""))()
        if not piece:
            return
        pause = EXPORT_PAUSE_FACTOR * (time.monotonic() - started)
        yield piece
        await asyncio.sleep(pause)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def change_score(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    assert isinstance(request.user, User), "class_view lets nobody else in"
    try:
        score, data = _assigned_score(request, classroom), _validate(ChangeForm(request.POST))
        if data["excuse"]:
            feedback.excuse(score=score, reason=data["reason"], by=request.user)
        else:
            feedback.change(score=score, points=data.get("points"), reason=data["reason"], by=request.user)
    except Refused as refusal:
        messages.error(request, _("%(reason)s Nothing was changed.") % {"reason": refusal})
    else:
        messages.success(request, _("The score is changed."))
    return _redirect_to_gradebook(request, classroom)


@require_POST
@class_view(role=Role.ASSISTANT)
def add_comment(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Comment on the selected score, or on a moment in the replay of an exam."""
    form = CommentForm(request.POST)
    assert isinstance(request.user, User), "class_view lets nobody else in"
    try:
        score = _assigned_score(request, classroom)
        data = _validate(form)
        moment = None
        if data["replay"]:
            replay = get_object_or_404(replays.select_opened_by(request.user), pk=data["replay"])
            moment = _describe_moment(replay, score, data["at"])
        feedback.comment(score=score, text=data["message"], by=request.user, moment=moment)
    except Refused as refusal:
        messages.error(request, _("%(reason)s Nothing was changed.") % {"reason": refusal})
    else:
        messages.success(request, _("The comment is saved. The learner sees it with the score."))
    return _redirect_to_gradebook(request, classroom)


def _describe_moment(replay: ExamReplay, score: Score, at: int | None) -> dict[str, Any]:
    """Return the `moment` of a comment. Raises Refused if the replay belongs to another score."""
    if (replay.membership, feedback.find_assignment(replay)) != (score.membership, score.assignment):
        raise Refused(_("This cluster does not belong to that score."))
    record = sandboxes.load_record(replay.sandbox)
    at = replay.at if at is None else min(at, replay.at)  # later instants exist only in the replay
    return {"at": at, "task": record.name if record else ""}


@require_POST
@class_view(role=Role.ASSISTANT)
def delete_comment(request: HtmxRequest, classroom: Classroom, comment_id: int) -> HttpResponse:
    """Assistants can delete only their own comments."""
    comments = ScoreComment.objects.filter(membership__classroom=classroom, pk=comment_id)
    if is_assistant(request):
        comments = comments.filter(by=request.user.pk)
    comments.delete()
    return _redirect_to_gradebook(request, classroom)


@require_POST
@class_view(role=Role.ASSISTANT)
def retry_deliveries(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    deliveries.retry_now(classroom)
    messages.success(request, _("The scores are being sent. Reload this page in a minute."))
    return _redirect_to_gradebook(request, classroom)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def set_weights(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    form = WeightsForm(post_data(request), classroom=classroom)
    if form.is_valid():
        Classroom.objects.filter(pk=classroom.pk).update(**form.cleaned_data)
        deliveries.compare_all_soon(classroom.pk)
        messages.success(request, _("The weights are saved."))
        return redirect("courses:gradebook", classroom.pk)
    context = {"classroom": classroom, "form": form}
    return render(request, "courses/gradebook/weights.html", context, status=400 if form.errors else 200)


def _assigned_score(request: HtmxRequest, classroom: Classroom) -> Score:
    score = _selected_score(request, classroom)
    if score is None or score.assignment.pk is None:
        raise Refused(_("The class no longer has this learner or this assignment."))
    return score


def _validate(form: forms.Form) -> dict[str, Any]:
    if not form.is_valid():
        raise Refused(" ".join(f"{form[name].label}: {errors[0]}" for name, errors in form.errors.items()))
    return form.cleaned_data


def _redirect_to_gradebook(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    form = GradebookForm(request.GET)
    return redirect(reverse("courses:gradebook", args=[classroom.pk], query=form.chosen(*form.fields)))


@never_cache
@require_safe
def my_grades(request: HtmxRequest) -> HttpResponse:
    memberships = Membership.objects.filter(learner=known_owner(request.session) or "-").select_related(
        "classroom"
    )
    classes = [
        _load_own_grades(member) for member in memberships.order_by("-joined_at")[:GRADED_CLASSES_SHOWN]
    ]
    return render(request, "courses/gradebook/my_grades.html", {"classes": classes})


def _load_own_grades(member: Membership) -> dict[str, Any]:
    """The row of an exam that is not released has only its assignment."""
    own_scores, now = scores_of(member.classroom, [member]), timezone.now()
    scores, grade = (
        own_scores.of_learner(member),
        explain_final_grades(own_scores, only_released=True)[member.pk],
    )
    changes, comments = defaultdict(list), defaultdict(list)
    for change in ScoreChange.objects.filter(membership=member).order_by("pk"):
        changes[change.assignment_id].append(change)
    for comment in ScoreComment.objects.filter(membership=member).order_by("pk"):
        comments[comment.assignment_id].append(comment)
    rows = [
        (score.assignment, score, changes[score.assignment.pk], comments[score.assignment.pk])
        if score.is_released
        else (score.assignment, None, [], [])
        for score in scores
        if score.dates.has_started(now) or (score.is_released and score.points is not None)
    ]
    total = total_of(score for score in scores if score.is_released)
    dropped = [score.assignment for score in grade.dropped]
    return {"classroom": member.classroom, "rows": rows, "total": total, "grade": grade, "dropped": dropped}
