"""Sign-in through OpenID Connect, over HTTP with the real oidc-provider."""

import re
import socket
from contextlib import closing

import pytest
from allauth.socialaccount.models import SocialAccount
from django.contrib.auth import get_user
from django.contrib.auth.models import User
from django.contrib.sessions.backends.signed_cookies import SessionStore
from django.contrib.sessions.models import Session
from django.core.cache import cache
from django.test import Client

from courses.accounts import sessions
from courses.accounts.oidc.protocol import COOKIE
from courses.classroom import classes
from courses.identity import personal_codes, users
from courses.models import Learner
from k8sarch.site import identity_providers
from tests.support.identity_provider import IdentityProvider, variables_of
from tests.support.timeouts import TIMEOUT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
SITE = "http://testserver"
LOGIN = "/accounts/oidc/school/login/"
NORA = {
    "name": "Nora Lindqvist",
    "preferred_username": "nora",
    "email": "nora@school.example",
    "email_verified": True,
    "groups": ["teachers"],
}


@pytest.fixture(scope="module")
def provider():
    with closing(IdentityProvider()) as running:
        yield running


@pytest.fixture(autouse=True)
def configure(provider, settings, monkeypatch):
    def configured(issuer=provider.issuer, company=provider.issuer, **more):
        variables = variables_of("school", issuer, **more) | variables_of("company", company, NAME="Acme")
        for name, value in {"K8SARCH_OIDC": "school,company", **variables}.items():
            monkeypatch.setenv(name, value)
        apps = identity_providers.read("K8SARCH_OIDC")
        settings.SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": apps}}

    monkeypatch.setattr("courses.accounts.oidc.protocol.PROVIDER_PAUSE_SECONDS", 3600)
    settings.SOCIALACCOUNT_REQUESTS_TIMEOUT = TIMEOUT
    provider.configure(SITE, n1=NORA)
    configured()
    yield configured
    cache.clear()


def callback_url(client, provider, subject="n1", login=LOGIN, **form):
    return provider.authorize(client.post(login, form).context["url"], subject)


def sign_in(provider, subject="n1", **options):
    """The account that a new browser gets."""
    client = Client()
    assert client.get(callback_url(client, provider, subject, **options)).status_code == 302
    return get_user(client)


def with_password(client, name="kim"):
    user = User.objects.create_user(name, "nora@school.example", "a long password")
    client.post("/sign-in/", {"username": name, "password": "a long password"})
    return user


def test_sign_in_keeps_the_progress_of_a_visitor(client, provider):
    session = client.session
    session["owner"] = Learner.objects.create(pk="a" * 32).pk
    session.save()

    assert client.get(callback_url(client, provider, next="/glossary/")).url == "/glossary/"
    assert Learner.objects.get(pk="a" * 32).user == get_user(client)
    assert not Session.objects.filter(pk=session.session_key).exists()


@pytest.mark.parametrize("answer", ["yes", "no", "yes, but the access has ended"])
def test_place_in_a_class_is_added_only_if_the_person_claims_it(answer, client, provider):
    room = classes.create(instructor=User.objects.create_user("ines"), name="Monday course")
    client.post("/join/", {"code": room.join_code, "nickname": "Nora"})
    question = client.get(callback_url(client, provider, next="/glossary/")).url
    assert "Monday course" in client.get(question).text
    if "ended" in answer:
        personal_codes.end_other_access(room.memberships.get().learner_id)

    assert client.post(question, {} if answer == "no" else {"is_mine": "1"}).url == "/glossary/"
    client.post(question, {"is_mine": "1"})  # only the first answer counts

    assert room.memberships.get().learner.user == (get_user(client) if answer == "yes" else None)


def test_next_cannot_lead_to_another_site(client, provider):
    assert client.get(callback_url(client, provider, next="//evil.example/")).url == "/teach/"


def test_beginning_stores_nothing_on_the_server(client, provider):
    """So another server can finish the sign-in."""
    url = callback_url(client, provider)
    cache.clear()

    assert not Session.objects.exists()
    assert client.get(url).status_code == 302


def test_identity_is_issuer_and_subject(client, provider, configure):
    local, nora = with_password(client, "nora"), sign_in(provider)
    provider.configure(SITE, n1={"name": "Nora\0 Berg"}, n2=NORA)

    assert sign_in(provider, "n2") not in (local, nora) and nora != local
    renamed = sign_in(provider, login="/accounts/oidc/company/login/")
    assert (renamed, renamed.get_full_name()) == (nora, "Nora Berg")
    with closing(IdentityProvider()) as other:
        other.configure(SITE, n1=NORA)
        configure(other.issuer)
        assert sign_in(other) != nora


def test_group_grants_and_revokes_only_its_own_permission(provider):
    nora = sign_in(provider)
    assert nora.get_all_permissions() == {users.CREATE_CLASSES} and not nora.is_staff

    provider.configure(SITE, n1={**NORA, "groups": "former-teachers"})
    assert not sign_in(provider).has_perm(users.CREATE_CLASSES)
    users.allow_creating_classes(nora)
    assert sign_in(provider).has_perm(users.CREATE_CLASSES)


