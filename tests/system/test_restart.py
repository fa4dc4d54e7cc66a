"""The server is killed repeatedly during a recovery, and loses nothing that a page has seen.

The reference is a replay of the tape: at each change that a page has seen, the server's digest must equal the
tape's. `--kills 1000` runs for longer.
"""

import sqlite3
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.cookiejar import CookieJar
from urllib.request import HTTPCookieProcessor, build_opener
from uuid import UUID

import orjson
import pytest
from websockets.sync.client import connect

from k8sarch.cluster import Cluster, ClusterSpec, parse_command
from k8sarch.cluster.kernel.rng import Rng
from tests.support.audit import Seen, not_from_tape
from tests.support.servers import Server
from tests.support.stuck_steps import NEVER_ENDS, die_in_a_step
from tests.support.timeouts import TIMEOUT

LINES = (
    "fault power_off machine=worker-2",
    "kubectl scale deployment web --replicas=5 -n shop",
    "fault isolate machine=cp-2",
    "heal isolate machine=cp-2",
    "fault kill_process machine=cp-1 process=etcd",
    "heal kill_process machine=cp-1 process=etcd",
    "heal power_off machine=worker-2",
    "kubectl scale deployment web --replicas=3 -n shop",
)
KILLS = 2


@pytest.fixture(scope="module")
def shared_server(tmp_path_factory) -> Iterator[Server]:
    server = Server(tmp_path_factory.mktemp("data")).start()
    yield server
    server.kill()


@pytest.fixture
def server(shared_server) -> Server:
    """The running server. Its database also has the sandboxes of earlier tests."""
    if shared_server.process.poll() is not None:  # an earlier test has failed
        shared_server.start()
    return shared_server


def rows(server: Server, query: str, *values: object) -> list[tuple]:
    with closing(sqlite3.connect(server.data / "k8sarch.sqlite3", timeout=TIMEOUT)) as database:
        return database.execute(query, values).fetchall()


class Page:
    """What a browser does: a session, a socket, the last number it showed, and the acts that were
    acknowledged."""

    def __init__(self, server: Server) -> None:
        self.server = server
        jar = CookieJar()
        self.opener = build_opener(HTTPCookieProcessor(jar))
        self.opener.open(f"{server.address}/")
        self.jar = jar
        self.number = None
        self.acts: list[str] = []
        self.seen_acts: dict[str, str] = {}

    @contextmanager
    def connect(self):
        """A socket to this browser's home sandbox, greeted: it and the projection."""
        cookies = "; ".join(f"{cookie.name}={cookie.value}" for cookie in self.jar)
        with connect(
            f"ws://127.0.0.1:{self.server.port}/ws/home/",
            origin=self.server.address,
            additional_headers={"Cookie": cookies} if cookies else None,
            max_size=None,
            open_timeout=TIMEOUT,
            close_timeout=1,
        ) as socket:
            socket.send(orjson.dumps({"do": "hello", "since": self.number}).decode())
            yield socket, self.until(socket, "projection")

    def until(self, socket, kind: str):
        """The next message of that kind; what comes before is taken in."""
        while True:
            message = orjson.loads(socket.recv(timeout=TIMEOUT))
            if message["kind"] == "error":
                raise AssertionError(message["message"])
            if "number" in message and message["kind"] in ("frame", "projection"):
                self.number = message["number"]
                rows = message.get("rows") or [
                    ["events", key, row] for key, row in message.get("tables", {}).get("events", {}).items()
                ]
                self.seen_acts |= {
                    key: row["text"]
                    for table, key, row in rows
                    if table == "events" and row and row.get("kind") == "act"
                }
            if message["kind"] == kind:
                return message


def test_killing_the_server_loses_no_acknowledged_command(server, request):
    kills = request.config.getoption("--kills") or KILLS
    rng = Rng(20261123, "kills")
    page = Page(server)
    projections = []
    for kill in range(kills):
        with page.connect() as (socket, projection):
            projections.append(projection)
            kill_in_the_middle(server, page, socket, LINES[kill % len(LINES)], rng)
        server.start()
    with page.connect() as (_, projection):
        projections.append(projection)

    assert len(page.seen_acts) == kills + 1, (
        "an acknowledged act is missing (the first is the opening of the shop)"
    )
    lines = tape_of(server, UUID(projection["sandbox"]))
    assert len(lines) == kills
    seen = [Seen(each["number"], each["at"], each["digest"]) for each in projections]
    assert not_from_tape(seen, ClusterSpec(seed=7), lines) == []


def kill_in_the_middle(server: Server, page: Page, socket, line: str, rng: Rng) -> None:
    """Act at high speed, wait for the acknowledgement and a drawn moment longer, and kill."""
    socket.send('{"do": "pace", "speed": 60}')
    act(socket, line)
    acts = len(page.seen_acts)
    ends = time.monotonic() + 0.2 + rng.below(600) / 1000
    while len(page.seen_acts) == acts or time.monotonic() < ends:
        page.until(socket, "frame")
    server.kill()


def act(socket, line: str) -> None:
    """Ask for the command `line`, as a page does."""
    verb, _, rest = line.partition(" ")
    if verb == "kubectl":
        send(socket, do="kubectl", line=line)
    else:
        name, *settings = rest.split()
        do = "inject" if verb == "fault" else "heal"
        send(socket, do=do, fault=name, **dict(pair.split("=") for pair in settings))


