"""A second instructor is invited to a class, and loses it again."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations

pytestmark = pytest.mark.browser
PASSWORD = "seven green nodes"


@pytest.mark.exhaustive
def test_assistant_is_invited_and_removed(classroom, new_page: Callable[..., Page], take_pictures):
    lead, second = classroom.console, new_page()
    lead.goto(f"{classroom.address}people/")
    lead.get_by_text("Invite a colleague").click()
    lead.get_by_label("Name or e-mail address").fill("nora@school.example")
    lead.get_by_role("button", name="Make an invitation link").click()
    lead.wait_for_url("**/#team")
    lead.get_by_role("button", name="Copy").click()
    expect(lead.get_by_text("Copied")).to_be_visible()
    take_pictures(lead, "people-invited", "#team")

    second.goto(lead.locator(".copyable code").inner_text())
    assert not axe_violations(second)
    take_pictures(second, "people-invitation")
    second.get_by_label("Username").fill("nora")
    second.get_by_label("Password", exact=True).fill(PASSWORD)
    second.get_by_label("confirmation").fill(PASSWORD)
    second.get_by_role("button", name="Accept the invitation").click()
    second.get_by_role("link", name="Live", exact=True).click()
    second.locator("#wall").wait_for(state="attached")

    lead.reload()
    lead.get_by_role("button", name="Remove nora").click()
    expect(lead.get_by_role("button", name="Remove nora")).to_have_count(0)
    # Nobody reloads: the page of a class goes from the screen when the right to it ends.
    expect(second.get_by_role("heading", name="Page not found")).to_be_visible()
