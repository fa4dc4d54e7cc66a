"""The People tab: the learners and their groups, the import of the roster, and who may join."""

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.models import User
from django.core.paginator import Paginator
from django.db.models import Exists, OuterRef
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from courses import notices
from courses.accounts import claims
from courses.accounts.forms import ConfirmForm, RemoveMembersForm
from courses.accounts.roster_forms import ImportForm, InvitationForm, SearchForm
from courses.accounts.views.invitations import url_of
from courses.classroom import classes, roster, roster_files
from courses.classroom.access import Role, class_view
from courses.classroom.forms import JoiningForm
from courses.classroom.groups import select_group
from courses.errors import Refused
from courses.gradebook import sheets
from courses.gradebook.scores import scores_of
from courses.identity import join_limits, links
from courses.insights.behind import find_behind
from courses.limits import PEOPLE_SELECTED_MAX
from courses.models import Classroom, LessonProgress, Membership, Tutor

# Learners on one page of People.
PEOPLE_PER_PAGE = 50

OTHER_FIELDS_BYTES = 1024
FILTERS = {
    "all": gettext_lazy("All"),
    "behind": gettext_lazy("Behind"),
    "absent": gettext_lazy("Never came"),
    "unlisted": gettext_lazy("Not on the roster"),
}
ORDERS: dict[str, Callable[[Membership], Any]] = {
    "name": lambda member: member.display_name.casefold(),
    "group": lambda member: (member.group.casefold(), member.display_name.casefold()),
    "visit": lambda member: member.last_visited_at.timestamp() if member.last_visited_at else 0,
    "joined": lambda member: member.pk,
}


class Group(NamedTuple):
    name: str
    size: int
    tutors: list[Tutor]


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def people(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    return page(request, classroom)


def page(request: HttpRequest, classroom: Classroom, **refused: object) -> HttpResponse:
    """The page, with a form that was refused if there is one."""
    members = list(classroom.memberships.filter(is_rehearsal=False).select_related("learner"))
    is_lead = classroom.is_led_by(request.user)
    invitations = links.valid().filter(classroom=classroom, membership=None).order_by("expires_at")
    context = {
        "classroom": classroom,
        **_list_learners(request, classroom, members),
        "groups": _list_groups(classroom, members),
        "notes": classroom.notes.filter(membership=None).select_related("by").order_by("-pk"),
        "has_learners": bool(members),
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


def _list_learners(
    request: HttpRequest, classroom: Classroom, members: Sequence[Membership]
) -> dict[str, Any]:
    """The context of `_roster.html`: one page of the learners that the query asks for."""
    group, search = select_group(request, classroom), SearchForm(request.GET).read_text()
    show = request.GET["show"] if request.GET.get("show") in FILTERS else "all"
    order = request.GET["order"] if request.GET.get("order") in ORDERS else ""
    listed = [member for member in members if group in ("", member.group) and member.matches(search)]
    listed.sort(key=ORDERS[order or "name"])
    overdue = {}
    if show == "behind":
        behind = find_behind(scores_of(classroom, listed))
        overdue = {learner.membership.pk: len(learner.overdue) for learner in behind}
        listed = [learner.membership for learner in behind]
        if order:
            listed.sort(key=ORDERS[order])
    elif show == "absent":
        listed = [member for member in listed if member.last_visited_at is None]
    elif show == "unlisted":
        listed = [member for member in listed if not member.is_on_roster]
    selected = _select_suspects(classroom, request.GET.get("select", ""))
    if selected is not None:
        listed = [member for member in listed if member.pk in selected]
    paginator = Paginator(listed, PEOPLE_PER_PAGE if selected is None else PEOPLE_SELECTED_MAX)
    current_page = paginator.get_page(request.GET.get("page"))
    return {
        "members": current_page,
        "rows": [(member, overdue.get(member.pk)) for member in current_page],
        "are_selected": selected is not None,
        "filters": FILTERS.items(),
        "group": group,
        "search": search,
        "show": show,
        "order": order if order or show == "behind" else "name",
    }


def _select_suspects(classroom: Classroom, select: str) -> set[int] | None:
    """The ids of the members that a script may have added; never anybody on the roster.

    `select` is "idle" for those who have opened no lesson, or the id of the first member to select. Anything
    else gives None.
    """
    unlisted = classroom.memberships.filter(name="", email="", student_number="").values_list("pk", flat=True)
    if select == "idle":
        return set(unlisted.exclude(Exists(LessonProgress.objects.filter(learner=OuterRef("learner")))))
    if select.isascii() and select.isdigit() and len(select) < 10:
        return set(unlisted.filter(pk__gte=int(select)))
    return None


def _list_groups(classroom: Classroom, members: Sequence[Membership]) -> list[Group]:
    sizes = Counter(member.group for member in members if member.group)
    tutors = defaultdict(list)
    for tutor in classroom.tutors.select_related("user").order_by("pk"):
        tutors[tutor.group].append(tutor)
    return [Group(name, sizes[name], tutors[name]) for name in sorted(sizes, key=str.casefold)]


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
            preview, text = (
                roster.preview(classroom=classroom, entries=entries),
                roster_files.as_text(entries),
            )
            # The preview sends the list back in a field, together with a few small ones.
            if len(text.encode()) > settings.DATA_UPLOAD_MAX_MEMORY_SIZE - OTHER_FIELDS_BYTES:
                raise Refused(_("The list is too long for one import. Import it in two parts."))
            context |= {"preview": preview, "text": text}
        except Refused as refusal:
            form.add_error(None, str(refusal))
    return render(request, "courses/people/import.html", context, status=400 if form.errors else 200)


@never_cache
@require_POST
@class_view(role=Role.INSTRUCTOR)
def personal_links(request: HttpRequest, classroom: Classroom) -> HttpResponse:
    """A file for a mail merge, with a link for each entry that nobody has claimed."""
    assert isinstance(request.user, User), "class_view lets nobody else in"
    rows = [
        (entry.display_name, entry.email, entry.group, url_of(request, link))
        for entry, link in claims.link_unclaimed(classroom, request.user)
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
