"""The access matrix is complete, and the product does what it says: see tests/support/access.py."""

import asyncio
import logging
from collections.abc import Container, Iterator
from contextlib import contextmanager, nullcontext, suppress
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.db import connection, transaction
from django.http import HttpRequest, HttpResponseNotFound
from django.test import Client
from django.urls import get_resolver

from courses import routing as courses_routing
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox import routing as sandbox_routing
from k8sarch.sandbox.protocol.requests import REQUEST_TYPES
from tests.courses.sockets import open_socket
from tests.support import access
from tests.support.access import (
    CLOSED,
    DRIVE,
    EVERYBODY,
    MESSAGES,
    PAGES,
    PERSONS,
    SHOWN,
    SOCKETS,
    WATCH,
    Page,
    Who,
)
from tests.support.access_world import (
    MARKUP,
    World,
    copy_client,
    create_world,
    create_world_without_moment,
    fill_route,
    url_patterns,
)
from tests.support.communicators import WebsocketCommunicator
from tests.support.sampling import sample
from tests.support.timeouts import TIMEOUT

# Another site posts to these, so they have no CSRF token. They refuse a form that is not from an LMS.
FROM_AN_LMS = {f"courses:lti_{name}" for name in ("login", "launch", "window", "pick")}
WITH_A_SECRET_URL = "courses:lti_register"  # it is in a frame of the LMS, and uses no cookie
# One without a session, one with a session, and one with an account and a permission.
KINDS_OF_PERSON = ("anonymous", "learner", "instructor")


@pytest.fixture(autouse=True)
def refusals_are_no_news(caplog):
    caplog.set_level(logging.ERROR, "django.request")


# What there is


def routes_of_sockets() -> dict[str, type]:
    """Route → consumer."""
    return {
        str(route.pattern): route.callback.consumer_class
        for route in (
            *sandbox_routing.websocket_urlpatterns,
            *courses_routing.websocket_urlpatterns,
        )
    }


def test_matrix_lists_exactly_the_urls():
    there = {name for name, _route in url_patterns(get_resolver()) if not name.startswith(access.STAFF_ONLY)}

    assert sorted(there - PAGES.keys()) == [], "enter these in tests/support/access.py: PAGES"
    assert sorted(name for name in PAGES.keys() - there if not name.startswith(access.STAFF_ONLY)) == [], (
        "gone"
    )


def test_matrix_lists_exactly_the_sockets():
    assert routes_of_sockets().keys() == SOCKETS.keys(), "enter it in tests/support/access.py: SOCKETS"


def test_matrix_lists_exactly_the_messages():
    assert REQUEST_TYPES.keys() == MESSAGES.keys(), "enter it in tests/support/access.py: MESSAGES"


# What each gets


def outcome(response: Any) -> str:
    """One of the words of the matrix, or the status."""
    led = response.headers.get("Location", "")
    if led.startswith(("/sign-in/", "/admin/login/")):
        return access.SIGN_IN
    known = {404: access.NONE, 403: access.REFUSED, 405: access.NO_VERB}
    status = response.status_code
    return access.YES if status <= 400 or status in (409, 410) else known.get(status, str(status))


@contextmanager
def rolled_back() -> Iterator[None]:
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


def wrong_cells(world: World, names: Container[str], *, of_further_visitors: bool) -> Iterator[str]:
    """Yield a line for each cell of PAGES that the product fills otherwise. Only the pages with these
    `names` are tried. Only replays leave anything behind."""
    for name, route in url_patterns(get_resolver()):
        if name not in names:
            continue
        page = PAGES[name]
        cells = [
            (verb, row, person)
            for verb, row in (("GET", page.get), ("POST", page.post))
            for person in PERSONS
            if is_further_visitor(row, person) == of_further_visitors
        ]
        if not cells:
            continue
        isolated = nullcontext if page.replays else rolled_back
        with isolated():
            address = fill_route(route, page, world)
            for verb, row, person in cells:
                client = copy_client(world.clients[person])
                with isolated():
                    response = client.get(address) if verb == "GET" else client.post(address, page.sends)
                got = outcome(response)
                cell = f"{verb} {address} ({name}): {person} gets {got!r}"
                if row is None and got == access.YES:
                    yield f"{cell}, and no `{verb.lower()}` is entered"
                elif row is not None and got != row[person]:
                    yield f"{cell}, the matrix says {row[person]!r}"
                if "html" in response.get("Content-Type", "") and MARKUP.encode() in response.content:
                    yield f"{cell}, with a name that is not escaped"


def is_further_visitor(row: Who | None, person: str) -> bool:
    """Whether the cell repeats another: the page is open to everybody or refuses the method, and it is tried
    as other persons."""
    if row is None:
        return person not in (*KINDS_OF_PERSON, "staff")
    return row == EVERYBODY and person != "learner"


def empty_not_found(request: HttpRequest, exception: Exception) -> HttpResponseNotFound:
    return HttpResponseNotFound()


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_pages_match_the_matrix(monkeypatch):
    """This tries every cell except those of the next test. On SQLite, a sample of the pages is enough."""
    # Rendering the site's own error page for each refusal would take seconds.
    monkeypatch.setattr("k8sarch.urls.handler404", empty_not_found, raising=False)
    world = await create_world()
    names = PAGES if connection.vendor == "postgresql" else sample(PAGES, every=20)

    wrong = wrong_cells(world, names, of_further_visitors=False)

    assert await sync_to_async(list)(wrong) == []


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_remaining_cells_match_the_matrix():
    world = await create_world()

    wrong = wrong_cells(world, sample(PAGES, every=10), of_further_visitors=True)

    assert await sync_to_async(list)(wrong) == []


