"""An instructor's page about one learner: rename, merge or remove them, replace their personal code."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.contrib.auth.models import User
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import rights
from courses.accounts import merging
from courses.accounts.forms import ConfirmForm, MergeForm, NicknameForm
from courses.classroom import classes
from courses.classroom.access import member_or_404, own_class_or_404
from courses.errors import Refused
from courses.models import Membership
from courses.people import personal_codes


@never_cache
@login_required
@require_safe
def member(request: HttpRequest, class_id: int, member_id: int) -> HttpResponse:
    return page(request, member_or_404(own_class_or_404(request, class_id), member_id))


def page(request: HttpRequest, membership: Membership, **refused: object) -> HttpResponse:
    """The page, with a form that was refused if there is one."""
    context = {
        "membership": membership,
        "classroom": membership.classroom,
        "rename": NicknameForm(initial={"nickname": membership.nickname}),
        "merge": MergeForm(others=merge_candidates(membership), auto_id="merge_%s"),
        "remove": ConfirmForm(auto_id="remove_%s"),
        "has_code": membership.learner.user_id is None and not membership.is_rehearsal,
        **refused,
    }
    return render(request, "courses/accounts/member.html", context, status=400 if refused else 200)


def merge_candidates(membership: Membership) -> QuerySet[Membership]:
    """Other members who may be the same person; not simulated learners."""
    return (
        membership.classroom.memberships.exclude(pk=membership.pk)
        .filter(is_rehearsal=False)
        .order_by("nickname")
    )


@login_required
@require_POST
def rename(request: HttpRequest, class_id: int, member_id: int) -> HttpResponse:
    membership = member_or_404(own_class_or_404(request, class_id), member_id)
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
    return redirect("courses:class_list", class_id=class_id)


@login_required
@require_POST
def replace_code(request: HttpRequest, class_id: int, member_id: int) -> HttpResponse:
    """Replace the code. Whoever knows it can act as the learner, so the instructor sees the new one only for
    a learner who is locked out.
    """
    membership = member_or_404(own_class_or_404(request, class_id), member_id)
    if membership.learner.user_id is not None:
        messages.error(
            request,
            _("%(nickname)s has an account and no personal code.") % {"nickname": membership.nickname},
        )
    elif "locked_out" in request.POST:
        let_in_again(request, membership)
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
    return redirect("courses:member", class_id=class_id, member_id=member_id)


def let_in_again(request: HttpRequest, membership: Membership) -> None:
    """End the access of every browser, and show the new code. It opens all classes of the learner, so only an
    instructor of all of them may see it.
    """
    assert isinstance(request.user, User), "login_required lets nobody else in"
    words = {"nickname": membership.nickname}
    taught = rights.taught_by(request.user).values("id")
    if Membership.objects.filter(learner=membership.learner_id).exclude(classroom__in=taught).exists():
        message = _("%(nickname)s is also in a class that you do not teach. Nothing was changed.")
        messages.error(request, message % words)
        return
    personal_codes.end_other_access(membership.learner_id)
    words["code"] = personal_codes.personal_code(membership.learner_id)
    message = _("Give the new personal code %(code)s only to %(nickname)s. You will not see it again.")
    messages.success(request, message % words)


@login_required
@require_POST
def merge(request: HttpRequest, class_id: int, member_id: int) -> HttpResponse:
    membership = member_or_404(own_class_or_404(request, class_id), member_id)
    form = MergeForm(request.POST, others=merge_candidates(membership), auto_id="merge_%s")
    if form.is_valid():
        assert isinstance(request.user, User), "login_required lets nobody else in"
        try:
            merging.merge_members(gone=membership, kept=form.cleaned_data["into"], by=request.user)
        except Refused as refusal:
            form.add_error("into", str(refusal))
    if form.errors:
        return page(request, membership, merge=form)
    names = {"old": membership.nickname, "new": form.cleaned_data["into"].nickname}
    messages.success(request, _("Everything that %(old)s did now belongs to %(new)s.") % names)
    return redirect("courses:class_list", class_id=class_id)


@login_required
@require_POST
def remove(request: HttpRequest, class_id: int, member_id: int) -> HttpResponse:
    membership = member_or_404(own_class_or_404(request, class_id), member_id)
    form = ConfirmForm(request.POST, auto_id="remove_%s")
    if not form.is_valid():
        return page(request, membership, remove=form)
    classes.leave(owner=membership.learner_id, classroom_id=class_id, is_removed=True)
    messages.success(
        request, _("%(nickname)s is no longer in this class.") % {"nickname": membership.nickname}
    )
    return redirect("courses:class_list", class_id=class_id)
