"""The clocks of a class, which its instructor can hold."""

from asgiref.sync import async_to_sync

from k8sarch.sandbox.engine.actions import clocks
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.storage import store


def hold_clocks(
    owners: list[str],
    lesson: str,
    *,
    paused: bool,
    speed: float | None = None,
    is_live: bool = False,
    read_only: bool = False,
) -> None:
    """Hold the clocks of these people's sandboxes for a lesson, also of those that are not in memory. They
    pause, or run at `speed`, and their owners cannot change that. `is_live`: they also leave the past.
    `read_only`: commands that change a cluster are refused."""
    ids = store.hold_clocks(owners, lesson, paused=paused, speed=speed, read_only=read_only)
    async_to_sync(clocks.hold)(host, ids, paused=paused, speed=speed, is_live=is_live, read_only=read_only)


def release_clocks(owners: list[str], lessons: list[str]) -> None:
    """Give the owners control of the clocks of their sandboxes for these lessons. The clocks run again."""
    ids = store.release_clocks(owners, lessons)
    if ids:
        async_to_sync(clocks.release)(host, ids)


def list_held_clocks(owners: list[str]) -> list[tuple[str, str]]:
    """Return (owner, lesson) for each sandbox whose clock an instructor holds."""
    return store.held_clocks(owners)
