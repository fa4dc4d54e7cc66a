"""Computes how many pods each ReplicaSet of a Deployment may have next.

Source: pkg/controller/deployment/util/deployment_util.go (ResolveFenceposts, NewRSNewReplicas,
GetReplicaSetProportion), rolling.go, v1.34.
"""

from typing import NamedTuple

from ..api.resources.deployment import RECREATE, resolve_int_or_percent


class Size(NamedTuple):
    """The numbers of a ReplicaSet that matter here. `max_replicas`: the value of its max-replicas
    annotation, or None."""

    name: str
    replicas: int
    available: int
    created: int = 0
    max_replicas: int | None = None


def resolved_limits(replicas: int, max_surge: int | str, max_unavailable: int | str) -> tuple[int, int]:
    """Return surge (rounded up) and unavailable (rounded down) as numbers. They are never both 0."""
    surge = resolve_int_or_percent(max_surge, replicas, rounded_up=True) or 0
    unavailable = resolve_int_or_percent(max_unavailable, replicas) or 0
    return (0, 1) if surge == 0 and unavailable == 0 else (surge, min(unavailable, replicas))


def new_size(strategy: str, replicas: int, surge: int, total: int, current: int) -> int:
    """Return the next size of the newest ReplicaSet. `total`: the replicas of all ReplicaSets; `current`:
    its own."""
    if strategy == RECREATE:
        return replicas
    room = replicas + surge - total
    if room <= 0:
        return current
    return current + min(room, replicas - current)


def is_shrinking(size: Size) -> bool:
    """Return whether the status of a ReplicaSet still counts pods that it is about to delete."""
    return size.available > size.replicas


def old_sizes(replicas: int, unavailable: int, newest: Size, old: list[Size]) -> dict[str, int]:
    """Return name → new size of the old ReplicaSets that can be scaled down now.

    Unavailable pods are removed first, then available ones; each time from the oldest ReplicaSet first.
    """
    if any(map(is_shrinking, (newest, *old))):
        return {}
    old = sorted(old, key=age)
    total = newest.replicas + sum(size.replicas for size in old)
    minimum = replicas - unavailable
    removable = total - minimum - (newest.replicas - newest.available)
    sizes = {size.name: size.replicas for size in old}
    if removable <= 0:
        return {}
    for size in old:  # removing unavailable pods does not reduce availability
        less = min(removable, size.replicas - size.available)
        if less > 0:
            sizes[size.name] -= less
            removable -= less
    spare = newest.available + sum(size.available for size in old) - minimum
    for size in old:
        less = min(sizes[size.name], spare)
        if less > 0:
            sizes[size.name] -= less
            spare -= less
    return {size.name: sizes[size.name] for size in old if sizes[size.name] != size.replicas}


def proportional_sizes(replicas: int, surge: int, sizes: list[Size]) -> dict[str, int]:
    """Return name → new size when a Deployment is scaled during a rollout. The change is distributed in
    proportion to the sizes."""
    allowed = replicas + surge if replicas > 0 else 0
    total = sum(size.replicas for size in sizes)
    to_add = allowed - total
    ordered = sorted(sizes, key=largest_newest if to_add > 0 else largest_oldest)
    result, added = {}, 0
    for size in ordered:
        left = to_add - added
        share = share_of(size, replicas, allowed) if left else 0
        share = min(share, left) if to_add > 0 else max(share, left)
        result[size.name] = size.replicas + share
        added += share
    if ordered and to_add != added:
        result[ordered[0].name] = max(result[ordered[0].name] + to_add - added, 0)
    return {size.name: result[size.name] for size in ordered if result[size.name] != size.replicas}


def share_of(size: Size, replicas: int, allowed: int) -> int:
    """Return by how much one ReplicaSet should change, before the total is limited."""
    if replicas == 0:
        return -size.replicas
    before = size.max_replicas or replicas
    # round half away from zero, as Go's integer.RoundToInt32 does
    return (2 * size.replicas * allowed + before) // (2 * before) - size.replicas


def age(size: Size) -> tuple[int, str]:
    """Sort key: oldest first."""
    return size.created, size.name


def largest_newest(size: Size) -> tuple[int, int, str]:
    """Sort key: largest first, then newest first."""
    return -size.replicas, -size.created, size.name


def largest_oldest(size: Size) -> tuple[int, int, str]:
    """Sort key: largest first, then oldest first."""
    return -size.replicas, size.created, size.name
