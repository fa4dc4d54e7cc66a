"""A learner follows a lesson in steps, leaves its path, or reads it as one page."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE, DelayedResponses
from tests.browser.lessons import CAUSES, Lesson, find_lesson
from tests.browser.stage import LESSON, box_of

GRACE = (40, 62)  # seconds from the cut to Ready=Unknown: 50 s after the last news, checked every 5 s
TOLERATION = 300
LAPTOP = {"width": 1366, "height": 650}
CONTROLS_MAX = 15
FILLED = re.compile(r"\bprimary\b")  # without this class, a button is an outline
# The visible controls outside the picture. A word in the text is not counted.
COUNT_CONTROLS = """() => [...document.querySelectorAll('a, button, summary, input, select, textarea, [role=slider]')]
  .filter((control) => control.checkVisibility() && !control.closest('svg.picture, .skip, .prose')).length"""
# The lesson is drawn again before the server can answer, as it is on a slow network.
CLICK_AND_DRAW = "button => { button.click(); document.dispatchEvent(new Event('change')); }"


def test_learner_cuts_the_power_and_explains_the_recovery(site, classroom, take_pictures):
    learner, console = classroom.add_learner(), classroom.open_console()
    lesson, tile = Lesson(learner, site, LESSON).wait_until_live(), console.locator(".tile")
    expect(tile).to_contain_text("Predict")

    hover_over_a_word_and_its_shape(lesson)
    show_everything_and_the_cast_again(lesson)
    lesson.press("Start")
    expect(lesson.step.locator("input:invalid"), "the page makes no guess of its own").to_be_visible()
    lesson.predict(350)
    expect(tile).to_contain_text("Act")

    cut_at, lost_pods = lesson.stage.now, lesson.stage.pods_on("worker-2")
    cut_the_power_by_the_offered_switch(lesson)
    see_the_cluster_notice(lesson, cut_at)
    take_pictures(learner, "lesson-unknown")
    new_pods = wait_for_the_replacements(lesson, lost_pods)
    read_the_result_and_ask_why(lesson, min(new_pods))
    take_pictures(learner, "lesson-because")

    lesson.go_to("cards")
    drag_a_wrong_card_into_the_chain(lesson)
    follow_the_mistake_to_its_moment(lesson)
    lesson.put_in_order(CAUSES)
    lesson.press()
    lesson.go_to("Lesson complete")

    assert lesson.marks() == {"predicted", "experiment checked", "explained"}
    expect(tile.locator(".tile-step")).to_contain_text("Done")
    take_pictures(console, "class", phone_at="#wall")


def hover_over_a_word_and_its_shape(lesson: Lesson) -> None:
    word = lesson.step.locator("[data-shape='machines/worker-2']").first
    word.hover()
    lesson.stage.expect_marked("machines/worker-2", "lit")
    lesson.stage.hover_machine("worker-2")
    expect(word).to_have_class(re.compile(r"\blit\b"))


def show_everything_and_the_cast_again(lesson: Lesson) -> None:
    pale_parts, switch = lesson.stage.pale_parts, lesson.page.get_by_role("button", name="Show everything")
    expect(pale_parts).not_to_have_count(0)
    switch.click()
    expect(pale_parts).to_have_count(0)
    switch.click()
    expect(pale_parts).not_to_have_count(0)


def cut_the_power_by_the_offered_switch(lesson: Lesson) -> None:
    stage = lesson.stage
    expect(stage.offered_control).to_have_accessible_name("Cut the power of worker-2")
    expect(lesson.button).to_have_text("Cut the power")
    expect(lesson.button).not_to_have_class(FILLED)
    stage.offered_control.click()
    stage.expect_off("worker-2")
    lesson.expect_step("part-2")  # as after the main button
    expect(stage.offered_control).to_have_count(0)
    expect(lesson.button).to_have_class(FILLED)
    lesson.press("Let time pass")
    stage.expect_belief("worker-2", "True")
    expect(stage.part("timeline")).to_contain_text("errors")
    expect(stage.part("timeline")).to_contain_text("you said 5 min 50 s")


def see_the_cluster_notice(lesson: Lesson, cut_at: float) -> None:
    stage = lesson.stage
    lesson.press("Let time pass")
    expect(stage.part("turning")).to_contain_text("Unknown")
    stage.expect_belief("worker-2", "Unknown")
    assert GRACE[0] <= stage.now - cut_at <= GRACE[1]
    expect(stage.root.locator("[data-clock]")).to_have_text("50 s")
    expect(stage.part("timeline")).to_contain_text("50 s to be sure")
    lesson.step.get_by_role("button", name="kubectl get nodes").click()
    expect(lesson.terminal.locator("mark")).to_have_text(re.compile("worker-2 +NotReady"))
    assert axe_violations(lesson.page, in_both_themes=True) == []


def wait_for_the_replacements(lesson: Lesson, lost_pods: set[str]) -> set[str]:
    """Return the new pods."""
    stage = lesson.stage
    noticed_at, old_pods = stage.now, set(stage.pods)
    while stage.now < noticed_at + TOLERATION:
        assert set(stage.pods) == old_pods, "nothing is replaced before its toleration ends"
        lesson.press()
    lesson.go_to("part-4")
    new_pods = set(stage.pods) - old_pods
    assert {stage.pods[pod] for pod in lost_pods} == {"ending"}
    assert len(new_pods) == len(lost_pods)
    assert not new_pods & stage.pods_on("worker-2")
    return new_pods


def read_the_result_and_ask_why(lesson: Lesson, pod: str) -> None:
    stage = lesson.stage
    lesson.go_to("result")
    expect(lesson.step.locator(".headline")).to_contain_text(
        re.compile(r"6\smin\.\s+You said\s+5\smin 50\ss")
    )
    stage.expect_off("worker-2")  # the picture shows the moment that decided it
    stage.thing(pod).click()
    expect(stage.because.last).to_contain_text("You cut the power of worker-2")
    expect(stage.because.last).to_be_visible()


def drag_a_wrong_card_into_the_chain(lesson: Lesson) -> None:
    lesson.put_in_order(CAUSES)
    cards = lesson.step.locator(".card")
    place, wrong = cards.nth(4), cards.filter(has_text="saw that the node was Unknown")
    wrong.press("ArrowUp")
    expect(wrong).to_be_focused()
    wrong.drag_to(place, target_position={"x": 4, "y": 4})
    expect(place).to_have_text(wrong.inner_text())
    arranged = cards.all_inner_texts()
    lesson.page.reload()
    expect(cards).to_have_text(arranged)


def follow_the_mistake_to_its_moment(lesson: Lesson) -> None:
    lesson.press("Check")
    mistake = lesson.step.locator(".cards .misread")
    expect(mistake).to_contain_text(re.compile(r"The node became Unknown at \+\d\d s"))
    assert lesson.step.get_by_role("button", name="Show the answer").count() == 0
    moment = mistake.locator("[data-go]").first
    moment.click()
    lesson.stage.wait_for_instant(int(moment.get_attribute("data-go")) / 1e6)
    lesson.expect_step("cards")


def test_learner_leaves_the_path_and_finds_back(site, page):
    lesson = Lesson(page, site, LESSON).wait_until_live()

    lose_the_request_of_a_prediction(lesson)
    pull_a_cable_before_the_response_arrives(lesson)
    undo_the_wrong_command(lesson)
    lesson.go_to("event-")
    address, instant = lesson.address, lesson.stage.now
    change_the_overdue_prediction(lesson)
    go_back_and_reload(lesson, address, instant)
    go_back_to_before_the_command(lesson)


def lose_the_request_of_a_prediction(lesson: Lesson) -> None:
    lesson.go_to("predict")
    lesson.step.locator("input[type=range]").fill("30")
    lesson.page.route("**/predict/", lambda route: route.abort(), times=1)
    lesson.button.press("Enter")
    expect(lesson.step).to_contain_text("Your answer is still here")


def pull_a_cable_before_the_response_arrives(lesson: Lesson) -> None:
    lesson.page.route("**/predict/", response := DelayedResponses(lesson.page), times=1)
    lesson.button.press("Enter")
    response.wait()  # the server must have the prediction before the first command
    lesson.stage.inject("isolate", "worker-2")  # the page asks for the steps again
    response.release()
    expect(lesson.strip.locator("#predict")).to_contain_text(re.compile(r"You said:?\s+30\ss"))
    assert lesson.marks() == {"predicted"}


def undo_the_wrong_command(lesson: Lesson) -> None:
    lesson.expect_step(r"event-\d+")  # until then the clock runs, and the main button is disabled
    expect(lesson.status).to_contain_text("You pulled the cable of worker-2.")
    lesson.page.get_by_role("button", name="Go back to before it").click()
    expect(lesson.button).to_have_text("Cut the power")
    expect(lesson.status).to_be_hidden()


def change_the_overdue_prediction(lesson: Lesson) -> None:
    change = lesson.strip.locator("[data-change]:visible")
    assert change.count() == 0
    lesson.press("Let time pass")
    expect(change).to_contain_text(re.compile(r"30\ss\.\s+It is \d\d\ss now, and nothing is replaced yet\."))
    change.get_by_text("Change my prediction").click()
    change.locator("input[type=range]").fill("320")
    change.get_by_role("button", name="Change", exact=True).click()
    expect(lesson.strip.locator("#predict")).to_contain_text("30 s, then 5 min 20 s")
    expect(change).to_have_count(0)


def go_back_and_reload(lesson: Lesson, address: str, instant: float) -> None:
    lesson.page.get_by_role("button", name="Back", exact=True).evaluate(CLICK_AND_DRAW)
    lesson.stage.wait_for_instant(instant)
    lesson.expect_step(address)
    lesson.page.reload()
    lesson.wait_for_change()
    assert (lesson.address, lesson.stage.now) == (address, instant)


def go_back_to_before_the_command(lesson: Lesson) -> None:
    for _ in range(2):
        lesson.page.keyboard.press("ArrowLeft")
    lesson.expect_step("part-1")
    lesson.stage.expect_on("worker-2")
    lesson.press("Next")
    lesson.stage.expect_off("worker-2")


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


def test_summary_has_one_large_picture(page, site):
    lesson = Lesson(page, site, find_lesson("0.1").url).wait_until_live()
    lesson.go_to("explanation-1")
    figure = lesson.step.locator(".drawing")

    expect(lesson.stage.root).to_be_hidden()
    expect(figure).to_be_in_viewport(ratio=1)
    assert figure.bounding_box()["x"] >= page.locator(".lesson-column").bounding_box()["width"]

    page.emulate_media(media="print")
    expect(figure).to_have_css("position", "static")
    page.emulate_media(media="screen")

    lesson.go_to("explanation-2")
    expect(lesson.stage.drawing.get_by_text("what the cluster believes")).to_be_visible()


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
