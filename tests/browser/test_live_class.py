"""An instructor helps, asks and steers a class whose learners work alone."""

import re

from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE, DelayedResponses
from tests.browser.layout import expect_to_fit
from tests.browser.lessons import Lesson
from tests.browser.people import Classroom
from tests.browser.stage import LESSON, Stage, box_of

LONG_NAME = "Cloud infrastructure for the second year, Tuesday afternoon"
RECORD_SOCKET = """addEventListener("htmx:wsOpen", ({ detail }) => (window.line = detail.event.target));
addEventListener("htmx:wsAfterMessage", ({ detail }) => (window.seen = (window.seen ?? '') + detail.message));"""
SEND_UPDATE = """(tile) => {
  const news = tile.cloneNode(true);
  news.setAttribute("hx-swap-oob", "true");
  news.title = "news";
  window.line.dispatchEvent(new MessageEvent("message", { data: news.outerHTML }));
}"""


def test_instructor_calls_helps_and_watches_a_learner(site, new_page, take_pictures):
    classroom = Classroom(site, new_page)
    learner = classroom.add_learner()

    stage = call_to_the_lesson(classroom, learner)
    console = classroom.open_console()
    choose_the_tile(console)
    write_while_the_console_changes(classroom, stage)
    take_pictures(console, "console")
    reply_to_a_raised_hand(classroom, learner)
    watch_but_fail_to_drive(console, stage)
    take_pictures(console, "watch")

    learner.goto(f"{site.address}/lessons/")
    expect(learner.locator("#class-bar-lesson")).to_contain_text("Your class is at 6.1 Node failure")
    expect(learner.locator("#class-bar.is-going"), "a call moves a browser only once").to_have_count(0)
    expect(learner).to_have_url(f"{site.address}/lessons/")


def call_to_the_lesson(classroom: Classroom, learner: Page) -> Stage:
    learner.goto(f"{classroom.site.address}/sandboxes/")
    classroom.teach("6.1")
    learner.wait_for_url(f"**{LESSON}*")
    return Stage(learner).wait_until_live()


def choose_the_tile(console: Page) -> None:
    tile = console.locator(".tile", has_text="Amara")
    expect(tile.locator(".glyph rect").first).to_be_visible()
    tile.get_by_role("link").click()
    expect(console.locator(".console-cards").get_by_role("heading", name="Amara")).to_be_visible()
    expect(console).to_have_url(re.compile(r"learner=\w+"))
    expect(tile).to_have_attribute("aria-current", "true")


def write_while_the_console_changes(classroom: Classroom, stage: Stage) -> None:
    console = classroom.console
    sidebar, message = console.locator(".console-cards"), console.get_by_role("textbox", name="Message")
    sidebar.get_by_role("button", name="Write").click()
    message.fill("Look at the leases.")
    stage.inject("power_off", "worker-2")
    expect(sidebar.locator("li", has_text="cut the power of worker-2")).to_be_visible()
    expect(console.locator(".tile .glyph path.off")).to_have_count(1)
    classroom.add_learner("Birk")
    expect(console.locator(".tile", has_text="Birk")).to_be_visible()
    message.press("Enter")
    expect(stage.page.locator("#class-bar-offer")).to_contain_text("Look at the leases.")
    stage.page.get_by_role("button", name="Got it").click()
    expect(stage.page.locator("#class-bar-offer")).to_be_hidden()


def reply_to_a_raised_hand(classroom: Classroom, learner: Page) -> None:
    Stage(learner).machine("worker-2").press("h")
    learner.keyboard.type("Why does it wait?")
    learner.keyboard.press("Enter")
    expect(learner.locator("#class-bar-hand")).to_contain_text("Why does it wait?")
    expect(classroom.console.locator(".tile", has_text="Amara")).to_contain_text("Why does it wait?")
    classroom.submit("Reply", "Send", message="It may come back.")
    expect(learner.locator("#class-bar-offer")).to_contain_text("It may come back.")


