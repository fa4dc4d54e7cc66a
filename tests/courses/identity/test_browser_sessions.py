"""Visitors keep their identity from page to page without a row in the database."""

import pytest
from django.contrib.messages import constants
from django.contrib.messages.storage.base import Message
from django.contrib.messages.storage.cookie import CookieStorage
from django.contrib.sessions.models import Session
from django.test import Client, RequestFactory
from django.utils.crypto import get_random_string

from courses.models import Classroom, Learner, Membership

pytestmark = pytest.mark.django_db
COOKIE = "k8sarch_session"


@pytest.fixture
def classroom():
    return Classroom.objects.create(name="Networks", join_code="REU2MHD8")


def join(client: Client, classroom: Classroom) -> str:
    """The owner of the new member."""
    client.post("/join/", {"code": classroom.join_code, "nickname": "Amara"})
    return Membership.objects.get().learner_id


def test_requests_without_a_cookie_store_no_sessions(choice_lesson):
    lesson = f"/lessons/{choice_lesson.module_slug}/{choice_lesson.slug}/"
    for path in ("/", "/lessons/", lesson, "/join/", "/me/", "/sandbox/", "/sandboxes/"):
        assert Client().get(path).status_code == 200

    assert not Session.objects.exists()


def test_messages_that_fit_no_cookie_store_no_session(classroom):
    request = RequestFactory().get("/")
    response = Client().get("/")
    CookieStorage(request)._store([Message(constants.INFO, get_random_string(1900))], response)
    client = Client()
    client.cookies["messages"] = response.cookies["messages"].value

    for _ in range(3):
        client.post("/join/leave/", {"classroom": classroom.pk})

    assert not Session.objects.exists()


def test_a_visitor_stays_the_same_from_page_to_page():
    client = Client()
    client.get("/")
    owner = client.session["owner"]

    client.get("/lessons/")

    assert client.session["owner"] == owner


@pytest.mark.parametrize(
    "change", [lambda value: "x" + value[1:], lambda value: value[:-1], lambda _: "a:b:c"]
)
def test_a_forged_cookie_is_refused(change):
    client = Client()
    client.get("/")
    owner, cookie = client.session["owner"], client.cookies[COOKIE].value
    client.cookies[COOKIE] = change(cookie)

    client.get("/")

    assert client.session["owner"] != owner


def test_a_cookie_from_before_joining_does_not_lead_into_the_class(classroom):
    client, intruder = Client(), Client()
    client.get("/")
    intruder.cookies[COOKIE] = client.cookies[COOKIE].value
    owner = join(client, classroom)

    intruder.get("/")

    assert client.session["owner"] == owner
    assert intruder.session["owner"] != owner


def test_a_cookie_from_before_signing_in_does_not_lead_into_the_account(django_user_model):
    client, intruder = Client(), Client()
    client.get("/")
    intruder.cookies[COOKIE] = client.cookies[COOKIE].value
    Learner.objects.create(id=client.session["owner"], user=django_user_model.objects.create(username="nora"))

    intruder.get("/")

    assert not Learner.objects.filter(pk=intruder.session["owner"]).exists()


def test_somebody_who_joins_with_the_first_request_stays_in_the_class(classroom):
    client = Client()
    join(client, classroom)

    assert "Amara" in client.get("/join/").content.decode()
    assert Session.objects.count() == 1
