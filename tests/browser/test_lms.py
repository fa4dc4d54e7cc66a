"""A browser comes from Open edX. That runs on 127.0.0.1 and we on localhost, which are different sites."""

import os
import subprocess
import sys
from contextlib import ExitStack

import pytest
from playwright.sync_api import Page, expect

from courses import catalogue
from tests.browser.axe import axe_violations
from tests.browser.conftest import DESKTOP, PageErrors
from tests.browser.stage import LESSON, Stage
from tests.support.servers import ROOT, Server
from tests.support.timeouts import TIMEOUT


@pytest.fixture
def component(lms, tmp_path, monkeypatch):
    monkeypatch.setenv("K8SARCH_LMS_NETWORKS", "127.0.0.1")
    monkeypatch.setenv("K8SARCH_LMS_TIMEOUT", str(int(TIMEOUT)))
    server = Server(tmp_path).start()
    try:
        added = lms.add_component(f"http://localhost:{server.port}")
        environment = {
            **os.environ,
            "DJANGO_SETTINGS_MODULE": "k8sarch.settings",
            "K8SARCH_DATA": str(tmp_path),
        }
        subprocess.run(
            [sys.executable, "-c", lms.registration_code(added)], cwd=ROOT, env=environment, check=True
        )
        yield added
    finally:
        server.stop()


@pytest.fixture
def browsers(chromium):
    errors = PageErrors()
    with ExitStack() as stack:
        contexts = [
            stack.enter_context(chromium.new_context(viewport=DESKTOP, reduced_motion="reduce"))
            for _ in range(2)
        ]
        for context in contexts:
            context.set_default_timeout(1000 * TIMEOUT)
            context.on("page", errors.watch)
        yield [context.new_page() for context in contexts]
    assert [each for each in errors.seen if not each.startswith("asked http://localhost:")] == []


def open_window(page: Page) -> Page:
    with page.context.expect_page() as opened:
        page.frame_locator("iframe").get_by_role("button", name="Open in a new window").click()
    return opened.value


@pytest.mark.exhaustive
def test_instructor_picks_in_a_frame_and_a_learner_gets_a_new_window(lms, component, browsers, take_pictures):
    ines, amara = browsers
    lesson = next(each for each in catalogue.current().lessons if each.url == LESSON)
    lms.enrol("ines", "instructor", name="Ines Weber")
    lms.enrol("amara", name="Amara Okafor")
    lms.enrol("birk", name="Birk Lund")

    ines.goto(lms.page_url(lms.start_url(component, "ines"), in_frame=False))
    ines.get_by_role("link", name="Launch").click()
    expect(ines.locator("main")).to_contain_text("2 learners come from the LMS")
    tab = ines.url

    page = ines.context.new_page()
    page.goto(lms.page_url(lms.start_url(component, "ines", picks=True), in_frame=True))
    window = open_window(page)
    expect(window.get_by_label("Filter by title")).to_be_visible()
    assert axe_violations(window) == []
    window.close()
    frame = page.frame_locator("iframe")
    take_pictures(page, "lms-picker")
    frame.get_by_label("Filter by title").fill("no such title")
    expect(frame.get_by_text("No title matches")).to_be_visible()
    frame.get_by_label("Filter by title").fill(lesson.title)
    frame.get_by_label(f"{lesson.number} {lesson.title}").check()
    frame.get_by_role("button", name="Add to the course").click()
    expect(frame.get_by_text("successfully saved in the LMS")).to_be_visible()

    amara.goto(lms.page_url(lms.start_url(component, "amara"), in_frame=True))
    expect(amara.frame_locator("iframe").get_by_text("signed in as Amara Okafor")).to_be_visible()
    take_pictures(amara, "lms-frame")
    assert {each.get("partitionKey") for each in amara.context.cookies()} == {"http://127.0.0.1"}
    window = open_window(amara)
    window.wait_for_url(f"**{LESSON}")
    Stage(window).wait_until_live()
    take_pictures(window, "lms-lesson")
    assert {each["name"]: each["sameSite"] for each in amara.context.cookies()}["k8sarch_session"] == "Lax"

    window.goto(window.url.replace(LESSON, "/lti/enter/"))
    expect(window.locator("main")).to_contain_text("open the link there again")
    take_pictures(window, "lms-refused")
    ines.goto(tab)
    expect(ines.get_by_role("listitem").filter(has_text=lesson.title)).to_contain_text("0 sent")
    take_pictures(ines, "lms-tab")
    assert axe_violations(ines) + axe_violations(window) == []
