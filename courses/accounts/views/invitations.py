"""The page behind an invitation or a learner's personal link. Opening it changes nothing."""

from django.contrib import messages
from django.contrib.auth.models import User
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from courses import rights
from courses.accounts import claims, merging, sessions
from courses.accounts.oidc.protocol import providers
from courses.accounts.roster_forms import NewAccountForm
from courses.accounts.views.join import continue_as, has_worked
from courses.classroom import team
from courses.classroom.public_urls import reachable_url
from courses.errors import Refused
from courses.identity import links
from courses.models import LinkKind, Membership, OneTimeLink
from k8sarch.sandbox.web.identity import known_owner, new_owner, owner_of


def url_of(request: HttpRequest, link: OneTimeLink) -> str:
    return reachable_url(request, reverse("courses:invitation", args=[links.token_of(link)]))


@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def invitation(request: HttpRequest, link_token: str) -> HttpResponse:
    link = claims.find_link(link_token)
    if link is None or link.classroom is None:
        return render(request, "courses/people/invitation_gone.html", status=404)
    classroom, member, is_post = link.classroom, link.membership, request.method == "POST"
    is_anonymous = not request.user.is_authenticated
    needs_account = is_anonymous and (member is None or classroom.requires_sign_in)
    may_register = needs_account and not (member and providers())  # learners use the account of their school
    form = NewAccountForm(request.POST if is_post else None) if may_register else None
    teaches = rights.taught_by(request.user).filter(pk=classroom.pk).exists()
    refusal = ""
    if is_post and not teaches and (not needs_account or (form is not None and form.is_valid())):
        try:
            # Hash the password before the transaction, which blocks other writers.
            accept(request, link, form.save(commit=False) if form else None)
        except Refused as error:
            refusal = str(error)
        else:
            messages.success(request, _("Welcome to %(classroom)s.") % {"classroom": classroom})
            return redirect("courses:join") if member else redirect("courses:class", class_id=classroom.pk)
    owner = known_owner(request.session)
    context = {
        "link": link,
        "form": form,
        "needs_account": needs_account,
        "teaches": teaches,
        "refusal": refusal,
        "has_worked": is_anonymous and member and owner != member.learner_id and has_worked(owner),
    }
    return render(request, "courses/people/invitation.html", context, status=400 if is_post else 200)


def accept(request: HttpRequest, link: OneTimeLink, new_user: User | None) -> None:
    """Use the link up. Raises Refused, and then neither the link nor the session has changed."""
    assert link.classroom is not None, "the view has checked it"
    user = request.user if isinstance(request.user, User) else new_user
    member, access = link.membership, ""
    with transaction.atomic():
        links.use_up(link)
        if new_user:
            new_user.save()
        if member:
            access = claims.take_over(member)
            add_own_progress(request, member)
        if user and member:
            browser = new_owner() if new_user else owner_of(request.session)
            claims.add_to_account(entry=member, user=user, browser=browser)
        elif user:
            team.set_role(classroom=link.classroom, user=user, is_assistant=link.kind == LinkKind.ASSISTANT)
    if new_user:
        sessions.sign_in_as(request, new_user, merges=False)
    elif member and not user:
        continue_as(request, member.learner_id, access)


def add_own_progress(request: HttpRequest, member: Membership) -> None:
    browser = None if request.user.is_authenticated else known_owner(request.session)
    if browser and browser != member.learner_id and "is_mine" in request.POST:
        merging.merge_own(source=browser, target=member.learner_id)
