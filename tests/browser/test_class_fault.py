"""A fault for the whole class, as the console, the projector and a learner see it."""

import re

from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.layout import expect_to_fit
from tests.browser.stage import WITHOUT_POWER, Stage


def test_class_fault_reaches_projector_and_learner(classroom, site):
    learner = classroom.open_lesson("Fault Adjoa", viewport=PHONE).page
    console, projector = classroom.open_console(), classroom.open_projector()
    shown = projector.locator("#projector-shown")

    console.get_by_role("button", name="Cut the power of worker-2").click()
    asked = console.locator("#class-fault-asked")
    expect(asked).to_contain_text("run to the first event")
    asked.get_by_role("button", name="Cancel").click()
    expect(asked).to_be_hidden()
    console.get_by_role("button", name="Cut the power of worker-2").click()
    asked.get_by_role("button", name="Apply now").click()

    expect(shown).to_have_attribute("data-mode", "cluster")
    expect(Stage(projector).thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    expect(shown.locator("h1")).to_have_text("A request goes to worker-2, and gets no answer.")
    assert axe_violations(projector) == []
    expect_to_fit(projector)
    console.get_by_role("button", name="Next event").click()
    expect(shown.locator("h1")).to_contain_text("worker-2 is now Unknown")
    with projector.expect_event("load"):  # it reloads when it stops showing a cluster
        console.get_by_role("button", name="Curves").click()
    expect(shown).to_have_attribute("data-mode", "curves")
    expect(projector.locator(".curves .affected text")).to_have_text("worker-2 lost its power")
    expect(projector.locator(".curves-legend li")).to_have_count(1)
    expect(projector.locator(".curves path.bold").first).to_have_attribute("d", re.compile("^M"))
    expect(projector.locator("body")).not_to_contain_text("Fault Adjoa")
    expect(console.locator("#class-fault-state")).to_contain_text(re.compile(r"in (\d+) of \1 clusters"))
    names = console.get_by_role("link", name="Show curves with names").get_attribute("href")
    console.goto(site.address + names)
    assert axe_violations(console) == []
    expect(learner.locator("#class-bar-fault")).to_contain_text("worker-2 lost its power")

    learner.get_by_role("link", name="See the moment before").click()
    expect(learner.locator("[data-live=past]").first).to_be_attached()

    classroom.open_console()
    console.get_by_role("button", name="Undo it for everybody").click()
    expect(learner.locator("#class-bar-fault")).to_contain_text("undid the fault")
    expect(learner.locator("[data-live=past]")).to_have_count(0)
    expect(projector.locator("#projector-shown")).to_have_attribute("data-mode", "join")
