"""The roster of Open edX, and the tab "LMS"."""

from datetime import UTC, datetime

import pytest
from django.test import Client
from django.urls import reverse

from courses.accounts import merging
from courses.accounts.sessions import BACKEND
from courses.classroom import roster
from courses.errors import Refused
from courses.limits import LEARNERS_MAX
from courses.lti.scores import reconcile
from courses.models import Classroom, Learner, LmsCourse, LmsMember, Membership
from tests.support.lms import Visitor


@pytest.fixture
def press(ines):
    """Ines sends a form of the tab, and gets its text."""
    browser = Client()
    browser.cookies = ines.cookies

    def pressed(action: str, **fields: object) -> str:
        url = f"/teach/classes/{LmsCourse.objects.get().classroom_id}/lms/{action}/"
        return browser.post(url, fields, follow=True).text

    return pressed


def test_roster_lists_who_never_came_and_a_launch_claims_the_entry(lms, component, amara, press):
    from_file = roster.Entry(email="amara@school.example", student_number="17")
    roster.update(classroom=LmsCourse.objects.get().classroom, entries=[from_file])
    lms.enrol("nameless")

    assert "2 learners come from the LMS" in press("refresh")
    entry = Membership.objects.get(name="Amara Okafor", student_number="17", last_visited_at=None)
    amara.launch(component)
    press("refresh")

    assert Membership.objects.exclude(last_visited_at=None).get(learner=amara.session["owner"]) == entry
    assert Membership.objects.count() == 2


def test_entry_moves_to_an_account_that_another_course_has_made(lms, component, ines, amara, press):
    press("refresh")
    entry, other = Membership.objects.get(), lms.connect(course="Other")
    for visitor, place in ((ines, other), (amara, other), (amara, component)):
        visitor.launch(place)

    assert entry.classroom.memberships.get(learner=amara.session["owner"]) == entry


def test_launch_does_not_open_the_account_that_has_claimed_an_entry(
    component, amara, press, other_instructor
):
    press("refresh")
    Learner.objects.exclude(memberships=None).update(user=other_instructor)

    assert "belongs to another account" in amara.launch(component).text


def test_address_of_a_classmate_does_not_take_their_entry(lms, component, amara, press):
    press("refresh")
    entry = Membership.objects.get()

    Visitor(lms, "mallory", name="Mallory", email=entry.email).launch(component)

    entry.refresh_from_db()
    assert entry.is_unclaimed and entry.lms_member.subject == "amara"


def test_merge_gives_no_lms_user_a_learner_of_another_instructor(amara, press, join, other_room):
    press("refresh")
    entry = Membership.objects.get()
    birk = entry.classroom.memberships.create(learner_id=join(other_room, "Birk").session["owner"])

    for gone, kept in ((entry, birk), (birk, entry)):
        with pytest.raises(Refused, match="a class that you do not teach"):
            merging.merge_members(gone=gone, kept=kept, by=entry.classroom.lead)


def test_learner_who_left_is_marked_and_kept(lms, amara, press):
    press("refresh")
    lms.call("unenrol", subject="amara")

    assert "No longer in the course" in press("refresh")
    lms.enrol("amara")
    assert "No longer in the course" not in press("refresh")
    assert Membership.objects.get().name == "Amara Okafor"


def test_failed_update_says_why_and_changes_nothing(lms, amara, press):
    press("refresh")
    lms.fail(500, at="memberships")
    assert "status 500" in press("refresh")
    lms.call("reset")
    assert "empty roster" in press("refresh")
    for number in range(LEARNERS_MAX):
        lms.enrol(str(number))
    assert f"at most {LEARNERS_MAX}" in press("refresh")

    assert LmsMember.objects.get().is_enrolled and Membership.objects.count() == 1


def test_course_moves_to_a_copied_class_until_a_learner_has_come(client, component, amara, press, other_room):
    first = LmsCourse.objects.get().classroom
    client.force_login(first.lead, BACKEND)
    client.post(reverse("courses:term_copy", args=[first.pk]), {"name": "Prepared"})
    prepared = Classroom.objects.get(name="Prepared")

    assert "cannot be moved" in press("move", to=other_room.pk)
    assert "now leads to this class" in press("move", to=prepared.pk)
    amara.launch(component)
    assert Membership.objects.get().classroom == prepared
    assert "cannot be moved" in press("move", to=first.pk)


def test_roster_is_read_by_itself_while_the_class_is_in_use(lms, component, ines, amara):
    def count_members() -> int:
        reconcile(LmsCourse.objects.get())
        return Membership.objects.count()

    long_ago = datetime(2001, 1, 1, tzinfo=UTC)
    assert count_members() == 1
    lms.enrol("birk")
    assert count_members() == 1
    LmsCourse.objects.update(roster_tried_at=long_ago)
    Classroom.objects.update(created_at=long_ago)
    assert count_members() == 1
    amara.launch(component)
    assert count_members() == 2
