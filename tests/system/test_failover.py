"""Two real servers behind Caddy share PostgreSQL and Valkey, and each part fails in turn. `--kills 20` goes
on for longer. Caddy asks the servers in turn for the owner.

The reference is the tape in the database: every acknowledged command is on it, and it leads to every
projection that a page got.

Starting a server takes seconds. So only the first server is ended or reconfigured, and the tests that do so
come last: the start after one of them also applies the settings of the next.
"""

import asyncio
import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from functools import partial
from inspect import iscoroutinefunction
from itertools import count
from pathlib import Path
from urllib.parse import urljoin

import aiohttp
import psycopg
import pytest
import requests
from channels_redis.pubsub import RedisPubSubChannelLayer

from courses.limits import JOIN_NETWORK_TRIES_MAX, JOIN_TRIES_MAX
from courses.notices import learners_group_of
from courses.rehearsal.browser import Browser, Refused
from courses.rehearsal.htmx_sockets import HtmxSocket
from courses.rehearsal.stage import SocketClosed, Stage
from k8sarch.sharding.limits import LEASE
from k8sarch.site.entrance import ARRIVALS_AT_ONCE
from k8sarch.site.handlers import LMS_PAGES_AT_ONCE
from tests.bench.classroom.instructor import LESSON, LESSON_NUMBER, Instructor
from tests.bench.classroom.witness import Witness
from tests.support.cable import Cable
from tests.support.lms import Form
from tests.support.servers import answer_to, fill
from tests.support.shared_site import ROOT, SharedSite, SiteServer
from tests.support.stuck_steps import NEVER_ENDS
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.server, pytest.mark.needs("PostgreSQL", "Redis", "Caddy")]

KILLS = 1
MOVED, TRY_AGAIN, GONE = "4012", "4013", "4404"
BROKEN = 1006  # the connection has ended without a code; a page treats that exactly like MOVED
NUMBERS = count(1)
LOCKED = "select 1 from sharding_sandboxlock where sandbox = %s"
SAVED = "select 1 from sandbox_checkpointrecord where sandbox_id = %s"
KEYS = "select 1 from gateway_clientkey where sandbox_id = %s"
NEXT_SCRIPT = "/static/js/site/theme.0123456789ab.js"
INSTRUCTOR_COOKIES: dict[str, str] = {}  # all classes share a session, because checking a password is slow

# A manage.py that shortens some waits. Leases keep their length, or a busy machine would lose them.
LAUNCHER = """
import runpy, sys
sys.path.insert(0, {root!r})
import k8sarch.sandbox.limits
k8sarch.sandbox.limits.PLACE_KEPT = 1.0
from k8sarch.site.background import server_started
def shorten_waits(**kwargs):  # these modules need Django's apps
    from courses.classroom import live_class
    from k8sarch.sandbox.engine.host import failover
    from k8sarch.sharding import leases, local_shards
    local_shards.RECHECK_PERIOD = 2.0
    leases.CLASS_OPENS_WITHIN = local_shards.CLASS_OPENS_WITHIN = 1.0
    failover.FAILOVER_SECONDS_MAX = local_shards.FAILOVER_SECONDS_MAX = failover.FAILOVER_SECONDS_MIN
    live_class.LIVE_CLASS_SECONDS = 2
server_started.connect(shorten_waits)
{code}
runpy.run_path({root!r} + "/manage.py", run_name="__main__")
"""
HANGING_COMMAND = f"""
import k8sarch.sandbox.watchdog
k8sarch.sandbox.watchdog.REPORT_AFTER = 2.0
from k8sarch.cluster import Cluster
execute = Cluster.execute
Cluster.execute = lambda self, command: {NEVER_ENDS} if "hangs" in command.line() else execute(self, command)
"""


def write_launcher(folder: Path, code: str = "") -> Path:
    """Write a manage.py that first runs `code`, and return its folder."""
    (folder / "manage.py").write_text(LAUNCHER.format(root=str(ROOT), code=code))
    return folder


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory) -> Iterator[SharedSite]:
    static = tmp_path_factory.mktemp("static")
    fill(static)
    with SharedSite(tmp_path_factory.mktemp("site"), 2, static=static) as site:
        for server in site.servers:
            server.options = ["--no-warm-up"]  # they serve one lesson
            server.environment |= {"K8SARCH_LMS_NETWORKS": "127.0.0.1", "K8SARCH_LMS_TIMEOUT": "600"}
        yield site


