"""The levels below the map (inside a component, its messages, their bytes), by keyboard and by mouse."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.stage import Stage
from tests.browser.test_sandbox import open_new
from tests.support.servers import Server

pytestmark = pytest.mark.browser


class Depths(Stage):
    """A stage with its component views."""

    @property
    def depth(self) -> Locator:
        return self.root.locator("[data-part='depth']")

    @property
    def focused(self) -> str:
        """What has the focus, as screen readers call it."""
        return self.page.evaluate("document.activeElement.getAttribute('aria-label') ?? ''")

    def open_view(self, reference: str) -> None:
        """Open the view of a component by pressing Enter on it."""
        self.thing(reference).focus()
        self.page.keyboard.press("Enter")
        expect(self.depth).to_be_visible()


@pytest.fixture
def opened(site: Server, page: Page) -> Callable[..., Depths]:
    """`opened()`: one person's new sandbox."""

    def fresh(**fields: object) -> Depths:
        open_new(page, site, **fields)
        return Depths(page)

    return fresh


def test_isolated_etcd_leader_shows_its_uncommitted_entry(opened, take_pictures):
    stage = opened(seed=7)
    depth = stage.depth
    start = 150  # late, because the clock runs from 30 s while the page loads
    stage.stand_at(start)
    leader = stage.thing("components/cp-1/etcd").or_(stage.thing("components/cp-2/etcd"))
    leader = leader.or_(stage.thing("components/cp-3/etcd")).filter(has_text="leader")
    machine = leader.get_attribute("data-see").split("/")[1]
    stage.open_view(f"components/{machine}/etcd")
    expect(depth.locator(".log-row.here")).to_contain_text(f"etcd on {machine}")
    expect(depth.locator(".log-row .entry.held")).to_have_count(30)

    # The cable must be pulled while the entry is on its way, so the clock moves only in exact steps.
    stage.send(do="inject", fault="slow_link", machine=machine)
    stage.stand_at(start + 1.5)
    stage.send(do="kubectl", line="create deployment fern --image=nginx")
    stage.stand_at(start + 2.05)
    stage.send(do="inject", fault="isolate", machine=machine)
    stage.stand_at(start + 5)

    here = depth.locator(".log-row.here")
    expect(here).to_contain_text("cable unplugged")
    fern = here.locator(".entry.dropped", has_text="create fern")
    expect(fern).to_be_visible()
    expect(here).to_contain_text(
        re.compile("wrote (this entry, but it was|these entries, but they were) never committed")
    )
    expect(here.locator(".entry.coming").first).to_contain_text("empty")
    expect(depth.locator(".log-row").nth(1).locator(".crown")).to_have_count(1)
    expect(depth.locator(".believes .differs")).to_contain_text(f"etcd on {machine}")
    sequence = depth.locator(".sequence-pane")
    for words in ("you pull its cable", "leads term 2", "create fern", "heard no majority, steps down"):
        expect(sequence).to_contain_text(words)

    stage.send(do="heal", fault="isolate", machine=machine)
    stage.stand_at(start + 6.3)
    expect(here).to_contain_text("on their way from")
    take_pictures(stage.page, "depth-etcd")
    stage.stand_at(start + 8)
    expect(here).to_contain_text("Dropped at")
    fern.click()
    expect(stage.because.first).to_contain_text("drops entr")


