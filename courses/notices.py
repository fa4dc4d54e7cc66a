"""Tell open pages of a class, over the channel layer, that they should read the database again.

A notice carries no data. It only makes a page refresh earlier than its own timer would.

- `refresh_consoles`: consoles and projectors, for example when a learner finishes a step.
- `refresh_class`: learners' pages too, for example for a new lesson, an offer or a class fault.
- `refresh_members`: consoles, projectors and the pages of some learners.

Only `send_slide` carries data, because hundreds of pages need the same slide at once.

Each notice has a number. `classroom/class_cache.py` uses it to discard what it read before the notice.

Sending never blocks: the notice is handed to the event loop of the sockets. Before the first socket connects,
there is no loop and nobody to notify. If another process owns the class, the notice is broadcast.
"""

import asyncio
import threading
from collections.abc import Iterable

from channels.layers import BaseChannelLayer, get_channel_layer

from k8sarch.sharding import broadcast
from k8sarch.sharding.models import CLASS
from k8sarch.sharding.process import process
from k8sarch.site.background import spawn

lock = threading.Lock()
latest = 0  # number of the last notice about any class
numbers: dict[str, int] = {}  # group → number of its last notice
received: dict[int, int] = {}  # class → how many notices other processes have sent about it
loop: asyncio.AbstractEventLoop | None = None  # runs the sockets of this process


def group_of(classroom_id: int) -> str:
    """The channel group of a class's consoles and projectors."""
    return f"class.{classroom_id}"


def learners_group_of(classroom_id: int) -> str:
    """The channel group of all learners' pages of a class."""
    return f"class.{classroom_id}.learners"


def member_group_of(membership_id: int) -> str:
    """The channel group of one learner's pages."""
    return f"member.{membership_id}"


def audience_group_of(lecture_id: int) -> str:
    """The channel group of the pages that show the slides of a lecture."""
    return f"lecture.{lecture_id}"


def latest_number() -> int:
    """The number of the last notice about any class."""
    return latest


def number_of(group: str) -> int:
    """The number of the last notice to a group of `group_of` or `learners_group_of`."""
    return numbers.get(group, 0)


def count_received(classroom_id: int) -> int:
    """How many notices about a class came from other processes."""
    return received.get(classroom_id, 0)


async def listen(group: str, channel: str) -> None:
    """Subscribe a socket to the notices of `group`."""
    global loop
    loop = asyncio.get_running_loop()
    await layer().group_add(group, channel)


async def stop_listening(group: str, channel: str) -> None:
    await layer().group_discard(group, channel)


def refresh_consoles(classroom_ids: Iterable[int]) -> None:
    """Notify the consoles and projectors of these classes."""
    for classroom_id in classroom_ids:
        _refresh(classroom_id, None)


def refresh_class(classroom_id: int) -> None:
    """Notify the consoles, the projectors and all learners' pages of a class."""
    _refresh(classroom_id, [learners_group_of(classroom_id)])


def refresh_members(classroom_id: int, *membership_ids: int) -> None:
    """Notify the consoles and projectors of a class, and the pages of these members."""
    _refresh(classroom_id, [member_group_of(membership_id) for membership_id in membership_ids])


def send_slide(lecture_id: int, number: int, html: str) -> None:
    """Send a slide to the pages of a lecture. They are all connected to the process that owns the class."""
    _notify(audience_group_of(lecture_id), "slide.changed", number=number, html=html)


def _refresh(classroom_id: int, learner_groups: list[str] | None) -> None:
    """`learner_groups` is None if nothing has changed that learners see."""
    _refresh_here(classroom_id, learner_groups)
    if f"{CLASS}{classroom_id}" not in process.ownership.shards:
        broadcast.send("notice", classroom_id, learner_groups)


def _refresh_here(classroom_id: int, learner_groups: list[str] | None) -> None:
    _assign_number(
        group_of(classroom_id), *([] if learner_groups is None else [learners_group_of(classroom_id)])
    )
    _notify(group_of(classroom_id), "progress.changed")
    for group in learner_groups or ():
        _notify(group, "class.changed")


def _receive(classroom_id: int, learner_groups: list[str] | None) -> None:
    received[classroom_id] = count_received(classroom_id) + 1
    _refresh_here(classroom_id, learner_groups)


broadcast.on("notice", _receive)


def _assign_number(*groups: str) -> None:
    global latest
    with lock:
        latest += 1
        for group in groups:
            numbers[group] = latest


def _notify(group: str, message_type: str, **data: object) -> None:
    if loop is not None and not loop.is_closed():
        loop.call_soon_threadsafe(_send, group, {"type": message_type, **data})


def _send(group: str, message: dict[str, object]) -> None:
    spawn(layer().group_send(group, message))


def layer() -> BaseChannelLayer:
    """The channel layer. Looked up on each call because tests replace it."""
    channel_layer = get_channel_layer()
    assert channel_layer is not None, "settings name a channel layer"
    return channel_layer
