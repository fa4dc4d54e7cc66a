"""A launch from an LMS: `login`, then `launch`, in a frame also `window`, and at last `enter`.

Only `enter` touches the session. The POST from the LMS does not carry its cookie, and a frame cannot set it.
So `launch` issues a ticket that works once. It never appears in a URL, where it could be sent to a victim.
"""

import secrets
from datetime import timedelta
from typing import Any

from django.conf import settings
from django.contrib.auth.models import User
from django.core import signing
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils.http import urlencode
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from courses.accounts.sessions import sign_in_and_ask
from courses.gradebook.deliveries import send_soon
from courses.limits import LMS_LOGIN_SECONDS, LMS_TICKET_SECONDS, PROVIDER_SESSION_DAYS
from courses.lti import enrolment, handshake, links, picker
from courses.lti.handshake import BadLaunch
from courses.lti.pages import from_lms, page

LOGIN_PARAMETERS = ("iss", "client_id", "login_hint", "lti_message_hint")
PROBE_COOKIE, TICKET_COOKIE = f"{handshake.COOKIE}_probe", f"{handshake.COOKIE}_ticket"
SALT = "courses.lti.views"


@from_lms
@require_http_methods(["GET", "POST"])
def login(request: HttpRequest) -> HttpResponse:
    sent = request.POST if request.method == "POST" else request.GET
    parameters = {name: sent.get(name, "") for name in LOGIN_PARAMETERS if sent.get(name)}
    if not handshake.is_framed(request) or PROBE_COOKIE in request.COOKIES:
        return handshake.start(request, parameters)
    # Find out now whether this frame can have cookies: an LMS may accept its hints only once.
    url = f"{request.path}?{urlencode(parameters)}"
    if "probed" in sent:
        return page("window", {"login_url": url})
    response = HttpResponseRedirect(f"{url}&probed=1")
    handshake.set_cookie(request, response, PROBE_COOKIE, "1")
    return response


@from_lms
@require_POST
def launch(request: HttpRequest) -> HttpResponse:
    verified = handshake.verify(request)
    user, course, role = enrolment.admit(verified)
    if verified.is_deep_linking:
        response = picker.begin(request, verified, course.classroom, user)
    else:
        title, path = links.follow(verified, course.classroom, user, role)
        send_soon(course.classroom)
        ticket = signing.dumps([secrets.token_hex(16), user.pk, path], salt=SALT)
        context = {"title": title, "name": user.get_full_name(), "ticket": ticket}
        response = page("window", context) if handshake.is_framed(request) else _redirect_with(ticket)
    handshake.set_cookie(request, response, handshake.state_cookie(request.POST.get("state", "")), "")
    return response


@from_lms
@require_POST
def window(request: HttpRequest) -> HttpResponse:
    # Otherwise another site could sign its visitors in with a ticket of its own.
    if request.headers.get("Origin") != f"{request.scheme}://{request.get_host()}":
        raise BadLaunch("The form comes from another site")
    ticket = request.POST.get("ticket", "")
    _read(ticket)
    return _redirect_with(ticket)


@from_lms
@require_GET
def enter(request: HttpRequest) -> HttpResponse:
    nonce, user_id, path = _read(request.COOKIES.get(TICKET_COOKIE, ""))
    user = User.objects.filter(pk=user_id).first()
    is_unused = handshake.use_once(nonce)
    if user is not None and request.user == user:  # pages that are open, such as an exam, stay connected
        response = HttpResponseRedirect(path)
    elif user is not None and is_unused:
        enrolment.check_account(user)
        response = sign_in_and_ask(request, user, path)
    else:
        raise BadLaunch("The ticket was used already")
    if is_unused:  # counted from the last launch, so that it does not end during the exam that this opens
        request.session.set_expiry(timedelta(days=PROVIDER_SESSION_DAYS))
    response.delete_cookie(TICKET_COOKIE)
    return response


def _read(ticket: str) -> list[Any]:
    try:
        return signing.loads(ticket, salt=SALT, max_age=LMS_TICKET_SECONDS)
    except signing.BadSignature as error:
        raise BadLaunch("The ticket is missing or has expired") from error


def _redirect_with(ticket: str) -> HttpResponse:
    response = HttpResponseRedirect(reverse("courses:lti_enter"))
    response.set_cookie(
        TICKET_COOKIE,
        ticket,
        max_age=LMS_LOGIN_SECONDS,
        secure=settings.IS_TLS,
        httponly=True,
        samesite="Lax",
    )
    return response
