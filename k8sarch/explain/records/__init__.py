"""Records for the drawer of the page: a stored object, and its revisions.

Each record has its own module with `view(cluster, of, before) -> Record`, which only reads and returns a
limited part. `before` asks for the part before it; 0 for the newest. Every view has `title` and, if there is
nothing to show, `absent` with the reason.
"""

from collections.abc import Callable

from k8sarch.cluster.cluster import Cluster

from ..components.reference import UnknownPlace
from ..replies import Record
from . import document, revisions

RECORDS: dict[str, Callable[..., Record]] = {
    "document": document.view,
    "revisions": revisions.view,
}


def read(cluster: Cluster, what: str, of: str, before: int = 0, *, hides: bool = False) -> Record:
    """Return the record `what` of the reference `of`. `hides`: revisions begin at the learner's arrival.
    Raises UnknownPlace."""
    if what not in RECORDS:
        raise UnknownPlace(f"There is no record {what[:40]!r}; there are {', '.join(RECORDS)}.")
    if what == "revisions":
        return revisions.view(cluster, of, before, hides=hides)
    return RECORDS[what](cluster, of, before)


__all__ = ["RECORDS", "UnknownPlace", "read"]
