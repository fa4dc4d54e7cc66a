"""A practice task, from its goal to another variant, and a mock exam."""

import re

import pytest
from playwright.sync_api import expect

from .axe import axe_violations
from .stage import Stage, box_of

pytestmark = pytest.mark.browser

CONTROLS = ":is(a, button, summary, [role=slider], [role=separator]):not(.picture *, .skip):visible"


@pytest.mark.exhaustive
def test_practice_task_accepts_a_solution_of_ones_own(page, site, take_pictures):
    page.goto(f"{site.address}/practice/tasks/node-not-ready/")
    stage, strip = Stage(page).wait_until_live(), page.locator("#strip")
    expect(stage.type("kubectl get nodes")).to_contain_text("NotReady")
    strip.get_by_role("button", name="Check my work").click()
    expect(strip.locator(".misread")).to_contain_text("Not yet.")
    strip.get_by_role("button", name="Show hint 1").click()
    expect(strip.locator(".hint")).to_have_count(1)
    take_pictures(page, "exercise-open")

    repair = "for n in 1 2; do ssh worker-$n systemctl enable --now containerd kubelet; done"
    expect(stage.type(repair)).to_contain_text("Created symlink")
    strip.get_by_role("button", name="Check my work").click()
    expect(strip.locator(".debrief")).to_contain_text("One solution")
    assert axe_violations(page) == []
    take_pictures(page, "exercise-solved")

    strip.get_by_role("button", name="Try another variant").click()
    expect(strip.get_by_role("button", name="Show hint 1")).to_be_visible()
    expect(Stage(page).wait_until_live().type("kubectl get nodes")).to_contain_text("NotReady")


@pytest.mark.exhaustive
def test_workbench_has_a_full_terminal_that_only_the_user_resizes(new_page, site):
    page = new_page(viewport={"width": 1366, "height": 650})
    page.goto(f"{site.address}/practice/tasks/node-not-ready/")
    stage = Stage(page).wait_until_live()
    panel, picture = (stage.root.locator(f"[data-part='{name}']") for name in ("panel", "viewport"))
    boxes = box_of(panel), box_of(picture)

    expect(stage.type("kubectl get pods -A")).to_contain_text("kube-system")
    stage.type("echo " + "=" * 80)
    rows = stage.screen.locator("> div")
    expect(rows.filter(has_text="=" * 80)).to_have_count(1)
    assert rows.count() >= 24
    assert (box_of(panel), box_of(picture)) == boxes
    assert page.locator(CONTROLS).count() <= 25

    stage.type("kubectl edit deployment coredns -n kube-system")
    expect(stage.editor.locator(".cm-activeLine")).to_have_text("spec:")
    expect(stage.editor.locator(".cm-activeLine + .cm-line" + " + .cm-line" * 22)).to_be_in_viewport(ratio=1)

    page.get_by_role("separator").press("ArrowRight")
    width = box_of(panel)["width"]
    assert width < boxes[0]["width"]
    page.reload()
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
