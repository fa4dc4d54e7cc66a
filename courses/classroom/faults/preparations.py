"""Group clusters by what their learners had prepared for a fault, and describe the groups.

`k8sarch/sandbox/projection/prepared.py` provides [[what, value]] for each cluster, the most important first.
Clusters with the same preparation form a group, and only differences within the class are named; without
any, only whether the learners had changed their clusters. If there would be too many groups, the least
important differences are ignored, and then the smallest groups are combined.
"""

import json
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

from django.utils.translation import gettext as _

GROUPS_MAX = 4
"""As many colours and line styles as people can tell apart on a projector."""

Prepared = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Group:
    """Clusters with the same preparation. `members` are indexes into the input, `words` describe the
    preparation.
    """

    members: tuple[int, ...]
    words: tuple[str, ...]


def group_by_preparation(all_prepared: Sequence[Iterable[Sequence[Any]]], where: str) -> list[Group]:
    """The groups, the largest first. `where` names what the fault hit."""
    facts = [facts_of(prepared) for prepared in all_prepared]
    known = [each for each in facts if each]
    differing = [key for key in keys_of(known) if len({as_text(each.get(key)) for each in known}) > 1]
    while len(differing) > 1 and len({signature(each, differing) for each in facts}) > GROUPS_MAX:
        differing.pop()
    counts = Counter(signature(each, differing) for each in facts)
    groups = []
    signatures = [
        group_key for group_key, _count in sorted(counts.items(), key=lambda pair: (-pair[1], pair[0]))
    ]
    shown = signatures if len(signatures) <= GROUPS_MAX else signatures[: GROUPS_MAX - 1]
    for group_key in shown:
        members = tuple(index for index, each in enumerate(facts) if signature(each, differing) == group_key)
        first = facts[members[0]]
        words = tuple(describe(key, first[key], where, first) for key in differing if key in first)
        if not first or (not differing and len(known) < len(facts)):
            words = (_("unknown preparation"),)
        elif not differing and "changed" in first:
            words = (describe("changed", first["changed"], where),)
        groups.append(Group(members, words))
    others = tuple(index for index, each in enumerate(facts) if signature(each, differing) not in shown)
    return [*groups, Group(others, (_("other preparations"),))] if others else groups


def facts_of(prepared: Iterable[Sequence[Any]]) -> Prepared:
    """The preparation as a dict. Each app's replicas have a key of their own."""
    facts: Prepared = {}
    for what, value in prepared:
        if what == "replicas":
            facts |= {f"replicas {app}": count for app, count in value}
        else:
            facts[what] = value
    return facts


def keys_of(facts: Iterable[Prepared]) -> list[str]:
    """All keys, the most important first. Some clusters lack a key, so its place in a list decides."""
    places: dict[str, int] = {}
    for each in facts:
        for place, key in enumerate(each):
            places[key] = max(places.get(key, 0), place)
    return sorted(places, key=lambda key: places[key])


def signature(facts: Prepared, keys: Iterable[str]) -> tuple[str, ...]:
    """Clusters with equal signatures belong to one group."""
    return tuple(as_text(facts.get(key)) for key in keys)


def as_text(value: Any) -> str:
    """A value in a form that can be compared and sorted."""
    return json.dumps(value)


def describe(key: str, value: Any, where: str, others: Mapping[str, Any] = MappingProxyType({})) -> str:
    """One preparation in words. `others` has all preparations of the cluster."""
    if key == "changed":
        return _("changed by the learner before the fault") if value else _("unchanged before the fault")
    if key == "down":
        return _("%(machines)s down already") % {"machines": join_names(value)}
    if key == "inside":
        if not value and others.get("idle"):
            return _("no app had all its replicas in %(where)s") % {"where": where}
        if not value:
            return _("every app had replicas outside %(where)s") % {"where": where}
        return _("all of %(apps)s in %(where)s") % {"apps": join_names(value), "where": where}
    if key == "idle":
        return _("no pod of %(apps)s was ready") % {"apps": join_names(value)}
    if key == "tolerations":
        shortest, longest = value
        if shortest is None:
            return _("tolerations without a time limit")
        if longest is None:
            return _("tolerations of %(shortest)d s or without a limit") % {"shortest": shortest}
        if shortest == longest:
            return _("tolerations of %(seconds)d s") % {"seconds": shortest}
        return _("tolerations of %(shortest)d to %(longest)d s") % {"shortest": shortest, "longest": longest}
    app = key.removeprefix("replicas ")
    if value == 1:
        return _("1 replica of %(app)s") % {"app": app}
    return _("%(count)d replicas of %(app)s") % {"count": value, "app": app}


def join_names(names: Sequence[str]) -> str:
    """Join names as "a, b and c"."""
    if len(names) < 2:
        return "".join(names)
    return _("%(some)s and %(last)s") % {"some": ", ".join(names[:-1]), "last": names[-1]}
