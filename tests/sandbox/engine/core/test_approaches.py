"""A sandbox that plays the recording of its look-ahead shows what a running cluster shows, and ends in the
same state."""

from collections.abc import Callable
from dataclasses import replace
from math import inf
from uuid import UUID

import orjson
import pytest
from asgiref.sync import sync_to_async

from k8sarch.cluster import Tape, cost, parse_command, seconds
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.core.cpu_shares import CpuShares
from k8sarch.sandbox.engine.core.frames import build_projection, judge_task, summarize_sandbox
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.delivery.scene_feed import build_scene_tables
from k8sarch.sandbox.engine.delivery.views import Views
from k8sarch.sandbox.engine.host import memory, travel_requests
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.host.saving import Saver, take_position
from k8sarch.sandbox.projection.turning_points import TIME, Named
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.sandbox.protocol.requests import Approach, ComponentView, Go, RequestError, ShowScene
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.cache import Cache
from k8sarch.sandbox.storage.folders import Folder
from k8sarch.sandbox.timeline import branches, look_ahead
from tests.support.sandboxes import sandbox_of
from tests.support.workers import SMALL, new_worker

pytestmark = pytest.mark.slow

CUT = "fault power_off machine=worker-2"
LATER = (Named(TIME, seconds=80),)
PARTS = (
    Part("node_unknown", {"machine": "worker-2"}, status=("pods/shop/web-*",)),
    Part("pods_replaced_elsewhere", {"machine": "worker-2"}, answer=("run 360s",)),
)


@pytest.fixture(autouse=True)
def close_snapshots(monkeypatch):
    """A recording has a snapshot about every 25 s, so that a short one can be played."""
    monkeypatch.setattr(branches, "SNAPSHOT_SPACING", 3_500)


class Page:
    """A watched sandbox after a power cut, and the tables that its frames add up to."""

    def __init__(
        self, named=LATER, *, worker=None, sandbox=None, scenes=("cluster",), offered=None, **spec
    ) -> None:
        self.worker = worker or new_worker()
        sandbox_id = UUID(int=len(self.worker.sandboxes))
        self.sandbox = sandbox or self.worker.open(sandbox_id, Tape(replace(SMALL, **spec)), 0)
        self.sandbox.viewers = 1
        self.timeline = self.sandbox.timeline
        self.worker.watch_task(self.sandbox, TaskSpec(PARTS, turning_points=named, offered=offered))
        self.ticks = 0
        self.messages: list[list] = []
        self.views = Views(self.worker)
        for name in scenes:
            self.open(ShowScene(name))
        self.tables = as_sent(build_projection(self.sandbox))["tables"]
        if sandbox is None:
            self.act(CUT)

    def open(self, view) -> None:
        self.views.open(self.sandbox, Connection(None, None), view)

    def act(self, line: str) -> None:
        self.worker.execute(self.sandbox, parse_command(line))

    def approach(self, real_seconds: int = 4) -> None:
        """The look-ahead ends before the clock starts, however slow the machine is."""
        travel_requests.carry_out(self.worker, self.sandbox, Approach(real_seconds))
        while self.sandbox.playback.approach.to is None:
            self.worker.stretches.look_ahead(self.sandbox, inf)

    def tick(self) -> None:
        self.ticks += 1
        assert self.ticks < 10_000, "the clock does not get there"
        self.worker.cpu = CpuShares()  # on a slow machine, the clocks would wait for real time
        for sandbox in self.worker.sandboxes.values():
            sandbox.rests_until = 0.0
        frame = as_sent(self.worker.tick(0.05, inf).get(self.sandbox.id, {}))
        assert not self.sandbox.stopped
        self.tables = frame.get("tables", self.tables)
        for table, key, fields in frame.get("rows", ()):
            if fields is None:
                self.tables[table].pop(key, None)
            else:
                self.tables[table].setdefault(key, {}).update(fields)
        self.messages += frame.get("messages", []) + frame.get("chatter", [])
        self.views.due()
        self.has_frame = bool(frame)

    def run_until(self, condition: Callable[[], object]) -> None:
        while not condition():
            assert not self.sandbox.playback.is_paused, "it has arrived before that"
            self.tick()

    def arrive(self) -> None:
        self.run_until(lambda: self.sandbox.playback.is_paused)

    def run_plainly(self, until: int) -> None:
        self.worker.run_until(self.sandbox, until)


def as_sent(message):
    return orjson.loads(encode(message))


def state_of(page: Page):
    sandbox, cluster = page.sandbox, page.sandbox.cluster
    history = cluster.now, cluster.digest, cluster.world.journal.recent()
    scenes = [build_scene_tables(sandbox, ShowScene(name)) for name in SCENES]
    verdict = judge_task(sandbox)
    return history, sandbox.projection.tables, scenes, sandbox.task.evidence.changes, verdict


