"""Inserts pod names into the explanations of `k8sarch.explain`."""

from collections.abc import Callable
from typing import Any

from k8sarch.cluster import Change, Cluster
from k8sarch.explain import Records as Recorded
from k8sarch.explain import because as because_of
from k8sarch.explain import explain_consequences as caused_by
from k8sarch.explain import records_of
from k8sarch.sandbox.limits import LINE_LENGTH_MAX
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.rows import truncate
from k8sarch.sandbox.protocol.messages import BecauseMessage, CausedMessage

REPLAYED_CHANGES = 2_000  # changes before the first recorded one that are replayed at once
History = Callable[[int, int], list[Change]]


def explain_state(
    cluster: Cluster, projection: Projection, of: str, history: History | None = None, hides: bool = False
) -> BecauseMessage:
    """Explain the state of the thing `of` at the instant of `cluster`; see explain/causes/references.py.
    `history(first, last)` replays changes that the journal no longer has. `hides`: tell only what the cluster
    can know."""
    journal = cluster.world.journal
    answer = because_of(cluster, of, records_of(journal, hides, cluster.spec.arrival))
    number = answer["forgotten"]
    if number and history is not None:
        older = {change.number: change for change in history(max(number - REPLAYED_CHANGES, 1), number)}
        known = dict(sorted({**older, **journal.kept}.items()))
        answer = because_of(cluster, of, Recorded(known, journal.count, hides, cluster.spec.arrival))
    message = _insert_pod_names(answer, projection) | {"of": of}
    del message["forgotten"]
    return message


def list_consequences(
    cluster: Cluster, projection: Projection, of: str, hides: bool = False
) -> CausedMessage:
    """Return what the change `of` ("change/N") has caused so far."""
    answer = caused_by(cluster, of, records_of(cluster.world.journal, hides, cluster.spec.arrival))
    return _insert_pod_names(answer, projection) | {"of": of}


def _insert_pod_names(content: Any, projection: Projection) -> Any:
    """Replace the keys of pods by their names in all texts, and cut those that are very long."""
    if isinstance(content, str):
        return projection.insert_pod_names(truncate(content, 2 * LINE_LENGTH_MAX))
    if isinstance(content, list):
        return [_insert_pod_names(item, projection) for item in content]
    if isinstance(content, dict):
        return {key: _insert_pod_names(value, projection) for key, value in content.items()}
    return content
