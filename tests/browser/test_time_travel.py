"""A person goes back in time, acts differently, and compares the two futures."""

import re

from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.sandboxes import CUT, CUT_AT, open_after_power_cut, open_tape
from tests.browser.stage import Picture, Stage, box_of

END = CUT_AT + 100  # seconds
PAST_NEAR = """([at, within]) => document.querySelector('[data-live=past]')
    && Math.abs(Number(document.querySelector('[data-clock]').dataset.at) - at) <= within"""
TOLERATE = (
    "kubectl patch deployment {app} -n shop -p "
    """'{{"spec":{{"template":{{"spec":{{"tolerations":[{{"key":"node.kubernetes.io/unreachable","""
    """"operator":"Exists","effect":"NoExecute","tolerationSeconds":30}}]}}}}}}}}'"""
)
# The instants of the comparison, in seconds
FORK_AT, LATE_CUT_AT, COMPARED_AT, END_OF_A = 35, 70, 170, 450
ARROWS_MAX = 30  # from a machine to the other branch
FOCUSED_BRANCH = "document.activeElement.closest('[data-branch]').dataset.branch"


def parse_duration(text: str) -> float:
    """Return the seconds of "45 s" or "5 min 50.3 s"."""
    return sum(
        float(number) * (60 if unit == "min" else 1) for number, unit in re.findall(r"(\S+)\s(min|s)\b", text)
    )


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


def test_timeline_seeks_by_keyboard_and_by_mouse(site, page, take_pictures):
    stage = open_after_power_cut(page, site, after=END - CUT_AT)
    dock = Dock(stage)

    go_back_and_at_once_forward(stage, dock)
    step_by_the_arrow_keys(stage, dock)
    jump_to_the_start_and_the_end(stage, dock)
    step_to_the_previous_event(stage, dock)
    drag_into_the_past(stage, dock)
    take_pictures(page, "past")
    drag_to_before_the_command(stage, dock)
    go_live(stage, dock)


def go_back_and_at_once_forward(stage: Stage, dock: Dock) -> None:
    """Neither these keys, nor End in the present, leave the page waiting."""
    for keys in (["ArrowLeft", "ArrowRight"], ["End"]):
        dock.timeline.focus()
        for key in keys:
            stage.page.keyboard.press(key)
        stage.page.evaluate(
            "() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))"
        )
        expect(stage.root).not_to_contain_text("Going there")
        expect(dock.live).not_to_have_attribute("data-live", "past")
        stage.wait_for_instant(END)


def step_by_the_arrow_keys(stage: Stage, dock: Dock) -> None:
    dock.timeline.press("Shift+ArrowLeft")
    dock.expect_past(END - 10, within=0.2)
    dock.timeline.press("ArrowRight")
    dock.expect_past(END - 9, within=0.2)
    clock = stage.root.locator("[data-clock]").inner_text().replace("\xa0", " ")
    assert 0 <= stage.now - CUT_AT - parse_duration(clock) < 1.1
    assert dock.timeline.get_attribute("aria-valuetext").startswith(f"At {clock}, in the past")
    expect(dock.timeline).to_contain_text("waiting in case worker-2 comes back")


def jump_to_the_start_and_the_end(stage: Stage, dock: Dock) -> None:
    dock.timeline.press("Home")
    stage.wait_for_instant(0)
    expect(stage.things("pods/")).to_have_count(0)
    dock.timeline.press("End")
    stage.wait_for_time(END)
    expect(dock.live).not_to_have_attribute("data-live", "past")


def step_to_the_previous_event(stage: Stage, dock: Dock) -> None:
    dock.timeline.press("Alt+ArrowLeft")
    expect(dock.live).to_have_attribute("data-live", "past")
    stage.expect_belief("worker-2", "Unknown")


def drag_into_the_past(stage: Stage, dock: Dock) -> None:
    dock.drag(END - 5, CUT_AT + 60, CUT_AT + 20)
    dock.expect_past(CUT_AT + 20)
    stage.expect_off("worker-2")
    stage.expect_belief("worker-2", "True")
    expect(stage.root.locator(".bands .point"), "the future stays drawn").not_to_have_count(0)


def drag_to_before_the_command(stage: Stage, dock: Dock) -> None:
    stage.press("axis:whole")
    dock.place(CUT_AT - 3)  # wait for the new axis, which cannot change during a drag
    dock.drag(CUT_AT + 20, CUT_AT - 3)
    stage.expect_on("worker-2")
    dock.expect_past(CUT_AT - 3)


def go_live(stage: Stage, dock: Dock) -> None:
    stage.root.get_by_role("button", name="Past. Go live").click()
    expect(dock.live).to_have_attribute("data-live", "live")
    stage.expect_belief("worker-2", "Unknown")
    assert stage.now >= END


