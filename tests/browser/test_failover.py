"""One of two servers is killed while pages are open: of a live class, an exam, and an embed.

In CI, tests/system/test_failover.py tests the takeover, and test_connection.py that pages reconnect.
"""

from collections.abc import Callable, Iterator
from types import SimpleNamespace

import pytest
from django.test import override_settings
from playwright.sync_api import Page, Route, expect

from courses.shards import EMBED_URL, resolve_shard
from tests.browser.people import join, post, sign_in
from tests.browser.sandboxes import open_after_power_cut, read_moment_link
from tests.browser.stage import LESSON, WITHOUT_POWER, Stage
from tests.support.servers import fill
from tests.support.shared_site import SharedSite
from tests.support.timeouts import BACKGROUND_TIMEOUT_MS

pytestmark = [pytest.mark.needs("PostgreSQL", "Redis", "Caddy"), pytest.mark.exhaustive]
SETS_EXAM = """
import django; django.setup()
from courses.models import AuthoredExercise, ClassExam, Classroom
from courses.term.assignments import assign
from tests.support.exams import EXERCISE
room = Classroom.objects.get()
exercise = AuthoredExercise.objects.create(author=room.lead)
exercise.versions.create(number=1, text=EXERCISE)
assignment = assign(classroom=room, by=room.lead, title="Midterm")
exam = ClassExam.objects.create(assignment=assignment, pool={exercise.slug: 1}, tasks=1)
print(exam.url, exam.results_url)
"""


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


def stop_and_await_reconnect(owner, stage: Stage) -> None:
    """Stop a server, and wait until the page has reconnected. The page may never show "Connection lost"."""
    # Only the first projection on a socket has `rights`.
    stage.root.evaluate("root => root.stage.on('projection', ({ rights }) => (window.isBack ||= rights))")
    owner.stop()
    stage.page.wait_for_function("() => window.isBack", polling=100, timeout=BACKGROUND_TIMEOUT_MS)


