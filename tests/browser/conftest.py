"""Fixtures of the browser tests: a real server and a real Chromium.

Playwright's synchronous API keeps an event loop running, under which Django's database and coroutine tests
refuse to work. So these fixtures have at most package scope, and browser tests do not use the ORM.
"""

import threading
import time
from collections.abc import Callable, Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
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

from tests.browser.people import Classroom
from tests.support.browsers import start_chromium
from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT

ROOT = Path(__file__).parents[2]
DESKTOP = {"width": 1440, "height": 900}
PHONE = {"width": 390, "height": 844}
SCREENSHOTS = Path(__file__).parent / "screenshots"
# A page of a test is closed before optimised JavaScript has paid for its compilation.
NO_OPTIMISING_COMPILERS = "--js-flags=--max-opt=1"

expect.set_options(timeout=1000 * TIMEOUT)


@pytest.fixture(scope="package")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """The whole site, with its own database, at `site.address`."""
    server = Server(tmp_path_factory.mktemp("site")).start()
    yield server
    server.stop()


@pytest.fixture(scope="package")
def chromium() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        browser = start_chromium(playwright, NO_OPTIMISING_COMPILERS)
        yield browser
        browser.close()


class QuietHandler(SimpleHTTPRequestHandler):
    """Serve files without logging."""

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing."""


@pytest.fixture(scope="package")
def static_address() -> Iterator[str]:
    """The URL of a file server for the project's folder."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=str(ROOT)))
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    server.server_close()
    thread.join()


class DelayedResponses:
    """A route handler that holds responses back until `release()`.

    Usage: `page.route("**/predict/", delayed := DelayedResponses(page))`.
    """

    def __init__(self, page: Page) -> None:
        self.page = page
        self.held: list[tuple[Route, APIResponse]] = []

    def __call__(self, route: Route) -> None:
        self.held.append((route, route.fetch(max_redirects=0)))

    def wait(self) -> None:
        """Wait until the server has responded to a request."""
        deadline = time.monotonic() + TIMEOUT
        while not self.held:
            assert time.monotonic() < deadline, "no request was answered"
            self.page.evaluate("() => new Promise(requestAnimationFrame)")  # lets the handler run

    def release(self) -> None:
        """Deliver the responses in the order of their requests, and wait until the page has handled them."""
        self.wait()
        page = self.page
        for route, response in self.held:
            with page.expect_event("requestfinished", lambda request, asked=route.request: request == asked):
                route.fulfill(response=response)
            page.evaluate("() => new Promise(requestAnimationFrame)")
        self.held.clear()


class PageErrors:
    """Collects what no page may do: request another host, violate the Content Security Policy, throw an
    exception, or receive an htmx fragment that has no target.
    """

    def __init__(self) -> None:
        self.seen: list[str] = []

    def watch(self, page: Page) -> None:
        page.on("request", self.note_request)
        page.on("console", self.note_console)
        page.on("pageerror", lambda error: self.seen.append(f"threw {error}"))

    def note_request(self, request: Request) -> None:
        address = urlsplit(request.url)
        if address.scheme in ("http", "https", "ws", "wss") and address.hostname not in (
            "127.0.0.1",
            "localhost",
        ):
            self.seen.append(f"asked {request.url}")

    def note_console(self, message: ConsoleMessage) -> None:
        markers = ("Content Security Policy", "htmx:oobErrorNoTarget")
        if message.type == "error" and any(each in message.text for each in markers):
            self.seen.append(f"{message.location.get('url')}: {message.text}")


@pytest.fixture
def new_page(chromium: Browser) -> Iterator[Callable[..., Page]]:
    """Open a page with its own cookies: `new_page(viewport=PHONE, color_scheme="dark")`.

    The test fails if the page causes any `PageErrors`.
    """
    contexts = []
    errors = PageErrors()

    def open_page(**options: object) -> Page:
        context = chromium.new_context(**{"viewport": DESKTOP, "reduced_motion": "reduce", **options})
        contexts.append(context)
        context.set_default_timeout(1000 * TIMEOUT)
        context.on("page", errors.watch)
        return context.new_page()

    yield open_page
    for context in contexts:
        context.close()
    assert not errors.seen, "\n".join(errors.seen)


@pytest.fixture
def page(new_page: Callable[..., Page]) -> Page:
    """A page of 1440x900."""
    return new_page()


@pytest.fixture
def classroom(site: Server, new_page: Callable[..., Page]) -> Classroom:
    """A new class that works alone on lesson 6.1."""
    return Classroom(site, new_page, lesson="6.1")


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
