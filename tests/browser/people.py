"""Joining a class as a learner, and signing in as an instructor."""

import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from urllib.parse import urljoin

from playwright.sync_api import APIResponse, Page, expect

from tests.browser.stage import LESSON, Stage
from tests.support.servers import Server


def post(page: Page, url: str, **fields: object) -> APIResponse:
    """Send a form with the cookies of a page, and follow its redirect. That is much cheaper than filling it in."""
    response = page.request.post(url, form={**set_csrf_token(page, url), **fields})
    assert response.ok, f"{url} answers {response.status}"
    return response


def post_file(page: Page, url: str, text: str, **fields: str) -> APIResponse:
    """Like `post`, with `text` in the field "file"."""
    file = {"name": "upload.txt", "mimeType": "text/plain", "buffer": text.encode()}
    response = page.request.post(url, multipart={**set_csrf_token(page, url), "file": file, **fields})
    assert response.ok, f"{url} answers {response.status}"
    return response


def set_csrf_token(page: Page, url: str) -> dict[str, str]:
    """Set the cookie, and return the field of a form that matches it."""
    token = "t" * 32  # Django only compares the two
    page.context.add_cookies([{"name": "k8sarch_csrf", "value": token, "url": urljoin(url, "/")}])
    return {"csrfmiddlewaretoken": token}


def join(page: Page, site: Server, nickname: str) -> None:
    """Enter the demo class by its code, under a nickname that nobody else has there."""
    page.goto(f"{site.address}/join/")
    page.get_by_label("Join code").fill(site.join_code())
    page.get_by_label("Nickname").fill(nickname)
    page.get_by_role("button", name="Join", exact=True).click()
    expect(page.locator(".notice.success")).to_contain_text(nickname)


def sign_in(page: Page, site: Server) -> None:
    """Sign in as the demo class's instructor and open its overview."""
    name, password = site.login()
    page.goto(f"{site.address}/sign-in/?next=/teach/")
    page.get_by_label("name").first.fill(name)
    page.get_by_label("password").fill(password)
    page.keyboard.press("Enter")
    page.get_by_role("link", name="Demo class").first.click()
    page.wait_for_url("**/teach/classes/*/")


class Classroom:
    """A new class, so that a test does not meet what others have left. `console` is its instructor's page, which
    stays blank until `open_console()`."""

    def __init__(
        self, site: Server, new_page: Callable[..., Page], name: str = "An hour", lesson: str = ""
    ) -> None:
        self.site, self.new_page = site, new_page
        self.console = new_page()
        username, password = site.login()
        post(self.console, f"{site.address}/sign-in/", username=username, password=password)
        created = post(self.console, f"{site.address}/teach/classes/new/", name=name)
        self.address = created.url.partition("?")[0]
        self.code = re.search(r'class="code">([^<]+)', created.text())[1]
        if lesson:
            self.teach(lesson)

    def teach(self, lesson: str, *, is_alone: bool = True) -> None:
        """Bring the class to a lesson."""
        post(self.console, f"{self.address}live/begin/", lesson=lesson, is_alone="on" * is_alone)

    def open_console(self) -> Page:
        self.console.goto(f"{self.address}live/")
        return self.console

    def open_projector(self) -> Page:
        projector = self.console.context.new_page()
        projector.goto(f"{self.address}projector/")
        return projector

    def add_learner(self, nickname: str = "Amara", **options: object) -> Page:
        """Return the blank page of a new member. `options` are those of `new_page`."""
        page = self.new_page(**options)
        post(page, f"{self.site.address}/join/", code=self.code, nickname=nickname)
        return page

    def open_lesson(self, nickname: str = "Amara", **options: object) -> Stage:
        """Return the stage of a new member in lesson 6.1."""
        page = self.add_learner(nickname, **options)
        page.goto(self.site.address + LESSON)
        return Stage(page).wait_until_live()

    def plan_term(self) -> None:
        """Apply the plan of twelve weeks, so that the class is in its second week."""
        starts = datetime.now(UTC) - timedelta(days=10)
        post(
            self.console,
            f"{self.address}term/plan/",
            time_zone="Europe/Berlin",
            starts_at=f"{starts:%Y-%m-%d}T10:00",
            points=10,
            participation_percent=30,
            late_penalty=10,
        )

    def press(self, name: str) -> None:
        """Click a button of the console."""
        self.console.get_by_role("button", name=name).click()

    def submit(self, dialog: str, button: str, **fields: str) -> None:
        """Open a dialog of the console by the name of its button, fill in its fields, and send it."""
        self.press(dialog)
        form = self.console.locator("dialog[open]")
        for name, value in fields.items():
            form.locator(f"[name={name}]").fill(value)
        form.get_by_role("button", name=button).click()
        expect(form).to_have_count(0)
