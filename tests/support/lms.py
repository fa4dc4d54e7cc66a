"""Starts and controls the LTI platform of Open edX (`tests/openedx/server.py`) for the fixture `lms`."""

import os
import subprocess
import sys
from functools import cache
from html.parser import HTMLParser
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode

import jwt
import requests
from django.test import Client
from jwcrypto.jwk import JWK
from lti_tool.models import Key, LtiDeployment, LtiRegistration

from courses.lti.claims import COURSE_ROLES, SPEC
from k8sarch.cli.environment import OPEN_EDX, separate_folder
from tests.support.timeouts import TIMEOUT

TOOL = "http://localhost"  # another site than 127.0.0.1

# Otherwise each request for an access token checks our private key again, which takes most of its time.
jwt.algorithms.load_pem_private_key = cache(jwt.algorithms.load_pem_private_key)


class Component(SimpleNamespace):
    """A place for the tool in a course, with one line item: `id`, `context_id`, `line_item_url`,
    `line_items_url`, `roster_url`, the fields of its `registration`, and after `connect` our `deployment`."""


class Form(HTMLParser):
    """The action of the last form of a page, and the fields that need no choice."""

    def __init__(self, page: bytes) -> None:
        super().__init__()
        self.action, self.fields = "", {}
        self.feed(page.decode())
        assert self.action, page.decode()

    def handle_starttag(self, tag: str, attrs: list) -> None:
        found = dict(attrs)
        if tag == "form":
            self.action = found["action"]
        elif tag == "input" and found.get("type", "hidden") == "hidden":
            self.fields[found["name"]] = found["value"]


@cache
def tool_key() -> JWK:
    return JWK.generate(kty="RSA", size=2048)


