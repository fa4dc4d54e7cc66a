"""Sign in and out."""

from django.conf import settings
from django.contrib.auth import logout
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from courses.accounts import merging, own_data, sessions
from courses.accounts.forms import SignInForm
from courses.accounts.oidc.protocol import providers
from courses.learning import reports
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.identity import known_owner, owner_of


def sign_in_page(request: HttpRequest, context: dict[str, object], status: int = 200) -> HttpResponse:
    context = {**context, "providers": providers()}
    return render(request, "courses/accounts/sign_in.html", context, status=status)


@sensitive_post_parameters("password")
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def sign_in(request: HttpRequest) -> HttpResponse:
    target = sessions.next_url(request)
    if request.method != "POST":
        return sign_in_page(request, {"form": SignInForm(request), "next": target})
    form = SignInForm(request, data=request.POST)
    if not form.is_valid():
        return sign_in_page(request, {"form": form, "next": target}, status=400)
    if any(each.is_on_roster for each in reports.memberships_of(known_owner(request.session) or "")):
        # On a shared computer, the account would silently take the place of the previous learner.
        return sessions.sign_in_and_ask(request, form.get_user(), target or reverse("courses:join"))
    sessions.sign_in_as(request, form.get_user())
    return HttpResponseRedirect(target or sessions.start_page(request.user))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def earlier_progress(request: HttpRequest) -> HttpResponse:
    """Ask whether the progress that this browser had before belongs to the person who signed in."""
    earlier = sessions.earlier_owner(request)
    target = sessions.next_url(request) or sessions.start_page(request.user)
    if earlier and request.method != "POST":
        context = {
            "counts": own_data.count_data(earlier),
            "memberships": reports.memberships_of(earlier),
            "next": target,
        }
        return render(request, "courses/accounts/earlier_progress.html", context)
    if earlier and request.POST.get("is_mine"):
        merging.merge(source=earlier, target=owner_of(request.session))
        open_sockets.end([open_sockets.browser_name(earlier)])
    request.session.pop(sessions.EARLIER_OWNER_KEY, None)
    return HttpResponseRedirect(target)


@require_POST
def sign_out(request: HttpRequest) -> HttpResponse:
    """Sign out and disconnect the open pages of this browser."""
    before = open_sockets.session_name(request.session)
    logout(request)
    open_sockets.end([before])
    response = redirect("courses:home")
    if providers():
        response.set_cookie(
            sessions.SIGNED_OUT_COOKIE,
            "1",
            settings.SESSION_COOKIE_AGE,
            secure=settings.IS_TLS,
            httponly=True,
            samesite="Lax",
        )
    return response


def locked_out(request: HttpRequest, response: object = None, credentials: object = None) -> HttpResponse:
    """The response of django-axes after too many wrong passwords."""
    context = {"form": SignInForm(request), "next": "", "is_locked": True}
    page = sign_in_page(request, context, status=429)
    page.headers["Retry-After"] = str(int(settings.AXES_COOLOFF_TIME * 3600))
    return page
