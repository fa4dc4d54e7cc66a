"""How pages show a full, dead or unresponsive server, and that they recover without a reload."""

import json
import signal
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.browser.layout import NEXT_FRAME
from tests.browser.people import Classroom
from tests.browser.sandboxes import open_new
from tests.browser.stage import LESSON, Stage
from tests.support.servers import Server

CLOCK_KEPT = 2  # seconds: the clock's position is written down once a second


@pytest.fixture(scope="module")
def small_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A server that runs one cluster."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("K8SARCH_CLUSTERS", "1")
        server = Server(tmp_path_factory.mktemp("small")).start()
    yield server
    server.stop()


@pytest.mark.exhaustive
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


@pytest.mark.exhaustive  # test_websocket.py cuts the connection, and tests/system/test_restart.py kills
def test_page_reconnects_after_its_server_is_killed(small_site: Server, page: Page, take_pictures):
    sent: list[dict] = []
    page.on(
        "websocket",
        lambda socket: socket.on("framesent", lambda text: sent.append(json.loads(text))),
    )
    stage = open_new(page, small_site)
    stage.inject("power_off", "worker-2")
    stage.open_tab("events")
    expect(stage.root.locator("li.act", has_text="You cut the power of worker-2")).to_have_count(1)
    acts, shown = stage.acts, stage.now

    sent.clear()
    small_site.kill()
    banner = stage.root.locator("[data-part='connection']")
    expect(banner).to_contain_text("Connection lost")
    expect(banner).to_contain_text("The picture shows")
    take_pictures(page, "sandbox-lost-connection")
    stage.press("speed:60")
    expect(stage.root.locator("[data-part='toast']")).to_contain_text("nothing was done")
    small_site.start()
    expect(banner).to_contain_text("Caught up")

    hellos = [message["since"] for message in sent if message["do"] == "hello"]
    assert len(hellos) == 1 and hellos[0] > 0, "the last change that was shown is named"
    assert stage.now > shown - CLOCK_KEPT, (
        "no change is taken back, and no more of the clock than is not kept"
    )
    assert stage.acts == acts
    stage.pause()
    fresh = page.context.new_page()
    fresh.goto(page.url)
    other = Stage(fresh).wait_until_live()
    other.root.locator("[data-act='play']").wait_for()
    other.open_tab("events")  # a narrower picture has shorter labels
    fresh.evaluate(NEXT_FRAME)
    labels = "all => all.map(one => one.getAttribute('aria-label')).sort()"
    shown_labels = [each.root.locator("[data-see]").evaluate_all(labels) for each in (stage, other)]
    assert shown_labels[0] == shown_labels[1], "a page that went on sees what a new page sees"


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
