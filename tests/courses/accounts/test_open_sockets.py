"""Sockets close when their session ends, or when an instructor or learner leaves the class."""

import asyncio
from uuid import UUID

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import AnonymousUser, User
from django.test import Client

from courses import rights
from courses.accounts import own_data
from courses.classroom import classes, team
from courses.identity import personal_codes
from courses.models import Membership
from k8sarch.gateway.authentication import create_key
from k8sarch.gateway.models import ClientKey
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.limits import SOCKETS_PER_PERSON
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.web import open_sockets
from k8sarch.site.limits import TRY_AGAIN
from tests.courses.conftest import PASSWORD
from tests.courses.sockets import close_code, open_socket, receive_kind
from tests.support.communicators import WebsocketCommunicator
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)
SPEC = {"control_planes": 1, "workers": 2}


@pytest.fixture(autouse=True)
def patient_server(monkeypatch):
    """A server that closes no socket because its page is silent."""
    monkeypatch.setattr("k8sarch.sandbox.engine.delivery.connection.ACK_TIMEOUT", float("inf"))


async def projection(socket: WebsocketCommunicator) -> dict:
    await socket.send_json_to({"do": "hello", "since": None})
    return await receive_kind(socket, "projection")


def signed_in_as(name: str) -> Client:
    client = Client()
    client.post("/sign-in/", {"username": name, "password": PASSWORD})
    return client


async def amara_with_a_cluster(room, join, lesson) -> tuple[Client, str, UUID]:
    """A learner of the class, her owner and her sandbox."""

    def made() -> tuple[Client, str, UUID]:
        client = join(room, "Amara")
        owner = client.session["owner"]
        return client, owner, sandboxes.get_or_create_for_lesson(owner, lesson.number, "x", SPEC).id

    return await sync_to_async(made)()


async def test_sign_out_closes_only_sockets_of_its_session(room, instructor):
    here, there = await sync_to_async(signed_in_as)("ines"), await sync_to_async(signed_in_as)("ines")
    one, other = (
        await open_socket(f"/ws/classes/{room.pk}/", here),
        await open_socket(f"/ws/classes/{room.pk}/", there),
    )
    await one.receive_from(TIMEOUT)
    await other.receive_from(TIMEOUT)

    await sync_to_async(here.post)("/sign-out/")

    assert await close_code(one) == TRY_AGAIN
    await sync_to_async(classes.join)(owner="a" * 32, code=room.join_code, nickname="Amara")
    assert "<b>1</b> present" in await other.receive_from(TIMEOUT)
    assert await close_code(await open_socket(f"/ws/classes/{room.pk}/", here)) == 4404
    await other.disconnect()


async def test_sign_in_closes_anonymous_sockets(instructor):
    client = Client()
    await sync_to_async(client.get)("/")
    socket = await open_socket("/ws/home/", client)
    await projection(socket)

    await sync_to_async(client.post)("/sign-in/", {"username": "ines", "password": PASSWORD})

    assert await close_code(socket) == TRY_AGAIN


async def test_removed_instructor_stops_watching(room, join, choice_lesson):
    await sync_to_async(User.objects.create_user)("kim", password=PASSWORD)
    kim = await User.objects.aget(username="kim")
    await room.instructors.aadd(kim)
    client = await sync_to_async(signed_in_as)("kim")
    _client, _owner, sandbox = await amara_with_a_cluster(room, join, choice_lesson)
    watching = await open_socket(f"/ws/sandboxes/{sandbox}/", client)
    assert (await projection(watching))["rights"] == "watch"

    await sync_to_async(team.remove)(classroom=room, user_id=kim.pk)

    assert await close_code(watching) == TRY_AGAIN
    assert await close_code(await open_socket(f"/ws/sandboxes/{sandbox}/", client)) == 4404


