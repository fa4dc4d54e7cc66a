"""The header of a sandbox page: breadcrumbs, actions, the theme and keyboard shortcuts."""

import pytest
from playwright.sync_api import expect

from tests.browser.sandboxes import open_new

pytestmark = pytest.mark.browser
ACTIONS = ("moment", "add", "recent", "keys", "print")


def test_header_names_the_cluster_and_shows_each_action_once(site, page):
    open_new(page, site, name="Shop")

    expect(page.locator(".crumbs [aria-current]")).to_have_text("Shop")
    page.get_by_label("Menu", exact=True).first.click()
    for act in ACTIONS:
        expect(page.locator(f".head [data-act='{act}']")).to_be_visible()
    expect(page.get_by_role("link", name="Course")).to_be_visible()
    page.get_by_role("button", name="Dark theme").click()
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")


def test_shortcuts_are_listed_and_letter_keys_can_be_disabled(site, static_address, page):
    page.goto(f"{static_address}/static/")  # the site serves only the bundles
    bound = page.evaluate("""async () => {
        const { ACTIONS_BY_KEY, SHORTCUTS_BY_KEY } = await import('/static/js/sandbox/input/keymap.js');
        return [...Object.keys(SHORTCUTS_BY_KEY), ...Object.keys(ACTIONS_BY_KEY)];
    }""")
    stage = open_new(page, site)
    keys = page.get_by_role("dialog", name="Keyboard shortcuts")
    stage.thing("machines/worker-1").focus()
    page.keyboard.press("?")
    expect(keys).to_be_visible()
    named = keys.locator("kbd").all_inner_texts()
    assert not {letter.upper() for letter in bound} - set(named), "every bound letter is listed"

    keys.get_by_role("checkbox").uncheck()
    page.keyboard.press("Escape")
    expect(keys).to_be_hidden()
    expect(stage.thing("machines/worker-1")).to_be_focused()
    page.keyboard.press("?")
    page.keyboard.press("/")
    expect(keys).to_be_hidden()
    expect(stage.root.locator(".terminal-pane")).to_have_count(0)

    page.reload()
    stage.wait_until_live()
    stage.thing("machines/worker-1").focus()
    page.keyboard.press("?")
    page.keyboard.press("Space")
    stage.root.locator("[data-act='play']").wait_for()
    expect(keys).to_be_hidden()


def test_menu_stays_inside_a_low_window_and_closes(site, new_page):
    page = new_page(viewport={"width": 640, "height": 360})
    page.goto(f"{site.address}/join/")
    opener, menu = page.locator(".head-menu > summary"), page.locator(".head-menu > nav")
    opener.click()
    expect(menu).to_be_in_viewport(ratio=1)
    page.keyboard.press("Escape")
    expect(menu).to_be_hidden()
    opener.click()
    page.mouse.click(5, 200)
    expect(menu).to_be_hidden()
