"""The table of the gradebook. `tests/courses/gradebook/` tests its scores and exports."""

from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.layout import find_narrow_problems


def test_chosen_cell_shows_its_details_and_its_score_can_be_changed(classroom, take_pictures):
    classroom.plan_term()
    classroom.add_learner()
    page = classroom.console
    page.goto(f"{classroom.address}gradebook/")
    cells, side = page.locator("td:not(.of-all) a.grade:not(.is-folded)"), page.locator("#made-of")

    cells.first.press("ArrowRight")
    expect(cells.nth(1)).to_be_focused()
    page.keyboard.press("Enter")
    expect(cells.nth(1)).to_have_attribute("aria-current", "true")
    expect(side).to_contain_text("Amara")
    assert axe_violations(page) + find_narrow_problems(page, PHONE) == []

    page.reload()
    side.get_by_text("Change or excuse the score").click()
    side.get_by_label("New points").fill("9.25")
    side.get_by_label("Reason").fill("Explained it in person")
    side.get_by_role("button", name="Save the score").click()
    expect(cells.nth(1)).to_contain_text("9.25")
    take_pictures(page, "grades", "#made-of")
