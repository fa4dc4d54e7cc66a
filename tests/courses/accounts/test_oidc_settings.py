"""The settings of OpenID Connect. These tests need no provider."""

import pytest

from k8sarch.site import identity_providers
from k8sarch.site.handlers import Pages
from tests.support.identity_provider import variables_of

ISSUER = "https://id.example"


@pytest.fixture
def configure(settings, monkeypatch):
    def configure_providers(**of_school: str) -> None:
        variables = variables_of("school", ISSUER, **of_school) | variables_of("company", ISSUER)
        for name, value in {"K8SARCH_OIDC": "school,company", **variables}.items():
            monkeypatch.setenv(name, value)
        apps = identity_providers.read("K8SARCH_OIDC")
        settings.SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": apps}}

    return configure_providers


def test_each_provider_has_its_own_threads(configure):
    configure()
    pages = Pages()
    paths = ("/", "/sign-in/", "/accounts/oidc/school/login/", "/accounts/oidc/company/login/callback/")

    assert len({pages.threads_for({"method": "POST", "path": path}) for path in paths}) == len(paths)


@pytest.mark.parametrize(
    ("name", "value"),
    [("ISSUER", "http://id.example"), ("ISSUER", "http://localhost.example"), ("SECRET", "")],
)
def test_invalid_setting_is_named(name, value, configure):
    with pytest.raises(SystemExit, match=f"K8SARCH_OIDC_SCHOOL_{name} is"):
        configure(**{name: value})