@pytest.fixture(scope="module")
def start_site(shared_site, tmp_path_factory) -> Callable[..., Awaitable[SharedSite]]:
    """A function that starts whatever is not running, and returns the site. Its arguments are the folder of
    manage.py and further environment variables for the first server, which restarts if they have changed."""
    first = shared_site.servers[0]
    usual_source = write_launcher(tmp_path_factory.mktemp("launcher"))
    usual_environment = first.environment

    async def start(source: Path = usual_source, **variables: str) -> SharedSite:
        for service in (shared_site.postgresql, shared_site.valkey):
            if not service.is_running:
                service.start()
        if first.is_running:
            first.thaw()
        environment = usual_environment | variables
        if (first.source, first.environment) != (source, environment):
            first.stop(signal.SIGINT)
            first.source, first.environment = source, environment
        await shared_site.revive()
        return shared_site

    return start


@pytest.fixture
async def site(start_site) -> SharedSite:
    """The site with its usual settings."""
    return await start_site()


async def until(condition: Callable[[], object]) -> None:
    """Ask the database or a server again and again."""
    async with asyncio.timeout(TIMEOUT):
        while not await (condition() if iscoroutinefunction(condition) else asyncio.to_thread(condition)):
            await asyncio.sleep(0.1)


async def ended(server: SiteServer) -> int:
    return await asyncio.to_thread(server.process.wait, TIMEOUT)


class Class:
    """A class at the lesson of the witnesses, with its instructor."""

    def __init__(self, site: SharedSite) -> None:
        self.site, self.instructor = site, Instructor(site.address)
        self.learners: list[Witness] = []

    async def sign_in(self) -> None:
        """Sign the instructor in, unless the session of an earlier class is still valid."""
        self.instructor.browser.cookies = INSTRUCTOR_COOKIES
        page = await self.instructor.browser.get("/teach/")
        if page.path.startswith("/sign-in/"):
            await self.instructor.sign_in(self.site.demo["instructor"], self.site.demo["password"])

    async def join(self) -> Witness:
        learner = Witness(self.site.address, f"Learner {next(NUMBERS)}")
        self.learners.append(learner)
        await learner.join(self.code)
        await learner.connect()
        return learner

    async def join_through(self, server: SiteServer) -> Witness:
        """Let a server that does not own the class handle the form, so that it broadcasts a notice.
        In `join`, the form goes to whichever server Caddy asks."""

        def has_given_up_class() -> bool:  # it may have got the class before `taught` placed it
            log = server.log.read_text()
            return log.count(f"now serves {self.shard}.") == log.count(f"no longer serves {self.shard}.")

        await until(has_given_up_class)
        learner = Witness(self.site.address, f"Learner {next(NUMBERS)}")
        self.learners.append(learner)
        await learner.browser.get(LESSON)
        person = learner.browser.cookies["k8sarch_session"].partition(":")[0]
        self.site.place(f"person/{person}", server)
        await learner.join(self.code)
        await learner.connect()
        return learner

    async def console(self) -> HtmxSocket:
        socket = HtmxSocket()
        self.instructor.consoles.append(socket)
        await socket.open(self.instructor.browser, f"/ws/classes/{self.id}/")
        await until(lambda: socket.received)
        return socket


@asynccontextmanager
async def taught(site: SharedSite, *, owner: SiteServer) -> AsyncIterator[Class]:
    """A new class that `owner` serves. At the end, all that its learners saw is checked."""
    room = Class(site)
    async with asyncio.timeout(3 * TIMEOUT):
        await room.sign_in()
        room.id, room.code = await room.instructor.new_class(f"Class {next(NUMBERS)}")
        room.shard = f"class/{room.id}"
        site.place(room.shard, owner)
        await room.instructor.choose(room.id, LESSON_NUMBER)
        try:
            yield room
        finally:
            for learner in room.learners:
                await learner.disconnect()
                await learner.browser.close()
            await room.instructor.close()
    for learner in room.learners:
        assert learner.lost(site.postgresql) == []
        assert learner.shown_wrongly(site.postgresql) == []


async def reconnect(learner: Witness) -> None:
    await learner.disconnect()
    await learner.connect()


async def wait_until_broken(learner: Witness) -> None:
    await learner.until_closed()
    assert learner.stage.websocket.close_code == BROKEN


async def create_key(learner: Witness) -> str:
    """Send a form that adds a row to KEYS each time that it is handled. Returns the URL of the cluster."""
    config = (await learner.browser.post(f"/sandboxes/{learner.sandbox}/connect/", {})).text
    return next(word.strip('",') for word in config.split() if "/clusters/" in word)


@asynccontextmanager
async def cable_to(site: SharedSite, server: SiteServer) -> AsyncIterator[Cable]:
    """Let Caddy and the other server reach this owner through connections that can be cut."""
    advertise = "update sharding_process set address = %s where name = %s"
    async with Cable(server.port) as cable:
        site.postgresql.rows(advertise, f"127.0.0.1:{cable.port}", server.name)
        try:
            yield cable
        finally:
            site.postgresql.rows(advertise, f"127.0.0.1:{server.port}", server.name)