class Lms:
    def __init__(self, folder: Path) -> None:
        # With -S it sees none of our packages.
        command = [sys.executable, "-S", OPEN_EDX.with_name("server.py"), folder / "lms.sqlite3"]
        environment = {**os.environ, "PYTHONPATH": str(separate_folder(OPEN_EDX))}
        environment.pop("DJANGO_SETTINGS_MODULE", None)
        self.process = subprocess.Popen(
            command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        self.address = self.process.stdout.readline().strip()
        assert self.address, "Open edX did not start"

    def stop(self) -> None:
        self.process.kill()
        self.process.communicate(timeout=TIMEOUT)

    def call(self, control: str, **arguments: Any) -> Any:
        response = requests.post(f"{self.address}/control/{control}", json=arguments, timeout=TIMEOUT)
        response.raise_for_status()
        return response.json()

    def enrol(self, subject: str, role: str = "student", **name_and_email: str) -> None:
        self.call("enrol", subject=subject, role=role, **name_and_email)

    def add_component(
        self,
        tool: str,
        *,
        public_key: str = "",
        course: str = "Cloud",
        like: Component | None = None,
        mode: str = "declarative",
    ) -> Component:
        """It has its own client id, or that of `like`. Without `public_key`, our key set is read."""
        info = self.call(
            "add_component", tool=tool, public_key=public_key, course=course, like=like and like.id, mode=mode
        )
        registration = {name: info[name] for name in ("client_id", "token_url", "keyset_url")}
        registration |= {"name": "Open edX", "issuer": self.address, "auth_url": info["oidc_callback"]}
        return Component(**info, registration=registration)

    def connect(self, **options: Any) -> Component:
        """Add a component, and register it in the database of this test."""
        key = Key.objects.active().last() or Key.objects.create_from_jwk(tool_key())
        component = self.add_component(TOOL, public_key=key.public_key, **options)
        registration, _is_new = LtiRegistration.objects.get_or_create(**component.registration)
        component.deployment, _is_new = LtiDeployment.objects.get_or_create(
            registration=registration, deployment_id=component.deployment_id, is_active=True
        )
        return component

    def registration_code(self, component: Component) -> str:
        """Python code that registers the component in the database of a real server."""
        return (
            "import django; django.setup(); from lti_tool.models import Key, LtiRegistration;"
            f"row = LtiRegistration.objects.create(**{component.registration!r});"
            "row.deployments.create(deployment_id='1', is_active=True); Key.objects.generate()"
        )

    def start_url(self, component: Component, subject: str, *, picks: bool = False, item: int = 0) -> str:
        """The URL of the tool with which a launch begins. `picks`: for deep linking."""
        return self.call("start_url", component=component.id, subject=subject, picks=picks, item=item)

    def page_url(self, url: str, *, in_frame: bool) -> str:
        """A page of the LMS with `url` in a frame, or behind the link "Launch"."""
        return f"{self.address}/page?{urlencode({'url': url})}{'' if in_frame else '&link'}"

    def content_items(self, component: Component) -> list[dict[str, Any]]:
        return self.call("content_items", component=component.id)

    def line_item(self, component: Component, **changes: Any) -> dict[str, Any]:
        """Create or change the column as a teacher would, and return label, score_maximum, resource_id."""
        return self.call("line_item", component=component.id, changes=changes)

    def scores(self, component: Component) -> dict[str, dict[str, Any]]:
        """The last accepted score of each subject: `score_given`, `score_maximum`, `timestamp` and so on."""
        return self.call("scores", component=component.id)

    def grades(self, component: Component) -> dict[str, float]:
        """What has reached the gradebook for each subject, from 0 to 1."""
        return self.call("grades", component=component.id)

    def fail(self, how: int | str | None, at: str = "") -> None:
        """Answer requests whose path contains `at` with this status, or "hang". None ends the fault."""
        self.call("fail", how=how, at=at)


class Visitor(Client):
    """The browser of somebody whom the LMS has enrolled. It reaches the LMS over HTTP."""

    def __init__(self, lms: Lms, subject: str, role: str = "student", **name_and_email: str) -> None:
        super().__init__(enforce_csrf_checks=True, headers={"Host": "localhost"})
        self.lms, self.subject = lms, subject
        lms.enrol(subject, role, **name_and_email)

    def authorize(self, component: Component, claims: dict | None = None, **options: Any) -> dict[str, str]:
        """Return the form that the LMS posts to us, with `claims` changed. None removes a claim."""
        redirect = self.get(self.lms.start_url(component, self.subject, **options))
        fields = Form(requests.get(redirect["Location"], timeout=TIMEOUT).content).fields
        if claims:
            changed = claims_in(fields["id_token"]) | claims
            fields["id_token"] = self.lms.call(
                "sign", claims={key: value for key, value in changed.items() if value is not None}
            )
        return fields

    def launch(self, component: Component, claims: dict | None = None, **options: Any) -> Any:
        """Return the redirect to the content, or the page at which the launch ends."""
        response = self.post("/lti/launch/", self.authorize(component, claims, **options))
        return self.get(response["Location"]) if response.status_code == 302 else response

    def pick(self, component: Component, *keys: str, claims: dict | None = None) -> Form:
        """Choose content, and bring it to the LMS."""
        picker = Form(self.launch(component, claims, picks=True).content)
        answer = Form(self.post(picker.action, {**picker.fields, "content": keys, "action": "add"}).content)
        requests.post(answer.action, answer.fields, timeout=TIMEOUT).raise_for_status()
        return answer


class NonEditingTeacher(Visitor):
    """As in Moodle: a learner in the roster, but an instructor in a launch.

    See `lti_get_ims_role` in its mod/lti/locallib.php, which checks another capability for each.
    """

    def authorize(self, component: Component, claims: dict | None = None, **options: Any) -> dict[str, str]:
        roles = {f"{SPEC}/lti/claim/roles": [f"{COURSE_ROLES}#Instructor"]}
        return super().authorize(component, roles | (claims or {}), **options)


def claims_in(token: str) -> dict[str, Any]:
    return jwt.decode(token, options={"verify_signature": False})
