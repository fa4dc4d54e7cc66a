"""One of two servers dies while pages are open. `tests/system/test_failover.py` has the rules of the takeover."""

from collections.abc import Iterator
from types import SimpleNamespace

import pytest
from django.test import override_settings
from playwright.sync_api import Page, Route, expect

from courses.shards import EMBED_URL, resolve_shard
from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.database import run_sql
from tests.browser.layout import find_narrow_problems
from tests.browser.people import join, post, sign_in
from tests.browser.sandboxes import open_after_power_cut, read_moment_link
from tests.browser.stage import LESSON, Stage
from tests.support.servers import Server, fill
from tests.support.shared_site import SharedSite
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS

# Makes a second class with an exam.
SET_EXAM = """
import django; django.setup()
from courses.classroom import classes
from courses.models import AuthoredExercise, ClassExam, Classroom
from courses.term.assignments import assign
from tests.support.exams import EXERCISE
room = classes.create(instructor=Classroom.objects.get().lead, name="Examined")
exercise = AuthoredExercise.objects.create(author=room.lead)
exercise.versions.create(number=1, text=EXERCISE)
assignment = assign(classroom=room, by=room.lead, title="Midterm")
exam = ClassExam.objects.create(assignment=assignment, pool={exercise.slug: 1}, tasks=1)
print(room.pk, room.join_code, exam.url, exam.results_url)
"""
SITTINGS = "select id, ends_at - time_added from courses_sitting"
# Only the first projection on a socket has `rights`.
RECORD_RECONNECT = "root => root.stage.on('projection', ({ rights }) => (window.isBack ||= rights))"


@pytest.fixture
def two_servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SharedSite]:
    static = tmp_path_factory.mktemp("static")
    fill(static)
    with SharedSite(tmp_path_factory.mktemp("site"), 2, static=static) as site:
        for server in site.servers:
            server.options = ["--no-warm-up"]
            server.start()
        yield site


def as_server(site: SharedSite) -> SimpleNamespace:
    """Return what the helpers for one server need."""
    return SimpleNamespace(
        address=site.address,
        join_code=lambda: site.demo["join_code"],
        login=lambda: (site.demo["instructor"], site.demo["password"]),
    )


class LiveClass:
    """A learner in a lesson and the console, both served by the first server."""

    def __init__(self, site: SharedSite, learner: Page, console: Page) -> None:
        owner = site.servers[0]
        site.place("class/1", owner)
        join(learner, as_server(site), "Iris")
        sign_in(console, as_server(site))
        console_url = f"{console.url}live/"
        post(console, f"{console_url}begin/", lesson="6.1", is_alone="on")
        console.goto(console_url)
        learner.wait_for_url(f"**{LESSON}*")
        self.site, self.learner, self.console = site, learner, console
        self.stage = Stage(learner).wait_until_live()
        self.stage.send(do="inject", fault="power_off", machine="worker-2")
        self.stage.expect_off("worker-2")
        expect(console.locator("#wall")).to_contain_text("Iris")
        self.expect_server(owner.name)
        console.evaluate("window.isFirstLoad = true")

    def expect_server(self, name: str) -> None:
        for page in (self.learner, self.console):
            expect(page.locator(".served-by")).to_have_text(f"Served by {name}")

    def resume(self) -> None:
        expect(self.console.locator("[data-connection-state]")).to_be_empty()
        self.stage.send(do="inject", fault="power_off", machine="worker-3")
        self.stage.expect_off("worker-3")
        self.stage.expect_off("worker-2")
        self.expect_server(self.site.servers[1].name)
        assert self.console.evaluate("window.isFirstLoad")


class Exam:
    """A learner who has solved the task of an exam on the first server."""

    def __init__(self, site: SharedSite, learner: Page) -> None:
        class_id, code, entrance, self.results = site.python("-c", SET_EXAM).split()
        site.place(f"class/{class_id}", site.servers[0])
        post(learner, f"{site.address}/join/", code=code, nickname="Jonas")
        learner.goto(site.address + entrance)
        learner.get_by_role("button", name="Start the exam").click(timeout=BACKGROUND_TIMEOUT_MS)
        learner.locator(".lesson-title").click()
        self.site, self.stage = site, Stage(learner).wait_until_live()
        self.namespace = learner.locator(".exercise-goal code").inner_text()
        expect(self.stage.type(f"kubectl create ns {self.namespace}")).to_contain_text("created")
        self.sittings = site.postgresql.rows(SITTINGS)
        assert site.owner_of(f"class/{class_id}") is site.servers[0]

    def resume(self) -> None:
        expect(self.stage.type(f"kubectl get ns {self.namespace}")).to_contain_text("Active")
        assert self.site.postgresql.rows(SITTINGS) == self.sittings

    def collect(self, instructor: Page) -> None:
        instructor.goto(self.site.address + self.results)
        instructor.get_by_label("Stop everybody").check()
        instructor.get_by_role("button", name="Collect all work now").click()
        expect(instructor.get_by_text("All work is checked.")).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
        handed_in = self.stage.page.get_by_text("Your work is handed in.")
        expect(handed_in).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
        instructor.locator("[id^=exam-work-]").click()
        expect(instructor.locator(".exam-commands li")).to_have_count(2)
        assert self.site.postgresql.rows("select share from courses_sitting") == [(1,)]


