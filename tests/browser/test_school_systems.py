"""People come from the systems of their school: a real oidc-provider, and the LTI platform of Open edX.

The site is on localhost and the others are on 127.0.0.1, because two ports of one host would be the same site for
cookies. `tests/courses/accounts/test_oidc.py` and `tests/courses/lti/` have the rules.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing

import pytest
from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.conftest import DESKTOP
from tests.browser.database import run_sql
from tests.browser.lessons import find_lesson
from tests.browser.people import post
from tests.browser.stage import LESSON, Stage
from tests.support.identity_provider import IdentityProvider, variables_of
from tests.support.registrar import Registrar
from tests.support.servers import ROOT, Server
from tests.support.timeouts import TIMEOUT

SIGN_IN = "Sign in with Northfield University"


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    """A site with a provider. Its demo instructor is an operator."""
    data = tmp_path_factory.mktemp("school")
    with closing(IdentityProvider()) as provider:
        variables = {
            **variables_of("school", provider.issuer),
            **dict.fromkeys(("K8SARCH_OIDC_TIMEOUT", "K8SARCH_LMS_TIMEOUT"), str(int(TIMEOUT))),
            "K8SARCH_OIDC": "school",
            "K8SARCH_LMS_NETWORKS": "127.0.0.1",
        }
        with pytest.MonkeyPatch.context() as patch:
            for name, value in variables.items():
                patch.setenv(name, value)
            server = Server(data).start()
        run_sql(server, "UPDATE auth_user SET is_staff = 1, is_superuser = 1")
        address = f"http://localhost:{server.port}"
        provider.configure(address, n1={"preferred_username": "nora", "groups": ["teachers"]})
        yield server
        server.stop()


@pytest.fixture
def school(server):
    return f"http://localhost:{server.port}"


def expect_accessible(page: Page) -> None:
    page.wait_for_load_state()
    assert axe_violations(page) == []


@pytest.fixture
def unwatched_page(chromium) -> Iterator[Page]:
    """A page without the checks of `new_page`, because the provider's page names a web font on another host."""
    with chromium.new_context(viewport=DESKTOP, reduced_motion="reduce") as context:
        context.set_default_timeout(1000 * TIMEOUT)
        context.route("https://**", lambda route: route.abort())
        yield context.new_page()


def test_instructor_signs_in_and_the_next_person_is_asked_again(
    server, school, unwatched_page, take_pictures
):
    page = unwatched_page
    post(page, f"{school}/join/", code=server.join_code(), nickname="Birk")

    sign_in_at_the_provider(page, f"{school}/teach/classes/new/")
    take_pictures(page, "earlier-progress")
    page.get_by_role("button", name="No, it is not mine").click()
    expect(page).to_have_url(f"{school}/teach/classes/new/")
    expect(page.locator("main [name=name]")).to_be_visible()
    page.goto(f"{school}/me/")
    expect(page.get_by_role("region", name="Single sign-on")).to_contain_text("Connected")

    page.get_by_role("contentinfo").get_by_role("button", name="Sign out").click()
    begin_and_cancel_another_sign_in(page)


def sign_in_at_the_provider(page: Page, restricted_url: str) -> None:
    response = page.goto(restricted_url)
    assert "form-action 'self'" in response.headers["content-security-policy"]
    expect_accessible(page)
    page.get_by_role("button", name=SIGN_IN).click()
    page.locator("[name=login]").fill("n1")
    page.locator("[name=password]").fill("any")
    page.get_by_role("button", name="Sign-in").click()
    page.get_by_role("button", name="Continue").click()
    page.wait_for_url("**/me/earlier-progress/*")
    expect_accessible(page)


def begin_and_cancel_another_sign_in(page: Page) -> None:
    page.get_by_role("contentinfo").get_by_role("link", name="Sign in").click()
    page.get_by_role("button", name=SIGN_IN).click()
    expect(page.locator("[name=login]")).to_be_visible()
    page.get_by_role("link", name="Cancel").click()
    expect(page.get_by_role("alert")).to_contain_text("You cancelled the sign-in")
    expect_accessible(page)


def test_lms_registers_in_a_frame_without_cookies(server, school, page, take_pictures):
    username, password = server.login()
    post(page, f"{school}/sign-in/", username=username, password=password)

    link = create_a_registration_link(page, school)
    take_pictures(page, "lms-link", "#connect")
    with Registrar() as registrar:
        register_in_a_frame(page, registrar, link)
    deactivate_the_deployment(page, school)


