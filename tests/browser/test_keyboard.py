"""A person uses only the keyboard, or a screen reader."""

from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import ROOT
from tests.browser.lessons import Lesson, find_lesson
from tests.browser.sandboxes import open_after_power_cut
from tests.browser.stage import Stage

BOUND_KEYS = """async (path) => {
  const { ACTIONS_BY_KEY, SHORTCUTS_BY_KEY } = await import(path);
  return Object.keys({ ...ACTIONS_BY_KEY, ...SHORTCUTS_BY_KEY });
}"""
UNREACHED = """() => {
  const all = [...document.querySelectorAll('.stage .thing')], reached = new Set(), waiting = [all.find((one) => one.tabIndex === 0)];
  while (waiting.length) {
    const here = waiting.pop();
    if (reached.has(here)) continue;
    reached.add(here);
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
      here.focus();
      here.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
      waiting.push(document.activeElement);
    }
  }
  return all.filter((one) => !reached.has(one)).map((one) => one.ariaLabel);
}"""


def tab_to(page: Page, selector: str, key: str = "Tab") -> None:
    """Press Tab until the focus is on what `selector` says. Raises AssertionError after a hundred."""
    for _ in range(100):
        page.keyboard.press(key)
        if page.evaluate("selector => document.activeElement.matches(selector)", selector):
            return
    raise AssertionError(f"Tab does not reach {selector}")


TOWARDS = """there => {
  const centre = (box) => [box.left + box.width / 2, box.top + box.height / 2];
  const here = document.activeElement;
  const [x, y] = centre(here.getBoundingClientRect()), [tx, ty] = centre(there.getBoundingClientRect());
  const ways = { ArrowLeft: x - tx, ArrowRight: tx - x, ArrowUp: y - ty, ArrowDown: ty - y };
  return { isThere: here === there, here: here.ariaLabel, keys: Object.keys(ways).sort((one, other) => ways[other] - ways[one]) };
}"""


def walk_to(shape: Locator) -> None:
    """Press arrows, always the one that leads there and was not tried from here, until the focus is on the
    shape."""
    tried: set[tuple[str, str]] = set()
    for _ in range(60):
        step = shape.evaluate(TOWARDS)
        if step["isThere"]:
            return
        key = next((key for key in step["keys"] if (step["here"], key) not in tried), None)
        assert key is not None, f"no arrow leads from {step['here']} to {shape}"
        tried.add((step["here"], key))
        shape.page.keyboard.press(key)
    raise AssertionError(f"the arrows do not lead to {shape}")


def test_power_cut_is_made_explained_and_undone_by_keyboard(site, page):
    page.goto(f"{site.address}/sandboxes/")
    tab_to(page, "form.machines button")
    page.keyboard.press("Enter")
    stage = Stage(page).wait_until_live()

    cut_the_power(stage)
    speed_up_until_the_cluster_notices(stage)
    follow_the_causes_to_before_the_command(stage)
    inject_another_fault_instead(stage)
    flip_a_switch_and_flip_it_back(stage)


def cut_the_power(stage: Stage) -> None:
    page = stage.page
    tab_to(page, ".stage [data-see]")
    walk_to(stage.machine("worker-2"))
    page.keyboard.press("f")
    expect(stage.part("menu").get_by_role("menuitem").first).to_be_focused()
    page.keyboard.press("Enter")
    stage.expect_off("worker-2")


def speed_up_until_the_cluster_notices(stage: Stage) -> None:
    for speed in (10, 60):
        stage.page.keyboard.press("=")
        expect(stage.root.locator(f"[data-act='speed:{speed}']")).to_have_attribute("aria-pressed", "true")
    stage.expect_belief("worker-2", "Unknown")
    expect(stage.part("narration")).to_contain_text("worker-2")
    stage.page.keyboard.press("Space")
    stage.root.locator("[data-act='play']").wait_for()


def follow_the_causes_to_before_the_command(stage: Stage) -> None:
    page, noticed_at = stage.page, stage.now
    walk_to(stage.thing("nodes/worker-2"))
    page.keyboard.press("b")
    expect(stage.because.last).to_contain_text("You cut the power of worker-2", use_inner_text=True)
    tab_to(page, "[data-undo]")
    page.keyboard.press("Enter")
    stage.expect_on("worker-2")
    assert stage.now < noticed_at - 30


