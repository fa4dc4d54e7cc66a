"""The console of a class, the class list, the lesson and the plan of the class, and notes."""

from dataclasses import dataclass
from datetime import datetime

from django.conf import settings
from django.contrib.auth.models import User
from django.db.models import Count
from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue, rights
from courses.classroom import pace, parts
from courses.classroom.access import Role, class_view, member_or_404
from courses.classroom.console import notes, selected_learner
from courses.classroom.console.console_parts import LearnerPart, LessonPart, NotesPart, PlanPart
from courses.classroom.console.forms import ClassLessonForm, ConsoleForm, NoteForm, PlanForm
from courses.classroom.console.registry import PARTS
from courses.classroom.help import hands, offers
from courses.classroom.public_urls import join_url, short_url
from courses.errors import Refused
from courses.learning import reports
from courses.limits import ACTIONS_KEPT
from courses.models import Classroom, Membership, Step
from k8sarch.site.htmx import HtmxRequest


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def console_page(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    form = ConsoleForm(request.GET)
    form.is_valid()
    member = rights.member_of(classroom, form.cleaned_data.get("learner", ""))
    state = parts.ConsoleState(classroom, request.user, member)
    socket = f"/ws/classes/{classroom.pk}/"
    context = {
        "classroom": classroom,
        "wall": state.wall,
        "chosen": member,
        "chosen_id": member.learner_id if member else "",
        "as": form.cleaned_data.get("as") or "tiles",
        "shapes": layouts(),
        "join_shown": short_url(join_url(request)),
        "is_here_only": not settings.CLASSROOM_HOSTS,
        "parts": {part.name: parts.render_part(request, part, state) for part in PARTS},
        "socket": f"{socket}?learner={member.learner_id}" if member else socket,
    }
    return render(request, "courses/console/page.html", context)


def layouts() -> list[tuple[str, str]]:
    """The layouts of the wall, with their labels. The number of tiles is updated live."""
    return [("tiles", _("Tiles")), ("compact", _("Compact")), ("table", _("Table"))]


@dataclass(frozen=True, slots=True)
class ListRow:
    """A member in the class list, with their latest actions."""

    membership_id: int
    learner_id: str
    nickname: str
    joined_at: datetime
    lesson: object
    step: Step | None
    need: str
    note_count: int
    actions: list[selected_learner.RecentAction]


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def class_list(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    members = {member.pk: member for member in classroom.memberships.annotate(note_count=Count("notes"))}
    actions = selected_learner.actions_by_learner([member.learner_id for member in members.values()])
    rows = [
        ListRow(
            membership_id=row.membership_id,
            learner_id=row.learner_id,
            nickname=row.nickname,
            joined_at=members[row.membership_id].joined_at,
            lesson=row.lesson,
            step=row.step,
            need=row.need,
            note_count=members[row.membership_id].note_count,
            actions=actions.get(row.learner_id, []),
        )
        for row in sorted(reports.class_rows(classroom), key=lambda row: row.nickname.casefold())
    ]
    context = {"classroom": classroom, "rows": rows, "kept": ACTIONS_KEPT, "notes": notes.notes_of(classroom)}
    return render(request, "courses/console/list.html", context)


@require_POST
@class_view(role=Role.ASSISTANT)
def class_lesson(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    form = ClassLessonForm(request.POST)
    if not form.is_valid():
        refusal = _("There is no such lesson. Nothing was changed.")
        return parts.part_response(request, classroom, LessonPart(), refusal=refusal)
    pace.choose_lesson(classroom=classroom, lesson=catalogue.current().numbered(form.cleaned_data["lesson"]))
    return parts.part_response(request, classroom, LessonPart())


@require_POST
@class_view(role=Role.ASSISTANT)
def class_plan(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Show a plan on the console, or none. With `step`, start that step of it."""
    form = PlanForm(request.POST, classroom=classroom)
    if not form.is_valid():
        refusal = _("There is no such step. Nothing was changed.")
        return parts.part_response(request, classroom, PlanPart(), refusal=refusal)
    plan, index = form.cleaned_data["plan"], form.cleaned_data["step"]
    if index is None:
        pace.follow_plan(classroom=classroom, plan=plan)
    else:
        pace.start_step(classroom=classroom, plan=plan, index=index)
    return parts.part_response(request, classroom, PlanPart())


@require_POST
@class_view(role=Role.ASSISTANT)
def ask_plan_question(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Ask the class a question of a plan."""
    form = PlanForm(request.POST, classroom=classroom)
    question = form.cleaned_data["asked"] if form.is_valid() else None
    if question is None:
        refusal = _("There is no such question. Nothing was sent.")
        return parts.part_response(request, classroom, PlanPart(), refusal=refusal)
    assert isinstance(request.user, User), "class_view lets nobody else in"
    choices = question.choices
    right = choices.index(question.right) if question.right else None
    try:
        offers.ask(classroom=classroom, by=request.user, message=question.text, choices=choices, right=right)
    except Refused as error:
        return parts.part_response(request, classroom, PlanPart(), refusal=str(error))
    return parts.part_response(request, classroom, PlanPart())


@require_POST
@class_view(role=Role.ASSISTANT)
def add_note(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    member = _selected_member(request, classroom)
    form = NoteForm(request.POST)
    refusal = ""
    if not form.is_valid():
        refusal = _("The note was not saved. A note has 1 to 1000 characters.")
    else:
        assert isinstance(request.user, User), "class_view lets nobody else in"
        try:
            notes.write(
                classroom=classroom, by=request.user, text=form.cleaned_data["text"], membership=member
            )
        except Refused as error:
            refusal = str(error)
    return parts.part_response(request, classroom, NotesPart(), refusal=refusal, chosen=member, form=form)


@require_POST
@class_view(role=Role.ASSISTANT)
def delete_note(request: HtmxRequest, classroom: Classroom, note_id: int) -> HttpResponse:
    notes.delete(classroom=classroom, note_id=note_id)
    return parts.part_response(request, classroom, NotesPart(), chosen=_selected_member(request, classroom))


def _selected_member(request: HtmxRequest, classroom: Classroom) -> Membership | None:
    """The member that a form in the sidebar refers to."""
    form = ConsoleForm(request.POST)
    return rights.member_of(classroom, form.cleaned_data["learner"]) if form.is_valid() else None


@require_POST
@class_view(role=Role.ASSISTANT)
def lower_hand(request: HtmxRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    hands.lower(membership=membership)
    return parts.part_response(request, classroom, LearnerPart(), chosen=membership)
