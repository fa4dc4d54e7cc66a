"""The mode "Follow me" on a console, a projector and a phone."""

import re

from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.layout import expect_to_fit, find_overflow
from tests.browser.lessons import PRESS_IF_UNCHANGED, PRESSES_MAX, Lesson
from tests.browser.people import Classroom
from tests.browser.stage import LESSON, WITHOUT_POWER, Stage

FONT_SIZE = "element => parseFloat(getComputedStyle(element).fontSize)"


def lead(console: Lesson, follower: Page, *, until_button: str) -> None:
    """Press the main button until it has that label. The follower sees every step."""
    for _ in range(PRESSES_MAX):
        state = console.wait_for_change()
        expect(follower.locator("#slide")).to_have_attribute("data-step", console.address)
        if console.button.inner_text() == until_button:
            return
        console.page.evaluate(PRESS_IF_UNCHANGED, state)
        console.wait_for_change(state)
    raise AssertionError(f"The main button never said {until_button}")


def test_class_follows_the_main_button_and_then_works_alone(site, new_page):
    classroom = Classroom(site, new_page)
    phone, page = classroom.add_learner(viewport=PHONE), classroom.open_console()
    phone.goto(f"{site.address}/lessons/")
    page.get_by_text("Choose a lesson", exact=True).click()
    page.locator(".lesson-menu [value='6.1']").first.click()
    console, projector = Lesson(page).wait_until_live(), classroom.open_projector()
    phone.wait_for_url("**/lectures/*/")
    own_answer = phone.locator(".own-answer:not([hidden])")

    lead(console, phone, until_button="Ask for predictions")
    console.press()
    expect(projector.locator("#slide")).to_have_attribute("data-kind", "predict")
    expect_to_fit(projector)  # ends at 1280x720
    assert projector.locator("#slide .question").evaluate(FONT_SIZE) >= 28
    own_answer.get_by_role("slider").fill("350")
    assert axe_violations(phone) + axe_violations(projector) + find_overflow(phone) == []
    phone.get_by_role("button", name="Send my answer").click()
    expect(own_answer).to_have_text(re.compile(r"^\s*You said: [^.]+\.\s*$"))
    expect(projector.locator("#projector-shown")).to_contain_text("1 of 1 have answered")
    expect(page.locator("#console-answers")).to_contain_text("1 answered")
    assert axe_violations(page) == []

    lead(console, phone, until_button="Let time pass")
    for screen in (phone, projector):
        expect(Stage(screen).thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    step, at = console.address, console.stage.now
    page.reload()
    lead(console.wait_until_live(), phone, until_button="Let time pass")
    assert (console.address, console.stage.now) == (step, at)

    state = console.wait_for_change()
    console.button.evaluate("button => { for (let i = 0; i < 4; i++) button.click(); }")
    console.wait_for_change(state)
    reached = console.address
    page.get_by_role("button", name="Back", exact=True).click()
    assert reached != step
    console.expect_step(step)  # so the other clicks did nothing

    lead(console, phone, until_button="Reveal the answer")
    end = console.stage.now
    expect(phone.locator("#own-answers")).not_to_contain_text("Right.")
    console.press()
    expect(own_answer).to_contain_text("Right.")
    expect(projector.locator("#slide")).to_contain_text("Right: 1 of 1")

    classroom.press("Work alone")
    phone.wait_for_url(f"**{LESSON}#cards")  # the first thing that the class has not done
    Stage(phone).wait_for_time(end)
    assert Stage(phone).now == end
    expect(phone.locator("[data-live]")).to_have_text("Paused")
    expect(page.locator(".tile")).to_contain_text("Amara")

    classroom.press("End the class")
    classroom.press("End it")
    page.locator(".console-start li a").click()
    expect(page.get_by_text("1 followed")).to_be_visible()
    assert axe_violations(page) == []
