"""No page has axe violations of any impact in either theme, or is wider than a phone.

The pages are taken from the URL configuration, so a new page is checked automatically. A URL with parameters
needs a value in `find_names`, or an entry in `ELSEWHERE` or `UNCHECKED`; otherwise the test fails. Without
`--exhaustive`, the main pages and every eighth other page of a visitor are checked.
"""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.axe import ALL_RULES, axe_violations, run_axe
from tests.browser.conftest import DESKTOP, PHONE
from tests.browser.layout import NARROWEST, find_narrow_problems, find_overflow, find_rtl_problems, resize
from tests.browser.people import Classroom
from tests.browser.sandboxes import open_new
from tests.browser.site_pages import PATTERNS_WITH_PARAMETERS, PLAIN_PATTERNS, is_page
from tests.browser.stage import LESSON, Stage
from tests.support import sampling
from tests.support.servers import Server

pytestmark = pytest.mark.browser
# Pages that need a longer set-up, and the file that checks each.
ELSEWHERE = {
    "sandboxes/<uuid:sandbox_id>/": "test_accessibility",
    **{
        f"sandboxes/<uuid:sandbox_id>/report/{page}": "test_report"
        for page in (
            "",
            *(f"<int:branch_id>-<int:commands>-<int:at>/{end}" for end in ("", "file/", "watch/")),
        )
    },
    "lessons/<slug:module>/<slug:slug>/": "test_headline",
    "practice/tasks/<slug:exercise>/": "test_exercise",
    "teach/classes/<int:class_id>/gradebook/": "test_gradebook",
    "teach/classes/<int:class_id>/sessions/<int:session_id>/": "test_lecture",
    "class/lectures/<int:lecture_id>/": "test_lecture",
    "teach/classes/<int:class_id>/exams/new/": "test_class_exam",
    "components/<slug:component>/": "test_course",
    "accounts/oidc/<slug:provider_id>/login/": "test_other_sites",
    "accounts/oidc/<slug:provider_id>/login/callback/": "test_other_sites",
    "operators/lms/<int:platform_id>/": "test_other_sites",
    "lti/register/<str:token>/": "test_other_sites",
    **{
        f"teach/exercises/<slug:authored>/{page}": "test_authoring"
        for page in ("", "sandbox/", "task/", "text/")
    },
    "teach/exercises/<slug:authored>/file/": "test_authoring",  # a download
    "designs/<str:token>/": "test_experiments",
    "sliders/<slug:name>/": "test_experiments",
    "exams/<int:assignment_id>/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/edit/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/sittings/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/act/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/members/<int:member_id>/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/tapes/<int:submission_id>/": "test_class_exam",
    "teach/classes/<int:class_id>/exams/<int:assignment_id>/tapes/<int:submission_id>/file/": "test_class_exam",
    "practice/exams/<int:exam_id>/": "test_exercise",
    "practice/exams/<int:exam_id>/questions/<int:number>/": "test_class_exam",
    "invitations/<str:link_token>/": "test_people",
    "lessons/<slug:module>/<slug:slug>/post-mortem/": "test_lessons_as_written",
    "teach/classes/<int:class_id>/help/<int:help_id>/": "test_help",
    "teach/classes/<int:class_id>/faults/<int:fault_id>/": "test_class_fault",
}
# Pages with the same layout as their neighbours, whose set-up would cost more than the check is worth.
UNCHECKED = (
    "password/new/<uidb64>/<token>/",
    "certificates/<str:token>/",
)
# The ends of URLs that are files, parts of a page, or redirects.
NO_PAGES = (
    *("tape/", "recording/", "frames/", "picture/", "graph/", ".csv", ".xlsx"),
    *("strip/", "incident/", "tour/", "design/test/", "<slug:quiz>/", "<uuid:play_id>/", "<moved:address>"),
    *("steps/", "answers/"),
    *("delete/", "start-over/", "joining/", "predict/", "explain/", "hint/", "continue/", "play/"),
)


MAIN_PAGES = ("", "lessons/", LESSON[1:])


def is_in_sample(index: int) -> bool:
    return sampling.is_exhaustive or index % 8 == 0


def visit(page: Page, address: str) -> None:
    """Open the URL, and wait for its cluster if it has one."""
    page.goto(address)
    if page.locator("[data-stage]").count():
        Stage(page).wait_until_live()


def test_pages_of_a_visitor_are_accessible(site: Server, page: Page):
    paths = [path for path in PLAIN_PATTERNS if is_page(page, f"{site.address}/{path}")]
    problems = []
    for index, path in enumerate(("no-such-page/", *paths, LESSON[1:])):
        is_main_page = path in MAIN_PAGES
        if not (is_main_page or is_in_sample(index)):
            continue
        visit(page, f"{site.address}/{path}")
        problems += axe_violations(page, also_dark=is_main_page) + find_narrow_problems(page, NARROWEST)
        if is_main_page:
            problems += find_rtl_problems(page)

    assert {"", "lessons/", "join/"} <= set(paths)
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


@pytest.mark.exhaustive
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_pages_of_a_class_and_a_moment_are_accessible(
    scheme: str, site: Server, classroom: Classroom, new_page
):
    classroom.plan_term()
    learner, instructor, visitor = classroom.open_lesson().page, classroom.console, new_page()
    stage = open_new(learner, site)
    learner.locator(".toolbar [data-act='moment']").click()
    names = find_names(classroom, stage)
    problems, unchecked = axe_violations(learner, "dialog[open]"), []

    for pattern in (*PLAIN_PATTERNS, *PATTERNS_WITH_PARAMETERS):
        if pattern in ELSEWHERE or pattern in UNCHECKED or pattern.endswith(NO_PAGES):
            continue
        address = f"{site.address}/{pattern}"
        for name, value in names.items():
            address = address.replace(name, value)
        address = re.sub(r"<int:\w+>", "1", address)
        if pattern in PLAIN_PATTERNS and is_page(visitor, address):
            continue
        is_for_teachers = pattern.startswith(("teach/", "password/")) or re.search("notes/$|handout", pattern)
        page = instructor if is_for_teachers else learner
        if is_page(page, address):
            page.emulate_media(color_scheme=scheme)
            visit(page, address)
            problems += run_axe(page, ALL_RULES)
            resize(page, **PHONE)
            problems += find_overflow(page)
            page.goto("about:blank")  # a running cluster would go on drawing
            page.set_viewport_size(DESKTOP)
        elif (
            pattern in PATTERNS_WITH_PARAMETERS and page.request.get(address).status != 405
        ):  # 405: it accepts only POST
            unchecked.append(pattern)

    assert (problems, unchecked) == ([], [])
