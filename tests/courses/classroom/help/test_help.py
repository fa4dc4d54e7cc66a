"""Helping a learner: read-only copies of a cluster, forks, pointers, and the spotlight."""

import asyncio
from uuid import uuid4

import orjson
import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses.classroom import classes, live, team
from courses.classroom.class_bar.state import class_bar_of
from courses.classroom.help import copies
from courses.classroom.projector import content as projector
from courses.classroom.projector import spotlight
from courses.errors import Refused
from courses.models import Hand, Help, Membership, Offer, OfferAnswer, OfferKind, Spotlight
from k8sarch.cluster import ClusterSpec, parse_command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.storage import moments
from k8sarch.sandbox.web.consumers import GONE
from tests.courses.classroom.class_state import read_page
from tests.courses.sockets import open_socket
from tests.support.refusals import allow_rows, refuse_rows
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


def open_copy(client: Client, room, amara, **content) -> Help:
    """The copy that a form opens."""
    response = post(client, room, "help/", membership=amara.membership.pk, **content)
    assert response.status_code == 302, response.content
    made = Help.objects.latest("id")
    assert response["Location"] == f"/teach/classes/{room.pk}/help/{made.pk}/"
    return made


def digest_of(sandbox_id) -> str:
    """The digest of the sandbox's history, replayed up to its current time."""

    async def played():
        return (await host.open(sandbox_id)).cluster.digest

    return asyncio.run(played())


def test_copy_is_read_only_and_identical_to_learners_cluster(room, signed_in, amara):
    made = open_copy(signed_in, room, amara)

    page = signed_in.get(f"/teach/classes/{room.pk}/help/{made.pk}/").content.decode()
    assert (made.source, made.attempt, made.branch, made.at) == (amara.record.id, 1, "A", 34 * SECOND)
    assert digest_of(made.sandbox) == digest_of(amara.record.id)
    assert "Work in a fork" in page and "Send the fork back" not in page
    assert f"/ws/sandboxes/{made.sandbox}/" in page


def test_a_raised_hand_opens_its_own_moment(room, signed_in, amara):
    hand = Hand.objects.create(
        membership=amara.membership,
        sandbox=amara.record.id,
        attempt=1,
        branch="A",
        at=33 * SECOND,
        of="machines/worker-2",
    )

    response = post(signed_in, room, "help/", membership=amara.membership.pk, hand=hand.pk)

    assert Help.objects.get().at == 33 * SECOND
    assert response["Location"].endswith("/#see=machines/worker-2")


def test_same_moment_reuses_copy_until_it_is_forked(room, signed_in, amara):
    first = open_copy(signed_in, room, amara)
    assert open_copy(signed_in, room, amara).pk == first.pk

    post(signed_in, room, f"help/{first.pk}/fork/")

    assert open_copy(signed_in, room, amara).pk != first.pk


def test_named_moment_opens_only_members_sandbox(room, signed_in, amara, other_room, join):
    named = {"sandbox": amara.record.id, "attempt": 1, "branch": "A", "at": 32 * SECOND}
    assert open_copy(signed_in, room, amara, **named).at == 32 * SECOND
    foreign = SandboxRecord.objects.create(
        owner="somebody else", kind=SandboxRecord.OWN, name="x", spec=ClusterSpec().plain(), release=""
    )

    response = post(
        signed_in, room, "help/", membership=amara.membership.pk, **{**named, "sandbox": foreign.id}
    )

    assert response.status_code == 302 and response["Location"].startswith(
        f"/teach/classes/{room.pk}/live/?learner="
    )
    assert Help.objects.count() == 1


def test_a_learner_without_a_cluster_cannot_be_opened(room, signed_in, join):
    join(room, "Birk")
    membership = room.memberships.get()

    answer = signed_in.post(
        f"/teach/classes/{room.pk}/help/", {"membership": membership.pk}, follow=True
    ).content.decode()

    assert "Birk has not opened a cluster yet." in answer and not Help.objects.exists()


def test_foreign_or_invalid_member_is_not_found(room, signed_in, other_room, join):
    join(other_room, "Birk")
    stranger = other_room.memberships.get()

    for content in (
        {"membership": stranger.pk},
        {},
        {"membership": "x"},
        {"membership": stranger.pk, "sandbox": uuid4()},
    ):
        assert post(signed_in, room, "help/", **content).status_code == 404
    assert post(signed_in, other_room, "help/", membership=stranger.pk).status_code == 404


