"""Assign lessons and exercises, change one assignment, and give extensions."""

from collections import defaultdict
from dataclasses import dataclass

from django.contrib import messages
from django.db import transaction
from django.forms import model_to_dict
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from courses import catalogue
from courses.catalogue.exercises import Exercise
from courses.classroom.access import Role
from courses.errors import Refused
from courses.models import Assignment, Classroom, Extension, ScoreChange, ScoreComment
from courses.models.authoring import AUTHORED_SLUG_PREFIX
from courses.practice import authored
from courses.term import assignments, extensions
from courses.term.forms import AssignForm, AssignmentForm, ExtensionForm
from courses.term.views.class_pages import (
    FORM_METHODS,
    atomic_save,
    form_page,
    post_data,
    redirect_to_term,
    term_view,
    user_of,
)

MATCHES_SHOWN = 12  # learners to choose from


@dataclass(frozen=True, slots=True)
class Choice:
    """A checkbox for the field `name`."""

    name: str
    value: str
    title: str
    minutes: int
    is_ticked: bool
    assigned: Assignment | None


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def assign(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """The query can preselect `week`, `lessons` and `exercises`."""
    usable = authored.usable_by(request.user)
    form = AssignForm(
        post_data(request), classroom=classroom, usable=usable, initial={"week": request.GET.get("week")}
    )
    if form.is_valid():
        with atomic_save(form):
            data = {**form.cleaned_data, "classroom": classroom, "by": user_of(request)}
            lessons, slugs = dict.fromkeys(data.pop("lessons")), dict.fromkeys(data.pop("exercises"))
            rows = [assignments.assign(lesson=number, **data) for number in lessons]
            rows += [assignments.assign(exercise=slug, **data) for slug in slugs]
            message = ngettext("%d assignment was saved.", "%d assignments were saved.", len(rows))
            messages.success(request, message % len(rows))
            return redirect_to_term(classroom, rows[0].week_id)
    query = request.POST or request.GET
    groups = _groups(classroom, usable, {*query.getlist("lessons"), *query.getlist("exercises")})
    return form_page(request, classroom, "assign", form, groups=groups)


def _groups(
    classroom: Classroom, usable: dict[str, Exercise], ticked: set[str]
) -> list[tuple[str, list[Choice], bool]]:
    """The choices by module, and whether any is ticked. A task is under the last module it needs."""
    assigned = {row.lesson or row.exercise: row for row in assignments.of_class(classroom)}
    own_group = _("Your exercises")
    groups: dict[str, list[Choice]] = defaultdict(list, {own_group: []})
    modules = {}

    def add(group: str, name: str, key: str, title: str, minutes: int) -> None:
        groups[group].append(Choice(name, key, title, minutes, key in ticked, assigned.get(key)))

    for course in catalogue.current().courses:
        for module in course.modules:
            for lesson in module.lessons:
                group = modules[lesson.number] = f"{module.number} {module.title}"
                add(group, "lessons", lesson.number, f"{lesson.number} {lesson.title}", lesson.minutes)
    for slug, exercise in usable.items():
        needed = (modules[number] for number in reversed(modules) if number in exercise.lessons)
        group = own_group if slug.startswith(AUTHORED_SLUG_PREFIX) else next(needed, _("Other exercises"))
        add(group, "exercises", slug, exercise.title, exercise.minutes)
    return [(title, rows, any(row.is_ticked for row in rows)) for title, rows in groups.items() if rows]


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def change(request: HttpRequest, classroom: Classroom, assignment_id: int) -> HttpResponse:
    """Change or unassign a lesson or an exercise. Exams have their own pages."""
    row = get_object_or_404(classroom.assignments.exclude(lesson="", exercise=""), pk=assignment_id)
    title = assignments.title_of(row)
    if "unassign" in request.POST:
        try:
            if any(model.objects.filter(assignment=row).exists() for model in (ScoreChange, ScoreComment)):
                raise Refused(
                    _("It has changed scores or comments, so it stays. Set its points to 0 instead.")
                )
            assignments.check_not_in_lms(row)
        except Refused as refusal:
            messages.error(request, str(refusal))
            return redirect(request.path)
        row.delete()
        assignments.announce(classroom)
        messages.success(request, _("%(title)s is no longer assigned.") % {"title": title})
        return redirect_to_term(classroom, row.week_id)
    form = AssignmentForm(post_data(request), classroom=classroom, initial=model_to_dict(row))
    form.fields["points"].label = _("Points")
    form.fields["week"].help_text = _(
        "In another week, it takes that week's dates unless you change them here."
    )
    if form.is_valid():
        data = form.cleaned_data
        week = data["week"]
        if week and week != row.week and (data["starts_at"], data["due_at"]) == (row.starts_at, row.due_at):
            data |= {"starts_at": week.starts_at, "due_at": week.due_at}
        with transaction.atomic():
            classroom.assignments.filter(pk=row.pk).update(**data)
            assignments.update_group_dates(
                classroom.assignments.get(pk=row.pk), has_new_week=week != row.week
            )
        assignments.announce(classroom)
        messages.success(request, _("%(title)s is saved.") % {"title": title})
        return redirect_to_term(classroom, week and week.pk)
    return form_page(request, classroom, "assignment", form, assignment=row, title=title)


@term_view(*FORM_METHODS, role=Role.INSTRUCTOR)
def extend(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """List, give and withdraw extensions. The query can `search` for a learner, choose a `member`, and
    preselect `rows`.
    """
    granted = Extension.objects.filter(assignment__classroom=classroom)
    response = redirect("courses:extensions", classroom.pk)
    if "withdraw" in request.POST:
        ids = [text for text in request.POST.getlist("withdraw") if text.isdecimal() and len(text) < 19]
        granted.filter(pk__in=ids).delete()
        assignments.announce(classroom)
        messages.success(request, _("The extension is withdrawn."))
        return response
    members = list(classroom.memberships.filter(is_rehearsal=False))
    chosen = request.POST.get("membership") or request.GET.get("member")
    member = next((member for member in members if str(member.pk) == chosen), None)
    form = ExtensionForm(
        post_data(request), classroom=classroom, member=member, scope=request.GET.get("rows")
    )
    if form.is_valid():
        with atomic_save(form):
            count = extensions.extend(by=user_of(request), **form.cleaned_data)
            message = ngettext("%d assignment was extended.", "%d assignments were extended.", count)
            messages.success(request, message % count)
            return response
    if member:
        granted = granted.filter(membership=member)
    groups = defaultdict(list)
    for extension in granted.prefetch_related("assignment", "membership").order_by("assignment"):
        key = (extension.membership_id, extension.due_at, extension.extra_minutes, extension.reason)
        groups[key].append((extension, assignments.title_of(extension.assignment)))
    search = request.GET.get("search", "")
    matches = sorted(
        (row for row in members if row.matches(search)), key=lambda row: row.display_name.casefold()
    )
    return form_page(
        request,
        classroom,
        "extensions",
        form,
        given=list(groups.values()),
        member=member,
        search=search,
        matches=matches[:MATCHES_SHOWN],
        more_matches=len(matches[MATCHES_SHOWN:]),
    )