def tape_of(server: Server, sandbox: UUID) -> list[tuple[int, str]]:
    """The acknowledged commands, as the database has them."""
    query = """select at, line from sandbox_tapeline join sandbox_branchrecord branch on branch.id = branch_id
        where sandbox_id = ? order by "index" """
    return rows(server, query, sandbox.hex)


def test_hello_with_an_invalid_since_gets_the_projection(server):
    page = Page(server)
    for since in (10**9, -1, "x", None):
        page.number = since
        with page.connect() as (_, projection):
            assert projection["tables"]["machines"] and projection["at"] < 10**10


def test_killing_the_server_loses_no_branch(server):
    """The kill comes right after the acknowledgement of an act in the past, which opened a branch. That
    branch is shown with its act, a new one can be opened, and each comes out as its tape says."""
    rng = Rng(20261126, "forks")
    page = Page(server)

    def fork(socket, end: int, machine: str, letter: str) -> None:
        jumped = gone_to(page, socket, 31_000_000 + rng.below(end - 32_000_000))
        assert jumped["past"]
        send(socket, do="inject", fault="isolate", machine=machine)
        shown_branches(page, socket, letter)

    with page.connect() as (socket, projection):
        sandbox = UUID(projection["sandbox"])
        send(socket, do="inject", fault="power_off", machine="worker-2")
        send(socket, do="pace", speed=60)
        while projection["at"] < 100_000_000:
            projection = page.until(socket, "frame")
        fork(socket, projection["at"], "cp-1", "B")
    with page.connect() as (socket, projection):
        fork(socket, projection["at"], "cp-2", "C")
        server.kill()
    server.start()

    page.number = None
    with page.connect() as (socket, projection):
        branches = page.until(socket, "branches")
        assert [branch["letter"] for branch in branches["branches"]] == list("ABC")
        assert (branches["current"], projection["branch"]) == ("C", "C")
        assert not projection["tables"]["machines"]["cp-2"]["cable"]
        fork(socket, projection["at"], "cp-3", "D")
    with page.connect() as (socket, _):
        for letter in "DCBA":
            if letter != "D":
                send(socket, do="branch", branch=letter)
            end = shown_branches(page, socket, letter)["ABCD".index(letter)]["end"]
            projection = gone_to(page, socket, end - 1_000)
            assert projection["digest"] == digest_of(server, sandbox, letter, end - 1_000)


def send(socket, **action) -> None:
    """Send one action."""
    socket.send(orjson.dumps(action).decode())


def shown_branches(page: Page, socket, letter: str) -> list[dict]:
    """All branches, once that one is the current branch."""
    message = page.until(socket, "branches")
    while message["current"] != letter:
        message = page.until(socket, "branches")
    return message["branches"]


def gone_to(page: Page, socket, at: int) -> dict:
    """Go to that instant; the projection on arrival."""
    send(socket, do="go", at=at)
    projection = page.until(socket, "projection")
    while projection["at"] != at:
        projection = page.until(socket, "projection")
    return projection


def digest_of(server: Server, sandbox: UUID, letter: str, at: int) -> str:
    """The history of a branch up to an instant, played here from the lines in the database."""
    cluster = Cluster(ClusterSpec(seed=7))
    query = "select id, letter, parent_id, shared from sandbox_branchrecord where sandbox_id = ? order by id"
    branches = rows(server, query, sandbox.hex)
    lines = dict[int, list]()
    for branch, _, parent, shared in branches:
        own = rows(
            server, 'select at, line from sandbox_tapeline where branch_id = ? order by "index"', branch
        )
        lines[branch] = [*lines.get(parent, [])[:shared], *own]
    for line_at, line in lines[next(branch for branch, name, _, _ in branches if name == letter)]:
        if line_at > at:
            break
        cluster.run(line_at)
        cluster.execute(parse_command(line))
    cluster.run(at)
    return cluster.digest


def test_stuck_command_is_undone_after_a_kill(server):
    """The last command computed forever until the operator killed the server. Only its sandbox is set
    back."""
    page, neighbour = Page(server), Page(server)
    sandboxes = []
    for each in (page, neighbour):
        with each.connect() as (socket, projection):
            sandboxes.append(UUID(projection["sandbox"]))
            for acts, line in enumerate(LINES[:2], start=len(each.seen_acts) + 1):
                act(socket, line)
                while len(each.seen_acts) < acts:
                    each.until(socket, "frame")
    server.kill()
    at = next(at for at, line in tape_of(server, sandboxes[0]) if line == LINES[1])
    die_in_a_step(server.data, sandboxes[0], 2, NEVER_ENDS)

    server.start()
    page.number = neighbour.number = None
    with neighbour.connect() as (_, projection):
        assert (projection["undone"], projection["paused"]) == ("", False)
    with page.connect() as (socket, projection):
        assert (projection["undone"], projection["paused"], projection["at"]) == (LINES[1], True, at)
        assert not projection["tables"]["machines"]["worker-2"]["power"], "the first command is still there"
        send(socket, do="play")
        while page.until(socket, "frame")["at"] <= at:
            pass
        act(socket, LINES[6])
        while LINES[6] not in [line for _, line in tape_of(server, sandboxes[0])]:
            page.until(socket, "frame")
