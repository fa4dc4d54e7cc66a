"""An instructor's page about one learner: their work and the notes about them. It also edits, merges or
removes them, and lets them back in.
"""

from contextlib import suppress

from django.contrib import messages
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses.accounts import claims, merging, notes
from courses.accounts.forms import ConfirmForm, MergeForm, NicknameForm
from courses.accounts.roster_forms import EntryForm, NoteForm, SearchForm
from courses.accounts.views.invitations import url_of
from courses.classroom import classes, roster
from courses.classroom.access import Role, class_view, member_or_404
from courses.errors import Refused
from courses.identity import links, personal_codes
from courses.insights import learner_work
from courses.limits import MERGE_CHOICES_SHOWN
from courses.models import Classroom, Membership
from courses.practice import attempts
from courses.qr import qr_svg


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def member(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    return page(request, member_or_404(classroom, member_id))


def page(request: HttpRequest, membership: Membership, **refused: object) -> HttpResponse:
    """The page, with a form that was refused if there is one."""
    assert isinstance(request.user, User), "login_required lets nobody else in"
    link = links.valid().filter(membership=membership, made_by=request.user).first()
    url = url_of(request, link) if link else ""
    owner, classroom = membership.learner_id, membership.classroom
    context = {
        "work": learner_work.load_work(membership),
        "has_cluster": owner in attempts.load_visible_summaries([classroom], [owner]),
        "notes": membership.notes.select_related("by").order_by("-pk"),
        "note": NoteForm(),
        "search": SearchForm(request.GET).read_text(),
        "link": link,
        "url": url,
        "qr": url and qr_svg(url),
        "link_refusal": claims.link_refusal(membership, request.user),
        "entry": EntryForm(initial=roster.values_of(membership)),
        "membership": membership,
        "classroom": classroom,
        "rename": NicknameForm(initial={"nickname": membership.nickname}),
        "merge": _build_merge_form(request, membership),
        "remove": ConfirmForm(auto_id="remove_%s"),
        "has_code": membership.learner.user_id is None
        and membership.last_visited_at
        and not membership.is_rehearsal,
        **refused,
    }
    return render(request, "courses/people/member.html", context, status=400 if refused else 200)


def _build_merge_form(
    request: HttpRequest, membership: Membership, data: QueryDict | None = None
) -> MergeForm:
    """Offer those who match the search. The likely ones come first: a roster entry that nobody has claimed
    goes with a learner who is not on the roster."""
    others = membership.classroom.memberships.exclude(pk=membership.pk).filter(is_rehearsal=False)
    search = SearchForm(request.GET).read_text()
    matches = [other for other in others if other.matches(search)]
    matches.sort(
        key=lambda other: (
            other.is_on_roster == membership.is_on_roster,
            other.is_on_roster and other.last_visited_at is not None,
            other.display_name.casefold(),
        )
    )
    return MergeForm(data, others=others, offered=matches[:MERGE_CHOICES_SHOWN], auto_id="merge_%s")


@require_POST
@class_view(role=Role.ASSISTANT)
def add_note(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    form = NoteForm(request.POST)
    if form.is_valid():
        assert isinstance(request.user, User), "class_view lets nobody else in"
        try:
            notes.write(membership=membership, by=request.user, text=form.cleaned_data["text"])
        except Refused as refusal:
            form.add_error("text", str(refusal))
    if form.errors:
        return page(request, membership, note=form)
    return redirect(reverse("courses:member", args=[classroom.pk, member_id], fragment="notes"))


@require_POST
@class_view(role=Role.ASSISTANT)
def delete_note(request: HttpRequest, classroom: Classroom, note_id: int) -> HttpResponse:
    """Delete a note about a learner, or one about the class, and return to the page that showed it."""
    note = get_object_or_404(classroom.notes, pk=note_id)
    note.delete()
    if note.membership_id is None:
        return redirect("courses:people", class_id=classroom.pk)
    return redirect(reverse("courses:member", args=[classroom.pk, note.membership_id], fragment="notes"))


@require_POST
@class_view(role=Role.INSTRUCTOR)
def edit(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    form = EntryForm(request.POST)
    if form.is_valid():
        try:
            roster.edit(membership=membership, entry=roster.Entry(**form.cleaned_data))
        except Refused as refusal:
            form.add_error(None, str(refusal))
    if form.errors:
        return page(request, membership, entry=form)
    messages.success(request, _("The entry was saved."))
    return redirect("courses:member", class_id=classroom.pk, member_id=member_id)


@require_POST
@class_view(role=Role.ASSISTANT)
def rename(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    form = NicknameForm(request.POST)
    if form.is_valid():
        try:
            classes.rename(membership=membership, nickname=form.cleaned_data["nickname"])
        except Refused as refusal:
            form.add_error("nickname", str(refusal))
    if form.errors:
        return page(request, membership, rename=form)
    names = {"old": membership.nickname, "new": form.cleaned_data["nickname"]}
    messages.success(request, _("%(old)s is now called %(new)s.") % names)
    return redirect("courses:member", class_id=classroom.pk, member_id=member_id)


@require_POST
@class_view(role=Role.ASSISTANT)
def replace_code(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    """Replace the code. Whoever knows it can act as the learner, so the instructor does not see it."""
    membership = member_or_404(classroom, member_id)
    if membership.learner.user_id is not None:
        messages.error(
            request,
            _("%(nickname)s has an account and no personal code.") % {"nickname": membership.nickname},
        )
    else:
        personal_codes.replace_code(membership.learner_id)
        messages.success(
            request,
            _(
                "The old personal code of %(nickname)s no longer works. %(nickname)s sees the new one on "
                "the page “Your classes”."
            )
            % {"nickname": membership.nickname},
        )
    return redirect("courses:member", class_id=classroom.pk, member_id=member_id)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def personal_link(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    assert isinstance(request.user, User), "class_view lets nobody else in"
    if "withdraw" in request.POST:
        membership.links.all().delete()
    else:
        with suppress(Refused):  # the page says why
            claims.get_or_create_link(membership, request.user)
    return redirect(reverse("courses:member", args=[classroom.pk, member_id], fragment="link"))


@require_POST
@class_view(role=Role.INSTRUCTOR)
def merge(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    form = _build_merge_form(request, membership, request.POST)
    if form.is_valid():
        assert isinstance(request.user, User), "class_view lets nobody else in"
        try:
            merging.merge_members(gone=membership, kept=form.cleaned_data["into"], by=request.user)
        except Refused as refusal:
            form.add_error("into", str(refusal))
    if form.errors:
        return page(request, membership, merge=form)
    names = {"old": membership.display_name, "new": form.cleaned_data["into"].display_name}
    messages.success(request, _("Everything that %(old)s did now belongs to %(new)s.") % names)
    return redirect("courses:people", class_id=classroom.pk)


@require_POST
@class_view(role=Role.INSTRUCTOR)
def remove(request: HttpRequest, classroom: Classroom, member_id: int) -> HttpResponse:
    membership = member_or_404(classroom, member_id)
    form = ConfirmForm(request.POST, auto_id="remove_%s")
    if not form.is_valid():
        return page(request, membership, remove=form)
    classes.leave(owner=membership.learner_id, classroom_id=classroom.pk, is_removed=True)
    messages.success(request, _("%(name)s is no longer in this class.") % {"name": membership.display_name})
    return redirect("courses:people", class_id=classroom.pk)
