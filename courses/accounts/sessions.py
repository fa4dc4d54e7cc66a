"""Sign a browser in, after a password, an identity provider or an LMS has proved who uses it."""

import time

from django.conf import settings
from django.contrib.auth import login
from django.contrib.auth.models import AnonymousUser, User
from django.http import HttpRequest, HttpResponseRedirect
from django.urls import reverse
from django.utils.http import url_has_allowed_host_and_scheme, urlencode

from courses import rights
from courses.accounts import claims, merging, own_data
from courses.identity import personal_codes, users
from courses.limits import SIGN_IN_SECONDS
from courses.models import Learner
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.identity import OWNER, known_owner, new_owner, owner_of

BACKEND = "django.contrib.auth.backends.ModelBackend"
SIGNED_IN_AT = "signed_in_at"
# Signing out here does not end the session at an identity provider. With this cookie, the provider is told to
# ask for the password again, so that the next person at the computer does not get the same account.
SIGNED_OUT_COOKIE = f"{settings.COOKIE_PREFIX}k8sarch_signed_out"
EARLIER_OWNER_KEY = (
    "earlier"  # the owner id and ACCESS that the session had before, until the person has decided
)


def sign_in_as(request: HttpRequest, user: User, *, merges: bool = True) -> None:
    """Give the session a new key and the id of the account's learner.

    If `merges`, that learner takes over this browser's progress. Pages that are already open reconnect with
    the new rights.
    """
    old_session_name = open_sockets.session_name(request.session)
    if request.user == user:  # login() would keep the key
        request.session.cycle_key()
    login(request, user, BACKEND)
    request.session.set_expiry(None)
    request.session[SIGNED_IN_AT] = int(time.time())
    browser = owner_of(request.session) if merges else new_owner()
    request.session[OWNER] = merging.merge_on_sign_in(browser=browser, user=user)
    open_sockets.give_own_name(request.session)
    open_sockets.end([old_session_name])


def sign_in_and_ask(request: HttpRequest, user: User, target: str) -> HttpResponseRedirect:
    """Sign in and redirect to `target`. If the browser has anonymous progress, first ask whose it is.

    The request must carry the session cookie, which a POST from another site does not.
    """
    owner = None if request.user.is_authenticated else known_owner(request.session)
    access = request.session.get(personal_codes.ACCESS, "")
    sign_in_as(request, user, merges=False)
    if owner and (users.is_member(owner=owner) or any(own_data.count_data(owner).values())):
        request.session[EARLIER_OWNER_KEY] = [owner, access]
    if earlier_owner(request):
        target = f"{reverse('courses:earlier_progress')}?{urlencode({'next': target})}"
    return HttpResponseRedirect(target)


def earlier_owner(request: HttpRequest) -> str | None:
    """The owner id that this browser had before `sign_in_and_ask`, if it may still claim that progress."""
    current = (
        personal_codes.current_access(*request.session[EARLIER_OWNER_KEY])
        if EARLIER_OWNER_KEY in request.session
        else None
    )
    if current is None or Learner.objects.filter(pk=current[0], user__isnull=False).exists():
        return None
    return None if merging.are_different_people(current[0], owner_of(request.session)) else current[0]


def has_just_signed_in(request: HttpRequest) -> bool:
    age = time.time() - request.session.get(SIGNED_IN_AT, 0)
    return request.user.is_authenticated and age < SIGN_IN_SECONDS


def next_url(request: HttpRequest) -> str:
    """The parameter `next` if it is a URL of this site, or ""."""
    target = request.POST.get("next") or request.GET.get("next") or ""
    is_ours = url_has_allowed_host_and_scheme(target, {request.get_host()}, require_https=request.is_secure())
    return target if is_ours else ""


def start_page(user: User | AnonymousUser) -> str:
    """Where somebody goes after signing in, unless they asked for a page."""
    teaches = user.has_perm(users.CREATE_CLASSES) or rights.classrooms_of(user).exists()
    if not teaches and claims.entries_for(user).exists():
        return reverse("courses:join")
    return reverse("courses:teach" if teaches else "courses:lessons")
