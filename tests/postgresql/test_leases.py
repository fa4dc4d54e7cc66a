"""The protocol between the processes, with a thread and its connection for each process."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from threading import Barrier
from uuid import UUID, uuid4

import pytest
from django.db import connection, connections, transaction

from courses.models import Learner
from k8sarch.database.transactions import CommitInDoubt, transaction_begun
from k8sarch.sharding import leases
from k8sarch.sharding.leases import CLASS_LOAD, CLASS_OPENS_WITHIN
from k8sarch.sharding.models import Process, SandboxLock, Shard
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)


def living(name: str) -> UUID:
    """A process whose lease lasts longer than a test."""
    me = leases.register(name, f"{name}:8000", "release")
    Process.objects.filter(id=me).update(expires_at=leases.from_now(3600))
    return me


def expire(process: UUID) -> None:
    Process.objects.filter(id=process).update(expires_at=leases.from_now(-1))


def elsewhere(*works: Callable) -> list:
    """Run each function as another process would, all at once."""

    def run(work: Callable) -> object:
        connections["default"].takes_turns = False
        try:
            return work()
        finally:
            connection.close()

    with ThreadPoolExecutor(len(works)) as threads:
        return list(threads.map(run, works))


def is_waited_for(process: UUID) -> bool:
    """Whether the database waits for the next statement in a transaction of that process."""
    query = "select 1 from pg_stat_activity where application_name = %s and wait_event_type = 'Client'"
    with connection.cursor() as cursor:
        return cursor.execute(query, [str(process)]).fetchone() is not None


@contextmanager
def being(me: UUID) -> Iterator[None]:
    """Fence the transactions of this thread."""
    mine = connections["default"]

    def fence(connection, **_signal) -> None:
        if connection is mine:
            leases.fence(connection, me)

    transaction_begun.connect(fence)
    try:
        yield
    finally:
        transaction_begun.disconnect(fence)


def test_concurrent_claims_of_a_shard_get_the_same_owner():
    together, keys = Barrier(2), [f"person/{number}" for number in range(200)]

    def claim_all() -> list[UUID]:
        owners = []
        for key in keys:
            together.wait(timeout=TIMEOUT)
            owners.append(leases.owner_of(key).id)
        return owners

    a, b = living("a"), living("b")
    first, second = elsewhere(claim_all, claim_all)

    assert first == second and set(first) == {a, b}
    assert dict(Shard.objects.values_list("key", "process")) == dict(zip(keys, first, strict=True))


def test_new_shard_goes_to_the_process_with_the_least_load():
    a, b = living("a"), living("b")
    leases.claim(a, "class/1")

    people = [leases.owner_of(f"person/{number}").id for number in range(CLASS_LOAD)]

    assert set(people) == {b}


def test_leaving_or_late_process_keeps_its_shards_but_gets_no_more():
    a, b, c = living("a"), living("b"), living("c")
    leases.claim(a, "class/1")
    Process.objects.filter(id=a).update(is_leaving=True)
    Process.objects.filter(id=b).update(expires_at=leases.from_now(1))

    assert [leases.owner_of(key).id for key in ("class/1", "class/2", "class/3")] == [a, c, c]
    Process.objects.filter(id=c).delete()
    assert leases.owner_of("class/4") is None


def test_takeover_frees_shards_and_sandboxes():
    a, b, sandbox = living("a"), living("b"), uuid4()
    leases.claim(a, "class/1")
    assert leases.lock_sandbox(a, sandbox) and not leases.lock_sandbox(b, sandbox)
    assert leases.read_ownership(a).sandboxes == {sandbox: True}
    assert leases.take_over_expired() == []

    expire(a)

    assert leases.take_over_expired() == ["a"]
    assert leases.owner_of("class/1").id == b and leases.lock_sandbox(b, sandbox)


def test_takeover_spreads_classes_over_available_processes():
    late, busy, idle, leaving = (living(name) for name in ("late", "busy", "idle", "leaving"))
    for key in ("class/1", "class/2", "class/3", "person/1"):
        leases.claim(late, key)
    leases.claim(busy, "class/4")
    Shard.objects.update(claimed_at=leases.from_now(-3600))
    Process.objects.filter(id=leaving).update(is_leaving=True)

    expire(late)
    leases.take_over_expired()

    assert list(Shard.objects.values_list("key", flat=True)) == ["class/4"]
    assert [leases.owner_of(f"class/{number}").id for number in (1, 2)] == [idle, busy]


def test_leaving_process_names_another_one_if_there_is_any():
    me = living("me")
    Process.objects.filter(id=me).update(is_leaving=True)
    assert leases.find_replacement(me).id == me

    other = living("other")

    assert leases.find_replacement(me).id == other


def test_leaving_process_does_not_close_a_moved_sandbox():
    a, b, kept, moved = living("a"), living("b"), uuid4(), uuid4()
    assert leases.lock_sandbox(a, kept) and leases.lock_sandbox(b, moved)

    leases.request_close_all(a)

    assert (leases.read_ownership(a).sandboxes, leases.read_ownership(b).sandboxes) == (
        {kept: True},
        {moved: False},
    )


def test_refusing_process_is_taken_over_only_after_a_missed_heartbeat():
    beating, silent, late = living("beating"), living("silent"), living("late")
    with transaction.atomic():
        Process.objects.filter(id__in=[silent, late]).update(expires_at=leases.from_now(3))

        assert leases.take_over_expired(refusing=[beating, silent]) == ["silent"]


def test_shard_moves_only_to_a_process_with_room_and_the_same_release():
    me, busy, newer, leaving = (living(name) for name in ("me", "busy", "newer", "leaving"))
    leases.claim(me, "class/1")
    Process.objects.filter(id=busy).update(sockets=100)
    Process.objects.filter(id=newer).update(release="newer")
    Process.objects.filter(id=leaving).update(is_leaving=True)

    assert leases.move_class(me, "class/1", sockets_max=99) == ""
    assert leases.move_class(me, "class/1", sockets_max=100) == "busy"
    assert leases.owner_of("class/1").id == busy


def test_process_opening_a_class_gets_no_other():
    me, idle = living("me"), living("idle")
    for key in ("class/1", "class/2"):
        leases.claim(me, key)

    assert leases.move_class(me, "class/1", sockets_max=100) == "idle"
    assert leases.move_class(me, "class/2", sockets_max=100) == ""
    Shard.objects.filter(process=idle).update(claimed_at=leases.from_now(-CLASS_OPENS_WITHIN))
    assert leases.move_class(me, "class/2", sockets_max=100) == "idle"


@pytest.mark.parametrize("take_over", [leases.take_over_expired, lambda: living("a")], ids=["ended", "again"])
def test_takeover_aborts_the_transaction_of_a_hung_process(take_over):
    a = living("a")
    Learner.objects.create(id="old")
    expire(a)

    def when_it_hangs() -> None:
        connection.cursor().execute("set lock_timeout = '60s'")
        assert any(is_waited_for(a) for _ in range(100_000))
        take_over()

    with pytest.raises(CommitInDoubt), being(a), transaction.atomic():
        # After `executemany`, PostgreSQL's own timeout does not run.
        connection.cursor().executemany("UPDATE courses_learner SET nickname = %s", [["x"], ["y"]])
        elsewhere(when_it_hangs)

    assert not Process.objects.filter(id=a).exists() and Learner.objects.get().nickname == ""


def test_takeover_does_not_abort_transactions_of_live_processes():
    dead, alive = living("dead"), living("alive")
    expire(dead)

    with being(alive), transaction.atomic():
        Learner.objects.create(id="new")
        assert elsewhere(leases.take_over_expired) == [["dead"]]

    assert Learner.objects.exists()


def test_takeover_continues_without_permission_to_abort(caplog):
    hanging, dead = living("hanging"), living("dead")
    expire(hanging)
    expire(dead)

    def with_another_role() -> list[str]:
        assert any(is_waited_for(hanging) for _ in range(100_000))
        role = f"role_{uuid4().hex}"
        connection.cursor().execute(
            f"create role {role} in role pg_monitor, pg_read_all_data, pg_write_all_data; set role {role}"
        )
        return leases.take_over_expired()

    with being(hanging), transaction.atomic():
        assert elsewhere(with_another_role) == [["dead"]]

    assert "Cannot abort the transactions" in caplog.text


def test_process_is_not_taken_over_while_its_row_is_locked():
    a = living("a")
    expire(a)
    with being(a), transaction.atomic():
        connection.cursor().execute("set local application_name = ''")  # so nobody can abort it
        assert elsewhere(leases.take_over_expired) == [[]]

    assert elsewhere(leases.take_over_expired) == [["a"]]


def test_fence_blocks_all_writes_after_a_takeover():
    a = living("a")
    Learner.objects.create(id="old")
    expire(a)
    leases.take_over_expired()

    with being(a):
        for write in (
            lambda: Learner.objects.create(id="new"),
            lambda: Learner.objects.update(nickname="changed"),
            lambda: SandboxLock.objects.all().delete(),
            lambda: leases.renew(a),
        ):
            with pytest.raises(leases.LeaseLost):
                write()
        assert list(Learner.objects.values_list("id", "nickname")) == [("old", "")]


def test_new_process_replaces_the_old_one_at_its_address():
    leases.claim(living("a"), "class/1")

    again = living("a")

    assert leases.owner_of("class/1").id == again and Process.objects.count() == 1


def test_terminated_connection_is_replaced_before_the_next_query():
    with connection.cursor() as cursor:
        cursor.execute("select pg_backend_pid()")
        backend = cursor.fetchone()[0]
    elsewhere(lambda: connection.cursor().execute("select pg_terminate_backend(%s, 60000)", [backend]))

    assert Process.objects.count() == 0


def test_new_classes_are_shared_by_a_busy_and_an_idle_process():
    busy, idle = living("busy"), living("idle")
    for number, owner in enumerate([busy] * 4 + [idle] * 2):
        leases.claim(owner, f"class/{number}")
    Shard.objects.update(claimed_at=leases.from_now(-3600))

    owners = [leases.owner_of(f"class/{number}").name for number in range(10, 14)]

    assert sorted(owners) == ["busy", "busy", "idle", "idle"]


def test_concurrently_claimed_classes_go_to_different_processes():
    processes = [living(name) for name in "abc"]
    together = Barrier(len(processes))

    def claim(number: int) -> UUID:
        together.wait()
        return leases.owner_of(f"class/{number}").id

    for first in range(0, 30, 3):
        Shard.objects.all().delete()
        assert set(elsewhere(*(partial(claim, first + index) for index in range(3)))) == set(processes)
