"""Sets up and waits for the state of a class: its faults, predictions and clocks."""

import asyncio

from asgiref.sync import sync_to_async

from courses.classroom.faults import class_faults
from courses.learning import progress
from courses.models import FaultOutcome
from tests.courses.sockets import receive_kind
from tests.support.timeouts import TIMEOUT

SECOND = 1_000_000
POWER_CUT = {"fault": "power_off", "where": "worker-2"}


async def until(holds) -> None:
    """Wait until the faults are as they should be."""
    try:
        async with asyncio.timeout(TIMEOUT):
            while not await sync_to_async(holds)():
                await asyncio.sleep(0.02)
    except TimeoutError:
        rows = [row async for row in FaultOutcome.objects.values_list("state", "message")]
        raise AssertionError(f"after {TIMEOUT} s the clusters of the class are {rows}") from None


def is_over() -> bool:
    return (
        FaultOutcome.objects.exists() and not FaultOutcome.objects.filter(state=FaultOutcome.WAITING).exists()
    )


def has_arrived(room, event: int) -> bool:
    """Whether all clusters of the class have gone to that event."""
    class_faults.update_curves(class_id=room.pk)
    return min(row.arrived for row in FaultOutcome.objects.all()) >= event


def save_measurements(owner: str, lesson, **values: object) -> None:
    """Save a measured result for this learner's prediction."""
    result = {"begun": 0, "at": 1, "message": "so it was"}
    progress.score_prediction(
        owner=owner,
        lesson=lesson,
        measured={kind: {"value": value, **result} for kind, value in values.items()},
    )


class Clock:
    """What the page of a socket knows of its clock: a frame says only what has changed."""

    def __init__(self, socket, projection: dict) -> None:
        self.socket, self.state = socket, projection

    async def comes_to(self, **wanted) -> None:
        """Read frames until the clock is as `wanted`."""
        try:
            async with asyncio.timeout(TIMEOUT):
                while (known := {key: self.state.get(key) for key in wanted}) != wanted:
                    self.state = {**self.state, **await receive_kind(self.socket, "frame")}
        except TimeoutError:
            raise AssertionError(f"the clock did not come to {wanted}, it stays at {known}") from None
