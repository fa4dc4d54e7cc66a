"""Pages send all their requests in any order, while connections are lost and the server is killed.

Whatever the order, each request is answered, no cluster stops, each page shows what a new page would show,
and that is a fresh replay of the saved tape. The real consumers run in virtual time, so that a sequence
also decides where the ticks end, and a failure can be repeated.

To search for longer, with new sequences: `manage.py test tests/sandbox/engine/test_request_sequences.py
--seeds 1000 --hypothesis-seed 77`.
"""

import asyncio
import gc
import logging
from collections.abc import Callable
from contextlib import suppress
from itertools import count
from logging.handlers import BufferingHandler
from typing import Any
from uuid import UUID

import hypothesis
import orjson
import pytest
from asgiref.sync import async_to_sync
from cachetools import LRUCache, cached
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule, run_state_machine_as_test

from courses import catalogue
from courses.learning import activity
from k8sarch.cluster import Cluster, Tape, parse_command
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.actions import class_faults
from k8sarch.sandbox.engine.host.host import Host, host
from k8sarch.sandbox.engine.jobs.trial import templates
from k8sarch.sandbox.projection.conditions import CONDITIONS
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.protocol.messages import ClockState, encode
from k8sarch.sandbox.protocol.requests import REQUEST_TYPES, RequestError
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.cache import cache
from tests.support import sampling
from tests.support.page_model import Content, PageModel, Tables
from tests.support.sandboxes import SECOND, cookie_of, sandbox_of
from tests.support.teardown import empty_tables
from tests.support.virtual_time import VirtualLoop
from tests.support.workers import SMALL, replay

SEQUENCES = 25  # in CI
ANSWER_TIMEOUT = 60  # virtual seconds
QUIET_SECONDS = 6  # after so long, even a hidden tab has its last frame
LESSONS = {"lesson": "6.1", "role": "3.1", "incident": "8.1"}
# The cluster does not record these. They depend on what a sandbox has watched, and on its lesson.
OBSERVED_TABLES = ("timers", "turning_points")
LINES = (
    "kubectl get pods -n shop",
    "kubectl cordon worker-1",
    "kubectl scale deployment web --replicas=4 -n shop",
    "kubectl delete pod -l app=web -n shop",
    "kubectl frobnicate",
    "sleep 20",
)
MANIFEST = "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes}}"
finished_sequences = count()
start_times = count(10**8, 10**4)  # each sequence begins hours after the last, when all rates have room again

# Requests. Each function returns the strategy for what a page could send, given what it shows.

Requests = st.SearchStrategy[Content]


def build(do: str, **fields: st.SearchStrategy[Any]) -> Requests:
    return st.fixed_dictionaries({"do": st.just(do), **fields})


def choose(*values: Any) -> st.SearchStrategy[Any]:
    return st.sampled_from(values)


def choose_key(page: PageModel, table: str) -> st.SearchStrategy[str]:
    return choose(*sorted(page.projection["tables"].get(table, ())), "missing")


def choose_instant(page: PageModel) -> st.SearchStrategy[int]:
    """Return instants near the shown one, the end or a turning point."""
    shown = page.projection
    points = sorted({row["at"] for row in shown["tables"]["turning_points"].values()})
    marks = choose(shown["at"], max(shown["at"], shown["end"]), *points)
    distances = choose(0, -SECOND, -1, 1, -10 * SECOND, 10 * SECOND, 0, -SECOND, -100 * SECOND)
    return st.builds(lambda mark, distance: max(0, mark + distance), marks, distances)


def choose_branch(page: PageModel) -> st.SearchStrategy[str]:
    return choose(*(branch["letter"] for branch in page.branches), "Z")


def choose_subject(page: PageModel) -> st.SearchStrategy[str]:
    return choose_key(page, "nodes").map("nodes/{}".format) | choose_key(page, "pods").map("pods/{}".format)