@pytest.mark.parametrize("how", ["leaves", "ends"])
async def test_watching_ends_when_learner_leaves(room, signed_in, join, choice_lesson, how):
    client, amara, sandbox = await amara_with_a_cluster(room, join, choice_lesson)
    watching = await open_socket(f"/ws/sandboxes/{sandbox}/", signed_in)
    driving = await open_socket(f"/ws/sandboxes/{sandbox}/", client)
    await projection(watching)
    await projection(driving)

    if how == "leaves":
        await sync_to_async(classes.leave)(owner=amara, classroom_id=room.pk)
    else:
        await sync_to_async(team.end)(classroom=room)

    assert await close_code(watching) == TRY_AGAIN
    assert (await projection(driving))["rights"] == "drive", "the learner goes on"
    await driving.disconnect()


def asked_while_the_learner_leaves(*, user: User, owner: str) -> bool:
    """Check the right to watch, and let the learner leave the class right afterwards."""
    may = rights.may_watch(user=user, owner=owner)
    for membership in Membership.objects.filter(learner=owner):
        classes.leave(owner=owner, classroom_id=membership.classroom_id)
    return may


async def test_learner_who_leaves_during_connect_is_not_watched(
    room, signed_in, join, choice_lesson, monkeypatch
):
    monkeypatch.setattr(get_policy(), "may_watch", asked_while_the_learner_leaves)
    _client, _owner, sandbox = await amara_with_a_cluster(room, join, choice_lesson)

    assert await close_code(await open_socket(f"/ws/sandboxes/{sandbox}/", signed_in)) == TRY_AGAIN


async def test_a_page_is_told_that_its_cluster_was_removed(join, room, choice_lesson):
    client, owner, sandbox = await amara_with_a_cluster(room, join, choice_lesson)
    socket = await open_socket(f"/ws/sandboxes/{sandbox}/", client)
    await projection(socket)

    await sync_to_async(own_data.remove)(owner=owner, user=AnonymousUser())

    assert "no longer exists" in (await receive_kind(socket, "stopped"))["message"]
    await socket.disconnect()


async def test_sockets_per_person_are_limited(choice_lesson):
    client = Client()
    await sync_to_async(client.get)("/lessons/first/one-choice/")
    sockets = [await open_socket("/ws/home/", client) for _number in range(SOCKETS_PER_PERSON)]
    for socket in sockets:
        assert (await projection(socket))["rights"] == "drive"

    late = await open_socket("/ws/home/", client)
    message = await late.receive_json_from(TIMEOUT)

    assert str(SOCKETS_PER_PERSON) in message["message"] and await close_code(late) == 4429
    await sockets.pop().disconnect()
    again = await open_socket("/ws/home/", client)
    assert (await projection(again))["rights"] == "drive"
    for socket in (*sockets, again):
        await socket.disconnect()


async def test_closed_sockets_are_unregistered():
    socket = await open_socket("/ws/home/", Client())
    await projection(socket)
    assert open_sockets.sockets_by_name

    await socket.disconnect()
    async with asyncio.timeout(TIMEOUT):
        while open_sockets.sockets_by_name:
            await asyncio.sleep(0)


async def test_a_new_personal_code_closes_the_sockets_and_keys_of_others(room, join, choice_lesson):
    amara, owner, sandbox_id = await amara_with_a_cluster(room, join, choice_lesson)
    thief, code = Client(), await sync_to_async(personal_codes.personal_code)(owner)
    await sync_to_async(thief.post)("/join/personal-code/", {"code": code})
    await sync_to_async(create_key)(sandbox_id)
    socket = await open_socket(f"/ws/sandboxes/{sandbox_id}/", thief)
    await projection(socket)

    await sync_to_async(amara.post)("/join/personal-code/new/")

    assert await close_code(socket) == TRY_AGAIN
    await socket.disconnect()
    again = await open_socket(f"/ws/sandboxes/{sandbox_id}/", thief)
    assert await close_code(again) == 4404
    await again.disconnect()
    assert not await ClientKey.objects.aexists()
