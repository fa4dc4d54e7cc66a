"""The projector of a class that works alone follows the console, and fits the screens of classrooms."""

import pytest
from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.layout import expect_to_fit
from tests.browser.lessons import Lesson
from tests.browser.people import Classroom

LONG_NAME = "Cloud infrastructure for the second year, Tuesday afternoon"


@pytest.mark.exhaustive  # test_tallies.py has the rule, and test_lecture.py checks the size
def test_predictions_are_shown_before_their_results(site, new_page):
    classroom = Classroom(site, new_page, LONG_NAME, lesson="6.1")
    console, projector, stage = classroom.open_console(), classroom.open_projector(), classroom.open_lesson()
    board, shown = console.locator("#console-answers"), projector.locator("#projector-shown")
    lesson, choice = Lesson(stage.page), console.get_by_label("Projector")
    expect(shown).to_contain_text(LONG_NAME)
    expect_to_fit(projector)
    lesson.predict(50)
    expect(board).to_contain_text("1 answered")

    choice.select_option("votes")
    expect(shown.locator(".histogram .count")).to_have_text(["1"])
    expect_to_fit(projector)

    stage.send(do="inject", fault="power_off", machine="worker-2")
    stage.stand_at(stage.now + 400)
    expect(lesson.strip.locator("[data-score]")).to_be_attached()
    expect(shown.locator(".truth, .is-true")).to_have_count(0)
    choice.select_option("results")
    expect(shown.locator(".truth-label")).to_contain_text("it was 3")
    assert "Amara" not in shown.inner_html()
    expect_to_fit(projector)
    assert axe_violations(projector) == []