def test_command_in_the_past_makes_a_second_branch(site, page, take_pictures):
    stage = open_after_power_cut(page, site)
    stage.machine("worker-1").press("c")
    expect(stage.part("toast")).to_contain_text("only one branch")

    stage.seek(CUT_AT + 10)
    stage.inject("isolate", "worker-3")
    expect(Dock(stage).live).to_contain_text("branch B")
    stage.expect_isolated("worker-3")
    take_pictures(page, "fork")

    switch_branches_across_a_reload(stage)
    compare_by_keyboard(stage)
    leave_the_comparison_by_escape(stage)


def switch_branches_across_a_reload(stage: Stage) -> None:
    stage.press("branch:A")
    stage.expect_connected("worker-3")
    Dock(stage).expect_past(CUT_AT + 10, within=5)
    stage.page.reload()
    stage.wait_until_live().press("branch:B")
    stage.expect_isolated("worker-3")


def compare_by_keyboard(stage: Stage) -> None:
    page, first = stage.page, find_half(stage, "A")
    stage.machine("worker-1").press("c")
    expect(first.machine("worker-2")).to_be_visible()
    first.machine("worker-2").focus()
    for _ in range(ARROWS_MAX):
        if page.evaluate(FOCUSED_BRANCH) == "B":
            break
        page.keyboard.press("ArrowRight")
    assert page.evaluate(FOCUSED_BRANCH) == "B"

    first.machine("worker-2").press("Enter")
    expect(page.locator(".toolbar [data-act='only:A']")).to_have_attribute("aria-pressed", "true")
    expect(stage.root).not_to_have_class(re.compile("comparing"))
    expect(stage.root.locator("[data-because-title]")).to_contain_text("worker-2")
    stage.expect_off("worker-2")


def leave_the_comparison_by_escape(stage: Stage) -> None:
    stage.machine("worker-1").press("c")
    expect(stage.root).to_have_class(re.compile("comparing"))
    stage.page.keyboard.press("Escape")
    expect(stage.root).not_to_have_class(re.compile("comparing"))
    expect(stage.page.locator(".toolbar [data-compare-head]")).to_be_hidden()


def find_half(stage: Stage, branch: str) -> Picture:
    return Picture(stage.root.locator(f"[data-branch='{branch}']"))


def test_comparison_shows_both_futures_and_their_difference(site, page, take_pictures):
    stage = open_tape(page, site, {LATE_CUT_AT: CUT}, until=END_OF_A)
    first, second = find_half(stage, "A"), find_half(stage, "B")

    repeat_the_cut_with_a_short_toleration(stage)
    stage.press("compare:A")
    read_both_halves(first, second)
    take_pictures(page, "compare")
    read_the_differences(stage)
    assert axe_violations(page) == []

    stage.seek(LATE_CUT_AT - 10)
    first.expect_on("worker-2")
    second.expect_on("worker-2")


def repeat_the_cut_with_a_short_toleration(stage: Stage) -> None:
    stage.seek(FORK_AT)
    for app in ("web", "api"):
        stage.send(do="kubectl", line=TOLERATE.format(app=app))
    stage.expect_branch("B")
    stage.stand_at(LATE_CUT_AT)
    stage.send(do="inject", fault="power_off", machine="worker-2")
    stage.stand_at(COMPARED_AT)


def read_both_halves(first: Picture, second: Picture) -> None:
    expect(first.root.locator("strong[data-ready]")).to_have_text("5 of 7 ready")
    expect(second.root.locator("strong[data-ready]")).to_have_text("7 of 7 ready")
    expect(first.root.locator("h3")).to_contain_text("your first branch")
    expect(second.root.locator("h3")).to_contain_text("kubectl patch deployment web")
    first.expect_off("worker-2")
    second.expect_off("worker-2")


def read_the_differences(stage: Stage) -> None:
    def read_row(key: str) -> list[str]:
        """Return the cells for A, for B, and for their difference."""
        cells = stage.root.locator(f"[data-row='{key}'] td").all_inner_texts()
        return [cell.replace("\xa0", " ") for cell in cells]

    *totals, difference = read_row("in-all")
    total_of_a, total_of_b = (parse_duration(total) for total in totals)
    # Pods are evicted after 50 s of grace and their toleration, which is 300 s in A and 30 s in B.
    assert 340 < total_of_a < 365
    assert 70 < total_of_b < 95
    assert difference.endswith(" less in B")
    assert round(parse_duration(difference), 1) == round(total_of_a - total_of_b, 1)
    assert parse_duration(read_row("so-far")[0]) == COMPARED_AT - LATE_CUT_AT
    assert read_row("anew")[0] == "0"
    assert read_row("refused") == ["0", "0", "none"]
    assert "believed Running" in read_row("left")[0]
    assert "Terminating" in read_row("left")[1]
    summary = stage.root.locator(".seen")
    expect(summary).to_contain_text(f"B forked from A at {LATE_CUT_AT - FORK_AT} s before the last action")
    expect(summary).to_contain_text(f"shortage of pods is {difference.removesuffix(' less in B')} shorter")
    expect(summary).to_contain_text("worker-2 becomes Ready=Unknown at")
