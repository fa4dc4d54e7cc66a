"""Sets up and waits for the state of a live class."""

import asyncio
from collections.abc import Callable

from asgiref.sync import ThreadSensitiveContext, sync_to_async
from django.db import connections
from django.test import Client

from courses.learning import progress
from courses.models import Classroom
from tests.support.timeouts import TIMEOUT

SECOND = 1_000_000
POWER_CUT = {"fault": "power_off", "where": "worker-2"}


def control(client: Client, room: Classroom, path: str, **fields: object) -> str:
    """Use a control of the console. Returns the reason if it is refused, and else ""."""
    response = client.post(f"/teach/classes/{room.pk}/{path}", fields, headers={"HX-Request": "true"})
    assert response.status_code == 200
    room.refresh_from_db()
    return response.text


async def as_view(function: Callable, *arguments: object, **named: object):
    """Call a function in a thread of its own, as the server calls a view. In the thread that coroutines
    share, it would block the clusters for which it waits."""
    async with ThreadSensitiveContext():
        try:
            return await sync_to_async(function)(*arguments, **named)
        finally:
            await sync_to_async(connections.close_all)()


def read_page(client: Client, room: Classroom, path: str = "live/") -> str:
    """A page of the class, with single spaces."""
    response = client.get(f"/teach/classes/{room.pk}/{path}")
    assert response.status_code == 200
    return " ".join(response.getvalue().decode().split())


async def until(condition: Callable[[], object]) -> None:
    """Wait until `condition()`, which may read the database, is true."""
    async with asyncio.timeout(TIMEOUT):
        while not await sync_to_async(condition)():
            await asyncio.sleep(0.02)


def save_measurements(owner: str, lesson, **values: object) -> None:
    """Save a measured result for this learner's prediction."""
    result = {"begun": 0, "at": 1, "message": "so it was"}
    progress.score_prediction(
        owner=owner,
        lesson=lesson,
        measured={kind: {"value": value, **result} for kind, value in values.items()},
    )