def assert_same(page: Page, plain: Page) -> None:
    """Compare with a sandbox that runs to the same instant without a look-ahead."""
    plain.run_plainly(page.sandbox.now)
    assert state_of(page) == state_of(plain)


def playing(after: int = seconds(40)) -> Page:
    """Return a page in the middle of a recording; by default, past its first snapshot."""
    page = Page()
    middle = page.sandbox.now + after
    page.approach()
    page.run_until(lambda: page.sandbox.now >= middle)
    assert page.timeline.computed.now < page.sandbox.now
    return page


@pytest.mark.parametrize("hidden", ["", "machines"])
def test_recording_shows_the_same_pictures_as_a_running_cluster(hidden):
    page, plain = Page(scenes=SCENES, hidden=hidden), Page(hidden=hidden)
    sandbox, other, begun = page.sandbox, plain.sandbox, page.sandbox.now
    page.approach()
    samples, compared = list(sandbox.playback.approach.stretch.samples), []
    page.run_until(lambda: page.timeline.player)

    while (player := page.timeline.player) is not None:
        while samples and samples[0].at <= player.now:
            sample = samples.pop(0)
            plain.run_plainly(sample.at)
            other.output.timers.look(other.cluster, other.projection, other.hides)
            scenes = {each: build_scene_tables(other, each) for each in sandbox.output.scenes}
            compared.append((scenes, other.output.timers.rows, judge_task(other)["parts"][-1]))
        plain.run_plainly(player.now)
        if compared and page.has_frame:
            scenes, timers, part = compared[-1]
            assert {each: build_scene_tables(sandbox, each) for each in scenes} == scenes
            assert page.tables == as_sent({**build_projection(other)["tables"], "timers": timers})
            assert judge_task(sandbox)["parts"][-1] in (
                part,
                judge_task(other)["parts"][-1],
            )
        assert page.timeline.computed.now == begun or player.is_finished
        page.tick()
    page.arrive()

    assert len(compared) > 12
    assert_same(page, plain)


def test_recording_has_the_changes_that_follow_its_turning_point_at_the_same_instant(monkeypatch):
    monkeypatch.setattr(look_ahead, "EVENTS_PER_STEP", 1)
    page, plain = (Page((Named("request_refused"),)) for _ in range(2))
    for viewer in (page, plain):
        viewer.act("kubectl create deployment guarded --image=nginx --replicas=6")
        viewer.act("kubectl create pdb guarded --selector=app=guarded --min-available=6")
        viewer.act('shell "sleep 40; kubectl drain worker-1 --ignore-daemonsets"')  # refused for several pods

    page.approach()
    page.arrive()

    assert_same(page, plain)


@pytest.mark.parametrize("after", [seconds(10), seconds(40)])
def test_command_in_the_middle_of_a_recording_is_given_at_the_instant_that_is_shown(after):
    page, plain = playing(after), Page()
    plain.run_plainly(page.sandbox.now)

    for each in (page, plain):
        each.act("kubectl scale deployment web --replicas=5 -n shop")
    page.arrive()

    assert page.sandbox.tape == plain.sandbox.tape
    assert_same(page, plain)


def test_pause_in_the_middle_of_a_recording_stays_at_the_instant_that_is_shown():
    page = playing()
    shown = page.sandbox.now

    page.sandbox.playback.pause(shown)
    while page.timeline.player is not None:
        page.tick()

    assert page.timeline.computed.now == shown
    assert_same(page, Page())


def test_going_back_from_a_recording_uses_its_snapshots():
    page = playing()
    shown, recorded = page.sandbox.now, page.timeline.player.stretch.snapshots

    travel_requests.carry_out(page.worker, page.sandbox, Go(shown - seconds(1)))
    assert page.sandbox.branch.snapshots.best(shown) is recorded.best(shown) is not None
    while page.timeline.seek is not None:
        page.tick()

    assert page.timeline.end == shown
    page.sandbox.task.last = None  # in the past, the verdict would stay as it was
    assert_same(page, Page())


def test_budget_of_a_question_does_not_change_the_history():
    page = playing()

    with cost.budget(0):
        assert page.sandbox.cluster.now == page.sandbox.now
    page.arrive()

    assert_same(page, Page())


@pytest.mark.parametrize(
    "view", [ShowScene("etcd"), ComponentView("messages", "components/worker-1/kubelet")]
)
def test_view_that_is_not_recorded_gets_a_running_cluster(view):
    page = playing(seconds(5))
    later = page.sandbox.now + seconds(5)

    page.open(view)
    page.run_until(lambda: page.sandbox.now > later)

    assert page.timeline.player is None


