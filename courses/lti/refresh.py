"""Reads the roster and the line items of a course from its LMS."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.classroom import roster
from courses.errors import Refused
from courses.limits import LMS_IDLE_DAYS, LMS_ROSTER_SECONDS
from courses.lti import links
from courses.lti.claims import URL_LENGTH, Role, exact, person_of
from courses.lti.enrolment import entry_of
from courses.lti.services import Services
from courses.models import Classroom, Learner, LineItem, LmsCourse, LmsMember
from k8sarch.sandbox.web.identity import new_owner


def is_due(course: LmsCourse) -> bool:
    """An unused class is left alone. Otherwise its roster would bring back what `remove_old` has deleted."""
    if not (course.roster_url or course.line_items_url):
        return False
    if course.roster_tried_at is None:
        return True
    if timezone.now() - course.roster_tried_at < timedelta(seconds=LMS_ROSTER_SECONDS):
        return False
    classroom, since = course.classroom, timezone.now() - timedelta(days=LMS_IDLE_DAYS)
    return classroom.created_at > since or classroom.memberships.filter(last_visited_at__gt=since).exists()


def refresh(course: LmsCourse) -> None:
    """Blocks (see `http.py`). A failure is stored in `roster_error`."""
    services, failure = Services(course.deployment), ""
    for url, read, save in (
        (course.line_items_url, services.line_items, _save_line_items),
        (course.roster_url, services.members, _save_roster),
    ):
        if not url:
            continue
        try:
            rows = [each for each in read(url) if isinstance(each, dict)]
            with transaction.atomic():
                if Classroom.objects.select_for_update().filter(pk=course.classroom_id).first():
                    save(course, rows)
        except Refused as error:
            failure = str(error)
    LmsCourse.objects.filter(pk=course.pk).update(roster_tried_at=timezone.now(), roster_error=failure)


def _save_roster(course: LmsCourse, members: list[dict[str, Any]]) -> None:
    """Those who have left the course are only marked, so that a mistake in the LMS deletes no grades."""
    if not members:
        raise Refused(_("The LMS sent an empty roster."))
    active = (person_of(each) for each in members if each.get("status", "Active") == "Active")
    people = {each.subject: each for each in active if each.subject and each.role is Role.LEARNER}
    known = LmsMember.objects.filter(membership__classroom=course.classroom_id)
    with_account = Learner.objects.filter(
        user__lms_identity__issuer=course.deployment.registration.issuer,
        user__lms_identity__subject__in=people,
    )
    listed = dict(known.values_list("subject", "membership__learner"))
    learner_ids = dict(with_account.values_list("user__lms_identity__subject", "pk")) | listed
    entries = [
        entry_of(person, learner_ids.get(subject) or new_owner()) for subject, person in people.items()
    ]
    for subject, membership in zip(
        people, roster.update(classroom=course.classroom, entries=entries), strict=True
    ):
        if subject not in listed:
            LmsMember.objects.update_or_create(membership=membership, defaults={"subject": subject})
    known.filter(subject__in=people).update(is_enrolled=True)
    known.exclude(subject__in=people).update(is_enrolled=False)


def _save_line_items(course: LmsCourse, items: list[dict[str, Any]]) -> None:
    """Find the line items of links that nobody has opened yet."""
    choices = links.assigned(course.classroom)
    taken = set(
        LineItem.objects.filter(assignment__classroom=course.classroom_id).values_list("url", flat=True)
    )
    for item in items:
        choice, url = choices.pop(exact(item.get("resourceId")), None), exact(item.get("id"), URL_LENGTH)
        if choice and url and url not in taken:
            LineItem.objects.get_or_create(
                assignment=choice.assignment, defaults={"deployment": course.deployment, "url": url}
            )
