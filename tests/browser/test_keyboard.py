"""The headline experiment with the keyboard alone, and what a screen reader is told."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage
from tests.support.servers import Server

pytestmark = pytest.mark.browser

REACHED = """async () => {
  const all = [...document.querySelectorAll('.stage [data-see]')], reached = new Set(), waiting = [all.find((one) => one.tabIndex === 0)];
  while (waiting.length) {
    const here = waiting.pop();
    if (!here || reached.has(here.dataset.see)) continue;
    reached.add(here.dataset.see);
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
      here.focus();
      here.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
      waiting.push(document.activeElement.closest('[data-see]'));
    }
  }
  return all.map((one) => one.dataset.see).filter((see) => !reached.has(see));
}"""


def tab_to(page: Page, selector: str, key: str = "Tab") -> None:
    """Press Tab until the focus is on what `selector` says. Raises AssertionError after a hundred."""
    for _ in range(100):
        page.keyboard.press(key)
        if page.evaluate("selector => document.activeElement.matches(selector)", selector):
            return
    raise AssertionError(f"Tab does not reach {selector}")


TOWARDS = """reference => {
  const centre = (box) => [box.left + box.width / 2, box.top + box.height / 2];
  const here = document.activeElement, there = document.querySelector(`.stage [data-see="${reference}"]`);
  const [x, y] = centre(here.getBoundingClientRect()), [tx, ty] = centre(there.getBoundingClientRect());
  const ways = { ArrowLeft: x - tx, ArrowRight: tx - x, ArrowUp: y - ty, ArrowDown: ty - y };
  return { here: here.dataset.see, keys: Object.keys(ways).sort((one, other) => ways[other] - ways[one]) };
}"""


def walk_to(page: Page, reference: str) -> None:
    """Press arrows, always the one that leads there and was not tried from here, until the focus is on a
    thing."""
    tried: set[tuple[str, str]] = set()
    for _ in range(60):
        step = page.evaluate(TOWARDS, reference)
        if step["here"] == reference:
            return
        key = next((key for key in step["keys"] if (step["here"], key) not in tried), None)
        assert key is not None, f"no arrow leads from {step['here']} to {reference}"
        tried.add((step["here"], key))
        page.keyboard.press(key)
    raise AssertionError(f"the arrows do not lead to {reference}")


def test_headline_experiment_works_by_keyboard(site: Server, page: Page):
    page.goto(f"{site.address}/sandboxes/")
    tab_to(page, "form.machines button")
    page.keyboard.press("Enter")
    stage = Stage(page).wait_until_live()

    # Cut the power.
    tab_to(page, ".stage [data-see]")
    walk_to(page, "machines/worker-2")
    page.keyboard.press("f")
    expect(stage.root.locator("[data-part='menu'] [role='menuitem']").first).to_be_focused()
    page.keyboard.press("Enter")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)

    # See Unknown.
    for speed in (10, 60):
        page.keyboard.press("=")
        expect(stage.root.locator(f"[data-act='speed:{speed}']")).to_have_attribute("aria-pressed", "true")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    expect(stage.root.locator("[data-part='narration']")).to_contain_text("worker-2")
    page.keyboard.press("Space")
    stage.root.locator("[data-act='play']").wait_for()

    # Read the chain back to the act.
    walk_to(page, "nodes/worker-2")
    page.keyboard.press("b")
    expect(stage.because.last).to_contain_text("You cut the power of worker-2", use_inner_text=True)
    unknown = stage.now

    # Go back to before it, and do something else: a second branch.
    tab_to(page, "[data-undo]")
    page.keyboard.press("Enter")
    expect(stage.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)
    assert stage.now < unknown - 30
    tab_to(page, ".stage [data-see]", "Shift+Tab")
    walk_to(page, "machines/worker-2")
    page.keyboard.press("f")
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    stage.expect_branch("B")
    expect(stage.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)


def test_arrow_keys_reach_every_shape_and_the_table_names_every_pod(site: Server, page: Page):
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    stage.stand_at(stage.now + 60)
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    assert page.evaluate(REACHED) == []

    stage.open_tab("table")
    row = stage.root.locator("[data-twin='machines'] tr", has=page.get_by_role("rowheader", name="worker-2"))
    expect(row).to_contain_text("no power")
    expect(row).to_contain_text("Ready=Unknown")
    named = set(stage.root.locator("[data-twin='pods'] tbody th").all_inner_texts())
    assert named == set(stage.root.locator("[data-see^='pods/'] > title").all_text_contents())


@pytest.mark.exhaustive
def test_narration_is_throttled_and_available_on_request(site: Server, page: Page):
    stage = open_new(page, site)
    page.evaluate(
        """() => {
          globalThis.announcements = [];
          const place = document.querySelector("[data-part='narration']");
          new MutationObserver(() => announcements.push([performance.now(), place.textContent])).observe(place, { childList: true, characterData: true, subtree: true });
        }"""
    )
    stage.inject("power_off", "worker-2")
    stage.act("speed:60")  # using the menu could take long enough for another announcement
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    stage.until("() => announcements.length >= 2")
    stage.pause()
    announcements = page.evaluate("() => announcements")

    assert all(
        later[0] - sooner[0] > 3500 for sooner, later in zip(announcements, announcements[1:], strict=False)
    ), announcements
    assert "Unknown" in announcements[0][1] or "Unknown" in announcements[1][1], (
        "what is amiss is said before what is not"
    )
    assert all("; and " in words or ";" not in words for _, words in announcements), announcements
    stage.thing("machines/worker-1").focus()
    page.keyboard.press("r")
    expect(stage.root.get_by_role("alert")).to_contain_text(" s")
