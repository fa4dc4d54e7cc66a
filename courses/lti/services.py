"""The services of an LMS, and the messages that we exchange with it. No other module imports PyLTI1p3."""

from collections.abc import Iterator
from typing import Any
from urllib.parse import urlsplit

import requests
from django.utils.translation import gettext as _
from lti_tool.models import LtiDeployment
from pylti1p3.deep_link import DeepLink
from pylti1p3.exception import LtiException
from pylti1p3.message_validators import DeepLinkMessageValidator, ResourceMessageValidator
from pylti1p3.service_connector import ServiceConnector

from courses.limits import LMS_PAGES_MAX
from courses.lti.http import PlatformError, Session, json_of

SCORE_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/score"
LINE_ITEM_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem"
READ_LINE_ITEM_SCOPE = f"{LINE_ITEM_SCOPE}.readonly"
ROSTER_SCOPE = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly"
CONTENT_ITEMS = "https://purl.imsglobal.org/spec/lti-dl/claim/content_items"
LINE_ITEM_TYPE = "application/vnd.ims.lis.v2.lineitem+json"


class Services:
    """A client for one batch of requests, which share their access tokens.

    Only the constructor reads the database. The methods block (see `http.py`), and raise PlatformError.
    """

    def __init__(self, deployment: LtiDeployment) -> None:
        self.is_active = deployment.is_active and deployment.registration.is_active
        self.session = Session()
        self.connector = ServiceConnector(deployment.registration.to_registration(), self.session)

    def post_score(self, line_item_url: str, score: dict[str, Any]) -> None:
        parts = urlsplit(line_item_url)  # it may have a query
        url = parts._replace(path=f"{parts.path.rstrip('/')}/scores").geturl()
        self.request(
            "POST", url, SCORE_SCOPE, {"Content-Type": "application/vnd.ims.lis.v1.score+json"}, score
        )

    def members(self, roster_url: str) -> list[Any]:
        members = []
        for page in self._pages(roster_url, ROSTER_SCOPE, "lti-nrps.v2.membershipcontainer"):
            listed = json_of(page).get("members")
            if not isinstance(listed, list):
                raise PlatformError(_("The answer of the LMS cannot be read."))
            members += listed
        return members

    def line_items(self, url: str) -> list[Any]:
        pages = self._pages(url, LINE_ITEM_SCOPE, "lis.v2.lineitemcontainer")
        return [item for page in pages for item in json_of(page, list)]

    def read_line_item(self, url: str, *, may_change: bool) -> dict[str, Any]:
        """If we `may_change` line items, we have that scope, and perhaps not the one for reading."""
        scope = LINE_ITEM_SCOPE if may_change else READ_LINE_ITEM_SCOPE
        return json_of(self.request("GET", url, scope, {"Accept": LINE_ITEM_TYPE}))

    def replace_line_item(self, url: str, line_item: dict[str, Any]) -> None:
        """Send all fields that were read. Moodle clears those that are missing. Open edX refuses null."""
        fields = {name: value for name, value in line_item.items() if value is not None}
        headers = {"Accept": LINE_ITEM_TYPE, "Content-Type": LINE_ITEM_TYPE}
        self.request("PUT", url, LINE_ITEM_SCOPE, headers, fields)

    def request(
        self, method: str, url: str, scope: str, headers: dict[str, str], body: Any = None
    ) -> requests.Response:
        if not self.is_active:
            raise PlatformError(_("The operator has deactivated this LMS."))
        try:
            token = self.connector.get_access_token([scope])
        except PlatformError as error:  # without its status, which says nothing about this request
            message = _("The LMS gave no access token. %(reason)s") % {"reason": error}
            raise PlatformError(message, detail=error.detail) from error
        except (ValueError, KeyError, TypeError) as error:
            raise PlatformError(_("The answer of the LMS cannot be read.")) from error
        return self.session.request(
            method, url, headers={"Authorization": f"Bearer {token}", **headers}, json=body
        )

    def _pages(self, url: str, scope: str, media_type: str) -> Iterator[requests.Response]:
        """PyLTI1p3 would follow any number of links, and change them to lower case."""
        for _page in range(LMS_PAGES_MAX):
            response = self.request("GET", url, scope, {"Accept": f"application/vnd.ims.{media_type}+json"})
            yield response
            if "next" not in response.links:
                return
            url = response.links["next"]["url"]
        raise PlatformError(_("The answer of the LMS is too large."))


def message_error(claims: dict[str, Any]) -> str:
    """Why these claims are neither a launch of a link nor a request for deep linking, or ""."""
    for validator in (ResourceMessageValidator(), DeepLinkMessageValidator()):
        if validator.can_validate(claims):
            try:
                validator.validate(claims)
            except (LtiException, AttributeError) as error:
                return str(error)
            return ""
    return "Unsupported message type"


def sign_content_items(deployment: LtiDeployment, items: list[dict[str, Any]], data: object) -> str:
    """Return the response to a request for deep linking. `data` is the value that the LMS wants back."""
    link = DeepLink(deployment.registration.to_registration(), deployment.deployment_id, {"data": data})
    message = {name: value for name, value in link.get_message_jwt([]).items() if value is not None}
    return link.encode_jwt(message | {CONTENT_ITEMS: items})
