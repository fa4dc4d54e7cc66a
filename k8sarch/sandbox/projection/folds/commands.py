"""Commands that people give."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, CommandGiven, Fact
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def _command_given(projection: Projection, change: Change, fact: CommandGiven) -> None:
    if fact.sender == "colleague":  # how the cluster came to be; see ClusterSpec.past
        projection.add_event(change, "event", f"change/{change.number}")
        return
    projection.add_event(change, "act", f"change/{change.number}")
    is_act = not fact.line.startswith("open ") and not is_read_only(fact.line)
    projection.add_mark(change.at, fact.describes, "act" if is_act else "read")
    if is_act and "shop" in projection.tables["metrics"]:
        projection.set("metrics", "shop", low=projection.tables["metrics"]["shop"]["success"], act=change.at)


FOLDS: dict[type[Fact], Fold] = {
    CommandGiven: _command_given,
}
