"""Copies of a learner's sandbox, and forks that are sent back as branches."""

import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import ClusterSpec, Tape, parse_command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox import limits
from k8sarch.sandbox.api import CannotSend, JobFailed, Position
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.core.frames import describe_branches, judge_task
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, TapeLine
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.requests import Go, Live, ToBranch
from k8sarch.sandbox.timeline import received_branches
from k8sarch.sandbox.timeline.branches import Branch, Snapshot, Snapshots
from tests.support.sandboxes import SECOND, Viewer, cookie_of, sandbox_after
from tests.support.workers import WARM_UP

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
CUT, HEAL = "fault power_off machine=worker-2", "heal power_off machine=worker-2"


async def open_copy(record: SandboxRecord, position: Position, owner: str = "user-1"):
    """Copy the sandbox at that position and open the copy."""
    found = []

    def on_created(sandbox_id):
        found.append(sandbox_id)
        return "/there/"

    job = await sandboxes.copy_at(
        source=record.id,
        position=position,
        owner=owner,
        browser=f"browser of {owner}",
        name="Copy",
        on_created=on_created,
    )
    assert job.result.url == "/there/"
    return await host.open(found[0])


async def travel(sandbox, *requests):
    """Carry out the time requests one after another and return the sandbox."""
    for request in requests:
        await host.travel(sandbox.id, request)
        while sandbox.timeline.seek is not None:
            host.worker.tick(0.0)
    assert not sandbox.stopped
    return sandbox


def lines_of(sandbox_id) -> list[str]:
    return list(
        TapeLine.objects.filter(branch__sandbox=sandbox_id)
        .order_by("branch", "index")
        .values_list("line", flat=True)
    )


async def test_copy_is_identical_and_paused():
    record = await sandbox_after((40, CUT), until=110)
    source = host.worker.sandboxes[record.id]

    copy = await open_copy(record, sandboxes.load_position(record.id))

    assert copy.cluster.now == source.cluster.now == 110 * SECOND
    assert copy.cluster.digest == source.cluster.digest
    assert copy.projection.tables == source.projection.tables
    assert copy.playback.is_paused and not copy.is_past
    assert (
        host.worker.explain_state(copy, "machines/worker-2")["links"]
        == (host.worker.explain_state(source, "machines/worker-2")["links"])
    )


async def test_copy_of_a_running_sandbox_starts_from_the_nearest_snapshot():
    record = await sandbox_after((40, CUT), until=100)
    source = host.worker.sandboxes[record.id]
    source.branch.snapshots.take(source.cluster, source.projection)
    await host.execute(record.id, parse_command(HEAL))
    host.worker.run_until(source, 110 * SECOND)
    # This invalid line would be refused if the tape before the snapshot were replayed.
    await TapeLine.objects.filter(line=CUT).aupdate(line="fault nothing machine=nowhere")

    copy = await open_copy(record, sandboxes.load_position(record.id))

    assert copy.cluster.digest == source.cluster.digest
    assert copy.projection.tables == source.projection.tables


async def test_copy_of_a_past_instant_omits_later_commands():
    record = await sandbox_after((40, CUT), (80, HEAL), until=90)
    reference = (await travel(host.worker.sandboxes[record.id], Go(60 * SECOND))).cluster.digest

    copy = await open_copy(record, Position(attempt=1, branch="A", at=60 * SECOND))

    assert copy.cluster.digest == reference and copy.tape.lines == ((40 * SECOND, CUT),)


async def test_copy_within_the_warm_up_is_in_the_past():
    record = await sandbox_after(until=40)

    copy = await open_copy(record, Position(attempt=1, branch="A", at=10 * SECOND))

    assert copy.cluster.now == 10 * SECOND and copy.is_past and copy.timeline.end == WARM_UP


async def test_position_in_an_earlier_attempt_can_be_copied():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    digest = host.worker.sandboxes[record.id].cluster.digest
    await host.start_over(record.id)

    copy = await open_copy(record, position)

    assert copy.cluster.digest == digest


async def test_copy_of_a_missing_branch_is_refused():
    record = await sandbox_after(until=40)
    with pytest.raises(JobFailed, match="no longer exists"):
        await open_copy(record, Position(attempt=1, branch="C", at=40 * SECOND))


async def test_commands_in_a_copy_do_not_change_the_source():
    record = await sandbox_after((40, CUT), until=60)
    source = host.worker.sandboxes[record.id]
    before = source.cluster.digest, await sync_to_async(lines_of)(record.id), source.cluster.now
    copy = await open_copy(record, sandboxes.load_position(record.id))

    await host.execute(copy.id, parse_command(HEAL))
    host.worker.run_until(copy, 100 * SECOND)

    assert (source.cluster.digest, await sync_to_async(lines_of)(record.id), source.cluster.now) == before
    assert await sync_to_async(lines_of)(copy.id) == [CUT, HEAL]


