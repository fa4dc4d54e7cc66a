"""Sign in and out. Only a few passwords are checked at the same time, because each takes much of a core."""

from threading import BoundedSemaphore

from django.conf import settings
from django.contrib.auth import login, logout
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST

from courses import rights
from courses.accounts import merging
from courses.accounts.forms import SignInForm
from courses.limits import PASSWORD_CHECKS_AT_ONCE, PASSWORD_WAIT_SECONDS
from courses.people import users
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.identity import OWNER, owner_of

password_slots = BoundedSemaphore(PASSWORD_CHECKS_AT_ONCE)


@sensitive_post_parameters("password")
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def sign_in(request: HttpRequest) -> HttpResponse:
    target = request.POST.get("next") or request.GET.get("next") or ""
    if not url_has_allowed_host_and_scheme(target, {request.get_host()}, require_https=request.is_secure()):
        target = ""
    if request.method != "POST":
        return render(request, "courses/accounts/sign_in.html", {"form": SignInForm(request), "next": target})
    if not password_slots.acquire(timeout=PASSWORD_WAIT_SECONDS):
        context = {"form": SignInForm(request), "next": target, "is_busy": True}
        response = render(request, "courses/accounts/sign_in.html", context, status=429)
        response.headers["Retry-After"] = str(PASSWORD_WAIT_SECONDS)
        return response
    try:
        form = SignInForm(request, data=request.POST)
        is_valid = form.is_valid()
    finally:
        password_slots.release()
    if not is_valid:
        return render(request, "courses/accounts/sign_in.html", {"form": form, "next": target}, status=400)
    sign_in_user(request, form.get_user())
    if target:  # redirect() would treat a value such as "x" as a view name
        return HttpResponseRedirect(target)
    teaches = request.user.has_perm(users.CREATE_CLASSES) or rights.classrooms_of(request.user).exists()
    return redirect("courses:teach" if teaches else "courses:lessons")


def sign_in_user(request: HttpRequest, user: User) -> None:
    """Sign `user` in.

    The session gets a new key and the id of the account's learner, which takes over this browser's progress.
    Pages that are already open reconnect with the new rights.
    """
    before = open_sockets.session_name(request.session)
    login(request, user)
    request.session[OWNER] = merging.merge_on_sign_in(browser=owner_of(request.session), user=user)
    open_sockets.give_own_name(request.session)
    open_sockets.end([before])


@require_POST
def sign_out(request: HttpRequest) -> HttpResponse:
    """Sign out and disconnect the open pages of this browser."""
    before = open_sockets.session_name(request.session)
    logout(request)
    open_sockets.end([before])
    return redirect("courses:home")


def locked_out(request: HttpRequest, response: object = None, credentials: object = None) -> HttpResponse:
    """The response of django-axes after too many wrong passwords."""
    context = {"form": SignInForm(request), "next": "", "is_locked": True}
    page = render(request, "courses/accounts/sign_in.html", context, status=429)
    page.headers["Retry-After"] = str(int(settings.AXES_COOLOFF_TIME * 3600))
    return page
