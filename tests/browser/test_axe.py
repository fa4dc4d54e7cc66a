"""No page has axe violations of any impact in either theme, or is wider than a phone.

The pages are taken from the URL configuration, so a new page is checked automatically. A URL with parameters
needs a value in `find_names`, or an entry in `ELSEWHERE` or `UNCHECKED`; otherwise the test fails.
"""

import re
from http import HTTPStatus

from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import DESKTOP, PHONE
from tests.browser.layout import NARROWEST, find_narrow_problems, find_overflow, find_rtl_problems, resize
from tests.browser.people import Classroom
from tests.browser.sandboxes import open_tape
from tests.browser.site_pages import PATTERNS, PLAIN_PATTERNS, is_page
from tests.browser.stage import LESSON, Stage
from tests.support.sampling import sample
from tests.support.servers import Server

CLASS = "teach/classes/<int:class_id>/"
EXAM = f"{CLASS}exams/<int:assignment_id>/"
SANDBOX = "sandboxes/<uuid:sandbox_id>/"
REPORT = f"{SANDBOX}report/<int:branch_id>-<int:commands>-<int:at>/"
# Pages that need a longer set-up, by the file whose journeys check them.
ELSEWHERE = {
    "test_accessibility.py": (SANDBOX,),
    "test_authoring.py": tuple(
        f"teach/exercises/<slug:authored>/{end}" for end in ("", "sandbox/", "task/", "text/", "file/")
    ),
    "test_exams.py": (
        f"{CLASS}exams/new/",
        *(f"{EXAM}{end}" for end in ("", "edit/", "sittings/", "act/", "members/<int:member_id>/")),
        *(f"{EXAM}tapes/<int:submission_id>/{end}" for end in ("", "file/")),
        "exams/<int:assignment_id>/",
        "practice/exams/<int:exam_id>/questions/<int:number>/",
    ),
    "test_first_visit.py": ("components/<slug:component>/",),
    "test_lecture.py": (f"{CLASS}sessions/<int:session_id>/", "class/lectures/<int:lecture_id>/"),
    "test_lesson.py": ("lessons/<slug:module>/<slug:slug>/",),
    "test_lesson_forms.py": ("designs/<str:token>/", "sliders/<slug:name>/"),
    "test_lessons_as_written.py": ("lessons/<slug:module>/<slug:slug>/post-mortem/",),
    "test_practice.py": ("practice/tasks/<slug:exercise>/", "practice/exams/<int:exam_id>/"),
    "test_report.py": (f"{SANDBOX}report/", REPORT, f"{REPORT}file/", f"{REPORT}watch/"),
    "test_school_systems.py": (
        "accounts/oidc/<slug:provider_id>/login/",
        "accounts/oidc/<slug:provider_id>/login/callback/",
        "operators/lms/<int:platform_id>/",
        "lti/register/<str:token>/",
    ),
    "test_term.py": (f"{CLASS}gradebook/", "invitations/<str:link_token>/"),
}
# Pages with the same layout as their neighbours, whose set-up would cost more than the check is worth.
UNCHECKED = ("password/new/<uidb64>/<token>/",)
# The ends of URLs that are files, parts of a page, or redirects.
NO_PAGES = (
    *("tape/", "recording/", "frames/", "picture/", "graph/", ".csv", ".xlsx"),
    *("strip/", "incident/", "tour/", "design/test/", "<slug:quiz>/", "<uuid:play_id>/", "<moved:address>"),
    *("steps/", "answers/"),
    *("delete/", "start-over/", "joining/", "predict/", "explain/", "hint/", "continue/", "play/"),
)
MAIN_PAGES = ("", "lessons/", LESSON[1:])


def visit(page: Page, address: str) -> None:
    """Open the URL, and wait for its cluster if it has one."""
    page.goto(address)
    if page.locator("[data-stage]").count():
        Stage(page).wait_until_live()


def test_main_pages_are_accessible_also_from_right_to_left(site: Server, page: Page):
    problems = []
    for path in MAIN_PAGES:
        visit(page, f"{site.address}/{path}")
        problems += axe_violations(page, in_both_themes=True)
        problems += find_narrow_problems(page, NARROWEST) + find_rtl_problems(page)

    assert not problems, "\n".join(problems)


