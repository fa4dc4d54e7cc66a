"""The spotlight: one learner's cluster on the projector.

The learner has to agree, and to agree separately to being named. Both sides can end it. A class has at most
one spotlight. Only this module writes `Spotlight`.
"""

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import notices
from courses.errors import Refused
from courses.models import Classroom, Membership, Spotlight
from k8sarch.sandbox import api as sandboxes


def open_requests(classroom_id: int) -> QuerySet[Spotlight]:
    """Requests that were neither declined nor ended, the oldest first."""
    return (
        Spotlight.objects.filter(membership__classroom=classroom_id, declined_at=None, ended_at=None)
        .select_related("membership")
        .order_by("asked_at")
    )


def running(classroom: Classroom) -> Spotlight | None:
    """The spotlight on the projector, or None."""
    return open_requests(classroom.pk).filter(agreed_at__isnull=False).order_by("agreed_at").last()


def ask(*, membership: Membership, is_named: bool = False) -> Spotlight:
    """Ask a learner to show their cluster. Asking again changes nothing, but asking for the name too is a new
    request, so that an answer to the old one does not show it. Raises Refused if there is no cluster.
    """
    position = sandboxes.locate_lesson_sandbox(membership.learner_id, membership.classroom.lesson)
    if position is None:
        message = _("%(nickname)s has not opened a cluster yet. Nothing was changed.")
        raise Refused(message % {"nickname": membership.nickname})
    sandbox = position.sandbox_id
    with transaction.atomic():
        request = open_requests(membership.classroom_id).filter(membership=membership).last()
        if request is not None and request.agreed_at is None and request.is_named != is_named:
            Spotlight.objects.filter(pk=request.pk).update(ended_at=timezone.now())
            request = None
        if request is None:
            request = Spotlight.objects.create(membership=membership, sandbox=sandbox, is_named=is_named)
    notices.refresh_members(membership.classroom_id, membership.pk)
    return request


def agree(*, spotlight: Spotlight) -> None:
    """Put the learner's cluster on the projector and end any other spotlight. Raises Refused if the request
    was withdrawn.
    """
    now = timezone.now()
    with transaction.atomic():
        agreed = open_requests(spotlight.membership.classroom_id).filter(pk=spotlight.pk, agreed_at=None)
        if not Spotlight.objects.filter(pk__in=agreed.values("pk")).update(agreed_at=now):
            raise Refused(_("Your instructor no longer asks for this. Nothing was shown."))
        others = open_requests(spotlight.membership.classroom_id).filter(agreed_at__isnull=False)
        Spotlight.objects.filter(pk__in=others.exclude(pk=spotlight.pk).values("pk")).update(ended_at=now)
    notices.refresh_class(spotlight.membership.classroom_id)  # another learner's may have ended


def decline(*, spotlight: Spotlight) -> None:
    Spotlight.objects.filter(pk=spotlight.pk, agreed_at=None, ended_at=None).update(
        declined_at=timezone.now()
    )
    notices.refresh_members(spotlight.membership.classroom_id, spotlight.membership_id)


def end(*, spotlight: Spotlight) -> None:
    """End the spotlight or withdraw the request."""
    Spotlight.objects.filter(pk=spotlight.pk, ended_at=None).update(ended_at=timezone.now())
    notices.refresh_members(spotlight.membership.classroom_id, spotlight.membership_id)
