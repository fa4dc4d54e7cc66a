"""Make, find and use up links that work once. Mail scanners open links, so only a POST may use one up."""

from datetime import timedelta

from django.contrib.auth.models import User
from django.core.signing import BadSignature, Signer
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.errors import Refused
from courses.limits import LINK_DAYS
from courses.models import Classroom, LinkKind, Membership, OneTimeLink


def _signer() -> Signer:
    # The salt has the package's former name. Another one would invalidate all that was signed.
    return Signer(salt="courses.people.links", sep=".")


def create(
    *,
    kind: LinkKind,
    made_by: User,
    classroom: Classroom | None = None,
    membership: Membership | None = None,
    note: str = "",
    days: int = LINK_DAYS,
) -> OneTimeLink:
    expires = timezone.now() + timedelta(days=days)
    return OneTimeLink.objects.create(
        kind=kind, made_by=made_by, classroom=classroom, membership=membership, note=note, expires_at=expires
    )


def token_of(link: OneTimeLink) -> str:
    return _signer().sign(link.pk.hex)


def valid() -> QuerySet[OneTimeLink]:
    return OneTimeLink.objects.filter(expires_at__gt=timezone.now(), made_by__is_active=True)


def find(token: str, *kinds: LinkKind) -> OneTimeLink | None:
    """The link of one of these kinds, or None if the token is forged, used up or expired."""
    try:
        return valid().filter(pk=_signer().unsign(token), kind__in=kinds).first()
    except BadSignature:
        return None


def use_up(link: OneTimeLink) -> None:
    """Call this in the transaction that does what the link allows. Raises Refused for a second request."""
    if not OneTimeLink.objects.filter(pk=link.pk).delete()[0]:
        raise Refused(_("This link has already been used. Ask for a new one."))