def inject_another_fault_instead(stage: Stage) -> None:
    page = stage.page
    tab_to(page, ".stage [data-see]", "Shift+Tab")
    walk_to(stage.machine("worker-2"))
    for key in ("f", "ArrowDown", "Enter"):
        page.keyboard.press(key)
    stage.expect_branch("B")
    stage.expect_on("worker-2")


def flip_a_switch_and_flip_it_back(stage: Stage) -> None:
    walk_to(stage.switch("worker-3"))
    stage.page.keyboard.press("Enter")
    stage.expect_off("worker-3")
    expect(stage.switch("worker-3")).to_have_accessible_name("Restore the power of worker-3")
    stage.page.keyboard.press("Enter")
    stage.expect_on("worker-3")


def test_picture_is_read_without_seeing_it(site, page, static_address):
    bound_keys = read_bound_keys(page, static_address)
    stage = open_after_power_cut(page, site)
    stage.expect_belief("worker-2", "Unknown")

    assert page.evaluate(UNREACHED) == [], "the arrow keys reach every shape and control"
    stage.machine("worker-1").press("r")
    expect(stage.root.get_by_role("alert")).to_contain_text(" s")
    read_the_table(stage)
    find_in_the_list_of_shortcuts(stage, bound_keys)
    switch_off_the_letter_keys(stage)
    find_the_letter_keys_off_after_a_reload(stage)


def read_bound_keys(page: Page, static_address: str) -> set[str]:
    [keymap] = ROOT.glob("static/js/**/keymap.js")
    page.goto(f"{static_address}/static/")  # the site serves only the bundles
    return {key.upper() for key in page.evaluate(BOUND_KEYS, f"/{keymap.relative_to(ROOT).as_posix()}")}


def find_in_the_list_of_shortcuts(stage: Stage, keys: set[str]) -> None:
    stage.machine("worker-1").press("?")
    dialog = stage.page.get_by_role("dialog", name="Keyboard shortcuts")
    expect(dialog).to_be_visible()
    assert keys <= set(dialog.locator("kbd").all_inner_texts())


def read_the_table(stage: Stage) -> None:
    stage.open_tab("table")
    header = stage.page.get_by_role("rowheader", name="worker-2")
    row = stage.root.locator("[data-twin='machines'] tr", has=header)
    expect(row).to_contain_text("no power")
    expect(row).to_contain_text("Ready=Unknown")
    assert set(stage.root.locator("[data-twin='pods'] tbody th").all_inner_texts()) == stage.read_pod_names()


def switch_off_the_letter_keys(stage: Stage) -> None:
    keys, dialog = stage.page.keyboard, stage.page.get_by_role("dialog", name="Keyboard shortcuts")
    dialog.get_by_role("checkbox").uncheck()
    keys.press("Escape")
    expect(dialog).to_be_hidden()
    expect(stage.machine("worker-1")).to_be_focused()
    keys.press("?")
    keys.press("/")
    expect(dialog).to_be_hidden()
    expect(stage.root.locator(".terminal-pane")).to_have_count(0)


def find_the_letter_keys_off_after_a_reload(stage: Stage) -> None:
    stage.page.reload()
    stage.wait_until_live().expect_off("worker-2")
    stage.machine("worker-1").press("?")
    stage.page.keyboard.press("Space")
    stage.root.locator("[data-act='pause']").wait_for()
    expect(stage.page.get_by_role("dialog", name="Keyboard shortcuts")).to_be_hidden()


def test_lesson_can_be_followed_by_keyboard_without_losing_the_focus(site, page):
    lesson = Lesson(page, site, find_lesson("0.3").url).wait_until_live()
    lesson.button.press("Enter")
    lesson.step.get_by_role("radio").first.press("Space")
    page.keyboard.press("Enter")
    lesson.expect_step("part-1")

    while lesson.address != "result":
        state = lesson.wait_for_change()
        expect(lesson.button).to_be_focused()
        page.keyboard.press("Enter")
        lesson.wait_for_change(state)
