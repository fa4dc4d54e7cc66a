"""Sends invalid URL and form values to the pages of the access matrix, and checks for server errors."""

import logging
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

import pytest
from asgiref.sync import sync_to_async
from django import forms
from django.db import transaction
from django.http import HttpRequest
from django.test import Client
from django.urls import get_resolver

from tests.support.access import PAGES, PERSONS, YES, Page, Who
from tests.support.access_world import PASSWORD, World, copy_client, create_world, fill_route, url_patterns
from tests.support.sampling import sample

pytestmark = pytest.mark.slow

ODD = ("\0", "-1", "9" * 30, "nan", "²", "%s{0}<\r\n\u202e" * 50, "0001-01-01T00:00+23:59")
GAP = re.compile(r"<[^>]+>")
READ_DIRECTLY = re.compile(r"""request\.(?:GET|POST)(?:\.get\(|\[)"(\w+)"|"(\w+)" in request\.(?:GET|POST)""")
DYNAMIC_FIELDS = ("as", "choice", "number", "where", "process")  # forms add them in __init__


def field_names() -> list[str]:
    """The fields of all forms, and the parameters that views read without a form."""
    names = set(DYNAMIC_FIELDS)
    for name, module in list(sys.modules.items()):
        if name.startswith(("courses.", "k8sarch.")) and ("views" in name or "forms" in name):
            names.update("".join(found) for found in READ_DIRECTLY.findall(Path(module.__file__).read_text()))
            for each in vars(module).values():
                if isinstance(each, type) and issubclass(each, forms.Form):
                    names.update(each.base_fields)
    return sorted(names)


def person_for(who: Who, rights: str) -> str:
    """The person with the "fewest" or the "most" rights among those who get the page."""
    allowed = [person for person in PERSONS[:5] if who[person] == YES] or ["instructor"]
    return allowed[0] if rights == "fewest" else allowed[-1]


def odd_requests(route: str, page: Page, world: World, names: list[str]) -> Iterator[tuple[str, Any]]:
    """Yield (URL, data). A form stops at an invalid field, so some requests keep the usual fields valid."""
    address = fill_route(route, page, world)
    sends = {"username": "ines", "password": PASSWORD} if route == "/sign-in/" else page.sends
    for value in sample(ODD, every=4, within=2, shift=len(route)):
        everywhere = dict.fromkeys(names, value)
        yield address, everywhere
        if sends:
            yield address, {**everywhere, **sends}
    for gap in GAP.findall(route):
        for value in ("0", "9" * 30) if gap.startswith(("<int:", "<slug:", "<uuid:")) else ODD:
            yield fill_route(route.replace(gap, quote(value)), page, world), sends


def send(client: Client, verb: str, address: str, data: dict[str, Any]) -> Any:
    headers = {"Referer": "no-url"}  # some forms lead back to it
    if verb == "get":
        return client.get(address, data, headers=headers)
    return client.post(address, urlencode(data), "application/x-www-form-urlencoded", headers=headers)


def server_errors(world: World, rights: str) -> Iterator[str]:
    routes, names = dict(url_patterns(get_resolver())), field_names()
    for name, page in PAGES.items():
        for verb, who in (("get", page.get), ("post", page.post)):
            if who is None or page.replays:  # these read no parameter but the token
                continue
            person = person_for(who, rights)
            ignores_data = set()
            for address, data in odd_requests(routes[name], page, world, names):
                if address in ignores_data:  # other values would get the same response
                    continue
                client = copy_client(world.clients[person])
                client.raise_request_exception = False
                with transaction.atomic():
                    response = send(client, verb, address, data)
                    transaction.set_rollback(True)
                if response.status_code >= 500:
                    yield f"{verb} {address[:80]} as {person}: {response.exc_info[1]!r:.200}"
                if not has_read_data(response.wsgi_request):
                    ignores_data.add(address)


def has_read_data(request: HttpRequest) -> bool:
    """Whether the query or the body was read. Django parses them on first use, and keeps the result."""
    return not {"GET", "_post", "_body"}.isdisjoint(vars(request))


def test_reading_the_data_of_a_request_is_noticed(rf):
    unread, query, form = rf.post("/", {"a": "1"}), rf.get("/", {"a": "1"}), rf.post("/", {"a": "1"})

    assert query.GET["a"] == form.POST["a"]
    assert [has_read_data(request) for request in (unread, query, form)] == [False, True, True]


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("rights", sample(["fewest", "most"], every=2))
async def test_odd_values_cause_no_server_error(caplog, rights):
    caplog.set_level(logging.CRITICAL, "django.request")
    world = await create_world()

    errors = await sync_to_async(lambda: list(server_errors(world, rights)))()

    assert not errors, "\n".join(errors)