@pytest.mark.slow
@pytest.mark.django_db
def test_admin_requires_staff():
    world = create_world_without_moment()
    inner = [
        route
        for name, route in url_patterns(get_resolver())
        if name.startswith(access.STAFF_ONLY) and name not in PAGES
    ]
    given = [
        (person, route)
        for route in inner
        for person in KINDS_OF_PERSON
        if outcome(world.clients[person].get(plain(route))) == access.YES
    ]

    assert len(inner) > 50
    assert given == []


def plain(route: str) -> str:
    """A URL of the admin with something in its gaps."""
    for gap in ("<path:object_id>", "<int:content_type_id>", "<id>"):
        route = route.replace(gap, "1")
    return route.split("^")[0].split("(")[0]


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_every_form_requires_a_csrf_token():
    world = await create_world()

    def accepted() -> list[str]:
        client = Client(enforce_csrf_checks=True)
        found = []
        for name, route in url_patterns(get_resolver()):
            if (
                name in PAGES
                and PAGES[name].post is not None
                and name not in ("courses:sign_out", WITH_A_SECRET_URL)
            ):
                address = fill_route(route, PAGES[name], world)
                for person in KINDS_OF_PERSON:
                    client.cookies = world.clients[person].cookies
                    response = client.post(address, PAGES[name].sends)
                    if response.status_code != (400 if name in FROM_AN_LMS else 403):
                        found.append(f"{person} {name}: {response.status_code}")
        return found

    assert await sync_to_async(accepted)() == []


# Sockets


async def given(socket: WebsocketCommunicator) -> str:
    """What the socket gives to who says hello."""
    with suppress(AssertionError):  # it was closed already
        await socket.send_json_to({"do": "hello", "since": None})
    async with asyncio.timeout(TIMEOUT):
        while True:
            message = await socket.receive_output(TIMEOUT)
            if message["type"] == "websocket.close":
                return CLOSED if message["code"] == 4404 else str(message["code"])
            text = message["text"]
            if text.startswith("{") and '"kind":"projection"' in text:
                return DRIVE if '"rights":"drive"' in text else WATCH
            if text.lstrip().startswith("<"):
                return SHOWN


def opens_new_cluster(row: Who, person: str) -> bool:
    """Whether the socket gives a cluster of their own to this person, as it does to a stranger."""
    return row[person] == row["stranger"] == DRIVE


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("with_new_clusters", [False, True], ids=["guarded", "public"])
async def test_sockets_match_the_matrix(with_new_clusters):
    world = await create_world()
    persons = sample(PERSONS, every=3) if with_new_clusters else PERSONS
    wrong = []
    for route, row in SOCKETS.items():
        path = await sync_to_async(fill_route)(f"/{route}", Page(), world)
        for person in persons:
            if opens_new_cluster(row, person) != with_new_clusters:
                continue
            socket = await open_socket(path, world.clients[person])
            got = await given(socket)
            await socket.disconnect()
            if got != row[person]:
                wrong.append(f"{path}: {person} gets {got!r}, the matrix says {row[person]!r}")

    assert wrong == []


async def refused(socket: WebsocketCommunicator) -> set[str]:
    """The actions that the socket refuses because of who asks."""
    found = set()
    for do, (content, _right) in MESSAGES.items():
        await socket.send_json_to({"do": do, **content})
        await socket.send_to(text_data="{")  # its answer comes after all that the message brings about
        message = ""
        while "not JSON" not in message:
            response = await socket.receive_json_from(TIMEOUT)
            message = response.get("message") or ""
            if response["kind"] == "error" and "You are watching" in message:
                found.add(do)
    return found


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("person", ["learner", "instructor", "assistant"])
async def test_messages_match_the_matrix(person, monkeypatch):
    monkeypatch.setattr("k8sarch.sandbox.web.consumers.COMMANDS_BURST", 1000)
    world = await sync_to_async(create_world_without_moment)()
    right = SOCKETS["ws/sandboxes/<uuid:sandbox_id>/"][person]
    socket = await open_socket(f"/ws/sandboxes/{world.sandbox.id}/", world.clients[person])

    asked_too_much = await refused(socket)
    await socket.disconnect()

    drives = {do for do, (_content, needed) in MESSAGES.items() if needed == DRIVE}
    assert asked_too_much == (drives if right == WATCH else set())


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
async def test_learner_cannot_drive_another_learners_sandbox():
    world = await sync_to_async(create_world_without_moment)()
    socket = await open_socket(f"/ws/sandboxes/{world.sandbox.id}/", world.clients["stranger"])

    message = await socket.receive_json_from(TIMEOUT)
    await socket.send_json_to({"do": "inject", "fault": "power_off", "machine": "worker-1"})

    assert message["kind"] == "error" and "do not have access" in message["message"]
    assert (await socket.receive_output(TIMEOUT))["code"] == 4404
    assert not await sync_to_async(sandboxes.has_acted_in_lesson)(world.amara, world.lesson.number)
