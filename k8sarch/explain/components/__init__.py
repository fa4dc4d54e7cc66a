"""The messages between components, as plain data for a sequence diagram."""

from k8sarch.cluster.cluster import Cluster

from . import sequence
from .messages import KINDS, Message, numbered
from .reference import UnknownPlace, address_of
from .sequence import between


def check(cluster: Cluster, of: str, lifelines: tuple[str, ...] = ()) -> None:
    """Check that there can be messages of `of` and between the lifelines. Raises UnknownPlace."""
    for line in lifelines:
        address_of(cluster, f"components/{line}")
    sequence.default_lifelines(cluster, of, [])


__all__ = [
    "KINDS",
    "Message",
    "UnknownPlace",
    "address_of",
    "between",
    "check",
    "numbered",
]