def create_a_registration_link(page: Page, school: str) -> str:
    page.goto(f"{school}/teach/")
    page.get_by_role("link", name="LMS", exact=True).click()
    page.get_by_label("Name of the LMS").fill("Northfield Campus")
    page.get_by_role("button", name="Create a registration link").click()
    return page.get_by_text("/lti/register/").inner_text()


def register_in_a_frame(page: Page, registrar: Registrar, link: str) -> None:
    page.goto(registrar.url_for(link))
    expect_accessible(page)
    registrar.show(link)
    page.goto(registrar.address)
    frame = page.frame_locator("iframe")
    frame.get_by_role("button", name="Register").press("Enter")
    close = frame.get_by_role("button", name="Back to the LMS")
    expect(close).to_be_visible()
    page.frames[1].wait_for_load_state()  # its script handles the button
    close.press("Enter")
    expect(page).to_have_title("org.imsglobal.lti.close")


def deactivate_the_deployment(page: Page, school: str) -> None:
    page.goto(f"{school}/operators/lms/")
    expect_accessible(page)
    page.get_by_role("link", name="Northfield Campus").click()
    page.get_by_role("button", name="Deactivate").click()
    expect(page.get_by_role("region", name="Deployments")).to_contain_text("Inactive")
    expect_accessible(page)


@pytest.fixture
def component(lms, server, school):
    """An LTI component in a course of Open edX, which the site knows."""
    added = lms.add_component(school)
    environment = {
        **os.environ,
        "DJANGO_SETTINGS_MODULE": "k8sarch.settings",
        "K8SARCH_DATA": str(server.data),
    }
    subprocess.run(
        [sys.executable, "-c", lms.registration_code(added)], cwd=ROOT, env=environment, check=True
    )
    return added


def test_instructor_picks_in_a_frame_and_a_learner_gets_a_new_window(lms, component, new_page, take_pictures):
    ines, amara = new_page(), new_page()
    lms.enrol("ines", "instructor", name="Ines Weber")
    lms.enrol("amara", name="Amara Okafor")
    lms.enrol("birk", name="Birk Lund")

    ines.goto(lms.page_url(lms.start_url(component, "ines"), in_frame=False))
    ines.get_by_role("link", name="Launch").click()
    expect(ines.locator("main")).to_contain_text("2 learners come from the LMS")
    picker = ines.context.new_page()
    picker.goto(lms.page_url(lms.start_url(component, "ines", picks=True), in_frame=True))
    pick_the_lesson(picker)
    amara.goto(lms.page_url(lms.start_url(component, "amara"), in_frame=True))
    open_the_lesson_in_a_new_window(amara)

    ines.reload()
    expect(ines.get_by_role("listitem").filter(has_text=find_lesson("6.1").title)).to_contain_text("0 sent")
    expect_accessible(ines)
    take_pictures(ines, "lms-tab")


def open_window(page: Page) -> Page:
    with page.context.expect_page() as opened:
        page.frame_locator("iframe").get_by_role("button", name="Open in a new window").click()
    return opened.value


def pick_the_lesson(page: Page) -> None:
    lesson, frame = find_lesson("6.1"), page.frame_locator("iframe")
    window = open_window(page)
    expect(window.get_by_label("Filter by title")).to_be_visible()
    expect_accessible(window)
    window.close()
    frame.get_by_label("Filter by title").fill("no such title")
    expect(frame.get_by_text("No title matches")).to_be_visible()
    frame.get_by_label("Filter by title").fill(lesson.title)
    frame.get_by_label(f"{lesson.number} {lesson.title}").check()
    frame.get_by_role("button", name="Add to the course").click()
    expect(frame.get_by_text("successfully saved in the LMS")).to_be_visible()


def open_the_lesson_in_a_new_window(page: Page) -> None:
    cookies = page.context.cookies
    expect(page.frame_locator("iframe").get_by_text("signed in as Amara Okafor")).to_be_visible()
    assert {cookie.get("partitionKey") for cookie in cookies()} == {"http://127.0.0.1"}
    window = open_window(page)
    window.wait_for_url(f"**{LESSON}*")
    Stage(window).wait_until_live()
    assert {cookie["name"]: cookie["sameSite"] for cookie in cookies()}["k8sarch_session"] == "Lax"
    window.goto(window.url.replace(LESSON, "/lti/enter/"))
    expect(window.locator("main")).to_contain_text("open the link there again")
    expect_accessible(window)
