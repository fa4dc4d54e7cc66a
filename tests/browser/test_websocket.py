"""The page's WebSocket: reconnecting, acknowledgements and hidden tabs.

The server keeps running. Only this page's socket is cut, and another page keeps the cluster's clock going.
"""

import json
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage
from tests.support.servers import Server

pytestmark = pytest.mark.browser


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


def numbers_of_events(stage: Stage) -> list[str]:
    """The sequence numbers in the drawer of events, which is opened for it."""
    stage.open_tab("events")
    stage.root.locator("[data-event]").first.wait_for()
    return stage.root.locator("[data-event]").evaluate_all("all => all.map(one => one.dataset.event)")


def test_reconnect_neither_loses_nor_duplicates_events(site: Server, new_page: Callable[..., Page]):
    page = new_page()
    proxy = SocketProxy(page)
    cut = open_new(page, site)
    other = page.context.new_page()
    other.goto(page.url)
    whole = Stage(other).wait_until_live()

    cut.inject("power_off", "worker-2")
    expect(cut.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    proxy.cut()
    expect(cut.root.locator("[data-part='connection']")).to_contain_text("Connection lost")
    whole.run_at(60)
    expect(whole.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    whole.run_at(1)
    proxy.restore()

    expect(cut.root.locator("[data-part='connection']")).to_contain_text("Caught up")
    expect(cut.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    assert proxy.received[0]["kind"] == "frame" and "resumed" in proxy.received[0], (
        "the gap was replayed, not the picture sent"
    )
    whole.pause()
    cut.root.locator("[data-act='play']").wait_for()
    here, there = numbers_of_events(cut), numbers_of_events(whole)
    assert here == there and len(set(here)) == len(here)
    assert cut.pods == whole.pods


def test_page_acknowledges_messages_and_reports_its_visibility(site, new_page):
    page = new_page()
    page.add_init_script(
        "Object.defineProperty(Document.prototype, 'hidden', {configurable: true, get: () => globalThis.isAway ?? false})"
    )
    proxy = SocketProxy(page)
    stage = open_new(page, site, workers=2, zones=1)
    stage.run_at(10)
    while not any(message["do"] == "seen" for message in proxy.sent):
        stage.wait_for_time(stage.now + 5)
    page.evaluate("() => { globalThis.isAway = true; document.dispatchEvent(new Event('visibilitychange')) }")
    page.evaluate(
        "() => { globalThis.isAway = false; document.dispatchEvent(new Event('visibilitychange')) }"
    )
    stage.thing("components/cp-1/etcd").click()
    stage.until("() => document.querySelector('.things .selected')")
    page.wait_for_function("() => document.querySelector('[data-because-title]')")

    levels = [message["level"] for message in proxy.sent if message["do"] == "attend"]
    assert levels[:3] == ["hidden", "map", "closer"]
    counts = [message["number"] for message in proxy.sent if message["do"] == "seen"]
    assert counts == sorted(set(counts)) and counts and counts[-1] <= len(proxy.received)
