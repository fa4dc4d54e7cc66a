"""The lesson frame: its steps, its terminal, its layout, and the lesson as one page.

`test_headline.py` follows a whole lesson."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE, DelayedResponses
from tests.browser.lessons import CAUSES, Lesson, find_lesson
from tests.browser.stage import LESSON, WITHOUT_POWER, box_of
from tests.support.servers import Server

LAPTOP = {"width": 1366, "height": 650}
CONTROLS_MAX = 15
# The visible controls outside the picture. A word in the text is not counted.
COUNT_CONTROLS = """() => [...document.querySelectorAll('a, button, summary, input, select, textarea, [role=slider]')]
  .filter((control) => control.checkVisibility() && !control.closest('svg.picture, .skip, .prose')).length"""


@pytest.fixture
def open_lesson(page: Page, site: Server) -> Callable[[str], Lesson]:
    """Opens the lesson with that number, and waits for its cluster."""
    return lambda number: Lesson(page, site, find_lesson(number).url).wait_until_live()


@pytest.mark.parametrize("viewport", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_output_appears_in_the_step_and_moves_nothing(new_page, site, viewport):
    page = new_page(viewport=viewport)
    lesson = Lesson(page, site, find_lesson("5.4").url).wait_until_live()
    fixed_parts = (lesson.button, lesson.stage.root.locator("[data-part=viewport]"))
    boxes = [box_of(part) for part in fixed_parts]

    lesson.go_to("part-2")
    expect(lesson.terminal).not_to_contain_text("kubectl describe")
    lesson.press("Show the command")
    expect(lesson.terminal).to_contain_text("kubectl describe")
    assert page.evaluate(COUNT_CONTROLS) <= CONTROLS_MAX
    lesson.press()
    expect(lesson.terminal.locator("mark b").first).to_have_text("OOMKilled")
    expect(lesson.terminal.locator("mark b").first).to_be_in_viewport(ratio=1)
    lesson.expect_step("part-2")
    expect(lesson.type("kubectl get pods -A")).to_contain_text("kube-system")

    assert [box_of(part) for part in fixed_parts] == boxes
    expect(lesson.button).to_be_in_viewport(ratio=1)
    assert page.evaluate("[document.body.scrollWidth, document.body.scrollHeight]") == [*viewport.values()]


def test_back_and_reload_keep_text_and_cluster_together(open_lesson):
    lesson = open_lesson("6.1")
    page, stage = lesson.page, lesson.stage
    clock = stage.root.locator("[data-clock]")
    lesson.go_to("event-")
    address, instant = lesson.address, clock.get_attribute("data-at")
    lesson.press("Let time pass")

    page.get_by_role("button", name="Back").click()
    lesson.expect_step(address)
    expect(clock).to_have_attribute("data-at", instant)
    page.reload()
    lesson.wait_for_change()
    assert (lesson.address, clock.get_attribute("data-at")) == (address, instant)

    for _ in range(2):
        page.keyboard.press("ArrowLeft")
    lesson.expect_step("part-1")
    expect(stage.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)
    lesson.press("Next")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)


def test_wrong_command_is_explained_and_can_be_undone(open_lesson):
    lesson = open_lesson("6.1")
    lesson.predict()
    expect(lesson.status).to_be_hidden()

    lesson.stage.inject("isolate", "worker-2")
    lesson.expect_step(r"event-\d+")  # until then the clock runs, and the main button is disabled
    expect(lesson.status).to_contain_text("You pulled the cable of worker-2.")
    lesson.page.get_by_role("button", name="Go back to before it").click()

    expect(lesson.button).to_have_text("Cut the power")
    expect(lesson.status).to_be_hidden()


def test_overdue_prediction_can_be_changed_and_keeps_its_first_value(open_lesson):
    lesson = open_lesson("6.1")
    lesson.predict(30)
    change = lesson.strip.locator("[data-change]:visible")
    lesson.go_to("event-")
    assert change.count() == 0

    lesson.press("Let time pass")
    expect(change).to_contain_text(re.compile(r"30\ss\.\s+It is \d\d\ss now, and nothing is replaced yet\."))
    change.get_by_text("Change my prediction").click()
    change.locator("input[type=range]").fill("320")
    change.get_by_role("button", name="Change", exact=True).click()

    expect(lesson.strip.locator("#predict")).to_contain_text("30 s, then 5 min 20 s")
    expect(change).to_have_count(0)


def test_answer_survives_a_lost_request_and_a_late_response(open_lesson):
    lesson = open_lesson("6.1")
    page = lesson.page
    lesson.go_to("predict")
    lesson.step.locator("input[type=range]").fill("350")
    page.route("**/predict/", lambda route: route.abort(), times=1)
    lesson.button.press("Enter")
    expect(lesson.step).to_contain_text("Your answer is still here")

    page.route("**/predict/", response := DelayedResponses(page))
    lesson.button.press("Enter")
    response.wait()  # the server must have the prediction before the first command
    lesson.stage.inject("power_off", "worker-2")  # the page asks for the steps again
    response.release()

    expect(lesson.strip.locator("#predict")).to_contain_text("5 min 50 s")
    assert lesson.marks() == {"predicted"}


def test_lesson_can_be_followed_by_keyboard_without_losing_the_focus(open_lesson):
    lesson = open_lesson("0.3")
    page = lesson.page
    lesson.button.press("Enter")
    lesson.step.get_by_role("radio").first.press("Space")
    page.keyboard.press("Enter")
    lesson.expect_step("part-1")

    while lesson.address != "result":
        state = lesson.wait_for_change()
        expect(lesson.button).to_be_focused()
        page.keyboard.press("Enter")
        lesson.wait_for_change(state)


def test_cards_can_be_dragged_survive_a_reload_and_are_checked(open_lesson):
    lesson = open_lesson("6.1")
    step, stage = lesson.step, lesson.stage
    lesson.go_to("cards")
    lesson.put_in_order(CAUSES)
    cards = step.locator(".card")
    place, wrong = cards.nth(4), cards.filter(has_text="saw that the node was Unknown")

    wrong.press("ArrowUp")
    expect(wrong).to_be_focused()
    wrong.drag_to(place, target_position={"x": 4, "y": 4})
    expect(place).to_have_text(wrong.inner_text())
    arranged = cards.all_inner_texts()
    lesson.page.reload()
    expect(cards).to_have_text(arranged)

    lesson.press("Check")
    mistake = step.locator(".cards .misread")
    expect(mistake).to_contain_text(re.compile(r"The node became Unknown at \+\d\d s"))
    assert step.get_by_role("button", name="Show the answer").count() == 0
    moment = mistake.locator("[data-go]").first
    moment.click()
    expect(stage.root.locator("[data-clock]")).to_have_attribute("data-at", moment.get_attribute("data-go"))
    lesson.expect_step("cards")


def test_click_in_the_picture_answers_the_prediction(open_lesson):
    lesson = open_lesson("3.1")
    lesson.go_to("predict")
    box = lesson.stage.thing("machines/worker-2")

    box.click(position={"x": 20, "y": 10})

    expect(lesson.step.locator("select, :checked").first).to_have_value(box.get_attribute("data-see"))
    expect(box).to_have_class(re.compile("picked"))
    expect(lesson.stage.root.locator("[data-part=menu]")).to_be_hidden()


def test_hovering_highlights_both_word_and_shape(open_lesson):
    lesson = open_lesson("6.1")
    word = lesson.step.locator("[data-shape='machines/worker-2']").first
    box = lesson.stage.thing("machines/worker-2")

    word.hover()
    expect(box).to_have_class(re.compile(r"\blit\b"))
    box.hover(position={"x": 20, "y": 10})
    expect(word).to_have_class(re.compile(r"\blit\b"))


def test_lesson_is_one_page_without_javascript_and_in_print(new_page, site):
    page, written = new_page(java_script_enabled=False), find_lesson("5.4")
    page.goto(site.address + written.url)
    quiz = page.locator(".quiz")
    right = next(index for index, choice in enumerate(written.quizzes[0].choices) if choice.is_right)

    page.locator("#predict .choice").first.click()
    page.get_by_role("button", name="Predict").click()
    expect(page.locator("#result")).to_contain_text("In fact:")
    quiz.get_by_role("radio").nth(right).check()
    quiz.get_by_role("button", name="Answer").click()
    expect(quiz.locator(".holds")).to_be_visible()
    page.wait_for_load_state()
    assert Lesson(page).marks() == {"predicted", "explained"}
    expect(page.locator("#part-2 pre")).to_be_visible()
    expect(page.locator("#stage")).to_be_hidden()

    page.emulate_media(media="print")
    expect(quiz.locator(".choice").first).to_be_visible()
    assert page.locator("#strip :is(.button, .holds, .because-text):visible").count() == 0


def test_one_page_shows_every_step_and_opens_no_cluster(page, site):
    page.goto(f"{site.address}{LESSON}?view=page")

    assert (
        page.locator(".step:not(.needs-script):visible").count()
        == page.locator(".step:not(.needs-script)").count()
    )
    expect(page.locator("[data-stage]")).to_have_count(0)