def test_only_its_instructor_can_open_copy(room, signed_in, amara, instructor, other_instructor):
    made = open_copy(signed_in, room, amara)
    room.instructors.add(other_instructor)

    assert copies.right_in_copy(user=instructor, sandbox_id=made.sandbox) == "travel"
    assert copies.right_in_copy(user=other_instructor, sandbox_id=made.sandbox) is None
    copies.make_fork(help=made)
    assert copies.right_in_copy(user=instructor, sandbox_id=made.sandbox) == "drive"
    room.instructors.remove(instructor)
    assert copies.right_in_copy(user=instructor, sandbox_id=made.sandbox) is None


def test_deleted_copy_is_reported_and_can_be_reopened(room, signed_in, amara):
    made = open_copy(signed_in, room, amara)
    SandboxRecord.objects.filter(id=made.sandbox).delete()

    page = signed_in.get(f"/teach/classes/{room.pk}/help/{made.pk}/").content.decode()
    again = open_copy(
        signed_in, room, amara, sandbox=made.source, attempt=made.attempt, branch=made.branch, at=made.at
    )

    assert "This copy was deleted" in page and again.pk != made.pk


def test_failure_to_save_copy_is_reported(room, signed_in, amara):
    refuse_rows("courses_help")
    try:
        response = signed_in.post(
            f"/teach/classes/{room.pk}/help/", {"membership": amara.membership.pk}, follow=True
        )
    finally:
        allow_rows("courses_help")

    assert "so nothing was changed. Try again." in response.content.decode()
    assert not SandboxRecord.objects.filter(kind=SandboxRecord.HELP).exists()


def make_fork(room, signed_in, amara, *, acts=(HEAL,)) -> Help:
    """A fork of Amara's moment in which something was done."""
    made = open_copy(signed_in, room, amara)
    post(signed_in, room, f"help/{made.pk}/fork/")

    async def act():
        for line in acts:
            await host.execute(made.sandbox, parse_command(line))

    asyncio.run(act())
    return Help.objects.get(pk=made.pk)


def test_a_link_that_is_made_in_a_fork_names_no_learner(room, signed_in, amara):
    made = make_fork(room, signed_in, amara)

    moment = asyncio.run(engine_moments.save_moment(host, made.sandbox, "i" * 32, None))

    assert "Amara" not in Client().get(f"/moments/{moments.token_of(moment)}/").content.decode()


def test_a_fork_goes_back_as_a_branch_with_a_note_and_the_learner_opens_it(room, signed_in, amara):
    made = make_fork(room, signed_in, amara)
    before = [(line.at, line.line) for line in TapeLine.objects.filter(branch__sandbox=amara.record.id)]

    response = signed_in.post(
        f"/teach/classes/{room.pk}/help/{made.pk}/send/", {"message": "Look at the taint"}, follow=True
    ).content.decode()

    offer = Offer.objects.get(kind=OfferKind.FORK)
    line = class_bar_of(amara.membership.learner_id)
    assert "Amara has it as branch B, which begins at 34.0 s" in response
    assert (offer.membership, offer.message) == (amara.membership, "Look at the taint")
    assert line.asks == "fork" and line.offer == offer
    own = TapeLine.objects.filter(branch__sandbox=amara.record.id, branch__letter="A")
    assert [(each.at, each.line) for each in own] == before
    assert "branch B, which forks from yours at 34.0 s" in amara.client.get("/lessons/").content.decode()

    response = amara.post(f"/class/forks/{offer.pk}/", answer="taken")

    assert response.status_code == 302 and response["Location"].startswith(("/lessons/", "/sandboxes/"))
    record = SandboxRecord.objects.get(id=amara.record.id)
    shown = host.worker.sandboxes.get(record.id)
    assert OfferAnswer.objects.get().answer == OfferAnswer.TAKEN
    assert shown.timeline.destination.letter == "B"
    assert class_bar_of(amara.membership.learner_id).asks == ""


def test_fork_message_stays_until_closed(room, signed_in, amara):
    made = make_fork(room, signed_in, amara)
    post(signed_in, room, f"help/{made.pk}/send/", message="Look at the taint")
    post(
        signed_in,
        room,
        "help/point/",
        membership=amara.membership.pk,
        help=made.pk,
        message="And at the lease",
    )
    fork, pointer = Offer.objects.order_by("id")
    amara.post(f"/class/forks/{fork.pk}/", answer="taken")
    amara.post(f"/class/offers/{pointer.pk}/", do="take")

    shown = []
    for offer in (pointer, fork):
        page = amara.client.get("/lessons/").content.decode()
        shown.append([message for message in (pointer.message, fork.message) if message in page])
        amara.post(f"/class/offers/{offer.pk}/", do="put_away")
        amara.post(f"/class/offers/{offer.pk}/", do="put_away")  # a second click

    assert shown == [[pointer.message], [fork.message]]
    assert class_bar_of(amara.membership.learner_id).followed_offer is None
    assert {answer.answer for answer in OfferAnswer.objects.all()} == {OfferAnswer.CLOSED}, "it was taken"