def build_faults(page: PageModel, do: str) -> Requests:
    processes = choose("kubelet", "etcd", "api-server", "scheduler", "kubectl")
    settings = {
        "machine": choose_key(page, "machines"),
        "process": processes,
        "controller": choose("replicaset"),
    }
    return choose(*page.projection["faults"]).flatmap(
        lambda fault: build(
            do, fault=st.just(fault["name"]), **{key: settings[key] for key in fault["needs"]}
        )
    )


def with_approach(commands: Requests) -> Requests:
    return st.builds(lambda command, seconds: {**command, "approach": seconds}, commands, choose(None, 0, 2))


REQUESTS: dict[str, dict[str, Callable[[PageModel], Requests]]] = {
    "clock": {
        "play": lambda page: build("play"),
        "pause": lambda page: build("pause"),
        "pace": lambda page: build("pace", speed=choose(1, 10, 60, 1000)),
        "approach": lambda page: build("approach", seconds=choose(0, 2), slower=st.booleans()),
        "run_until": lambda page: (
            build("run_until", what=choose("instant"), at=choose_instant(page))
            | build("run_until", what=choose("timer", *CONDITIONS), of=choose_key(page, "timers"))
        ),
    },
    "travel": {
        "go": lambda page: build("go", at=choose_instant(page)),
        "live": lambda page: build("live"),
        "step": lambda page: build("step", what=choose("cause", "event"), back=st.booleans()),
    },
    "branches": {
        "undo": lambda page: build("undo", at=choose_instant(page)),
        "branch": lambda page: build("branch", branch=choose_branch(page)),
        "compare": lambda page: build("compare", **{"with": choose_branch(page) | st.none()}),
        "drop_branch": lambda page: build("drop_branch", branch=choose_branch(page)),
        "start_over": lambda page: build("start_over"),
    },
    "faults": {
        "inject": lambda page: with_approach(build_faults(page, "inject")),
        "heal": lambda page: with_approach(build_faults(page, "heal")),
    },
    "lines": {
        "kubectl": lambda page: with_approach(build("kubectl", line=choose(*LINES))),
        "apply": lambda page: with_approach(build("apply", manifest=choose(MANIFEST, "{"))),
        "interrupt": lambda page: build("interrupt", line=choose(*LINES)),
    },
    "other commands": {
        "add_worker": lambda page: build("add_worker", zone=choose("a", "z")),
        "remove_worker": lambda page: build("remove_worker", machine=choose_key(page, "machines")),
        "send_visitors": lambda page: build("send_visitors", service=choose_key(page, "services")),
        "move": lambda page: build("move", line=choose("start 1", "bind worker-1", "bind worker-2")),
        "say": lambda page: build("say", line=choose("The power is out")),
    },
    "questions": {
        "why": lambda page: build("why", of=choose_subject(page)),
        "caused": lambda page: build("caused", of=choose(f"change/{page.projection['number']}", "change/1")),
        "read": lambda page: build("read", what=choose("document", "revisions"), of=choose_subject(page)),
        "complete": lambda page: build("complete", line=choose("kubectl get ")),
        "fields": lambda page: build("fields", text=choose("kind: Pod\n")),
        "check": lambda page: build("check", text=choose(MANIFEST)),
        "moment": lambda page: build("moment"),
        "predict": lambda page: build("predict", number=choose(300)),
        "looked": lambda page: build("looked", of=choose("nodes/worker-1")),
    },
    "views": {
        "scene": lambda page: build("scene", name=choose(*SCENES)),
        "component_view": lambda page: build(
            "component_view", level=choose("messages", "map"), of=choose("components/cp-1/etcd")
        ),
        "attend": lambda page: build("attend", level=choose("map", "closer", "crowd", "hidden")),
    },
}

# The machine

page_numbers = choose(0, 1, 0, 1, 2)  # two pages of one learner, and one of another learner
pauses = choose(0, 0.004, 0.03, 0.06, 0.25, 1.5)  # virtual seconds


def draw_request(data: st.DataObject, page: PageModel, group: str) -> Content:
    requests = choose(*REQUESTS[group]).flatmap(lambda do: REQUESTS[group][do](page))
    return data.draw(requests, label="request")


