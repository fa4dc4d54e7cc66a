"""A practice task, from its goal to another variant, and a mock exam."""

import re

import pytest
from playwright.sync_api import expect

from .axe import axe_violations
from .stage import Stage

pytestmark = pytest.mark.browser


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
