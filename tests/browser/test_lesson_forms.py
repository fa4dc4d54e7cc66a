"""A learner moves a slider, tests a design, or does the work of a component."""

from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.lessons import Lesson, find_lesson
from tests.browser.stage import Picture, Stage, box_of

REPORT_POD = "pods/shop/report"
IMPROVEMENTS = {  # a command, and a word of its output
    "kubectl cordon worker-3": "cordoned",
    "kubectl scale deployment checkout --replicas=6": "scaled",
    "kubectl taint node worker-3 dedicated:NoSchedule": "tainted",
    "kubectl uncordon worker-3": "uncordoned",
}


def find_player(page: Page) -> Picture:
    """Return the picture that plays a run which the server has recorded."""
    return Picture(page.locator("[data-run-stage]"))


def test_slider_drives_the_picture(page, site, take_pictures):
    written = find_lesson("3.2")
    lesson = Lesson(page, site, written.url).wait_until_live()
    lesson.go_to("try-")

    move_the_slider_to_the_goal(lesson)
    take_pictures(page, "slider")
    step_through_the_run(page)
    lesson.button.click()
    expect(lesson.step).to_contain_text("One worker has to take three pods")
    lesson.button.click()
    expect(lesson.stage.root).to_be_visible()

    page.goto(f"{site.address}/sliders/{written.sliders[0].name}/")
    expect(page.locator("main")).to_contain_text("does not meet the goal")
    assert axe_violations(page) == []


def move_the_slider_to_the_goal(lesson: Lesson) -> None:
    slider, player = lesson.step.get_by_role("slider"), find_player(lesson.page).root
    expect(lesson.step).to_contain_text("does not meet the goal")
    expect(player).to_contain_text("needs 1.6 CPUs")
    expect(lesson.stage.root).to_be_hidden()
    slider.press("ArrowLeft")
    slider.press("ArrowLeft")
    expect(lesson.step).to_contain_text("This meets the goal.")
    expect(slider).to_have_attribute("aria-valuetext", "1300m")
    expect(player.locator("[data-part=caption]")).to_have_text("You ask for five pods.")
    expect(player).not_to_contain_text("Insufficient cpu")
    assert axe_violations(lesson.page) == []


def step_through_the_run(page: Page) -> None:
    player = find_player(page).root
    player.get_by_role("slider").press("Home")
    player.get_by_role("slider").press("ArrowRight")
    expect(player.locator("[data-part=time]")).to_have_text("1 s")


def test_design_is_tested_improved_and_shared(page, site, take_pictures):
    lesson = Lesson(page, site, f"{find_lesson('3.5').url}#design").wait_until_live()

    watch_the_first_design_fail(lesson)
    take_pictures(page, "challenge-failure")
    improve_the_design(lesson)
    take_pictures(page, "challenge-passed")

    page.get_by_role("link", name="Share your best result").click()
    page.wait_for_url("**/designs/**")
    expect(find_player(page).machine("worker-3")).to_be_visible()
    assert axe_violations(page) == []


def watch_the_first_design_fail(lesson: Lesson) -> None:
    verdict = lesson.step.get_by_text("does not meet every goal")
    lesson.page.get_by_role("button", name="Add a worker in zone A").click()
    lesson.press("Test my design")
    expect(lesson.step.get_by_text("The first failure")).to_be_visible()
    expect(verdict).to_be_hidden()
    expect(find_player(lesson.page).machine("worker-3")).to_be_visible()
    assert axe_violations(lesson.page) == []
    lesson.press("Play the rest")
    expect(verdict).to_be_visible()


def improve_the_design(lesson: Lesson) -> None:
    lesson.press("Change my design")
    for command, output in IMPROVEMENTS.items():
        expect(lesson.stage.type(command)).to_contain_text(output)
    lesson.press("Test my design")
    expect(lesson.step.get_by_text("Checkout survived both outages")).to_be_visible()
    expect(lesson.strip).to_contain_text("Lesson complete")


def test_learner_is_the_scheduler_by_keyboard_mouse_and_touch(site, new_page, take_pictures):
    page = new_page(has_touch=True)
    lesson = Lesson(page, site, find_lesson("3.1").url).wait_until_live()

    predict_by_a_click_in_the_picture(lesson)
    bind_by_key_and_by_tap(lesson)
    take_pictures(page, "role-scores")
    drag_a_pod_to_a_full_node(lesson)
    take_pictures(page, "role-wrong")
    take_the_move_back_and_drag_by_finger(lesson)

    page.reload()
    expect(lesson.role).to_contain_text("Right.")
    lesson.expect_step("part-2")


def find_middle(stage: Stage, reference: str) -> dict[str, float]:
    box = box_of(stage.thing(reference))
    return {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}


def predict_by_a_click_in_the_picture(lesson: Lesson) -> None:
    stage = lesson.stage
    lesson.go_to("predict")
    stage.click_machine("worker-2")
    expect(lesson.step.locator("select, :checked").first).to_have_value("machines/worker-2")
    stage.expect_marked("machines/worker-2", "picked")
    expect(stage.part("menu")).to_be_hidden()
    lesson.predict()


def bind_by_key_and_by_tap(lesson: Lesson) -> None:
    lesson.press("Start round 1")
    expect(lesson.role).to_contain_text("Which node")
    lesson.page.keyboard.press("2")
    expect(lesson.role).to_contain_text("fits, but worker-3 was better")
    lesson.page.touchscreen.tap(**find_middle(lesson.stage, "machines/worker-3"))
    lesson.press("Next")


def drag_a_pod_to_a_full_node(lesson: Lesson) -> None:
    stage, mouse = lesson.stage, lesson.page.mouse
    lesson.press("Start round 2")
    expect(lesson.role).to_contain_text("Which node gets report?")
    stage.thing(REPORT_POD).hover()
    mouse.down()
    mouse.move(**find_middle(stage, "machines/worker-1"), steps=3)
    expect(stage.refused_requests).to_have_count(1)
    mouse.up()
    expect(lesson.role).to_contain_text("the kubelet refused the pod: Failed, OutOfcpu")
    expect(lesson.role.locator("pre")).to_contain_text("POST …/pods/report/binding")
    assert axe_violations(lesson.page, ".frame-text") == []


def take_the_move_back_and_drag_by_finger(lesson: Lesson) -> None:
    stage, page = lesson.stage, lesson.page
    lesson.press("Go back one move")
    expect(lesson.role).to_contain_text("Which node gets report?")
    stage.thing(REPORT_POD).hover()
    finger = page.context.new_cdp_session(page)
    path = [find_middle(stage, name) for name in (REPORT_POD, "machines/worker-2", "machines/worker-3")]
    for kind, points in (("Start", path[:1]), ("Move", path[1:2]), ("Move", path[2:]), ("End", [])):
        finger.send("Input.dispatchTouchEvent", {"type": f"touch{kind}", "touchPoints": points})
    expect(lesson.button).to_have_text("Next")