# Both servers keep running


async def test_class_is_served_by_its_owner_whichever_server_is_asked(site):
    owner = site.servers[0]
    async with taught(site, owner=owner) as room:
        commands = [server.metric("k8sarch_commands_total") for server in site.servers]
        learner, console = await room.join(), await room.console()
        assert await learner.click()

        assert [server.metric("k8sarch_commands_total") for server in site.servers] == [
            commands[0] + 1,
            commands[1],
        ]
        for _server in site.servers:
            assert f"Served by {owner.name}" in (await learner.browser.get("/lessons/")).text
        assert (
            learner.nickname in console.last
            or learner.nickname in (await room.instructor.watch(room.id)).text
        )


async def test_kubectl_reaches_a_sandbox_through_caddy(site):
    owner = site.servers[0]
    async with taught(site, owner=owner) as room, aiohttp.ClientSession() as client:
        learner = await room.join()
        api = await create_key(learner)
        maps = f"{api}/api/v1/namespaces/shop/configmaps"
        async with client.get(f"{maps}?watch=true&fieldSelector=metadata.name%3Dproxied") as watch:
            created = await client.post(maps, json={"metadata": {"name": "proxied"}})
            event = json.loads(await watch.content.readline())
        pods = f"{api}/api/v1/namespaces/shop/pods"
        pod = (await (await client.get(pods)).json())["items"][0]["metadata"]["name"]
        execute = f"{pods}/{pod}/exec?command=echo&command=hello&stdout=true"
        async with client.ws_connect(execute, protocols=["v5.channel.k8s.io"]) as socket:
            frames = [message.data async for message in socket]

    assert api.startswith(site.address)
    assert b"\x01hello\n" in frames
    assert (created.status, event["type"], event["object"]["metadata"]["name"]) == (201, "ADDED", "proxied")


async def test_sandbox_is_unlocked_when_its_class_moves(site):
    owner, other = site.servers
    async with taught(site, owner=owner) as room:
        learner = await room.join()
        site.place(room.shard, other)

        assert MOVED in await learner.until_closed()
        await until(lambda: not site.postgresql.rows(LOCKED, learner.sandbox))


async def test_no_shard_moves_while_the_database_is_down(site):
    owner = site.servers[0]
    failures = "k8sarch_heartbeat_failures_total"
    async with taught(site, owner=owner) as room:
        learner, class_bar = await room.join(), HtmxSocket()
        room.instructor.consoles.append(class_bar)  # to be closed at the end
        await class_bar.open(learner.browser, "/ws/class/")
        await until(lambda: class_bar.received)
        assert await learner.click()
        living, before = (
            site.postgresql.rows("select id from sharding_process order by id"),
            owner.metric(failures),
        )

        site.postgresql.stop()
        layer = RedisPubSubChannelLayer(hosts=[site.valkey.url], prefix="k8sarch")
        notice = {"type": "notice", "from": "", "arguments": [room.id, [learners_group_of(room.id)]]}
        await layer.group_send("processes", notice)  # the class bar tries to read
        await layer.flush()
        assert not await learner.click()
        assert "could not be saved" in learner.stage.error
        await learner.predict(is_right=True)
        await learner.stage.until(lambda: "could not save that" in learner.stage.error)
        await until(lambda: owner.metric(failures) > before + LEASE)  # all leases have ended
        at = learner.stage.at
        await learner.stage.send({"do": "play"})
        await learner.stage.until(lambda: learner.stage.at > at)
        await asyncio.to_thread(site.postgresql.start)
        await until(
            lambda: len(site.postgresql.rows("select 1 from sharding_process where expires_at > now()")) == 2
        )

        assert await learner.click()
        assert site.postgresql.rows("select id from sharding_process order by id") == living
        assert not class_bar.closed
        assert site.owner_of(room.shard) is owner


async def test_command_with_an_unconfirmed_commit_follows_the_tape(site):
    """The commit waits for a standby that does not exist, and then loses its connection. It is saved."""
    owner = site.servers[0]
    database = site.postgresql
    waiting = "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'"
    async with taught(site, owner=owner) as room:
        learner = await room.join()
        database.rows(
            """create function wait() returns trigger language plpgsql as
            $$ begin set local synchronous_commit = on; return new; end $$"""
        )
        database.rows("create trigger wait after insert on sandbox_tapeline execute function wait()")
        try:
            doubtful = await learner.send_click()
            await until(lambda: database.rows(waiting))
        finally:
            database.rows("drop function wait cascade")

        assert TRY_AGAIN in await learner.until_closed()
        await reconnect(learner)
        assert doubtful in learner.acknowledged
        assert await learner.click()


