"""The learner is the scheduler, by mouse, keyboard and touch."""

import pytest
from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.lessons import Lesson, find_lesson
from tests.browser.stage import box_of

pytestmark = pytest.mark.browser


def test_pods_are_bound_in_the_scene_and_a_wrong_move_is_taken_back(site, new_page, take_pictures):
    page = new_page(has_touch=True)
    lesson = Lesson(page, site, find_lesson("3.1").url).wait_until_live()
    panel, stage = lesson.role, lesson.stage
    lesson.predict()

    def middle(reference: str) -> dict[str, float]:
        box = box_of(stage.thing(reference))
        return {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}

    lesson.press("Start round 1")
    expect(panel).to_contain_text("Which node")
    page.keyboard.press("2")
    expect(panel).to_contain_text("fits, but worker-3 was better")
    page.touchscreen.tap(**middle("machines/worker-3"))
    lesson.press("Next")
    take_pictures(page, "role-scores")

    lesson.press("Start round 2")
    expect(panel).to_contain_text("Which node gets report?")
    stage.thing("pods/shop/report").hover()
    page.mouse.down()
    page.mouse.move(**middle("machines/worker-1"), steps=3)
    expect(stage.root.locator(".request.waiting.tone-fail")).to_have_count(1)
    take_pictures(page, "role-drag", at_own_size=True)
    page.mouse.up()
    expect(panel).to_contain_text("the kubelet refused the pod: Failed, OutOfcpu")
    expect(panel.locator("pre")).to_contain_text("POST …/pods/report/binding")
    assert axe_violations(page, ".frame-text") == []
    take_pictures(page, "role-wrong")

    lesson.press("Go back one move")
    expect(panel).to_contain_text("Which node gets report?")
    stage.thing("pods/shop/report").hover()
    finger = page.context.new_cdp_session(page)
    way = [middle(name) for name in ("pods/shop/report", "machines/worker-2", "machines/worker-3")]
    for kind, points in (("Start", way[:1]), ("Move", way[1:2]), ("Move", way[2:]), ("End", [])):
        finger.send("Input.dispatchTouchEvent", {"type": f"touch{kind}", "touchPoints": points})
    expect(lesson.button).to_have_text("Next")

    page.reload()
    expect(panel).to_contain_text("Right.")
    lesson.expect_step("part-2")
