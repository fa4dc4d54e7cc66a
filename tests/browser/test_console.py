"""The instructor's console: live updates that disturb neither typing nor clicks."""

import re

from playwright.sync_api import expect


def test_sidebar_updates_without_losing_typed_text(classroom, take_pictures):
    instructor, stage = classroom.open_console(), classroom.open_lesson("Console Amara")

    tile = instructor.locator(".tile", has_text="Console Amara")
    expect(tile.locator(".glyph rect").first).to_be_visible()
    tile.get_by_role("link").click()
    side = instructor.locator(".console-cards")
    expect(side.get_by_role("heading", name="Console Amara")).to_be_visible()
    expect(instructor).to_have_url(re.compile(r"learner=\w+"))
    expect(tile).to_have_attribute("aria-current", "true")

    side.get_by_role("button", name="Write").click()
    message = instructor.get_by_role("textbox", name="Message")
    message.fill("Look at the leases.")
    stage.inject("power_off", "worker-2")
    expect(side.locator("li", has_text="cut the power of worker-2")).to_be_visible()
    expect(tile.locator(".glyph path.off")).to_have_count(1)
    classroom.add_learner("Console Birk")
    expect(instructor.locator(".tile", has_text="Console Birk")).to_be_visible()
    message.press("Enter")
    expect(stage.page.locator("#class-bar-offer")).to_contain_text("Look at the leases.")

    take_pictures(instructor, "console")


RECORD_SOCKET = """addEventListener("htmx:wsOpen", ({ detail }) => (window.line = detail.event.target));
addEventListener("htmx:wsAfterMessage", ({ detail }) => (window.seen = (window.seen ?? '') + detail.message));"""
SEND_UPDATE = """(tile) => {
  const news = tile.cloneNode(true);
  news.setAttribute("hx-swap-oob", "true");
  news.title = "news";
  window.line.dispatchEvent(new MessageEvent("message", { data: news.outerHTML }));
}"""


def test_click_works_when_an_update_arrives_during_mousedown(classroom):
    classroom.add_learner("Console Edo")
    classroom.console.add_init_script(RECORD_SOCKET)
    instructor = classroom.open_console()
    tile = instructor.locator(".tile", has_text="Console Edo")
    instructor.wait_for_function("() => window.line")
    side = instructor.locator(".console-cards")
    side.evaluate("side => side.scrollTo(0, side.scrollHeight)")

    tile.hover()  # hovering stops the tiles from reordering, but only briefly
    instructor.mouse.down()
    tile.evaluate(SEND_UPDATE)
    instructor.mouse.up()

    expect(instructor).to_have_url(re.compile(r"learner=\w+"))
    expect(side.get_by_role("heading", name="Console Edo")).to_be_in_viewport()
    # what came meanwhile is shown after all
    instructor.wait_for_function("() => window.seen.includes('news')")

    with instructor.context.expect_page() as opened:
        instructor.get_by_role("link", name="Projector").click()
    expect(opened.value.locator("#projector-shown")).to_be_visible()
    expect(tile).to_be_visible()  # the console stays beside it
