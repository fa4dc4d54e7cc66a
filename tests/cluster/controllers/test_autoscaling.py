"""How many replicas a HorizontalPodAutoscaler computes from the usage of pods, and how fast it scales."""

import pytest

from k8sarch.cluster.api.resources import HorizontalPodAutoscaler
from k8sarch.cluster.api.times import timestamp
from k8sarch.cluster.controllers.replica_calculator import Unknown, proposal_for
from k8sarch.cluster.controllers.scaling_rules import Change, Recommendation, stabilize_replicas
from k8sarch.cluster.kernel.clock import minutes, seconds

NOW = minutes(60)
CPU = {
    "type": "Resource",
    "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}},
}


def pod(name: str, is_ready: bool = True) -> dict:
    ready = {"type": "Ready", "status": str(is_ready), "lastTransitionTime": timestamp(minutes(1))}
    return {
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {"containers": [{"name": "web", "resources": {"requests": {"cpu": "100m"}}}]},
        "status": {"phase": "Running", "startTime": timestamp(minutes(1)), "conditions": [ready]},
    }


def measured(**usage: str) -> dict:
    return {
        name: {"timestamp": timestamp(NOW), "containers": [{"name": "web", "usage": {"cpu": cpu}}]}
        for name, cpu in usage.items()
    }


@pytest.mark.parametrize(
    "usage, size",
    [
        ({"a": "50m", "b": "50m"}, 2),
        ({"a": "54m", "b": "54m"}, 2),  # within the tolerance of 10 %
        ({"a": "100m", "b": "100m"}, 4),
        ({"a": "10m", "b": "10m"}, 1),
        ({"a": "100m"}, 2),  # b is unknown, and might use nothing
        ({"a": "10m"}, 2),  # b is unknown, and might use all
    ],
)
def test_the_size_follows_the_usage(usage, size):
    assert proposal_for(CPU, 2, [pod("a"), pod("b")], measured(**usage), NOW, {}).replicas == size


def test_without_metrics_there_is_no_size():
    with pytest.raises(Unknown, match="no metrics returned from resource metrics API"):
        proposal_for(CPU, 1, [pod("a")], {}, NOW, {})


def scaler(**spec) -> HorizontalPodAutoscaler:
    return HorizontalPodAutoscaler({"spec": {"minReplicas": 1, "maxReplicas": 50, **spec}})


def test_growth_is_at_most_twofold_at_a_time():
    decision = stabilize_replicas(scaler(), 5, 40, [], [], NOW)
    assert decision.replicas == 10 and decision.limited[0] == "ScaleUpLimit"


def test_it_shrinks_only_after_five_minutes():
    recent, old = Recommendation(NOW - minutes(4), 8), Recommendation(NOW - minutes(6), 8)
    held = stabilize_replicas(scaler(), 8, 2, [recent], [], NOW)
    assert held.replicas == 8 and held.able[0] == "ScaleDownStabilized"
    assert stabilize_replicas(scaler(), 8, 2, [old], [], NOW).replicas == 2


def test_a_policy_limits_the_change_in_its_period():
    down = {"selectPolicy": "Max", "policies": [{"type": "Pods", "value": 2, "periodSeconds": 60}]}
    rules = scaler(behavior={"scaleDown": {"stabilizationWindowSeconds": 0, **down}})
    assert stabilize_replicas(rules, 8, 2, [], [], NOW).replicas == 6
    assert stabilize_replicas(rules, 6, 2, [], [Change(NOW - seconds(30), -2)], NOW).replicas == 6


@pytest.mark.parametrize("direction, size", [("scaleUp", 2), ("scaleDown", 3)])
def test_each_direction_has_its_own_tolerance(direction, size):
    behavior = {direction: {"tolerance": "500m"}}

    assert (
        proposal_for(CPU, 2, [pod("a"), pod("b")], measured(a="70m", b="70m"), NOW, behavior).replicas == size
    )
