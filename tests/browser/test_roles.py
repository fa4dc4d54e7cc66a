"""The learner is the scheduler, by mouse, keyboard and touch."""

import pytest
from playwright.sync_api import expect

from courses import catalogue
from tests.browser.axe import axe_violations
from tests.browser.lessons import Reader, predict
from tests.browser.rounds import panel_of
from tests.browser.stage import box_of

pytestmark = pytest.mark.browser


def test_pods_are_bound_in_the_scene_and_a_wrong_move_is_taken_back(site, new_page, take_pictures):
    page, written = new_page(has_touch=True), catalogue.current().numbered("3.1")
    lesson = Reader(page, site, written.url).wait_until_live()
    panel, stage = panel_of(page), lesson.stage
    predict(lesson, written)

    def middle(reference: str) -> dict[str, float]:
        box = box_of(stage.thing(reference))
        return {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}

    panel.get_by_role("button", name="Start round 1").click()
    expect(panel).to_contain_text("Which node")
    page.keyboard.press("2")
    expect(panel).to_contain_text("It fits, but worker-3 scores")
    page.touchscreen.tap(**middle("machines/worker-3"))
    expect(panel).to_contain_text("The round is over.")
    take_pictures(page, "role-scores")

    panel.get_by_role("button", name="Start round 2").click()
    expect(panel).to_contain_text("Which node gets report?")
    stage.thing("pods/shop/report").hover()
    page.mouse.down()
    page.mouse.move(**middle("machines/worker-1"), steps=3)
    expect(stage.root.locator(".request.waiting.tone-fail")).to_have_count(1)
    take_pictures(page, "role-drag", at_own_size=True)
    page.mouse.up()
    expect(panel).to_contain_text("the kubelet refused the pod: Failed, OutOfcpu")
    expect(lesson.strip.locator("[data-state='missed']")).to_be_visible()
    expect(lesson.strip.locator("[data-moves] li").first).to_contain_text("POST …/pods/report/binding")
    assert axe_violations(page, "[data-part='role'], [data-moves]") == []
    take_pictures(page, "role-wrong")

    panel.get_by_role("button", name="Go back one move").click()
    expect(panel).to_contain_text("Which node gets report?")
    stage.thing("pods/shop/report").hover()
    finger = page.context.new_cdp_session(page)
    way = [middle(each) for each in ("pods/shop/report", "machines/worker-2", "machines/worker-3")]
    for kind, points in (("Start", way[:1]), ("Move", way[1:2]), ("Move", way[2:]), ("End", [])):
        finger.send("Input.dispatchTouchEvent", {"type": f"touch{kind}", "touchPoints": points})
    expect(lesson.strip.locator("[data-parts] > [data-state='done']")).to_have_count(2)

    page.reload()
    expect(lesson.strip.locator("[data-moves] li")).to_have_count(3)
