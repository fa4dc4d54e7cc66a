"""An instructor leads a lecture, which a phone and the projector follow."""

import re

from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.layout import expect_to_fit, find_overflow
from tests.browser.lessons import PRESS_IF_UNCHANGED, PRESSES_MAX, Lesson
from tests.browser.people import Classroom
from tests.browser.stage import LESSON, Stage

OWN_ANSWER = ".own-answer:not([hidden])"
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
    phone = classroom.add_learner(viewport=PHONE)
    phone.goto(f"{site.address}/lessons/")

    console, projector = choose_the_lesson(classroom), classroom.open_projector()
    phone.wait_for_url("**/lectures/*/")
    collect_a_prediction(console, phone, projector)
    lead(console, phone, until_button="Let time pass")
    Stage(phone).expect_off("worker-2")
    Stage(projector).expect_off("worker-2")
    reload_the_console(console, phone)
    click_four_times_for_one_step(console)
    lead(console, phone, until_button="Reveal the answer")
    end = console.stage.now
    reveal_the_answer(console, phone, projector)
    let_them_work_alone(classroom, phone, end)
    end_the_class(classroom)


def choose_the_lesson(classroom: Classroom) -> Lesson:
    page = classroom.open_console()
    page.get_by_text("Choose a lesson", exact=True).click()
    page.locator(".lesson-menu [value='6.1']").first.click()
    return Lesson(page).wait_until_live()


def collect_a_prediction(console: Lesson, phone: Page, projector: Page) -> None:
    own_answer = phone.locator(OWN_ANSWER)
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
    expect(console.page.locator("#console-answers")).to_contain_text("1 answered")
    assert axe_violations(console.page) == []


def reload_the_console(console: Lesson, phone: Page) -> None:
    step, at = console.address, console.stage.now
    console.page.reload()
    lead(console.wait_until_live(), phone, until_button="Let time pass")
    assert (console.address, console.stage.now) == (step, at)


def click_four_times_for_one_step(console: Lesson) -> None:
    state, step = console.wait_for_change(), console.address
    console.button.evaluate("button => { for (let i = 0; i < 4; i++) button.click(); }")
    console.wait_for_change(state)
    assert console.address != step
    console.page.get_by_role("button", name="Back", exact=True).click()
    console.expect_step(step)


def reveal_the_answer(console: Lesson, phone: Page, projector: Page) -> None:
    expect(phone.locator("#own-answers")).not_to_contain_text("Right.")
    console.press()
    expect(phone.locator(OWN_ANSWER)).to_contain_text("Right.")
    expect(projector.locator("#slide")).to_contain_text("Right: 1 of 1")


def let_them_work_alone(classroom: Classroom, phone: Page, at: float) -> None:
    classroom.press("Work alone")
    phone.wait_for_url(f"**{LESSON}#cards")  # the first thing that the class has not done
    Stage(phone).wait_for_instant(at)
    expect(phone.locator("[data-live]")).to_have_text("Paused")
    expect(classroom.console.locator(".tile")).to_contain_text("Amara")


def end_the_class(classroom: Classroom) -> None:
    page = classroom.console
    classroom.press("End the class")
    classroom.press("End it")
    page.locator(".console-start li a").click()
    expect(page.get_by_text("1 followed")).to_be_visible()
    assert axe_violations(page) == []