async def test_classes_and_sign_out_work_without_valkey(site):
    owner, other = site.servers
    async with taught(site, owner=owner) as room:
        console, browser = await room.console(), room.instructor.browser
        site.valkey.stop()

        learner = await room.join_through(other)
        assert await learner.click()
        await until(lambda: learner.nickname in console.last)

        ((account,),) = site.postgresql.rows("select id from courses_learner where user_id is not null")
        site.place(f"person/{account}", other)
        await browser.get("/lessons/")
        await browser.post("/sign-out/", {})
        await asyncio.wait([console.reading])
        assert TRY_AGAIN in console.closed


async def test_processes_resubscribe_after_valkey_restarts(site):
    owner, other = site.servers
    site.valkey.stop()
    await asyncio.to_thread(site.valkey.start)
    layer = RedisPubSubChannelLayer(hosts=[site.valkey.url], prefix="k8sarch")
    channel = await layer.new_channel()
    await layer.group_add("processes", channel)
    async with taught(site, owner=owner) as room:
        console = await room.console()
        await room.join_through(other)
        while (broadcast := await layer.receive(channel))["arguments"][:1] != [room.id]:
            pass
        assert broadcast["type"] == "notice"

        ((account,),) = site.postgresql.rows("select id from auth_user")
        while not console.closed:  # the owner may not have subscribed again yet
            message = {"type": "end_sockets", "from": "", "arguments": [[f"account/{account}"]]}
            await layer.group_send("processes", message)
            await asyncio.wait([console.reading], timeout=1)
    await layer.flush()


async def test_join_code_limit_is_shared_between_servers(site):
    browser = Browser(site.address)
    await browser.get(LESSON)
    await browser.get("/join/")
    person = browser.cookies["k8sarch_session"].partition(":")[0]
    refusals = []
    for turn in range(JOIN_TRIES_MAX + 1):
        site.place(f"person/{person}", site.servers[turn % 2])
        with pytest.raises(Refused) as refusal:
            await browser.post("/join/", {"code": "AAAA-AAAA", "nickname": "Eve"})
        refusals.append(str(refusal.value)[:3])
    await browser.close()

    assert refusals == ["400"] * JOIN_TRIES_MAX + ["429"] and JOIN_TRIES_MAX < JOIN_NETWORK_TRIES_MAX


async def test_cut_connection_to_the_owner_loses_no_command(site):
    owner = site.servers[0]
    async with cable_to(site, owner) as cable, taught(site, owner=owner) as room:
        learner = await room.join()
        await learner.act("fault power_off machine=worker-2")
        for frames in range(3):
            await learner.send_click()
            stage, last = learner.stage, learner.stage.number + frames
            await stage.until(lambda stage=stage, last=last: stage.number >= last)
            cable.cut()

            await wait_until_broken(learner)
            await reconnect(learner)
        assert await learner.click()
        assert site.owner_of(room.shard) is owner


async def test_page_is_requested_again_after_a_lost_response_but_a_form_is_not(site):
    owner = site.servers[0]
    async with cable_to(site, owner) as cable, taught(site, owner=owner) as room:
        learner = await room.join()

        cable.lose_response_to = b"GET /lessons/ "
        assert f"Served by {owner.name}" in (await learner.browser.get("/lessons/")).text
        assert not cable.lose_response_to
        cable.lose_response_to = b"POST "
        with pytest.raises(Refused, match="502"):
            await create_key(learner)

        assert len(site.postgresql.rows(KEYS, learner.sandbox)) == 1


async def test_request_follows_a_class_that_moves_after_the_lookup(site):
    owner, other = site.servers
    async with cable_to(site, owner) as cable, taught(site, owner=owner) as room:
        learner = await room.join()
        await learner.disconnect()
        with cable.hold(b"POST ") as has_arrived:
            sending = asyncio.create_task(create_key(learner))
            await has_arrived.wait()
            site.place(room.shard, other)
        await sending
        assert len(site.postgresql.rows(KEYS, learner.sandbox)) == 1

        site.place(room.shard, owner)
        with cable.hold(b"GET /ws/") as has_arrived:
            connecting = asyncio.create_task(learner.connect())
            await has_arrived.wait()
            site.place(room.shard, other)
        with pytest.raises(SocketClosed, match=MOVED):
            await connecting

        url = f"{owner.address}//elsewhere.example/?a=b"
        moved = requests.get(url, cookies=learner.browser.cookies, allow_redirects=False, timeout=TIMEOUT)
        assert moved.status_code == 307
        assert urljoin(url, moved.headers["Location"]).startswith(owner.address)


