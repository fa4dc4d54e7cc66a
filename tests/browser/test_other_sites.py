"""A browser signs in through the real oidc-provider, and registers the site at an LMS.

The site is on localhost and the others are on 127.0.0.1, because two ports of one host would be the same site for
cookies.
"""

import sqlite3
from contextlib import closing

import pytest
from playwright.sync_api import expect

from k8sarch.cli.backup import DATABASE
from tests.browser.axe import axe_violations
from tests.browser.conftest import DESKTOP
from tests.support.identity_provider import IdentityProvider, variables_of
from tests.support.registrar import Registrar
from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.browser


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
        with closing(sqlite3.connect(data / DATABASE, timeout=TIMEOUT)) as database, database:
            database.execute("UPDATE auth_user SET is_staff = 1, is_superuser = 1")
        address = f"http://localhost:{server.port}"
        provider.configure(address, n1={"preferred_username": "nora", "groups": ["teachers"]})
        yield server
        server.stop()


@pytest.fixture
def school(server):
    return f"http://localhost:{server.port}"


@pytest.mark.exhaustive  # tests/courses/accounts/test_oidc.py has the rules
def test_instructor_signs_in_and_the_next_person_is_asked_again(server, school, chromium, take_pictures):
    with chromium.new_context(viewport=DESKTOP, reduced_motion="reduce") as context:
        context.set_default_timeout(1000 * TIMEOUT)
        context.route("https://**", lambda route: route.abort())  # the provider's page names a web font
        page = context.new_page()
        button = page.get_by_role("button", name="Sign in with Northfield University")

        page.goto(f"{school}/join/")
        page.get_by_label("Join code").fill(server.join_code())
        page.get_by_label("Nickname").fill("Birk")
        with page.expect_navigation():
            page.get_by_label("Nickname").press("Enter")
        response = page.goto(f"{school}/teach/classes/new/")
        assert "form-action 'self'" in response.headers["content-security-policy"]
        assert axe_violations(page) == []
        take_pictures(page, "oidc-sign-in")
        button.click()
        page.locator("[name=login]").fill("n1")
        page.locator("[name=password]").fill("any")
        page.get_by_role("button", name="Sign-in").click()
        page.get_by_role("button", name="Continue").click()
        page.wait_for_url("**/me/earlier-progress/*")
        assert axe_violations(page) == []
        take_pictures(page, "earlier-progress")
        page.get_by_role("button", name="No, it is not mine").click()
        expect(page).to_have_url(f"{school}/teach/classes/new/")
        expect(page.locator("main [name=name]")).to_be_visible()

        page.goto(f"{school}/me/")
        expect(page.get_by_role("region", name="Single sign-on")).to_contain_text("Connected")
        take_pictures(page, "oidc-mine", "#connections")
        page.get_by_role("contentinfo").get_by_role("button", name="Sign out").click()
        page.get_by_role("contentinfo").get_by_role("link", name="Sign in").click()
        button.click()
        expect(page.locator("[name=login]")).to_be_visible()
        page.get_by_role("link", name="Cancel").click()
        expect(page.get_by_role("alert")).to_contain_text("You cancelled the sign-in")
        page.wait_for_load_state()
        assert axe_violations(page) == []
        take_pictures(page, "oidc-failed")


@pytest.mark.exhaustive
def test_lms_registers_in_a_frame_without_cookies(server, school, chromium, take_pictures):
    with chromium.new_context(viewport=DESKTOP, reduced_motion="reduce") as context, Registrar() as registrar:
        context.set_default_timeout(1000 * TIMEOUT)
        page = context.new_page()

        def check(name):
            page.wait_for_load_state()
            assert axe_violations(page) == []
            take_pictures(page, name)

        page.goto(f"{school}/sign-in/")
        for name, value in zip(("username", "password"), server.login(), strict=True):
            page.locator(f"[name={name}]").fill(value)
        page.get_by_role("button", name="Sign in", exact=True).click()
        page.get_by_role("link", name="LMS", exact=True).click()
        page.get_by_label("Name of the LMS").fill("Northfield Campus")
        page.get_by_role("button", name="Create a registration link").click()
        link = page.get_by_text("/lti/register/").inner_text()
        take_pictures(page, "lms-link", "#connect")
        page.goto(registrar.url_for(link))
        check("lms-register")

        registrar.show(link)
        page.goto(registrar.address)
        frame = page.frame_locator("iframe")
        frame.get_by_role("button", name="Register").press("Enter")
        close = frame.get_by_role("button", name="Back to the LMS")
        expect(close).to_be_visible()
        close.press("Enter")
        expect(page).to_have_title("org.imsglobal.lti.close")
        take_pictures(page, "lms-registered")

        page.goto(f"{school}/operators/lms/")
        check("lms-overview")
        page.get_by_role("link", name="Northfield Campus").click()
        page.get_by_role("button", name="Deactivate").click()
        expect(page.get_by_role("region", name="Deployments")).to_contain_text("Inactive")
        check("lms-platform")