def create_rule(group: str) -> Callable[..., None]:
    """Return the rule in which a page sends some requests of a group, each followed by a pause."""

    def send(self: "Site", number: int, data: st.DataObject) -> None:
        page = self.pages[number]
        for _ in range(data.draw(choose(1, 2, 3), label="requests")):
            page.request(draw_request(data, page, group))
            self.wait(data.draw(pauses, label="pause"))

    send.__name__ = f"send_{group.replace(' ', '_')}"
    return rule(number=page_numbers, data=st.data())(send)


class Site(RuleBasedStateMachine):
    """One server, and the pages of two learners. Outside their own sandboxes, these share their histories."""

    def __init__(self) -> None:
        super().__init__()
        self.pages: list[PageModel] = []
        self.is_sound = False  # the last step has passed its checks
        self.errors = BufferingHandler(capacity=10**6)
        self.errors.setLevel(logging.ERROR)
        logging.getLogger().addHandler(self.errors)
        empty_tables()
        cache.writer.submit(int).result()
        cache.folder.remove_surplus(0, 1)
        self.start_server(next(start_times))

    def start_server(self, now: float) -> None:
        async def create_host() -> Host:
            return Host()

        self.loop = VirtualLoop(now)
        self.class_faults: list[asyncio.Task[None]] = []
        cache.memory.clear()
        host._wrapped = self.loop.run(create_host())
        host.worker.templates = templates

    def kill_server(self) -> None:
        for page in self.pages:
            page.disconnect()
        self.loop.kill()
        activity.QUEUE.pending.clear()
        for sandbox in host.worker.sandboxes.values():
            for cluster in sandbox.timeline.clusters():
                cluster.dispose()
        host.worker.sandboxes.clear()
        cache.writer.submit(int).result()

    def wait(self, seconds: float) -> None:
        """Let virtual time pass. Pages that have lost their socket connect again."""

        async def connect_and_sleep() -> None:
            for page in self.pages:
                if not page.is_connected:
                    page.connect()
            await asyncio.sleep(seconds)

        self.is_sound = False
        self.loop.run(connect_and_sleep())

    def wait_until(self, condition: Callable[[], object], seconds: float = ANSWER_TIMEOUT) -> bool:
        """Let virtual time pass until the condition holds. Return False if it does not within `seconds`."""
        deadline = self.loop.now + seconds
        while not condition() and self.loop.now < deadline:
            self.wait(0.05)
        return bool(condition())

    @initialize(kind=choose("sandbox", "home", *LESSONS))
    def open_pages(self, kind: str) -> None:
        for owner, page_count in (("first", 2), ("second", 1)):
            path, cookie = create_path(kind, owner), async_to_sync(cookie_of)(owner)
            self.pages += [PageModel(path, cookie) for _ in range(page_count)]
        assert self.wait_until(lambda: all(page.is_ready for page in self.pages))

    send_clock = create_rule("clock")
    send_travel = create_rule("travel")
    send_branches = create_rule("branches")
    send_faults = create_rule("faults")
    send_lines = create_rule("lines")
    send_other_commands = create_rule("other commands")
    send_questions = create_rule("questions")
    send_views = create_rule("views")

    @rule(number=page_numbers, seconds=choose(0, 2), pause=pauses)
    def press_main_button(self, number: int, seconds: int, pause: float) -> None:
        """Follow the lesson or the home page, as everybody does."""
        page = self.pages[number]
        command = (page.projection["verdict"] or {}).get("next")
        if page.path == "/ws/home/" and not page.projection["tables"]["turning_points"]:
            command = {"line": "fault power_off machine=worker-2", "at": 0}
        if command and command["at"] <= page.projection["at"]:
            page.request({**create_request(command["line"]), "approach": seconds})
        else:
            page.request({"do": "approach", "seconds": seconds})
        self.wait(pause)

    @rule(number=page_numbers, data=st.data(), pause=pauses)
    def act_in_the_past(self, number: int, data: st.DataObject, pause: float) -> None:
        page = self.pages[number]
        page.request({"do": "go", "at": data.draw(choose_instant(page), label="at")})
        page.request(draw_request(data, page, data.draw(choose("faults", "lines"), label="group")))
        self.wait(pause)

    @rule(number=page_numbers, data=st.data())
    def send_fault_to_many_machines(self, number: int, data: st.DataObject) -> None:
        page = self.pages[number]
        request = draw_request(data, page, "faults")
        for machine in page.projection["tables"]["machines"]:
            if "machine" in request and data.draw(st.booleans(), label=machine):
                page.request({**request, "machine": machine})
        self.wait(data.draw(pauses, label="pause"))

    @rule(number=page_numbers, data=st.data())
    def drag_playhead(self, number: int, data: st.DataObject) -> None:
        page = self.pages[number]
        for at in data.draw(st.lists(choose_instant(page), min_size=2, max_size=5), label="instants"):
            page.request({"do": "go", "at": at})
            self.wait(data.draw(choose(0, 0.03, 0.1), label="pause"))

    @rule(number=page_numbers, pause=pauses)
    def break_all_clusters(self, number: int, pause: float) -> None:
        """An instructor's fault comes while the page makes its next requests."""
        self.class_faults.append(self.loop.create_task(apply_class_fault(self.pages[number])))
        self.wait(pause)

    @rule(number=page_numbers)
    def wait_for_turning_point(self, number: int) -> None:
        self.wait_until(lambda: not self.pages[number].projection["approaching"], seconds=8)

    @rule(reading_seconds=choose(0.0001, 0.0004, 0.0017), thread_seconds=choose(0.001, 0.02, 0.13))
    def change_load(self, reading_seconds: float, thread_seconds: float) -> None:
        """Make the processor and the database faster or slower, so that ticks and saves end elsewhere."""
        self.loop.reading_seconds, self.loop.thread_seconds = reading_seconds, thread_seconds

    @rule(number=page_numbers, pause=pauses)
    def stall_network(self, number: int, pause: float) -> None:
        self.pages[number].stall()
        self.wait(pause)

    @rule(number=page_numbers, pause=pauses)
    def reconnect(self, number: int, pause: float) -> None:
        self.pages[number].disconnect()
        self.wait(pause)

    @rule(number=page_numbers, data=st.data())
    def reload_during_request(self, number: int, data: st.DataObject) -> None:
        """A page joins just when the other page of its learner has asked for something."""
        old_page, other_page = self.pages[number], self.pages[1 if number == 0 else 0]
        other_page.request(draw_request(data, other_page, data.draw(choose(*REQUESTS), label="group")))
        old_page.disconnect()
        page = self.pages[number] = PageModel(old_page.path, old_page.cookie)
        assert self.wait_until(lambda: page.is_ready), "a new page gets no projection"

    @rule(pause=pauses)
    def restart_server(self, pause: float) -> None:
        self.kill_server()
        self.start_server(self.loop.now + 1)
        self.wait(pause)

    @rule(number=page_numbers, data=st.data())
    def go_and_arrive(self, number: int, data: st.DataObject) -> None:
        self.come_to_rest()
        page = self.pages[number]
        self.check_go(page, data.draw(choose_instant(page), label="at"))

    @rule()
    def compare_pages(self) -> None:
        self.come_to_rest()
        for page in self.pages[1:]:
            new_page = self.open_new_page(page)
            check_replay(new_page)
            for old_page in self.pages:
                if old_page.cookie == page.cookie:
                    check_page(old_page, new_page)

    @invariant()
    def check_health(self) -> None:
        assert not self.errors.buffer, logging.Formatter().format(self.errors.buffer[0])
        for task in self.class_faults:
            if task.done():
                task.result()
        for page in self.pages:
            assert not page.defects, page.defects[0]
            assert not page.projection["stopped"], "a cluster has stopped"
            assert not page.projection["undone"], "a command has failed"
        self.is_sound = True

    def wait_for_answers(self, *, with_lines: bool) -> None:
        def list_waits() -> list[object]:
            waits: list[object] = [task for task in self.class_faults if not task.done()]
            for page in self.pages:
                waits += page.list_waiting(with_lines=with_lines)
                waits += ["the end of a seek"] if page.is_seeking else []
                waits += [] if page.is_ready else ["hello"]
            return waits

        self.wait_until(lambda: self.errors.buffer or not list_waits())
        self.check_health()
        self.is_sound = False
        assert not list_waits(), f"no answer to {list_waits()}"

    def come_to_rest(self) -> None:
        """Stop the clocks, and wait until the pages have everything."""
        self.change_load(reading_seconds=0.0001, thread_seconds=0.001)
        for page, is_lost in zip(self.pages, (True, False, True), strict=True):
            if is_lost and page.delayed is not None:
                page.disconnect()
            page.unstall()
        self.wait_for_answers(with_lines=False)
        for page in self.pages:
            page.request({"do": "attend", "level": "map"})
        self.wait(0.3)
        for page in self.pages:
            if not page.projection["paused"] or page.projection["searching"]:
                page.request({"do": "pause"})
        self.wait_for_answers(with_lines=False)
        self.wait(QUIET_SECONDS)
        assert all(page.projection["paused"] for page in self.pages), "a clock still runs"
        assert not any(page.projection["judging"] for page in self.pages), "a verdict never comes"

    def open_new_page(self, like: PageModel) -> PageModel:
        """Return what a page shows that is opened now, with the same cluster and scene as another."""
        page = PageModel(like.path, like.cookie)
        page.scene_request = like.scene_request
        self.pages.append(page)
        assert self.wait_until(lambda: page.is_ready), "a new page gets no projection"
        self.wait(QUIET_SECONDS)
        self.pages.pop().disconnect()
        return page

    def finish_lines(self) -> None:
        """Let time pass in the present, until the terminals have their output."""
        for page in self.pages:
            if page.waiting:
                page.request({"do": "live"})
                page.request({"do": "pace", "speed": 60})
        self.wait_for_answers(with_lines=True)

    def check_go(self, page: PageModel, at: int) -> None:
        """Check that a `go` in a paused cluster shows its instant, if nothing overtakes it."""
        shown = page.projection
        first = 0 if shown["digest"] else shown["spec"]["warm_up"] * SECOND
        end = shown["end"] if shown["past"] else shown["at"]
        page.request({"do": "go", "at": at})
        self.wait_for_answers(with_lines=False)
        assert page.projection["at"] == min(max(at, first), end), "the page shows another instant"

    def check_still_usable(self, page: PageModel) -> None:
        """Check that the learner can still give a command, let time pass, and go back and forth."""
        page.request({"do": "kubectl", "line": "kubectl cordon worker-2"})
        page.request({"do": "run_until", "what": "instant", "at": page.projection["at"] + SECOND})
        self.wait(1)
        self.come_to_rest()
        now = page.projection["at"]
        self.check_go(page, max(0, now - SECOND // 2))
        self.check_go(page, now)

    def teardown(self) -> None:
        try:
            if self.is_sound and self.pages:
                self.compare_pages()
                self.check_still_usable(self.pages[0])
                self.finish_lines()
        finally:
            logging.getLogger().removeHandler(self.errors)
            self.kill_server()
            if next(finished_sequences) % 20 == 19:  # the server freezes its objects, and so its garbage
                gc.unfreeze()
                gc.collect()


async def apply_class_fault(page: PageModel) -> None:
    """Cut off two machines, and check that both commands are on the same branch."""
    sandbox_id = UUID(page.projection["sandbox"])
    lines = ["fault isolate machine=cp-1", "fault isolate machine=registry"]
    with suppress(RequestError), host.running_clocks():
        applied = await class_faults.apply(host, sandbox_id, lines)
        tape = host.worker.sandboxes[sandbox_id].timeline.branches[applied.branch].tape
        assert [line for _at, line in tape.lines[-2:]] == [f"instructor {line}" for line in lines]


def create_path(kind: str, owner: str) -> str:
    """Return the path of the socket for a kind of cluster."""
    if kind == "sandbox":
        return f"/ws/sandboxes/{async_to_sync(sandbox_of)(owner, SMALL).id}/"
    if kind == "home":
        return "/ws/home/"
    return f"/ws{catalogue.current().numbered(LESSONS[kind]).url}"


def create_request(line: str) -> Content:
    """Return the request for a line of a tape."""
    match line.split():
        case ["fault" | "heal" as verb, fault, *settings]:
            do = "inject" if verb == "fault" else "heal"
            return {"do": do, "fault": fault, **dict(setting.split("=") for setting in settings)}
        case ["move", *words]:
            return {"do": "move", "line": " ".join(words)}
    return {"do": "kubectl", "line": line}


# Checks


def check_page(page: PageModel, new_page: PageModel) -> None:
    """Check that a page shows what a new one does."""
    shown, expected = page.projection, new_page.projection
    for key in ("at", "number", "branch", "verdict", *ClockState.__annotations__):
        assert shown[key] == expected[key], f"{key} differs from a new page"
    assert not shown["past"] or shown["end"] == expected["end"], "the end differs from a new page"
    check_rows(shown["tables"], expected["tables"], "a new page")
    assert list_branches(page) == list_branches(new_page), "the branches differ from a new page"
    assert page.compared["branch"] == new_page.compared["branch"], "the comparison differs from a new page"
    check_rows(page.compared.get("tables", {}), new_page.compared.get("tables", {}), "a new comparison")
    if page.scene_request == new_page.scene_request:
        check_rows(page.scene, new_page.scene, "a new scene")


def list_branches(page: PageModel) -> list[tuple[object, ...]]:
    return [(branch["letter"], branch["forked_at"], branch["first"]) for branch in page.branches]


def check_replay(page: PageModel) -> None:
    """Check that a new page shows a fresh replay of the saved tape, also for the compared branch."""
    shown, compared = page.projection, page.compared
    branches = store.load(UUID(shown["sandbox"])).branches
    assert branches.keys() == {branch["letter"] for branch in page.branches}, "other branches are saved"
    at, hides = shown["at"], not shown["digest"]  # an incident shows only what the cluster can know
    digest, tables = replay_to_change(branches[shown["branch"]].tape, at, shown["number"], hides=hides)
    assert hides or shown["digest"] == digest, "the cluster differs from a replay of its tape"
    check_rows(shown["tables"], tables, "a replay", ignored=OBSERVED_TABLES)
    if compared["branch"] is not None:
        _, tables = replay_to_change(branches[compared["branch"]].tape, at, compared["number"], hides=hides)
        check_rows(compared["tables"], tables, "a replay of the comparison", ignored=OBSERVED_TABLES)


@cached(LRUCache(16), key=lambda *arguments, hides: repr((arguments, hides)))
def replay_to_change(tape: Tape, at: int, number: int, *, hides: bool) -> tuple[str, Tables]:
    """Return the digest and the tables after a change of the instant `at`. A clock can be paused before the
    last change of an instant."""
    start = None  # the end of the warm-up
    if min([at - 1, *(instant for instant, _line in tape.lines)]) < tape.spec.arrival:
        cold = Cluster(tape.spec)
        start = cold, create_projection(cold)
    cluster, projection = replay(tape, at - 1, start)
    journal = cluster.world.journal
    lines = [line for instant, line in tape.lines[cluster.command_count :] if instant == at]
    while journal.count < number:
        if not cluster.run(at, events_max=1):
            assert lines, "the cluster has more changes than a replay of its tape"
            cluster.execute(parse_command(lines.pop(0)))
    for change in cluster.take_changes():
        projection.fold(change)
    return cluster.digest, orjson.loads(encode(projection.get_visible(hides).tables))


def check_rows(tables: Tables, expected: Tables, source: str, ignored: tuple[str, ...] = ()) -> None:
    for name in sorted((tables.keys() | expected.keys()) - set(ignored)):
        assert tables.get(name, {}) == expected.get(name, {}), f"the table {name} differs from {source}"


# Tests

BACK, PRESENT = {"do": "go", "at": 35 * SECOND}, {"do": "go", "at": 40 * SECOND}
POWER_OFF = {"do": "inject", "fault": "power_off", "machine": "worker-2"}
SLEEP = {"do": "kubectl", "line": "sleep 20"}
ONCE_FAILED = {  # from a pause at 40 s; the requests of an inner list are sent without waiting
    "back and at once forward": [[BACK, PRESENT], [POWER_OFF], [BACK], [{"do": "live"}]],
    "to the present": [[PRESENT]],
    "a fault on the workstation": [[{**POWER_OFF, "machine": "workstation"}], [SLEEP]],
    "a line on a branch that is left": [[SLEEP], [BACK], [POWER_OFF]],
    "a line before a new attempt": [[SLEEP], [{"do": "start_over"}]],
}


def test_machine_sends_every_request():
    sent_by_every_page = {"hello", "seen"}
    assert {do for group in REQUESTS.values() for do in group} == REQUEST_TYPES.keys() - sent_by_every_page


@pytest.fixture
def site(transactional_db):
    """A site whose first sandbox is paused at 40 s. It is checked at the end of the test."""
    site = Site()
    try:
        site.open_pages(kind="sandbox")
        page = site.pages[0]
        page.request({"do": "run_until", "what": "instant", "at": 40 * SECOND})
        assert site.wait_until(lambda: page.projection["at"] == 40 * SECOND)
        yield site
        site.check_health()
    finally:
        site.teardown()


@pytest.mark.parametrize("name", ONCE_FAILED)
def test_sequence_that_once_failed(site, name):
    for requests in ONCE_FAILED[name]:
        for request in requests:
            site.pages[0].request(request)
        site.wait_for_answers(with_lines=False)


def test_seek_ends_although_all_pages_have_left(site):
    timeline = host.worker.sandboxes[UUID(site.pages[0].projection["sandbox"])].timeline
    site.change_load(reading_seconds=0.0017, thread_seconds=0.001)
    site.pages[0].request({"do": "go", "at": 29 * SECOND})
    assert site.wait_until(lambda: timeline.seek)

    for page in site.pages:
        page.disconnect()
    site.loop.run(asyncio.sleep(ANSWER_TIMEOUT))

    assert timeline.seek is None and timeline.now == 29 * SECOND


def test_undo_finishes_although_its_socket_closes(site):
    page = site.pages[0]
    sandbox_id = UUID(page.projection["sandbox"])
    site.change_load(reading_seconds=0.0001, thread_seconds=1)
    page.request({"do": "undo", "at": 39 * SECOND})
    assert site.wait_until(lambda: "B" in store.load(sandbox_id).branches)

    page.disconnect()  # the new branch is on disk, and the server does not know that yet

    assert site.wait_until(lambda: site.pages[1].projection["branch"] == "B")


def test_output_of_the_past_is_not_printed_again(site):
    page = site.pages[0]
    page.request({"do": "kubectl", "line": "kubectl get pods"})
    site.wait_for_answers(with_lines=True)
    last_print = page.last_print

    for request in (BACK, {"do": "pace", "speed": 300}):
        page.request(request)
        site.wait_for_answers(with_lines=False)
    page.request({"do": "play"})

    assert site.wait_until(lambda: not page.projection["past"])
    site.wait(0.1)
    assert page.last_print == last_print


@pytest.mark.django_db(transaction=True)
def test_requests_in_any_order(request):
    sequences = request.config.getoption("--seeds") or SEQUENCES * (10 if sampling.is_exhaustive else 1)
    settings = hypothesis.settings(max_examples=sequences, stateful_step_count=30, database=None)
    run_state_machine_as_test(Site, settings=settings)
