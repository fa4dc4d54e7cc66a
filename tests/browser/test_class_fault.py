"""A fault for the whole class, as the console, the projector and a learner see it."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.layout import expect_to_fit
from tests.browser.stage import WITHOUT_POWER, Stage


@pytest.mark.exhaustive  # tests/courses/classroom/faults/ has the rules
def test_class_fault_reaches_projector_and_learner(classroom, site):
    learner = classroom.open_lesson("Fault Adjoa", viewport=PHONE).page
    console, projector = classroom.open_console(), classroom.open_projector()
    shown = projector.locator("#projector-shown")

    classroom.press("Break all clusters")
    assert axe_violations(console) == []
    classroom.press("Break them")
    expect(Stage(learner).thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    expect(console.locator(".tile .glyph path.off")).to_have_count(1)
    expect(console.locator("#console-fault")).to_contain_text("In 1 of 1 clusters")

    console.get_by_label("Projector").select_option("curves")
    expect(shown).to_have_attribute("data-mode", "curves")
    expect(projector.locator(".curves .affected text")).to_have_text("worker-2 lost its power")
    expect(projector.locator(".curves-legend li")).to_have_count(1)
    expect(projector.locator(".curves path.bold").first).to_have_attribute("d", re.compile("^M"))
    expect(projector.locator("body")).not_to_contain_text("Fault Adjoa")
    assert axe_violations(projector) == []
    expect_to_fit(projector)
    names = console.get_by_role("link", name="Curves with names").get_attribute("href")
    console.goto(site.address + names)
    assert axe_violations(console) == []
    expect(learner.locator("#class-bar-fault")).to_contain_text("worker-2 lost its power")

    learner.get_by_role("link", name="See the moment before").click()
    expect(learner.locator("[data-live=past]").first).to_be_attached()

    classroom.open_console()
    classroom.press("Undo it for everybody")
    expect(learner.locator("#class-bar-fault")).to_contain_text("undid the fault")
    expect(learner.locator("[data-live=past]")).to_have_count(0)
    expect(shown).to_have_attribute("data-mode", "join")
