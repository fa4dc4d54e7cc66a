"""Joining by code: no account, the same response to all wrong codes, limits, a new session key."""

import re

import pytest
from django.contrib.sessions.models import Session
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from courses.classroom import classes, live, roster
from courses.errors import Refused
from courses.limits import JOIN_TRIES_MAX, JOIN_WINDOW_SECONDS, LEARNERS_MAX
from courses.models import Learner, Membership
from tests.courses.members import try_code

pytestmark = pytest.mark.django_db


def visible_text(response) -> list[str]:
    return [error for errors in response.context["form"].errors.values() for error in errors]


@pytest.mark.parametrize("written", ["{0}-{1}", "{0}{1}", " {0} {1} "])
def test_join_code_ignores_case_and_separators(room, written):
    code = written.format(room.join_code[:4], room.join_code[4:]).lower()

    response = try_code(Client(), code)

    assert (response.status_code, Membership.objects.get().nickname) == (302, "Amara")


def test_join_page_shows_form_first_to_newcomers_and_class_to_members(room, other_room, join):
    def order(client: Client, url: str = "/join/", **posted: str) -> list[str]:
        page = (client.post(url, posted) if posted else client.get(url)).content.decode()
        marks = {"<h1>Join a class<": "join", ">Leave<": "class"}
        marks |= {'name="code"': "code", 'name="nickname"': "nickname"}
        return [marks[found] for found in re.findall("|".join(marks), page)]

    amara = join(room, "Amara")

    assert order(Client()) == ["join", "code", "nickname"]
    assert order(amara) == ["class", "code", "nickname"]
    assert order(amara, f"/join/?code={other_room.join_code}") == ["join", "code", "nickname", "class"]
    assert order(amara, code="", nickname="") == ["join", "code", "nickname", "class"]


def test_visiting_join_page_stores_nothing(room):
    client = Client()

    assert client.get(f"/join/?code={room.join_code}").status_code == 200
    assert not Session.objects.exists()


def test_joining_leads_to_where_the_class_is(room, choice_lesson):
    def join_as(nickname: str) -> str:
        return Client().post("/join/", {"code": room.join_code, "nickname": nickname})["Location"]

    assert join_as("Amara") == "/lessons/"
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    assert join_as("Birk") == choice_lesson.url
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=True)
    assert join_as("Yaw") == room.lectures.get().url


def test_joining_keeps_earlier_progress(room, choice_lesson):
    client = Client()
    client.get("/lessons/first/one-choice/")
    client.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})

    try_code(client, room.join_code)

    assert Learner.objects.get().predictions.count() == 1


def test_wrong_closed_and_unknown_codes_get_same_response(room):
    classes.set_open(classroom=room, is_open=False)

    answers = [try_code(Client(), code) for code in (room.join_code, "ABCD-EFGH", "x")]

    assert {response.status_code for response in answers} == {400}
    assert len({tuple(visible_text(response)) for response in answers}) == 1


def test_ten_wrong_codes_get_retry_after(room):
    client = Client()
    answers = [try_code(client, "ABCD-EFGH").status_code for _number in range(JOIN_TRIES_MAX)]
    refused = try_code(client, room.join_code)

    assert answers == [400] * JOIN_TRIES_MAX
    assert refused.status_code == 429 and "try again in 10 minutes" in refused.content.decode()
    assert JOIN_WINDOW_SECONDS - 60 < int(refused.headers["Retry-After"]) <= JOIN_WINDOW_SECONDS
    assert not Membership.objects.exists()


def test_wrong_codes_leave_nothing_in_the_database(room):
    assert try_code(Client(), "ABCD-EFGH").status_code == 400
    assert not Session.objects.exists()


def test_wrong_codes_of_one_browser_do_not_lock_out_its_class(room):
    guesser = Client()
    for _number in range(JOIN_TRIES_MAX + 1):
        try_code(guesser, "ABCD-EFGH")

    assert try_code(Client(), room.join_code).status_code == 302