def test_periodic_work_does_not_compute_the_cluster():
    page = playing(seconds(5))
    sandbox, saver = page.sandbox, Saver(page.worker)

    saver.opened(sandbox)
    saver.due_checkpoints()
    memory.check(sandbox)
    memory.estimate_sandbox_bytes(sandbox)

    assert (
        take_position(sandbox).position
        == summarize_sandbox(sandbox)["at"]
        == sandbox.now
        > page.timeline.computed.now
    )


def test_clock_stops_at_each_turning_point():
    page, plain = Page(named=()), Page(named=())
    stops = []

    for _ in range(4):
        page.approach(0)
        page.arrive()
        stops.append(page.sandbox.now)
        assert_same(page, plain)

    points = build_projection(plain.sandbox)["tables"]["turning_points"].values()
    assert stops == sorted({row["at"] for row in points if row["event"] != "command"})


def test_recording_shows_the_messages_of_a_running_cluster(monkeypatch):
    # A frame has a dozen messages at most, so no long slice may merge two frames.
    monkeypatch.setattr("k8sarch.sandbox.engine.core.worker.LONG_SLICE", inf)
    named = (Named(TIME, seconds=30, command="scale"),)
    page, live = Page(named), Page(named)
    live.sandbox.client_api = IdleClient()  # it needs the cluster

    for each in (page, live):
        each.sandbox.output.has_chatter = False
        each.tick()  # from the first frame on, messages are collected
        each.act("kubectl scale deployment web --replicas=4 -n shop")
        each.approach()
        each.run_until(lambda each=each: each.timeline.player or each is live)
        each.arrive()

    assert {"request", "watch"} <= {shape for shape, *_ in page.messages}
    assert sorted(page.messages) == sorted(live.messages)


class IdleClient:
    def take(self, fact) -> None:
        pass


def test_class_with_one_history_computes_it_once():
    first = Page()
    second = Page(worker=first.worker)
    for page in (first, second):
        page.sandbox.playback.run_to_next(page.sandbox.now, 4)
        page.worker.stretches.look_ahead(page.sandbox, inf)

    assert first.sandbox.playback.approach.look_ahead is second.sandbox.playback.approach.look_ahead
    plain = Page()
    for page in (first, second):
        page.arrive()
        assert_same(page, plain)


@pytest.fixture
def start_server(settings, tmp_path):
    """Return a function that returns a worker with an empty memory, and the files of those before it."""
    settings.DATA_DIR = tmp_path
    caches = []

    def start():
        for earlier in caches:
            earlier.writer.shutdown()
        caches.append(Cache(Folder("cache", ".entry")))
        return new_worker(caches[-1])

    return start


def is_cached(page: Page) -> bool:
    """Ask for the next turning point. Returns whether it is known without a look-ahead."""
    travel_requests.carry_out(page.worker, page.sandbox, Approach(4))
    page.worker.stretches.look_ahead(page.sandbox, inf)
    return page.sandbox.playback.approach.stretch is not None


@pytest.mark.parametrize("restarts", [False, True], ids=["from memory", "after a restart"])
def test_shared_and_private_runs_give_the_same_digest_scenes_and_verdicts(start_server, restarts):
    named = (Named("node_unknown"), *LATER)
    first = Page(named, worker=start_server(), scenes=SCENES, offered=())
    for _ in named:
        assert not is_cached(first)
        first.arrive()
    worker = start_server() if restarts else first.worker

    follower, plain = Page(named, worker=worker, scenes=SCENES, offered=()), Page(named)
    for _ in named:
        assert is_cached(follower)
        follower.arrive()
        assert_same(follower, plain)

    leaver = Page(named, worker=worker, scenes=SCENES, offered=())
    assert is_cached(leaver)
    leaver.run_until(lambda: leaver.sandbox.now - leaver.timeline.computed.now > seconds(35))
    plain = Page(named)
    plain.run_plainly(leaver.sandbox.now)
    for page in (leaver, plain):
        page.act("kubectl scale deployment web --replicas=5 -n shop")
    leaver.arrive()
    assert_same(leaver, plain)


@pytest.mark.parametrize(
    ("offered", "is_shared"),
    [(("kubectl get pods -n shop",), True), ((), False), (None, False)],
    ids=["offered command", "own command", "no lesson"],
)
def test_history_is_cached_only_if_the_lesson_offers_its_commands(start_server, offered, is_shared):
    worker, named, results = start_server(), (Named(TIME, seconds=1),), []
    for _ in range(2):
        page = Page(named, worker=worker, offered=offered)
        page.act("kubectl get pods -n shop")
        results.append(is_cached(page))
        page.arrive()

    assert results == [False, is_shared]


