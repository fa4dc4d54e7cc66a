"""Requests about the members of a class: joining, personal codes and the People tab."""

import re
from datetime import UTC, datetime

from django.test import Client

from courses.models import (
    Membership,
)

LONG_AGO = datetime(2001, 1, 1, tzinfo=UTC)
PERSONAL_CODE = re.compile(r"\b[A-Z2-9]{4}-[A-Z2-9]{4}-[A-Z2-9]{4}\b")
PREDICT = "/lessons/first/one-choice/predict/"


def people_url(room, verb: str = "") -> str:
    return f"/teach/classes/{room.pk}/people/{verb}"


def try_code(client: Client, code: str, **more) -> object:
    if not client.cookies:
        client.get("/join/", **more)
    return client.post("/join/", {"code": code, "nickname": "Amara"}, **more)


def restore(client: Client, code: str, **more: str):
    return client.post("/join/personal-code/", {"code": code, **more})


def read_personal_code(client: Client, url: str) -> str:
    found = PERSONAL_CODE.search(client.get(url).content.decode())
    assert found, f"no personal code on {url}"
    return found[0]


def owner(client: Client) -> str:
    return client.session["owner"]


def nicknames(client: Client) -> list[str]:
    """The nicknames under which this browser is in classes."""
    return [member.nickname for member in client.get("/join/").context.get("memberships", ())]


def member(room, nickname: str) -> Membership:
    return room.memberships.get(nickname=nickname)


def member_url(room, nickname: str, verb: str = "") -> str:
    return f"/teach/classes/{room.pk}/members/{member(room, nickname).pk}/{verb}"


def merge(signed_in, room, gone: str, kept: str):
    return signed_in.post(member_url(room, gone, "merge/"), {"into": member(room, kept).pk, "is_sure": "on"})
