"""Generates scenarios: random sequences of everyday commands on one workload.

All pods of a sequence are on one node, so that the outcome does not depend on the scheduler's random choices,
and sequences can share a real control plane. Each command waits until the last one has had its effect.
"""

from random import Random
from typing import Any

from tests.differential.scenarios import Scenario, Step

COMMANDS = 7  # in a sequence
IMAGES = ("nginx:1.27", "nginx:1.28", "nginx:1.29", "nginx:doesnotexist")
# Which pod a ReplicaSet removes is partly chance, so pods are compared by their numbers and states.
COMPARED = (
    r"of them$| spec\.(replicas|paused) | status\.(?!conditions.*(Time|message))|revision = |finalizers"
)
# The number of steps in which a rollout scales a ReplicaSet depends on which pod is ready first.
BY_CHANCE = r"HASH\d+ status\.observedGeneration"
RESOURCES = {
    "Deployment": "deployments replicasets pods",
    "StatefulSet": "statefulsets controllerrevisions pods",
    "DaemonSet": "daemonsets controllerrevisions pods",
}
CLEANUP = ("uncordon $NODE", "taint node $NODE test-")


def sequence(seed: int) -> Scenario:
    """Return the same scenario for the same seed."""
    random = Random(seed)
    kind = random.choice(("Deployment", "Deployment", "Deployment", "StatefulSet", "DaemonSet"))
    workload = {
        kind: "web",
        "spec": _spec(kind, random),
        "pod": {"nodeSelector": {"kubernetes.io/hostname": "$NODE"}},
    }
    look: Step = {
        "look": RESOURCES[kind],
        "only": COMPARED,
        "omit": BY_CHANCE,
        "quiet": 4,
        "seconds": 90,
        "settled": True,
    }
    steps: list[Step] = [{"make": workload}, look]
    for _ in range(COMMANDS):
        # The output of a command on several pods lists them in the order of their random names.
        steps += [{**_command(kind, workload, random), "only": "^exit code"}, look]
    return Scenario(f"sequence-{seed}", steps, CLEANUP, alone="node")


def _spec(kind: str, random: Random) -> dict[str, Any]:
    if kind == "DaemonSet":
        limits = random.choice(({"maxUnavailable": 1}, {"maxUnavailable": 0, "maxSurge": 1}))
        return {"updateStrategy": {"rollingUpdate": limits}}
    if kind == "StatefulSet":
        policy = random.choice(("OrderedReady", "Parallel"))
        return {"replicas": random.randint(1, 3), "serviceName": "web", "podManagementPolicy": policy}
    strategies = (
        {},
        {"type": "Recreate"},
        {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}},
        {"rollingUpdate": {"maxSurge": 2, "maxUnavailable": 0}},
        {"rollingUpdate": {"maxSurge": "50%", "maxUnavailable": "50%"}},
    )
    return {"replicas": random.randint(1, 5), "strategy": random.choice(strategies)}


def _command(kind: str, workload: dict[str, Any], random: Random) -> Step:
    name = f"{kind.lower()}/web"
    policy = random.choice(("background", "foreground", "orphan"))
    dependents = "replicasets" if kind == "Deployment" else "pods"
    weights = {
        f"set image {name} app={random.choice(IMAGES)}": 6,
        f"rollout undo {name}": 3,
        "label pods -l app=web app=stray --overwrite": 1,
        f"delete {name} --cascade={policy}": 1,
        f"delete {dependents} -l app=web --cascade={policy} --wait=false": 1,
        "cordon $NODE": 1,
        "uncordon $NODE": 1,
        f"taint node $NODE test=yes:{random.choice(('NoSchedule', 'NoExecute'))} --overwrite": 1,
        "taint node $NODE test-": 1,
        "apply": 2,
    }
    if kind != "DaemonSet":
        weights[f"scale {name} --replicas={random.randint(0, 6 if kind == 'Deployment' else 4)}"] = 5
    (line,) = random.choices(list(weights), list(weights.values()))
    return {"make": workload, "by": "apply"} if line == "apply" else {"k": line}
