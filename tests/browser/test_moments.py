"""Moments in the browser: sharing, embedding, replaying and continuing."""

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from playwright.sync_api import Frame, Page, expect

from tests.browser.sandboxes import open_after_power_cut, open_new, read_moment_link
from tests.browser.stage import WITHOUT_POWER, Stage

pytestmark = pytest.mark.browser

# The state, label and text of each shape. Not its position, which depends on the height of the page.
DRAWN = """root => [...root.querySelectorAll('[data-see]')].map(one => [
    one.dataset.see, one.dataset.state ?? '', one.getAttribute('class').replace(' selected', ''), one.getAttribute('aria-label'),
    [...one.querySelectorAll('text')].map(text => text.textContent).join('|'),
]).sort().map(String)"""


STATES = """root => [...root.querySelectorAll('[data-see]')].map(one =>
    `${one.dataset.see} ${one.dataset.state ?? ''} ${one.classList.contains('lost')}`).sort()"""


def drawn(page: Page | Frame) -> list[str]:
    """The shapes on a stage that stands still."""
    return page.locator("[data-part='things']").evaluate(DRAWN)


@pytest.fixture
def other_site() -> Iterator[list]:
    """A page of another site: [its URL, the HTML that it serves]."""
    page = ["", ""]

    class Handler(BaseHTTPRequestHandler):
        """Serves that page."""

        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("content-type", "text/html")
            self.end_headers()
            self.wfile.write(f"<!doctype html><title>Elsewhere</title>{page[1]}".encode())

        def log_message(self, *_: object) -> None:
            """Log nothing."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    page[0] = f"http://localhost:{server.server_port}/"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield page
    server.shutdown()
    server.server_close()


@pytest.mark.exhaustive  # tests/sandbox/engine/actions/test_moments.py has the rules
def test_moment_is_shown_replayed_and_continued_in_another_browser(site, page, new_page, take_pictures):
    stage = open_after_power_cut(page, site)
    at = stage.now
    link = read_moment_link(page)
    expected = drawn(page)
    other = new_page()
    other.goto(link)
    moment = Stage(other).wait_until_live()
    moment.wait_for_time(at)  # the machines are drawn before the first projection

    assert moment.now == at and drawn(other) == expected
    expect(moment.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    expect(moment.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    expect(other.locator(".moment-line")).to_contain_text(f"A saved cluster at {at:.1f} s")
    expect(other.locator(".moment-line")).to_contain_text("Somebody cut the power of worker-2.")
    expect(moment.root.locator("[data-act='pause'], [data-act='play']")).to_be_hidden()
    take_pictures(other, "moment")
    moment.thing(min(moment.pods_on("worker-2"))).click()
    expect(moment.because.last).to_contain_text("You cut the power of worker-2")

    other.get_by_role("button", name="Replay").click()
    expect(other.locator(".outcome")).to_contain_text("it is identical")
    other.get_by_role("button", name="Continue from here").click()
    other.wait_for_url("**/sandboxes/*/")
    own = Stage(other).wait_until_live()
    own.wait_for_time(at)
    assert own.now == at and drawn(other) == expected


def test_link_is_copied_or_selected_without_a_clipboard(site, page):
    open_new(page, site, workers=1, zones=1, shop="")
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    link = read_moment_link(page)
    assert page.evaluate("() => navigator.clipboard.readText()") == link

    # Plain http in a classroom: such a page has no clipboard at all, and no command copies.
    page.evaluate("""() => {
        Object.defineProperty(Navigator.prototype, 'clipboard', { get: () => undefined });
        document.execCommand = () => false;
    }""")
    page.locator(".toolbar [data-act='moment']").click()
    box = page.get_by_role("dialog", name="Link to this moment")
    expect(box).to_contain_text("copy it by hand")
    expect(box.get_by_label("Link", exact=True)).to_be_focused()
    assert page.evaluate("() => getSelection().toString()").startswith(site.address)


@pytest.mark.exhaustive
def test_embedded_moment_works_on_another_site_without_cookies(
    site, page, new_page, other_site, take_pictures
):
    open_after_power_cut(page, site)
    page.locator(".toolbar [data-act='moment']").click()
    other_site[1] = page.get_by_label("Code to embed it in a page").input_value()
    page.get_by_role("button", name="Close").click()
    expected = page.locator("[data-part='things']").evaluate(STATES)

    other, sockets = new_page(), []
    other.on("websocket", lambda socket: sockets.append(socket.url))
    other.goto(other_site[0])
    frame = other.frame_locator("iframe")
    frame.locator("[data-stage]:not(.loading) [data-see^='machines/worker-']").first.wait_for()
    inside = next(each for each in other.frames if "/moments/" in each.url)

    # A frame is narrower: what a shape has room for differs, what it is does not.
    assert inside.locator("[data-part='things']").evaluate(STATES) == expected
    take_pictures(other, "moment-framed")
    assert other.context.cookies() == []
    frame.locator("[data-see='machines/worker-2'] .frame").click(position={"x": 20, "y": 10})
    expect(frame.locator("[data-part='because'] [data-link]").last).to_contain_text("You cut the power")
    assert frame.locator("form").count() == 0
    frame.get_by_role("button", name="Close the panel").click()

    caption = frame.locator("[data-part='turning']")
    frame.get_by_role("button", name="Let time pass").click()
    expect(caption).to_contain_text("are deleted")
    take_pictures(other, "moment-recording")
    frame.get_by_role("slider", name="Timeline").press("Alt+ArrowLeft")
    expect(caption).not_to_contain_text("are deleted")
    frame.get_by_role("button", name="Play (Space)").click()
    expect(caption).to_contain_text("ready")
    assert sockets == []

    frame.get_by_role("link", name="Try it").click()
    frame.locator("[data-stage]:not(.loading, [data-still])").wait_for()
    frame.get_by_role("button", name="Let time pass").click()
    expect(caption).to_contain_text("are deleted")
    frame.get_by_role("button", name="Terminal").click()
    frame.locator(".xterm").wait_for()
    take_pictures(other, "moment-live")
    assert other.context.cookies() == []
