"""The header of a sandbox page: breadcrumbs, actions, the menu and keyboard shortcuts."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE
from tests.browser.people import join
from tests.browser.test_sandbox import open_new

pytestmark = pytest.mark.browser
ACTIONS = ("recent", "keys")
TOOLS = ("add", "break", "manifest", "history", "compare", "moment")


def test_header_names_the_cluster_and_shows_each_action_once(site, page):
    open_new(page, site, name="Shop")

    expect(page.locator(".crumbs [aria-current]")).to_have_text("Shop3 control-plane machines, 4 workers")
    for act in TOOLS:
        expect(page.locator(f".toolbar [data-act='{act}']")).to_be_visible()
    page.get_by_label("Menu", exact=True).first.click()
    for act in ACTIONS:
        expect(page.locator(f".head [data-act='{act}']")).to_be_visible()
    expect(page.get_by_role("link", name="Course")).to_be_visible()
    page.get_by_role("button", name="Dark theme").click()
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")


def test_header_actions_move_into_the_menu_on_a_phone(site, new_page):
    page = new_page(viewport=PHONE)
    open_new(page, site)

    expect(page.locator(".stage-head")).to_be_hidden()
    page.get_by_label("Menu", exact=True).first.click()
    page.locator(".menu-actions [data-act='keys']").click()
    expect(page.get_by_role("dialog", name="Keyboard shortcuts")).to_be_visible()
    expect(page.locator(".head-menu nav")).to_be_hidden()


def test_header_of_a_class_member_fits_every_width(site, page):
    join(page, site, "Head Ama")
    open_new(page, site, name="A cluster whose name is as long as its learner likes")

    for width in (390, 768, 1024, 1280, 1440):
        page.set_viewport_size({"width": width, "height": 900})
        for part in (".head-menu > summary", ".raise-hand > summary"):
            expect(page.locator(part), f"{part} at {width} px").to_be_in_viewport(ratio=1)


def test_a_long_lesson_title_and_the_links_leave_room_for_the_steps(site, page):
    join(page, site, "Head Ben")
    page.goto(f"{site.address}/lessons/high-availability/how-this-site-runs/")

    for width in (1024, 1280, 1440):
        page.set_viewport_size({"width": width, "height": 900})
        crumbs, tabs, step, links = page.evaluate(  # at once, because the page replaces its tabs
            "parts => parts.map((part) => document.querySelector(part).getBoundingClientRect().toJSON())",
            [".crumbs", ".step-tabs", ".step-tabs .is-current span", ".head > .nav"],
        )
        assert crumbs["x"] + crumbs["width"] <= tabs["x"], width
        assert step["x"] + step["width"] <= links["x"], width


def test_read_aloud_shows_an_alert(site, page):
    stage = open_new(page, site)
    stage.pause()
    page.get_by_label("Menu", exact=True).first.click()
    page.get_by_role("button", name="Read aloud").click()
    expect(stage.root.get_by_role("alert")).to_contain_text("At ")


def test_shortcuts_are_listed_and_letter_keys_can_be_disabled(site, static_address, page):
    page.goto(f"{static_address}/static/")  # the site serves only the bundles
    bound = page.evaluate("""async () => {
        const { ACTS, LETTERS } = await import('/static/js/sandbox/actions/keymap.js');
        return [...Object.keys(LETTERS), ...Object.keys(ACTS)];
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


def test_shortcuts_dialog_closes_on_an_outside_click(site, page: Page):
    open_new(page, site)
    page.get_by_label("Menu", exact=True).first.click()
    page.get_by_role("button", name="? Keys").click()
    keys = page.get_by_role("dialog", name="Keyboard shortcuts")
    expect(keys).to_be_visible()
    page.mouse.click(5, 450)
    expect(keys).to_be_hidden()
