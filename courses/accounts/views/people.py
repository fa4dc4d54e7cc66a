"""The People tab: the roster, its import, and who may join."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from courses import notices
from courses.accounts import claims
from courses.accounts.forms import ConfirmForm, RemoveMembersForm
from courses.accounts.roster_forms import ImportForm, InvitationForm
from courses.accounts.views.invitations import url_of
from courses.classroom import classes, roster, roster_files
from courses.classroom.access import Role, class_view
from courses.classroom.forms import JoiningForm
from courses.errors import Refused
from courses.gradebook import sheets
from courses.identity import join_limits, links
from courses.models import Classroom, LessonProgress, Membership

FILTERS: dict[str, tuple[object, Callable[[Membership], bool]]] = {
    "all": (gettext_lazy("All"), lambda member: True),
    "absent": (gettext_lazy("Never came"), lambda member: member.last_visited_at is None),
    "unlisted": (gettext_lazy("Not on the roster"), lambda member: not member.is_on_roster),
}
ORDERS: dict[str, Callable[[Membership], Any]] = {
    "name": lambda member: member.display_name.casefold(),
    "group": lambda member: (member.group.casefold(), member.display_name.casefold()),
    "visit": lambda member: member.last_visited_at.timestamp() if member.last_visited_at else 0,
    "joined": lambda member: member.pk,
}


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def people(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    return page(request, classroom)


def page(request: HttpRequest, classroom: Classroom, **refused: object) -> HttpResponse:
    """The page, with a form that was refused if there is one."""
    members = members_of(classroom, request.GET.get("select", ""))
    show = next((key for key in FILTERS if key == request.GET.get("show")), "all")
    order = next((key for key in ORDERS if key == request.GET.get("order")), "name")
    is_lead = classroom.is_led_by(request.user)
    invitations = links.valid().filter(classroom=classroom, membership=None).order_by("expires_at")
    context = {
        "classroom": classroom,
        "members": sorted(filter(FILTERS[show][1], members), key=ORDERS[order]),
        "filters": [(key, label, sum(map(test, members))) for key, (label, test) in FILTERS.items()],
        "show": show,
        "order": order,
        "has_roster": any(member.is_on_roster for member in members),
        "unclaimed": sum(member.is_unclaimed for member in members),
        "instructors": classroom.instructors.order_by("username"),
        "assistants": set(classroom.assistants.all()),
        "invitations": [(link, url_of(request, link)) for link in invitations] if is_lead else [],
        "leads": is_lead,
        "invite": InvitationForm(),
        "confirm": ConfirmForm(),
        "joining": JoiningForm(),
        "is_locked": bool(join_limits.seconds_to_wait(request)),
        "removal": RemoveMembersForm(classroom=classroom),
        **refused,
    }
    return render(request, "courses/people/page.html", context, status=400 if refused else 200)


def members_of(classroom: Classroom, select: str) -> list[Membership]:
    """The real members, annotated with `is_selected`. `select` is "idle" for those who have opened no lesson,
    or the id of the first member to select. Neither selects anybody on the roster.
    """
    selected = Q(pk__isnull=True)
    if select == "idle":
        selected = ~Q(Exists(LessonProgress.objects.filter(learner=OuterRef("learner"))))
    elif select.isascii() and select.isdigit() and len(select) < 10:
        selected = Q(pk__gte=int(select))
    selected &= Q(name="", email="", student_number="")
    members = classroom.memberships.filter(is_rehearsal=False).select_related("learner")
    return list(members.annotate(is_selected=ExpressionWrapper(selected, output_field=BooleanField())))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@class_view(role=Role.INSTRUCTOR)
def import_roster(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """Read a list and show what it would change. A second request saves it."""
    form = ImportForm(request.POST, request.FILES) if request.method == "POST" else ImportForm()
    context: dict[str, object] = {"classroom": classroom, "form": form}
    if form.is_valid():
        try:
            entries = form.read_entries()
            if "save" in request.POST:
                count = len(roster.update(classroom=classroom, entries=entries))
                message = ngettext(
                    "%(count)d learner was imported.", "%(count)d learners were imported.", count
                )
                messages.success(request, message % {"count": count})
                return redirect("courses:people", class_id=classroom.pk)
            context["preview"] = roster.preview(classroom=classroom, entries=entries)
            context["text"] = roster_files.as_text(entries)
        except Refused as refusal:
            form.add_error(None, str(refusal))
    return render(request, "courses/people/import.html", context, status=400 if form.errors else 200)


@never_cache
@require_POST
@class_view(role=Role.INSTRUCTOR)
def personal_links(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """A file for a mail merge, with a link for each entry that nobody has claimed."""
    assert isinstance(request.user, User), "class_view lets nobody else in"
    entries = claims.UNCLAIMED.filter(classroom=classroom).select_related("learner", "classroom")
    with transaction.atomic():
        rows = [
            (
                entry.display_name,
                entry.email,
                entry.group,
                url_of(request, claims.get_or_create_link(entry, request.user)),
            )
            for entry in entries.order_by("pk")
            if not claims.link_refusal(entry, request.user)
        ]
    return HttpResponse(
        sheets.csv_of([_("Name"), _("Email"), _("Group"), _("Link")], rows),
        content_type="text/csv; charset=utf-8",
        headers={"Content-Disposition": 'attachment; filename="personal-links.csv"'},
    )


@require_POST
@class_view(role=Role.INSTRUCTOR)
def require_sign_in(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    classroom.requires_sign_in = "is_required" in request.POST
    classroom.save(update_fields=["requires_sign_in"])
    notices.refresh_class(classroom.pk)
    return redirect("courses:people", class_id=classroom.pk)


@require_POST
@class_view(role=Role.ASSISTANT)
def unlock(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    classes.unlock(classroom=classroom)
    messages.success(request, _("Wrong codes no longer keep your learners out. Ask them to try again."))
    return redirect("courses:people", class_id=classroom.pk)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def remove_members(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    form = RemoveMembersForm(request.POST, classroom=classroom)
    if not form.is_valid():
        return page(request, classroom, removal=form)
    if form.cleaned_data["closes"]:  # first, or a script takes the places again
        classes.set_open(classroom=classroom, is_open=False)
    members = form.cleaned_data["members"]
    for membership in members:
        classes.leave(owner=membership.learner_id, classroom_id=classroom.pk, is_removed=True)
    message = ngettext("%(count)d learner was removed.", "%(count)d learners were removed.", len(members))
    messages.success(request, message % {"count": len(members)})
    return redirect("courses:people", class_id=classroom.pk)