async def test_lookups_that_wait_for_an_owner_hold_no_slot(site):
    owner, other = site.servers
    async with (
        cable_to(site, owner) as cable,
        taught(site, owner=owner) as room,
        aiohttp.ClientSession() as client,
    ):
        learner = await room.join()

        async def look_up(uri: str) -> str:
            response = await client.get(f"{other.address}/internal/owner", headers={"X-Forwarded-Uri": uri})
            return response.headers["K8sarch-Owner"]

        with cable.hold(b"GET /internal/ping ") as has_arrived:
            cluster = f"/clusters/{learner.sandbox}/api"
            waiting = [asyncio.create_task(look_up(cluster)) for _ in range(3 * ARRIVALS_AT_ONCE)]
            await has_arrived.wait()
            assert await look_up("/join/") == f"127.0.0.1:{other.port}"
            assert not any(lookup.done() for lookup in waiting)

        assert set(await asyncio.gather(*waiting)) == {f"127.0.0.1:{cable.port}"}


async def test_sandbox_moves_with_a_learner_who_joins_a_class(site):
    owner, alone = site.servers  # the first one would soon close the old page by itself
    async with taught(site, owner=owner) as room:
        learner = Witness(site.address, "Latecomer")
        room.learners.append(learner)
        await learner.browser.get(LESSON)
        person = learner.browser.cookies["k8sarch_session"].partition(":")[0]
        site.place(f"person/{person}", alone)
        await learner.connect()
        assert await learner.click()
        old_page, clusters = learner.stage, alone.metric("k8sarch_clusters")

        await asyncio.gather(learner.join(room.code), learner.click())
        await learner.connect()

        assert alone.metric("k8sarch_clusters") < clusters, "the cluster runs twice"
        await asyncio.wait([old_page.reading])
        assert TRY_AGAIN in old_page.closed
        assert await learner.click()


async def test_class_bar_socket_closes_when_its_learner_changes_shard(site):
    one, other = site.servers
    async with taught(site, owner=one) as first, taught(site, owner=other) as second:
        learner, class_bar = await first.join(), HtmxSocket()
        await class_bar.open(learner.browser, "/ws/class/")
        await until(lambda: class_bar.received)

        await learner.join(second.code)
        await learner.browser.post("/join/leave/", {"classroom": str(first.id)})
        await asyncio.wait([class_bar.reading])

        assert TRY_AGAIN in class_bar.closed


async def test_rehearsal_ends_when_its_class_moves(site):
    owner, other = site.servers
    async with taught(site, owner=owner) as room:
        browser, console = room.instructor.browser, f"/teach/classes/{room.id}/live/"
        await room.instructor.choose(room.id, LESSON_NUMBER, is_alone=False)  # they need no clusters

        async def begins_demo() -> bool:
            return "already" not in (await browser.post(f"{console}demo/", {})).text

        assert await begins_demo() and not await begins_demo()
        simulated = "select 1 from courses_membership where is_rehearsal and classroom_id = %s"
        await until(lambda: site.postgresql.rows(simulated, room.id))  # they bypass Caddy

        site.place(room.shard, other)
        await until(lambda: f"no longer serves {room.shard}." in owner.log.read_text())
        site.place(room.shard, owner)

        await until(begins_demo)
        await browser.post(f"{console}end/", {})


@pytest.mark.parametrize("header", ['Cookie: k8sarch_session="\\000aaaaaaaa"', "X-Odd: a\x01b"])
async def test_request_that_cannot_be_routed_is_refused(site, header):
    head = f"GET /lessons/ HTTP/1.0\r\nHost: 127.0.0.1\r\n{header}\r\n"

    assert b" 400 " in answer_to(site.caddy.port, head).partition(b"\r\n")[0]


async def test_url_that_is_too_long_after_escaping_is_refused(site):
    head = f"GET /{'{' * 8_000} HTTP/1.0\r\nHost: 127.0.0.1\r\n"

    assert b" 414 " in answer_to(site.caddy.port, head).partition(b"\r\n")[0]


@pytest.mark.parametrize(
    "target",
    [
        "/internal/owner",
        "/internal/ping",
        "/%69nternal%2Fowner?a",
        "/a/../internal/owner",
        "http://a/internal/owner",
    ],
)
async def test_clients_cannot_reach_the_lookup(site, target):
    head = f"GET {target} HTTP/1.0\r\nHost: 127.0.0.1\r\nX-Forwarded-Uri: /\r\n"

    assert b" 404 " in answer_to(site.caddy.port, head).partition(b"\r\n")[0]


async def test_lookup_answers_only_trusted_proxies(site):
    async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(local_addr=("127.0.0.9", 0))) as client:
        url = f"{site.servers[0].address}/internal/owner"
        response = await client.get(url, headers={"X-Forwarded-Uri": "/"})

    assert response.status == 403


