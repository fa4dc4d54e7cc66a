"""From pasted YAML to the run of a failure, and back to its cell."""

import re

from playwright.sync_api import Page, expect

from k8sarch import paths
from tests.browser.axe import axe_violations
from tests.browser.layout import NARROWEST, find_narrow_problems
from tests.browser.stage import Stage
from tests.support.servers import Server


def test_pasted_export_gets_a_report_whose_runs_can_be_watched(site: Server, page: Page, take_pictures):
    page.goto(f"{site.address}/sandboxes/import/")
    page.get_by_label("Drop or choose files").set_input_files(
        {"name": "bad.yaml", "mimeType": "text/yaml", "buffer": b"kind: [Pod"}
    )
    longer_than_a_field = (paths.EXAMPLES / "export.yaml").read_text() + f"# {'€' * 70}\n" * 1000
    page.get_by_label("Or paste YAML").evaluate("(field, text) => (field.value = text)", longer_than_a_field)
    page.get_by_role("button", name="Preview").click()
    expect(page.get_by_role("alert")).to_contain_text("bad.yaml:")
    page.get_by_label("Drop or choose files").set_input_files([])
    page.get_by_role("button", name="Preview").click()
    expect(page.locator("#result")).to_contain_text("2 workloads are ready")
    page.get_by_label("Or paste YAML").clear()
    problems = axe_violations(page)
    take_pictures(page, "import", phone_at="#result")

    page.get_by_role("button", name="Create the sandbox").click()
    expect(page.get_by_role("link", name="Download")).to_be_visible()
    page.locator("#cell-0-0").focus()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    expect(page.locator("#detail")).to_contain_text("All replicas on one node")
    expect(page.locator("#cell-0-1")).to_be_focused()
    expect(page).to_have_url(re.compile("cell=0-1"))
    problems += axe_violations(page) + find_narrow_problems(page, NARROWEST)
    take_pictures(page, "report")

    page.get_by_role("button", name="Watch it happen").click()
    expect(Stage(page).wait_until_live().thing("machines/worker-1")).to_contain_text("no power")
    page.get_by_role("link", name="Failure report").click()
    expect(page.locator("#cell-0-1")).to_have_attribute("aria-current", "true")
    assert problems == []
