"""A real server, and a real Chromium that looks at it.

Contract: everything here ends with this folder's last test. A Chromium driven by Playwright's plain functions
keeps an event loop running in the process, under which Django's database and coroutine tests refuse to work;
hence package scope and no wider, and no database in a browser test: it uses the pages, or asks the server.
"""

import threading
from collections.abc import Callable, Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import (
    APIResponse,
    Browser,
    ConsoleMessage,
    Page,
    Request,
    Route,
    expect,
    sync_playwright,
)

from tests.support.browsers import start_chromium
from tests.support.patience import PATIENCE
from tests.support.servers import Server

ROOT = Path(__file__).parents[2]
DESKTOP = {"width": 1440, "height": 900}
PHONE = {"width": 390, "height": 844}
Ask = Callable[..., Any]
SCREENSHOTS = Path(__file__).parent / "screenshots"

expect.set_options(timeout=1000 * PATIENCE)


@pytest.fixture(scope="package")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """The whole site, with a database of its own; `site.address` is where."""
    server = Server(tmp_path_factory.mktemp("site")).start()
    yield server
    server.stop()


@pytest.fixture(scope="package")
def chromium() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        browser = start_chromium(playwright)
        yield browser
        browser.close()


class Quiet(SimpleHTTPRequestHandler):
    """Serves files and tells nobody."""

    def log_message(self, format: str, *args: object) -> None:
        """Nothing."""


@pytest.fixture(scope="package")
def static_address() -> Iterator[str]:
    """Where the project's folder is served."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=str(ROOT)))
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    server.server_close()
    thread.join()


@pytest.fixture(scope="module")
def ask(chromium: Browser, static_address: str) -> Iterator[Ask]:
    """`ask("stage/scene.js", "(module, given) => …", given)`: what the function returns, in a bare page."""
    context = chromium.new_context()
    page = context.new_page()
    page.goto(f"{static_address}/static/js/sandbox/")

    def asked(module: str, function: str, given: Any = None) -> Any:
        address = f"{static_address}/static/js/sandbox/{module}"
        call = f"async ([address, given]) => ({function})(await import(address), given)"
        return page.evaluate(call, [address, given])

    yield asked
    context.close()


class Late:
    """Answers that the server has given, and that reach the page when they are let go:
    `page.route("**/predict/", late := Late())`."""

    def __init__(self) -> None:
        self.held: list[tuple[Route, APIResponse]] = []

    def __call__(self, route: Route) -> None:
        self.held.append((route, route.fetch(max_redirects=0)))

    def let_go(self) -> None:
        """They arrive now, in the order in which they were asked for, and the page has done what it does."""
        assert self.held, "nothing was asked for"
        for route, response in self.held:
            page = route.request.frame.page
            with page.expect_event("requestfinished", lambda request, asked=route.request: request == asked):
                route.fulfill(response=response)
            page.evaluate("() => new Promise(requestAnimationFrame)")
        self.held.clear()


class Wrongs:
    """What no page may do: ask another host, break the content policy, throw, or lose a part that was sent to
    it because there is no place for it."""

    def __init__(self) -> None:
        self.seen: list[str] = []

    def watch(self, page: Page) -> None:
        """Note from now on every wrong that `page` does."""
        page.on("request", self.note_request)
        page.on("console", self.note_console)
        page.on("pageerror", lambda error: self.seen.append(f"threw {error}"))

    def note_request(self, request: Request) -> None:
        address = urlsplit(request.url)
        if address.scheme in ("http", "https", "ws", "wss") and address.hostname != "127.0.0.1":
            self.seen.append(f"asked {request.url}")

    def note_console(self, message: ConsoleMessage) -> None:
        told = ("Content Security Policy", "htmx:oobErrorNoTarget")
        if message.type == "error" and any(each in message.text for each in told):
            self.seen.append(f"{message.location.get('url')}: {message.text}")


@pytest.fixture
def new_page(chromium: Browser) -> Iterator[Callable[..., Page]]:
    """Opens a page of another person: `new_page(viewport=PHONE, color_scheme="dark")`, cookies of its own."""
    contexts = []
    wrongs = Wrongs()

    def opened(**options: object) -> Page:
        context = chromium.new_context(**{"viewport": DESKTOP, "reduced_motion": "reduce", **options})
        contexts.append(context)
        page = context.new_page()
        page.set_default_timeout(1000 * PATIENCE)
        wrongs.watch(page)
        return page

    yield opened
    for context in contexts:
        context.close()
    assert not wrongs.seen, "\n".join(wrongs.seen)


@pytest.fixture
def page(new_page: Callable[..., Page]) -> Page:
    """One person's page, 1440x900."""
    return new_page()


@pytest.fixture
def take_pictures(request: pytest.FixtureRequest) -> Callable[..., None]:
    """`take_pictures(page, "home")`: at both sizes, light and dark, to be looked at; not committed.

    Nothing is taken without `--screenshots`. `phone_at` is what a phone is scrolled to, where the page is
    longer than its screen. With `at_own_size`, the page keeps its size.
    """
    is_asked = request.config.getoption("--screenshots")

    def taken(page: Page, name: str, phone_at: str = "body", *, at_own_size: bool = False) -> None:
        if not is_asked:
            return
        SCREENSHOTS.mkdir(exist_ok=True)
        viewports = [page.viewport_size] if at_own_size else [DESKTOP, PHONE]
        for viewport in viewports:
            page.set_viewport_size(viewport)
            if viewport is PHONE:
                page.locator(phone_at).evaluate("element => element.scrollIntoView()")
            for scheme in ("light", "dark"):
                page.emulate_media(color_scheme=scheme)
                page.screenshot(path=SCREENSHOTS / f"{name}-{viewport['width']}-{scheme}.png")
        page.set_viewport_size(viewports[0])
        page.emulate_media(color_scheme="light")

    return taken
