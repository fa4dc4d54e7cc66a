"""The admission queue of a full server: order, reserved places and limits for visitors."""

import asyncio
from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from courses.models import Assignment, ClassExam, Classroom, Learner, Membership, Sitting
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.host import admission, lifecycle
from k8sarch.sandbox.engine.host.admission import Capacity, Queue
from k8sarch.sandbox.engine.host.host import host
from k8sarch.site.admission import Client, Quota
from tests.support.clients import MEMBER, OTHER_VISITOR, THIRD_VISITOR, VISITOR
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of

socket_test = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]


async def page_of(owner: str) -> Viewer:
    """A page of a sandbox of that owner."""
    record = await sandbox_of(owner)
    return Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of(owner))


@pytest.fixture
def one_place(monkeypatch):
    """A server that runs one cluster, and gives its place away at once."""
    monkeypatch.setattr(lifecycle, "PLACE_KEPT", 0.0)
    monkeypatch.setattr(lifecycle, "SANDBOXES_ALIVE_MAX", 1)


class TestFullServer:
    pytestmark = socket_test

    async def test_queued_pages_get_their_position_and_enter_in_order(self, one_place):
        first, second, third = [await page_of(owner) for owner in "abc"]
        async with second, third:
            async with first:
                await first.send({"do": "hello"})
                await first.receive("projection")
                await second.send({"do": "hello"})
                waits = await second.receive("queue")
                await third.send({"do": "hello"})
                waits_longer = await third.receive("queue")
            called = await second.receive("queue")
            moved_up = await third.receive("queue")
            await second.send({"do": "hello"})
            projection = await second.receive("projection")

        assert [waits["place"], waits_longer["place"]] == [1, 2]
        assert [called["place"], moved_up["place"]] == [0, 1]
        assert projection["rights"] == "drive"

    async def test_newcomer_does_not_overtake_a_called_page(self, one_place):
        first, second, late = [await page_of(owner) for owner in "abc"]
        async with second, late:
            async with first:
                await first.send({"do": "hello"})
                await first.receive("projection")
                await second.send({"do": "hello"})
                await second.receive("queue")
            await second.receive("queue")  # it is called, and has not come in yet
            await late.send({"do": "hello"})
            answer = await late.receive("queue", "projection")

        assert (answer["kind"], answer.get("place")) == ("queue", 1)

    async def test_opening_sandbox_takes_exactly_one_place(self, one_place):
        record, seen = await sandbox_of("a"), set()

        opening = asyncio.create_task(host.open(record.id))
        while not opening.done():
            await asyncio.sleep(0)
            if host.lifecycle.opening:
                seen.add((host.lifecycle.free_places(), host.admission.has_place_for(record.id, MEMBER)))

        assert seen == {(0, True)}

    async def test_network_limit_does_not_apply_to_class_members(self, monkeypatch):
        monkeypatch.setattr(admission, "SANDBOXES_ALIVE_MAX", 4)
        first, second, learner = [await page_of(owner) for owner in "abc"]
        await join_class("c")

        async with first, second, learner:
            await first.send({"do": "hello"})
            await first.receive("projection")
            await second.send({"do": "hello"})
            waits = await second.receive("queue", "projection")
            await learner.send({"do": "hello"})
            gets_in = await learner.receive("queue", "projection")

        assert waits["kind"] == "queue"
        assert gets_in["kind"] == "projection"

    async def test_cancelled_consumer_frees_its_place(self):
        """Daphne cancels the consumer of a closed page that does not end in time."""
        page = await page_of("a")
        async with page:
            await page.send({"do": "hello"})
            await page.receive("projection")
            assert host.admission.capacity().visitors.used.total() == 1
            page.socket.future.cancel()
            await asyncio.wait([page.socket.future])

            assert host.admission.capacity().visitors.used.total() == 0

    async def test_exam_takes_the_place_of_somebody_else(self, one_place):
        member, writer = [await page_of(owner) for owner in "ab"]
        await join_class("a")
        assignment = await Assignment.objects.acreate(classroom=await Classroom.objects.aget())
        await Sitting.objects.acreate(
            learner=await Learner.objects.acreate(id="b"),
            class_exam=await ClassExam.objects.acreate(assignment=assignment),
            ends_at=timezone.now() + timedelta(hours=1),
        )

        async with member, writer:
            await member.send({"do": "hello"})
            await member.receive("projection")
            await writer.send({"do": "hello"})

            assert (await writer.receive("queue", "projection"))["kind"] == "projection"
            assert [sandbox.client.name for sandbox in host.worker.sandboxes.values()] == ["b"]

    @pytest.mark.parametrize(
        "request_",
        [
            {"do": "kubectl", "line": "get pods"},
            {"do": "add_worker", "zone": "a"},
            {"do": "pace", "speed": 1},
            {"do": "why", "of": "change/1"},
            {"do": "start_over"},
        ],
        ids=lambda request: request["do"],
    )
    async def test_only_hello_starts_a_cluster(self, request_):
        """Otherwise a visitor would get around the queue, and the limits for visitors."""
        page = await page_of("a")
        async with page:
            before = set(host.worker.sandboxes)
            await page.send(request_)
            answer = await page.receive("error", "printed", "because", "frame", "projection")

        assert "Send hello first" in answer.get("message", "")
        assert set(host.worker.sandboxes) == before


