"""An instructor holds an exam, from its form to the released result. `tests/courses/exams/` has the rules."""

import re
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.database import run_sql
from tests.browser.people import Classroom, join, post
from tests.browser.stage import Picture, Stage
from tests.support.exams import EXERCISE, window
from tests.support.servers import Server
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS

SITTINGS = "SELECT id, started_at FROM courses_sitting"
KUBELET = "components/worker-1/kubelet"


@pytest.fixture
def server(tmp_path) -> Iterator[Server]:
    """A server whose instructor has made an exercise."""
    started = Server(tmp_path).start()
    run_sql(
        started,
        "INSERT INTO courses_authoredexercise "
        "(id, slug, author_id, title, sharing, is_public, recording, draft, proofs, changed_at) "
        "SELECT 1, 'own-1', lead_id, '', 'private', 0, '{}', '', '[]', created_at FROM courses_classroom",
    )
    columns = "courses_exerciseversion (exercise_id, number, text, created_at)"
    run_sql(started, "INSERT INTO " + columns + " VALUES (1, 1, ?, '2001-01-01 09:00')", EXERCISE)
    yield started
    started.stop()


class TaskExam:
    """The steps of an exam with one task, which is to create a namespace."""

    def __init__(self, server: Server, teacher: Page, take_pictures: Callable[..., None]) -> None:
        self.server, self.teacher, self.take_pictures = server, teacher, take_pictures
        self.link = self.results_url = self.start_code = self.personal_code = self.namespace = ""

    def look_at(self, page: Page, name: str) -> None:
        page.wait_for_load_state()
        self.take_pictures(page, f"class-exam-{name}")
        assert axe_violations(page) == []

    def set_up(self) -> None:
        teacher, address = self.teacher, self.server.address
        username, password = self.server.login()
        post(teacher, f"{address}/sign-in/", username=username, password=password)
        [(class_id,)] = run_sql(self.server, "SELECT id FROM courses_classroom")
        teacher.goto(f"{address}/teach/classes/{class_id}/exams/new/")
        fill_in(teacher, title="Midterm", tasks="1", **window())
        teacher.get_by_label("A namespace for a team").check()
        teacher.get_by_label("Ask for a start code").check()
        self.look_at(teacher, "form")
        teacher.get_by_role("button", name="Save the exam").click()
        expect(teacher.get_by_text("The exam is ready.")).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
        self.link, self.results_url = teacher.locator("#exam-state code").inner_text(), teacher.url
        teacher.get_by_role("button", name="Show the start code").click()
        self.start_code = teacher.locator(".exam-code").inner_text()

    def join_a_group(self, learner: Page) -> None:
        join(learner, self.server, "Amara")
        run_sql(self.server, "UPDATE courses_membership SET `group` = 'Monday' WHERE nickname = 'Amara'")
        self.teacher.goto(f"{self.results_url}sittings/")
        self.look_at(self.teacher, "sittings")
        learner.goto(f"{self.server.address}/me/")
        self.personal_code = learner.locator(".personal-code .code").text_content().strip()

    def solve_and_reload(self, learner: Page) -> None:
        learner.goto(self.link)
        self.look_at(learner, "entrance")
        learner.get_by_label("Start code").fill(self.start_code)
        learner.get_by_role("button", name="Start the exam").click()
        learner.locator(".lesson-title").click()
        self.namespace = learner.locator(".exercise-goal code").inner_text()
        stage = Stage(learner).wait_until_live()
        expect(stage.type(f"kubectl create ns {self.namespace}")).to_contain_text("created")
        learner.reload()
        expect(stage.wait_until_live().type("kubectl get ns")).to_contain_text(self.namespace)

    def move_to_another_device(self, first: Page, second: Page) -> None:
        second.goto(self.link)
        second.get_by_role("link", name="Use my personal code").click()
        second.locator("input.code").fill(self.personal_code)
        with second.expect_navigation():
            second.keyboard.press("Enter")
        second.goto(self.link)
        self.look_at(second, "move")
        second.get_by_label("Start code").fill(self.start_code)
        second.get_by_role("button", name="Continue on this device").click()
        expect(first.get_by_text("Your exam is open on another device")).to_be_visible()
        first.close()
        second.locator(".lesson-title").click()
        expect(Stage(second).wait_until_live().type("kubectl get namespaces")).to_contain_text(self.namespace)
        expect(second.get_by_role("timer")).to_contain_text(re.compile(r"0:\d\d:\d\d"))

    def reply_to_a_hand(self, learner: Page) -> None:
        teacher = self.teacher
        post(learner, f"{self.server.address}/class/hand/", message="Which namespace?")
        teacher.goto(self.results_url)
        expect(teacher.get_by_text("Writing until")).to_be_visible()
        expect(teacher.get_by_text("Moved to device 2")).to_be_visible()
        self.look_at(teacher, "running")
        teacher.get_by_role("button", name="Reply").click()
        teacher.get_by_role("textbox", name="Message").fill("The one in the goal.")
        teacher.get_by_role("button", name="Send").click()
        expect(teacher.get_by_role("button", name="Reply")).to_have_count(0)
        expect(learner.get_by_text("The one in the goal.")).to_be_visible()

    def end_while_the_learner_is_away(self, learner: Page) -> None:
        learner.goto("about:blank")
        run_sql(self.server, "UPDATE courses_sitting SET ends_at = started_at")
        release_the_results(self.teacher)
        self.look_at(self.teacher, "results")

    def replay_the_work(self) -> None:
        self.teacher.get_by_role("link", name="Handed in").click()
        expect(self.teacher.locator(".exam-commands li")).to_have_count(3)
        self.look_at(self.teacher, "evidence")
        self.teacher.get_by_role("button", name="Replay").click()
        Stage(self.teacher).wait_until_live()

    def read_the_score(self, learner: Page) -> None:
        learner.goto(self.link)
        learner.get_by_role("link", name="Handed in").click()
        expect(learner.locator(".exam-percent")).to_have_text("100 %")
        self.look_at(learner, "score")


