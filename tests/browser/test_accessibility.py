"""A person uses the sandbox zoomed, from right to left, or with the preferences of a browser.

`test_axe.py` checks the other pages, and `test_keyboard.py` the keyboard.
"""

from playwright.sync_api import expect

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
from tests.browser.sandboxes import open_after_power_cut, open_new, open_tape
from tests.browser.stage import Stage, box_of
from tests.support.sampling import sample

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
MUTED_AND_NORMAL_INK = """() => ['--ink3', '--ink'].map((name) => {
  const probe = document.body.appendChild(document.createElement('i'));
  probe.style.color = `var(${name})`;
  return getComputedStyle(probe).color;
})"""


def test_sandbox_with_its_tabs_and_scenes_has_no_axe_violations(site, page):
    stage = open_after_power_cut(page, site, after=30)
    stage.run_to("Unknown")
    stage.ask_why("machines/worker-2")

    stage.menu("worker-1")
    assert axe_violations(page, in_both_themes=True) == []
    page.keyboard.press("Escape")
    check_each_tab(stage)
    assert find_narrow_problems(page, PHONE) == []
    for name in sample(SCENES, every=2):
        open_and_check_a_scene_by_keyboard(stage, name)


def check_each_tab(stage: Stage) -> None:
    tabs = stage.part("tabs").locator("[data-tab]").evaluate_all("all => all.map(one => one.dataset.tab)")
    assert {"yaml", "table"} <= set(tabs)
    for tab in tabs:
        stage.open_tab(tab)
        expect(stage.part("panel").locator("[aria-busy='true']:visible")).to_have_count(0)
        assert run_axe(stage.page, ALL_RULES, "[data-part='panel']") == [], tab


def open_and_check_a_scene_by_keyboard(stage: Stage, name: str) -> None:
    stage.root.locator(".scene-menu summary").press("Enter")
    stage.root.locator(f".scene-menu [data-act='scene:{name}']").press("Enter")
    stage.wait_for_scene(name)
    expect(stage.part("description").locator("li").first).to_be_attached()
    assert axe_violations(stage.page, "[data-part='viewport']", in_both_themes=True) == [], name


def test_sandbox_is_usable_at_200_and_400_per_cent_zoom(site, new_page):
    page = new_page(viewport=NARROWEST)
    stage = open_new(page, site)
    assert find_overflow(page) + page.evaluate(OVERLAPS) == []

    resize(page, 720, 450)  # half of 1440x900
    for part, height in (("picture", 300), ("timeline", 40)):
        stage.part(part).scroll_into_view_if_needed()
        assert box_of(stage.part(part))["height"] > height, part
    stage.inject("power_off", "worker-2")
    stage.expect_off("worker-2")
    assert find_overflow(page) + page.evaluate(OVERLAPS) == []


def test_rtl_sandbox_has_no_overlap_and_keeps_the_stage_direction(site, page):
    stage = open_tape(page, site, {}, until=40)
    stage.open_tab("events")
    assert page.evaluate(OVERLAPS) == []

    assert find_rtl_problems(page) == []

    first, second = (box_of(stage.machine(f"worker-{number}")) for number in (1, 2))
    assert first["x"] < second["x"], "the drawing turned round"
    side, picture = (box_of(page.locator(part)) for part in (".sandbox .side", ".sandbox .stage"))
    assert side["x"] < picture["x"], "the panels stand at the other side"
    resize(page, **PHONE)
    assert find_rtl_problems(page) == []


def test_sandbox_follows_the_preferences_of_the_browser(site, page):
    page.add_init_script(RECORD_ANIMATIONS)
    stage = open_new(page, site)

    see_numbered_steps_instead_of_motion(stage)
    ask_for_more_contrast(stage)
    force_the_colours(stage)
    print_the_picture(stage)


def see_numbered_steps_instead_of_motion(stage: Stage) -> None:
    stage.thing("components/worker-1/kubelet").click()
    stage.send(do="kubectl", id="", line="scale deployment web --replicas=4 -n shop")
    stage.expect_ready_pods(8)
    expect(stage.step_numbers.filter(has_text="2")).to_be_visible()
    assert stage.page.evaluate(MOVING) == 0
    assert stage.page.evaluate("played") == []


def ask_for_more_contrast(stage: Stage) -> None:
    stage.page.emulate_media(contrast="more")
    muted, normal = stage.page.evaluate(MUTED_AND_NORMAL_INK)
    assert muted == normal


def force_the_colours(stage: Stage) -> None:
    stage.page.emulate_media(contrast="no-preference", forced_colors="active")
    assert stage.has_outlines()
    pressed, other = (stage.root.locator(f"[data-act='speed:{speed}']") for speed in (1, 10))
    expect(other).not_to_have_css(
        "background-color", pressed.evaluate("button => getComputedStyle(button).backgroundColor")
    )


def print_the_picture(stage: Stage) -> None:
    stage.page.emulate_media(forced_colors="none", media="print")
    expect(stage.root.locator(".stage-bar")).to_be_hidden()
    expect(stage.root.locator(".dock")).to_be_hidden()
    expect(stage.machine("worker-4")).to_be_visible()
    stage.send(do="inject", fault="power_off", machine="worker-4")
    stage.expect_off("worker-4")
    expect(stage.machine("worker-4").locator(".frame")).not_to_have_css("fill", "rgb(255, 255, 255)")


def test_menu_stays_inside_a_low_window_and_closes(site, new_page):
    page = new_page(viewport={"width": 640, "height": 360})
    page.goto(f"{site.address}/join/")
    opener, menu = page.locator(".head-menu > summary"), page.locator(".head-menu > nav")
    opener.click()
    expect(menu).to_be_in_viewport(ratio=1)
    page.keyboard.press("Escape")
    expect(menu).to_be_hidden()
    opener.click()
    page.mouse.click(5, 200)
    expect(menu).to_be_hidden()
