"""The Because panel: causal chains, their evidence and instants, effects of a command, and announcements."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage
from tests.support.servers import Server

pytestmark = pytest.mark.browser

NOTICED = 60  # seconds after the cut by which the node is believed lost
COMMAND = "You cut the power of worker-2"


@pytest.fixture
def lost(page: Page, site: Server) -> Stage:
    """A paused cluster that has noticed that worker-2 is gone."""
    stage = open_new(page, site)
    cut_at = stage.pause()  # while the clock runs, the page lags behind the server
    stage.inject("power_off", "worker-2")
    stage.stand_at(cut_at + NOTICED + 1)
    return stage


def ask(stage: Stage, reference: str) -> None:
    """Click a shape and wait for its causes."""
    stage.thing(reference).click(position={"x": 20, "y": 10})  # other shapes cover parts of a machine
    if reference.startswith("machines/"):
        stage.root.get_by_role("menuitem", name="Why?").click()
    stage.root.locator(f"[data-because='{reference}']").wait_for()


def test_causal_chain_shows_evidence_and_leads_back_to_the_command(lost):
    panel = lost.root.locator("[data-part='because']")
    ask(lost, sorted(lost.pods_on("worker-2"))[0])
    expect(lost.because.last).to_contain_text(COMMAND)
    expect(panel).to_contain_text("The smallest thing that a cluster runs")
    expect(panel.locator("[data-state]")).to_contain_text("worker-2 has no power")
    panel.locator("[data-waiting]").click()
    expect(panel.locator("[data-delay]")).to_contain_text("in case the node comes back")
    panel.locator("[data-act='all-causes']").click()
    expect(panel.locator("[data-evidence]").first).to_be_visible()
    sentences = lost.because.locator(".message-text").all_inner_texts()
    assert "50\xa0s of grace ended with no news of worker-2" in sentences
    assert "The kubelet of worker-2 stopped: the machine lost its power" in sentences

    # The evidence of a link opens and closes, with the keyboard as well.
    opener = panel.locator("[data-evidence]").first
    expect(opener).to_have_attribute("aria-expanded", "false")
    opener.focus()
    lost.page.keyboard.press("Enter")
    expect(opener).to_have_attribute("aria-expanded", "true")
    expect(panel.locator("[data-table='round'] tbody tr").first).to_contain_text("term")
    opener.click()
    expect(panel.locator("[data-behind]")).to_have_count(0)

    # Clicking a link shows its own causes; Back returns.
    grace = panel.locator("[data-link]", has_text="50 s of grace ended").first
    grace.click()
    expect(panel.locator("[data-because-title]")).to_have_text("Why did this happen?")
    expect(lost.because.first).to_contain_text("50 s of grace ended")
    panel.locator("[data-act='back']").click()
    expect(panel.locator("[data-because-title]")).to_contain_text("on worker-2?")

    # An instant moves the timeline there, and the step before the command shows a healthy cluster.
    end = lost.now
    panel.locator("[data-undo]").click()
    expect(lost.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)
    assert lost.now < end - NOTICED


def test_effects_of_a_command_are_shown_as_a_tree(lost):
    panel = lost.root.locator("[data-part='because']")
    ask(lost, "machines/worker-2")
    status = panel.get_by_role("status")
    expect(status).to_contain_text("Why is worker-2 without power?")
    expect(status).to_contain_text(f"The first cause: {COMMAND}")
    panel.locator("[data-caused]").click()
    total = panel.locator("[data-caused-total]")
    expect(total).to_contain_text("changes so far")
    assert int(total.get_attribute("data-caused-total")) > 50
    tree = panel.locator("[data-tree]")
    expect(tree.locator("> li > .sentence")).to_contain_text(COMMAND)
    expect(tree).to_contain_text("requests failed")
    expect(tree).to_contain_text("Node worker-2 became Ready=Unknown")

    tree.locator(".sentence", has_text="Node worker-2 became Ready=Unknown").first.click()
    expect(lost.because.first).to_contain_text("Node worker-2 became Ready=Unknown")
    expect(lost.because.last).to_contain_text(COMMAND)

    lost.thing("machines/worker-2").focus()
    lost.page.keyboard.press("Shift+B")
    expect(panel.locator("[data-tree]")).to_contain_text("worker-2 lost its power")
    lost.thing("machines/worker-2").focus()
    lost.page.keyboard.press("Shift+B")
    expect(panel.locator("[data-tree]")).to_have_count(0)
    expect(lost.because.last).to_contain_text(COMMAND)
