"""The messages between components, as plain data for a drawing.

`sequence.py` shows the messages between programs, and `message_bytes.py` one of those messages.
"""

from k8sarch.cluster.cluster import Cluster

from . import message_bytes, sequence
from .message_bytes import build_bytes_view
from .messages import KINDS, Message, numbered
from .reference import UnknownPlace, address_of
from .sequence import between


def check(cluster: Cluster, of: str, lifelines: tuple[str, ...] = ()) -> None:
    """Check that there can be messages of `of` and between the lifelines. Raises UnknownPlace."""
    for line in lifelines:
        address_of(cluster, f"components/{line}")
    if not of.startswith(message_bytes.REFERENCE):
        sequence.default_lifelines(cluster, of, [])


__all__ = [
    "KINDS",
    "Message",
    "UnknownPlace",
    "address_of",
    "between",
    "build_bytes_view",
    "check",
    "numbered",
]