async def test_routing_grants_no_rights(site):
    owner = site.servers[0]
    async with taught(site, owner=owner) as room:
        learner, stranger = await room.join(), Browser(site.address)
        await stranger.get(LESSON)

        with pytest.raises(SocketClosed, match=GONE):
            await Stage().open(stranger, f"/ws/sandboxes/{learner.sandbox}/")
        with pytest.raises(Refused, match="404"):
            await stranger.get(f"/sandboxes/{learner.sandbox}/tape/")
        assert (await stranger.get(f"/teach/classes/{room.id}/")).path.startswith("/sign-in/")
        await stranger.close()


async def test_client_can_forge_neither_its_address_nor_its_server(site):
    """Wrong passwords are saved with the address that they came from."""
    owner = site.servers[0]
    connector = aiohttp.TCPConnector(local_addr=("127.0.0.9", 0))
    async with aiohttp.ClientSession(
        site.address, connector=connector, cookie_jar=aiohttp.CookieJar(unsafe=True)
    ) as client:
        await client.get(LESSON)
        await client.get("/sign-in/")
        cookies = {cookie.key: cookie.value for cookie in client.cookie_jar}
        site.place(f"person/{cookies['k8sarch_session'].partition(':')[0]}", owner)
        headers = {
            "X-CSRFToken": cookies["k8sarch_csrf"],
            "X-Forwarded-For": "10.1.1.1",
            "X-Forwarded-Uri": "/static/js/site/theme.js",
            "K8sarch-Owner": f"127.0.0.1:{site.valkey.port}",
        }
        answer = await client.post("/sign-in/", data={"username": "eve", "password": "x"}, headers=headers)

        assert f"Served by {owner.name}" in await answer.text()
    assert site.postgresql.rows("select host(ip_address) from axes_accessattempt") == [("127.0.0.9",)]


async def test_launch_from_an_lms_works_across_servers_and_blocks_no_page(site, lms):
    """It adds accounts, so it follows the tests that expect only one."""
    first, second = site.servers
    component = lms.add_component(first.address)
    site.python("-c", lms.registration_code(component))
    lms.enrol("ines", "instructor")
    lms.enrol("amara")
    send = partial(requests.request, allow_redirects=False, timeout=TIMEOUT)

    def log_in(subject: str) -> Callable[[SiteServer], requests.Response]:
        login = send("GET", lms.start_url(component, subject))
        fields, cookies = Form(send("GET", login.headers["Location"]).content).fields, dict(login.cookies)
        return lambda server: send("POST", f"{server.address}/lti/launch/", data=fields, cookies=cookies)

    with ThreadPoolExecutor(LMS_PAGES_AT_ONCE) as threads:
        lms.fail("hang", at="public_keysets")
        waiting = [threads.submit(log_in("ines"), second) for _ in range(LMS_PAGES_AT_ONCE)]
        await until(lambda: lms.call("hanging") == len(waiting))
        assert send("GET", f"{second.address}/join/").status_code == 200
        lms.fail(None)
        assert {each.result().status_code for each in waiting} == {502}

        launches = [(log_in("ines"), server) for server in site.servers]
        assert [each.status_code for each in threads.map(lambda pair: pair[0](pair[1]), launches)] == [
            302,
            302,
        ]
        [(class_id,)] = site.postgresql.rows("select classroom_id from courses_lmscourse")
        accepted, replayed = sorted(
            threads.map(log_in("amara"), site.servers), key=lambda each: each.status_code
        )
    assert (accepted.status_code, replayed.status_code) == (302, 400)

    site.place(f"class/{class_id}", second)
    entered = send("GET", f"{site.address}/lti/enter/", cookies=dict(accepted.cookies))
    page = send("GET", site.address + entered.headers["Location"], cookies=dict(entered.cookies))
    assert "Cloud Computing" in page.text and f"Served by {second.name}" in page.text


# The first server ends, or has other settings


async def test_killed_owner_is_taken_over_before_its_lease_ends_and_loses_no_command(site, request):
    """Its refused connections show that it has ended. A form waits for the next owner."""
    owner, other = site.servers
    # The lease never ends, but it always lacks more than one heartbeat.
    late = "update sharding_process set expires_at = now() + interval '3 s' where name = %s"
    async with taught(site, owner=owner) as room:
        learner = await room.join()
        await learner.act("fault power_off machine=worker-2")
        for _kill in range(request.config.getoption("--kills") or KILLS):
            await learner.stage.send({"do": "pace", "speed": 10})
            await learner.stage.send({"do": "play"})
            assert await learner.click()
            await learner.send_click()  # this one may or may not arrive
            owner.stop()
            await wait_until_broken(learner)
            site.postgresql.rows("delete from gateway_clientkey")
            sending = asyncio.create_task(create_key(learner))
            reconnecting = asyncio.create_task(reconnect(learner))
            with psycopg.connect(site.postgresql.url, autocommit=True) as database:
                await until(lambda name=owner.name: not database.execute(late, [name]).rowcount)
            await asyncio.gather(reconnecting, sending)

            assert site.owner_of(room.shard) is other
            assert len(site.postgresql.rows(KEYS, learner.sandbox)) == 1
            await site.revive()
            owner, other = other, owner
            await reconnect(learner)
        assert await learner.click()


