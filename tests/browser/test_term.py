"""An instructor tries the demo class, imports a roster, changes a grade and invites a colleague."""

import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Locator, Page, expect

from courses.models import DemoState
from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.database import run_sql
from tests.browser.layout import find_narrow_problems
from tests.browser.people import Classroom, sign_in
from tests.support.servers import Server, fill
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS

PASSWORD = "seven green nodes"


@pytest.fixture
def demo_site(tmp_path) -> Iterator[Server]:
    """A server whose demo class is in the middle of its term."""
    fill(tmp_path)
    server = Server(tmp_path, demo_term=True)
    run_sql(server, "UPDATE courses_classroom SET demo = ?", DemoState.PENDING.value)
    yield server.start()
    server.stop()


def test_demo_class_shows_what_to_repeat_and_begins_a_live_class(demo_site, page, take_pictures):
    sign_in(page, demo_site)

    prepare_a_question_on_a_wrong_belief(page)
    take_pictures(page, "overview")

    page.get_by_role("button", name="Try it with simulated learners").click()
    expect(page.get_by_text("learners are simulated")).to_be_visible()
    expect(page.locator("#console-answers")).to_contain_text(re.compile(r"[1-9]\d* answered"))


def prepare_a_question_on_a_wrong_belief(page: Page) -> None:
    repeat = page.get_by_role("region", name="What to repeat")
    expect(repeat).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
    expect(page.get_by_role("region", name="Who is behind").get_by_role("listitem").first).to_be_visible()
    assert axe_violations(page) == []
    repeat.get_by_role("button", name="Ask in class").first.click()
    expect(page.get_by_role("link", name="Ready on Live").first).to_be_visible()


def test_roster_is_imported_and_a_score_is_changed(classroom, take_pictures):
    page = classroom.console
    classroom.plan_term()
    import_the_roster(classroom)

    page.goto(f"{classroom.address}gradebook/")
    cell = choose_a_cell_by_keyboard(page)
    page.reload()
    change_the_score(page, "9.25")

    expect(cell).to_contain_text("9.25")
    take_pictures(page, "grades", "#made-of")


def import_the_roster(classroom: Classroom) -> None:
    page = classroom.console
    page.goto(f"{classroom.address}people/")
    page.get_by_role("link", name="Add learners").first.click()
    page.locator("main textarea").fill("Name;Email\nAmara Okafor;amara@school.example")
    page.get_by_role("button", name="Show the preview").click()
    page.get_by_role("button", name="Save the roster").click()
    expect(page.get_by_role("link", name="Amara Okafor")).to_be_visible()


def choose_a_cell_by_keyboard(page: Page) -> Locator:
    cells = page.locator("td:not(.of-all) a.grade:not(.is-folded)")
    cells.first.press("ArrowRight")
    expect(cells.nth(1)).to_be_focused()
    page.keyboard.press("Enter")
    expect(cells.nth(1)).to_have_attribute("aria-current", "true")
    expect(page.locator("#made-of")).to_contain_text("Amara")
    assert axe_violations(page) + find_narrow_problems(page, PHONE) == []
    return cells.nth(1)


def change_the_score(page: Page, points: str) -> None:
    details = page.locator("#made-of")
    details.get_by_text("Change or excuse the score").click()
    details.get_by_label("New points").fill(points)
    details.get_by_label("Reason").fill("Explained it in person")
    details.get_by_role("button", name="Save the score").click()


def test_assistant_is_invited_and_removed(classroom, new_page, take_pictures):
    lead, assistant = classroom.console, new_page()

    link = make_an_invitation(classroom)
    take_pictures(lead, "people-invited", "#team")
    accept_and_open_the_console(assistant, link)
    lead.reload()
    lead.get_by_role("button", name="Remove nora").click()

    expect(lead.get_by_role("button", name="Remove nora")).to_have_count(0)
    expect(assistant.get_by_role("heading", name="Page not found")).to_be_visible()  # without a reload


def make_an_invitation(classroom: Classroom) -> str:
    lead = classroom.console
    lead.goto(f"{classroom.address}people/")
    lead.get_by_text("Invite a colleague").click()
    lead.get_by_label("Name or e-mail address").fill("nora@school.example")
    lead.get_by_role("button", name="Make an invitation link").click()
    lead.wait_for_url("**/#team")
    lead.get_by_role("button", name="Copy").click()
    expect(lead.get_by_text("Copied")).to_be_visible()
    return lead.locator(".copyable code").inner_text()


def accept_and_open_the_console(page: Page, link: str) -> None:
    page.goto(link)
    assert axe_violations(page) == []
    page.get_by_label("Username").fill("nora")
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    page.get_by_label("confirmation").fill(PASSWORD)
    page.get_by_role("button", name="Accept the invitation").click()
    page.get_by_role("link", name="Live", exact=True).click()
    page.locator("#wall").wait_for(state="attached")
