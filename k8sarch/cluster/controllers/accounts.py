"""The identity under which each controller sends its requests (--use-service-account-credentials).

The shared informers, and the token controller, use the identity of the process.
Source: k8s `cmd/kube-controller-manager/app`.
"""

from functools import lru_cache

from ..apiserver.authentication import ADD_ON_PREFIX, CONTROLLER_MANAGER, SYSTEM_ACCOUNT_PREFIX
from ..apiserver.bootstrap_policy import CONTROLLER_PREFIX, RULES

# controller → its service account in kube-system
ACCOUNTS = {
    "bootstrap-signer": "bootstrap-signer",
    "certificatesigningrequest-approving": "certificate-controller",
    "certificatesigningrequest-cleaner": "certificate-controller",
    "certificatesigningrequest-signing": "certificate-controller",
    "clusterrole-aggregation": "clusterrole-aggregation-controller",
    "cronjob": "cronjob-controller",
    "daemonset": "daemon-set-controller",
    "deployment": "deployment-controller",
    "disruption": "disruption-controller",
    "endpoints": "endpoint-controller",
    "endpointslice": "endpointslice-controller",
    "endpointslicemirroring": "endpointslicemirroring-controller",
    "ephemeral-volume": "ephemeral-volume-controller",
    "garbage-collector": "generic-garbage-collector",
    "horizontal-pod-autoscaler": "horizontal-pod-autoscaler",
    "job": "job-controller",
    "namespace": "namespace-controller",
    "node-ipam": "node-controller",
    "node-lifecycle": "node-controller",
    "persistentvolume-attach-detach": "attachdetach-controller",
    "persistentvolume-binder": "persistent-volume-binder",
    "pod-garbage-collector": "pod-garbage-collector",
    "replicaset": "replicaset-controller",
    "replicationcontroller": "replication-controller",
    "resourceclaim": "resource-claim-controller",
    "resourcequota": "resourcequota-controller",
    "root-ca-certificate-publisher": "root-ca-cert-publisher",
    "serviceaccount": "service-account-controller",
    "statefulset": "statefulset-controller",
    "taint-eviction": "node-controller",
    "token-cleaner": "token-cleaner",
    "ttl-after-finished": "ttl-after-finished-controller",
    "validatingadmissionpolicy-status": "validatingadmissionpolicy-status-controller",
}
WITHOUT_ACCOUNT = ("serviceaccount-token",)


def user_of(controller: str) -> str:
    """The user of a controller. Those that are not listed run in pods of their own in a real cluster."""
    if controller in ACCOUNTS:
        return SYSTEM_ACCOUNT_PREFIX + ACCOUNTS[controller]
    return CONTROLLER_MANAGER if controller in WITHOUT_ACCOUNT else ADD_ON_PREFIX + controller


def records_events(controller: str) -> bool:
    """Whether the role of a controller allows events. Otherwise the process records the simulation's own."""
    rules = RULES.get(CONTROLLER_PREFIX + ACCOUNTS.get(controller, ""))
    return rules is None or any("events" in rule["resources"] for rule in rules)


@lru_cache(maxsize=256)
def only_updates(controller: str, resource: str, subresource: str | None) -> bool:
    """Whether the default role of a controller has no right to patch a resource. Upstream, that controller
    replaces the whole object."""
    role = CONTROLLER_PREFIX + ACCOUNTS[controller] if controller in ACCOUNTS else CONTROLLER_MANAGER
    names = ("*", f"{resource}/{subresource}" if subresource else resource)
    return not any(
        "patch" in rule["verbs"] and name in rule["resources"]
        for rule in RULES.get(role, ())
        for name in names
    )
