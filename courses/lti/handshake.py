"""The OpenID Connect flow of a launch: https://www.imsglobal.org/spec/security/v1p0/#openid_connect_launch_flow

The login stores nothing. Its state is a signed cookie, so the launch can reach any server, but must come from
the same browser. The database has the nonces that were used.

The views of django-lti do not fit: they need an inline script, keep their state in the cache, accept a nonce
twice, and clear the session before they validate.
"""

import secrets
from datetime import timedelta
from typing import Any

import jwt
from django.conf import settings
from django.core import signing
from django.core.cache import cache
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils import timezone
from django.utils.crypto import salted_hmac
from django.utils.http import urlencode
from django.utils.translation import gettext as _
from lti_tool.models import LtiDeployment, LtiRegistration

from courses.errors import Refused
from courses.limits import LMS_CLOCK_SKEW_SECONDS, LMS_LOGIN_SECONDS, LMS_TICKET_SECONDS
from courses.lti import services
from courses.lti.claims import SPEC, Launch, exact
from courses.lti.http import Session, json_of
from courses.models import UsedNonce

# How long the public keys of an LMS are cached.
LMS_KEYS_SECONDS = 600
# How long a key set is not read again after it lacked the key of a token. Anybody can send such a token.
LMS_KEYS_PAUSE_SECONDS = 10

COOKIE = f"{settings.COOKIE_PREFIX}k8sarch_lti"
SALT = "courses.lti.handshake"


class BadLaunch(Refused):
    """A launch that cannot be trusted. `detail` is for administrators."""

    def __init__(self, detail: str) -> None:
        super().__init__(
            _(
                "This link has expired, was used already, or is not valid. Reload the page of your course, "
                "and open the link there again."
            )
        )
        self.detail = detail


def is_framed(request: HttpRequest) -> bool:
    return request.headers.get("Sec-Fetch-Dest") in ("iframe", "frame", "object", "embed")


def set_cookie(request: HttpRequest, response: HttpResponse, name: str, value: str) -> None:
    """Set a cookie that comes back with the POST from the LMS, also in a frame. "" deletes it."""
    age = LMS_LOGIN_SECONDS if value else 0
    response.set_cookie(name, value, max_age=age, secure=True, httponly=True, samesite="None")
    if is_framed(request):  # Django 5.2 does not know this attribute
        response.cookies[name]["samesite"] = "None; Partitioned"


def state_cookie(state: str) -> str:
    """Each launch has its own cookie, because a page of an LMS can start several at once."""
    return f"{COOKIE}_{state}"


def start(request: HttpRequest, parameters: dict[str, str]) -> HttpResponse:
    """Redirect to the LMS, which says who the user is. Raises Refused."""
    if not parameters.get("iss") or not parameters.get("login_hint"):
        raise Refused(_("This address works only from a course. Open the link in your LMS."))
    registrations = LtiRegistration.objects.active().filter(issuer=exact(parameters["iss"]))
    if "client_id" in parameters:
        registrations = registrations.filter(client_id=exact(parameters["client_id"]))
    registration = registrations.last()
    if registration is None:
        raise Refused(
            _(
                "This LMS is not registered here, or not with this client ID. Ask the operator of this site"
                " to connect it."
            )
        )
    state, nonce = secrets.token_hex(16), secrets.token_hex(16)
    query: dict[str, str] = {
        "scope": "openid",
        "response_type": "id_token",
        "response_mode": "form_post",
        "prompt": "none",
        "client_id": registration.client_id,
        "redirect_uri": request.build_absolute_uri(reverse("courses:lti_launch")),
        "state": state,
        "nonce": nonce,
        **{name: parameters[name] for name in ("login_hint", "lti_message_hint") if name in parameters},
    }
    separator = "&" if "?" in registration.auth_url else "?"
    response = HttpResponseRedirect(f"{registration.auth_url}{separator}{urlencode(query)}")
    set_cookie(request, response, state_cookie(state), signing.dumps([registration.pk, nonce], salt=SALT))
    return response


def verify(request: HttpRequest) -> Launch:
    """Return the launch that the LMS has posted, and use up its nonce. Raises Refused."""
    state = request.POST.get("state", "")
    cookie = request.COOKIES.get(state_cookie(state), "") if state.isascii() and state.isalnum() else ""
    try:
        registration_id, nonce = signing.loads(cookie, salt=SALT, max_age=LMS_LOGIN_SECONDS)
    except signing.BadSignature as error:
        raise BadLaunch("The state cookie is missing or has expired. It needs HTTPS.") from error
    registration = LtiRegistration.objects.active().filter(pk=registration_id).first()
    if registration is None:
        raise BadLaunch("The registration is not active")
    claims = _decode(request.POST.get("id_token", ""), registration)
    if claims["nonce"] != nonce or not use_once(nonce):
        raise BadLaunch("The nonce is wrong or was used already")
    if problem := services.message_error(claims):
        raise BadLaunch(problem)
    deployment_id = exact(claims.get(f"{SPEC}/lti/claim/deployment_id"))
    if not deployment_id or not exact(claims["sub"]):
        raise BadLaunch("Invalid deployment ID or subject")
    deployment, _is_new = LtiDeployment.objects.get_or_create(
        registration=registration, deployment_id=deployment_id
    )
    if not deployment.is_active:
        message = _("Ask the operator of this site to activate the deployment “%(id)s” of %(name)s.")
        raise Refused(message % {"id": deployment_id, "name": registration.name})
    return Launch(deployment, claims)


def use_once(nonce: str) -> bool:
    """Return true to the first caller with this value, on whichever server."""
    UsedNonce.objects.filter(used_at__lt=timezone.now() - 2 * timedelta(seconds=LMS_TICKET_SECONDS)).delete()
    return UsedNonce.objects.get_or_create(value=nonce)[1]


def _decode(token: str, registration: LtiRegistration) -> dict[str, Any]:
    try:
        claims = jwt.decode(
            token,
            _public_key(registration.keyset_url, jwt.get_unverified_header(token).get("kid")),
            algorithms=["RS256"],
            audience=registration.client_id,
            issuer=registration.issuer,
            leeway=LMS_CLOCK_SKEW_SECONDS,
            options={"require": ["exp", "iat", "nonce", "sub"]},
        )
    except Refused:
        raise
    except (jwt.PyJWTError, ValueError, TypeError, RecursionError) as error:
        raise BadLaunch(str(error)) from error
    is_only_for_us = claims["aud"] in (registration.client_id, [registration.client_id])
    if claims.get("azp", registration.client_id if is_only_for_us else None) != registration.client_id:
        raise BadLaunch("The token is for another client")
    return claims


def _public_key(url: str, key_id: str | None) -> jwt.PyJWK:
    """The key set is read again if it lacks the key, because the LMS may have a new one."""
    name = f"lti/keys/{salted_hmac(SALT, url).hexdigest()}"
    keys = cache.get(name, {})
    if key_id not in keys and not (keys and cache.get(f"{name}/paused")):
        with Session() as session:
            listed = json_of(session.get(url)).get("keys", ())
        keys = {key.get("kid"): key for key in listed if isinstance(key, dict)}
        cache.set(name, keys, LMS_KEYS_SECONDS)
        cache.set(f"{name}/paused", key_id not in keys, LMS_KEYS_PAUSE_SECONDS)
    if key_id not in keys:
        raise BadLaunch("The key set of the LMS does not have the key of the token")
    return jwt.PyJWK(keys[key_id], "RS256")
