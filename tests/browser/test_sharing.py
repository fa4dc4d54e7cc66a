"""A person shares a moment by its link, or embeds it in another site."""

import threading
from collections.abc import Iterator
from functools import partial
from http.server import ThreadingHTTPServer

import pytest
from playwright.sync_api import FrameLocator, Page, expect

from tests.browser.conftest import QuietHandler
from tests.browser.sandboxes import open_after_power_cut, read_moment_link
from tests.browser.stage import Picture, Stage

# A page that is served over plain HTTP has no clipboard.
REMOVE_CLIPBOARD = """() => {
  Object.defineProperty(Navigator.prototype, 'clipboard', { get: () => undefined });
  document.execCommand = () => false;
}"""


def test_moment_is_shown_replayed_and_continued_in_another_browser(site, page, new_page, take_pictures):
    stage, visitor = open_after_power_cut(page, site), new_page()
    link = copy_the_link(page)
    select_the_link_without_a_clipboard(page, link)

    visitor.goto(link)
    moment = expect_the_same_picture(visitor, stage)
    take_pictures(visitor, "moment")
    look_at_the_moment(moment)
    visitor.get_by_role("button", name="Replay").click()
    expect(visitor.locator(".outcome")).to_contain_text("it is identical")

    visitor.get_by_role("button", name="Continue from here").click()
    visitor.wait_for_url("**/sandboxes/*/")
    expect_the_same_picture(visitor, stage)


def copy_the_link(page: Page) -> str:
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    link = read_moment_link(page)
    assert page.evaluate("navigator.clipboard.readText()") == link
    return link


def select_the_link_without_a_clipboard(page: Page, link: str) -> None:
    page.evaluate(REMOVE_CLIPBOARD)
    page.locator(".toolbar [data-act='moment']").click()
    dialog = page.get_by_role("dialog", name="Link to this moment")
    expect(dialog).to_contain_text("copy it by hand")
    expect(dialog.get_by_label("Link", exact=True)).to_be_focused()
    assert page.evaluate("getSelection().toString()").startswith(link.partition("/moments/")[0])


def expect_the_same_picture(page: Page, original: Stage) -> Stage:
    stage = Stage(page).wait_until_live()
    stage.wait_for_instant(original.now)  # the machines are drawn before the first projection
    assert stage.read_names() == original.read_names()
    assert stage.read_states() == original.read_states()
    return stage


def look_at_the_moment(moment: Stage) -> None:
    description = moment.page.locator(".moment-line")
    expect(description).to_contain_text("A saved cluster.")
    expect(description).to_contain_text("Somebody cut the power of worker-2.")
    expect(moment.root.locator("[data-act='pause'], [data-act='play']")).to_be_hidden()
    moment.thing(min(moment.pods_on("worker-2"))).click()
    expect(moment.because.last).to_contain_text("You cut the power of worker-2")


@pytest.fixture
def other_site(tmp_path) -> Iterator[str]:
    """The URL of a site that serves `tmp_path`. For a browser, localhost and 127.0.0.1 are different sites."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=str(tmp_path)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://localhost:{server.server_port}/"
    server.shutdown()
    server.server_close()


def test_embedded_moment_works_on_another_site_without_cookies(
    site, page, new_page, other_site, tmp_path, take_pictures
):
    stage = open_after_power_cut(page, site)
    page.locator(".toolbar [data-act='moment']").click()
    field = page.get_by_label("Code to embed it in a page")
    expect(field).not_to_have_value("")
    (tmp_path / "index.html").write_text(f"<!doctype html><title>Slides</title>{field.input_value()}")
    visitor, sockets = new_page(), []
    visitor.on("websocket", lambda socket: sockets.append(socket.url))

    visitor.goto(other_site)
    frame = visitor.frame_locator("iframe")
    ask_why_in_the_frame(frame, stage)
    take_pictures(visitor, "moment-framed")
    play_the_recording(frame)
    assert sockets == []
    try_it_live(frame)

    assert visitor.context.cookies() == []


def ask_why_in_the_frame(frame: FrameLocator, original: Stage) -> None:
    picture = Picture(frame.locator("[data-stage]:not(.loading)"))
    picture.expect_off("worker-2")
    assert picture.read_states() == original.read_states()
    picture.click_machine("worker-2")
    expect(frame.locator("[data-part='because'] [data-link]").last).to_contain_text("You cut the power")
    assert frame.locator("form").count() == 0
    frame.get_by_role("button", name="Close the panel").click()


def play_the_recording(frame: FrameLocator) -> None:
    caption = frame.locator("[data-part='turning']")
    frame.get_by_role("button", name="Let time pass").click()
    expect(caption).to_contain_text("are deleted")
    frame.get_by_role("slider", name="Timeline").press("Alt+ArrowLeft")
    expect(caption).not_to_contain_text("are deleted")
    frame.get_by_role("button", name="Play (Space)").click()
    expect(caption).to_contain_text("ready")


def try_it_live(frame: FrameLocator) -> None:
    frame.get_by_role("link", name="Try it").click()
    frame.locator("[data-stage]:not(.loading, [data-still])").wait_for()
    frame.get_by_role("button", name="Let time pass").click()
    expect(frame.locator("[data-part='turning']")).to_contain_text("are deleted")
    frame.get_by_role("button", name="Terminal").click()
    frame.locator(".xterm").wait_for()
