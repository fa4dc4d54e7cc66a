"""A page loses its connection, or its server is full, dead or frozen. It recovers without a reload."""

import json
import signal
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.browser.people import Classroom
from tests.browser.sandboxes import CUT_AT, open_after_power_cut, open_new
from tests.browser.stage import LESSON, Stage
from tests.support.servers import Server

CLOCK_KEPT = 2  # seconds: the clock's position is written down once a second
SET_HIDDEN = """isHidden => {
  Object.defineProperty(document, 'hidden', { configurable: true, value: isHidden });
  document.dispatchEvent(new Event('visibilitychange'));
}"""


class SocketProxy:
    """Records the WebSocket messages of a page, and can cut its connection."""

    def __init__(self, page: Page) -> None:
        self.is_cut = False
        self.received: list[dict] = []
        self.sent: list[dict] = []
        self.ends: list[WebSocketRoute] = []
        page.route_web_socket("**/ws/**", self.opened)

    def opened(self, socket: WebSocketRoute) -> None:
        """The page opens a socket."""
        if self.is_cut:
            socket.close(code=1011)
            return
        server = socket.connect_to_server()
        self.ends = [socket, server]

        def from_server(text: str) -> None:
            self.received.append(json.loads(text))
            socket.send(text)

        def from_page(text: str) -> None:
            self.sent.append(json.loads(text))
            server.send(text)

        server.on_message(from_server)
        socket.on_message(from_page)

    def cut(self) -> None:
        """Close the socket and refuse new ones."""
        self.is_cut = True
        page_end, server_end = self.ends
        page_end.close(code=1011)
        server_end.close()

    def restore(self) -> None:
        """Accept new sockets again."""
        self.is_cut = False
        self.received.clear()


def read_event_numbers(stage: Stage) -> list[str]:
    """Open the drawer of events, and return their sequence numbers."""
    stage.open_tab("events")
    stage.root.locator("[data-event]").first.wait_for()
    return stage.root.locator("[data-event]").evaluate_all("all => all.map(one => one.dataset.event)")


def test_reconnect_neither_loses_nor_duplicates_events(site: Server, page: Page):
    proxy = SocketProxy(page)
    stage = open_after_power_cut(page, site, after=5)
    other_page = page.context.new_page()
    other_page.goto(page.url)
    other = Stage(other_page).wait_until_live()

    proxy.cut()
    expect(stage.part("connection")).to_contain_text("Connection lost")
    other.stand_at(CUT_AT + 65)
    proxy.restore()

    expect(stage.part("connection")).to_contain_text("Caught up")
    stage.expect_belief("worker-2", "Unknown")
    stage.wait_for_instant(other.now)
    assert "resumed" in proxy.received[0], "the server sends the gap, and not the whole picture"
    numbers = read_event_numbers(stage)
    assert numbers == read_event_numbers(other)
    assert len(set(numbers)) == len(numbers)
    assert stage.read_states() == other.read_states()


def test_page_acknowledges_messages_and_reports_its_visibility(site: Server, page: Page):
    proxy = SocketProxy(page)
    stage = open_new(page, site, workers=2, zones=1)
    stage.run_at(10)
    while not any(message["do"] == "seen" for message in proxy.sent):
        stage.wait_for_time(stage.now + 5)

    for is_hidden in (True, False):
        page.evaluate(SET_HIDDEN, is_hidden)
    stage.thing("components/cp-1/etcd").click()
    expect(stage.because.first).to_be_visible()

    levels = [message["level"] for message in proxy.sent if message["do"] == "attend"]
    assert levels[:3] == ["hidden", "map", "closer"]
    counts = [message["number"] for message in proxy.sent if message["do"] == "seen"]
    assert counts == sorted(set(counts))
    assert counts[-1] <= len(proxy.received)


@pytest.fixture
def small_site(tmp_path, monkeypatch) -> Iterator[Server]:
    """A server that runs one cluster."""
    with monkeypatch.context() as patch:
        patch.setenv("K8SARCH_CLUSTERS", "1")
        server = Server(tmp_path).start()
        yield server
    server.stop()


def test_pages_wait_for_a_full_and_for_a_killed_server(small_site: Server, new_page: Callable[..., Page]):
    first, second = new_page(), new_page()
    stage = open_new(first, small_site)

    continue_after_a_kill(stage, small_site)
    wait_in_the_queue(second, small_site)
    first.close()

    expect(Stage(second).wait_until_live().part("connection")).to_be_hidden()


def continue_after_a_kill(stage: Stage, server: Server) -> None:
    banner = stage.part("connection")
    stage.inject("power_off", "worker-2")
    stage.open_tab("events")
    expect(stage.root.locator("li.act", has_text="You cut the power of worker-2")).to_have_count(1)
    acts, shown_at = stage.acts, stage.now

    server.kill()
    expect(banner).to_contain_text("Connection lost")
    expect(banner).to_contain_text("The picture shows")
    stage.press("speed:60")
    expect(stage.part("toast")).to_contain_text("nothing was done")
    server.start()

    expect(banner).to_contain_text("Caught up")
    assert stage.now > shown_at - CLOCK_KEPT
    assert stage.acts == acts


def wait_in_the_queue(page: Page, server: Server) -> None:
    page.goto(server.address)
    stage = Stage(page)
    expect(stage.part("connection")).to_contain_text("This server is full. You are number 1 in the queue.")
    expect(stage.machine("worker-1")).to_have_text("worker-1")
    expect(stage.drawing.locator("[data-ready]")).to_have_count(0)  # nothing is known about it yet
    page.get_by_role("button", name="Cut the power").click()
    expect(stage.part("toast")).to_contain_text("your cluster has not started yet")


@pytest.fixture
def toggle_frozen(site: Server) -> Iterator[Callable[[], None]]:
    """A function that freezes the server's process without closing its sockets, or resumes it."""
    is_frozen = False

    def toggle() -> None:
        nonlocal is_frozen
        is_frozen = not is_frozen
        site.process.send_signal(signal.SIGSTOP if is_frozen else signal.SIGCONT)

    yield toggle
    if is_frozen:
        toggle()


def test_pages_detect_an_unresponsive_server_and_reconnect(
    site: Server, classroom: Classroom, toggle_frozen: Callable[[], None]
):
    learner = classroom.add_learner()
    with learner.expect_websocket(lambda socket: "/ws/lessons/" in socket.url) as opened:
        learner.goto(f"{site.address}{LESSON}")
    stage = Stage(learner).wait_until_live()
    instructor, projector = classroom.open_console(), classroom.open_projector()
    states = [page.locator("[data-connection-state]") for page in (instructor, projector)]
    banner, bar = stage.root.locator("[data-part=connection]"), learner.locator("#class-bar-lost")

    for _ in range(4):  # a new lesson is quiet for longer than a page waits for a silent server
        with opened.value.expect_event("framereceived", lambda text: '"beat"' in str(text)):
            pass
    expect(stage.root.locator("[data-live]")).to_have_text("Paused")

    toggle_frozen()
    expect(banner).to_contain_text("The picture shows")
    expect(bar).to_be_visible()
    for state in states:
        expect(state).to_contain_text("This page shows how things were at")
    toggle_frozen()
    expect(banner).to_contain_text("Caught up")
    expect(bar).to_be_hidden()
    for state in states:
        expect(state).to_be_empty()
