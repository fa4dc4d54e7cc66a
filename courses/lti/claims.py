"""Reads what an LMS says in a launch or a roster. Any value may be missing or have the wrong type."""

import json
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any

from django.utils.translation import gettext as _
from lti_tool.lti_core.utils import normalize_role
from lti_tool.models import LtiDeployment

SPEC = "https://purl.imsglobal.org/spec"
COURSE_ROLES = "http://purl.imsglobal.org/vocab/lis/v2/membership"
ID_LENGTH, URL_LENGTH = 255, 2000
GROUP_PARAMETERS = {
    "moodle_groups": "$Moodle.Person.userGroupIds",
    "canvas_sections": "$com.instructure.User.sectionNames",
}
"""Custom parameters that ask for the groups of a user. An LMS returns a variable that it lacks unchanged."""


class Role(Enum):
    INSTRUCTOR = auto()
    ASSISTANT = auto()
    LEARNER = auto()


@dataclass(frozen=True, slots=True)
class Person:
    subject: str
    role: Role | None
    name: str
    email: str
    student_number: str


@dataclass(frozen=True, slots=True)
class Launch:
    """A verified message of an LMS."""

    deployment: LtiDeployment
    claims: dict[str, Any]

    def section(self, name: str, specification: str = "lti") -> dict[str, Any]:
        value = self.claims.get(f"{SPEC}/{specification}/claim/{name}")
        return value if isinstance(value, dict) else {}

    @property
    def is_deep_linking(self) -> bool:
        return self.claims[f"{SPEC}/lti/claim/message_type"] == "LtiDeepLinkingRequest"

    @property
    def person(self) -> Person:
        as_in_roster = {
            "user_id": self.claims["sub"],
            "roles": self.claims[f"{SPEC}/lti/claim/roles"],
            "lis_person_sourcedid": self.section("lis").get("person_sourcedid"),
        }
        return person_of(self.claims | as_in_roster)

    @property
    def groups(self) -> list[str]:
        """The names of the user's groups. Moodle sends only ids, as "7,12". Canvas sends a list in JSON."""
        custom = self.section("custom")
        ids = exact(custom.get("moodle_groups")).split(",")
        if all(map(str.isdecimal, ids)):
            return [_("Group %(id)s") % {"id": group_id} for group_id in ids]
        try:
            names = json.loads(exact(custom.get("canvas_sections")))
        except ValueError:
            return []
        return [text(name) for name in strings(names)]

    def grades_url(self, name: str, scope: str) -> str:
        """That URL of the grade service, or "" if we lack the scope to use it."""
        service = self.section("endpoint", "lti-ags")
        return exact(service.get(name), URL_LENGTH) if scope in strings(service.get("scope")) else ""


def exact(value: object, length: int = ID_LENGTH) -> str:
    """An id or a URL, or "" if it cannot be stored unchanged."""
    return value if isinstance(value, str) and value.isprintable() and len(value) <= length else ""


def text(value: object) -> str:
    """A name or a title, as one printable line."""
    line = " ".join(value[:ID_LENGTH].split()) if isinstance(value, str) else ""
    return "".join(filter(str.isprintable, line))


def number(value: object) -> float | None:
    """Points, or None."""
    return value if isinstance(value, int | float) and 0 <= value < 1e9 else None


def strings(value: object) -> list[str]:
    return [each for each in value if isinstance(each, str)] if isinstance(value, list) else []


def person_of(member: dict[str, Any]) -> Person:
    parts = f"{text(member.get('given_name'))} {text(member.get('family_name'))}"
    return Person(
        subject=exact(member.get("user_id")),
        role=role_of(strings(member.get("roles"))),
        name=text(member.get("name")) or parts.strip(),
        email=text(member.get("email")),
        student_number=text(member.get("lis_person_sourcedid")),
    )


def role_of(names: list[str]) -> Role | None:
    """Only roles in the course count: a professor may be a learner in this one."""
    roles = {normalize_role(name) for name in names}
    learns = f"{COURSE_ROLES}#Learner" in roles
    if any(role.startswith(f"{COURSE_ROLES}/Instructor#TeachingAssistant") for role in roles):
        # Open edX gives both roles to learners who moderate a forum. They must not see the others' grades.
        return Role.LEARNER if learns else Role.ASSISTANT
    if roles & {f"{COURSE_ROLES}#Instructor", f"{COURSE_ROLES}#Administrator"}:
        return Role.INSTRUCTOR
    return Role.LEARNER if learns else None