async def test_oldest_copy_is_deleted_above_the_limit_per_person():
    record = await sandbox_after(until=40)
    made = [
        (await open_copy(record, Position(1, "A", (31 + number) * SECOND))).id
        for number in range(limits.COPIES_PER_PERSON)
    ]
    other = (await open_copy(record, Position(1, "A", 35 * SECOND), owner="user-2")).id
    remaining = await sync_to_async(list)(
        SandboxRecord.objects.filter(owner="user-1").values_list("id", flat=True)
    )
    assert set(remaining) == set(made)

    newest = (await open_copy(record, Position(1, "A", 50 * SECOND))).id

    remaining = await sync_to_async(list)(
        SandboxRecord.objects.filter(owner="user-1").values_list("id", flat=True)
    )
    assert set(remaining) == {*made[1:], newest}
    assert made[0] not in host.worker.sandboxes
    assert await sync_to_async(SandboxRecord.objects.filter(id=other).exists)()


@pytest.mark.parametrize("is_alive", [True, False], ids=["alive", "unloaded"])
async def test_sent_fork_becomes_a_branch_with_the_same_history(is_alive):
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    await host.execute(copy.id, parse_command(HEAL))
    host.worker.run_until(copy, 100 * SECOND)
    host.worker.run_until(host.worker.sandboxes[record.id], 70 * SECOND)
    # the learner went on meanwhile
    await host.execute(record.id, parse_command("kubectl delete pod -n shop --all"))
    before = host.worker.sandboxes[record.id].cluster.digest
    if not is_alive:
        await host.lifecycle.unload(record.id)

    sent = await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")

    source = await host.open(record.id)
    assert (sent.sandbox, sent.branch, sent.at) == (record.id, "B", copy.tape.lines[-1][0])
    assert source.branch.letter == "A" and source.cluster.digest == before, (
        "the learner's branch is unchanged"
    )
    await travel(source, ToBranch("B"))
    await travel(source, Live())
    assert source.cluster.digest == copy.cluster.digest and source.cluster.now == 100 * SECOND
    await travel(source, Go(65 * SECOND), ToBranch("A"), Live())
    assert source.cluster.digest == before


@pytest.mark.parametrize("started_over", [False, True], ids=["as a branch", "as a sandbox"])
async def test_sent_fork_includes_commands_given_while_paused(started_over):
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    assert copy.playback.is_paused
    copy.viewers = 1
    for line in ("kubectl get nodes", "ssh worker-1 systemctl status kubelet", HEAL):
        await host.execute(copy.id, parse_command(line), "asked")
        while copy.playback.search is not None:  # the clock moves until kubectl has its response
            host.worker.tick(0.05)
    if started_over:
        await host.start_over(record.id)

    sent = await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")

    opened = await travel(await host.open(sent.sandbox), ToBranch(sent.branch), Go(sent.at))
    assert opened.cluster.command_count == 4


async def test_sent_fork_is_durable_and_accepts_commands():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    await host.execute(copy.id, parse_command(HEAL))
    host.worker.run_until(copy, 100 * SECOND)
    await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")

    host.worker.close(record.id)  # as a killed server leaves it
    source = await travel(await host.open(record.id), ToBranch("B"), Live())
    await host.execute(record.id, parse_command(CUT))

    assert [line for _at, line in source.tape.lines] == [CUT, HEAL, CUT]
    row = await sync_to_async(BranchRecord.objects.get)(sandbox=record.id, letter="B")
    assert (row.shared, row.forked_at) == (1, 60 * SECOND)


async def test_fork_without_commands_is_not_sent():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    host.worker.run_until(copy, 100 * SECOND)

    with pytest.raises(CannotSend, match="Do something in it"):
        await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")


async def test_fork_becomes_a_sandbox_if_the_learner_started_over():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    await host.execute(copy.id, parse_command(HEAL))
    host.worker.run_until(copy, 100 * SECOND)
    await host.start_over(record.id)

    sent = await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="From Ines")

    made = await sync_to_async(sandboxes.load_record)(sent.sandbox)
    assert (made.owner, made.kind, made.name) == ("learner", SandboxRecord.OWN, "From Ines")
    assert list((await host.open(record.id)).timeline.branches) == ["A"]
    own = await host.open(made.id)
    assert own.cluster.now == copy.tape.lines[-1][0] and own.is_past
    assert (await travel(own, Live())).cluster.digest == copy.cluster.digest


async def test_forks_fill_branches_then_sandboxes_and_are_then_refused():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    places = []
    own = limits.SANDBOXES_PER_PERSON - 1  # the learner's sandbox that is copied is one of the learner's own
    for number in range(limits.BRANCHES_MAX - 1 + own):
        await host.execute(
            copy.id, parse_command(f"kubectl scale deployment web --replicas={number} -n shop")
        )
        places.append(
            await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")
        )
    await host.execute(copy.id, parse_command(HEAL))

    with pytest.raises(CannotSend, match="no room"):
        await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")

    assert [sent.branch for sent in places if sent.sandbox == record.id] == ["B", "C", "D"]
    assert sum(sent.sandbox != record.id for sent in places) == own