def test_other_pages_of_a_visitor_are_accessible(site: Server, page: Page):
    paths = [
        path for path in PLAIN_PATTERNS if path not in MAIN_PAGES and is_page(page, f"{site.address}/{path}")
    ]
    problems = []
    for path in sample(["no-such-page/", *paths], every=5):
        visit(page, f"{site.address}/{path}")
        problems += axe_violations(page) + find_narrow_problems(page, NARROWEST)

    assert "join/" in paths
    assert not problems, "\n".join(problems)


def find_names(classroom: Classroom, learner: Stage) -> dict[str, str]:
    """Return a value for each parameter of a URL that the class and the learner's sandbox provide."""

    def find(path: str, pattern: str) -> str:
        return re.search(pattern, classroom.console.request.get(classroom.address + path).text())[1]

    link = learner.page.locator("[data-field='link']")
    expect(link).to_have_value(re.compile("/moments/"))
    week = find("term/", r"weeks/(\d+)/questions/")
    return {
        "<int:class_id>": classroom.address.split("/")[-2],
        "<int:member_id>": find("people/", r"members/(\d+)/"),
        "<int:assignment_id>": find("term/", r"assignments/(\d+)/"),
        "<int:week_id>": week,
        "<int:question_id>": find(f"term/weeks/{week}/questions/", r"questions/(\d+)/"),
        "<slug:learner_id>": find("live/", r'data-learner="([^"]+)'),
        "<uuid:sandbox_id>": learner.page.url.split("/")[-2],
        "moments/<str:token>": re.search(r"moments/[^/]+", link.input_value())[0],
        "<slug:module>/<slug:slug>": LESSON.strip("/").removeprefix("lessons/"),
        "<slug:authored>": "own-0",
        "<slug:module>": "etcd",
        "<slug:exercise>": "node-not-ready",
        "<slug:key>": "tour",
        "<slug:kind>": "hint",
        "<slug:plan>": "two-hours",
        "<slug:path_slug>": "architecture",
        "<str:subject>": "6.1",
    }


def build_address(site: Server, pattern: str, names: dict[str, str]) -> str:
    address = f"{site.address}/{pattern}"
    for name, value in names.items():
        address = address.replace(name, value)
    return re.sub(r"<int:\w+>", "1", address)


def list_patterns_to_check(site: Server, visitor: Page) -> list[str]:
    """Return the patterns that no other test checks."""
    left_out = {*UNCHECKED, *(pattern for patterns in ELSEWHERE.values() for pattern in patterns)}
    left_out |= {pattern for pattern in PLAIN_PATTERNS if is_page(visitor, f"{site.address}/{pattern}")}
    return [pattern for pattern in PATTERNS if pattern not in left_out and not pattern.endswith(NO_PAGES)]


def find_problems(page: Page, address: str) -> list[str]:
    visit(page, address)
    problems = axe_violations(page)
    resize(page, **PHONE)
    problems += find_overflow(page)
    page.goto("about:blank")  # a running cluster would go on drawing
    page.set_viewport_size(DESKTOP)
    return problems


def test_pages_of_a_class_and_a_moment_are_accessible(site: Server, classroom: Classroom, new_page):
    classroom.plan_term()
    learner = classroom.open_lesson().page
    stage = open_tape(learner, site, {}, until=40)
    learner.locator(".toolbar [data-act='moment']").click()
    names = find_names(classroom, stage)
    problems = axe_violations(learner, "dialog[open]")

    visits = []
    for pattern in list_patterns_to_check(site, new_page()):
        address = build_address(site, pattern, names)
        is_for_teachers = pattern.startswith(("teach/", "password/")) or re.search("notes/$|handout", pattern)
        page = classroom.console if is_for_teachers else learner
        if is_page(page, address):
            visits.append((page, address))
        elif "<" in pattern and page.request.get(address).status != HTTPStatus.METHOD_NOT_ALLOWED:
            problems.append(f"No test checks {pattern}.")
    for page, address in sample(visits, every=5):
        problems += find_problems(page, address)

    assert not problems, "\n".join(problems)
