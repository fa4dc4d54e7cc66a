"""Seeking by mouse and keyboard, and forking in the past."""

import pytest
from playwright.sync_api import expect

from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage, box_of

pytestmark = pytest.mark.browser


PAST_NEAR = """([at, within]) => document.querySelector('[data-live=past]')
    && Math.abs(Number(document.querySelector('[data-clock]').dataset.at) - at) <= within"""


class Dock:
    """The timeline and the transport of a stage."""

    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.timeline = stage.root.locator("[data-scrub]")
        self.live = stage.root.locator("[data-live]")

    def place(self, at: float) -> tuple[float, float]:
        """Where an instant (seconds) stands on the page."""
        # Wait until the axis includes the instant. After a click, it is redrawn in the next frame.
        self.stage.until(
            "at => document.querySelector('[data-scrub]').dataset.axis.split(' ')[0] <= at", at * 1e6
        )
        begins, ends, left, right = map(float, self.timeline.get_attribute("data-axis").split())
        box = box_of(self.timeline)
        return box["x"] + left + (at * 1e6 - begins) / (ends - begins) * (right - left), box["y"] + 8

    def drag(self, begins: float, *stops: float) -> None:
        """Press at an instant, move over others, and let go at the last."""
        mouse = self.stage.page.mouse
        mouse.move(*self.place(begins))
        mouse.down()
        for at in stops:
            mouse.move(*self.place(at), steps=3)
        mouse.up()

    def expect_past(self, at: float, within: float = 2.0) -> None:
        """It stands in the past, near `at`."""
        self.stage.until(PAST_NEAR, [at * 1e6, within * 1e6])


@pytest.fixture
def lost(site, page) -> tuple[Stage, Dock, float]:
    """A cluster that lost worker-2 some two minutes ago; it stands still."""
    stage = open_new(page, site)
    cut_at = stage.pause()
    stage.inject("power_off", "worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    stage.stand_at(cut_at + 100)
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    page.keyboard.press("Escape")
    return stage, Dock(stage), cut_at


def test_dragging_seeks_into_the_past_and_keeps_the_future_drawn(lost, take_pictures):
    stage, dock, cut_at = lost
    end = stage.now
    dock.drag(end - 5, cut_at + 60, cut_at + 20)
    dock.expect_past(cut_at + 20)
    take_pictures(stage.page, "past")

    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "True")
    expect(stage.root.locator(".bands .point")).not_to_have_count(0)

    stage.press("axis:whole")
    dock.place(cut_at - 3)  # wait for the new axis, which cannot change during a drag
    dock.drag(cut_at + 20, cut_at - 3)
    expect(stage.thing("machines/worker-2")).not_to_have_accessible_name(WITHOUT_POWER)
    dock.expect_past(cut_at - 3)
    stage.root.get_by_role("button", name="Past. Go live").click()
    expect(dock.live).to_have_attribute("data-live", "live")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    assert stage.now >= end


def test_arrow_keys_on_the_timeline_seek(lost):
    stage, dock, cut_at = lost
    end = stage.now
    dock.timeline.focus()
    stage.page.keyboard.press("Shift+ArrowLeft")
    dock.expect_past(end - 10, within=0.2)
    stage.page.keyboard.press("ArrowRight")
    dock.expect_past(end - 9, within=0.2)
    assert dock.timeline.get_attribute("aria-valuetext").startswith(f"At {stage.now:.1f} s, in the past")

    stage.page.keyboard.press("Home")
    stage.until("() => document.querySelector('[data-clock]').dataset.at === '0'")
    expect(stage.root.locator("[data-see^='pods/']")).to_have_count(0)
    stage.page.keyboard.press("End")
    stage.wait_for_time(end)
    expect(dock.live).not_to_have_attribute("data-live", "past")

    stage.page.keyboard.press("Alt+ArrowLeft")  # to the event before
    expect(dock.live).to_have_attribute("data-live", "past")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")


def test_command_in_the_past_forks_and_both_branches_are_selectable(lost, take_pictures):
    stage, dock, cut_at = lost
    dock.drag(cut_at + 90, cut_at + 10)
    dock.expect_past(cut_at + 10)
    stage.inject("isolate", "worker-3")
    expect(dock.live).to_contain_text("branch B")
    expect(stage.thing("machines/worker-3")).to_contain_text("no network")
    take_pictures(stage.page, "fork")

    stage.press("branch:A")
    expect(stage.thing("machines/worker-3")).not_to_contain_text("no network")
    dock.expect_past(cut_at + 10, within=5)
    stage.page.reload()
    stage.wait_until_live()
    stage.press("branch:B")
    expect(stage.thing("machines/worker-3")).to_contain_text("no network")


COUNT_RESTING_FRAMES = """
const frame = requestAnimationFrame.bind(globalThis);
globalThis.restingFrames = 0; // since the page last asked for a frame
globalThis.requestAnimationFrame = (draw) => { restingFrames = 0; return frame(draw); };
const count = () => { restingFrames += 1; frame(count); };
count();
"""


def test_paused_page_draws_no_frames(site, new_page):
    page = new_page(reduced_motion="no-preference")
    page.add_init_script(COUNT_RESTING_FRAMES)
    stage = open_new(page, site)
    stage.pause()

    stage.until("() => restingFrames >= 60")
    assert page.evaluate("document.getAnimations().length") == 0, "something is still animated"


def test_quiet_cluster_moves_its_dots_without_laying_out_the_picture(site, new_page):
    page = new_page(reduced_motion="no-preference")
    stage = open_new(page, site)
    expect(stage.root.locator(".flow-dot").first).to_be_attached()
    picture = stage.root.locator("[data-part='picture']")
    picture.evaluate(
        """picture => {
          globalThis.wasResizedInVain = false;
          new MutationObserver(([{ oldValue }]) => {
            wasResizedInVain ||= oldValue === picture.getAttribute('viewBox');
          }).observe(picture, { attributeFilter: ['viewBox'], attributeOldValue: true });
        }"""
    )
    stage.wait_for_time(stage.now + 1)

    assert not page.evaluate("wasResizedInVain")
    stage.until(
        "() => !document.querySelector('[data-part=picture]').getAnimations({ subtree: true }).length"
    )