def test_unverified_address_is_stored_only_if_the_operator_trusts_it(provider, configure):
    provider.configure(SITE, n1={**NORA, "email_verified": False})
    assert sign_in(provider).email == ""
    configure(TRUST_EMAIL="1")
    assert sign_in(provider).email == NORA["email"]


@pytest.mark.parametrize(
    ("attack", "advice"),
    [
        ("other browser", "another browser"),
        ("other provider", "Sign in again"),
        ("expired", "has expired"),
        ("forged code", "did not confirm"),
        ("stolen code", "did not confirm"),
        ("replay with the old cookie", "did not confirm"),
        ("other nonce", "did not confirm"),
        ("other issuer", "did not confirm"),
        ("cancelled", "You cancelled"),
        ("disabled", "is disabled"),
    ],
)
def test_bad_callback_gets_advice_and_changes_no_session(attack, advice, client, provider, configure):
    kim, url, other = with_password(client), callback_url(client, provider), Client()
    match attack:
        case "other browser":
            url = callback_url(other, provider)
        case "other provider":
            url = url.replace("/school/", "/company/")
        case "expired":
            pending = SessionStore(client.cookies[COOKIE].value)
            for state in pending["socialaccount_states"].values():
                state[1] -= 601
            pending.save()
            client.cookies[COOKIE] = pending.session_key
        case "forged code":
            url = url.replace("code=", "code=x")
        case "stolen code":
            url += "&" + re.search("code=[^&]+", callback_url(other, provider))[0]
        case "replay with the old cookie":
            other.cookies[COOKIE] = client.cookies[COOKIE].value
            assert other.get(url).status_code == 302
        case "other nonce":
            url = provider.authorize(client.post(LOGIN).context["url"].replace("nonce=", "nonce=x"), "n1")
        case "other issuer":
            configure(provider.issuer + "/")
        case "cancelled":
            url = re.sub("code=[^&]+", "error=access_denied", url)
        case "disabled":
            User.objects.filter(pk=sign_in(provider).pk).update(is_active=False)
    before = set(Session.objects.values_list()), User.objects.count()

    response = client.get(url)

    assert response.status_code == 400 and advice in response.text
    assert (set(Session.objects.values_list()), User.objects.count()) == before
    assert get_user(client) == kim


def test_callback_works_once(client, provider):
    url = callback_url(client, provider)
    client.get(url)
    client.post("/sign-out/")

    assert "already used" in client.get(url).text
    assert get_user(client).is_anonymous


def test_silent_provider_is_asked_once_and_blocks_nothing_else(client, provider, configure, settings):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        configure(f"http://127.0.0.1:{silent.getsockname()[1]}")
        settings.SOCIALACCOUNT_REQUESTS_TIMEOUT = 0.05
        response = client.post(LOGIN)
        assert response.status_code == 503 and "does not answer" in response.text
        silent.accept()[0].close()

        assert client.post(LOGIN).status_code == 503
        assert "Sign in with Acme" in client.get("/sign-in/").text
        silent.setblocking(False)
        with pytest.raises(BlockingIOError):
            silent.accept()
    settings.SOCIALACCOUNT_REQUESTS_TIMEOUT = TIMEOUT
    assert sign_in(provider, login="/accounts/oidc/company/login/").is_authenticated


def test_account_with_a_password_is_connected(client, provider):
    kim = with_password(client)
    client.get(callback_url(client, provider, connect="1"))
    assert sign_in(provider) == kim

    with_password(client, "otto")
    assert "belongs to the account kim" in client.get(callback_url(client, provider, connect="1")).text


def test_connecting_needs_a_recent_sign_in_of_the_same_account(client, provider):
    with_password(client)
    url = callback_url(client, provider, connect="1")
    client.force_login(User.objects.create_user("otto"), sessions.BACKEND)

    assert client.get(url).status_code == 400
    assert client.post(LOGIN, {"connect": "1"}).url == "/me/"
    assert not SocialAccount.objects.exists()


def test_identity_is_exported_and_deleted(client, provider):
    client.get(callback_url(client, provider))

    account = client.get("/me/export/").json()["account"]
    assert (account["full_name"], account["email"]) == (NORA["name"], NORA["email"])
    assert [(each["issuer"], each["subject"]) for each in account["identities"]] == [(provider.issuer, "n1")]
    client.post("/me/remove/", {"is_sure": "on"})
    assert not SocialAccount.objects.exists()


def test_operator_can_open_an_identity(admin_user, client, provider):
    sign_in(provider)
    client.force_login(admin_user, sessions.BACKEND)

    page = client.get(f"/admin/socialaccount/socialaccount/{SocialAccount.objects.get().pk}/change/")
    assert provider.issuer in page.text
