"""Raised hands name what the learner has selected; either side lowers them."""

import pytest
from asgiref.sync import sync_to_async

from courses.classroom.help import hands
from courses.errors import Refused
from courses.limits import HANDS_PER_HOUR
from courses.models import Hand, Membership
from tests.courses.sockets import open_socket
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


def member(nickname: str) -> Membership:
    return Membership.objects.select_related("classroom").get(nickname=nickname)


def test_hand_names_the_selected_thing(room, join):
    join(room, "Amara").post("/class/hand/", {"message": "Why does it wait?", "of": "nodes/worker-1"})

    hand = Hand.objects.get()
    assert (hand.of, hand.message) == ("nodes/worker-1", "Why does it wait?")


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
