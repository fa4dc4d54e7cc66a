"""An instructor makes an exercise, or writes a lesson. `tests/courses/authoring/` has the rules."""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from courses.catalogue import CONTENT
from tests.browser.axe import axe_violations
from tests.browser.people import Classroom
from tests.browser.stage import Stage
from tests.support.servers import ROOT
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS, TIMEOUT


def test_exercise_is_made_by_breaking_and_repairing_a_cluster(site, new_page, take_pictures):
    page = Classroom(site, new_page, "Authors").console
    page.goto(f"{site.address}/teach/")
    page.get_by_role("link", name="Make an exercise").click()
    press(page, "Open the sandbox")
    stage = Stage(page).wait_until_live()

    break_the_cluster(stage)
    repair_it(stage)
    take_pictures(page, "authoring-sandbox")
    press(page, "Solved")
    write_the_task(page)
    take_pictures(page, "authoring-task")
    prove_the_task(page)
    solve_it_as_a_learner(page)
    take_pictures(page, "authoring-learner")
    assign_it(page)
    misspell_a_key_of_its_text(page)


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def break_the_cluster(stage: Stage) -> None:
    page = stage.page
    expect(stage.type("kubectl create deployment ledger --image=nginx")).to_contain_text("created")
    exposed = stage.type("kubectl expose deployment ledger --port=80 --target-port=8080")
    expect(exposed).to_contain_text("exposed")
    press(page, "Learners start here")
    press(page, "Solved")
    expect(page.locator("#authoring")).to_contain_text("no solution to record", timeout=BACKGROUND_TIMEOUT_MS)


def repair_it(stage: Stage) -> None:
    page = stage.page
    stage.paste("kubectl edit service ledger")
    page.keyboard.press("Enter")
    stage.editor.locator(".cm-line", has_text="targetPort").click()
    for key in ("End", "Backspace", "Backspace"):
        page.keyboard.press(key)
    press(page, "Save and close")
    expect(stage.outputs.last).to_contain_text("service/ledger edited")
    assert axe_violations(page, "#authoring") == []


def write_the_task(page: Page) -> None:
    check = page.get_by_role("checkbox", name="The Service ledger accepts connections on port 80.")
    expect(check).to_be_checked(timeout=BACKGROUND_TIMEOUT_MS)
    expect(page.get_by_role("checkbox", name="you removed the Deployment ledger")).to_be_checked()
    page.get_by_label("Title").fill("Nobody reaches the application")
    page.get_by_label("Task", exact=True).fill("The Service ledger must accept connections on port 80.")
    check.uncheck()
    press(page, "Save and prove")
    expect(page.get_by_role("alert")).to_contain_text("Tick at least one")
    check.check()
    assert axe_violations(page) == []


def prove_the_task(page: Page) -> None:
    press(page, "Save and prove")
    proof = page.locator(".proof:is(.is-proved, .is-failed)")
    expect(proof).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
    assert "Version 1 is ready" in proof.inner_text()
    assert "seed 3" in proof.inner_text()
    assert axe_violations(page) == []


def solve_it_as_a_learner(page: Page) -> None:
    press(page, "Try it as a learner")
    stage = Stage(page).wait_until_live()
    expect(stage.type("kubectl delete service ledger")).to_contain_text("deleted")
    expect(stage.type("kubectl expose deployment ledger --port=80")).to_contain_text("exposed")
    press(page, "Check my work")
    expect(page.locator(".debrief")).to_contain_text("kubectl patch service/ledger")


def assign_it(page: Page) -> None:
    page.get_by_role("link", name="Back to the instructor’s page").click()
    press(page, "Assign to Authors")
    assert "/term/assignments/" in page.get_by_role("link", name="Deadline and points").get_attribute("href")


def misspell_a_key_of_its_text(page: Page) -> None:
    page.get_by_role("link", name="Edit the text").click()
    text = page.get_by_label("The exercise, in YAML")
    text.fill(text.input_value().replace("minutes:", "minuts:"))
    press(page, "Save and prove")
    expect(page.get_by_role("alert")).to_contain_text("Line 2: unknown key")
    assert axe_violations(page) == []


@pytest.fixture
def lesson_file(tmp_path) -> Path:
    shutil.copytree(CONTENT, tmp_path / "content")
    [file] = tmp_path.glob("content/*/00-the-loop/05-*.md")
    return file


@pytest.fixture
def preview_url(lesson_file: Path) -> Iterator[str]:
    """The URL at which `manage.py lesson preview` shows that file."""
    preview = subprocess.Popen(
        [sys.executable, str(ROOT / "manage.py"), "lesson", "preview", str(lesson_file)],
        env={**os.environ, "K8SARCH_NO_VENV": "1"},
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,  # so that the signal reaches the server, too
        # A shell lets its background jobs ignore Ctrl-C, and so would the server if the tests are such a job.
        preexec_fn=partial(signal.signal, signal.SIGINT, signal.SIG_DFL),
    )
    try:
        yield next(line for line in preview.stdout if line.startswith("Ready.")).split()[2]
    finally:
        os.killpg(preview.pid, signal.SIGINT)
        preview.wait(timeout=TIMEOUT)
        preview.stdout.close()


def test_preview_follows_the_file_of_a_lesson(lesson_file, preview_url, page):
    text = lesson_file.read_text(encoding="utf-8")
    article, error = page.locator("#lesson-text"), page.locator("[data-preview]")
    page.goto(preview_url)
    expect(page.locator("#stage svg").first).to_be_visible()

    lesson_file.write_text(text.replace("check: printed", "check: printd"), encoding="utf-8")
    expect(error).to_contain_text("unknown check 'printd'; did you mean 'printed'?")
    expect(article).to_contain_text("A colleague gives you")

    lesson_file.write_text(text.replace("A colleague gives you", "A friend gives you"), encoding="utf-8")
    expect(article).to_contain_text("A friend gives you")
    expect(error).to_be_hidden()
