"""No text on the stage overflows its shape or overlaps another text or icon, in a narrow and a wide font.

The widths of fonts differ by a fifth between machines. A text counts as its bounding box without the space
above and below the letters.
"""

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.browser.clusters import draw, recorded, resized
from tests.browser.stage import Stage

pytestmark = pytest.mark.browser
FONTS = ("DejaVu Sans", "Liberation Sans")
SIZES = {"3+4": (3, 4, 2), "5+8": (5, 8, 3), "1+1": (1, 1, 1)}
# width of the page → size of the stage
STAGES = {1440: (1120, 590), 1024: (744, 520), 768: (768, 420), 390: (390, 480)}

TEXT_PROBLEMS = """
() => {
  const SLACK = 1.2; // px
  const svg = document.querySelector('.picture').getBoundingClientRect();
  const boxOf = (element) => {
    const box = element.getBoundingClientRect(), air = element.localName === 'text' ? box.height * 0.2 : 0;
    const thick = element.classList.contains('stem') ? 1.5 : 0; // a box of a line has no width
    return { left: box.left - thick, right: box.right + thick, top: box.top + air, bottom: box.bottom - air, element };
  };
  const shapeOf = (text) => {
    const group = text.closest('.component, .belief, .chip, .invitation, .machine');
    if (group) return group.querySelector('.frame') ?? group.querySelector('rect');
    return text.classList.contains('nick') ? text.parentNode.querySelector('.face') : null;
  };
  const describe = (text) => `"${text.textContent}" (${text.getAttribute('class') ?? text.parentNode.getAttribute('class')})`;
  const texts = [...document.querySelectorAll('.things text')].filter((each) => each.getBoundingClientRect().width > 0);
  const found = [];
  for (const text of texts) {
    const box = boxOf(text), shape = shapeOf(text)?.getBoundingClientRect() ?? svg;
    if (box.left < shape.left - SLACK || box.right > shape.right + SLACK || box.top < shape.top - SLACK
        || box.bottom > shape.bottom + SLACK) found.push(`${describe(text)} leaves its shape`);
    if (/^.?.?…$/.test(text.textContent)) found.push(`${describe(text)} tells nothing`);
  }
  const boxes = [...texts, ...document.querySelectorAll('.things .crown, .things .glyph, .things .stem')].map(boxOf);
  boxes.forEach((one, place) => boxes.slice(place + 1).forEach((other) => {
    if (Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK
        && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > SLACK)
      found.push(`${describe(one.element)} runs over ${describe(other.element)}`);
  }));
  return found;
}
"""


@pytest.fixture(scope="module")
def bare(chromium: Browser):
    """A page without a server behind it."""
    context = chromium.new_context()
    yield context.new_page()
    context.close()


@pytest.mark.parametrize("face", FONTS)
@pytest.mark.parametrize("width", STAGES)
@pytest.mark.parametrize("size", SIZES)
@pytest.mark.parametrize("state", ["healthy", "node-lost"])
def test_no_text_overflows_its_shape_or_overlaps(state, size, width, face, bare: Page, static_address):
    picture = resized(recorded(state), *SIZES[size])
    if size == "1+1" and state == "node-lost":
        picture["tables"]["machines"]["worker-1"].update(power=False, change=1)
    stage_width, height = STAGES[width]
    draw(bare, static_address, picture, width=stage_width, height=height, face=face)

    assert bare.evaluate(TEXT_PROBLEMS) == []


def test_check_detects_overflowing_text(bare: Page, static_address):
    draw(bare, static_address, recorded("healthy"), width=1120, height=590, face=FONTS[0])
    bare.evaluate("document.querySelector('.component .name').textContent = 'a name of a component too long'")

    assert any("leaves its shape" in problem for problem in bare.evaluate(TEXT_PROBLEMS))


# Words of the timeline that lie over others, for predictions all over the axis.
TIMELINE_PROBLEMS = """
async ([picture, width, height, isPhone]) => {
  const at = (name) => import(`/static/js/sandbox/${name}.js`);
  const [{ trees }, { render }] = await Promise.all(['panels/timeline', 'stage/svg'].map(at));
  const place = document.querySelector('.sandbox').appendChild(document.createElement('div'));
  place.style.cssText = `position: relative; width: ${width}px; height: ${height}px`;
  const acts = picture.tables.bands.acts.segments, found = new Set();
  for (const after of [0, 1, 4, 15, 60, 290, 300, 310, 350])
    for (const whole of [false, true])
      for (const recent of [1, 8, 40, 59, 350]) {
        const begun = 400e6, now = begun + recent * 1e6;
        const prediction = { at: begun + after * 1e6, message: `you said ${after} s` };
        const bands = { ...picture.tables.bands, acts: { segments: [...acts, [begun, begun, 'act', 'You cut the power of worker-1']] } };
        const given = { ...picture, at: now, tables: { ...picture.tables, bands } };
        render(place, trees(given, now, width, height, isPhone, { prediction: [prediction], whole }));
        const boxes = [...place.querySelectorAll('text')].map((text) => {
          const { left, right, top, bottom, height } = text.getBoundingClientRect();
          return { left, right, top: top + height * 0.2, bottom: bottom - height * 0.2, words: text.textContent };
        });
        boxes.forEach((one, index) => boxes.slice(index + 1).forEach((other) => {
          if (Math.min(one.right, other.right) > Math.max(one.left, other.left)
              && Math.min(one.bottom, other.bottom) > Math.max(one.top, other.top))
            found.add(`"${one.words}" and "${other.words}", ${after} s, ${recent} s ago`);
        }));
        if (!boxes.some(({ words }) => words.startsWith(prediction.message))) found.add(`no "${prediction.message}", ${recent} s ago`);
      }
  return [...found];
}
"""


@pytest.mark.parametrize("face", FONTS)
@pytest.mark.parametrize("size", [(1208, 140), (560, 140), (390, 52)])
@pytest.mark.parametrize("state", ["healthy", "node-lost"])
def test_timeline_labels_do_not_overlap(state, size, face, bare: Page, static_address):
    picture = recorded(state)
    draw(bare, static_address, picture, width=600, height=400, face=face)

    assert bare.evaluate(TIMELINE_PROBLEMS, [picture, *size, size[0] == 390]) == []


@pytest.mark.parametrize("face", FONTS)
def test_legend_is_not_clipped(face, site, page):
    page.route("**/css/tokens*.css", lambda route: use_font(route, face))
    page.goto(site.address + "/sandboxes/")
    page.get_by_role("button", name="Create sandbox").click()
    Stage(page).wait_until_live()
    legend = page.locator(".legend").first

    expect(legend.get_by_text("believed")).to_be_visible()
    assert legend.evaluate("each => each.scrollWidth <= each.clientWidth")


def use_font(route: Route, face: str) -> None:
    """Serve the style sheet with `face` as the first font."""
    response = route.fetch()
    route.fulfill(response=response, body=response.text().replace("--sans: ", f'--sans: "{face}", '))
