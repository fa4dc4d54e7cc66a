"""How pages show a full or unresponsive server, and that they recover without a reload."""

import signal
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.browser.people import join, sign_in
from tests.browser.stage import LESSON, Stage
from tests.support.servers import Server


@pytest.fixture
def small_site(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Iterator[Server]:
    """A server that runs one cluster."""
    monkeypatch.setenv("K8SARCH_CLUSTERS", "1")
    server = Server(tmp_path_factory.mktemp("small")).start()
    yield server
    server.stop()


def test_full_server_shows_the_queue_and_admits_the_next_page(
    small_site: Server, new_page: Callable[..., Page]
):
    first, second = new_page(), new_page()
    first.goto(small_site.address)
    expect(first.locator("[data-stage]:not(.loading)")).to_be_visible()

    second.goto(small_site.address)
    waiting = second.locator("[data-part=connection]")
    expect(waiting).to_contain_text("This server is full. You are number 1 in the queue.")
    expect(second.locator("[data-see='machines/cp-1']")).to_have_text("cp-1")  # nothing is known about it yet
    second.get_by_role("button", name="Cut the power").click()
    expect(second.locator("[data-part=toast]")).to_contain_text("your cluster has not started yet")
    first.close()

    expect(second.locator("[data-stage]:not(.loading)")).to_be_visible()
    expect(waiting).to_be_hidden()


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
    site: Server, new_page: Callable[..., Page], toggle_frozen: Callable[[], None]
):
    learner, instructor = new_page(), new_page()
    join(learner, site, "Iris")
    with learner.expect_websocket(lambda socket: "/ws/lessons/" in socket.url) as opened:
        learner.goto(f"{site.address}{LESSON}")
    stage = Stage(learner).wait_until_live()
    sign_in(instructor, site)
    projector = instructor.context.new_page()
    projector.goto(f"{instructor.url.partition('?')[0]}projector/")
    states = [page.locator("[data-connection-state]") for page in (instructor, projector)]
    banner, bar = stage.root.locator("[data-part=connection]"), learner.locator("#class-bar-lost")

    stage.pause()
    for _ in range(4):  # a paused cluster is quiet for longer than a page waits for a silent server
        with opened.value.expect_event("framereceived", lambda text: '"beat"' in str(text)):
            pass
    expect(stage.root.locator("[data-part=transport]")).to_contain_text("Paused.")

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
