"""The URL to which an offer leads.

`?at=MICROSECONDS&of=REFERENCE&branch=LETTER` on the page of a lesson or sandbox opens the cluster at that
time with that thing selected (static/js/sandbox/actions/deep_link.js).
"""

from typing import Any
from uuid import UUID

from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _

from courses import catalogue
from courses.errors import Refused
from courses.models import Membership, Offer
from k8sarch.sandbox import api as sandboxes


def offer_url(offer: Offer, membership: Membership) -> str:
    """The URL for this member, or "". Raises Refused if the target no longer exists."""
    content = offer.content
    if "moment" in content:
        return reverse("sandbox:moment", args=[content["moment"]])
    if "lesson" in content:
        return lesson_url(content["lesson"])
    if "at" in content:
        query = {"at": content["at"], "of": content.get("of", ""), "branch": content.get("branch", "")}
        page = sandbox_url(content, membership) if content.get("sandbox") else lesson_url(offer.lesson)
        return f"{page}?{urlencode({key: value for key, value in query.items() if value != ''})}"
    return ""


def sandbox_url(content: dict[str, Any], membership: Membership) -> str:
    """The page of the member's own sandbox that a pointer refers to. Raises Refused."""
    position = sandboxes.locate_sandbox(membership.learner_id, UUID(content["sandbox"]))
    if position is None:
        raise Refused(_("The cluster that this refers to no longer exists."))
    if position.attempt != content.get("attempt", position.attempt):
        raise Refused(
            _("You started over since then, so this moment no longer exists. Your instructor can help.")
        )
    if position.is_of_lesson:
        return lesson_url(position.lesson)
    return reverse("sandbox:show", args=[position.sandbox_id])


def lesson_url(number: str) -> str:
    """The page of a lesson. Raises Refused if it no longer exists."""
    lesson = catalogue.current().numbered(number)
    if lesson is None:
        raise Refused(_("This lesson no longer exists."))
    return lesson.url
