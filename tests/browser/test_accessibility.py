"""The sandbox with axe, zoomed, from right to left, and with the preferences of a browser.

`test_axe.py` checks the other pages, and `test_keyboard.py` the keyboard.
"""

import pytest
from playwright.sync_api import Page, expect

from k8sarch.explain.scenes import SCENES
from tests.browser.axe import ALL_RULES, axe_violations, run_axe
from tests.browser.conftest import PHONE
from tests.browser.layout import (
    NARROWEST,
    OVERLAPS,
    find_narrow_problems,
    find_overflow,
    find_rtl_problems,
    resize,
)
from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage, box_of
from tests.support.servers import Server

MOVING = """() => document.getAnimations().filter((one) => one.playState === 'running').flatMap((one) => one.effect.getKeyframes())
  .filter((frame) => frame.transform && frame.transform !== 'none').length"""
RECORD_ANIMATIONS = """
globalThis.played = [];
const animate = Element.prototype.animate;
Element.prototype.animate = function (frames, options) {
  played.push(JSON.stringify(frames));
  return animate.call(this, frames, options);
};
"""
HAVE_OUTLINES = """() => [...document.querySelectorAll('.stage :is(.host, .pod) > .frame')]
  .map((frame) => getComputedStyle(frame))
  .every((style) => style.stroke !== 'none' && style.stroke !== style.fill)"""
MUTED_AND_NORMAL_INK = """() => ['--ink3', '--ink'].map((name) => {
  const probe = document.body.appendChild(document.createElement('i'));
  probe.style.color = `var(${name})`;
  return getComputedStyle(probe).color;
})"""


@pytest.fixture
def lost(site: Server, page: Page) -> Stage:
    """A paused cluster at the turning point at which it has noticed that worker-2 is gone."""
    stage = open_new(page, site)
    stage.pause()
    stage.inject("power_off", "worker-2")
    stage.run_to("Unknown")
    return stage


def test_sandbox_and_its_tabs_have_no_axe_violations(lost: Stage):
    page = lost.page
    lost.open_tab("because")
    lost.because.first.wait_for()
    lost.menu("worker-1")
    violations = axe_violations(page, also_dark=True)
    page.keyboard.press("Escape")
    tabs = page.locator("[data-part='tabs'] [data-tab]").evaluate_all(
        "all => all.map(one => one.dataset.tab)"
    )
    for tab in tabs:
        lost.open_tab(tab)
        expect(page.locator("[data-part='panel'] [aria-busy='true']:visible")).to_have_count(0)
        violations += [f"{tab}: {violation}" for violation in run_axe(page, ALL_RULES, "[data-part='panel']")]
    violations += find_narrow_problems(page, PHONE)

    assert {"yaml", "raft", "table"} <= set(tabs)
    assert not violations, "\n".join(violations)


@pytest.mark.exhaustive
def test_every_scene_opens_by_keyboard_and_has_no_axe_violations(lost: Stage):
    for name in SCENES:
        lost.root.locator(".scene-menu summary").press("Enter")
        lost.root.locator(f".scene-menu [data-act='scene:{name}']").press("Enter")
        lost.wait_for_scene(name)

        expect(lost.root.locator("[data-part='description'] li").first).to_be_attached()
        assert axe_violations(lost.page, "[data-part='viewport']", also_dark=True) == [], name


def test_sandbox_is_usable_at_200_and_400_per_cent_zoom(site: Server, new_page):
    page = new_page(viewport=NARROWEST)
    stage = open_new(page, site)
    assert find_overflow(page) + page.evaluate(OVERLAPS) == []

    resize(page, 720, 450)  # half of 1440x900
    for part, height in (("picture", 300), ("timeline", 40)):
        place = stage.root.locator(f"[data-part='{part}']")
        place.scroll_into_view_if_needed()
        assert box_of(place)["height"] > height, part
    stage.inject("power_off", "worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    assert find_overflow(page) + page.evaluate(OVERLAPS) == []


def test_rtl_sandbox_has_no_overlap_and_keeps_the_stage_direction(site: Server, page: Page):
    stage = open_new(page, site)
    stage.pause()
    stage.open_tab("events")
    assert page.evaluate(OVERLAPS) == []

    assert find_rtl_problems(page) == []

    first, second = (box_of(stage.thing(f"machines/worker-{number}")) for number in (1, 2))
    assert first["x"] < second["x"], "the drawing turned round"
    side, picture = (box_of(page.locator(part)) for part in (".sandbox .side", ".sandbox .stage"))
    assert side["x"] < picture["x"], "the panels stand at the other side"
    resize(page, **PHONE)
    assert find_rtl_problems(page) == []


def test_reduced_motion_numbers_the_steps_and_animates_nothing(site: Server, page: Page):
    page.add_init_script(RECORD_ANIMATIONS)
    stage = open_new(page, site)
    stage.thing("components/worker-1/kubelet").click()
    stage.send(do="kubectl", id="", line="create configmap greeting")
    expect(stage.root.locator(".things .marker", has_text="2")).to_be_visible()
    stage.send(do="kubectl", id="", line="scale deployment web --replicas=4 -n shop")
    expect(stage.metric("ready")).to_have_text("8 of 8")

    assert page.evaluate(MOVING) == 0
    assert page.evaluate("() => played") == []


def test_sandbox_follows_forced_colours_more_contrast_and_print(site: Server, page: Page):
    stage = open_new(page, site)

    page.emulate_media(contrast="more")
    muted, normal = page.evaluate(MUTED_AND_NORMAL_INK)
    assert muted == normal

    page.emulate_media(contrast="no-preference", forced_colors="active")
    assert page.evaluate(HAVE_OUTLINES)
    pressed, other = (
        stage.root.locator(f"[data-act='speed:{speed}']").evaluate(
            "one => getComputedStyle(one).backgroundColor"
        )
        for speed in (1, 10)
    )
    assert pressed != other

    page.emulate_media(forced_colors="none", media="print")
    expect(stage.root.locator(".stage-bar")).to_be_hidden()
    expect(stage.root.locator(".dock")).to_be_hidden()
    expect(stage.thing("machines/worker-4")).to_be_visible()