def test_declining_fork_changes_no_cluster(room, signed_in, amara):
    made = make_fork(room, signed_in, amara)
    post(signed_in, room, f"help/{made.pk}/send/", message="")
    offer = Offer.objects.get(kind=OfferKind.FORK)

    amara.post(f"/class/forks/{offer.pk}/", answer="declined")

    assert OfferAnswer.objects.get().answer == OfferAnswer.DECLINED
    assert SandboxRecord.objects.get(id=amara.record.id).branch == "A"


@pytest.mark.parametrize("answer", ["declined", "taken"])
def test_fork_of_deleted_sandbox_is_not_offered_again(room, signed_in, amara, answer):
    made = make_fork(room, signed_in, amara)
    asyncio.run(host.start_over(amara.record.id))
    post(signed_in, room, f"help/{made.pk}/send/", message="")
    offer = Offer.objects.get(kind=OfferKind.FORK)
    amara.post(f"/sandboxes/{offer.content['sandbox']}/delete/")

    amara.post(f"/class/forks/{offer.pk}/", answer=answer)

    assert OfferAnswer.objects.get().answer == OfferAnswer.DECLINED
    assert class_bar_of(amara.membership.learner_id).asks == ""


def test_fork_of_earlier_attempt_is_refused(room, signed_in, amara):
    made = make_fork(room, signed_in, amara)
    post(signed_in, room, f"help/{made.pk}/send/", message="")
    offer = Offer.objects.get(kind=OfferKind.FORK)
    asyncio.run(host.start_over(amara.record.id))

    amara.post(f"/class/forks/{offer.pk}/", answer="taken")

    assert not OfferAnswer.objects.exists()
    assert "You started over since then" in amara.client.get("/lessons/").content.decode()


@pytest.mark.parametrize("how", ["leaves", "ends"])
def test_copies_are_deleted_when_learner_leaves(room, signed_in, amara, how):
    made = make_fork(room, signed_in, amara)
    if how == "leaves":
        classes.leave(owner=amara.membership.learner_id, classroom_id=room.pk)
    else:
        team.end(classroom=room)

    assert not SandboxRecord.objects.filter(id=made.sandbox).exists()
    assert made.sandbox not in host.worker.sandboxes
    assert SandboxRecord.objects.filter(id=amara.record.id).exists()


def test_somebody_elses_fork_cannot_be_opened(room, signed_in, amara, join):
    made = make_fork(room, signed_in, amara)
    post(signed_in, room, f"help/{made.pk}/send/", message="")
    birk = join(room, "Birk")

    assert birk.post(f"/class/forks/{Offer.objects.get().pk}/", {"answer": "taken"}).status_code == 404
    assert not OfferAnswer.objects.exists()


def test_unforked_or_unchanged_copy_is_not_sent(room, signed_in, amara):
    made = open_copy(signed_in, room, amara)
    url = f"/teach/classes/{room.pk}/help/{made.pk}/"
    assert "is not a fork yet" in signed_in.post(f"{url}send/", follow=True).content.decode()

    post(signed_in, room, f"help/{made.pk}/fork/")

    page = signed_in.post(f"{url}send/", {"message": "Look at worker-2"}, follow=True).content.decode()
    assert "Do something in it first" in page and 'value="Look at worker-2"' in page
    assert not Offer.objects.exists()


def test_pointer_opens_learners_own_branch(room, signed_in, amara):
    made = open_copy(signed_in, room, amara)
    pointer = {"membership": amara.membership.pk, "help": made.pk, "sandbox": made.source}
    pointer |= {"attempt": 1, "branch": "A", "at": 99 * SECOND}  # only the copy has that instant

    for invalid in ({"message": "x" * 501}, {"of": "<script>"}):
        post(signed_in, room, "help/point/", **pointer, **invalid)
    post(signed_in, room, "help/point/", **pointer, message="The taint", of="nodes/worker-2")

    offer = Offer.objects.get()
    assert (offer.membership, offer.message) == (amara.membership, "The taint")
    assert amara.post(f"/class/offers/{offer.pk}/", do="take")["Location"].endswith(
        "?at=34000000&of=nodes%2Fworker-2&branch=A"
    )


# The spotlight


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


# The console


def test_console_opens_a_copy_at_the_hand_of_the_selected_learner(room, signed_in, amara, number_lesson):
    live.teach(classroom=room, lesson=number_lesson, is_lecture=False)
    hand = amara.membership.hands.create(sandbox=amara.record.id, attempt=1, branch="A", at=33 * SECOND)

    page = read_page(signed_in, room, f"live/?learner={amara.membership.learner_id}")

    assert "Open a copy" in page and f'name="hand" value="{hand.pk}"' in page
    assert "Open a copy" not in read_page(signed_in, room)
