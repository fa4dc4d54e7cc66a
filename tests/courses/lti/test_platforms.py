"""An operator connects an LMS, by link or by form, and rotates the keys."""

from ipaddress import ip_network

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from lti_tool.models import Key, LtiDeployment, LtiRegistration

from courses.accounts.sessions import BACKEND
from courses.classroom import classes
from courses.lti.services import ROSTER_SCOPE, Services
from courses.models import LmsCourse, OneTimeLink
from tests.support import lms as open_edx
from tests.support.registrar import TOOL, Registrar
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db
PAGE = "/operators/lms/"
FIELDS = {
    "name": "Campus",
    "issuer": "https://lms.example",
    "client_id": "c1",
    "deployment_id": "7",
    "is_active": "on",
    **dict.fromkeys(("auth_url", "token_url", "keyset_url"), "https://127.0.0.1/lti"),
}


@pytest.fixture
def operator(admin_user, settings):
    settings.LMS_NETWORKS, settings.LMS_TIMEOUT = [ip_network("127.0.0.1")], TIMEOUT
    Key.objects.create_from_jwk(open_edx.tool_key())
    client = Client()
    client.force_login(admin_user, BACKEND)
    return client


@pytest.fixture
def link(operator):
    return operator.post(f"{PAGE}links/", {"note": "Campus"}, follow=True).context["links"][0][1]


@pytest.fixture
def registrar():
    with Registrar() as running:
        yield running


def test_link_registers_once_and_says_to_activate_the_tool_and_use_a_new_window(link, registrar):
    client, url = Client(enforce_csrf_checks=True), registrar.url_for(link)
    Key.objects.all().delete()
    registrar.configuration["scopes_supported"] = ["openid", ROSTER_SCOPE]
    assert "Paste this link" in client.get(link).text
    assert client.get(url).status_code == 200 and registrar.requests == []

    done = client.post(url)

    assert "Activate the tool" in done.text and "new window" in done.text and not client.cookies
    deployment = LtiDeployment.objects.get(deployment_id="7", is_active=True, registration__client_id="c1")
    assert deployment.registration.keyset_url == f"{registrar.address}/keys"
    assert client.post(url).status_code == 404
    [tool] = registrar.tools
    assert (tool["redirect_uris"], tool["scope"]) == (["http://testserver/lti/launch/"], ROSTER_SCOPE)
    assert "$Moodle.Person.userGroupIds" in tool[TOOL]["custom_parameters"].values()
    assert len(client.get(tool["jwks_uri"]).json()["keys"]) == 1


@pytest.mark.parametrize("fault", ["forged", "expired", "revoked", "no operator", "private address"])
def test_nothing_is_fetched_without_the_right(fault, client, operator, link, registrar, settings):
    match fault:
        case "forged":
            link = link[:-1] + "x/"
        case "expired":
            OneTimeLink.objects.update(expires_at=timezone.now())
        case "revoked":
            operator.post(f"{PAGE}links/", {"revoke": OneTimeLink.objects.get().pk})
        case "no operator":
            User.objects.update(is_superuser=False)
        case "private address":
            settings.LMS_NETWORKS = []

    response = client.post(registrar.url_for(link))

    assert ("private address" if fault == "private address" else "no longer works") in response.text
    assert registrar.requests == []


@pytest.mark.parametrize(
    ("name", "value", "reason"),
    [
        ("issuer", "https://lms.example", "not at the address"),
        ("issuer", "http://127.0.0.1", "not at the address"),
        ("issuer", "http://", "not at the address"),
        ("issuer", ["x"], "not at the address"),
        ("jwks_uri", "https://169.254.169.254/", "private address"),
        ("token_endpoint", "http://8.8.8.8/", "must start with https"),
        ("authorization_endpoint", "javascript:alert(1)", "no usable authorization_endpoint"),
        ("authorization_endpoint", "https://a;b@127.0.0.1/", "no usable authorization_endpoint"),
        ("registration_endpoint", "https://10.0.0.1/", "private address"),
        ("registration_endpoint", None, "not found"),
    ],
)
def test_bad_configuration_is_refused_before_the_lms_stores_anything(
    name, value, reason, client, link, registrar
):
    registrar.configuration[name] = value

    assert reason in client.post(registrar.url_for(link)).text
    assert registrar.requests == ["/configuration"] and not LtiRegistration.objects.exists()


def test_link_cannot_add_keys_to_a_known_issuer(client, operator, link, registrar):
    operator.post(f"{PAGE}new/", {**FIELDS, "issuer": registrar.address, "client_id": "real"})

    assert "with other keys" in client.post(registrar.url_for(link)).text


def test_link_still_works_after_a_failure(client, link, registrar):
    assert "status 401" in client.post(registrar.url_for(link, registration_token="wrong")).text
    registrar.answer = {}
    assert "no usable client_id" in client.post(registrar.url_for(link)).text

    registrar.answer = {"client_id": "c2", TOOL: []}
    assert "the deployment ID" in client.post(registrar.url_for(link)).text


def test_open_edx_is_connected_by_form(lms, operator):
    component = lms.add_component(open_edx.TOOL, public_key=operator.get(PAGE).context["keys"][0].public_key)
    lms.enrol("amara")
    form = {**component.registration, "deployment_id": component.deployment_id, "is_active": "on"}

    operator.post(f"{PAGE}new/", form)

    members = Services(LtiDeployment.objects.get()).members(component.roster_url)
    assert "amara" in [each["user_id"] for each in members]
    assert "already registered" in operator.post(f"{PAGE}new/", form).text


def test_operator_switches_a_deployment(operator):
    operator.post(f"{PAGE}new/", FIELDS)
    platform = LtiRegistration.objects.get()
    platform.deployments.create(deployment_id="8")
    assert "1 inactive deployment" in operator.get(PAGE).text

    operator.post(f"{PAGE}{platform.pk}/", {"deployment": "8", "activates": "1"})
    operator.post(f"{PAGE}{platform.pk}/", {"deployment": "7"})

    assert platform.deployments.get(is_active=True).deployment_id == "8"


def test_lms_with_a_class_can_only_be_deactivated(operator, admin_user, settings):
    operator.post(f"{PAGE}new/", FIELDS)
    room = classes.create(instructor=admin_user, name="Cloud")
    course = LmsCourse.objects.create(classroom=room, deployment=LtiDeployment.objects.get())
    url = f"{PAGE}{course.deployment.registration_id}/"
    settings.LMS_NETWORKS = []

    operator.post(url, {"delete": "1"})
    operator.post(url, {**FIELDS, "issuer": "https://other.example", "is_active": ""})
    assert LtiRegistration.objects.get(is_active=False).issuer == FIELDS["issuer"]

    course.delete()
    operator.post(url, {"delete": "1"})
    assert not LtiRegistration.objects.exists()


def test_old_key_is_published_until_it_is_deleted(operator):
    def published():
        return {key["kid"] for key in operator.get(reverse("courses:lti_jwks")).json()["keys"]}

    [old] = published()
    operator.post(f"{PAGE}keys/", {"create": "1"})
    signing = LtiRegistration().to_registration().get_kid()
    assert signing != old and published() == {old, signing}
    assert "PRIVATE" not in operator.get(PAGE).text

    operator.post(f"{PAGE}keys/", {"delete": "1"})
    assert published() == {signing}
