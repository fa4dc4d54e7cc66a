"""A learner solves a practice task, or writes a mock exam."""

import re

from playwright.sync_api import Locator, expect

from tests.browser.axe import axe_violations
from tests.browser.stage import Stage, box_of

CONTROLS = ":is(a, button, summary, [role=slider], [role=separator]):not(.picture *, .skip):visible"


def test_practice_task_is_solved_in_the_workbench(site, new_page, take_pictures):
    page = new_page(viewport={"width": 1366, "height": 650})
    page.goto(f"{site.address}/practice/tasks/node-not-ready/")
    stage, task = Stage(page).wait_until_live(), page.locator("#strip")

    look_around_in_a_full_terminal(stage)
    check_too_early_and_take_a_hint(task)
    take_pictures(page, "exercise-open")
    repair_in_another_way_than_the_solution(stage, task)
    take_pictures(page, "exercise-solved")

    task.get_by_role("button", name="Try another variant").click()
    expect(task.get_by_role("button", name="Show hint 1")).to_be_visible()
    expect(stage.wait_until_live().type("kubectl get nodes")).to_contain_text("NotReady")
    open_a_tall_editor(stage)
    resize_the_panel_and_reload(stage)


def look_around_in_a_full_terminal(stage: Stage) -> None:
    """The terminal has at least 80 columns and 24 rows, and its output moves nothing."""
    parts = (stage.part("panel"), stage.part("viewport"))
    boxes = [box_of(part) for part in parts]
    expect(stage.type("kubectl get nodes")).to_contain_text("NotReady")
    expect(stage.type("kubectl get pods -A")).to_contain_text("kube-system")
    stage.type("echo " + "=" * 80)
    rows = stage.screen.locator("> div")
    expect(rows.filter(has_text=re.compile(r"^={80}\s*$"))).to_have_count(1)
    assert rows.count() >= 24
    assert [box_of(part) for part in parts] == boxes
    assert stage.page.locator(CONTROLS).count() <= 25


def check_too_early_and_take_a_hint(task: Locator) -> None:
    task.get_by_role("button", name="Check my work").click()
    expect(task.locator(".misread")).to_contain_text("Not yet.")
    task.get_by_role("button", name="Show hint 1").click()
    expect(task.locator(".hint")).to_have_count(1)


def repair_in_another_way_than_the_solution(stage: Stage, task: Locator) -> None:
    repair = "for n in 1 2; do ssh worker-$n systemctl enable --now containerd kubelet; done"
    expect(stage.type(repair)).to_contain_text("Created symlink")
    task.get_by_role("button", name="Check my work").click()
    expect(task.locator(".debrief")).to_contain_text("One solution")
    assert axe_violations(stage.page) == []


def open_a_tall_editor(stage: Stage) -> None:
    stage.paste("kubectl edit deployment coredns -n kube-system")
    stage.prompt.press("Enter")  # `type` would wait for an output that the editor hides
    expect(stage.editor.locator(".cm-activeLine")).to_have_text("spec:")
    expect(stage.editor.locator(".cm-activeLine" + " + .cm-line" * 23)).to_be_in_viewport(ratio=1)


def resize_the_panel_and_reload(stage: Stage) -> None:
    panel = stage.part("panel")
    initial_width = box_of(panel)["width"]
    stage.page.get_by_role("separator").press("ArrowRight")
    width = box_of(panel)["width"]
    assert width < initial_width
    stage.page.reload()
    stage.wait_until_live()
    assert box_of(panel)["width"] == width


def test_mock_exam_is_graded_by_itself(page, site, take_pictures):
    page.goto(f"{site.address}/practice/")
    page.get_by_role("link", name="CKAD", exact=True).click()
    page.get_by_role("button", name="Start a mock CKAD").click()
    expect(page.locator(".lesson-title")).to_have_count(16)
    expect(page.get_by_role("timer")).to_contain_text(re.compile(r"[12]:\d\d:\d\d"))
    take_pictures(page, "exam")

    page.get_by_label("I have finished").check()
    page.get_by_role("button", name="End the exam").click()

    expect(page.locator(".exam-percent")).to_have_text("0 %")
    expect(page.locator(".exam-score li")).to_have_count(5)
    take_pictures(page, "exam-score")
    assert axe_violations(page) == []
