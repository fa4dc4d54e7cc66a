"""The levels below the scene (the messages of a component, and their bytes), by keyboard and by mouse."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Locator, Page, expect

from k8sarch.explain.components.sequence import PEERS_MAX
from tests.browser.sandboxes import open_new
from tests.browser.stage import Stage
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
        """Open the messages of a component, as a click on one of its arrows does."""
        self.root.evaluate(
            "(root, detail) => root.dispatchEvent(new CustomEvent('sandbox:act', {detail}))",
            f"depth:messages:{reference}",
        )
        expect(self.depth).to_be_visible()

    def open_api_server(self) -> Locator:
        """Pause the clock and open the messages of an API server. Return the lifeline chips once the recent
        messages have loaded."""
        self.stand_at((self.pause() // 60 + 1) * 60)
        self.open_view("components/cp-1/api-server")
        chips = self.depth.locator(".lines .chip")
        expect(chips).to_have_count(1 + PEERS_MAX)
        return chips


@pytest.fixture
def opened(site: Server, page: Page) -> Callable[..., Depths]:
    """`opened()`: one person's new sandbox."""

    def fresh(**fields: object) -> Depths:
        open_new(page, site, **fields)
        return Depths(page)

    return fresh


def test_keyboard_navigates_from_the_messages_to_the_bytes_and_back(opened, take_pictures):
    stage = opened()
    page, depth = stage.page, stage.depth
    stage.open_view("components/cp-2/etcd")
    assert page.evaluate("document.activeElement.dataset.part") == "depth"
    stage.send(do="pause")  # else an entry may leave the log while it has the focus
    page.locator("[data-act='play']").first.wait_for(state="attached")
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

    page.keyboard.press("Escape")
    expect(depth.locator(".choice")).to_be_visible()
    page.keyboard.press("Escape")
    expect(depth).to_be_hidden()


def test_back_button_closes_the_view_before_leaving_the_sandbox(opened):
    stage = opened(workers=1, zones=1, shop="")
    page, address = stage.page, stage.page.url
    stage.open_view("components/cp-1/etcd")

    page.go_back()

    expect(stage.depth).to_be_hidden()
    assert page.url == address
    page.go_forward()
    expect(stage.depth).to_be_visible()


def test_mouse_navigates_the_levels_and_updates_the_breadcrumbs(opened):
    stage = opened()
    depth, crumbs = stage.depth, stage.page.locator("ol.crumbs")
    chips = stage.open_api_server()
    expect(crumbs).to_contain_text("api-server")
    rows = depth.locator(".sequence .row")
    expect(rows.first).to_be_visible()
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

    depth.locator("[data-act='depth:map']").click()
    expect(depth).to_be_hidden()
    expect(crumbs).not_to_contain_text("api-server")
