"""A fault for the whole class, as the console, the projector and a learner see it."""

import re

from playwright.sync_api import expect

from tests.browser.conftest import DESKTOP, PHONE
from tests.browser.people import join, sign_in
from tests.browser.stage import WITHOUT_POWER, Stage
from tests.browser.test_page_accessibility import serious_violations


def test_class_fault_reaches_projector_and_learner(new_page, site):
    console, learner = new_page(viewport=DESKTOP), new_page(viewport=PHONE)
    sign_in(console, site)
    console.locator("#class-lesson summary").click()
    console.locator("#class-lesson").get_by_role("button", name="6.1").click()
    expect(console.locator("#class-lesson summary")).to_contain_text("6.1")
    join(learner, site, "Fault Adjoa")
    expect(learner).to_have_url(f"{site.address}/lessons/a-worker-dies/the-long-wait/")
    projector = console.context.new_page()
    projector.goto(re.sub(r"\?.*", "", console.url) + "projector/")
    shown = projector.locator("#projector-shown")
    # another test may have left a question there
    before = re.compile(f"^{shown.get_attribute('data-mode')}$")

    console.get_by_role("button", name="Cut the power of worker-2").click()
    asked = console.locator("#class-fault-asked")
    expect(asked).to_contain_text("run to the first event")
    asked.get_by_role("button", name="Cancel").click()
    expect(asked).to_be_hidden()
    console.get_by_role("button", name="Cut the power of worker-2").click()
    asked.get_by_role("button", name="Apply now").click()

    expect(shown).to_have_attribute("data-mode", "cluster")
    expect(Stage(projector).thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    expect(shown.locator("h1")).to_have_text("A request waits for an answer that will not come.")
    assert not serious_violations(projector)
    console.get_by_role("button", name="Curves").click()
    expect(shown).to_have_attribute("data-mode", "curves")
    expect(projector.locator(".curves .affected text")).to_have_text("worker-2 lost its power")
    expect(projector.locator(".curves-legend li")).to_have_count(1)
    expect(projector.locator(".curves path.bold").first).to_have_attribute("d", re.compile("^M"))
    expect(projector.locator("body")).not_to_contain_text("Fault Adjoa")
    expect(console.locator("#class-fault-state")).to_contain_text(re.compile(r"in (\d+) of \1 clusters"))
    names = console.get_by_role("link", name="Show curves with names").get_attribute("href")
    form = console.get_by_role("link", name="Other", exact=True).get_attribute("href")
    for address in (names, form):  # as pages of their own
        console.goto(f"{site.address}{address}")
        assert not serious_violations(console)
    expect(learner.locator("#class-bar-fault")).to_contain_text("worker-2 lost its power")
    expect(learner.locator(".notice.success")).to_be_hidden()

    learner.get_by_role("link", name="See the moment before").click()
    expect(learner.locator("[data-live=past]").first).to_be_attached()

    console.goto(f"{site.address}/teach/")
    console.get_by_role("link", name="Demo class").first.click()
    console.get_by_role("button", name="Undo it for everybody").click()
    expect(learner.locator("#class-bar-fault")).to_contain_text("undid the fault")
    expect(learner.locator("[data-live=past]")).to_have_count(0)
    expect(projector.locator("#projector-shown")).to_have_attribute("data-mode", before)
