"""The roster of Open edX, and the page "LMS"."""

from datetime import UTC, datetime

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from courses import rights
from courses.accounts import merging
from courses.accounts.sessions import BACKEND
from courses.classroom import classes, roster, team
from courses.errors import Refused
from courses.learning import progress
from courses.limits import LEARNERS_MAX
from courses.lti import enrolment
from courses.lti.claims import COURSE_ROLES, GROUP_PARAMETERS, SPEC
from courses.lti.refresh import refresh
from courses.lti.scores import reconcile
from courses.models import Classroom, Learner, LmsCourse, LmsMember, Membership
from courses.term.assignments import assign
from tests.support.lms import NonEditingTeacher, Visitor

ROLES, CUSTOM = f"{SPEC}/lti/claim/roles", f"{SPEC}/lti/claim/custom"


@pytest.fixture
def press(ines):
    """Ines sends a form of the page, and gets its text."""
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


def test_failed_update_says_why_and_changes_nothing(lms, amara, press, monkeypatch):
    press("refresh")
    lms.fail(500, at="memberships")
    assert "status 500" in press("refresh")
    lms.call("reset")
    assert "empty roster" in press("refresh")
    monkeypatch.setattr(roster, "LEARNERS_MAX", 3)
    lms.call("enrol_many", count=3)
    assert "at most 3" in press("refresh")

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


def test_roster_is_read_as_soon_as_its_url_is_known(lms, amara, db):
    component, ines = lms.connect(mode="programmatic"), Visitor(lms, "ines", "instructor")
    # Moodle sends no URL of the roster until the course has a link.
    ines.launch(component, {f"{SPEC}/lti-nrps/claim/namesroleservice": None})
    reconcile(LmsCourse.objects.get())
    before_launch = LmsCourse.objects.get()
    assert before_launch.roster_tried_at and not before_launch.roster_url

    page = ines.get(ines.launch(component).url).text
    refresh(before_launch)  # as one that began before the launch
    reconcile(before_launch)

    assert "will be read in a moment" in page and Membership.objects.get().name == "Amara Okafor"


def test_full_course_is_read_in_the_pages_of_canvas(lms, component, ines, django_assert_max_num_queries):
    lms.call("enrol_many", count=LEARNERS_MAX)
    LmsCourse.objects.update(roster_url=f"{component.roster_url}?limit=50")

    with django_assert_max_num_queries(80):
        refresh(LmsCourse.objects.get())

    assert LmsMember.objects.count() == LEARNERS_MAX


def test_learner_with_one_group_in_the_lms_gets_it(component, ines, amara, monkeypatch):
    def launch_with(**custom: str) -> str:
        amara.launch(component, {CUSTOM: GROUP_PARAMETERS | custom})
        return Membership.objects.get().group

    assert launch_with() == launch_with(moodle_groups="") == launch_with(moodle_groups="7,12") == ""
    assert launch_with(moodle_groups="7") == "Group 7"
    assert launch_with(canvas_sections='["Lab 2, Tuesday"]') == "Lab 2, Tuesday"

    Membership.objects.update(group="Chosen here")
    assert launch_with(moodle_groups="8") == "Chosen here"

    Membership.objects.update(group="Group 8")
    monkeypatch.setattr(enrolment, "GROUPS_MAX", 1)
    assert launch_with(moodle_groups="9") == "Group 8"


class TestTeam:
    @pytest.fixture
    def tom(self, lms, ines):
        return NonEditingTeacher(lms, "tom", name="Tom Berg")

    @pytest.fixture
    def room(self, ines):
        return Classroom.objects.get()

    @pytest.fixture
    def account(self, component, tom):
        """Tom has opened a link."""
        tom.launch(component)
        return User.objects.get(lms_identity__subject="tom")

    def test_tutor_leaves_the_roster_with_the_first_launch_and_for_good(self, component, room, tom, press):
        assert "1 learner comes" in press("refresh")

        tom.launch(component)
        assert not Membership.objects.exists()
        assert "0 learners come" in press("refresh")
        team.remove(classroom=room, user_id=User.objects.get(lms_identity__subject="tom").pk)
        assert "0 learners come" in press("refresh")

    def test_tutor_who_was_imported_earlier_leaves_with_the_next_update(self, room, tom, account, press):
        member = room.memberships.create(learner_id=tom.session["owner"], nickname="Learner 1")
        LmsMember.objects.create(membership=member, subject="tom")

        press("refresh")

        assert not Membership.objects.exists() and Learner.objects.filter(user=account).exists()

    @pytest.mark.parametrize("record", ["work", "extension"])
    def test_learner_who_becomes_a_tutor_keeps_their_place(
        self, component, room, tom, press, choice_lesson, record
    ):
        assignment = assign(classroom=room, by=None, lesson=choice_lesson.number)
        tom.launch(component, {ROLES: ["Learner"]})
        member = Membership.objects.get()
        if record == "work":
            progress.pass_task(owner=member.learner_id, lesson=choice_lesson, task="cut-it")
        else:
            assignment.extensions.create(membership=member)

        tom.launch(component)

        assert "On the team, but" in press("refresh")
        assert not LmsMember.objects.get(membership=member).is_enrolled

    @pytest.mark.parametrize("detour", ["none", "leaves the team", "comes as a learner"])
    def test_role_that_the_leader_has_lowered_stays(
        self, component, room, tom, account, choice_lesson, detour
    ):
        team.set_role(classroom=room, user=account, is_assistant=True)
        if detour == "leaves the team":
            team.remove(classroom=room, user_id=account.pk)
        elif detour == "comes as a learner":
            tom.launch(component, {ROLES: ["Learner"]})

        tom.launch(component, {CUSTOM: {"content": f"lesson:{choice_lesson.number}"}})

        assert room.assistants.get() == account and not room.assignments.exists()
        tom.lms.enrol("tom", "instructor")
        assert "Only an instructor" in tom.launch(component, picks=True).text

    @pytest.mark.parametrize("role", ["Learner", f"{COURSE_ROLES}/Instructor#TeachingAssistant"])
    def test_role_that_the_lms_has_lowered_can_rise_again(self, component, room, tom, account, role):
        tom.launch(component, {ROLES: [role]})
        assert not rights.managed_by(account).exists()

        tom.launch(component)

        assert rights.managed_by(account).get() == room and not Membership.objects.exists()

    def test_instructor_stays_one_when_the_course_moves(self, component, room, tom, account, press):
        prepared = classes.create(instructor=room.lead, name="Prepared")
        press("move", to=prepared.pk)

        tom.launch(component)

        assert prepared in rights.managed_by(account)
