"""The owner graph, whose boxes link back to the stage, and the printable moment."""

import pytest
from playwright.sync_api import expect

from tests.browser.stage import Stage
from tests.browser.test_sandbox import open_new

pytestmark = pytest.mark.browser


def test_owner_graph_links_back_to_the_stage(site, page):
    stage = open_new(page, site, seed=7)
    stage.pause()
    pod = next(pod for pod in stage.pods if "/web-" in pod)
    stage.thing(pod).click()
    stage.press(f"graph:{pod}")
    drawing = page.get_by_role("dialog").locator(".owners svg")
    expect(drawing).to_contain_text("Deployment, 3 of 3 ready")
    expect(page.get_by_role("link", name="Download as SVG")).to_be_visible()

    drawing.locator("a[href$='#see=nodes/worker-1'], a[href*='#see=nodes/']").first.click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(stage.root.locator("[data-because-title]")).to_contain_text("worker-")


def test_url_fragment_selects_an_object(site, page):
    open_new(page, site, seed=7)
    page.goto(f"{page.url}#see=nodes/worker-3")
    page.reload()
    stage = Stage(page).wait_until_live()

    expect(stage.root.locator("[data-because-title]")).to_contain_text("worker-3")


def test_paper_shows_only_the_scene(site, page, take_pictures):
    stage = open_new(page, site, name="Shop", seed=7)
    stage.pause()
    page.emulate_media(media="print")

    expect(stage.thing("machines/worker-4")).to_be_visible()
    expect(stage.root.locator(".dock")).to_be_hidden()
    take_pictures(page, "print")