class Embed:
    """A visitor without cookies, who tries an embedded moment on the first server."""

    def __init__(self, site: SharedSite, author: Page, visitor: Page) -> None:
        open_after_power_cut(author, site)
        visitor.goto(f"{read_moment_link(author)}embed/")
        author.close()
        self.site, self.stage = site, Stage(visitor).wait_until_live()
        # The scripts wait until the visit belongs to the first server. Only then does its socket open.
        held: list[Route] = []
        visitor.route("**/*.js", lambda route: held.append(route))
        with visitor.expect_response("**/embed/live/") as live:
            visitor.get_by_role("link", name="Try it").click()
        with override_settings(SECRET_KEY=site.environment["K8SARCH_SECRET_KEY"]):
            self.shard = resolve_shard({"path": EMBED_URL.search(live.value.text())[0]}).shard
        site.place(self.shard, site.servers[0])
        visitor.route("**/*.js", lambda route: route.continue_())
        for route in held:
            route.continue_()
        visitor.locator("[data-stage]:not(.loading, [data-still])").wait_for()
        self.stage.send(do="inject", fault="power_off", machine="worker-3")
        self.stage.expect_off("worker-3")
        assert site.owner_of(self.shard) is site.servers[0]

    def resume(self) -> None:
        self.stage.send(do="inject", fault="power_off", machine="worker-1")
        for machine in ("worker-1", "worker-2", "worker-3"):
            self.stage.expect_off(machine)
        assert self.site.owner_of(self.shard) is self.site.servers[1]
        assert self.stage.page.context.cookies() == []


def stop_the_first_server(site: SharedSite, stages: list[Stage]) -> None:
    """Return when all stages have reconnected. They may never show "Connection lost"."""
    for stage in stages:
        stage.root.evaluate(RECORD_RECONNECT)
    site.servers[0].stop()
    for stage in stages:
        stage.page.wait_for_function("() => window.isBack", polling=100, timeout=BACKGROUND_TIMEOUT_MS)


@pytest.mark.needs("PostgreSQL", "Redis", "Caddy")
def test_class_exam_and_embed_continue_on_the_second_server(two_servers: SharedSite, new_page):
    two_servers.postgresql.rows("update auth_user set is_staff = true")
    live_class = LiveClass(two_servers, new_page(), new_page())
    exam = Exam(two_servers, new_page())
    embed = Embed(two_servers, new_page(), new_page())
    operator = live_class.console.context.new_page()
    operator.goto(f"{two_servers.address}/operators/")

    stop_the_first_server(two_servers, [live_class.stage, exam.stage, embed.stage])

    expect(operator.get_by_role("rowheader")).to_contain_text([two_servers.servers[1].name])
    expect(operator.get_by_role("rowheader")).to_have_count(1)
    live_class.resume()
    embed.resume()
    exam.resume()
    exam.collect(operator)
    assert not two_servers.errors()


@pytest.fixture
def operator(site: Server, classroom) -> Iterator[Page]:
    """The page of an instructor who is an operator during the test."""
    run_sql(site, "UPDATE auth_user SET is_staff = 1")
    yield classroom.console
    run_sql(site, "UPDATE auth_user SET is_staff = 0")


def test_page_of_the_operators_says_when_it_is_out_of_date(site: Server, operator: Page, take_pictures):
    operator.goto(f"{site.address}/operators/")
    expect(operator.get_by_role("row").last).to_contain_text("Ready")
    assert axe_violations(operator) + find_narrow_problems(operator, PHONE) == []
    take_pictures(operator, "operators")

    operator.route("**/operators/state/", lambda route: route.abort())
    expect(operator.get_by_text("Connection lost.")).to_be_visible()
    operator.unroute("**/operators/state/")
    expect(operator.get_by_text("Connection lost.")).to_be_hidden()
