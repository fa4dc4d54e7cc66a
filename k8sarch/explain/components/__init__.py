"""The inside of each program as plain data for a drawing: what it contains, what it believes, and what is
true.

Each program has its own module with `view(cluster, address) -> dict`, which only reads. Every view has

    title     the name of what is shown
    facts     rows [word, value]: the line above the drawing
    believes  rows {what, so, believed, differs}: what the program believes, beside what is true

and the data for its own drawing. If the process does not run, the view shows what is left, or `absent` says
why there is nothing to show. `link.py` shows a network cable instead of a program, `messages.py` the messages
between programs, and `message_bytes.py` one of those messages.
"""

from collections.abc import Callable
from typing import Any

from k8sarch.cluster.cluster import Cluster

from . import (
    api_server,
    controller_manager,
    etcd,
    kube_proxy,
    kubelet,
    link,
    message_bytes,
    runtime,
    scheduler,
    sequence,
)
from .message_bytes import bytes_of
from .messages import KINDS, Message, numbered
from .reference import UnknownPlace, address_of
from .sequence import between

WITH_SEQUENCE = ("etcd",)  # programs whose view also shows their messages
VIEWS: dict[str, Callable[..., dict[str, Any]]] = {
    "etcd": etcd.view,
    "api-server": api_server.view,
    "scheduler": scheduler.view,
    "controller-manager": controller_manager.view,
    "kubelet": kubelet.view,
    "runtime": runtime.view,
    "kube-proxy": kube_proxy.view,
}


def check(cluster: Cluster, level: str, of: str, lifelines: tuple[str, ...] = ()) -> None:
    """Check that a view exists. Raises UnknownPlace."""
    for line in lifelines:
        address_of(cluster, f"components/{line}")
    if level == "inside" and of.startswith(link.REFERENCE):
        link.ends_of(cluster, of)
    elif level == "inside":
        place_of(cluster, of)
    elif not of.startswith(message_bytes.REFERENCE):
        sequence.chosen(cluster, of, [])


def place_of(cluster: Cluster, of: str) -> str:
    """Return the address of a program that has a view. Raises UnknownPlace."""
    address = address_of(cluster, of)
    if address.partition("/")[2] not in VIEWS:
        raise UnknownPlace(f"There is no view into {address}.")
    return address


def view(cluster: Cluster, of: str, last: int = 0) -> dict[str, Any]:
    """Return the view of the reference `of` ("components/cp-2/etcd"). `last`: the last index of etcd's log to
    show; 0 follows the log. Raises UnknownPlace."""
    if of.startswith(link.REFERENCE):
        return link.view(cluster, of)
    address = place_of(cluster, of)
    program = address.partition("/")[2]
    if program == "etcd":
        return etcd.view(cluster, address, last)
    return VIEWS[program](cluster, address)


def messages_around(cluster: Cluster, of: str, messages: list[Message]) -> dict[str, Any]:
    """Return the messages between the program in `of` and the programs it talks to. Raises UnknownPlace."""
    if of.startswith(link.REFERENCE):
        return sequence.over(cluster, link.ends_of(cluster, of), messages)
    return sequence.around(cluster, address_of(cluster, of), messages)


def has_sequence(of: str) -> bool:
    """Whether the view of `of` shows messages."""
    return of.startswith(link.REFERENCE) or of.rpartition("/")[2] in WITH_SEQUENCE


__all__ = [
    "KINDS",
    "VIEWS",
    "Message",
    "UnknownPlace",
    "address_of",
    "between",
    "bytes_of",
    "check",
    "has_sequence",
    "messages_around",
    "numbered",
    "view",
]
