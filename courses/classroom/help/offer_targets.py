"""The URL to which an offer leads."""

from django.urls import reverse
from django.utils.translation import gettext as _

from courses import catalogue
from courses.errors import Refused
from courses.models import Offer


def offer_url(offer: Offer) -> str:
    """Return the URL, or "". Raises Refused if the target no longer exists."""
    content = offer.content
    if "moment" in content:
        return reverse("sandbox:moment", args=[content["moment"]])
    if "lesson" in content:
        return lesson_url(content["lesson"])
    return ""


def lesson_url(number: str) -> str:
    """The page of a lesson. Raises Refused if it no longer exists."""
    lesson = catalogue.current().numbered(number)
    if lesson is None:
        raise Refused(_("This lesson no longer exists."))
    return lesson.url
