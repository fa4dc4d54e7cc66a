"""Limits how fast and how far a HorizontalPodAutoscaler scales: stabilisation, policies, minimum, maximum.

Source: pkg/controller/podautoscaler/horizontal.go (normalizeDesiredReplicasWithBehaviors,
convertDesiredReplicasWithBehaviorRate, calculateScaleUpLimit), v1.34.
"""

from typing import NamedTuple

from ..api.document import Document
from ..api.resources import HorizontalPodAutoscaler
from ..kernel.clock import Instant, seconds

DOWN_WINDOW = 300  # --horizontal-pod-autoscaler-downscale-stabilization
KEPT = seconds(3600)  # the longest window


class Change(NamedTuple):
    """An earlier change of the size by `by` replicas."""

    at: Instant
    by: int


class Recommendation(NamedTuple):
    """An earlier recommendation: the size for which the metrics asked."""

    at: Instant
    replicas: int


class Decision(NamedTuple):
    """The new size of a workload, and the reason and message of its conditions AbleToScale (`able`) and
    ScalingLimited (`limited`)."""

    replicas: int
    able: tuple[str, str]
    limited: tuple[str, str]


WITHIN = "DesiredWithinRange", "the desired count is within the acceptable range"
TOO_MANY = "TooManyReplicas", "the desired replica count is more than the maximum replica count"
TOO_FEW = "TooFewReplicas", "the desired replica count is less than the minimum replica count"
TOO_FAST_UP = (
    "ScaleUpLimit",
    "the desired replica count is increasing faster than the maximum scale rate",
)
TOO_FAST_DOWN = (
    "ScaleDownLimit",
    "the desired replica count is decreasing faster than the maximum scale rate",
)
READY = "ReadyForNewScale", "recommended size matches current size"
STABILIZED_UP = (
    "ScaleUpStabilized",
    "recent recommendations were lower than current one, applying the lowest recent recommendation",
)
STABILIZED_DOWN = (
    "ScaleDownStabilized",
    "recent recommendations were higher than current one, applying the highest recent recommendation",
)


def rules_of(scaler: HorizontalPodAutoscaler, direction: str) -> Document:
    """Return the rules for scaleUp or scaleDown, or {}."""
    return (scaler.behavior or {}).get(direction) or {}


def stabilize_replicas(
    scaler: HorizontalPodAutoscaler,
    current: int,
    desired: int,
    recommended: list[Recommendation],
    changes: list[Change],
    now: Instant,
) -> Decision:
    """Return the new size of a workload that has `current` replicas and needs `desired`."""
    up_window = rules_of(scaler, "scaleUp").get("stabilizationWindowSeconds") or 0
    down_window = rules_of(scaler, "scaleDown").get("stabilizationWindowSeconds", DOWN_WINDOW)
    lowest = min([desired, *(each.replicas for each in recommended if each.at > now - seconds(up_window))])
    highest = max([desired, *(each.replicas for each in recommended if each.at > now - seconds(down_window))])
    size = min(max(current, lowest), highest)
    able = READY
    if size != desired:
        able = STABILIZED_UP if desired > size else STABILIZED_DOWN
    if size > current:
        limit = max(up_limit(scaler, current, changes, now), current)
        most = min(scaler.max_replicas, limit)
        if size > most:
            return Decision(most, able, TOO_FAST_UP if scaler.max_replicas > limit else TOO_MANY)
    elif size < current:
        limit = min(down_limit(scaler, current, changes, now), current)
        least = max(scaler.min_replicas, limit)
        if size < least:
            return Decision(least, able, TOO_FAST_DOWN if scaler.min_replicas < limit else TOO_FEW)
    return Decision(size, able, WITHIN)


def at_start(current: int, changes: list[Change], since: Instant) -> int:
    """Return the size before the changes after `since`."""
    return current - sum(change.by for change in changes if change.at > since)


def up_limit(scaler: HorizontalPodAutoscaler, current: int, changes: list[Change], now: Instant) -> int:
    """Return the size that the policies allow when growing."""
    rules = rules_of(scaler, "scaleUp")
    if not rules:
        return max(2 * current, 4)
    if rules.get("selectPolicy") == "Disabled":
        return current
    limits = []
    for policy in rules["policies"]:
        start, value = at_start(current, changes, now - seconds(policy["periodSeconds"])), policy["value"]
        limits.append(start + value if policy["type"] == "Pods" else -(-start * (100 + value) // 100))
    return min(limits) if rules.get("selectPolicy") == "Min" else max(limits)


def down_limit(scaler: HorizontalPodAutoscaler, current: int, changes: list[Change], now: Instant) -> int:
    """Return the size that the policies allow when shrinking."""
    rules = rules_of(scaler, "scaleDown")
    if not rules:
        return 0
    if rules.get("selectPolicy") == "Disabled":
        return current
    limits = []
    for policy in rules["policies"]:
        start, value = at_start(current, changes, now - seconds(policy["periodSeconds"])), policy["value"]
        limits.append(start - value if policy["type"] == "Pods" else start * (100 - value) // 100)
    return max(limits) if rules.get("selectPolicy") == "Min" else min(limits)
