"""Sliders and design tests play in the picture of a lesson."""

import pytest
from playwright.sync_api import expect

from courses import catalogue
from tests.browser.lessons import Lesson

from .axe import axe_violations


@pytest.mark.exhaustive
def test_slider_drives_the_picture(page, site, take_pictures):
    written = catalogue.current().numbered("3.2")
    lesson = Lesson(page, site, written.url).wait_until_live()
    lesson.go_to("try-")
    slider, player = lesson.step.get_by_role("slider"), page.locator("[data-run-stage]")
    expect(lesson.step).to_contain_text("does not meet the goal")
    expect(player).to_contain_text("needs 1.6 CPUs")
    expect(lesson.stage.root).to_be_hidden()

    slider.press("ArrowLeft")
    slider.press("ArrowLeft")
    expect(lesson.step).to_contain_text("This meets the goal.")
    expect(slider).to_have_attribute("aria-valuetext", "1300m")
    expect(player.locator("[data-part=caption]")).to_have_text("You ask for five pods.")
    expect(player).not_to_contain_text("Insufficient cpu")
    assert axe_violations(page) == []
    take_pictures(page, "slider")

    player.get_by_role("slider").press("Home")
    player.get_by_role("slider").press("ArrowRight")
    expect(player.locator("[data-part=time]")).to_have_text("1 s")
    lesson.button.click()
    expect(lesson.step).to_contain_text("One worker has to take three pods")
    lesson.button.click()
    expect(lesson.stage.root).to_be_visible()

    page.goto(f"{site.address}/sliders/{written.sliders[0].name}/")
    expect(page.locator("main")).to_contain_text("does not meet the goal")
    assert axe_violations(page) == []


@pytest.mark.exhaustive  # tests/content/test_challenges.py has the rules
def test_design_is_tested_improved_and_shared(page, site, take_pictures):
    lesson = Lesson(page, site, f"{catalogue.current().numbered('3.5').url}#design").wait_until_live()
    player = page.locator("[data-run-stage]")
    page.get_by_role("button", name="Add a worker in zone A").click()
    lesson.press("Test my design")
    expect(lesson.step.get_by_text("The first failure")).to_be_visible()
    expect(lesson.step.get_by_text("does not meet every goal")).to_be_hidden()
    expect(player.locator("[data-see='machines/worker-3']").first).to_be_visible()
    assert axe_violations(page) == []
    take_pictures(page, "challenge-failure")
    lesson.press("Play the rest")
    expect(lesson.step.get_by_text("does not meet every goal")).to_be_visible()
    lesson.press("Change my design")

    expect(lesson.stage.type("kubectl cordon worker-3")).to_contain_text("cordoned")
    expect(lesson.stage.type("kubectl scale deployment checkout --replicas=6")).to_contain_text("scaled")
    expect(lesson.stage.type("kubectl taint node worker-3 dedicated:NoSchedule")).to_contain_text("tainted")
    expect(lesson.stage.type("kubectl uncordon worker-3")).to_contain_text("uncordoned")
    lesson.press("Test my design")
    expect(lesson.step.get_by_text("Checkout survived both outages")).to_be_visible()
    expect(lesson.strip).to_contain_text("Lesson complete")
    take_pictures(page, "challenge-passed")

    page.get_by_role("link", name="Share your best result").click()
    expect(player.locator("[data-see='machines/worker-3']").first).to_be_visible()
    assert axe_violations(page) == []
    take_pictures(page, "challenge-shared")