def test_pages_continue_without_a_reload_after_failover(
    two_servers: SharedSite, new_page: Callable[..., Page], take_pictures: Callable[..., None]
):
    owner, survivor = two_servers.servers
    two_servers.postgresql.rows("update auth_user set is_staff = true")
    two_servers.place("class/1", owner)
    site = as_server(two_servers)
    learner, instructor = new_page(), new_page()
    join(learner, site, "Iris")
    sign_in(instructor, site)
    console = f"{instructor.url}live/"
    post(instructor, f"{console}begin/", lesson="6.1", is_alone="on")
    instructor.goto(console)
    learner.wait_for_url(f"**{LESSON}*")
    learner.goto(site.address)
    stage = Stage(learner).wait_until_live()
    stage.send(do="inject", fault="power_off", machine="worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    operator = instructor.context.new_page()
    operator.goto(f"{site.address}/operators/")
    expect(instructor.locator("#wall")).to_contain_text("Iris")
    lesson = learner.context.new_page()
    lesson.goto(site.address + LESSON)
    pages = {"lesson": lesson, "console": instructor}
    for page in pages.values():
        expect(page.locator(".served-by")).to_have_text(f"Served by {owner.name}")
    instructor.evaluate("window.isFirstLoad = true")

    stop_and_await_reconnect(owner, stage)

    expect(operator.get_by_role("rowheader")).to_contain_text([survivor.name])
    expect(operator.get_by_role("rowheader")).to_have_count(1)
    take_pictures(operator, "operators-after-a-kill")
    expect(instructor.locator("[data-connection-state]")).to_be_empty()
    stage.send(do="inject", fault="power_off", machine="worker-3")
    for machine in ("worker-2", "worker-3"):
        expect(stage.thing(f"machines/{machine}")).to_have_accessible_name(WITHOUT_POWER)
    assert instructor.evaluate("window.isFirstLoad")
    for name, page in pages.items():
        expect(page.locator(".served-by")).to_have_text(f"Served by {survivor.name}")
        page.locator(".served-by").scroll_into_view_if_needed()
        take_pictures(page, f"served-by-{name}", phone_at=".served-by")


def test_exam_continues_on_the_second_server(two_servers: SharedSite, new_page, take_pictures):
    owner, rows = two_servers.servers[0], two_servers.postgresql.rows
    site, learner, instructor = as_server(two_servers), new_page(), new_page()
    entrance, results = two_servers.python("-c", SETS_EXAM).split()
    two_servers.place("class/1", owner)
    join(learner, site, "Iris")
    learner.goto(site.address + entrance)
    learner.get_by_role("button", name="Start the exam").click(timeout=BACKGROUND_TIMEOUT_MS)
    learner.locator(".lesson-title").click()
    name, stage = learner.locator(".exercise-goal code").inner_text(), Stage(learner).wait_until_live()
    expect(stage.type(f"kubectl create ns {name}")).to_contain_text("created")
    sitting = rows("select id, ends_at - time_added from courses_sitting")
    assert two_servers.owner_of("class/1") is owner

    stop_and_await_reconnect(owner, stage)

    expect(stage.type(f"kubectl get ns {name}")).to_contain_text("Active")
    assert rows("select id, ends_at - time_added from courses_sitting") == sitting
    sign_in(instructor, site)
    instructor.goto(site.address + results)
    instructor.get_by_label("Stop everybody").check()
    instructor.get_by_role("button", name="Collect all work now").click()
    expect(instructor.get_by_text("All work is checked.")).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
    expect(learner.get_by_text("Your work is handed in.")).to_be_visible(timeout=BACKGROUND_TIMEOUT_MS)
    instructor.locator("[id^=exam-work-]").click()
    expect(instructor.locator(".exam-commands li")).to_have_count(2)
    assert rows("select share from courses_sitting") == [(1,)] and not two_servers.errors()

    instructor.goto(site.address + results)
    instructor.locator("#id_minutes").fill("30")
    instructor.get_by_role("button", name="Reopen").click()
    expect(instructor.get_by_text("Writing until")).to_be_visible()
    instructor.locator("[id^=exam-work-]").click()
    instructor.get_by_text("Verdict before it was reopened").click()
    expect(instructor.get_by_text("It exists.")).to_be_visible()
    take_pictures(instructor, "class-exam-reopened")


def test_live_embed_reaches_its_server_and_survives_it(two_servers: SharedSite, new_page):
    (owner, survivor), author, visitor = two_servers.servers, new_page(), new_page()
    open_after_power_cut(author, two_servers)
    visitor.goto(f"{read_moment_link(author)}embed/")
    author.goto("about:blank")
    # The scripts wait until the visit belongs to the other server. Only then does its socket open.
    Stage(visitor).wait_until_live()
    held: list[Route] = []
    visitor.route("**/*.js", lambda route: held.append(route))
    with visitor.expect_response("**/embed/live/") as live:
        visitor.get_by_role("link", name="Try it").click()
    with override_settings(SECRET_KEY=two_servers.environment["K8SARCH_SECRET_KEY"]):
        shard = resolve_shard({"path": EMBED_URL.search(live.value.text())[0]}).shard
    two_servers.place(shard, owner)
    visitor.route("**/*.js", lambda route: route.continue_())
    for route in held:
        route.continue_()
    visitor.locator("[data-stage]:not(.loading, [data-still])").wait_for()
    stage = Stage(visitor)
    stage.send(do="inject", fault="power_off", machine="worker-3")
    expect(stage.thing("machines/worker-3")).to_have_accessible_name(WITHOUT_POWER)
    assert two_servers.owner_of(shard) is owner

    stop_and_await_reconnect(owner, stage)

    stage.send(do="inject", fault="power_off", machine="worker-1")
    for machine in ("worker-1", "worker-2", "worker-3"):
        expect(stage.thing(f"machines/{machine}")).to_have_accessible_name(WITHOUT_POWER)
    assert two_servers.owner_of(shard) is survivor
    assert visitor.context.cookies() == [] and not two_servers.errors()
