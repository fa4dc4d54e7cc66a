"""The class bar shows the state of the class, to members only, and asks one question at a time."""

import re
from pathlib import Path

import pytest
from asgiref.sync import sync_to_async
from channels.layers import get_channel_layer
from django.test import Client
from django.utils import timezone

from courses.classroom import classes
from courses.classroom.class_bar.state import SLOTS
from courses.classroom.help import offers
from courses.limits import CLASS_BARS_PER_BROWSER
from courses.models import Membership, Offer, OfferKind
from courses.notices import learners_group_of, refresh_class
from k8sarch.site.limits import FULL
from tests.courses.sockets import close_code, count_notices, open_socket
from tests.support.markup import compact
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)

TEMPLATES = Path(__file__).parents[4] / "templates"


async def test_first_message_contains_every_slot(room, join):
    amara = await sync_to_async(join)(room, "Amara")
    socket = await open_socket("/ws/class/", amara)

    first = await socket.receive_from(TIMEOUT)

    assert re.findall(r'id="class-bar-(\w+)"', first) == list(SLOTS)
    await socket.disconnect()


async def test_socket_is_for_members_only(room, signed_in):
    for client in (Client(), signed_in):
        assert await close_code(await open_socket("/ws/class/", client)) == 4404


async def test_sockets_per_browser_are_limited(room, join):
    amara = await sync_to_async(join)(room, "Amara")
    sockets = [await open_socket("/ws/class/", amara) for _number in range(CLASS_BARS_PER_BROWSER)]

    assert await close_code(await open_socket("/ws/class/", amara)) == FULL
    await sockets.pop().disconnect()
    sockets.append(await open_socket("/ws/class/", amara))
    assert "class-bar-lesson" in await sockets[-1].receive_from(TIMEOUT)
    for socket in sockets:
        await socket.disconnect()


async def test_socket_closes_when_learner_leaves(room, join):
    amara = await sync_to_async(join)(room, "Amara")
    socket = await open_socket("/ws/class/", amara)
    await socket.receive_from(TIMEOUT)
    owner = (await Membership.objects.aget(nickname="Amara")).learner_id

    await sync_to_async(classes.leave)(owner=owner, classroom_id=room.pk)
    await sync_to_async(refresh_class)(room.pk)

    assert await close_code(socket) == 4404


async def test_removal_notice_appears_on_open_and_later_pages(room, join, signed_in):
    amara = await sync_to_async(join)(room, "Amara")
    socket = await open_socket("/ws/class/", amara)
    await socket.receive_from(TIMEOUT)
    member = await Membership.objects.aget(nickname="Amara")
    notice = f"removed you from the class <b>{room.name}</b>"

    url = f"/teach/classes/{room.pk}/members/{member.pk}/remove/"
    await sync_to_async(signed_in.post)(url, {"is_sure": "on"})

    received = await socket.receive_from(TIMEOUT)
    assert notice in received and 'href="/join/"' in received
    assert await close_code(socket) == 4404
    for url in ("/lessons/", "/lessons/first/one-choice/"):
        assert notice in (await sync_to_async(amara.get)(url)).content.decode()


@pytest.mark.parametrize("end", ["close", "join again", "leave by oneself"])
def test_removal_notice_can_be_closed(end, room, join):
    amara = join(room, "Amara")
    owner = Membership.objects.get(nickname="Amara").learner_id
    classes.leave(owner=owner, classroom_id=room.pk, is_removed=end != "leave by oneself")
    assert ("removed you" in amara.get("/lessons/").content.decode()) is (end != "leave by oneself")

    if end == "close":
        amara.post("/class/removal/close/")
    elif end == "join again":
        amara.post("/join/", {"code": room.join_code, "nickname": "Amara"})

    assert "removed you" not in amara.get("/lessons/").content.decode()


async def test_rendering_error_closes_socket_and_cleans_up(room, join):
    amara = await sync_to_async(join)(room, "Amara")
    socket = await open_socket("/ws/class/", amara)
    await socket.receive_from(TIMEOUT)
    nonsense = {"kind": OfferKind.QUESTION, "content": {}, "revealed_at": timezone.now()}
    await Offer.objects.acreate(classroom=room, message="Why?", **nonsense)

    await sync_to_async(refresh_class)(room.pk)
    with pytest.raises(KeyError, match="choices"):
        await socket.wait(TIMEOUT)

    assert not get_channel_layer().groups.get(learners_group_of(room.pk))


@pytest.mark.parametrize("verb", ["choose", "put away"])
async def test_member_notice_reaches_only_that_member(room, join, verb):
    for nickname in ("Amara", "Birk"):
        await sync_to_async(join)(room, nickname)
    amara = await Membership.objects.select_related("classroom").aget(nickname="Amara")
    question, answered = [
        await Offer.objects.acreate(classroom=room, kind=OfferKind.QUESTION, content={"choices": ["a", "b"]})
        for _each in range(2)
    ]
    await sync_to_async(offers.choose)(offer=answered, membership=amara, choice=0)
    acts = {
        "choose": lambda: offers.choose(offer=question, membership=amara, choice=0),
        "put away": lambda: offers.dismiss(offer=answered, membership=amara),
    }

    assert await count_notices(acts[verb]) == {"Amara": 1, "Birk": 0}


def test_class_bar_is_only_on_learner_pages_of_members(room, join, signed_in):
    amara = join(room, "Amara")

    assert 'ws-connect="/ws/class/' in amara.get("/lessons/").content.decode()
    assert 'ws-connect="/ws/class/' not in Client().get("/lessons/").content.decode()
    assert 'ws-connect="/ws/class/' not in signed_in.get("/teach/").content.decode()


@pytest.mark.parametrize("url", ["/lessons/", "/lessons/first/one-choice/"])
def test_header_shows_class_instead_of_join_link(room, join, url):
    amara = join(room, "Amara")

    page = amara.get(url).content.decode()
    assert compact(page).count(f'title="Your class">{room.name}</a>') == 2  # header and menu
    assert "Join a class" not in page
    assert 'title="Your class"' not in Client().get(url).content.decode()


def test_joining_without_progress_does_not_mention_progress(room):
    came = "You keep what you did before in this browser."
    fresh, known = Client(), Client()
    known.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})

    for client, is_told in ((fresh, False), (known, True)):
        names = {"code": room.join_code, "nickname": f"told {is_told}"}
        page = client.post("/join/", names, follow=True).content.decode()
        assert f"as told {is_told}." in page
        assert (came in page) is is_told


def test_htmx_is_loaded_in_its_own_block_so_that_no_page_loads_it_twice():
    for path in TEMPLATES.rglob("*.html"):
        other_blocks = re.sub(r"(?s){% block htmx %}.*?{% endblock %}", "", path.read_text())
        assert "htmx_script" not in other_blocks, path
