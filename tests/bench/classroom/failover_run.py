"""`manage.py bench failover`: classes work through Caddy while three servers, PostgreSQL and Valkey fail.

Each failure comes when all learners are back from the last one, and a server fails only while all three work.
With `overlap`, a server can fail while another is down, and restarts at once. At the end, everything that
the learners saw is checked against the tapes in the database.
"""

import asyncio
import random
import shutil
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Coroutine
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from itertools import cycle
from pathlib import Path
from typing import Any

from courses.rehearsal.htmx_sockets import HtmxSocket
from courses.rehearsal.stage import Stage
from k8sarch.cli.programs import find_postgresql
from tests.bench.classroom.figures import Row, load, percentile
from tests.bench.classroom.instructor import LESSON, LESSON_NUMBER, Failures, Instructor
from tests.bench.classroom.server import cpu_of
from tests.bench.classroom.witness import Witness
from tests.support.shared_site import SharedSite, SiteServer

SERVERS, CLASS_SIZE = 3, 30
LINE = "/ws/class/"
# All times are real seconds.
FROZEN, LEAVES_WITHIN, SERVICE_DOWN = 30.0, 2, 2.0
# The delay before a server restarts. It is the kubelet's first back-off for a crashing container.
BACK_OFF = 10.0
SETTLE = 3.0  # between two failures, after everybody is back
SETTLES_WITHIN = 180.0  # otherwise the run ends
CLICK_EACH = 15.0
# as a page does it: static/js/shared/heartbeat.js and socket.js
SILENCE_MAX, FIRST_WAIT, LONGEST_WAIT = 8.0, 0.5, 10.0
SERVER_FAILURES = ("kill", "freeze", "terminate")
FAILURES = (*SERVER_FAILURES, "restart PostgreSQL", "kill", "terminate", "restart Valkey", "kill")  # in turn
PROBE_PERIOD = 0.5


async def until_silent(socket: Stage | HtmxSocket, task: asyncio.Task | None) -> None:
    """Wait until the task is done, or the socket has been silent for SILENCE_MAX seconds."""
    while task and not task.done() and (left := socket.received_at + SILENCE_MAX - time.monotonic()) > 0:
        await asyncio.wait([task], timeout=left)


