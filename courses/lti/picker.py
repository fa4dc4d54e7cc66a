"""Deep linking: an instructor picks content, and the LMS makes links and line items for it.

The picker needs no session, so it works in a frame. Its form carries the launch as a signed value.
"""

from dataclasses import asdict, dataclass
from typing import Any

from django.contrib.auth.models import User
from django.core import signing
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST
from lti_tool.models import LtiDeployment

from courses import rights
from courses.errors import Refused
from courses.limits import LMS_TICKET_SECONDS
from courses.lti import links, services
from courses.lti.claims import URL_LENGTH, Launch, exact
from courses.lti.handshake import BadLaunch, is_framed
from courses.lti.pages import from_lms, origin_of, page
from courses.models import Classroom

SALT = "courses.lti.picker"
# Open edX accepts several links for one component, but gives them all the same line item. And an empty
# answer deletes the link that the component has.
OPEN_EDX = "/api/lti_consumer/"


@dataclass(frozen=True, slots=True)
class Picking:
    """A request for deep linking. `data` goes back to the LMS unchanged."""

    user_id: int
    class_id: int
    deployment_id: int
    return_url: str
    takes_many: bool
    data: object


def begin(request: HttpRequest, launch: Launch, classroom: Classroom, user: User) -> HttpResponse:
    options = launch.section("deep_linking_settings", "lti-dl")
    url = exact(options.get("deep_link_return_url"), URL_LENGTH)
    if not origin_of(url):
        raise BadLaunch("Invalid deep_link_return_url")
    takes_many = options.get("accept_multiple") in (True, "true") and OPEN_EDX not in url
    picking = Picking(user.pk, classroom.pk, launch.deployment.pk, url, takes_many, options.get("data"))
    return _respond(request, signing.dumps(asdict(picking), salt=SALT), action="")


@from_lms
@require_POST
def pick(request: HttpRequest) -> HttpResponse:
    return _respond(request, request.POST.get("picking", ""), request.POST.get("action", ""))


def _respond(request: HttpRequest, token: str, action: str) -> HttpResponse:
    try:
        picking = Picking(**signing.loads(token, salt=SALT, max_age=LMS_TICKET_SECONDS))
        user = User.objects.get(pk=picking.user_id)
        classroom = rights.managed_by(user).get(pk=picking.class_id)
        deployment = LtiDeployment.objects.active().get(
            pk=picking.deployment_id, registration__is_active=True
        )
    except (
        signing.BadSignature,
        User.DoesNotExist,
        Classroom.DoesNotExist,
        LtiDeployment.DoesNotExist,
    ) as error:
        raise BadLaunch("The picker is no longer valid") from error
    urls = (deployment.registration.issuer, deployment.registration.auth_url, picking.return_url)
    ancestors = sorted({origin_of(url) for url in urls} - {""})
    choices, keys, problem = links.choices_of(classroom, user), set(request.POST.getlist("content")), ""
    if action in ("add", "cancel"):
        try:
            items = _add(request, picking, user, choices, keys) if action == "add" else []
        except Refused as error:
            problem = str(error)
        else:
            answer = {
                "url": picking.return_url,
                "jwt": services.sign_content_items(deployment, items, picking.data),
            }
            return page("return", answer, ancestors=ancestors, posts_to=origin_of(picking.return_url))
    context = {
        "classroom": classroom,
        "choices": choices.values(),
        "chosen": keys,
        "picking": token,
        "takes_many": picking.takes_many,
        "can_cancel": OPEN_EDX not in picking.return_url,
        "is_framed": is_framed(request),
        "problem": problem,
    }
    return page("picker", context, ancestors=ancestors, status=400 if problem else 200)


@transaction.atomic
def _add(
    request: HttpRequest, picking: Picking, user: User, choices: dict[str, links.Choice], keys: set[str]
) -> list[dict[str, Any]]:
    """Assign what was picked, and return its content items. Raises Refused."""
    if "weeks" in keys:
        weeks = {key for key, choice in choices.items() if choice.is_week}
        keys = (keys - {"weeks"}) | weeks
    if not keys or not keys <= {"class", *choices} or (len(keys) > 1 and not picking.takes_many):
        raise Refused(_("Choose an entry of the list. Nothing was added."))
    link = {
        "type": "ltiResourceLink",
        "url": request.build_absolute_uri(reverse("courses:lti_launch")),
        "window": {"targetName": "_blank"},
    }
    picked = [choice.assign(user) for key, choice in choices.items() if key in keys]
    for choice in picked:
        # The new link may replace a deleted one. The next launch or refresh finds its line item.
        if choice.line_item:
            choice.line_item.delete()
    whole_class = [link | {"title": "k8sarch"}] if "class" in keys else []
    return [*whole_class, *(link | _describe(choice) for choice in picked)]


def _describe(choice: links.Choice) -> dict[str, Any]:
    """Without dates: the LMS knows neither extensions nor the rule for late work."""
    item: dict[str, Any] = {"title": choice.title, "custom": {"content": choice.key}}
    if choice.points:
        item["lineItem"] = {"label": choice.title, "scoreMaximum": choice.points, "resourceId": choice.key}
    return item