@pytest.mark.parametrize(
    "neighbours, stranger",
    [
        (("10.1.2.3", "10.1.2.200"), "10.1.3.3"),
        (("2001:db8::1", "2001:db8::ffff:0:1"), "2001:db8:0:1::1"),
        (("::ffff:10.1.2.3", "10.1.2.4"), "10.1.3.3"),
    ],
)
def test_wrong_codes_are_limited_per_network(room, neighbours, stranger, monkeypatch):
    monkeypatch.setattr("courses.identity.join_limits.JOIN_NETWORK_TRIES_MAX", 12)
    for number in range(12):
        try_code(Client(), "ABCD-EFGH", REMOTE_ADDR=neighbours[number % 2])

    assert try_code(Client(), room.join_code, REMOTE_ADDR=neighbours[1]).status_code == 429
    assert try_code(Client(), room.join_code, REMOTE_ADDR=stranger).status_code == 302


def test_wrong_codes_are_limited_across_networks(room, monkeypatch):
    monkeypatch.setattr("courses.identity.join_limits.JOIN_FAILURES_PER_HOUR", 20)
    answers = [
        try_code(Client(), f"ABCD-EF{number:02d}", REMOTE_ADDR=f"10.0.{number}.1").status_code
        for number in range(21)
    ]

    assert answers == [400] * 20 + [429]
    assert try_code(Client(), room.join_code, REMOTE_ADDR="10.1.1.1").status_code == 429


def test_wrong_closed_and_unknown_codes_cost_the_same(room):
    classes.set_open(classroom=room, is_open=False)
    costs = []
    for code in (room.join_code, "ABCD-EFGH", "x"):
        client = Client()
        client.get("/join/")
        with CaptureQueriesContext(connection) as asked:
            try_code(client, code)
        costs.append([query["sql"].split()[0] for query in asked])

    assert costs[0] == costs[1] == costs[2]


def test_joining_counts_no_failure(room, join):
    for number in range(JOIN_TRIES_MAX + 2):
        join(room, f"Learner {number}")

    assert room.memberships.count() == JOIN_TRIES_MAX + 2


def test_the_session_gets_a_new_key(room):
    client = Client()
    client.get("/join/")
    before = client.session.session_key

    try_code(client, room.join_code)

    assert client.session.session_key != before


def test_nickname_is_unique_in_class(room, other_room, join):
    join(room, "Amara")
    join(other_room, "amara")

    response = Client().post("/join/", {"code": room.join_code, "nickname": "AMARA"})

    assert response.status_code == 409
    assert "choose another nickname" in visible_text(response)[0]


@pytest.mark.parametrize("nickname", ["", " ", "...", "a" * 25, "a\u202eb", "a\x00b", "\u200b"])
def test_nicknames_that_cannot_be_read_are_refused(room, nickname):
    response = Client().post("/join/", {"code": room.join_code, "nickname": nickname})

    assert response.status_code == 400
    assert not Membership.objects.exists()


def test_a_class_is_full_at_its_limit(room):
    roster.update(classroom=room, entries=[roster.Entry(f"L{number}") for number in range(LEARNERS_MAX - 1)])
    classes.join(owner="e" * 32, code=room.join_code, nickname="The last one")

    with pytest.raises(Refused, match="full"):
        classes.join(owner="f" * 32, code=room.join_code, nickname="One more")


def test_leaving_keeps_the_progress(room, join):
    client = join(room, "Amara")
    client.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})

    client.post("/join/leave/", {"classroom": room.pk})

    assert not Membership.objects.exists()
    assert Learner.objects.get().predictions.count() == 1


def test_a_long_form_is_refused_before_its_fields_are_read():
    response = Client().post("/join/", {"code": "x" * 192 * 1024, "nickname": "Amara"})

    assert response.status_code == 400
    assert b"xxx" not in response.content
