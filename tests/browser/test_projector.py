"""The projector follows the console, and fits the screens of classrooms."""

from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.layout import expect_to_fit
from tests.browser.lessons import Lesson
from tests.browser.people import Classroom

LONG_NAME = "Cloud infrastructure for the second year, Tuesday afternoon"


def test_predictions_are_shown_and_revealed_on_all_screens(site, new_page):
    classroom = Classroom(site, new_page, LONG_NAME, lesson="6.1")
    console, projector, stage = classroom.open_console(), classroom.open_projector(), classroom.open_lesson()
    board, shown = console.locator("#board-state"), projector.locator("#projector-shown")
    lesson, bar = Lesson(stage.page), stage.page.locator("#class-bar-board")
    expect(shown).to_contain_text(LONG_NAME)
    expect_to_fit(projector)
    lesson.predict(50)
    expect(board).to_contain_text("1 of 1 submitted")

    classroom.press("Show the question")
    expect(shown).to_contain_text("What do you expect?")
    expect(shown.locator(".histogram, .bars")).to_have_count(0)
    classroom.press("Show the votes")
    expect(shown.locator(".histogram .count")).to_have_text(["1"])
    expect(bar).to_contain_text("You said 50 s.")
    expect_to_fit(projector)

    stage.send(do="inject", fault="power_off", machine="worker-2")
    stage.stand_at(stage.now + 400)
    expect(lesson.strip.locator("[data-score]")).to_be_attached()
    for screen in (shown, board, bar):
        expect(screen.locator(".truth, .is-true")).to_have_count(0)
    classroom.press("Reveal on all screens")
    expect(shown.locator(".truth-label")).to_contain_text("it was 3")
    expect(bar).to_contain_text("The clusters showed")
    assert "Amara" not in shown.inner_html()
    expect_to_fit(projector)
    assert axe_violations(projector) + axe_violations(stage.page, "#class-bar") == []
