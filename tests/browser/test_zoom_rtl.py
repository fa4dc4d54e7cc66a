"""Zoom to 200 % and 400 % (WCAG 1.4.4 and 1.4.10), and right-to-left layout.

At 200 % of 1440x900 a browser lays a page out at 720x450; at 400 % of 1280 it is 320 px wide. Only the stage
may then scroll sideways.
"""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.stage import LESSON, WITHOUT_POWER, Stage, box_of
from tests.browser.test_axe import PLAIN, is_page
from tests.browser.test_sandbox import open_new
from tests.support.servers import Server

pytestmark = pytest.mark.browser

OVERFLOWING = """() => [...document.querySelectorAll('body *')].filter((one) => {
  const box = one.getBoundingClientRect();
  if (!box.width || one.closest('svg, .visually-hidden, .skip, [data-part="scroller"], [data-part="depth"], dialog:not([open])')) return false;
  let around = one.parentElement;
  while (around && !/auto|scroll|hidden|clip/.test(getComputedStyle(around).overflowX)) around = around.parentElement;
  return !around && (box.right > innerWidth + 1 || box.left < -1);
}).slice(0, 5).map((one) => `${one.tagName} ${one.className} ${one.textContent.slice(0, 40)}`)"""

# Pairs of things with words of their own, side by side in one row, that lie on each other.
OVERLAPS = """() => {
  const shown = [...document.querySelectorAll('.head *, .metrics *, .dock .transport *, .tabs *, .because *, .timers-panel *, .strip *, .foot *, .home-text *, .legend *')]
    .filter((one) => !one.closest('svg, .visually-hidden, [hidden], details:not([open]) > :not(summary)') && one.offsetParent
      && [...one.childNodes].some((node) => node.nodeType === 3 && node.textContent.trim()));
  const seen = (one) => {  // the box of its words, as far as nothing around cuts them off
    const range = document.createRange();
    range.selectNodeContents(one);
    let { left, right, top, bottom } = range.getBoundingClientRect();
    for (let around = one; around; around = around.parentElement) {
      const style = getComputedStyle(around), box = around.getBoundingClientRect();
      if (style.clipPath !== 'none') return { left: 0, right: 0, top: 0, bottom: 0 };
      if (style.overflowX === 'visible' && style.overflowY === 'visible') continue;
      [left, right, top, bottom] = [Math.max(left, box.left), Math.min(right, box.right), Math.max(top, box.top), Math.min(bottom, box.bottom)];
    }
    return { left, right, top, bottom };
  };
  const boxes = shown.map((one) => [one, seen(one)]).filter(([, box]) => box.right > box.left && box.bottom > box.top);
  const over = [];
  for (const [one, a] of boxes) for (const [other, b] of boxes) {
    if (one === other || one.contains(other) || other.contains(one)) continue;
    const [x, y] = [Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
    if (x > 3 && y > 6 && one.compareDocumentPosition(other) & 4) over.push(`${one.textContent.trim().slice(0, 30)} | ${other.textContent.trim().slice(0, 30)}`);
  }
  return over;
}"""


def test_pages_do_not_scroll_sideways_at_320_px(site: Server, new_page):
    page = new_page(viewport={"width": 320, "height": 640})
    wider = {}
    for address in (*PLAIN, LESSON.lstrip("/")):
        if not is_page(page, f"{site.address}/{address}"):
            continue
        page.goto(f"{site.address}/{address}")
        if page.locator("[data-stage]").count():
            Stage(page).wait_until_live()
        if (
            beyond := page.evaluate(OVERFLOWING)
            or page.evaluate("document.documentElement.scrollWidth") > 320
        ):
            wider[address] = beyond

    assert wider == {}


def test_sandbox_has_no_overflow_or_overlap_at_320_px(site: Server, new_page):
    page = new_page(viewport={"width": 320, "height": 640})
    open_new(page, site)

    assert page.evaluate("document.documentElement.scrollWidth") <= 320
    assert page.evaluate(OVERFLOWING) == []
    assert page.evaluate(OVERLAPS) == []


def test_sandbox_is_usable_at_200_per_cent_zoom(site: Server, new_page):
    page = new_page(viewport={"width": 720, "height": 450})
    stage = open_new(page, site)
    for part in ("picture", "because", "timeline"):
        place = stage.root.locator(f"[data-part='{part}']")
        place.scroll_into_view_if_needed()
        assert box_of(place)["height"] > 60, part
    stage.inject("power_off", "worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)

    assert page.evaluate("document.documentElement.scrollWidth") <= 720
    assert page.evaluate(OVERLAPS) == []


@pytest.mark.parametrize("width, height", [(1440, 900), (390, 844)])
def test_rtl_sandbox_has_no_overlap_and_keeps_the_stage_direction(
    width: int, height: int, site: Server, new_page
):
    page: Page = new_page(viewport={"width": width, "height": height})
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    stage.pause()
    before = page.evaluate(OVERLAPS)
    left = box_of(stage.thing("machines/worker-1"))["x"] < box_of(stage.thing("machines/worker-2"))["x"]
    page.evaluate("document.documentElement.dir = 'rtl'")
    page.wait_for_function(
        "() => getComputedStyle(document.querySelector('[data-part=\"because\"]')).direction === 'rtl'"
    )

    assert before == []
    assert page.evaluate(OVERLAPS) == []
    assert page.evaluate(OVERFLOWING) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= width
    there = box_of(stage.thing("machines/worker-1"))["x"] < box_of(stage.thing("machines/worker-2"))["x"]
    assert there == left, "the drawing turned round"
    if width > 1000:
        side, picture = (box_of(page.locator(part)) for part in (".sandbox .side", ".sandbox .stage"))
        assert side["x"] < picture["x"], "the panels stand at the other side"


@pytest.mark.parametrize("address", ["/", "/lessons/", LESSON])
def test_rtl_pages_have_no_overflow_or_overlap(address: str, site: Server, page: Page):
    page.goto(site.address + address)
    if page.locator("[data-stage]").count():
        Stage(page).wait_until_live()
    page.evaluate("document.documentElement.dir = 'rtl'")

    assert page.evaluate("document.documentElement.scrollWidth") <= 1440
    assert page.evaluate(OVERFLOWING) == []
    assert page.evaluate(OVERLAPS) == []
