"""The first lesson, from the home page to its end."""

import pytest
from playwright.sync_api import expect

from courses.catalogue.tour import tour_of
from tests.browser.axe import axe_violations
from tests.browser.lessons import Lesson, find_lesson

pytestmark = pytest.mark.browser


@pytest.mark.exhaustive
def test_first_lesson_grows_a_cluster_that_the_learner_rebuilds(site, page, take_pictures):
    lesson, steps = Lesson(page), tour_of(find_lesson("0.0")).steps
    picture, title = page.locator(".player-picture svg"), page.locator(".step.is-current h2")
    page.route("**/tour/", lambda route: route.abort(), times=1)
    page.goto(site.address)
    page.get_by_role("link", name="Start here").click()
    page.get_by_role("button", name="Try again").click()
    expect(picture.locator(".host")).to_have_count(1)

    lesson.press("Start")
    lesson.press("Crash the container")
    expect(picture).to_contain_text("100 % get an error")
    expect(lesson.button).to_have_text("Skip the question")
    page.get_by_label("A second container").check()
    expect(lesson.button).to_have_text("Add the kubelet")
    expect(page.get_by_text("That helps once")).to_be_visible()
    assert not axe_violations(page)
    lesson.button.press("ArrowRight")
    expect(picture).to_contain_text("kubelet")
    page.keyboard.press("ArrowLeft")
    expect(picture).not_to_contain_text("kubelet")

    for step in steps[2:]:
        page.keyboard.press("ArrowRight")
        expect(title).to_have_text(step.title)
    take_pictures(page, "tour-recall")

    missed, *others = (component.name for component, _job in steps[-1].recall)
    for name in (others[0], missed, *others, missed):
        expect(picture).not_to_contain_text(missed)
        page.locator(".tour-names").get_by_role("button", name=name).dblclick()
    expect(picture).not_to_contain_text("?")
    lesson.finish()
    expect(lesson.button).to_contain_text("Start lesson")
    assert lesson.marks() == {"experiment checked", "explained"}
    assert not axe_violations(page)
