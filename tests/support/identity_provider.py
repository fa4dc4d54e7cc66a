"""The npm package oidc-provider as a child process. `test --all` installs it in tests/oidc_provider/."""

import fcntl
import json
import re
import subprocess
from typing import Any

import requests

from k8sarch import frontend
from tests.support.timeouts import TIMEOUT


def variables_of(provider_id: str, issuer: str, **more: str) -> dict[str, str]:
    """The environment variables of one provider."""
    values = {"ISSUER": issuer, "CLIENT_ID": "k8sarch", "SECRET": "secret", "NAME": "Northfield University"}
    values |= {"SCOPES": "groups", "INSTRUCTORS": "teachers", **more}
    return {f"K8SARCH_OIDC_{provider_id.upper()}_{name}": value for name, value in values.items()}


class IdentityProvider:
    def __init__(self) -> None:
        script = frontend.OIDC_PROVIDER / "provider.js"
        with script.open() as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            frontend.install_packages(frontend.OIDC_PROVIDER)
        self.process = subprocess.Popen(
            frontend.node(str(script)), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        self.issuer = self.process.stdout.readline().strip()

    def configure(self, site: str, **accounts: dict[str, Any]) -> None:
        """Set the claims of each subject. The first call also registers the site."""
        callbacks = [f"{site}/accounts/oidc/{name}/login/callback/" for name in ("school", "company")]
        print(json.dumps({"callbacks": callbacks, "accounts": accounts}), file=self.process.stdin, flush=True)
        assert self.process.stdout.readline() == "ready\n"

    def authorize(self, url: str, subject: str) -> str:
        """Fill in the provider's forms without a browser. Returns the URL that leads back to the site."""
        with requests.Session() as browser:
            options = {"allow_redirects": False, "timeout": TIMEOUT}
            while url.startswith(self.issuer):
                response = browser.get(url, **options)
                if prompt := re.search(r'name="prompt" value="(\w+)"', response.text):
                    form = {"prompt": prompt[1], "login": subject, "password": "any"}
                    response = browser.post(url, form, **options)
                assert response.next, response.text
                url = response.next.url
        return url

    def close(self) -> None:
        self.process.communicate(timeout=TIMEOUT)
