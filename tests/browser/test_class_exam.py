"""The exam of a class, from its form to the released result."""

import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing

import pytest
from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.people import join, post
from tests.browser.stage import Stage
from tests.support.exams import EXERCISE, window
from tests.support.servers import Server
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS, TIMEOUT

pytestmark = pytest.mark.browser


def sql(server: Server, statement: str, *values: object) -> list[tuple]:
    with closing(sqlite3.connect(server.data / "k8sarch.sqlite3", timeout=TIMEOUT)) as database, database:
        return database.execute(statement, values).fetchall()


def sign_in(page: Page, server: Server) -> None:
    username, password = server.login()
    post(page, f"{server.address}/sign-in/", username=username, password=password)


@pytest.fixture
def server(tmp_path) -> Iterator[Server]:
    """A server whose instructor has made an exercise."""
    started = Server(tmp_path).start()
    sql(
        started,
        "INSERT INTO courses_authoredexercise "
        "(id, slug, author_id, title, sharing, is_public, recording, draft, proofs, changed_at) "
        "SELECT 1, 'own-1', lead_id, '', 'private', 0, '{}', '', '[]', created_at FROM courses_classroom",
    )
    columns = "courses_exerciseversion (exercise_id, number, text, created_at)"
    sql(started, "INSERT INTO " + columns + " VALUES (1, 1, ?, '2001-01-01 09:00')", EXERCISE)
    yield started
    started.stop()


@pytest.mark.exhaustive  # tests/courses/exams/ has the rules
def test_exam_survives_a_reload_a_second_device_and_a_killed_server(server, new_page, take_pictures):
    def look_at(page: Page, name: str) -> None:
        take_pictures(page, f"class-exam-{name}")
        assert axe_violations(page) == []

    teacher, first, second = new_page(), new_page(), new_page()
    sign_in(teacher, server)
    [(class_id,)] = sql(server, "SELECT id FROM courses_classroom")
    teacher.goto(f"{server.address}/teach/classes/{class_id}/exams/new/")
    fields = {"title": "Midterm", **window(), "tasks": "1"}
    for name, value in fields.items():
        teacher.locator(f"#id_{name}").fill(value)
    teacher.get_by_label("A namespace for a team").check()
    teacher.get_by_label("Ask for a start code").check()
    look_at(teacher, "form")
    teacher.get_by_role("button", name="Save the exam").click()
    expect(teacher.get_by_text("The exam is ready.")).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
    link, results = teacher.locator("#exam-state code").inner_text(), teacher.url
    teacher.get_by_role("button", name="Show the start code").click()
    start_code = teacher.locator(".exam-code").inner_text()
    teacher.goto("about:blank")

    join(first, server, "Amara")
    sql(server, "UPDATE courses_membership SET `group` = 'Monday' WHERE nickname = 'Amara'")
    teacher.goto(f"{results}sittings/")
    look_at(teacher, "sittings")
    teacher.goto("about:blank")
    first.goto(f"{server.address}/me/")
    code = first.locator(".personal-code .code").text_content().strip()
    first.goto(link)
    look_at(first, "entrance")
    first.get_by_label("Start code").fill(start_code)
    first.get_by_role("button", name="Start the exam").click()
    first.locator(".lesson-title").click()
    name = first.locator(".exercise-goal code").inner_text()
    expect(Stage(first).wait_until_live().type(f"kubectl create ns {name}")).to_contain_text("created")
    sitting = sql(server, "SELECT id, started_at FROM courses_sitting")
    first.reload()
    expect(Stage(first).wait_until_live().type("kubectl get ns")).to_contain_text(name)
    take_pictures(first, "class-exam-task")

    server.kill()
    server.start()
    second.goto(link)
    second.get_by_role("link", name="Use my personal code").click()
    second.locator("input.code").fill(code)
    with second.expect_navigation():
        second.keyboard.press("Enter")
    second.goto(link)
    look_at(second, "move")
    second.get_by_label("Start code").fill(start_code)
    second.get_by_role("button", name="Continue on this device").click()
    expect(first.get_by_text("Your exam is open on another device")).to_be_visible()
    first.goto("about:blank")
    second.locator(".lesson-title").click()
    expect(Stage(second).wait_until_live().type("kubectl get namespaces")).to_contain_text(name)
    expect(second.get_by_role("timer")).to_contain_text(re.compile(r"0:\d\d:\d\d"))
    assert sql(server, "SELECT id, started_at FROM courses_sitting") == sitting

    post(second, f"{server.address}/class/hand/", message="Which namespace?")
    teacher.goto(results)
    expect(teacher.get_by_text("Writing until")).to_be_visible()
    expect(teacher.get_by_text("Moved to device 2")).to_be_visible()
    look_at(teacher, "running")
    teacher.get_by_role("button", name="Reply").click()
    teacher.get_by_role("textbox", name="Message").fill("The one in the goal.")
    teacher.get_by_role("button", name="Send").click()
    expect(teacher.get_by_role("button", name="Reply")).to_have_count(0)
    expect(second.get_by_text("The one in the goal.")).to_be_visible()
    second.goto("about:blank")
    sql(server, "UPDATE courses_sitting SET ends_at = started_at")  # the time ends while she is away
    teacher.get_by_role("button", name="Release the results").click(timeout=BACKGROUND_TIMEOUT_MS)
    expect(teacher.get_by_text("The results are released.")).to_be_visible()
    look_at(teacher, "results")
    teacher.get_by_role("link", name="Handed in").click()
    expect(teacher.locator(".exam-commands li")).to_have_count(3)
    look_at(teacher, "evidence")
    teacher.get_by_role("button", name="Replay").click()
    Stage(teacher).wait_until_live()
    take_pictures(teacher, "class-exam-replay")

    second.goto(link)
    second.get_by_role("link", name="Handed in").click()
    expect(second.locator(".exam-percent")).to_have_text("100 %")
    look_at(second, "score")


