"""Who may see what: learners nothing of classes, instructors their own classes only."""

import pytest
from django.test import Client

from courses import rights
from courses.classroom import classes, live
from courses.identity.codes import ALPHABET
from courses.models import Classroom, Learner
from tests.courses.conftest import PASSWORD

pytestmark = pytest.mark.django_db


def pages_of(room, learner_id: str) -> list[str]:
    return [
        f"/teach/classes/{room.pk}/live/",
        f"/teach/classes/{room.pk}/projector/",
        f"/teach/learners/{learner_id}/sandbox/",
    ]


def test_a_learner_is_sent_to_sign_in_from_every_page_of_a_class(room, join):
    client = join(room, "Amara")

    for page in ["/teach/", "/teach/classes/new/", *pages_of(room, Learner.objects.get().pk)]:
        response = client.get(page)
        assert response.status_code == 302
        assert response["Location"].startswith("/sign-in/")


def test_another_instructors_class_is_not_found(other_room, signed_in, join):
    join(other_room, "Birk")

    for page in pages_of(other_room, Learner.objects.get().pk):
        assert signed_in.get(page).status_code == 404
    assert signed_in.post(f"/teach/classes/{other_room.pk}/joining/", {}).status_code == 404
    assert Classroom.objects.get(pk=other_room.pk).is_open


def test_the_list_holds_my_classes_only(room, other_room, signed_in):
    page = signed_in.get("/teach/").content.decode()

    assert "Monday course" in page
    assert "Tuesday course" not in page


def test_only_owners_instructors_may_watch(room, instructor, other_instructor, join):
    join(room, "Amara")
    owner = Learner.objects.get().pk

    assert rights.may_watch(user=instructor, owner=owner)
    assert not rights.may_watch(user=other_instructor, owner=owner)
    assert not rights.may_watch(user=instructor, owner="0" * 32)


def test_former_member_cannot_be_watched(room, instructor, join):
    join(room, "Amara")
    owner = Learner.objects.get().pk

    classes.leave(owner=owner, classroom_id=room.pk)

    assert not rights.may_watch(user=instructor, owner=owner)


def test_the_wall_names_learners_and_the_projector_does_not(room, signed_in, join, choice_lesson):
    join(room, "Amara")
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)

    assert "Amara" in signed_in.get(f"/teach/classes/{room.pk}/live/").content.decode()
    assert "Amara" not in signed_in.get(f"/teach/classes/{room.pk}/projector/").content.decode()


def test_projector_shows_url_code_and_qr_code(room, signed_in, settings):
    settings.CLASSROOM_HOSTS = ["school.example"]
    page = signed_in.get(
        f"/teach/classes/{room.pk}/projector/", headers={"host": "127.0.0.1:8000"}
    ).content.decode()

    assert "school.example:8000/join" in page
    assert room.join_code_shown in page
    assert "<svg" in page
    assert "only on this machine" not in page


def test_loopback_join_url_shows_warning(room, signed_in, settings):
    settings.CLASSROOM_HOSTS = []

    for page in (f"/teach/classes/{room.pk}/projector/", f"/teach/classes/{room.pk}/live/"):
        assert "up --classroom" in signed_in.get(page).content.decode()


def test_signing_in_gives_a_new_session_key_and_keeps_the_browsers_owner(instructor):
    client = Client()
    client.get("/lessons/")
    key, owner = client.session.session_key, client.session["owner"]

    response = client.post("/sign-in/", {"username": "ines", "password": PASSWORD, "next": "//evil.example/"})

    assert (response.status_code, response["Location"]) == (302, "/teach/")
    assert client.session.session_key != key
    assert client.session["owner"] == owner


def test_wrong_passwords_are_reported_and_lock_out(instructor, settings):
    answers = [
        Client().post("/sign-in/", {"username": "ines", "password": "wrong"})
        for _number in range(settings.AXES_FAILURE_LIMIT + 1)
    ]

    assert answers[0].status_code == 400
    assert "The user name or the password is wrong" in answers[0].content.decode()
    assert answers[-1].status_code == 429
    assert Client().post("/sign-in/", {"username": "ines", "password": PASSWORD}).status_code == 429


def test_signing_out_forgets_the_browser(signed_in):
    signed_in.post("/sign-out/")

    assert "_auth_user_id" not in signed_in.session


def test_creator_teaches_new_class(signed_in, instructor):
    response = signed_in.post("/teach/classes/new/", {"name": "Wednesday  course"})

    created = Classroom.objects.get()
    assert response["Location"] == f"/teach/classes/{created.pk}/"
    assert (created.name, list(created.instructors.all())) == ("Wednesday course", [instructor])
    assert set(created.join_code) <= set(ALPHABET)
