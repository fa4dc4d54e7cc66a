"""The map of the course, and the reference pages of the components."""

import pytest
from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE

pytestmark = pytest.mark.browser


@pytest.mark.exhaustive
def test_keyboard_leads_from_the_map_to_a_reference_page(site, new_page):
    page = new_page(viewport=PHONE)
    page.goto(f"{site.address}/course/")

    page.get_by_role("button", name="Module 5 kubelet").press("Enter")
    lessons = page.get_by_role("dialog", name="kubelet")
    expect(lessons.get_by_role("link", name="Memory limits and OOMKilled")).to_be_in_viewport()
    found = axe_violations(page, ":popover-open, dialog[open]")
    lessons.get_by_role("link", name="Reference: kubelet").press("Enter")

    expect(page.get_by_role("heading", level=1)).to_have_text("kubelet")
    expect(page.get_by_role("switch")).to_be_enabled()
    found += axe_violations(page)
    assert not found, "\n".join(found)
    assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"]


def test_the_switch_stops_the_component_of_this_page_only(site, page):
    switch, output = page.get_by_role("switch"), page.locator("[data-component] [data-output]")
    run = page.locator("[data-component]").get_by_role("button", name="Run")
    page.goto(f"{site.address}/components/api-server/")
    switch.click()
    expect(switch).to_be_checked()

    page.goto(f"{site.address}/components/scheduler/")
    run.click()
    expect(output).to_have_text("deployment.apps/web scaled")

    page.goto(f"{site.address}/components/api-server/")
    expect(switch).to_be_checked()
    run.click()
    expect(output).to_contain_text("the server")
    page.locator("[data-component]").get_by_role("button", name="Start over").click()
    expect(switch).not_to_be_checked()
    run.click()
    expect(output).to_contain_text("Running")