def watch_but_fail_to_drive(console: Page, driver: Stage) -> None:
    console.get_by_role("link", name="Watch", exact=True).click()
    watcher = Stage(console).wait_until_live()
    expect(watcher.root.locator("[data-live]")).to_contain_text("Watching")
    expect(watcher.root.locator("[data-act='speed:60']")).to_be_disabled()
    watcher.click_machine("worker-2")
    expect(watcher.because.first).to_be_visible()
    expect(watcher.part("menu")).to_be_hidden()
    watcher.send(do="inject", fault="power_off", machine="worker-3")
    expect(watcher.part("toast")).to_contain_text("You are watching")
    driver.expect_on("worker-3")

    driver.send(do="inject", fault="power_off", machine="worker-3")
    watcher.expect_off("worker-3")
    driver.send(do="pause")
    driver.send(do="go", at=20_000_000)
    watcher.wait_for_instant(20)


def test_class_predicts_and_gets_a_fault(site, new_page):
    classroom = Classroom(site, new_page, LONG_NAME, lesson="6.1")
    console, projector = classroom.open_console(), classroom.open_projector()
    lesson = Lesson(classroom.open_lesson().page)
    expect(projector.locator("#projector-shown")).to_contain_text(LONG_NAME)
    expect_to_fit(projector)

    project_the_predictions(console, projector, lesson)
    break_all_clusters(classroom, lesson.stage)
    undo_the_fault(classroom, lesson.stage)
    project_the_results(console, projector, lesson)


def project_the_predictions(console: Page, projector: Page, lesson: Lesson) -> None:
    lesson.predict(50)
    expect(console.locator("#console-answers")).to_contain_text("1 answered")
    console.get_by_label("Projector").select_option("votes")
    expect(projector.locator("#projector-shown .histogram .count")).to_have_text(["1"])
    expect_to_fit(projector)


def break_all_clusters(classroom: Classroom, stage: Stage) -> None:
    classroom.press("Break all clusters")
    assert axe_violations(classroom.console) == []
    classroom.press("Break them")
    stage.expect_off("worker-2")
    expect(classroom.console.locator("#console-fault")).to_contain_text("1 of 1 clusters")
    expect(stage.page.locator("#class-bar-fault")).to_contain_text("worker-2 lost its power")


def undo_the_fault(classroom: Classroom, stage: Stage) -> None:
    learner = stage.page
    learner.get_by_role("link", name="See the moment before").click()
    expect(learner.locator("[data-live=past]").first).to_be_attached()
    classroom.press("Undo it for everybody")
    expect(learner.locator("#class-bar-fault")).to_contain_text("undid the fault")
    expect(learner.locator("[data-live=past]")).to_have_count(0)
    stage.expect_on("worker-2")


def project_the_results(console: Page, projector: Page, lesson: Lesson) -> None:
    stage, shown = lesson.stage, projector.locator("#projector-shown")
    stage.send(do="inject", fault="power_off", machine="worker-2")
    stage.expect_off("worker-2")
    stage.stand_at(stage.now + 400)
    expect(lesson.strip.locator("[data-score]")).to_be_attached()
    expect(shown.locator(".truth, .is-true")).to_have_count(0)
    console.get_by_label("Projector").select_option("results")
    expect(shown.locator(".truth-label")).to_contain_text("it was 3")
    assert "Amara" not in shown.inner_html()
    expect_to_fit(projector)
    assert axe_violations(projector) == []


def test_class_bar_of_a_phone_shows_one_thing_at_a_time(classroom):
    classroom.open_console()
    phone = classroom.open_lesson(viewport=PHONE).page
    expect(phone.locator("#class-bar-opener")).to_be_hidden()

    answer_a_question_whose_responses_are_late(classroom, phone)
    raise_a_hand_while_the_class_is_held(classroom, phone)
    read_a_message(classroom, phone)
    lower_the_hand(phone)


