"""A person imports an application, reads its failure report, tries a patch and watches a failure."""

import re

from playwright.sync_api import Page, expect

from k8sarch import paths
from tests.browser.axe import axe_violations
from tests.browser.layout import NARROWEST, find_narrow_problems
from tests.browser.stage import Stage
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS


def test_pasted_export_gets_a_report_with_a_proved_patch(site, page, take_pictures):
    page.goto(f"{site.address}/sandboxes/import/")

    paste_an_export_beside_a_broken_file(page)
    preview_without_the_file(page)
    take_pictures(page, "import", phone_at="#result")
    page.get_by_role("button", name="Create the sandbox").click()
    expect(page.get_by_role("link", name="Download")).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
    choose_a_cell_by_keyboard(page)
    take_pictures(page, "report")
    try_the_patch(page)
    watch_the_failure_and_return(page)


def paste_an_export_beside_a_broken_file(page: Page) -> None:
    page.get_by_label("Drop or choose files").set_input_files(
        {"name": "bad.yaml", "mimeType": "text/yaml", "buffer": b"kind: [Pod"}
    )
    longer_than_a_field = (paths.EXAMPLES / "export.yaml").read_text() + f"# {'€' * 70}\n" * 1000
    page.get_by_label("Or paste YAML").evaluate("(field, text) => (field.value = text)", longer_than_a_field)
    page.get_by_role("button", name="Preview").click()
    expect(page.get_by_role("alert")).to_contain_text("bad.yaml:")


def preview_without_the_file(page: Page) -> None:
    page.get_by_label("Drop or choose files").set_input_files([])
    page.get_by_role("button", name="Preview").click()
    expect(page.locator("#result")).to_contain_text("2 workloads are ready")
    page.get_by_label("Or paste YAML").clear()
    assert axe_violations(page) == []


def choose_a_cell_by_keyboard(page: Page) -> None:
    page.locator("#cell-0-0").focus()
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Enter")
    expect(page.locator("#detail")).to_contain_text("All replicas on one node")
    expect(page.locator("#cell-0-1")).to_be_focused()
    expect(page).to_have_url(re.compile("cell=0-1"))
    assert axe_violations(page) + find_narrow_problems(page, NARROWEST) == []


def try_the_patch(page: Page) -> None:
    page.get_by_role("link", name="Try the patch on a copy").click()
    expect(page.locator("#detail")).to_contain_text("Better:", timeout=BACKGROUND_TIMEOUT_MS)


def watch_the_failure_and_return(page: Page) -> None:
    page.get_by_role("button", name="Watch it happen").click()
    Stage(page).wait_until_live().expect_off("worker-1")
    page.get_by_role("link", name="Failure report").click()
    expect(page.locator("#cell-0-1")).to_have_attribute("aria-current", "true")