def test_failure_in_a_shared_look_ahead_does_not_reach_the_other_sandbox():
    first = Page()
    second = Page(worker=first.worker)
    for page in (first, second):
        page.sandbox.playback.run_to_next(page.sandbox.now, 4)
        page.worker.stretches.look_ahead(page.sandbox, 0.0)
    recorder = first.sandbox.playback.approach.look_ahead.recorder
    recorder._branch.tape = recorder._branch.tape.with_line(first.sandbox.now + 1, "heal nothing")
    first.worker.run_guarded(first.sandbox, first.worker.stretches.look_ahead, first.sandbox, inf)
    second.arrive()

    assert first.sandbox.stopped
    assert_same(second, Page())


def test_cluster_that_differs_from_its_recording_stops():
    page = playing(seconds(10))
    page.timeline.computed.world.machine("worker-1").power_off()

    with pytest.raises(RequestError):
        page.worker.answer(page.sandbox, build_projection, page.sandbox)
    page.worker.run_slice(page.sandbox, inf)

    assert page.sandbox.stopped


def test_page_that_joins_during_a_recording_does_not_change_what_others_have():
    page = playing(seconds(46))
    page.run_until(lambda: page.has_frame)

    assert as_sent(build_projection(page.sandbox))["tables"] == page.tables


def test_clusters_with_different_specs_share_no_look_ahead():
    first = Page()
    second = Page(worker=first.worker, hidden="machines")
    second.sandbox.reveal()
    for page in (first, second):
        page.sandbox.playback.run_to_next(page.sandbox.now, 4)
        page.worker.stretches.look_ahead(page.sandbox, inf)

    assert first.sandbox.playback.approach.look_ahead is not second.sandbox.playback.approach.look_ahead


@pytest.mark.parametrize("limit", ["STRETCH_BYTES_MAX", "STRETCH_REPLAY_COST_MAX", "SNAPSHOT_USUAL_BYTES"])
def test_stretch_beyond_a_limit_is_not_recorded(monkeypatch, limit):
    monkeypatch.setattr(look_ahead, limit, 0)
    named = (Named("node_unknown"),)
    page = Page(named)

    page.approach(0)
    assert not page.sandbox.playback.approach.stretch.changes
    page.arrive()

    assert_same(page, Page(named))


def test_search_ends_early_if_the_task_is_done_without_a_turning_point():
    page, named = Page(), (Named("alarm_raised"),)
    page.worker.watch_task(page.sandbox, TaskSpec(PARTS[:1], turning_points=named))
    begun = page.sandbox.now

    travel_requests.carry_out(page.worker, page.sandbox, Approach(0))
    page.worker.stretches.look_ahead(page.sandbox, inf)
    recorder = page.sandbox.playback.approach.look_ahead.recorder
    page.arrive()

    assert recorder.clear_until < begun + seconds(61)
    assert judge_task(page.sandbox)["parts"][0]["at"] == page.sandbox.now


def test_turning_point_is_found_later_than_the_lesson_expects():
    page = Page()
    parts = (Part("pods_replaced_elsewhere", {"machine": "worker-2"}),)
    page.worker.watch_task(page.sandbox, TaskSpec(parts, turning_points=(Named("pod_evicted"),)))

    page.approach(0)

    assert page.sandbox.playback.approach.to > page.sandbox.now + seconds(300)


async def hosted_page() -> Page:
    """Return a page of a saved sandbox. The clocks of the host do not run."""
    record = await sandbox_of("a", SMALL)
    await host.execute(record.id, parse_command(CUT))
    return Page(worker=host.worker, sandbox=await host.open(record.id))


@pytest.mark.django_db(transaction=True)
async def test_command_in_the_middle_of_a_recording_is_saved_with_its_instant():
    page = await hosted_page()
    page.approach()
    page.run_until(lambda: page.sandbox.now - page.timeline.computed.now > seconds(30))
    sandbox, shown = page.sandbox, page.sandbox.now

    await host.execute(sandbox.id, parse_command("heal power_off machine=worker-2"))
    await host.settle(sandbox)

    saved = await sync_to_async(store.load_tape)(sandbox.id, sandbox.attempt, sandbox.branch.letter)
    assert saved.lines[-1][0] == shown
    assert host.worker.open(UUID(int=1), saved, shown).cluster.digest == sandbox.cluster.digest


@pytest.mark.django_db(transaction=True)
async def test_visitors_of_the_home_page_cut_the_power_at_the_same_instant():
    tapes = []
    for owner, instant in (("a", seconds(38)), ("b", seconds(63))):
        sandbox = await host.open((await sandbox_of(owner, SMALL)).id)
        sandbox.offered = ()
        host.worker.run_until(sandbox, instant)
        await host.execute(sandbox.id, parse_command(CUT), approach=4)
        tapes.append(sandbox.tape.lines)

    assert tapes == [((seconds(65), CUT),)] * 2
