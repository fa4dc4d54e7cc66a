"""The tutorial "Make an exercise", with some wrong turns."""

import re

import pytest
from playwright.sync_api import expect

from .axe import axe_violations
from .people import sign_in
from .stage import Stage

pytestmark = pytest.mark.browser
PROOF = 240_000  # milliseconds; the server gives it only a share of one core


@pytest.mark.exhaustive  # tests/courses/authoring/ has the rules
def test_from_a_sandbox_to_an_assigned_exercise(page, site, take_pictures):
    def press(name):
        page.get_by_role("button", name=name, exact=True).click()

    def look(name, within="html"):
        assert axe_violations(page, within) == []
        take_pictures(page, f"authoring-{name}")

    ended = page.locator(".proof:is(.is-proved, .is-failed)")
    sign_in(page, site)
    page.goto(f"{site.address}/teach/classes/new/")
    page.locator("#id_name").fill("Authors")
    page.keyboard.press("Enter")
    expect(page).to_have_title(re.compile("Authors"))
    page.goto(f"{site.address}/teach/")
    page.get_by_role("link", name="Make an exercise").click()
    take_pictures(page, "authoring-new")
    press("Open the sandbox")
    stage = Stage(page).wait_until_live()
    expect(stage.type("kubectl create deployment ledger --image=nginx")).to_contain_text("created")
    expect(stage.type("kubectl expose deployment ledger --port=80 --target-port=8080")).to_contain_text(
        "exposed"
    )
    press("Learners start here")
    press("Solved")
    expect(page.locator("#authoring")).to_contain_text("no solution to record", timeout=PROOF)
    stage.paste("kubectl edit service ledger")
    page.keyboard.press("Enter")
    stage.editor.locator(".cm-line", has_text="targetPort").click()
    for key in ("End", "Backspace", "Backspace"):
        page.keyboard.press(key)
    press("Save and close")
    expect(stage.outputs.last).to_contain_text("service/ledger edited")
    look("sandbox", "#authoring")
    press("Solved")

    check = page.get_by_role("checkbox", name="The Service ledger accepts connections on port 80.")
    expect(check).to_be_checked(timeout=PROOF)
    expect(page.get_by_role("checkbox", name="you removed the Deployment ledger")).to_be_checked()
    page.get_by_label("Title").fill("Nobody reaches the application")
    page.get_by_label("Task", exact=True).fill("The Service ledger must accept connections on port 80.")
    check.uncheck()
    press("Save and prove")
    expect(page.get_by_role("alert")).to_contain_text("Tick at least one")
    check.check()
    look("task")
    page.get_by_role("button", name="Save and prove").scroll_into_view_if_needed()
    take_pictures(page, "authoring-texts", "#id_minutes")
    press("Save and prove")
    expect(ended).to_be_visible(timeout=PROOF)
    assert "Version 1 is ready" in ended.inner_text() and "seed 3" in ended.inner_text()
    look("ready")

    press("Try it as a learner")
    stage = Stage(page).wait_until_live()
    expect(stage.type("kubectl delete service ledger")).to_contain_text("deleted")
    expect(stage.type("kubectl expose deployment ledger --port=80")).to_contain_text("exposed")
    press("Check my work")
    expect(page.locator(".debrief")).to_contain_text("kubectl patch service/ledger")
    take_pictures(page, "authoring-learner")
    page.get_by_role("link", name="Back to the instructor’s page").click()
    press("Assign to Authors")
    assert "/term/assignments/" in page.get_by_role("link", name="Deadline and points").get_attribute("href")

    page.get_by_role("link", name="Edit the text").click()
    text = page.get_by_label("The exercise, in YAML")
    written = text.input_value()
    text.fill(written.replace("minutes:", "minuts:"))
    press("Save and prove")
    expect(page.get_by_role("alert")).to_contain_text("Line 2: unknown key")
    look("text")