async def test_viewers_see_a_sent_branch_at_once():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    await host.execute(copy.id, parse_command(HEAL))
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("learner")) as viewer:
        await viewer.send({"do": "hello"})
        assert [branch["letter"] for branch in (await viewer.receive("branches"))["branches"]] == ["A"]
        await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")
        message = await viewer.receive("branches")

    branch = message["branches"][1]
    assert (branch["letter"], branch["parent"], branch["forked_at"]) == ("B", "A", 60 * SECOND)
    assert message["current"] == "A"


async def test_travel_right_allows_seeking_but_no_commands(monkeypatch):
    monkeypatch.setattr(get_policy(), "right_in_copy", a_traveller)
    record = await sandbox_after((40, CUT), until=60)
    copy = await open_copy(record, sandboxes.load_position(record.id))
    async with Viewer(f"/ws/sandboxes/{copy.id}/", await cookie_of("whoever")) as viewer:
        await viewer.send({"do": "hello"})
        projection = await viewer.receive("projection")
        refusals = []
        for content in (
            {"do": "inject", "fault": "power_off", "machine": "worker-1"},
            {"do": "start_over"},
            {"do": "add_worker", "zone": "a"},
            {"do": "kubectl", "line": "get pods"},
            {"do": "drop_branch", "branch": "A"},
            {"do": "moment", "of": None},
        ):
            await viewer.send(content)
            refusals.append((await viewer.receive("error"))["message"])
        await viewer.send({"do": "go", "at": 41 * SECOND})
        jumped = await viewer.receive("projection")

    assert projection["rights"] == "travel" and jumped["at"] == 41 * SECOND and jumped["past"]
    assert all("Work in a fork" in message for message in refusals)
    assert await sync_to_async(lines_of)(copy.id) == [CUT]


def a_traveller(*, user, sandbox_id):
    """Who opened a copy to look at it."""
    return "travel"


async def test_copy_is_refused_without_a_right():
    record = await sandbox_after(until=40)
    copy = await open_copy(record, sandboxes.load_position(record.id))
    async with Viewer(f"/ws/sandboxes/{copy.id}/", await cookie_of("user-2")) as viewer:
        assert "do not have access" in (await viewer.receive("error"))["message"]


async def test_fork_of_a_dropped_branch_gets_the_closest_parent():
    spec = ClusterSpec(workers=2, zones=1)
    first = Branch("A", Tape(spec, ((40, "a"), (50, "b"))), end=90)
    second = Branch("C", Tape(spec, ((40, "a"), (55, "c"))), end=60)
    fork = received_branches.Fork(((40, "a"), (55, "c"), (70, "d")), at=65, end=80)

    parent = received_branches.parent_of([first, second], fork, "B")
    branch = received_branches.as_branch(parent, fork, "B")

    assert parent is second
    assert (branch.parent, branch.own_from, branch.forked_at, branch.end) == ("C", 2, 65, 80)
    assert received_branches.as_branch(first, fork, "B").forked_at == 50, "the two differ since then"


async def test_received_branch_shares_only_snapshots_of_common_history():
    snapshots = (Snapshot(45, 1, 1, None), Snapshot(52, 2, 2, None))
    parent = Branch("A", Tape(ClusterSpec(), ((40, "a"), (50, "b"))), end=90, snapshots=Snapshots(snapshots))
    fork = received_branches.Fork(((40, "a"), (55, "c")), at=46, end=80)

    assert [one.at for one in received_branches.as_branch(parent, fork, "B").snapshots.kept] == [45]


async def test_instructor_branch_is_flagged_and_gets_no_verdict():
    record = await sandbox_after((40, CUT), until=60)
    position = sandboxes.load_position(record.id)
    copy = await open_copy(record, position)
    await host.execute(copy.id, parse_command(f"instructor {HEAL}"))
    host.worker.run_until(copy, 100 * SECOND)
    await sandboxes.send_branch(copy=copy.id, source=record.id, position=position, name="x")
    source = await host.open(record.id)
    host.worker.watch_task(source, TaskSpec((Part("power_cut", {"machine": "worker-2"}),)))

    counts = {"A": judge_task(source, always=True) is not None}
    await travel(source, ToBranch("B"), Live())
    counts["B"] = judge_task(source, always=True) is not None
    await travel(source, Go(80 * SECOND))
    # the learner goes on from there, in a branch of their own
    await host.execute(record.id, parse_command(CUT))
    counts["C"] = judge_task(source, always=True) is not None
    await travel(source, ToBranch("A"), Go(50 * SECOND))
    await host.execute(record.id, parse_command(HEAL))
    counts["D"] = judge_task(source, always=True) is not None

    counted = {
        branch["letter"]: not branch["instructors"] for branch in describe_branches(source)["branches"]
    }
    assert counted == counts == {"A": True, "B": False, "C": False, "D": True}