def answer_a_question_whose_responses_are_late(classroom: Classroom, phone: Page) -> None:
    """A late response must not overwrite what the socket has brought since."""
    console, offer = classroom.console, phone.locator("#class-bar-offer")
    choices = "The kubelet\n*The scheduler"
    classroom.submit("Ask a question", "Ask the class", question="Who binds?", choices=choices)
    phone.route("**/class/offers/**", answered := DelayedResponses(phone), times=1)
    offer.get_by_label("The kubelet").check()
    offer.get_by_role("button", name="Answer").click()
    expect(offer).to_contain_text("You answered: The kubelet")
    expect(phone.locator(".answer-bars")).to_have_count(0)
    console.route("**/reveal/", revealed := DelayedResponses(console), times=1)
    classroom.press("Reveal the answers")
    expect(console.get_by_role("button", name="Reveal the answers")).to_have_count(0)
    expect(offer.locator(".is-right")).to_contain_text("The scheduler")
    answered.release()
    revealed.release()
    offer.get_by_role("button", name="Close").click()
    expect(offer).to_be_hidden()


def raise_a_hand_while_the_class_is_held(classroom: Classroom, phone: Page) -> None:
    opener = phone.locator("#class-bar-opener")
    classroom.console.get_by_label("Up to").select_option("2")
    expect(phone.locator("#class-bar-lesson")).to_contain_text("predict, and then to wait")
    phone.locator("#raise-hand summary").click()
    phone.get_by_role("button", name="Raise hand").click()
    expect(opener).to_have_text("1 more")
    expect(phone.locator("#class-bar-lesson")).to_be_visible()
    expect(phone.locator("#class-bar-hand")).to_be_hidden()
    assert box_of(phone.locator("#class-bar"))["height"] < 50
    opener.click()
    expect(phone.get_by_role("button", name="Lower hand")).to_be_visible()
    opener.click()


def read_a_message(classroom: Classroom, phone: Page) -> None:
    classroom.submit("Send a message", "Send", message="Look at the leases.")
    expect(phone.locator("#class-bar-offer")).to_be_visible()
    expect(phone.locator("#class-bar-lesson")).to_be_hidden()
    expect(phone.locator("#class-bar-opener")).to_have_text("2 more")
    phone.get_by_role("button", name="Got it").click()
    expect(phone.locator("#class-bar-lesson")).to_be_visible()


def lower_the_hand(phone: Page) -> None:
    opener = phone.locator("#class-bar-opener")
    opener.click()
    phone.get_by_role("button", name="Lower hand").click()
    expect(phone.locator("#class-bar-hand")).to_be_hidden()
    opener.click()
    expect(opener).to_be_hidden()


def test_click_works_when_an_update_arrives_during_mousedown(classroom):
    classroom.add_learner("Edo")
    classroom.console.add_init_script(RECORD_SOCKET)
    instructor = classroom.open_console()
    tile = instructor.locator(".tile", has_text="Edo")
    instructor.wait_for_function("() => window.line")
    side = instructor.locator(".console-cards")
    side.evaluate("side => side.scrollTo(0, side.scrollHeight)")

    tile.hover()  # hovering stops the tiles from reordering, but only briefly
    instructor.mouse.down()
    tile.evaluate(SEND_UPDATE)
    instructor.mouse.up()

    expect(instructor).to_have_url(re.compile(r"learner=\w+"))
    expect(side.get_by_role("heading", name="Edo")).to_be_in_viewport()
    # what came meanwhile is shown after all
    instructor.wait_for_function("() => window.seen.includes('news')")

    with instructor.context.expect_page() as opened:
        instructor.get_by_role("link", name="Projector").click()
    expect(opened.value.locator("#projector-shown")).to_be_visible()
    expect(tile).to_be_visible()  # the console stays beside it