@sync_to_async
def join_class(owner: str) -> None:
    classroom = Classroom.objects.create(name="Networks", join_code="ABCDEFGH")
    learner = Learner.objects.create(id=owner)
    Membership.objects.create(classroom=classroom, learner=learner, nickname=owner)


async def no_op(place: int) -> None:
    """Stand in for the callback that sends a page its position."""


def waiting(*sandboxes: str, client: Client = MEMBER) -> Queue:
    """A queue with these sandboxes, each with one page of the same name."""
    queue = Queue()
    for name in sandboxes:
        assert queue.enter(name, name, no_op, client)
    return queue


def called(queue: Queue) -> list[str]:
    """Return the sandboxes that may open now."""
    return [name for name in queue.tickets if queue.is_called(name)]


def test_reloaded_page_keeps_its_position():
    queue = waiting("a", "b")

    queue.leave("a", "a", 100.0)
    queue.due(Capacity(0), 100.0 + limits.PLACE_KEPT)
    queue.enter("a", "a, reloaded", no_op)
    queue.due(Capacity(1), 101.0 + limits.PLACE_KEPT)

    assert called(queue) == ["a"]


def test_absent_page_is_skipped_and_then_removed():
    queue = waiting("a", "b")

    queue.leave("a", "a", 100.0)
    queue.due(Capacity(1), 100.0)
    assert called(queue) == ["b"], "the first whose page is there"
    queue.due(Capacity(0), 100.1 + limits.PLACE_KEPT)

    assert list(queue.tickets) == ["b"]


def test_unanswered_call_expires():
    queue = waiting("a", "b")

    queue.due(Capacity(1), 100.0)
    queue.due(Capacity(1), 100.0 + limits.QUEUE_JOIN_TIMEOUT)
    assert called(queue) == ["a"]
    queue.due(Capacity(1), 100.1 + limits.QUEUE_JOIN_TIMEOUT)

    assert called(queue) == list(queue.tickets) == ["b"]


def test_queue_length_is_limited(monkeypatch):
    monkeypatch.setattr("k8sarch.sandbox.engine.host.admission.QUEUE_MAX", 2)
    queue = waiting("a", "b")

    assert not queue.enter("c", "c", no_op)
    assert queue.enter("b", "another page of b", no_op)


def test_class_members_can_enter_a_queue_full_of_visitors(monkeypatch):
    monkeypatch.setattr("k8sarch.sandbox.engine.host.admission.QUEUE_MAX", 2)
    queue = waiting("a", "b", client=VISITOR)

    assert not queue.enter("c", "c", no_op, OTHER_VISITOR)
    assert queue.enter("learner", "learner", no_op)


def test_class_members_are_called_before_visitors():
    queue = waiting("visitor", client=VISITOR)
    queue.enter("learner", "learner", no_op)

    queue.due(Capacity(1), 100.0)

    assert called(queue) == ["learner"]


def test_visitors_get_half_of_the_places_and_a_quarter_per_network():
    room = Capacity(limits.SANDBOXES_ALIVE_MAX)

    started = dict.fromkeys((VISITOR, OTHER_VISITOR, THIRD_VISITOR, MEMBER), 0)
    for client in started:
        while room.admits(client):
            room.take(client)
            started[client] += 1

    assert list(started.values()) == [75, 75, 0, 150]


def test_network_at_its_limit_does_not_block_other_networks():
    queue = waiting("a", "b", client=VISITOR)
    queue.enter("other", "other", no_op, OTHER_VISITOR)

    queue.due(Capacity(10, Quota(4)), 100.0)

    assert called(queue) == ["a", "other"]


def test_opening_sandbox_does_not_take_a_second_place():
    queue = waiting("a", "b")
    queue.due(Capacity(1), 100.0)

    queue.due(Capacity(1, opening={"a"}), 100.0)

    assert called(queue) == ["a", "b"]
