"""Join and leave a class, and continue in another browser with a personal code."""

import math

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.contrib.auth.models import User
from django.contrib.auth.views import redirect_to_login
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from courses.accounts import claims, merging
from courses.accounts.forms import ClassChoiceForm, JoinForm, PersonalCodeForm
from courses.classroom import classes
from courses.classroom.lectures.lectures import find_live_url
from courses.errors import Refused
from courses.identity import join_limits, personal_codes
from courses.identity.codes import normalize_code
from courses.learning import known, reports
from courses.models import Membership
from courses.term import schedule
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.identity import OWNER, known_owner, new_owner, owner_of


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def restore(request: HttpRequest) -> HttpResponse:
    if request.method != "POST":
        return render_restore_page(request, PersonalCodeForm())
    form = PersonalCodeForm(request.POST)
    if seconds := seconds_to_wait(request, form):
        response = render_restore_page(request, form, status=429, minutes_to_wait=math.ceil(seconds / 60))
        response.headers["Retry-After"] = str(seconds)
        return response
    if not form.is_valid():
        return render_restore_page(request, form, status=400)
    try:
        browser = known_owner(request.session) or new_owner()  # a wrong code must not create a session
        owner = merging.restore_learner(browser=browser, **form.cleaned_data)
    except Refused as refusal:
        join_limits.record_failure(request)
        form.add_error("code", str(refusal))
        return render_restore_page(request, form, status=400)
    continue_as(request, owner, personal_codes.access_by_code(owner) if owner != browser else "")
    messages.success(request, _("Welcome back. Your progress and clusters were restored."))
    return redirect("courses:join")


def continue_as(request: HttpRequest, owner: str, access: str) -> None:
    """Let this browser act as that learner. Without `access`, it keeps the one that it has."""
    old_session_name = open_sockets.session_name(request.session)
    request.session[OWNER] = owner
    if access:
        request.session[personal_codes.ACCESS] = access
    request.session.cycle_key()
    open_sockets.end([old_session_name])  # other pages of this browser reconnect as the learner


def has_worked(owner: str | None) -> bool:
    return owner is not None and bool(
        reports.steps_of(owner) or reports.memberships_of(owner) or known.known_lessons(owner)
    )


def seconds_to_wait(request: HttpRequest, form: JoinForm | PersonalCodeForm) -> int:
    """Seconds until the code in a form is accepted; 0 for now."""
    seconds = join_limits.seconds_to_wait(request)
    is_unlocked = seconds and form.is_valid() and join_limits.is_unlocked(form.cleaned_data["code"])
    return 0 if is_unlocked else seconds


@require_POST
def replace_code(request: HttpRequest) -> HttpResponse:
    owner = known_owner(request.session)
    if owner is not None and personal_codes.personal_code(owner):
        with transaction.atomic():  # its pages connect again after the commit, and need the new session
            request.session[personal_codes.ACCESS] = personal_codes.end_other_access(owner)
            request.session.cycle_key()
        messages.success(
            request,
            _(
                "Your new personal code is %(code)s. Write it down: the old one no longer works, and every "
                "other browser needs the new one."
            )
            % {"code": personal_codes.personal_code(owner)},
        )
    return redirect("courses:join")


