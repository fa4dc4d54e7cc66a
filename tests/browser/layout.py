"""Finds parts of a page that leave the window or lie on each other."""

from playwright.sync_api import Page

from tests.browser.axe import PHONE_RULES, run_axe

NARROWEST = {"width": 320, "height": 640}  # a window of 1280 px at 400 % zoom (WCAG 1.4.10)
NEXT_FRAME = "new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"

OVERFLOWING = """() => [...document.querySelectorAll('body *')].filter((one) => {
  const box = one.getBoundingClientRect();
  if (!box.width || !one.checkVisibility() || one.closest('svg, .visually-hidden, .skip, [data-part="scroller"], [data-part="depth"], dialog:not([open])')) return false;
  let around = one.parentElement;
  while (around && !/auto|scroll|hidden|clip/.test(getComputedStyle(around).overflowX)) around = around.parentElement;
  return !around && (box.right > innerWidth + 1 || box.left < -1);
}).slice(0, 5).map((one) => `${one.tagName} ${one.className} ${one.textContent.slice(0, 40)}`)"""

# Pairs of things with words of their own, side by side in one row, that lie on each other.
OVERLAPS = """() => {
  const shown = [...document.querySelectorAll('.head *, .stage-bar *, .dock .transport *, .tabs *, .because *, .timers-panel *, .strip *, .foot *, .home-text *, .legend *')]
    .filter((one) => !one.closest('svg, .visually-hidden, [hidden], details:not([open]) > :not(summary)') && one.offsetParent
      && one.checkVisibility({ visibilityProperty: true })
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
PROJECTOR_SIZES = ((1024, 768), (1280, 720))
OUTSIDE_PROJECTOR = """() =>
  [...document.querySelectorAll('#projector-shown :is(h1, h2, p, li, dd, dt, svg, [data-see])')]
  .filter((each) => {
    const box = each.getBoundingClientRect();
    return box.height && (box.bottom > innerHeight + 1 || box.right > innerWidth + 1);
  })
  .map((each) => each.outerHTML.slice(0, 80))"""
PAGE_SIZE = "[document.documentElement.scrollWidth, document.documentElement.scrollHeight]"


def resize(page: Page, width: int, height: int) -> None:
    """Resize the window, and wait until the page has drawn itself again."""
    page.set_viewport_size({"width": width, "height": height})
    page.evaluate(NEXT_FRAME)


def find_overflow(page: Page) -> list[str]:
    """Return what makes the page scroll sideways. Only the stage may do that."""
    problems = page.evaluate(OVERFLOWING)
    if page.evaluate("document.documentElement.scrollWidth > innerWidth"):
        problems.append("the page is wider than the window")
    return [f"{page.url} at {page.viewport_size['width']} px: {problem}" for problem in problems]


def find_narrow_problems(page: Page, viewport: dict[str, int]) -> list[str]:
    """Return the overflow and the axe violations in a narrow window, and restore the page's size."""
    before = page.viewport_size
    resize(page, **viewport)
    problems = find_overflow(page) + run_axe(page, PHONE_RULES)
    page.set_viewport_size(before)
    return problems


def find_rtl_problems(page: Page) -> list[str]:
    """Lay the page out from right to left, and return its overflow and overlaps."""
    page.evaluate("document.documentElement.dir = 'rtl'")
    return find_overflow(page) + page.evaluate(OVERLAPS)


def expect_to_fit(projector: Page) -> None:
    for width, height in PROJECTOR_SIZES:
        resize(projector, width, height)
        assert projector.evaluate(PAGE_SIZE) == [width, height]
        assert projector.evaluate(OUTSIDE_PROJECTOR) == []
