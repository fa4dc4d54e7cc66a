"""The home page and a personal sandbox: machines, starting over, watching and deleting."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage
from tests.support.servers import Server

pytestmark = pytest.mark.browser
READING_TIME = 2500  # milliseconds; see actions/ideas.js
LAST_EVENT = "root => root.stage.turningPoint?.event"


@pytest.fixture
def opened(site: Server, page: Page) -> Callable[..., Stage]:
    """`opened(workers=2)`: one person's new sandbox."""
    return lambda **fields: open_new(page, site, **fields)


def test_home_page_takes_a_guess_and_shows_the_recovery(site, page, take_pictures):
    page.goto(site.address)
    stage = Stage(page).wait_until_live()
    counter, noticed = stage.root.locator("[data-part='counter']"), page.locator("[data-noticed]")
    expect(counter).to_be_empty()
    take_pictures(page, "home", phone_at="#stage")

    page.get_by_label("1 min").check()
    page.get_by_role("button", name="Cut the power", exact=True).click()
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    assert stage.arrive() == "A visitor gets no answer: worker-2 is dead."
    expect(counter).to_contain_text("got an error")
    stage.run_to("now the cluster notices")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    expect(noticed).to_contain_text("now the cluster notices")
    stage.run_to("the shop is complete")
    expect(page.locator("[data-answer]")).to_have_text(re.compile(r"[56]\smin \d+\ss\. You said 1\smin\."))
    expect(page.locator("[data-run]")).to_contain_text("s in case it comes back")
    take_pictures(page, "home-after")

    page.get_by_role("link", name="Start lesson 0.0").wait_for()
    page.get_by_role("link", name="Explore freely").click()
    expect(Stage(page).wait_until_live().thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)


@pytest.mark.exhaustive
def test_first_click_opens_a_sandbox_and_the_second_plays_a_recovery(site, page):
    page.clock.install()
    page.goto(f"{site.address}/join/")
    page.get_by_role("link", name="Sandbox", exact=True).click()
    stage = Stage(page).wait_until_live()
    address = page.url
    assert page.locator(":is(a, button, summary):not(svg *):visible").count() <= 25

    page.get_by_role("button", name="Cut the power of worker-2").click()
    caption = stage.root.locator("[data-part='turning']")
    expect(caption).to_be_visible()
    while stage.root.evaluate(LAST_EVENT) != "shop_complete":
        point = caption.get_attribute("data-point")
        page.clock.fast_forward(READING_TIME)
        expect(caption).not_to_have_attribute("data-point", re.compile(f"^({point})?$"))
    expect(stage.metric("ready")).to_have_text("7 of 7")

    page.goto(f"{site.address}/sandbox/")
    expect(page).to_have_url(address)


def test_largest_sandbox_without_the_shop_shows_all_machines_and_no_traffic(opened):
    stage = opened(shop="", control_planes=5, workers=8, zones=3)

    expect(stage.root.locator("[data-see^='machines/']")).to_have_count(5 + 8)
    expect(stage.root.locator("[data-part='metrics']")).to_be_empty()
    expect(stage.root.locator("[data-part='ideas'] button")).to_have_count(2)
    expect(stage.root.locator(".things")).not_to_contain_text("traffic")
    assert not stage.pods


def test_worker_is_added_and_removed(opened):
    stage = opened(workers=2, zones=1)
    stage.page.locator(".head-menu > summary").click()
    stage.page.get_by_role("button", name="Add a worker").click()
    added = stage.thing("machines/worker-3")
    expect(added).to_have_attribute("aria-label", "worker-3 Ready, worker machine")

    stage.menu("worker-3").locator("[data-act='remove-worker:worker-3']").click()
    expect(added).to_have_count(0)
    expect(stage.thing("machines/worker-2")).to_be_visible()


def test_start_over_asks_for_confirmation_and_resets(opened):
    stage = opened()
    stage.inject("power_off", "worker-2")
    expect(stage.because.first).to_be_attached()
    stage.stand_at(70)

    stage.press("start-over")
    stage.root.get_by_role("button", name="Delete all branches and start over?").click()
    stage.until("() => Number(document.querySelector('[data-clock]').dataset.at) < 60e6")
    expect(stage.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)
    expect(stage.root.locator("[data-part='because']")).to_contain_text("Select anything")


def test_instructor_can_watch_but_not_drive(classroom, take_pictures):
    driver = classroom.open_lesson("Bela")
    instructor = classroom.open_console()
    instructor.get_by_role("link", name="Bela").click()
    instructor.get_by_role("link", name="Watch", exact=True).click()
    watcher = Stage(instructor).wait_until_live()

    expect(watcher.root.locator("[data-live]")).to_contain_text("Watching")
    expect(watcher.root.locator("[data-act='speed:60']")).to_be_disabled()
    watcher.thing("machines/worker-2").locator(".frame").click(position={"x": 20, "y": 10})
    expect(watcher.because.first).to_be_visible()
    expect(watcher.root.locator("[data-part='menu']")).to_be_hidden()
    watcher.send(do="inject", fault="power_off", machine="worker-2")
    expect(watcher.root.locator("[data-part='toast']")).to_contain_text("You are watching")
    expect(driver.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)

    driver.inject("power_off", "worker-2")
    expect(watcher.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    take_pictures(instructor, "watch")

    driver.send(do="pause")
    driver.send(do="go", at=20_000_000)
    expect(watcher.root.locator("[data-clock]")).to_have_attribute("data-at", "20000000")


def test_open_page_reports_that_its_sandbox_was_deleted(opened, site, take_pictures):
    stage = opened(name="Soon gone", workers=2, zones=1)
    other = stage.page.context.new_page()
    other.goto(f"{site.address}/sandboxes/")
    take_pictures(other, "mine")
    other.get_by_role("button", name="Delete Soon gone").click()
    expect(other.get_by_role("link", name="Soon gone")).to_have_count(0)

    banner = stage.root.locator("[data-part='connection']")
    expect(banner).to_contain_text("no longer exists")
    assert stage.page.goto(stage.page.url).status == 404