def render_restore_page(
    request: HttpRequest, form: PersonalCodeForm, status: int = 200, **extra: object
) -> HttpResponse:
    """The form. It asks whether the progress in this browser is theirs only if there is any."""
    if request.user.is_authenticated or not has_worked(known_owner(request.session)):
        del form.fields["is_mine"]
    return render(request, "courses/accounts/restore.html", {"form": form, **extra}, status=status)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join(request: HttpRequest) -> HttpResponse:
    if request.method != "POST":  # a visit creates no session
        code = request.GET.get("code", "")[:16]
        classes_context = own_classes(known_owner(request.session))
        context = {
            "form": JoinForm(initial={"code": code}),
            # New learners, and visitors with a code in the link, need the form first.
            "is_mine_first": bool(classes_context.get("memberships")) and not code,
            "waiting": claims.entries_for(request.user),
            **classes_context,
        }
        return render(request, "courses/accounts/join.html", context)
    owner = known_owner(request.session) or new_owner()  # a refused learner must not get a session
    form = JoinForm(request.POST)
    if seconds := seconds_to_wait(request, form):
        context = {"form": form, "minutes_to_wait": math.ceil(seconds / 60)}
        response = render(request, "courses/accounts/join.html", context, status=429)
        response.headers["Retry-After"] = str(seconds)
        return response
    status = 400
    if form.is_valid():
        join_code = normalize_code(form.cleaned_data["code"])
        if entry := claims.entries_for(request.user).filter(classroom__join_code=join_code).first():
            return claim_entry(request, entry)
        try:
            membership = classes.join(owner=owner, **form.cleaned_data)
        except classes.SignInRequired as refusal:
            messages.info(request, str(refusal))
            return redirect_to_login(reverse("courses:join", query={"code": join_code}))
        except classes.NoSuchClass as refusal:
            join_limits.record_failure(request)
            form.add_error("code", str(refusal))
        except Refused as refusal:
            form.add_error("nickname", str(refusal))
            status = 409
        else:
            request.session[OWNER] = owner
            # Prevent session fixation: a planted session key must not give access to the class.
            if request.session.session_key is not None:
                request.session.cycle_key()
            names = {"classroom": membership.classroom, "nickname": membership.nickname}
            message = _("You are in %(classroom)s as %(nickname)s.") % names
            if reports.steps_of(owner):
                message += " " + _("You keep what you did before in this browser.")
            messages.success(request, message)
            code = personal_codes.personal_code(owner)
            if code:
                code_message = _(
                    "Your personal code is %(code)s. With it you can continue on another device. You find it "
                    "again under “What is stored about you”."
                )
                messages.info(request, code_message % {"code": code})
            return redirect(find_live_url(membership) or "courses:lessons")
    return render(
        request,
        "courses/accounts/join.html",
        {"form": form, **own_classes(owner)},
        status=status,
    )


@login_required
@require_POST
def claim(request: HttpRequest) -> HttpResponse:
    form = ClassChoiceForm(request.POST)
    entry = claims.entries_for(request.user).filter(**form.cleaned_data).first() if form.is_valid() else None
    return claim_entry(request, entry) if entry else redirect("courses:join")


def claim_entry(request: HttpRequest, entry: Membership) -> HttpResponse:
    assert isinstance(request.user, User), "only an account has an address"
    try:
        claims.add_to_account(entry=entry, user=request.user, browser=owner_of(request.session))
    except Refused as refusal:
        messages.error(request, str(refusal))
        return redirect("courses:join")
    messages.success(request, _("Welcome to %(classroom)s.") % {"classroom": entry.classroom})
    return redirect(find_live_url(entry) or "courses:join")


def own_classes(owner: str | None) -> dict[str, object]:
    """The classes of this browser's learner, with their assignments. Empty for an unknown browser."""
    if owner is None:
        return {}
    return {
        "memberships": reports.memberships_of(owner),
        "asked": schedule.to_do_of(owner),
        "personal_code": personal_codes.personal_code(owner),
    }


@require_POST
def leave(request: HttpRequest) -> HttpResponse:
    form = ClassChoiceForm(request.POST)
    memberships = Membership.objects.filter(learner=owner_of(request.session))
    if form.is_valid() and not all(member.may_leave for member in memberships.filter(**form.cleaned_data)):
        messages.error(request, _("This class keeps your grades. Ask your instructor to remove you."))
    elif form.is_valid():
        classes.leave(owner=owner_of(request.session), classroom_id=form.cleaned_data["classroom"])
        messages.success(request, _("You left the class. Your progress stays in this browser."))
    return redirect("courses:join")