async def test_owner_frozen_in_a_transaction_is_taken_over_and_fenced(site):
    owner, other = site.servers
    waits = (
        "select 1 from pg_stat_activity where wait_event_type = 'Lock' and query like '%%sandbox_tapeline%%'"
    )
    async with taught(site, owner=owner) as room:
        proxied, direct = await room.join(), await room.join()
        await direct.browser.close()
        direct.browser.port = owner.port
        await reconnect(direct)
        with psycopg.connect(site.postgresql.url) as blocker:
            blocker.execute("lock table sandbox_tapeline in share mode")
            uncommitted = await proxied.send_click()
            await until(lambda: site.postgresql.rows(waits))
            owner.freeze()
        late = await direct.send_click()

        # The frozen server gets one of these lookups.
        page, _cluster = await asyncio.gather(
            room.instructor.browser.get(f"/teach/classes/{room.id}/"), create_key(proxied)
        )
        assert f"Served by {other.name}" in page.text
        assert len(site.postgresql.rows(KEYS, proxied.sandbox)) == 1
        await wait_until_broken(proxied)
        await reconnect(proxied)
        assert await proxied.click()

        owner.thaw()
        assert await ended(owner) == 1
        assert uncommitted not in proxied.saved(site.postgresql)
        assert late not in direct.saved(site.postgresql) and late not in direct.acknowledged
        assert await proxied.click()


async def test_leaving_process_hands_over_all_its_classes_with_checkpoints(start_site):
    site = await start_site(K8SARCH_LEAVES_WITHIN="1")
    owner, successor = site.servers
    async with (
        taught(site, owner=owner) as one,
        taught(site, owner=owner) as other,
    ):
        ahead, behind = await one.join(), await other.join()
        assert await ahead.click()
        await ahead.stage.send({"do": "pace", "speed": 60})
        await ahead.stage.send({"do": "play"})
        await ahead.stage.until(lambda: ahead.stage.at > 180_000_000)  # less would be replayed
        await ahead.stage.send({"do": "pace", "speed": 1})

        owner.process.terminate()

        assert await ended(owner) == 0
        assert site.postgresql.rows(SAVED, ahead.sandbox)
        assert site.postgresql.rows("select name from sharding_process") == [(successor.name,)]
        for learner in (ahead, behind):
            await reconnect(learner)
            assert await learner.click()

    site.postgresql.stop()  # as in a crash
    site.postgresql.start()
    assert site.postgresql.rows(SAVED, ahead.sandbox)


async def test_full_process_moves_a_class_to_an_idle_one(start_site):
    site = await start_site(K8SARCH_CLUSTERS="3")
    full, idle = site.servers
    async with taught(site, owner=full) as large, taught(site, owner=full) as small:
        moving = await small.join()
        assert await moving.click()

        staying = [await large.join() for _ in range(2)]
        assert MOVED in await moving.until_closed()
        await reconnect(moving)

        assert (site.owner_of(large.shard), site.owner_of(small.shard)) == (full, idle)
        assert all([await learner.click() for learner in (*staying, moving)])


async def test_learner_is_queued_on_a_full_process(start_site):
    site = await start_site(K8SARCH_CLUSTERS="3")
    full = site.servers[0]
    async with taught(site, owner=full) as room:
        admitted = [await room.join() for _ in range(3)]
        joining = asyncio.create_task(room.join())
        await until(lambda: room.learners[-1] not in admitted and room.learners[-1].stage.number)
        assert not joining.done()

        await admitted[0].disconnect()

        assert await (await joining).click()


async def test_class_fault_survives_an_interrupt_of_the_owner(start_site):
    """The next owner gives it to a latecomer, and not again to whoever has it."""
    site = await start_site(K8SARCH_CLUSTERS="3")  # as in the last test, which saves a start
    owner = site.servers[0]
    async with taught(site, owner=owner) as room:
        early = await room.join()
        await room.instructor.class_fault(room.id, "worker-2")
        owner.process.send_signal(signal.SIGINT)
        assert await ended(owner) == 0

        await reconnect(early)
        late = await room.join()
        await late.stage.until(lambda: not late.stage.tables["machines"]["worker-2"]["power"])

    lines = """select line from sandbox_tapeline join sandbox_branchrecord branch on branch.id = branch_id
        where sandbox_id = %s"""
    for learner in (early, late):
        assert site.postgresql.rows(lines, learner.sandbox) == [
            ("instructor fault power_off machine=worker-2",)
        ]


@pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")
async def test_next_owner_undoes_the_command_that_hung_the_last_one(start_site, tmp_path):
    site = await start_site(write_launcher(tmp_path, HANGING_COMMAND))
    owner = site.servers[0]
    async with taught(site, owner=owner) as room:
        learner, neighbour = await room.join(), await room.join()
        assert await learner.click() and await neighbour.click()
        try:
            await learner.act("kubectl create namespace hangs")
            await learner.until_closed()
            await until(lambda: site.postgresql.rows("select 1 from sandbox_stuckstep"))
        finally:
            owner.stop()
        await reconnect(learner)
        await reconnect(neighbour)

        undone = "select undone from sandbox_sandboxrecord where id = %s"
        assert site.postgresql.rows(undone, learner.sandbox) == [("kubectl create namespace hangs",)]
        assert site.postgresql.rows(undone, neighbour.sandbox) == [("",)]
        assert not site.postgresql.rows("select 1 from sandbox_stuckstep")


def write_next_release(server: SiteServer, folder: Path) -> None:
    """Write a release whose clusters and one of whose scripts differ, with a copy of the server's data."""
    for name in ("k8sarch", "courses", "templates"):
        shutil.copytree(ROOT / name, folder / name)
    for name in ("manage.py", "esbuild.config.js", "package-lock.json"):
        shutil.copy2(ROOT / name, folder)
    os.symlink(ROOT / "static", folder / "static")
    with (folder / "k8sarch/cluster/spec.py").open("a") as source:
        source.write("NEXT_RELEASE = True\n")
    shutil.copytree(server.data, folder / "data")
    for path in (folder / "data/static/js/site").glob("theme.js*"):
        path.write_text("// next release") if path.suffix == ".js" else path.unlink()
    for path in (folder / "data/static/js/site").glob("theme.*.js*"):
        path.unlink()
    (folder / f"data{NEXT_SCRIPT}").write_text("// next release")


async def test_rolling_update_waits_for_a_class_to_end(shared_site, start_site, tmp_path):
    new, old = shared_site.servers
    new.stop(signal.SIGINT)
    write_next_release(new, tmp_path)
    site = await start_site(tmp_path, K8SARCH_DATA=str(tmp_path / "data"))
    assert len(site.postgresql.rows("select distinct release from sharding_process")) == 2
    async with taught(site, owner=old) as room:
        learner = await room.join()
        old.process.terminate()
        await until(lambda: site.postgresql.rows("select 1 from sharding_process where is_leaving"))

        assert not old.is_ready()
        assert await learner.click()
        newcomer = Browser(site.address)
        (old_script,) = (old.data / "static/js/site").glob("theme.*.js")
        for _server in site.servers:
            assert f"Served by {new.name}" in (await newcomer.get("/join/")).text
        for _server in site.servers:
            assert "next release" not in (await learner.browser.get("/static/js/site/theme.js")).text
        for script in (f"/static/js/site/{old_script.name}", NEXT_SCRIPT):
            for _server in site.servers:
                assert (await newcomer.get(script)).status == 200
        await newcomer.get(LESSON)
        assert f"Served by {new.name}" in (await newcomer.get("/lessons/")).text
        await newcomer.close()

        await learner.disconnect()  # the class is over
        assert await ended(old) == 0
        await reconnect(learner)
        assert "next release" in (await learner.browser.get("/static/js/site/theme.js")).text
        assert await learner.click()


# No server is needed


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("DATABASE_URL", "mysql://user:secret@db/site", "DATABASE_URL must have the form postgres://"),
        (
            "DATABASE_URL",
            "postgres://user:secret@127.0.0.1:1/site",
            "PostgreSQL (DATABASE_URL) cannot be used",
        ),
        ("K8SARCH_SECRET_KEY", "secret", "K8SARCH_SECRET_KEY has 6 characters. It must have at least 50"),
        (
            "K8SARCH_ADDRESS",
            "0.0.0.0:8000",
            "It must be the host and port at which the other processes reach",
        ),
    ],
)
def test_invalid_setting_is_reported_in_one_line(shared_site, tmp_path, name, value, message):
    server = SiteServer("wrong", tmp_path, shared_site.environment)
    server.environment[name] = value

    with pytest.raises(RuntimeError):
        server.start()

    (line,) = server.log.read_text().splitlines()
    assert message in line and "secret" not in line and server.process.returncode == 1


def test_backup_refers_to_pg_dump(shared_site, tmp_path, capfd):
    with pytest.raises(subprocess.CalledProcessError):
        shared_site.python("manage.py", "backup", str(tmp_path / "backup.zip"))

    assert "Use pg_dump" in capfd.readouterr().err
