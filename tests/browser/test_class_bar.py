"""The class bar: calls to a lesson, questions and raised hands."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE, DelayedResponses
from tests.browser.people import Classroom
from tests.browser.stage import LESSON, box_of


def send(console: Page, dialog: str, button: str, **fields: str) -> None:
    console.get_by_role("button", name=dialog).click()
    form = console.locator("dialog[open]")
    for name, value in fields.items():
        form.locator(f"[name={name}]").fill(value)
    form.get_by_role("button", name=button).click()
    expect(form).to_have_count(0)


def test_call_to_a_lesson_moves_each_browser_once(site, new_page):
    classroom = Classroom(site, new_page)
    amara = classroom.add_learner()
    amara.goto(f"{site.address}/sandboxes/")

    classroom.teach("6.1")
    amara.wait_for_url(f"**{LESSON}*")

    amara.goto(f"{site.address}/lessons/")
    expect(amara.locator("#class-bar-lesson")).to_contain_text("Your class is at 6.1 Node failure")
    expect(amara.locator("#class-bar.is-going")).to_have_count(0)
    expect(amara).to_have_url(f"{site.address}/lessons/")


@pytest.mark.exhaustive
def test_late_response_does_not_overwrite_a_newer_socket_update(site, new_page):
    classroom = Classroom(site, new_page)
    console = classroom.open_console()
    amara = classroom.add_learner()
    amara.goto(f"{site.address}/lessons/")
    send(
        console,
        "Ask a question",
        "Ask the class",
        question="Who binds?",
        choices="The kubelet\n*The scheduler",
    )
    amara.route("**/class/offers/**", answer := DelayedResponses(amara))
    amara.locator("#class-bar-offer").get_by_label("The kubelet").check()
    amara.get_by_role("button", name="Answer").click()
    expect(amara.locator("#class-bar-offer")).to_contain_text("You answered: The kubelet")
    expect(amara.locator(".answer-bars")).to_have_count(0)
    console.route("**/reveal/", revealed := DelayedResponses(console))
    classroom.press("Reveal the answers")
    expect(console.get_by_role("button", name="Reveal the answers")).to_have_count(0)
    expect(amara.locator("#class-bar-offer .is-right")).to_contain_text("The scheduler")

    answer.release()
    revealed.release()

    amara.locator("#class-bar-offer").get_by_role("button", name="Close").click()
    expect(amara.locator("#class-bar-offer")).to_be_hidden()


@pytest.mark.exhaustive
def test_class_bar_collapses_to_one_row_on_a_phone(classroom):
    console = classroom.open_console()
    amara = classroom.open_lesson("Folded", viewport=PHONE).page
    bar, opener = amara.locator("#class-bar"), amara.locator("#class-bar-opener")
    expect(opener).to_be_hidden()

    console.get_by_label("Up to").select_option("2")
    expect(amara.locator("#class-bar-lesson")).to_contain_text("predict, and then to wait")
    amara.locator("#raise-hand summary").click()
    amara.get_by_role("button", name="Raise hand").click()
    expect(opener).to_have_text("1 more")
    expect(amara.locator("#class-bar-lesson")).to_be_visible()
    expect(amara.locator("#class-bar-hand")).to_be_hidden()
    assert box_of(bar)["height"] < 50

    opener.click()
    expect(amara.get_by_role("button", name="Lower hand")).to_be_visible()
    opener.click()
    send(console, "Send a message", "Send", message="Look at the leases.")
    expect(amara.locator("#class-bar-offer")).to_be_visible()
    expect(amara.locator("#class-bar-lesson")).to_be_hidden()
    expect(opener).to_have_text("2 more")
    amara.get_by_role("button", name="Got it").click()
    expect(amara.locator("#class-bar-lesson")).to_be_visible()
    opener.click()
    amara.get_by_role("button", name="Lower hand").click()
    expect(amara.locator("#class-bar-hand")).to_be_hidden()
    opener.click()
    expect(opener).to_be_hidden()
