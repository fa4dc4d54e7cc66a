"""A learner follows a lesson by its main button, until all its marks are earned."""

import re
from itertools import groupby

import pytest
from playwright.sync_api import Page, expect

from courses import catalogue
from courses.models import MarkKind
from k8sarch.cluster import extract_typed_text, parse_duration, parse_spec
from tests.browser.axe import axe_violations
from tests.browser.lessons import Lesson, find_lesson
from tests.support.sampling import sample
from tests.support.servers import Server

WITH_TASK = [lesson for lesson in catalogue.current().lessons if lesson.task and lesson.task.answer]
EXPERIMENTS = [lesson.number for lesson in WITH_TASK if not lesson.variant]
EXERCISES = [lesson.number for lesson in WITH_TASK if lesson.variant]
WITH_STOP_FOR_DETOUR = ("0.4", "0.5", "3.1")
RECORD_OUTPUTS = """() => {
  window.outputs = [];
  document.querySelector('[data-stage]').stage.on('printed', ({ text }) => outputs.push(text));
}"""
SILENCES = (  # what the terminal shows, the cause, and the repair
    ("Active: inactive", "Its kubelet was stopped", "Start kubelet"),
    ("Power is off", "It has no power", "Restore the power"),
    ("Power is on", "Its network cable is out", "Reconnect the cable"),
)


def diagnose_three_silences(lesson: Lesson) -> None:
    """In lesson 6.2 the learner has to find each cause, and the repair for it."""
    lesson.page.evaluate(RECORD_OUTPUTS)
    for _ in SILENCES:
        lesson.go_to("Name the cause")
        evidence = " ".join(lesson.page.evaluate("outputs.splice(0)"))
        cause, repair = next((cause, repair) for text, cause, repair in SILENCES if text in evidence)
        lesson.step.get_by_role("button", name=cause).click()
        lesson.press("Next")
        lesson.stage.menu("worker-2").locator(".heal", has_text=repair).click()
        expect(lesson.step.locator("h2")).not_to_have_text("Repair it")


def solve(lesson: Lesson) -> None:
    """Type the solution of an exercise, and have it checked."""
    stage = lesson.stage
    lesson.go_to("exercise")
    for is_wait, lines in groupby(lesson.written.task.answer[:-1], key=lambda line: line.startswith("run ")):
        if is_wait:
            stage.stand_at(stage.now + sum(parse_duration(line.removeprefix("run ")) for line in lines) / 1e6)
        else:
            for line in lines:
                stage.type(extract_typed_text(line))
    expect(lesson.strip.locator(".debrief")).to_have_count(0)
    lesson.button.click()
    expect(lesson.step.locator(".holds")).to_contain_text("Done.")


def read_report(lesson: Lesson) -> None:
    """After an incident, see its cause in the picture, the marks, and the post-mortem."""
    page, stage, written = lesson.page, lesson.stage, lesson.written
    if written.variant.shown_in:  # no scene draws an APIService
        page.evaluate("location.hash = 'quiz-the-cause'")
        page.get_by_role("button", name="Show the cause in the picture").click()
        arrival = parse_spec(dict(catalogue.current().clusters[written.cluster])).arrival
        expect(stage.root.locator("[data-clock]")).to_have_attribute("data-at", str(arrival))
        stage.wait_for_scene(written.variant.shown_in[0])
    page.evaluate("location.hash = 'report'")
    expect(lesson.step.locator(".incident-marks dd")).to_have_count(4)
    page.get_by_role("link", name="Open the post-mortem").click()
    expect(page.locator(".post-mortem")).to_contain_text(written.variant.cause.replace("`", ""))
    assert axe_violations(page) == []


def finish_with_all_marks(lesson: Lesson) -> None:
    lesson.finish()
    assert lesson.marks() == {str(MarkKind(kind).label) for kind in lesson.written.marks}


@pytest.mark.parametrize("number", sample(EXPERIMENTS, every=20))
def test_experiment_can_be_completed_as_written(page: Page, site: Server, number: str):
    written = find_lesson(number)
    lesson = Lesson(page, site, written.url).wait_until_live()

    if number == "6.2":
        diagnose_three_silences(lesson)
    else:
        lesson.go_to("result" if written.predict else "explanation")
        titles = {re.sub(r"[`*]", "", stop.title) for stop in written.task.told_stops}
        unseen = titles - set(lesson.headings)
        assert len(unseen) == (number in WITH_STOP_FOR_DETOUR), "the main button passes every turning point"

    finish_with_all_marks(lesson)


@pytest.mark.parametrize("number", sample(EXERCISES, every=len(EXERCISES)))
def test_exercise_can_be_completed_as_written(page: Page, site: Server, number: str):
    written = find_lesson(number)
    lesson = Lesson(page, site, written.url).wait_until_live()

    solve(lesson)

    finish_with_all_marks(lesson)
    if written.incident:
        read_report(lesson)
