"""The panel of timers."""

import pytest
from playwright.sync_api import expect

from tests.browser.sandboxes import open_new

pytestmark = pytest.mark.browser


@pytest.mark.exhaustive
def test_timers_panel_lists_expands_and_runs_to_a_timer(site, page):
    stage = open_new(page, site)
    stage.open_tab("timers")
    timers = stage.root.locator("[data-part='timers']")
    expect(timers.locator("[data-timer]", has_text="Grace period for worker-2")).to_contain_text(
        "Then, with no news, worker-2 becomes Unknown."
    )
    stage.inject("power_off", "worker-2")
    stage.stand_at(stage.now + 90)
    stage.open_tab("timers")
    eviction = timers.locator(".tied", has_text="Then taint eviction deletes").first
    expect(eviction).to_be_visible()
    stage.press("unfold-timers")
    routine = timers.locator(".wheels [data-timer]")
    expect(routine.first).to_be_visible()
    assert routine.count() > 30
    assert all(text.startswith(("Then ", "Then, ")) for text in timers.locator(".then").all_inner_texts())
    stage.press("unfold-timers")
    expect(timers.locator(".wheels")).to_have_count(0)

    due = int(eviction.locator("[data-act^='timer-end:']").get_attribute("data-act").split(":")[1])
    eviction.locator("[data-act^='timer-end:']").click()
    stage.until("due => Number(document.querySelector('[data-clock]').dataset.at) >= due", due)
    assert abs(stage.now - due / 1e6) < 1
