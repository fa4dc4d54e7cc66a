"""The spotlight."""

import orjson
import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses.classroom.projector import content as projector
from courses.classroom.projector import spotlight
from courses.errors import Refused
from courses.models import Membership, Spotlight
from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.web.consumers import GONE
from tests.courses.sockets import open_socket
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SECOND = 1_000_000
CUT, HEAL = "fault power_off machine=worker-2", "heal power_off machine=worker-2"
SPEC = ClusterSpec(control_planes=1, workers=2, zones=1, seed=7, app="none").plain()


@pytest.fixture
def amara(room, join):
    """A learner of the room whose lesson's cluster lost a worker at 31 s and stands at 34 s."""
    client = join(room, "Amara")
    membership = room.memberships.get(nickname="Amara")
    record = sandboxes.get_or_create_for_lesson(membership.learner_id, "1.1", "A lesson", SPEC)
    SandboxRecord.objects.filter(id=record.id).update(position=34 * SECOND)
    branch = record.branches.get()
    TapeLine.objects.create(branch=branch, index=0, at=31 * SECOND, line=CUT)
    branch.end = 34 * SECOND
    branch.save()
    return Learned(client, membership, record)


class Learned:
    """A learner's browser, membership and cluster."""

    def __init__(self, client: Client, membership: Membership, record: SandboxRecord) -> None:
        self.client, self.membership, self.record = client, membership, record

    def post(self, url: str, **content):
        return self.client.post(url, content)


def post(client: Client, room, rest: str, **content):
    return client.post(f"/teach/classes/{room.pk}/{rest}", content)


def test_nothing_is_on_the_projector_before_the_learner_agrees(room, signed_in, amara):
    post(signed_in, room, "spotlight/", membership=amara.membership.pk)
    asked = Spotlight.objects.get()
    assert projector.current_content(room).mode == "join"
    page = amara.client.get("/lessons/").content.decode()
    assert "Your name will not be shown." in page

    amara.post(f"/class/spotlights/{asked.pk}/", answer="agree")

    page = signed_in.get(f"/teach/classes/{room.pk}/projector/").content.decode()
    assert projector.current_content(room).mode == "spotlight"
    assert f"/ws/classes/{room.pk}/spotlight/" in page and "One cluster of this class" in page
    assert "Amara" not in page and str(amara.record.id) not in page


def test_spotlight_shows_name_only_if_requested(room, signed_in, amara):
    room.memberships.update(name="Okafor, Amara")
    post(signed_in, room, "spotlight/", membership=amara.membership.pk, is_named="on")
    assert "Your name will be shown." in amara.client.get("/lessons/").content.decode()
    amara.post(f"/class/spotlights/{Spotlight.objects.get().pk}/", answer="agree")

    page = signed_in.get(f"/teach/classes/{room.pk}/projector/").text
    assert "The cluster of Amara" in page and "Okafor" not in page


@pytest.mark.parametrize("side", ["learner", "instructor"])
def test_either_side_can_end_spotlight(room, signed_in, amara, side):
    asked = spotlight.ask(membership=amara.membership)
    spotlight.agree(spotlight=asked)
    if side == "learner":
        amara.post(f"/class/spotlights/{asked.pk}/", answer="end")
    else:
        post(signed_in, room, f"spotlight/{asked.pk}/end/")
    assert projector.current_content(room).mode == "join"
    with pytest.raises(Refused):
        spotlight.agree(spotlight=asked)


def test_declined_spotlight_can_be_requested_again(room, amara):
    first = spotlight.ask(membership=amara.membership)
    assert spotlight.ask(membership=amara.membership).pk == first.pk, "one question at a time"
    spotlight.decline(spotlight=first)
    with pytest.raises(Refused):
        spotlight.agree(spotlight=first)
    assert spotlight.ask(membership=amara.membership).pk != first.pk


def test_consent_without_name_does_not_show_name(room, amara):
    first = spotlight.ask(membership=amara.membership)
    named = spotlight.ask(membership=amara.membership, is_named=True)  # before the page of the first changed
    with pytest.raises(Refused):
        spotlight.agree(spotlight=first)

    assert spotlight.running(room) is None
    assert list(spotlight.open_requests(room.pk)) == [named]


def test_one_cluster_at_most_is_in_the_spotlight(room, amara, join):
    join(room, "Birk")
    birk = room.memberships.get(nickname="Birk")
    with pytest.raises(Refused, match="has not opened a cluster"):
        spotlight.ask(membership=birk)
    sandboxes.get_or_create_for_lesson(birk.learner_id, "1.1", "A lesson", SPEC)
    first, second = spotlight.ask(membership=amara.membership), spotlight.ask(membership=birk)
    spotlight.agree(spotlight=first)
    spotlight.agree(spotlight=second)

    assert spotlight.running(room) == second
    assert Spotlight.objects.get(pk=first.pk).ended_at is not None


def test_learner_cannot_answer_anothers_spotlight(room, amara, join):
    asked = spotlight.ask(membership=amara.membership)
    birk = join(room, "Birk")

    assert birk.post(f"/class/spotlights/{asked.pk}/", {"answer": "agree"}).status_code == 404
    assert spotlight.running(room) is None


@pytest.mark.asyncio
async def test_the_projectors_socket_watches_until_the_spotlight_ends(room, signed_in, amara):
    asked = await sync_to_async(spotlight.ask)(membership=amara.membership)
    await sync_to_async(spotlight.agree)(spotlight=asked)
    socket = await open_socket(f"/ws/classes/{room.pk}/spotlight/", signed_in)
    await socket.send_to(text_data='{"do": "hello"}')
    projection = orjson.loads(await socket.receive_from(timeout=TIMEOUT))
    await socket.send_to(text_data=orjson.dumps({"do": "pause"}).decode())
    while (message := orjson.loads(await socket.receive_from(timeout=TIMEOUT)))["kind"] != "error":
        pass

    await sync_to_async(spotlight.end)(spotlight=asked)

    while (output := await socket.receive_output(timeout=TIMEOUT))["type"] != "websocket.close":
        pass
    await socket.disconnect()
    assert projection["rights"] == "watch" and "watching" in message["message"]
    assert output["code"] == GONE


@pytest.mark.asyncio
async def test_spotlight_socket_is_for_instructors_only(room, amara, other_instructor):
    asked = await sync_to_async(spotlight.ask)(membership=amara.membership)
    await sync_to_async(spotlight.agree)(spotlight=asked)
    otto = Client()
    await sync_to_async(otto.force_login)(
        other_instructor, backend="django.contrib.auth.backends.ModelBackend"
    )
    for client in (amara.client, otto):
        socket = await open_socket(f"/ws/classes/{room.pk}/spotlight/", client)
        assert "No cluster" in orjson.loads(await socket.receive_from(timeout=TIMEOUT))["message"]
        assert (await socket.receive_output(timeout=TIMEOUT))["code"] == GONE
        await socket.disconnect()
