"""Helping a learner: a raised hand, and a fork that is sent back."""

import pytest
from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.stage import Stage


@pytest.mark.exhaustive
def test_raised_hand_is_opened_forked_and_sent_back(classroom, take_pictures):
    stage = classroom.open_lesson()
    learner = stage.page
    stage.inject("power_off", "worker-2")
    stage.arrive()
    paused_at = stage.now
    learner.keyboard.press("Escape")
    learner.keyboard.press("h")
    learner.keyboard.type("Why does it wait?")
    learner.keyboard.press("Enter")
    expect(learner.locator("#class-bar-hand")).to_contain_text("Why does it wait?")
    teacher = classroom.open_console()
    expect(teacher.locator(".tile")).to_contain_text("Why does it wait?")
    teacher.locator("#wall a", has_text="Amara").click()

    teacher.get_by_role("button", name="Open a copy").click()
    copy = Stage(teacher).wait_until_live()
    expect(teacher.get_by_text("read-only.")).to_be_visible()
    copy.wait_for_time(paused_at)
    assert copy.now == paused_at
    expect(teacher.locator("[data-act='play']").first).to_be_enabled()
    expect(copy.thing("machines/worker-1").locator("[data-act]")).to_have_count(0)
    assert axe_violations(teacher, ".help-bar") == []
    take_pictures(teacher, "help-copy")

    teacher.get_by_role("button", name="Work in a fork").click()
    copy = Stage(teacher).wait_until_live()
    copy.menu("worker-2").locator("[data-act^='heal:power_off']").click()
    copy.play()
    copy.stand_at(paused_at + 10)
    teacher.get_by_placeholder("Message for").fill("Healed before the toleration ended.")
    teacher.get_by_role("button", name="Send the fork back").click()
    expect(teacher.get_by_text("as branch B")).to_be_visible()

    expect(learner.get_by_text("Your instructor sent a fork: branch B")).to_be_visible()
    expect(learner.get_by_text("Healed before the toleration ended.")).to_be_visible()
    assert Stage(learner).now == paused_at, "the learner's own cluster has not moved"
    take_pictures(learner, "help-learner-fork")
    learner.get_by_role("button", name="Open the fork").click()
    stage.expect_branch("B")
    stage.act("live")
    expect(learner.locator("[data-act='pause']").first).to_be_visible()
    expect(Stage(learner).thing("machines/worker-2").locator("text=no power")).to_have_count(0)