@pytest.mark.exhaustive
def test_answers_are_saved_at_once_and_the_timer_follows_an_extension(site, new_page, take_pictures):
    teacher, page = new_page(), new_page()
    sign_in(teacher, site)
    post(teacher, f"{site.address}/teach/classes/new/", name="With questions")
    [(class_id, code)] = sql(
        site, "SELECT id, join_code FROM courses_classroom WHERE name = 'With questions'"
    )
    teacher.goto(f"{site.address}/teach/classes/{class_id}/exams/new/")
    for name, value in {"title": "Quiz", **window(), "questions": "7"}.items():
        teacher.locator(f"#id_{name}").fill(value)
    for lesson in ("1.4", "2.2"):  # together they have a choice, a picture, a number and a chain
        box = teacher.locator(f"[name=lessons][value='{lesson}']")
        teacher.locator("details", has=box).locator("summary").click()
        box.check()
    teacher.get_by_role("button", name="Save the exam").click()
    link = teacher.locator(".course-progress code").inner_text(timeout=BACKGROUND_TIMEOUT_MS)
    results = teacher.url
    teacher.goto("about:blank")
    post(page, f"{site.address}/join/", code=code, nickname="Amara")
    sitting = post(page, link).url

    def open_question(kind: str) -> None:
        query = (
            "SELECT number FROM courses_examanswer JOIN courses_examquestion question "
            "ON question.id = question_id WHERE kind = ? AND name NOT LIKE 'quiz/%'"
        )
        [(number,)] = sql(site, query, kind)
        page.goto(f"{sitting}questions/{number}/")

    def reload_when_saved() -> None:
        expect(page.locator("[data-save-status]")).to_contain_text("Saved.")
        page.reload()

    open_question("shape")
    page.locator('[data-see="components/worker-1/kubelet"]').click()
    reload_when_saved()
    expect(page.locator(".picked")).to_have_attribute("data-see", "components/worker-1/kubelet")
    take_pictures(page, "class-exam-picture")

    open_question("chain")
    last = page.locator(".card").last.inner_text()
    page.locator(".card").first.click()
    page.locator(".card").last.click()
    reload_when_saved()
    expect(page.locator(".card").first).to_have_text(last)
    assert axe_violations(page) == []

    open_question("number")
    page.locator("[type=range]").fill("2")
    reload_when_saved()
    expect(page.locator("output")).to_have_text("2 s")

    open_question("choice")
    page.route(page.url, lambda route: route.fulfill(status=200, body="A proxy answers."), times=1)
    page.get_by_label("It starts the container again").check()
    expect(page.locator("[data-save-status]")).to_contain_text("Not saved yet")
    page.get_by_role("link", name="Quiz").click()
    expect(page.get_by_text("Not answered yet: 3 of 7.")).to_be_visible()

    page.clock.install()
    page.goto(link)
    expect(page.get_by_role("timer")).to_contain_text(re.compile(r"0:\d\d:\d\d"))
    extend = "UPDATE courses_sitting SET ends_at = datetime(ends_at, '+2 hours') WHERE id = ?"
    sql(site, extend, sitting.split("/")[-2])
    page.clock.fast_forward("01:00:00")  # beyond the old deadline
    expect(page.get_by_role("timer")).to_contain_text(re.compile(r"2:\d\d:\d\d"))
    assert page.url == link
    post(page, f"{sitting}end/")

    teacher.goto(results)
    teacher.get_by_role("button", name="Release the results").click(timeout=BACKGROUND_TIMEOUT_MS)
    expect(teacher.get_by_text("The results are released.")).to_be_visible()
    page.goto(sitting)
    for question in ("Whose cache", "How many seconds", "What does the kubelet do?"):
        expect(page.get_by_role("heading", name=question)).to_contain_text("100")
