"""Every control of every kind of page has a visible effect, and stays inside the window with what it opens.

controls.py finds the controls, and the pages come from the URL configuration, so new ones are covered without a
change here. Add a `View` for a state that no press leads to while the cluster stands still.
"""

import re
from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import count, product

import pytest
from playwright.sync_api import Page

from tests.browser.conftest import DESKTOP, PHONE
from tests.browser.controls import Crawler, View
from tests.browser.database import run_sql
from tests.browser.lessons import Lesson
from tests.browser.people import Classroom, post, sign_in
from tests.browser.sandboxes import open_new
from tests.browser.site_pages import PATTERNS, PLAIN_PATTERNS, is_page
from tests.browser.stage import LESSON, Stage
from tests.support.sampling import sample
from tests.support.servers import Server

VIEWPORTS = {"desktop": DESKTOP, "phone": PHONE}
NICKNAME_NUMBERS = count(1)
INCIDENT = "/lessons/on-call/the-names-are-gone/"
CLASS = "teach/classes/<int:class_id>/"
MINUTE = 60_000_000  # microseconds
CUT = {"do": "inject", "fault": "power_off", "machine": "worker-2"}
# The same in every stage, and each press needs a new cluster. They are pressed in the sandbox on a desktop.
COMMANDS = "[role=menuitem], .dock .sheet button, .depth-body, .depth-head .aside"
LESSON_CHANGES = "[action$='/begin/'] *, [action$='/end/'] *"  # they replace the page; see test_lecture.py


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A server of their own, because these tests press Delete too. The instructor is an operator."""
    server = Server(tmp_path_factory.mktemp("controls")).start()
    run_sql(server, "UPDATE auth_user SET is_staff = 1")
    yield server
    server.stop()


@pytest.fixture(params=sample(VIEWPORTS, every=2))
def crawler(request: pytest.FixtureRequest, new_page: Callable[..., Page]) -> Crawler:
    return Crawler(new_page(viewport=VIEWPORTS[request.param]))


def send(page: Page, *requests: dict) -> int:
    """Send requests to the cluster, and return its instant in microseconds."""
    return page.evaluate("requests => controls.send(requests)", requests)["at"]


def move(page: Page, at: int, **request: str) -> None:
    """Run to an instant (microseconds), unless `request` names another way to get there."""
    send(page, {**(request or {"do": "run_until", "what": "instant"}), "at": at})
    Stage(page).until("at => Number(document.querySelector('[data-clock]').dataset.at) === at", at)


def visit(page: Page, address: str) -> None:
    if page.url != address:
        page.goto(address)
    page.locator("[data-stage]:not(.loading)").wait_for(state="attached")  # on a phone, text can hide it


def restart(page: Page, address: str) -> None:
    """Give the page a new cluster, paused at a full minute: at the same one, however late the pause came."""
    visit(page, address)
    move(page, (send(page, {"do": "start_over"}, {"do": "pause"}) // MINUTE + 1) * MINUTE)


def pause(page: Page, address: str) -> None:
    visit(page, address)
    send(page, {"do": "pause"})


@cache
def turning_points(page: Page, address: str) -> list[dict]:
    """What follows when a worker dies in the cluster of that page."""
    restart(page, address)
    move(page, send(page, CUT) + 7 * MINUTE)
    return page.evaluate("controls.send([])")["points"]


def cut_the_power(page: Page, address: str, event: str = "request_failed") -> None:
    """Stop at a turning point after the death of a worker."""
    at = next(point["at"] for point in turning_points(page, address) if point["event"] == event)
    restart(page, address)
    send(page, CUT)
    move(page, at)


def fork(page: Page, address: str) -> None:
    """Compare branch A, in which a worker dies, with branch B, in which it dies earlier."""
    restart(page, address)
    at = send(page, CUT) + MINUTE // 6
    move(page, at)
    move(page, at - MINUTE // 2, do="go")
    send(page, CUT)
    move(page, at)
    send(page, {"do": "compare", "with": "A"})
    page.locator("[data-act='side-by-side']").first.wait_for(state="attached")


def explore_pages(
    crawler: Crawler, site: Server, paths: list[str], set_up=lambda: None, every: int = 1
) -> None:
    """Explore a sample of those paths that are pages for this person."""
    pages = [path for path in paths if is_page(crawler.page, f"{site.address}/{path}")]
    for path in sample(pages, every=every):
        crawler.explore(View(f"/{path}", f"{site.address}/{path}", set_up))


def assert_sound(crawler: Crawler, *pressed: str) -> None:
    """`pressed` names some controls that must have been reached, so that the test cannot pass by finding none."""
    assert not crawler.problems, "\n".join(crawler.report())
    missed = [name for name in pressed if not any(name in kind for kind in crawler.pressed)]
    assert not missed, "\n".join(["Only these were pressed:", *sorted(crawler.pressed)])


def test_crawler_finds_a_dead_control_and_a_menu_outside_the_window(page: Page, static_address):
    body = """
        <p id="said"></p>
        <button onclick="said.append('Hello')">Greet</button>
        <details style="position: relative">
          <summary>Menu</summary>
          <div style="position: absolute; left: -40px; width: 200px; text-align: end"><button>Dead</button></div>
        </details>
        <a href="/nowhere">Lost</a>"""
    page.route("**/planted", lambda route: route.fulfill(body=body, content_type="text/html"))
    crawler = Crawler(page, timeout=2)
    crawler.explore(View("planted", f"{static_address}/planted"))

    assert [re.sub(r" \(.*\)|http\S+", "", problem) for problem in crawler.problems] == [
        "details div is cut off by the window",
        "'Dead' has no visible effect",
        "'Lost' leads to  with status 404",
    ]


def explore_home_page(crawler: Crawler, site: Server) -> None:
    page, home = crawler.page, f"{site.address}/"
    crawler.explore(View("home", home, partial(restart, page, home), skip=COMMANDS))
    skip = f"{COMMANDS}, [data-scrub]"  # the middle of the timeline is still the future
    crawler.explore(View("home at a turning point", home, partial(cut_the_power, page, home), skip=skip))
    at_the_end = partial(cut_the_power, page, home, "shop_complete")
    crawler.explore(View("home with the answer", home, at_the_end, within=".home-text"))

    assert_sound(crawler, "scene etcd", "/join/", "/sign-in/")


def explore_sandbox(crawler: Crawler, site: Server) -> None:
    page = crawler.page
    open_new(page, site)
    address = page.url
    skip = COMMANDS if page.viewport_size == PHONE else ""
    # The tabs come first, while the way to their menu is short.
    crawler.explore(View("tabs", address, partial(restart, page, address), ".tabs, [data-act=terminal]"))
    crawler.explore(View("sandbox", address, partial(restart, page, address), skip=skip))

    assert_sound(
        crawler, "tab revisions", "scene etcd", "dialog.moment", *([] if skip else ["inject power_off"])
    )


def explore_history_and_moment(crawler: Crawler, site: Server) -> None:
    page = crawler.page
    open_new(page, site)
    address = page.url
    after_a_fault = partial(cut_the_power, page, address, "node_unknown")
    new = "[data-part=because], [data-part=timers], [data-belief], .heal, [data-act^='power:on']"
    crawler.explore(View("sandbox after a fault", address, after_a_fault, within=new))
    new = "[data-compare-head], [data-branch] .host, [data-act*='branch'], [data-act^=compare]"
    crawler.explore(View("comparison", address, partial(fork, page, address), within=new))

    after_a_fault()
    send(page, {"do": "moment", "of": "machines/worker-2"})
    moment = page.locator("[data-field='link']").input_value()
    crawler.pressed.clear()  # a moment has no cluster behind the same controls
    for name in ("", "embed/"):
        crawler.explore(View(f"moment/{name}", moment + name))
    explore_pages(crawler, site, ["sandboxes/"])

    assert_sound(crawler, "/continue/", "/delete/", "tab because")


def explore_lesson(crawler: Crawler, site: Server) -> None:
    page, address = crawler.page, site.address + LESSON
    crawler.explore(View("predict", address, partial(restart, page, address), skip=COMMANDS))
    crawler.explore(
        View("act", address, partial(cut_the_power, page, address, "node_unknown"), skip=COMMANDS)
    )

    restart(page, address)
    move(page, send(page, CUT) + 7 * MINUTE)
    move(page, send(page, {**CUT, "do": "heal"}) + MINUTE)
    lesson = Lesson(page, site, LESSON)
    lesson.go_to("cards")
    text = {"set_up": partial(pause, page, address), "within": ".frame-text"}
    crawler.explore(View("explain", f"{address}#cards", **text, skip="[type=submit], [data-main-button]"))
    Lesson(page, site, LESSON).finish()
    crawler.explore(View("end", f"{address}#end", **text))
    explore_pages(crawler, site, ["review/"])

    assert_sound(crawler, "/predict/", "gloss", "scene etcd", "card")


def explore_incident(crawler: Crawler, site: Server) -> None:
    address = site.address + INCIDENT
    terminal = ".frame-text, .views, .side"
    crawler.explore(View("incident", address, partial(restart, crawler.page, address), within=terminal))

    assert_sound(crawler, "tab events")


EXPLORATIONS = (
    explore_home_page,
    explore_sandbox,
    explore_history_and_moment,
    explore_lesson,
    explore_incident,
)
CASES = list(product(VIEWPORTS, EXPLORATIONS))


@pytest.mark.parametrize(("viewport", "explore"), sample(CASES, every=len(CASES)))
def test_pages_with_a_cluster(
    viewport: str, explore: Callable[[Crawler, Server], None], site: Server, new_page
):
    explore(Crawler(new_page(viewport=VIEWPORTS[viewport])), site)


def test_pages_of_a_visitor(crawler: Crawler, site: Server):
    paths = [*filter(None, PLAIN_PATTERNS), "search/?q=etcd", "skip/etcd/", "handouts/etcd/"]

    explore_pages(crawler, site, paths, every=5)

    assert_sound(crawler, "/lessons/")


def open_class(site: Server, teacher: Page, learner: Page) -> Classroom:
    """Return a new class with one learner, who has opened a lesson and raised a hand."""
    classroom = Classroom(site, lambda: teacher, "Controls", lesson="6.1")
    classroom.open_console()
    stay_in_class(classroom, learner)
    Lesson(learner, site, LESSON).wait_until_live()
    learner.locator(".raise-hand summary").click()
    learner.keyboard.press("Enter")
    teacher.locator("#wall [data-learner]").wait_for()
    return classroom


def stay_in_class(classroom: Classroom, learner: Page) -> None:
    address = classroom.site.address
    if "raise-hand" not in learner.request.get(f"{address}/lessons/").text():
        post(learner, f"{address}/join/", code=classroom.code, nickname=f"Amara {next(NICKNAME_NUMBERS)}")


def stay_signed_in(classroom: Classroom) -> None:
    if not is_page(classroom.console, classroom.address):
        sign_in(classroom.console, classroom.site)


def test_console(crawler: Crawler, site: Server, new_page):
    classroom = open_class(site, crawler.page, new_page())
    learner = crawler.page.locator("#wall [data-learner]").get_attribute("data-learner")
    # The demo starts learners who never stand still; test_term.py presses its button.
    options = {
        "set_up": partial(stay_signed_in, classroom),
        "skip": f"[action$='/demo/'] *, {LESSON_CHANGES}",
    }

    crawler.explore(
        View("a learner in the console", f"{classroom.address}live/?learner={learner}", **options)
    )
    crawler.explore(View("console", f"{classroom.address}live/", **options))

    assert_sound(crawler, "before", "Break all")


def test_pages_of_an_instructor(crawler: Crawler, site: Server, new_page):
    classroom = open_class(site, crawler.page, new_page())
    path = classroom.address.removeprefix(f"{site.address}/")
    people = crawler.page.request.get(f"{classroom.address}people/").text()
    of_the_class = [pattern.replace(CLASS, path) for pattern in PATTERNS if pattern.startswith(CLASS)]
    paths = [
        *(page for page in of_the_class if "<" not in page and not page.endswith("/live/")),
        f"{path}plans/two-hours/",
        *re.findall(rf"{path}members/\d+/(?=\")", people),
        f"{LESSON[1:]}notes/",
        *(page for page in PLAIN_PATTERNS if page.startswith(("teach/", "password/", "operators/", "me/"))),
    ]

    explore_pages(crawler, site, paths, partial(stay_signed_in, classroom), every=7)

    assert_sound(crawler, "/sign-out/")


def test_pages_of_a_learner_in_a_class(crawler: Crawler, site: Server, new_page):
    classroom = open_class(site, new_page(), crawler.page)
    address = site.address + LESSON

    crawler.explore(
        View("class bar", address, partial(pause, crawler.page, address), within=".head, .under-head")
    )
    explore_pages(crawler, site, ["join/", "me/"], partial(stay_in_class, classroom, crawler.page))

    assert_sound(crawler, "raise-hand", "/join/leave/")