class FailoverRun:
    """`failures` is the number of server failures, without service restarts. `gaps` has, for each kind of
    failure, how long each page was disconnected."""

    def __init__(self, learners: int, failures: int, overlap: bool, report: Callable[[str], None]) -> None:
        self.overlap = overlap
        self.count, self.failures, self.report = learners, failures, report
        self.rng = random.Random(15)
        self.learners: list[Witness] = []
        self.instructors: list[Instructor] = []
        self.class_ids: list[int] = []
        self.away: set[Witness] = set()
        self.gaps: dict[str, list[float]] = {kind: [] for kind in ("none", *FAILURES)}
        self.side_gaps: list[float] = []  # how long each console or class bar was disconnected
        self.latest = "none", 0.0  # the kind of the last failure, and when it began
        self.unrest_at = 0.0  # when a server or a learner was last missing
        self.frozen: SiteServer | None = None
        self.ready: dict[SiteServer, bool] = {}
        self.tasks: list[asyncio.Task] = []

    def run(self) -> None:
        with tempfile.TemporaryDirectory() as folder, SharedSite(Path(folder), SERVERS, fsync=True) as site:
            self.site = site
            for server in site.servers:
                server.environment["K8SARCH_LEAVES_WITHIN"] = str(LEAVES_WITHIN)
            asyncio.run(self.measure())
            for server in site.servers:
                server.stop()
            self.audit()

    def begin(self, work: Coroutine) -> None:
        self.tasks.append(asyncio.create_task(work))

    async def measure(self) -> None:
        await self.site.revive()
        self.report(f"load of this machine before: {load()}")
        try:
            self.begin(self.site.keep_running(0.0 if self.overlap else BACK_OFF))
            for server in self.site.servers:
                self.begin(self.probe(server))
            await self.open_classes()
            await self.report_cores()
            done: Counter[str] = Counter()
            kinds = cycle(FAILURES)
            while sum(done[kind] for kind in SERVER_FAILURES) < self.failures:
                kind = next(kinds)
                if kind != "freeze" or self.frozen is None:
                    await self.fail(kind, done.total() + 1)
                    done[kind] += 1
        finally:
            for task in self.tasks:
                task.cancel()
            await asyncio.gather(*self.tasks, return_exceptions=True)
            for person in (*self.instructors, *self.learners):
                await person.browser.close()
        self.report(f"load of this machine after: {load()}")
        for kind, gaps in self.gaps.items():
            if gaps or done[kind]:
                self.report(f"-- {kind}: {done[kind]} times, {len(gaps)} lost sockets")
                self.report(str(Row("from the failure to the next picture, p50", percentile(gaps, 0.5), "s")))
                self.report(str(Row("the longest", max(gaps, default=0), "s")))
        waits = [wait for learner in self.learners for wait in learner.waits]
        self.report("-- over the whole run")
        for name, spans in (
            ("a command to its frame", waits),
            ("a closed console or class bar is back", self.side_gaps),
        ):
            for label, share in (("p50", 0.5), ("p99", 0.99), ("the longest", 1.0)):
                self.report(str(Row(f"{name}, {label}", percentile(spans, share), "s")))

    # People

    async def open_classes(self) -> None:
        """The classes fill at the same time, each with one learner after the other."""
        classes = []
        for first in range(0, self.count, CLASS_SIZE):
            instructor, demo = Instructor(self.site.address), self.site.demo
            self.instructors.append(instructor)
            await instructor.sign_in(demo["instructor"], demo["password"])
            class_id, code = await instructor.new_class(f"Class {first // CLASS_SIZE + 1}")
            self.class_ids.append(class_id)
            await instructor.choose(class_id, LESSON_NUMBER)
            self.begin(self.watch(instructor.browser, f"/ws/classes/{class_id}/"))
            classes.append((code, range(first, min(first + CLASS_SIZE, self.count))))
        await asyncio.gather(*(self.fill_class(*each) for each in classes))

    async def report_cores(self) -> None:
        """Report what the site computes while nothing fails. The rest of the cores is left for takeovers."""
        await asyncio.sleep(SETTLE)
        pids = [server.process.pid for server in self.site.servers]
        before = sum(map(cpu_of, pids))
        await asyncio.sleep(CLICK_EACH)
        share = (sum(map(cpu_of, pids)) - before) / CLICK_EACH
        self.report(f"-- {len(self.learners)} learners are at work; the servers use {share:.0%} of a core")

    async def fill_class(self, code: str, numbers: range) -> None:
        for number in numbers:
            learner = Witness(self.site.address, f"Learner {number + 1}", seed=number)
            await learner.join(code)
            await learner.browser.get(LESSON)
            await learner.connect()
            await learner.predict(is_right=learner.rng.random() < 0.5)
            await learner.act("fault power_off machine=worker-2")
            await learner.stage.send({"do": "play"})
            self.learners.append(learner)
            self.begin(self.stay_connected(learner))
            self.begin(self.act(learner))
            self.begin(self.watch(learner.browser, LINE))

    async def watch(self, browser: Any, path: str) -> None:
        """Keep a console or a class bar open."""
        lost_at = None
        while True:
            socket = HtmxSocket()
            with suppress(*Failures):
                await asyncio.wait_for(socket.open(browser, f"{path}?beat=1"), SILENCE_MAX)
                await until_silent(socket, socket.reading)
                assert socket.websocket is not None, "it is open"
                socket.websocket.transport.abort()
            updates = socket.received if path == LINE else socket.received[1:]  # a console first gets a name
            if updates:
                if lost_at is not None:
                    self.side_gaps.append(updates[0][0] - lost_at)
                lost_at = max(socket.received_at, self.latest[1])
            await asyncio.sleep(self.rng.uniform(1, 2))

    async def act(self, learner: Witness) -> None:
        while True:
            await asyncio.sleep(CLICK_EACH * learner.rng.uniform(0.1, 1.9))
            if learner not in self.away:
                with suppress(*Failures):
                    await learner.send_click()

    async def stay_connected(self, learner: Witness) -> None:
        while True:
            stage = learner.stage
            await until_silent(stage, stage.reading)
            self.away.add(learner)
            (kind, failed_at), wait = self.latest, FIRST_WAIT
            while True:
                await learner.disconnect()
                await asyncio.sleep(wait * learner.rng.uniform(0.8, 1.2))
                if await self.connects(learner):
                    break
                wait = min(2 * wait, LONGEST_WAIT)
            self.gaps[kind].append(time.monotonic() - max(stage.received_at, failed_at))
            self.away.discard(learner)

    @staticmethod
    async def connects(learner: Witness) -> bool:
        """Try once. Heartbeats keep a page waiting for its projection."""
        connecting = asyncio.create_task(learner.connect())
        await asyncio.sleep(0)
        await until_silent(learner.stage, connecting)
        connecting.cancel()
        return await asyncio.gather(connecting, return_exceptions=True) == [None]

    # Failures

    async def probe(self, server: SiteServer) -> None:
        while True:
            self.ready[server] = await asyncio.to_thread(server.is_ready)
            await asyncio.sleep(PROBE_PERIOD)

    def working(self) -> list[SiteServer]:
        return [
            server for server in self.site.servers if self.ready.get(server) and server is not self.frozen
        ]

    async def until_settled(self, servers: int) -> None:
        """Wait until this many servers work and all learners have been connected for SETTLE seconds. This
        includes the time in which classes move to a restarted server. Raises RuntimeError if that takes
        longer than SETTLES_WITHIN."""
        ends = time.monotonic() + SETTLES_WITHIN
        while len(self.working()) < servers or self.away or time.monotonic() - self.unrest_at < SETTLE:
            if len(self.working()) < servers or self.away:
                self.unrest_at = time.monotonic()
            if time.monotonic() > ends:
                raise RuntimeError(
                    f"The site does not settle: {len(self.working())} servers work, and {len(self.away)} "
                    f"learners are away. The database and the logs are in {self.keep_evidence()}."
                )
            await asyncio.sleep(0.2)

    async def fail(self, kind: str, number: int) -> None:
        """Let something fail, and wait until everybody is back."""
        may_be_down = self.overlap or (self.frozen is not None and kind.startswith("restart"))
        await self.until_settled(SERVERS - may_be_down)
        site, server = self.site, self.choose_victim()
        begun, known = time.monotonic(), len(self.gaps[kind])
        self.latest = kind, begun
        if kind == "freeze":
            self.begin(self.freeze(server))
            await asyncio.sleep(SILENCE_MAX)
        elif kind in ("kill", "terminate"):
            process = server.process
            process.kill() if kind == "kill" else process.terminate()
            await asyncio.to_thread(process.wait)
        else:
            service = site.valkey if kind == "restart Valkey" else site.postgresql
            await asyncio.to_thread(service.stop)
            await asyncio.sleep(SERVICE_DOWN)
            await asyncio.to_thread(service.start)
        self.unrest_at = time.monotonic()
        await self.until_settled(0)
        gaps, what = self.gaps[kind][known:], kind if " " in kind else f"{kind} {server.name}"
        self.report(
            f"{number:>4}. {what}: {len(gaps)} learners connected again within {max(gaps, default=0):.1f} s"
        )

    def choose_victim(self) -> SiteServer:
        """Return a working server, and if possible one that owns a class."""
        owners = {self.site.owner_of(f"class/{class_id}") for class_id in self.class_ids}
        return self.rng.choice([server for server in self.working() if server in owners] or self.working())

    async def freeze(self, server: SiteServer) -> None:
        self.frozen = server
        server.freeze()
        await asyncio.sleep(FROZEN)
        server.thaw()
        await asyncio.sleep(SETTLE)  # give it time to notice its lost lease and exit
        self.frozen = None

    # Afterwards

    def audit(self) -> None:
        database, learners = self.site.postgresql, self.learners
        lost = sum(len(each.lost(database)) for each in learners)
        wrong: list[object] = [(each.sandbox, found) for each in learners for found in each.taken_back]
        with ProcessPoolExecutor() as pool:
            for learner, replay in [(each, pool.submit(each.replay(database))) for each in learners]:
                wrong += [(learner.sandbox, found) for found in replay.result()]
        ((predictions,),) = database.rows("select count(*) from courses_prediction")
        ((forks,),) = database.rows("select count(*) from sandbox_branchrecord where parent_id is not null")
        self.report("-- what the learners saw, against the tapes")
        for row in (
            Row("commands that were sent", sum(each.clicks for each in learners), ""),
            Row("acknowledged", sum(len(each.acknowledged) for each in learners), ""),
            Row("acknowledged and lost", lost, ""),
            Row("whole pictures that were checked", sum(len(each.seen) for each in learners), ""),
            Row("shown wrongly", len(wrong), ""),
            Row("branches that no learner asked for", forks, ""),
            Row("predictions that are saved", predictions, f"of {len(learners)}"),
        ):
            self.report(str(row))
        for found in wrong[:10]:
            self.report(f"wrong: {found}")
        for error, count in self.site.errors().most_common(10):
            self.report(f"{count} x a server logged: {error}")
        if lost or wrong or forks:
            self.report(f"The database and the logs are in {self.keep_evidence()}.")

    def keep_evidence(self) -> Path:
        """Copy the logs and dump the database, without its checkpoints, into a new folder."""
        folder = Path(tempfile.mkdtemp(prefix="k8sarch-failover-"))
        for log in self.site.folder.glob("*.log"):
            shutil.copy(log, folder)
        options = ["--exclude-table-data=sandbox_checkpointrecord", f"--file={folder / 'database.sql'}"]
        subprocess.run([find_postgresql("pg_dump"), *options, self.site.postgresql.url], check=True)
        return folder
