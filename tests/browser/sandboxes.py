"""Opens sandboxes in a browser, and reads the links to their moments."""

from playwright.sync_api import Page, expect

from tests.browser.people import post
from tests.browser.stage import Stage
from tests.support.servers import Server


def open_new(page: Page, site: Server, name: str = "Mine", **fields: object) -> Stage:
    """Create a sandbox and wait for its picture. `fields` replace the initial values of the form."""
    initial = {"control_planes": 3, "workers": 4, "zones": 2, "seed": 1, "shop": "on"}
    created = post(page, f"{site.address}/sandboxes/", name=name, **{**initial, **fields})
    page.goto(created.url)
    return Stage(page).wait_until_live()


def open_after_power_cut(page: Page, site) -> Stage:
    """Open a sandbox and pause it a minute after worker-2 lost its power."""
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    stage.stand_at(stage.now + 65)
    page.keyboard.press("Escape")
    return stage


def read_moment_link(page: Page) -> str:
    """The link to what is shown, as the pop-up gives it."""
    page.locator(".toolbar [data-act='moment']").click()
    box = page.get_by_role("dialog", name="Link to this moment")
    expect(box).to_be_visible()
    link = box.get_by_label("Link", exact=True).input_value()
    box.get_by_role("button", name="Close").click()
    expect(box).to_be_hidden()
    return link
