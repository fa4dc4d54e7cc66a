"""Raised hands are tied to a moment of the learner's own cluster; either side lowers them."""

import pytest
from asgiref.sync import sync_to_async

from courses.classroom.help import hands
from courses.errors import Refused
from courses.limits import HANDS_PER_HOUR
from courses.models import Hand, Membership
from k8sarch.sandbox import api as sandboxes
from tests.courses.sockets import open_lesson, open_socket
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


def member(nickname: str) -> Membership:
    return Membership.objects.select_related("classroom").get(nickname=nickname)


def test_hand_in_a_practice_task_names_no_lesson(room, join):
    amara = join(room, "Amara")
    sandbox = sandboxes.get_or_create_for_exercise(amara.session["owner"], "1234567/11", "x", {})

    amara.post("/class/hand/", {"sandbox": sandbox})

    assert Hand.objects.get(sandbox=sandbox).lesson == ""


async def test_hand_refers_to_current_cluster_time(room, join, choice_lesson):
    amara = await sync_to_async(join)(room, "Amara")
    socket, projection = await open_lesson(amara, choice_lesson)

    response = await sync_to_async(amara.post)(
        "/class/hand/",
        {"message": "Why does it wait?", "of": "nodes/worker-1", "sandbox": projection["sandbox"]},
    )

    hand = await Hand.objects.aget()
    assert response.status_code == 302
    assert (str(hand.sandbox), hand.attempt, hand.branch) == (projection["sandbox"], 1, "A")
    assert (hand.lesson, hand.of, hand.message) == (
        choice_lesson.number,
        "nodes/worker-1",
        "Why does it wait?",
    )
    assert hand.at >= projection["at"]
    await socket.disconnect()


async def test_class_bar_shows_raised_and_lowered_hand(room, join):
    amara = await sync_to_async(join)(room, "Amara")
    socket = await open_socket("/ws/class/", amara)
    await socket.receive_from(TIMEOUT)

    await sync_to_async(amara.post)("/class/hand/", {"message": "a <b> in it"})
    up = await socket.receive_from(TIMEOUT)
    await sync_to_async(hands.lower)(membership=await sync_to_async(member)("Amara"))
    down = await socket.receive_from(TIMEOUT)

    assert "Your hand is raised." in up
    assert "a &lt;b&gt; in it" in up
    assert 'id="class-bar-hand"' in down
    assert "Your hand is raised" not in down
    await socket.disconnect()


def test_hand_cannot_refer_to_foreign_sandbox(room, join):
    others = sandboxes.get_or_create_for_lesson(join(room, "Birk").session["owner"], "0.1", "x", {})

    join(room, "Amara").post("/class/hand/", {"sandbox": others.id, "of": "nodes/worker-1"})

    assert list(Hand.objects.values_list("sandbox", "of")) == [(None, "")]


def test_a_second_hand_replaces_the_first(room, join):
    amara = join(room, "Amara")

    amara.post("/class/hand/", {"message": "first"})
    amara.post("/class/hand/", {"message": "second"})

    assert Hand.objects.get(lowered_at=None).message == "second"
    assert Hand.objects.count() == 2


def test_raised_hands_are_rate_limited(room, join):
    join(room, "Amara")
    membership = member("Amara")
    for _time in range(HANDS_PER_HOUR):
        hands.raise_hand(membership=membership)

    with pytest.raises(Refused):
        hands.raise_hand(membership=membership)


def test_unprintable_message_is_refused(room, join):
    amara = join(room, "Amara")

    amara.post("/class/hand/", {"message": "turned \u202e round"})

    assert not Hand.objects.exists()


@pytest.mark.parametrize(
    "sent_from, led_to",
    [
        ("http://testserver/lessons/?x=1", "http://testserver/lessons/?x=1"),
        ("http://elsewhere.example/lessons/", "/lessons/"),
        ("http://testserver.elsewhere.example/", "/lessons/"),
        ("", "/lessons/"),
    ],
)
def test_form_without_javascript_redirects_within_site(room, join, sent_from, led_to):
    amara = join(room, "Amara")

    response = amara.post("/class/hand/", {"message": "Why?"}, headers={"Referer": sent_from})

    assert response.headers["Location"] == led_to
