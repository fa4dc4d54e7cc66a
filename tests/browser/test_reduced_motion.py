"""The stage with reduced motion, forced colours, more contrast, and in print."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.stage import WITHOUT_POWER, Stage
from tests.browser.test_sandbox import open_new
from tests.support.servers import Server

pytestmark = pytest.mark.browser

MOVING = """() => document.getAnimations().filter((one) => one.playState === 'running').flatMap((one) => one.effect.getKeyframes())
  .filter((frame) => frame.transform && frame.transform !== 'none').length"""


def test_reduced_motion_numbers_the_steps_and_animates_nothing(site: Server, new_page):
    page = new_page(reduced_motion="reduce")
    page.add_init_script(
        """globalThis.played = [];
        const animate = Element.prototype.animate;
        Element.prototype.animate = function (frames, options) { played.push([JSON.stringify(frames), options.duration ?? options]); return animate.call(this, frames, options); };"""
    )
    stage = open_new(page, site)
    stage.thing("components/worker-1/kubelet").click()
    stage.send(do="kubectl", id="", line="create configmap greeting")
    expect(stage.root.locator(".things .marker", has_text="2")).to_be_visible()
    stage.inject("power_off", "worker-2")
    stage.run_at(60)
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    stage.until("() => [...document.querySelectorAll('[data-see^=\"pods/\"]')].length > 7")

    assert page.evaluate(MOVING) == 0
    assert page.evaluate("() => played") == []


def test_forced_colours_keep_outlines_and_pressed_states(site: Server, new_page):
    page = new_page(forced_colors="active")
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    painted = page.evaluate(
        """() => [...document.querySelectorAll('.stage :is(.host, .pod) > .frame')].map((one) => getComputedStyle(one)).every((style) =>
          style.stroke !== 'none' && style.stroke !== style.fill)"""
    )

    assert painted
    pressed = stage.root.locator("[data-act='speed:1']")
    assert page.evaluate(
        "one => getComputedStyle(one).backgroundColor", pressed.element_handle()
    ) != page.evaluate(
        "one => getComputedStyle(one).backgroundColor",
        stage.root.locator("[data-act='speed:10']").element_handle(),
    )


def test_more_contrast_darkens_muted_text(site: Server, new_page):
    page: Page = new_page(contrast="more")
    open_new(page, site, workers=2, zones=1)

    quiet, ink = page.evaluate(
        """() => ['--ink3', '--ink'].map((name) => {
          const probe = document.body.appendChild(document.createElement('i'));
          probe.style.color = `var(${name})`;
          return getComputedStyle(probe).color;
        })"""
    )
    assert quiet == ink


def test_print_shows_the_scene_without_panels_and_controls(site: Server, page: Page):
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    stage.because.first.wait_for()
    page.emulate_media(media="print")

    expect(stage.root.locator("[data-part='because']")).to_be_hidden()
    expect(stage.root.locator(".dock")).to_be_hidden()
    assert Stage(page).thing("machines/worker-2").is_visible()
