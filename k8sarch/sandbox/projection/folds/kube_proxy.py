"""The rules of kube-proxy."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8sarch.cluster import Change, Fact, RulesSynced
from k8sarch.sandbox.projection.rows import Fold

if TYPE_CHECKING:
    from k8sarch.sandbox.projection.projection import Projection


def _rules_synced(projection: Projection, change: Change, fact: RulesSynced) -> None:
    rules = dict(projection.tables["proxies"].get(fact.node, {}).get("rules", {}))
    rules[fact.service] = list(fact.endpoints)
    projection.set("proxies", fact.node, rules=rules, change=change.number)
    if f"{fact.node}/kube-proxy" in projection.tables["components"]:
        projection.set("components", f"{fact.node}/kube-proxy", change=change.number)


FOLDS: dict[type[Fact], Fold] = {
    RulesSynced: _rules_synced,
}