def test_keyboard_navigates_from_the_map_to_the_bytes_and_back(opened, take_pictures):
    stage = opened()
    page, depth = stage.page, stage.depth
    stage.open_view("components/cp-2/etcd")
    expect(depth.locator(".logs")).to_be_visible()
    assert page.evaluate("document.activeElement.dataset.part") == "depth"
    stage.send(do="pause")  # else an entry may leave the log while it has the focus
    page.locator("[data-act='play']").first.wait_for(state="attached")
    page.keyboard.press("ArrowDown")
    assert "etcd on" in stage.focused
    page.keyboard.press("ArrowRight")
    assert re.search(r"entry \d+ of term \d", stage.focused)

    page.keyboard.press("3")
    expect(depth.locator(".choice")).to_be_visible()
    expect(depth.locator(".sequence .row").first).to_be_visible()
    take_pictures(page, "depth-messages")
    page.keyboard.press("ArrowDown")
    for _ in range(40):
        if " to etcd on " in stage.focused:
            break
        page.keyboard.press("ArrowDown")
    label = stage.focused
    assert " to etcd on " in label, "the arrows reach the messages"

    page.keyboard.press("Enter")
    expect(depth.locator(".hex")).to_be_visible()
    assert depth.locator(".which b").inner_text() in label
    page.keyboard.press("ArrowDown")
    while "bytes " not in stage.focused:
        page.keyboard.press("ArrowDown")
    first, last = map(int, re.search(r"bytes (\d+) to (\d+)", stage.focused).groups())
    expect(depth.locator(".codes mark").first).to_be_visible()
    lit = "".join(depth.locator(".letters mark").all_inner_texts())
    assert len(lit) == last - first + 1 and lit.strip('"') in stage.focused
    take_pictures(page, "depth-bytes")

    for level in (".choice", ".logs"):
        page.keyboard.press("Escape")
        expect(depth.locator(level)).to_be_visible()
    page.keyboard.press("Escape")
    expect(depth).to_be_hidden()
    expect(stage.thing("components/cp-2/etcd")).to_be_focused()


def test_focus_moves_on_when_its_entry_leaves_the_log(opened):
    stage = opened()
    stage.open_view("components/cp-2/etcd")
    expect(stage.depth.locator(".log-row .entry.held")).to_have_count(30)
    oldest = stage.depth.evaluate_handle(
        "depth => { const entry = depth.querySelector('.entry.held'); entry.focus(); return entry; }"
    )

    stage.page.wait_for_function("entry => !entry.isConnected", arg=oldest)

    assert re.search(r"entry \d+ of term \d", stage.focused)


def test_mouse_navigates_the_levels_and_updates_the_breadcrumbs(opened):
    stage = opened()
    page, depth, crumbs = stage.page, stage.depth, stage.page.locator("ol.crumbs")
    stage.thing("components/cp-1/api-server").dblclick()
    expect(depth.locator(".pipeline .request").first).to_be_visible()
    expect(crumbs).to_contain_text("api-server")
    expect(page.locator("[data-depth='inside']").first).to_have_attribute("aria-pressed", "true")

    page.locator("[data-depth='messages']").first.click()
    rows = depth.locator(".sequence .row")
    expect(rows.first).to_be_visible()
    chips = depth.locator(".lines .chip")
    expect(chips.nth(1)).to_be_visible()
    stage.pause()  # the chips follow the messages
    taken = chips.last.get_attribute("data-act")
    depth.locator(f".lines .chip[data-act='{taken}']").click()
    expect(depth.locator(f".lines .chip[data-act='{taken}']")).to_have_count(0)
    depth.locator(".add summary").click()
    depth.locator(".add [data-act='depth-line:workstation/kubectl']").click()
    expect(depth.locator(".lifeline.box[data-see='components/workstation/kubectl']")).to_be_visible()
    depth.locator("[data-act='depth-kind:watch']").click()
    expect(depth.locator("[data-act='depth-kind:watch']")).to_have_attribute("aria-pressed", "false")
    expect(depth.locator(".sequence .row.watch")).to_have_count(0)

    rows.first.locator(".label").click()
    expect(depth.locator(".hex")).to_be_visible()
    field = depth.locator(".fields li").nth(1)
    field.hover()
    expect(depth.locator(".codes mark").first).to_be_visible()
    stage.root.locator(".hex .codes").first.hover(position={"x": 190, "y": 8})
    expect(depth.locator(".fields li.lit")).to_have_count(1)
    depth.locator(".upstream").get_by_text("Simplified").wait_for()

    page.locator("[data-depth='map']").first.click()
    expect(depth).to_be_hidden()
    expect(crumbs).not_to_contain_text("api-server")


