"""LTI Dynamic Registration 1.0 (https://www.imsglobal.org/spec/lti-dr/v1p0): read the configuration of an
LMS, and send it ours."""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.db import IntegrityError, transaction
from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext as _
from lti_tool.models import LtiRegistration

from courses.errors import Refused
from courses.identity import links
from courses.lti import services
from courses.lti.claims import GROUP_PARAMETERS
from courses.lti.http import Session, json_of
from courses.lti.platforms import keys
from courses.lti.platforms.forms import PlatformForm
from courses.models import OneTimeLink

TOOL_CONFIGURATION = "https://purl.imsglobal.org/spec/lti-tool-configuration"
SCOPES = (services.SCORE_SCOPE, services.LINE_ITEM_SCOPE, services.ROSTER_SCOPE)
# Our field, and its name in the configuration of an LMS
FIELDS = {
    "issuer": "issuer",
    "auth_url": "authorization_endpoint",
    "token_url": "token_endpoint",
    "keyset_url": "jwks_uri",
    "audience": "authorization_server",
}


@dataclass(frozen=True, slots=True)
class ToolUrls:
    login: str
    launch: str
    keys: str


def public_url(request: HttpRequest, name: str, *args: str) -> str:
    return request.build_absolute_uri(settings.PUBLIC_ADDRESS + reverse(name, args=args))


def tool_urls(request: HttpRequest) -> ToolUrls:
    return ToolUrls(*(public_url(request, f"courses:lti_{name}") for name in ("login", "launch", "jwks")))


def register(*, link: OneTimeLink, configuration_url: str, token: str, tool: ToolUrls) -> LtiRegistration:
    """Register at the LMS, store it, and use up the link. After Refused, the link still works."""
    with Session() as session:
        session.headers["Accept"] = "application/json"
        if token:
            session.headers["Authorization"] = f"Bearer {token}"
        configuration = json_of(session.get(configuration_url))
        fields = {ours: text_of(configuration, theirs) for ours, theirs in FIELDS.items()}
        fields |= {"name": link.note, "is_active": "on"}
        check_issuer(fields, configuration_url)
        validate_form({**fields, "client_id": link.pk.hex})  # before the LMS stores anything
        keys.create_first()  # the LMS may read it at once
        endpoint = text_of(configuration, "registration_endpoint")
        answer = json_of(session.post(endpoint, json=describe_tool(tool, configuration)))
    fields["client_id"] = text_of(answer, "client_id")
    fields["deployment_id"] = text_of(answer.get(TOOL_CONFIGURATION), "deployment_id")
    form = validate_form(fields)
    try:
        with transaction.atomic():
            links.use_up(link)
            return form.store()
    except IntegrityError:
        raise Refused(_("An LMS with this issuer and client ID is already registered.")) from None


def check_issuer(fields: dict[str, str], configuration_url: str) -> None:
    """Whoever registers keys for an issuer can sign in as each of its users."""
    issuer = fields["issuer"].rstrip("/")
    if "://" not in issuer or not configuration_url.startswith(f"{issuer}/"):
        raise Refused(_("The configuration of the LMS is not at the address of the issuer that it names."))
    # A configuration at the right address could still be a file that somebody has uploaded there.
    if (
        LtiRegistration.objects.filter(issuer=fields["issuer"])
        .exclude(keyset_url=fields["keyset_url"])
        .exists()
    ):
        raise Refused(
            _("This LMS is already registered with other keys. Ask the operator to add it by hand.")
        )


def validate_form(fields: dict[str, str]) -> PlatformForm:
    form = PlatformForm(fields)
    if not form.is_valid():
        name, errors = next(iter(form.errors.items()))
        message = _("The LMS sent no usable %(name)s. %(error)s") if name in fields else "%(error)s"
        raise Refused(message % {"name": FIELDS.get(name, name), "error": errors[0]})
    return form


def describe_tool(tool: ToolUrls, configuration: dict[str, Any]) -> dict[str, Any]:
    supported = configuration.get("scopes_supported")
    return {
        "application_type": "web",
        "client_name": "k8sarch",
        "response_types": ["id_token"],
        "grant_types": ["implicit", "client_credentials"],
        "initiate_login_uri": tool.login,
        "redirect_uris": [tool.launch],
        "jwks_uri": tool.keys,
        "token_endpoint_auth_method": "private_key_jwt",
        "scope": " ".join(scope for scope in SCOPES if not isinstance(supported, list) or scope in supported),
        TOOL_CONFIGURATION: {
            "domain": urlsplit(tool.launch).netloc,
            "description": _("Learn the architecture of Kubernetes with a live simulated cluster."),
            "target_link_uri": tool.launch,
            "claims": ["iss", "sub", "name", "given_name", "family_name", "email"],
            "custom_parameters": GROUP_PARAMETERS,
            "messages": [
                {"type": kind, "target_link_uri": tool.launch}
                for kind in ("LtiResourceLinkRequest", "LtiDeepLinkingRequest")
            ],
        },
    }


def text_of(document: object, name: str) -> str:
    value = document.get(name) if isinstance(document, dict) else None
    return str(value).strip() if isinstance(value, str | int) and str(value).isprintable() else ""