def fill_in(page: Page, **fields: str) -> None:
    for name, value in fields.items():
        page.locator(f"#id_{name}").fill(value)


def release_the_results(teacher: Page) -> None:
    teacher.get_by_role("button", name="Release the results").click(timeout=BACKGROUND_TIMEOUT_MS)
    expect(teacher.get_by_text("The results are released.")).to_be_visible()


def test_exam_survives_a_reload_a_second_device_and_a_killed_server(server, new_page, take_pictures):
    exam, first, second = TaskExam(server, new_page(), take_pictures), new_page(), new_page()

    exam.set_up()
    exam.join_a_group(first)
    exam.solve_and_reload(first)
    sittings = run_sql(server, SITTINGS)
    server.kill()
    server.start()
    exam.move_to_another_device(first, second)
    assert run_sql(server, SITTINGS) == sittings
    exam.reply_to_a_hand(second)
    exam.end_while_the_learner_is_away(second)
    exam.replay_the_work()
    exam.read_the_score(second)


def test_answers_are_saved_at_once_and_the_timer_follows_an_extension(site, new_page):
    classroom = Classroom(site, new_page)
    link, results_url = set_an_exam_of_questions(classroom)
    page = classroom.add_learner()
    sitting_url = post(page, link).url

    pick_a_shape(open_question(page, site, sitting_url, "shape"))
    exchange_two_cards(open_question(page, site, sitting_url, "chain"))
    give_a_number(open_question(page, site, sitting_url, "number"))
    choose_while_a_proxy_interferes(open_question(page, site, sitting_url, "choice"))
    work_beyond_the_old_deadline(page, site, link, sitting_url)
    post(page, f"{sitting_url}end/")
    classroom.console.goto(results_url)
    release_the_results(classroom.console)

    page.goto(sitting_url)
    for question in ("Whose cache", "How many seconds", "What does the kubelet do?"):
        expect(page.get_by_role("heading", name=question)).to_contain_text("100")


def set_an_exam_of_questions(classroom: Classroom) -> tuple[str, str]:
    """Return the URLs for the learners and for the instructor."""
    teacher = classroom.console
    teacher.goto(f"{classroom.address}exams/new/")
    fill_in(teacher, title="Quiz", questions="7", **window())
    for lesson in ("1.4", "2.2"):  # together they have a choice, a picture, a number and a chain
        box = teacher.locator(f"[name=lessons][value='{lesson}']")
        teacher.locator("details", has=box).locator("summary").click()
        box.check()
    teacher.get_by_role("button", name="Save the exam").click()
    link = teacher.locator(".course-progress code").inner_text(timeout=BACKGROUND_TIMEOUT_MS)
    results_url = teacher.url
    teacher.goto("about:blank")
    return link, results_url


def open_question(page: Page, site: Server, sitting_url: str, kind: str) -> Page:
    query = (
        "SELECT number FROM courses_examanswer JOIN courses_examquestion question "
        "ON question.id = question_id WHERE kind = ? AND name NOT LIKE 'quiz/%'"
    )
    [(number,)] = run_sql(site, query, kind)
    page.goto(f"{sitting_url}questions/{number}/")
    return page


def reload_when_saved(page: Page) -> None:
    expect(page.locator("[data-save-status]")).to_contain_text("Saved.")
    page.reload()


def pick_a_shape(page: Page) -> None:
    picture = Picture(page.locator("main"))
    picture.thing(KUBELET).click()
    reload_when_saved(page)
    picture.expect_marked(KUBELET, "picked")


def exchange_two_cards(page: Page) -> None:
    cards = page.locator(".card")
    last_text = cards.last.inner_text()
    cards.first.click()
    cards.last.click()
    reload_when_saved(page)
    expect(cards.first).to_have_text(last_text)
    assert axe_violations(page) == []


def give_a_number(page: Page) -> None:
    page.locator("[type=range]").fill("2")
    reload_when_saved(page)
    expect(page.locator("output")).to_have_text("2 s")


def choose_while_a_proxy_interferes(page: Page) -> None:
    page.route(page.url, lambda route: route.fulfill(status=200, body="A proxy answers."), times=1)
    page.get_by_label("It starts the container again").check()
    expect(page.locator("[data-save-status]")).to_contain_text("Not saved yet")
    page.get_by_role("link", name="Quiz").click()
    expect(page.get_by_text("Not answered yet: 3 of 7.")).to_be_visible()


def work_beyond_the_old_deadline(page: Page, site: Server, link: str, sitting_url: str) -> None:
    page.clock.install()
    page.goto(link)
    expect(page.get_by_role("timer")).to_contain_text(re.compile(r"0:\d\d:\d\d"))
    extend = "UPDATE courses_sitting SET ends_at = datetime(ends_at, '+2 hours') WHERE id = ?"
    run_sql(site, extend, sitting_url.split("/")[-2])
    page.clock.fast_forward("01:00:00")
    expect(page.get_by_role("timer")).to_contain_text(re.compile(r"2:\d\d:\d\d"))
    assert page.url == link
