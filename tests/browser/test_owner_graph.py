"""The owner graph, whose boxes link back to the stage."""

import pytest
from playwright.sync_api import expect

from tests.browser.sandboxes import open_new

pytestmark = pytest.mark.browser


def test_owner_graph_links_back_to_the_stage(site, page):
    stage = open_new(page, site)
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
