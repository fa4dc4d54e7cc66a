"""Sliders and design challenges on the page of a lesson."""

from playwright.sync_api import expect

from courses import catalogue
from tests.browser.lessons import Lesson

from .axe import axe_violations
from .stage import Stage


def test_slider_compares_runs_and_survives_a_refresh(page, site, take_pictures):
    lesson = Lesson(page, site, catalogue.current().numbered("3.2").url).wait_until_live()
    lesson.strip.get_by_text("Another half CPU").click()
    lesson.predict()
    lesson.wait_for_step(2)
    expect(lesson.stage.screen).to_be_visible()
    lesson.stage.type("kubectl apply -f report.yaml")
    page.get_by_text("Read the explanation now").click()
    slider = page.locator("[data-slider]")
    slider.scroll_into_view_if_needed()
    expect(slider).to_contain_text("does not meet the goal")

    slider.get_by_role("slider").press("ArrowLeft")
    slider.get_by_role("slider").press("ArrowLeft")
    expect(slider).to_contain_text("This meets the goal.")
    lesson.refresh()

    expect(slider.get_by_role("slider")).to_have_attribute("aria-valuetext", "1300m")
    expect(slider.get_by_role("row", name="Pending pods").get_by_role("cell")).to_have_text(["0", "1", "0"])
    expect(slider.get_by_text("One worker has to take three pods")).to_be_visible()
    slider.evaluate("element => element.scrollIntoView()")
    take_pictures(page, "slider", "[data-slider]")

    page.goto(f"{site.address}/sliders/{catalogue.current().numbered('3.2').sliders[0].name}/")
    expect(page.locator("main")).to_contain_text("does not meet the goal")
    assert axe_violations(page) == []


def test_design_is_tested_improved_and_replayed(page, site, take_pictures):
    lesson = Lesson(page, site, catalogue.current().numbered("3.5").url).wait_until_live()
    test, outcome = (
        page.get_by_role("button", name="Test my design"),
        page.locator("[data-challenge-outcome]"),
    )
    expect(lesson.stage.screen).to_be_visible()
    take_pictures(page, "challenge", ".challenge")
    page.get_by_role("button", name="Add a worker in zone A").click()
    test.click()
    expect(outcome).to_contain_text("does not meet every goal")
    expect(outcome).to_be_focused()
    take_pictures(page, "challenge-missed", "[data-challenge-outcome]")

    expect(lesson.stage.type("kubectl cordon worker-3")).to_contain_text("cordoned")
    expect(lesson.stage.type("kubectl scale deployment checkout --replicas=6")).to_contain_text("scaled")
    expect(lesson.stage.type("kubectl taint node worker-3 dedicated:NoSchedule")).to_contain_text("tainted")
    expect(lesson.stage.type("kubectl uncordon worker-3")).to_contain_text("uncordoned")
    test.click()
    expect(outcome).to_contain_text("Checkout survived both outages")
    expect(lesson.strip).to_contain_text("Lesson complete")
    assert axe_violations(page, "#story") == []
    take_pictures(page, "challenge-passed", "[data-challenge-outcome]")

    page.get_by_role("link", name="Share your best result").click()
    expect(page.get_by_role("link", name="Go to the challenge")).to_be_visible()
    assert axe_violations(page) == []
    take_pictures(page, "challenge-shared")
    page.get_by_role("button", name="Watch the replay").click()
    expect(Stage(page).wait_until_live().thing("machines/worker-3")).to_be_visible()
    take_pictures(page, "challenge-replay")
