"""Fills each ClusterRole that has an `aggregationRule` with the rules of the ClusterRoles that it selects.

Source: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
"""

from collections.abc import Iterator

import orjson

from ..api.document import Document, get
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
        rules = gathered(role, [each for _, each in sorted(cache.all(ROLES).items())])
        if rules != (role.get("rules") or []):
            yield Why(f"The ClusterRoles that {key} selects have other rules than it has")
            yield Update(ROLES, {**role, "rules": rules})


def gathered(role: Document, roles: list[Document]) -> list[Document]:
    """The rules of all roles that an aggregated role selects, without duplicates. Raises TooExpensive."""
    rules: dict[bytes, Document] = {}
    for source in sources_of(role, roles):
        for rule in source.get("rules") or ():
            text = orjson.dumps(rule, option=orjson.OPT_SORT_KEYS)
            charge(1 + len(text) // 50)
            rules.setdefault(text, rule)
    return list(rules.values())


def sources_of(role: Document, roles: list[Document]) -> list[Document]:
    """The roles whose rules an aggregated role takes: those that it selects.

    Roles that select each other in a cycle would exchange their rules without end. Each of them takes the
    rules of the plain roles that it reaches instead.
    """
    selected = selected_by(role, roles)
    reached: dict[str, Document] = {}
    waiting = selected[::-1]
    while waiting:
        other = waiting.pop()
        if other["metadata"]["name"] not in reached:
            reached[other["metadata"]["name"]] = other
            waiting += reversed(selected_by(other, roles))
    if role["metadata"]["name"] not in reached:
        return selected
    return [each for each in reached.values() if "aggregationRule" not in each]


def selected_by(role: Document, roles: list[Document]) -> list[Document]:
    """The other roles that a role selects, in the order of its selectors."""
    found = []
    for selector in get(role, "aggregationRule.clusterRoleSelectors", ()):
        wanted = from_label_selector(selector)
        charge(len(roles))
        found += [
            each for each in roles if each is not role and selects(wanted, each["metadata"].get("labels"))
        ]
    return found
