"""Fills each ClusterRole that has an `aggregationRule` with the rules of the ClusterRoles that it selects.

Source: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
"""

from collections.abc import Iterator

import orjson

from ..api.document import Document
from ..api.selectors import from_label_selector, selects
from ..client.informer import Event
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch
from .plan import Step, Update, Why

ROLES = "clusterroles"


def aggregated_roles(event: Event, cache: Cache) -> list[str]:
    """Return the aggregated roles that a change can affect."""
    if not any(role["metadata"].get("labels") for role in (event.old, event.new) if role):
        return [event.key] if "aggregationRule" in event.document else []
    roles = cache.all(ROLES)
    charge(len(roles) // 20)
    return [name for name, role in roles.items() if "aggregationRule" in role]


class ClusterRoleAggregationController(Controller):
    """The keys are names of ClusterRoles."""

    name = "clusterrole-aggregation"
    watches = (Watch(ROLES, aggregated_roles),)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        role = cache.find(ROLES, key)
        if role is None or "aggregationRule" not in role:
            return
        rules = gathered(role, [each for name, each in sorted(cache.all(ROLES).items()) if name != key])
        if rules != (role.get("rules") or []):
            yield Why(f"The ClusterRoles that {key} selects have other rules than it has")
            yield Update(ROLES, {**role, "rules": rules})


def gathered(role: Document, others: list[Document]) -> list[Document]:
    """The rules of all roles that an aggregated role selects, without duplicates. Raises TooExpensive.

    Of a selected role that is aggregated itself, this takes the sources instead of the present rules.
    Otherwise roles that select each other would exchange their rules without end.
    """
    rules: dict[bytes, Document] = {}
    waiting, visited = [role], set()
    while waiting:
        current = waiting.pop()
        if current["metadata"]["name"] in visited:
            continue
        visited.add(current["metadata"]["name"])
        if "aggregationRule" in current:
            waiting += reversed(selected_by(current, others))
            continue
        for rule in current.get("rules") or ():
            text = orjson.dumps(rule, option=orjson.OPT_SORT_KEYS)
            charge(1 + len(text) // 50)
            rules.setdefault(text, rule)
    return list(rules.values())


def selected_by(role: Document, others: list[Document]) -> list[Document]:
    """The roles that an aggregated role selects, in the order of its selectors. Raises TooExpensive."""
    found = []
    for selector in role["aggregationRule"].get("clusterRoleSelectors") or ():
        wanted = from_label_selector(selector)
        charge(len(others))
        found += [other for other in others if selects(wanted, other["metadata"].get("labels"))]
    return found
