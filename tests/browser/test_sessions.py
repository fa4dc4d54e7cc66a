"""The replay of a class session."""

import re
import time

from playwright.sync_api import Locator, expect

from tests.support.timeouts import TIMEOUT

from .axe import axe_violations


def wait_until_recorded(place: Locator, text: str) -> None:
    """Reload the session's replay until `place` contains `text`."""
    page = place.page
    address = f"{page.url.partition('?')[0]}?at=21600"
    deadline = time.monotonic() + TIMEOUT
    while text not in " ".join(place.all_inner_texts()):
        assert time.monotonic() < deadline, f"{text} was not recorded"
        page.goto(address)


def test_session_replay_leads_to_a_learners_cluster(classroom):
    page, stage = classroom.open_console(), classroom.open_lesson()
    page.get_by_text("This session").click()
    page.get_by_label("Description of this moment").fill("Amara has begun")
    classroom.press("Bookmark")
    expect(page.locator("#session-state")).to_contain_text("Amara has begun")
    at = f"at {stage.now:.1f} s"
    page.get_by_role("link", name="Sessions", exact=True).click()
    expect(page.locator(".session-rows")).to_contain_text("in progress")
    page.get_by_role("link", name="Replay").first.click()
    slider, wall = page.get_by_label("Second of the session"), page.locator("#snapshot")
    mark, moment = page.locator(".event.is-mark"), wall.get_by_role("button", name="Open the cluster")
    wait_until_recorded(moment, at)
    classroom.open_console()
    page.get_by_text("This session").click()
    classroom.press("End the session")
    expect(page.locator("#session-state")).to_contain_text("No session is running")
    page.get_by_role("link", name="Sessions", exact=True).click()
    page.get_by_role("link", name="Replay").first.click()

    expect(mark).to_contain_text("Amara has begun")
    mark.get_by_role("link").click()
    expect(wall).to_have_attribute("data-second", mark.get_attribute("data-at"))
    expect(mark).to_have_class(re.compile("is-now"))
    slider.focus()
    page.keyboard.press("Home")
    expect(wall).to_have_attribute("data-second", "0")
    page.keyboard.press("]")
    expect(slider).not_to_have_value("0")
    slider.focus()
    page.keyboard.press("End")
    expect(wall).to_have_attribute("data-second", slider.get_attribute("max"))
    assert f"at={slider.get_attribute('max')}" in page.url

    assert axe_violations(page) == []

    page.get_by_label("Description of this moment").fill("the end")
    page.get_by_role("button", name="Bookmark", exact=True).click()
    expect(page.locator(".event.is-mark", has_text="the end")).to_have_class(re.compile("is-now"))

    expect(moment).to_contain_text(at)
    moment.click()
    expect(page.get_by_text(f"Amara's cluster at {at.removeprefix('at ')}")).to_be_visible()
