"""The table of each component, and how the lines of a fact with several variants are chosen."""

from collections.abc import Callable
from typing import Any

from ..apiserver.facts import RequestRefused, RoutineRefused
from ..client.facts import LeadershipAcquired, RequestFailed, WarningReported
from ..controllers.facts import PlanMade
from ..etcd.facts import ElectionStarted, LeaderSteppedDown, MembershipChanged, RequestTimedOut
from ..kubelet.facts import NodeReadinessReported
from .control_plane import API_SERVER, CONTROLLER_MANAGER, SCHEDULER
from .etcd import ETCD
from .node import CONTAINERD, KINDNET, KUBE_PROXY, KUBELET

TABLES = {
    "runtime": CONTAINERD,
    "kubelet": KUBELET,
    "etcd": ETCD,
    "api-server": API_SERVER,
    "scheduler": SCHEDULER,
    "controller-manager": CONTROLLER_MANAGER,
    "kube-proxy": KUBE_PROXY,
    "network-plugin": KINDNET,
}
VARIANTS: dict[type, Callable[[Any], object]] = {
    ElectionStarted: lambda fact: fact.pre,
    LeadershipAcquired: lambda fact: fact.is_elected,
    LeaderSteppedDown: lambda fact: fact.later_term,
    MembershipChanged: lambda fact: fact.action,
    NodeReadinessReported: lambda fact: "runtime is down" in fact.message,
    PlanMade: lambda fact: fact.controller,
    RequestFailed: lambda fact: (
        fact.verb if fact.verb in ("list", "watch") else f"{fact.verb} {fact.resource}"
    ),
    RequestRefused: lambda fact: fact.message.startswith("etcdserver:"),
    RequestTimedOut: lambda fact: fact.write,
    RoutineRefused: lambda fact: fact.message.startswith("etcdserver:"),
    WarningReported: lambda fact: fact.reason,
}
