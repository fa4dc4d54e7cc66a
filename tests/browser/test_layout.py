"""What is shown has room: component views, menus, the terminal, the editor, comparisons, and phones."""

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.conftest import DESKTOP, PHONE
from tests.browser.stage import LESSON, Stage, box_of
from tests.browser.test_axe import axe_violations
from tests.browser.test_compare import Branches
from tests.browser.test_lesson import Lesson
from tests.browser.test_sandbox import open_new

pytestmark = pytest.mark.browser
INCIDENT = "/lessons/on-call/the-names-are-gone/"
SIZES = pytest.mark.parametrize("viewport", [DESKTOP, PHONE], ids=["desktop", "phone"])


def height_of(element: Locator) -> float:
    return box_of(element)["height"]


@SIZES
@pytest.mark.parametrize("address", ["/", LESSON])
def test_component_view_takes_the_place_of_the_picture(address, viewport, site, new_page, take_pictures):
    page = new_page(viewport=viewport)
    page.goto(site.address + address)
    stage = Stage(page).wait_until_live()
    if address == LESSON and viewport is DESKTOP:
        stage.open_tab("kubectl")
    etcd, view = stage.thing("components/cp-1/etcd"), stage.root.locator("[data-part='depth']")
    stage.act("depth:messages:components/cp-1/etcd")
    back = view.get_by_role("button", name="Back to the scene")
    expect(back).to_be_in_viewport(ratio=1)
    take_pictures(page, f"messages-{address.count('/')}", at_own_size=True)

    assert box_of(view)["y"] == box_of(stage.root)["y"] and height_of(view) > 300
    if address == LESSON:
        stage.root.locator("[data-act='next']").click(trial=True)  # nothing covers the clock
    page.keyboard.press("Escape")
    expect(etcd).to_be_visible()
    stage.act("depth:messages:components/cp-1/etcd")
    back.click()
    expect(etcd).to_be_visible()


def test_curve_of_a_metric_is_below_its_value(site, page):
    metrics = open_new(page, site).root.locator(".metrics")
    value, curve = (box_of(metrics.locator(part).first) for part in ("strong", ".curve"))

    assert curve["y"] >= value["y"] + value["height"] - 1


def test_menu_stays_inside_a_low_window_and_closes(site, new_page):
    page = new_page(viewport={"width": 640, "height": 360})
    open_new(page, site)
    opener, menu = page.locator(".head-menu > summary"), page.locator(".head-menu > nav")
    opener.click()
    expect(menu).to_be_in_viewport(ratio=1)
    page.keyboard.press("Escape")
    expect(menu).to_be_hidden()
    opener.click()
    page.mouse.click(5, 200)
    expect(menu).to_be_hidden()


def test_terminal_of_a_lesson_wraps_long_lines_and_grows(site, page, take_pictures):
    stage = Lesson(page, site, LESSON).wait_until_live().stage
    stage.type(f"echo {'a' * 300}z")
    expect(stage.screen).to_contain_text(f"z{'a' * 300}z")
    rows = stage.screen.locator("> div")
    small = rows.count()
    page.get_by_role("button", name="Enlarge").click()
    expect(page.get_by_role("button", name="Shrink")).to_be_visible()
    take_pictures(page, "terminal-large", at_own_size=True)

    expect(rows.nth(small + 5)).to_be_in_viewport()


def test_terminal_of_an_incident_is_open_and_shows_a_wide_output_whole(site, page):
    stage = Lesson(page, site, INCIDENT).wait_until_live().stage
    expect(stage.screen).to_be_visible()
    stage.type("kubectl get pods -A -o wide | head")  # with all system pods, the header scrolls away

    expect(stage.screen.locator("div", has_text="NAMESPACE").first).to_contain_text("READINESS GATES")


def test_header_counts_added_workers_and_tips_do_not_look_like_errors(site, page):
    stage = open_new(page, site)
    page.get_by_role("button", name="Add machine").click()
    expect(page.locator(".crumbs")).to_contain_text("5 workers")

    toast, colour = stage.root.locator("[data-part='toast']"), "toast => getComputedStyle(toast).borderColor"
    page.get_by_role("button", name="Break something").click()
    expect(toast).to_be_visible()
    tip = toast.evaluate(colour)
    stage.send(do="branch", branch="D")
    expect(toast).to_contain_text("There is no branch D")
    assert toast.evaluate(colour) != tip


def test_comparison_replaces_a_component_view_and_shows_all_workers(site, page, take_pictures):
    branches = Branches(open_new(page, site, workers=6))
    at = round(branches.stage.pause()) + 20
    branches.run_until(at)
    branches.go(at - 10)
    branches.send(do="inject", fault="power_off", machine="worker-2")
    expect(page.locator("[data-future='B']")).to_be_visible()
    found = axe_violations(page)  # the timeline is a slider, and its branches are buttons
    assert not found, "\n".join(found)
    page.get_by_role("button", name="Compare", exact=True).click()

    for letter in "AB":
        expect(branches.half(letter).locator("[data-see='machines/worker-6']")).to_be_in_viewport(ratio=1)
    take_pictures(page, "compare-six", at_own_size=True)


def test_routine_timers_follow_a_jump_in_time(site, page):
    stage = open_new(page, site)
    stage.pause()
    stage.open_tab("timers")
    stage.press("unfold-timers")
    routine = stage.root.locator(".wheels .left")
    expect(routine.first).to_be_visible()
    stage.stand_at(stage.now + 40)

    expect(routine.first).not_to_contain_text("ago")


def test_home_page_begins_with_the_picture_on_a_phone(site, new_page, take_pictures):
    page = new_page(viewport=PHONE)
    page.goto(site.address)
    stage = Stage(page).wait_until_live()
    take_pictures(page, "home-first", at_own_size=True)

    expect(stage.thing("machines/worker-2")).to_be_in_viewport(ratio=1)


def test_phone_has_room_between_the_dock_and_its_caption_and_for_help_texts(site, new_page, take_pictures):
    page = new_page(viewport=PHONE)
    page.goto(f"{site.address}/sandboxes/")
    take_pictures(page, "new-sandbox")
    page.set_viewport_size(PHONE)
    assert box_of(page.locator("#id_seed_helptext"))["width"] > 300

    stage = open_new(page, site)
    caption = stage.root.get_by_text("Each mark is a visitor")
    expect(caption).to_be_visible()
    take_pictures(page, "dock", at_own_size=True)
    assert box_of(caption)["y"] + 20 <= box_of(stage.root.locator(".buttons"))["y"]


def test_number_and_unit_stay_on_one_line(site, page):
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    stage.run_to("Unknown")

    assert "50\N{NO-BREAK SPACE}s" in stage.root.locator("[data-part='turning']").text_content()
