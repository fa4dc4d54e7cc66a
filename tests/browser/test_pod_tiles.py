"""Clusters with many pods: tiles that count pods and expand, and limits on animations."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.clusters import crowded, draw, recorded
from tests.browser.test_sandbox import open_new
from tests.browser.test_text_overflow import FONTS, STAGES, TEXT_PROBLEMS, bare

pytestmark = pytest.mark.browser
__all__ = ["bare"]
COUNTED = "all => all.reduce((sum, each) => sum + Number(each.dataset.count), 0)"


@pytest.mark.parametrize("pods", [60, 61, 500])
def test_every_pod_is_drawn_or_counted(pods, bare: Page, static_address):
    draw(bare, static_address, crowded(recorded("healthy"), pods), width=1120, height=590, face=FONTS[1])
    tiles = bare.locator("[data-see^='tiles/']")
    single = bare.locator("[data-see^='pods/']").count()
    more = bare.locator(".pod.more .nick").evaluate_all(
        "all => all.reduce((sum, each) => sum + Number(each.textContent), 0)"
    )

    assert (tiles.count() == 0) == (pods <= 60)
    assert single + tiles.evaluate_all(COUNTED) + more == pods
    assert bare.locator(".things *").count() < 1500, "a crowd is not drawn one by one"


@pytest.mark.parametrize("face", FONTS)
@pytest.mark.parametrize("width", STAGES)
def test_text_fits_with_many_pods(width, face, bare: Page, static_address):
    stage_width, height = STAGES[width]
    draw(
        bare, static_address, crowded(recorded("node-lost"), 500), width=stage_width, height=height, face=face
    )

    assert bare.evaluate(TEXT_PROBLEMS) == []


def test_tile_keeps_its_slot_when_another_appears(bare: Page, static_address):
    picture = crowded(recorded("healthy"), 120)
    places = bare.evaluate  # the same seats are carried from drawing to drawing
    draw(bare, static_address, picture, width=1120, height=590, face=FONTS[1])
    before, after = places(
        """async (picture) => {
          const [{ podsOrTiles }, { assignSlots }] = await Promise.all(['pod_tiles', 'slots'].map((name) => import(`/static/js/sandbox/stage/${name}.js`)));
          const first = assignSlots(podsOrTiles(picture, picture.at), {});
          const pods = { ...picture.tables.pods };
          const key = Object.keys(pods)[1];
          pods[key] = { ...pods[key], deleting: picture.at };
          return [first, assignSlots(podsOrTiles({ ...picture, tables: { ...picture.tables, pods } }, picture.at), first)];
        }""",
        picture,
    )

    assert len(after) == len(before) + 1
    assert {key: after[key] for key in before} == before


def test_tile_expands_to_show_its_pods(site, page):
    stage = open_new(page, site, workers=4)
    stage.press("tab:kubectl")
    page.locator("[data-kubectl] textarea").fill("kubectl scale deployment web -n shop --replicas=80")
    page.keyboard.press("Enter")
    tile = stage.root.locator("[data-see^='tiles/worker-1/web/']").first
    tile.wait_for()
    stage.pause()
    stage.press("tab:kubectl")
    count = int(tile.get_attribute("data-count"))
    tile.focus()
    page.keyboard.press("Enter")
    pods = stage.root.locator(".opentile [data-see^='pods/shop/web-']")
    expect(pods).to_have_count(count)
    expect(tile).to_have_attribute("aria-expanded", "true")

    pods.first.click()
    expect(stage.root.locator("[data-because-title]")).to_contain_text("Why is")
    page.keyboard.press("Escape")
    expect(pods).to_have_count(0)


def test_at_most_twelve_animations_run_at_once(new_page, static_address):
    page = new_page(reduced_motion="no-preference")
    draw(page, static_address, recorded("healthy"), width=1120, height=590, face=FONTS[1])
    moving = page.evaluate("""async () => {
      const [{ render }, { tag }] = await Promise.all(['svg', 'tag'].map((name) => import(`/static/js/sandbox/stage/${name}.js`)));
      await Promise.all(document.getAnimations().map((each) => each.finished));
      render(document.querySelector('.picture').appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'g')), Array.from({ length: 50 }, (_, place) =>
        tag('circle', { key: String(place), at: [place * 9, 40], r: 4, motion: 'grow' })));
      return document.getAnimations().length;
    }""")

    assert moving == 12


def lane_dots(page: Page, **options: object) -> int:
    """How many requests are seen on their way along the lane of 2 requests a second, 450 px long."""
    return page.evaluate(
        """async ([pace, rate]) => {
          const lane = await import('/static/js/sandbox/stage/shapes/lane.js');
          const { render } = await import('/static/js/sandbox/stage/svg.js');
          await Promise.all(document.getAnimations().map((each) => each.finished));
          const tap = { pod: 'a', x: 550, top: 8, rate, failing: false, isSaid: true };
          const group = document.querySelector('.picture').appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'g'));
          render(group, lane.drawPassing({ app: 1, y: 44, from: 100, taps: [tap] }, pace));
          const seen = group.querySelectorAll('.passing').length;
          const moving = group.getAnimations({ subtree: true }).length;
          render(group, []);
          return [seen, moving, group.getAnimations({ subtree: true }).length];
        }""",
        [options["pace"], options["rate"]],
    )


@pytest.mark.parametrize(("pace", "rate", "dots"), [(1, 2, 4), (0.5, 2, 2), (0, 2, 0)])
def test_requests_are_animated_along_their_lane(pace, rate, dots, bare, static_address):
    draw(bare, static_address, recorded("healthy"), width=1120, height=590, face=FONTS[1])

    assert lane_dots(bare, pace=pace, rate=rate) == [dots, dots, 0]


@pytest.mark.parametrize(("rate", "seen"), [(0.7, True), (40, False)])
def test_more_than_24_concurrent_requests_are_not_animated(rate, seen, bare: Page, static_address):
    picture = recorded("healthy")
    for lane in picture["tables"]["traffic"].values():
        for counts in lane["per_pod"].values():
            counts["rate"] = rate
    draw(bare, static_address, picture, width=1120, height=590, face=FONTS[1], pace=1)

    assert (bare.locator(".passing").count() > 0) == seen
    assert bare.locator(".passing").count() <= 24
