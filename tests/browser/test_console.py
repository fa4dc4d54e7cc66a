"""The instructor's console: order of tiles, live updates of the sidebar, and layouts of the wall."""

import re

from playwright.sync_api import expect


def test_sidebar_updates_without_losing_typed_text(classroom, take_pictures):
    instructor, stage = classroom.open_console(), classroom.open_lesson("Console Amara")

    tile = instructor.get_by_role("row").filter(has_text="Console Amara")
    expect(tile.locator(".glyph rect").first).to_be_visible()
    tile.get_by_role("link").click()
    side = instructor.locator(".wall-side")
    expect(side.get_by_role("heading", name="Console Amara", exact=True)).to_be_visible()
    expect(instructor).to_have_url(re.compile(r"learner=\w+"))
    expect(tile).to_have_attribute("aria-current", "true")

    side.get_by_text("Notes", exact=True).click()
    note = side.get_by_label("A note")
    note.fill("asks good ques")
    stage.inject("power_off", "worker-2")
    side.get_by_text("Recent activity").click()
    expect(side.locator("li", has_text="cut the power of worker-2")).to_be_visible()
    expect(tile.locator(".glyph path.off")).to_have_count(1)
    classroom.add_learner("Console Birk")
    expect(instructor.get_by_role("row").filter(has_text="Console Birk")).to_be_visible()
    expect(note).to_have_value("asks good ques")
    note.fill("asks good questions")
    side.get_by_role("button", name="Save note").click()
    expect(side.locator("#notes-list")).to_contain_text("asks good questions")
    expect(note).to_have_value("")
    expect(note).to_be_visible()  # what was folded out stays so when its part comes anew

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
    tile = instructor.get_by_role("row").filter(has_text="Console Edo")
    instructor.wait_for_function("() => window.line")
    side = instructor.locator(".wall-side")
    side.evaluate("side => side.scrollTo(0, side.scrollHeight)")

    tile.hover()  # hovering stops the tiles from reordering, but only briefly
    instructor.mouse.down()
    tile.evaluate(SEND_UPDATE)
    instructor.mouse.up()

    expect(instructor).to_have_url(re.compile(r"learner=\w+"))
    expect(side.get_by_role("heading", name="Console Edo", exact=True)).to_be_in_viewport()
    # what came meanwhile is shown after all
    instructor.wait_for_function("() => window.seen.includes('news')")

    with instructor.context.expect_page() as opened:
        instructor.get_by_role("link", name="Open the projector").click()
    expect(opened.value.locator("#projector-shown")).to_be_visible()
    expect(tile).to_be_visible()  # the console stays beside it


def test_wall_layout_and_selection_are_kept_in_the_url(classroom):
    classroom.add_learner("Console Cleo")
    instructor = classroom.open_console()
    wall = instructor.locator(".wall-part")
    tile = instructor.get_by_role("row").filter(has_text="Console Cleo")
    expect(tile).to_be_visible()

    instructor.get_by_role("link", name="Table", exact=True).click()
    expect(instructor.get_by_role("columnheader", name="Last progress")).to_be_in_viewport()
    expect(instructor).to_have_url(re.compile("as=table"))
    instructor.reload()
    expect(wall).to_have_attribute("data-as", "table")
    instructor.locator("body").press("2")
    expect(wall).to_have_attribute("data-as", "compact")
    instructor.locator("body").press("n")
    expect(instructor).to_have_url(re.compile("learner="))
    instructor.keyboard.press("Escape")
    expect(instructor).not_to_have_url(re.compile("learner="))
    expect(instructor.locator(".wall-side")).to_contain_text("Choose a tile")
