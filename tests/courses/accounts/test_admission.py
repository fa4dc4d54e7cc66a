"""A script in the room cannot close a class: the instructor lifts the lock, admits by hand, and removes."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from courses.classroom import classes
from courses.learning import progress
from courses.models import ClassExam, Classroom
from tests.courses.members import member_url, nicknames, people_url, read_personal_code, restore, try_code

pytestmark = pytest.mark.django_db


@pytest.fixture
def lock(monkeypatch):
    """lock() sends so many wrong codes that the network of the tests is locked."""
    monkeypatch.setattr("courses.identity.join_limits.JOIN_NETWORK_TRIES_MAX", 3)
    return lambda: [try_code(Client(), "ABCD-EFGH") for _try in range(3)]


def test_the_lock_is_lifted_for_one_class_and_a_while(room, other_room, signed_in, join, lock):
    ours, theirs = (read_personal_code(join(each, "Birk"), "/join/") for each in (room, other_room))
    lock()
    assert try_code(Client(), room.join_code).status_code == 429
    assert "Your network is locked now" in signed_in.get(people_url(room)).content.decode()

    signed_in.post(people_url(room, "unlock/"))
    lock()  # the script goes on

    assert try_code(Client(), room.join_code).status_code == restore(Client(), ours).status_code == 302
    assert (
        try_code(Client(), other_room.join_code).status_code == restore(Client(), theirs).status_code == 429
    )
    Classroom.objects.update(unlock_expires_at=timezone.now() - timedelta(seconds=1))
    assert restore(Client(), ours).status_code == 429


def test_wrong_codes_keep_nobody_out_of_an_exam(room, join, lock):
    code = read_personal_code(join(room, "Birk"), "/join/")
    exam = ClassExam.objects.create(assignment=room.assignments.create())
    exam.sittings.create(learner=room.memberships.get().learner, ends_at=timezone.now() + timedelta(hours=1))
    lock()

    assert restore(Client(), code).status_code == 302


def test_a_learner_is_admitted_to_a_closed_and_locked_class(room, signed_in, lock):
    classes.set_open(classroom=room, is_open=False)
    lock()

    signed_in.post(people_url(room, "import/"), {"text": "Amara", "save": ""})
    amara = Client()
    amara.post(signed_in.post(member_url(room, "Learner 1", "link/"), follow=True).context["url"])

    assert nicknames(amara) == ["Learner 1"]


def selected(signed_in, room, select: object) -> list:
    page = signed_in.get(people_url(room), {"select": select})
    assert page.context["are_selected"]
    return list(page.context["members"])


def test_made_up_members_are_removed_at_once(room, other_room, signed_in, join, choice_lesson):
    for nickname in ("Early", "bot 1", "Amara", "bot 2"):
        join(room, nickname)
    members = {member.nickname: member for member in room.memberships.all()}
    for nickname in ("Early", "Amara"):
        progress.open_lesson(owner=members[nickname].learner_id, lesson=choice_lesson)
    join(other_room, "Birk")

    later, idle = selected(signed_in, room, members["Amara"].pk), selected(signed_in, room, "idle")
    foreign = signed_in.post(
        people_url(room, "remove-members/"), {"members": [other_room.memberships.get().pk]}
    )
    signed_in.post(
        people_url(room, "remove-members/"), {"members": [each.pk for each in idle], "closes": "on"}
    )

    assert [each.nickname for each in later] == ["Amara", "bot 2"]
    assert foreign.status_code == 400 and other_room.memberships.exists()
    assert {each.nickname for each in room.memberships.all()} == {"Early", "Amara"}
    assert try_code(Client(), room.join_code).status_code == 400
