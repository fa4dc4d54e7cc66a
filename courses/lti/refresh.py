"""Reads the roster and the line items of a course from its LMS."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.classroom import roster
from courses.errors import Refused
from courses.limits import LMS_IDLE_DAYS
from courses.lti import links, staff
from courses.lti.claims import URL_LENGTH, Role, exact, number, person_of
from courses.lti.enrolment import entry_of
from courses.lti.services import Services
from courses.models import Classroom, Learner, LineItem, LmsCourse, LmsMember
from k8sarch.sandbox.web.identity import new_owner

# The age at which the roster of an LMS is read again.
LMS_ROSTER_SECONDS = 3600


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
    LineItem.of_class(course.classroom_id).exclude(warning="").update(checked_for="")
    # A launch may have brought the first URL of the roster in the meantime. That one is still to be read.
    unchanged = LmsCourse.objects.filter(pk=course.pk, roster_url=course.roster_url)
    unchanged.update(roster_tried_at=timezone.now(), roster_error=failure)


def _save_roster(course: LmsCourse, members: list[dict[str, Any]]) -> None:
    """Those who have left the course are only marked, so that a mistake in the LMS deletes no grades."""
    if not members:
        raise Refused(_("The LMS sent an empty roster."))
    teaching = staff.find_subjects(course)
    staff.take_off_roster(course.classroom, teaching)
    active = (person_of(member) for member in members if member.get("status", "Active") == "Active")
    people = {
        person.subject: person
        for person in active
        if person.subject and person.role is Role.LEARNER and person.subject not in teaching
    }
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
    memberships = roster.update(classroom=course.classroom, entries=entries)
    new_members = {
        membership.pk: LmsMember(membership=membership, subject=subject)
        for subject, membership in zip(people, memberships, strict=True)
        if subject not in listed
    }
    LmsMember.objects.bulk_create(
        new_members.values(), update_conflicts=True, unique_fields=["membership"], update_fields=["subject"]
    )
    known.filter(subject__in=people).update(is_enrolled=True)
    known.exclude(subject__in=people).update(is_enrolled=False)


def _save_line_items(course: LmsCourse, items: list[dict[str, Any]]) -> None:
    """Find the columns of links that nobody has opened yet, and those with another maximum in the LMS."""
    choices = links.assigned(course.classroom)
    linked = {choice.line_item.url: choice for choice in choices.values() if choice.line_item}
    for item in items:
        url = exact(item.get("id"), URL_LENGTH)
        if url in linked:
            if number(item.get("scoreMaximum")) != linked[url].points:
                LineItem.objects.filter(**linked[url].lookup).update(checked_for="")
        elif url and (choice := choices.get(exact(item.get("resourceId")))):
            LineItem.objects.get_or_create(
                **choice.lookup, defaults={"deployment": course.deployment, "url": url}
            )