def test_component_view_follows_seeks_in_time(opened):
    stage = opened()
    depth = stage.depth
    stage.open_view("components/cp-2/etcd")
    stage.wait_for_time(36)
    newest = int(depth.locator(".index").last.inner_text())

    stage.send(do="go", at=32_000_000)
    expect(depth.locator(".nowwords")).to_have_text("now, 32.00 s")
    then = int(depth.locator(".index").last.inner_text())
    assert then < newest
    expect(depth.locator(".sequence .row").first).to_be_visible()

    depth.locator(".sequence .when").first.click()
    expect(depth.locator(".nowwords")).not_to_have_text("now, 32.00 s")
    stage.send(do="live")
    stage.wait_for_time(36)
    expect(depth.locator(".index").last).not_to_have_text(str(then))


def test_two_pages_show_different_component_views(opened):
    stage = opened()
    page = stage.page
    other_page = page.context.new_page()
    other_page.goto(page.url)
    other = Depths(other_page)
    other.wait_until_live()

    stage.open_view("components/cp-1/etcd")
    other.open_view("links/worker-2") if other.thing("links/worker-2").count() else other.root.locator(
        "[data-act='depth:inside:links/worker-2']"
    ).first.click()

    expect(stage.depth.locator(".logs")).to_be_visible()
    expect(other.depth.locator(".facets.cable")).to_be_visible()
    expect(other.depth).to_contain_text("Open connections")
    stage.send(do="inject", fault="isolate", machine="worker-2")
    expect(other.depth.locator(".believes .differs").first).to_be_visible()
    expect(stage.depth.locator(".logs")).to_be_visible()


def test_view_of_a_stopped_component_explains_why_and_recovers(opened):
    stage = opened()
    stage.open_view("components/cp-1/api-server")
    expect(stage.depth.locator(".pipeline")).to_be_visible()

    stage.send(do="inject", fault="power_off", machine="cp-1")
    expect(stage.depth.locator(".absent")).to_contain_text("no power")
    stage.send(do="heal", fault="power_off", machine="cp-1")
    expect(stage.depth.locator(".pipeline")).to_be_visible()


def test_component_view_fits_a_phone(site, new_page):
    page = new_page(viewport={"width": 390, "height": 844})
    open_new(page, site)
    stage = Depths(page)
    stage.open_view("components/cp-2/etcd")

    box = stage.depth.bounding_box()
    assert box["x"] >= 0 and box["x"] + box["width"] <= 390 and box["y"] + box["height"] <= 844
    stage.depth.locator("[data-act='depth:map']").click()
    expect(stage.depth).to_be_hidden()


def test_back_button_closes_the_view_before_leaving_the_sandbox(opened):
    stage = opened()
    page, address = stage.page, stage.page.url
    stage.open_view("components/cp-1/etcd")
    page.keyboard.press("3")
    expect(stage.depth.locator(".choice")).to_be_visible()

    page.go_back()
    expect(stage.depth.locator(".logs")).to_be_visible()
    page.reload()
    expect(stage.depth.locator(".logs")).to_be_visible()
    page.go_back()
    expect(stage.depth).to_be_hidden()
    assert page.url == address
    page.go_forward()
    expect(stage.depth).to_be_visible()
    page.keyboard.press("1")
    expect(stage.depth).to_be_hidden()
    page.go_back()
    expect(page).not_to_have_url(address)


def test_open_menu_stays_in_view_while_new_lifelines_move_its_button(opened):
    stage = opened()
    stage.pause()
    stage.thing("components/cp-1/api-server").dblclick()
    stage.page.locator("[data-depth='messages']").first.click()
    chips, menu = stage.depth.locator(".lines .chip"), stage.depth.locator(".add > div")
    expect(chips.first).to_be_visible()
    stage.depth.locator(".add summary").click()
    for count in range(chips.count(), 7):
        menu.get_by_role("button").first.click()
        expect(chips).to_have_count(count + 1)
        expect(menu).to_be_in_viewport(ratio=0.99)
