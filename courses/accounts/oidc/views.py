"""The two requests of a sign-in. They wait for the provider in threads of their own (`site/handlers.py`)."""

from datetime import timedelta

from django.contrib import messages
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from courses.accounts import sessions
from courses.accounts.oidc import identities
from courses.accounts.oidc.protocol import Flow, Unreachable
from courses.errors import Refused
from courses.identity import users
from courses.limits import PROVIDER_SESSION_DAYS, SIGN_IN_URL_CHARACTERS_MAX
from k8sarch.sandbox.web.identity import known_owner


@never_cache
@require_POST
def begin(request: HttpRequest, provider_id: str) -> HttpResponse:
    """Send the browser to the provider, to sign in or to connect the account that is signed in."""
    flow, target = Flow(request, provider_id), sessions.next_url(request)
    connecting_user_id = request.user.pk if "connect" in request.POST else None
    flow.data = {
        "next": target if len(target) <= SIGN_IN_URL_CHARACTERS_MAX else "",
        "connects": connecting_user_id,
    }
    try:
        if "connect" in request.POST and not sessions.has_just_signed_in(request):
            messages.error(request, _("To prove that this is your account, sign out and in again first."))
            return redirect("courses:mine")
        url = flow.begin(asks_again=bool(connecting_user_id) or sessions.SIGNED_OUT_COOKIE in request.COOKIES)
    except Refused as refusal:
        return render_failure(request, flow, refusal)
    # Chromium applies `form-action` to each redirect after a form, and a provider may redirect to hosts that
    # we do not know. A refresh is a new navigation.
    response = render(request, "courses/accounts/oidc_begin.html", {"provider": flow.provider, "url": url})
    response["Refresh"] = f"0; url={url}"
    return flow.save(response)


@never_cache
@require_GET
def callback(request: HttpRequest, provider_id: str) -> HttpResponse:
    flow = Flow(request, provider_id)
    try:
        response = connect_or_sign_in(request, flow)
    except Refused as refusal:
        response = render_failure(request, flow, refusal)
    return flow.save(response)


def connect_or_sign_in(request: HttpRequest, flow: Flow) -> HttpResponse:
    claims = flow.finish()
    if flow.data["connects"]:
        if not isinstance(request.user, User) or request.user.pk != flow.data["connects"]:
            raise Refused(_("The account that you wanted to connect is no longer signed in."))
        identities.account_of(flow.provider, claims, connects=request.user)
        messages.success(request, _("You can now sign in with %(name)s.") % {"name": flow.provider.name})
        return redirect("courses:mine")
    user = identities.account_of(flow.provider, claims)
    target = flow.data["next"] or sessions.start_page(user)
    # On a shared computer, the place in a class may be that of somebody else.
    if users.is_member(owner=known_owner(request.session)):
        response = sessions.sign_in_and_ask(request, user, target)
    else:
        sessions.sign_in_as(request, user)
        response = HttpResponseRedirect(target)
    request.session.set_expiry(timedelta(days=PROVIDER_SESSION_DAYS))
    response.delete_cookie(sessions.SIGNED_OUT_COOKIE)
    return response


def render_failure(request: HttpRequest, flow: Flow, refusal: Refused) -> HttpResponse:
    context = {**flow.data, "provider": flow.provider, "why": str(refusal)}
    status = 503 if isinstance(refusal, Unreachable) else 400
    return render(request, "courses/accounts/oidc_failed.html", context, status=status)
