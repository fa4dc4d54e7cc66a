"""The lesson page: by keyboard, without JavaScript, on a phone and in print. `test_headline.py` uses the mouse."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Browser, Page, expect

from courses import catalogue
from tests.browser.lessons import ELECTION, RIGHT_ANSWERS, Lesson
from tests.browser.stage import box_of
from tests.support.sampling import sampled
from tests.support.servers import Server

from .conftest import PHONE, DelayedResponses
from .rounds import play_rounds
from .stage import CAUSES, LESSON, WITHOUT_POWER, Stage, put_in_order

LOOP = "/lessons/the-loop/desired-state-and-reconciliation/"


# How a new leader came about: words of each card, in order
VOTES = (
    "You cut the power",
    "heard nothing",
    "asked the others",
    "stood for election",
    "voted for cp",
    "of 3 votes",
)


LESSONS = catalogue.current().lessons
# A tour and a design challenge. Other tests open lessons of the usual layout on a phone.
OTHER_LAYOUTS = [catalogue.current().numbered(number) for number in ("0.0", "3.5")]


@pytest.mark.parametrize("lesson", sampled(LESSONS, OTHER_LAYOUTS), ids=lambda lesson: lesson.number)
def test_no_lesson_is_wider_than_a_phone(lesson, new_page, site):
    page = new_page(viewport={"width": 360, "height": 780})
    page.goto(site.address + lesson.url)
    if lesson.task:
        Stage(page).wait_until_live()
    else:
        page.locator("main svg text").first.wait_for()

    assert page.evaluate("document.documentElement.scrollWidth") <= 360
    page.set_viewport_size(PHONE)
    page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]


@pytest.fixture
def at(page: Page, site: Server) -> Callable[[str], Lesson]:
    """Opens a lesson and waits for its cluster."""
    return lambda path: Lesson(page, site, path).wait_until_live()


def test_step_with_two_parts_stays_in_view_until_both_are_done(at):
    lesson = at(LOOP)
    strip, stage = lesson.strip, lesson.stage
    instruction = strip.get_by_text("When five are ready, delete one of them")
    parts = strip.locator("[data-parts] > li")
    outcome = strip.locator("[data-outcome]")
    strip.locator("select").select_option("components/cp-1/scheduler")
    strip.get_by_text("Four pods, until").click()
    lesson.predict()
    lesson.wait_for_step(2)
    expect(stage.screen).to_be_visible()  # because the task needs it

    parts.first.get_by_role("button", name="kubectl scale").dblclick()
    expect(stage.screen).to_contain_text("deployment.apps/web scaled")
    expect(stage.prompt).to_be_focused()
    lesson.wait_for_step(3)
    expect(strip.locator(".step-tabs .is-current")).to_have_text("Act")
    expect(strip.locator("#step-2")).to_have_class(re.compile("is-current"))
    while stage.arrive() != "Five web pods are ready.":
        stage.root.locator("[data-continue]").click()
    expect(instruction).to_be_in_viewport()
    expect(parts.first).to_have_attribute("data-state", "done")
    expect(parts.last).to_have_attribute("aria-current", "step")
    expect(stage.metric("ready")).to_have_text("9 of 9")

    pod = next(pod for pod in stage.pods if pod.startswith("pods/shop/web-"))
    parts.last.get_by_role("button", name="kubectl delete").press("Enter")
    line = stage.prompt
    expect(stage.screen).to_contain_text("kubectl delete pod NAME -n shop")
    expect(line).to_be_focused()
    name = pod.removeprefix("pods/shop/")
    lesson.page.keyboard.type(name[:-1])  # NAME is selected
    line.press("Tab")  # the namespace stands after the cursor
    expect(stage.screen).to_contain_text(re.compile(f"delete pod {name}\\s+-n shop"))
    line.press("Enter")
    while stage.arrive() != "Five web pods are ready.":
        line.press("Enter")
    lesson.wait_for_step(4)
    expect(instruction).to_be_in_viewport()  # nothing scrolls while there is a sentence to read
    expect(outcome).to_contain_text("Five pods, one of them new")
    times = strip.locator("[data-happened] time").all_inner_texts()
    assert times[0] == "0:00" and times == sorted(times) and times[-1] >= "0:10", "one clock for both parts"
    stage.open_tab("events")
    expect(stage.root.locator(".events li.act", has_text="kubectl scale").locator("time")).to_have_text(
        "0:00.000"
    )
    stage.root.locator("[data-continue]").click()
    expect(outcome.get_by_role("heading")).to_be_focused()
    expect(outcome.locator(".yours.is-wrong").last).to_contain_text("You said: Four pods")
    expect(stage.root.locator("[data-part=turning]")).to_be_hidden()
    # only the story scrolls
    assert lesson.page.evaluate("document.documentElement.scrollHeight <= innerHeight")


def test_wrong_command_is_explained_and_can_be_undone(at):
    lesson = at(LESSON)
    strip, stage = lesson.strip, lesson.stage
    strip.get_by_text("New pods replace them").click()
    lesson.predict()
    lesson.wait_for_step(2)
    part = strip.locator("[data-parts] > li").first

    stage.inject("isolate", "worker-2")
    expect(part).to_contain_text("You pulled the cable of worker-2.")
    part.get_by_role("button", name="Go back to before it").click()

    expect(part).to_have_attribute("data-state", "todo")
    expect(part.get_by_role("button")).to_have_count(0)
    stage.root.locator("svg [data-invitation]").click()
    expect(part).to_have_attribute("data-state", "done")


def test_overdue_prediction_can_be_changed_and_keeps_its_first_value(at):
    lesson = at(LESSON)
    strip, stage = lesson.strip, lesson.stage
    strip.locator("[data-scale] input").fill("30")
    strip.get_by_text("New pods replace them").click()
    lesson.predict()
    lesson.wait_for_step(2)
    change = strip.locator("[data-change]:visible")
    stage.root.locator("svg [data-invitation]").click()

    assert stage.arrive() == "A request waits for an answer that will not come."
    assert change.count() == 0
    stage.run_to("is now Unknown")
    expect(change).to_contain_text(
        re.compile(r"You said 30\ss\.\s+It is \d\d\ss now, and nothing is replaced yet\.")
    )
    change.get_by_text("Change it").click()
    change.locator("input[type=range]").fill("320")
    change.get_by_role("button", name="Change", exact=True).click()
    expect(strip.locator(".pinned")).to_contain_text("30 s, then 5 min 20 s")
    expect(change).to_have_count(0)


def test_late_prediction_response_still_updates_the_steps(at):
    lesson = at(LESSON)
    page, strip = lesson.page, lesson.strip
    page.route("**/predict/", answer := DelayedResponses(page))
    strip.get_by_text("New pods replace them").click()
    lesson.predict()
    answer.wait()  # the server must have the prediction before the first command
    lesson.stage.inject("power_off", "worker-2")
    lesson.stage.arrive()  # the cluster's act asks for a fresh strip

    answer.release()

    lesson.wait_for_step(3)
    expect(strip.locator(".pinned")).to_contain_text("New pods replace them")
    assert lesson.marks() == {"predicted"}


REFRESH = "htmx.ajax('GET', strip.dataset.refresh, {target: '#strip', swap: 'outerHTML'})"


def test_refresh_loses_no_click(at):
    lesson = at(LESSON)
    page = lesson.page
    lesson.strip.locator("[data-scale] input").fill("350")
    lesson.strip.get_by_text("New pods replace them").click(trial=True)
    page.mouse.down()
    page.evaluate(REFRESH)
    page.mouse.up()
    expect(lesson.strip.get_by_label("New pods replace them")).to_be_checked()

    page.evaluate(f"{REFRESH}.then(() => strip.querySelector('.predict [type=submit]').click())")

    lesson.wait_for_step(2)


def test_lesson_can_be_completed_by_keyboard(at):
    lesson = at(ELECTION)
    page, strip = lesson.page, lesson.strip
    press = page.keyboard.press

    strip.locator("[data-scale] input").focus()
    for _ in range(8):
        press("ArrowLeft")
    expect(strip.locator("output")).to_have_text("2 s")
    press("Tab")
    press("Space")
    press("ArrowDown")
    expect(strip.get_by_label("cp-2", exact=True)).to_be_checked()
    press("Tab")
    press("Enter")
    lesson.wait_for_step(2)
    play_rounds(page, "2.2")

    leader = lesson.stage.root.locator("[data-see^='components/'][data-see$='/etcd'][aria-label*='Leader']")
    machine = leader.get_attribute("data-see").split("/")[1]
    line = lesson.stage.prompt
    lesson.stage.act("terminal:unfocused")
    expect(lesson.stage.screen).to_be_visible()
    page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
    expect(line).not_to_be_focused()
    lesson.stage.thing(f"machines/{machine}").focus()
    press("f")
    expect(lesson.stage.root.locator("[data-part='menu']")).to_be_visible()
    press("Enter")
    while "is the new leader" not in lesson.stage.arrive():
        press("Space")
    line.focus()
    page.keyboard.type("kubectl scale deployment web --replicas=4 -n shop")
    press("Enter")
    lesson.stage.arrive()
    lesson.wait_for_step(4)
    verdict = strip.locator("[data-score=shape] .yours")
    expect(verdict).to_have_text(
        "You were right." if "is-right" in verdict.get_attribute("class") else "You said: cp-2."
    )

    for index, words in enumerate(VOTES):
        card = strip.locator(".card", has_text=words)
        while lesson.cards().index(card.inner_text()) > index:
            card.press("ArrowUp")  # focuses it each time, because a refresh takes the focus away
    strip.get_by_role("button", name="Check", exact=True).focus()
    press("Enter")
    expect(strip.locator(".chain-form .holds")).to_be_visible()
    for answer in RIGHT_ANSWERS[ELECTION]:
        choice = strip.locator(".quiz .choice", has_text=answer).locator("input")
        choice.focus()
        press("Space")
        press("Enter")
        expect(strip.locator(".quiz .choice.is-chosen", has_text=answer)).to_be_visible()
    lesson.wait_for_step(6)
    assert lesson.marks() == {"predicted", "experiment checked", "explained"}


def test_cards_can_be_dragged_survive_a_reload_and_are_checked(at):
    lesson = at(LESSON)
    strip, stage = lesson.strip, lesson.stage
    stage.send(do="inject", fault="power_off", machine="worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    stage.stand_at(stage.now + 400)
    stage.send(do="heal", fault="power_off", machine="worker-2")
    stage.stand_at(stage.now + 60)
    lesson.wait_for_step(4)
    put_in_order(strip, CAUSES)
    wrong = strip.locator(".card", has_text="saw that the node was Unknown")
    place = strip.locator(".card").nth(3)

    place.click()
    lesson.refresh()
    expect(place).to_have_attribute("aria-pressed", "true")
    place.click()

    edge = 4  # px; in the middle of a card, a fraction of a pixel decides
    bottom = place.evaluate("card => card.offsetHeight")
    wrong.drag_to(place, target_position={"x": edge, "y": bottom - edge})
    expect(strip.locator(".card").nth(4)).to_have_text(wrong.inner_text())
    wrong.drag_to(place, target_position={"x": edge, "y": edge})
    expect(place).to_have_text(wrong.inner_text())
    arranged = lesson.cards()
    lesson.page.reload()
    lesson.wait_until_live()
    expect(strip.locator(".card")).to_have_text(arranged)

    strip.get_by_role("button", name="Check", exact=True).click()
    mistake = strip.locator(".cards .misread")
    expect(mistake).to_have_text(
        re.compile(r"Not quite\.\s+The node became Unknown at 0:\d\d, but .* not created until [56]:\d\d")
    )
    assert strip.get_by_role("button", name="Show the answer").count() == 0
    seen = mistake.locator("[data-go]").last
    seen.click()
    stage.until(
        "at => Math.abs(Number(document.querySelector('[data-clock]').dataset.at) - at) < 1e6",
        int(seen.get_attribute("data-go")),
    )
    put_in_order(strip, CAUSES[1::-1])
    strip.get_by_role("button", name="Check again").click()
    expect(mistake).to_contain_text("one of its causes must come first")

    strip.get_by_role("button", name="Show the answer").click()
    expect(strip.locator(".solution li")).to_have_count(len(CAUSES))
    expect(strip).to_contain_text("To earn the mark “explained”, put the cards in order yourself")
    expect(strip.locator(".quiz[open]")).to_have_count(1)


def test_clicking_a_shape_picks_it_for_the_prediction(at):
    lesson = at(LOOP)
    box = lesson.stage.thing("components/cp-1/scheduler")

    box.click()

    expect(lesson.strip.locator("select")).to_have_value(box.get_attribute("data-see"))
    expect(box).to_have_class(re.compile("picked"))
    assert lesson.stage.because.count() == 0
    lesson.strip.get_by_text("Four pods, until").click()
    lesson.predict()
    lesson.wait_for_step(2)
    lesson.stage.wait_for_scene("objects")
    lesson.stage.press("scene:cluster")
    expect(box).to_have_attribute("aria-label", re.compile("your pick"))
    box.click()  # now it is a question again
    expect(box).to_have_class(re.compile("selected"))


def test_hints_unlock_one_at_a_time(at):
    lesson = at(LESSON)
    strip = lesson.strip
    strip.get_by_text("New pods replace them").click()
    lesson.predict()

    strip.get_by_role("button", name="Hint 1 of 3").click()
    expect(strip.locator(".hint")).to_have_count(1)
    strip.get_by_role("button", name="Hint 2 of 3").click()
    expect(strip.locator(".hints .misread")).to_contain_text("when you look at the timers")
    assert strip.locator(".hint").count() == 1

    lesson.stage.open_tab("timers")
    expect(strip.locator(".hints form p")).to_have_count(0)
    strip.get_by_role("button", name="Hint 2 of 3").click()
    expect(strip.locator(".hint")).to_have_count(2)
    expect(strip.locator(".hints form p")).to_contain_text("worker-2")


def test_hovering_highlights_both_word_and_shape(at):
    lesson = at(LESSON)
    word = lesson.page.locator(".story [data-shape='machines/worker-2']").first
    box = lesson.stage.thing("machines/worker-2")

    word.hover()
    expect(box).to_have_class(re.compile(r"\blit\b"))
    box.hover(position={"x": 20, "y": 10})
    expect(word).to_have_class(re.compile(r"\blit\b"))


def test_lesson_works_without_javascript(new_page, site):
    lesson = Lesson(new_page(java_script_enabled=False), site, LESSON)
    page, strip = lesson.page, lesson.strip

    strip.get_by_text("The pods move to other nodes").click()
    lesson.predict()
    expect(strip).to_contain_text("about 55 s to be sure that worker-2 was silent")
    strip.get_by_role("button", name="Hint 1 of 3").click()
    expect(strip.locator(".hint")).to_have_count(1)
    for answer in RIGHT_ANSWERS[LESSON]:
        quiz = strip.locator(".quiz", has=page.locator(".choice", has_text=answer))
        if quiz.get_attribute("open") is None:
            quiz.locator("summary").click()
        quiz.get_by_text(answer).click()
        quiz.locator("button[type=submit]").click()
        expect(quiz.locator(".holds")).to_be_attached()
        page.wait_for_load_state()
    assert lesson.marks() == {"predicted", "explained"}
    assert not page.locator(".lesson-stage").is_visible()
    page.set_viewport_size(PHONE)
    story = box_of(page.locator("#story"))
    assert story["y"] + story["height"] == PHONE["height"]


def test_lesson_fits_one_phone_screen(new_page, site):
    lesson = Lesson(new_page(viewport=PHONE, has_touch=True), site, LESSON).wait_until_live()
    page = lesson.page
    places = [box_of(page.locator(name)) for name in (".lesson-stage", "#story", ".dock")]

    tops = [place["y"] for place in places]
    assert tops == sorted(tops) and tops[-1] + places[-1]["height"] <= PHONE["height"]
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
    expect(lesson.stage.thing("machines/worker-2")).to_be_in_viewport()
    page.get_by_role("button", name="Whole cluster").tap()
    expect(lesson.stage.thing("machines/cp-1")).to_be_in_viewport()
    page.get_by_role("button", name="Back to the task").tap()
    lesson.strip.get_by_text("New pods replace them").tap()
    lesson.strip.locator("[data-scale] input").tap()
    lesson.strip.get_by_role("button", name="Predict", exact=True).tap()
    lesson.wait_for_step(2)
    expect(lesson.strip.locator(".step.is-current p").first).to_be_in_viewport()
    page.get_by_role("button", name="Open kubectl").tap()
    line = lesson.stage.prompt
    expect(line).to_be_in_viewport()
    expect(lesson.stage.root.locator("[data-part=counter]")).to_be_in_viewport()
    expect(page.locator(".task-now")).to_contain_text("Cut the power of worker-2.")
    line.fill("kubectl get pods —namespace=shop")  # as a phone types it
    line.press("Enter")
    expect(lesson.stage.root.get_by_role("log")).to_contain_text("--namespace=shop")
    assert page.evaluate("document.documentElement.scrollHeight") == PHONE["height"]
    page.get_by_role("button", name="Back to the task").tap()
    expect(lesson.strip.locator("[data-parts] > [aria-current]")).to_be_in_viewport(ratio=1)
    lesson.stage.root.locator("svg [data-invitation]").tap()
    lesson.stage.arrive()
    lesson.stage.run_to("gets a taint")
    sentence, part = page.locator(".turning"), lesson.strip.locator("[data-parts] > [aria-current]")
    expect(sentence).to_be_in_viewport(ratio=1)
    expect(part).to_contain_text("Continue from event to event. You do not")
    expect(part).to_be_in_viewport(ratio=1)
    for upper, lower in ((".scroller", ".stage-place"), (".parts > [aria-current]", ".turning")):
        above, below = box_of(page.locator(upper)), box_of(page.locator(lower))
        assert above["y"] + above["height"] <= below["y"] + 1, f"{lower} covers {upper}"
    assert page.locator(".counter [lang]").evaluate("words => words.scrollWidth <= words.clientWidth")


def test_printed_lesson_shows_questions_without_answers(new_page, site, chromium: Browser):
    lesson = Lesson(new_page(java_script_enabled=False), site, LESSON)
    page, strip = lesson.page, lesson.strip
    strip.locator(".quiz summary").first.click()
    strip.get_by_text(RIGHT_ANSWERS[LESSON][0]).click()
    strip.locator(".quiz[open] button[type=submit]").first.click()
    expect(strip.locator(".quiz .holds")).to_be_attached()
    page.wait_for_load_state()

    page.emulate_media(media="print")

    for seen in (
        ".opening h1",
        ".drawing svg",
        ".scale-marks",
        ".quiz .choice >> nth=0",
        ".words dd >> nth=0",
    ):
        expect(page.locator(seen).first).to_be_visible()
    for hidden in (".lesson-stage", ".head .nav", "#strip .button", ".quiz .holds", ".hints", ".link.go"):
        assert not any(each.is_visible() for each in page.locator(hidden).all()), hidden
    weights = page.locator(".quiz .choice").evaluate_all(
        "all => all.map(one => getComputedStyle(one).fontWeight)"
    )
    assert set(weights) == {"400"}
