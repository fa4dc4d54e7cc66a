"""Commands that people give."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, CommandGiven, Fact, Kubectl, find_typed_line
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
        is_typed = fact.line.startswith(Kubectl.verb) or find_typed_line(fact.line) is not None
        projection.set(
            "metrics",
            "shop",
            low=projection.tables["metrics"]["shop"]["success"],
            act=change.at,
            did=fact.describes,
            is_typed=is_typed and fact.sender == "learner",
            before=(projection.totals[0], projection.totals[1]),
        )


FOLDS: dict[type[Fact], Fold] = {
    CommandGiven: _command_given,
}
