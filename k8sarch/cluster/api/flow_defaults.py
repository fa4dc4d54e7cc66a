"""The specs of the FlowSchemas and PriorityLevelConfigurations of a new cluster, by name.

Source: apiserver `pkg/apis/flowcontrol/bootstrap/default.go`, as kube-apiserver 1.34 serves them.
"""

from .document import Document

MANDATORY = EXEMPT, CATCH_ALL = "exempt", "catch-all"


def limited(shares: int, lendable: int, queues: int = 0, hand: int = 6) -> Document:
    queuing = {"queues": queues, "handSize": hand, "queueLengthLimit": 50}
    response = {"type": "Queue", "queuing": queuing} if queues else {"type": "Reject"}
    limits = {"nominalConcurrencyShares": shares, "limitResponse": response, "lendablePercent": lendable}
    return {"type": "Limited", "limited": limits}


def schema(level: str, precedence: int, method: str, subjects: list[Document], rules: Document) -> Document:
    return {
        "priorityLevelConfiguration": {"name": level},
        "matchingPrecedence": precedence,
        **({"distinguisherMethod": {"type": method}} if method else {}),
        "rules": [{"subjects": subjects, **rules}],
    }


def system(kind: str, *names: str) -> list[Document]:
    return [{"kind": kind, kind.lower(): {"name": f"system:{name}"}} for name in names]


EVERYONE, NODES = system("Group", "unauthenticated", "authenticated"), system("Group", "nodes")
MANAGER, SCHEDULER = system("User", "kube-controller-manager"), system("User", "kube-scheduler")
CONTROLLERS = [{"kind": "ServiceAccount", "serviceAccount": {"namespace": "kube-system", "name": "*"}}]
OBJECTS = {"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"], "clusterScope": True, "namespaces": ["*"]}
LEASES = {"verbs": ["*"], "apiGroups": ["coordination.k8s.io"], "resources": ["leases"], "namespaces": ["*"]}
ALL = {"resourceRules": [OBJECTS], "nonResourceRules": [{"verbs": ["*"], "nonResourceURLs": ["*"]}]}
PROBES = {"nonResourceRules": [{"verbs": ["get"], "nonResourceURLs": ["/healthz", "/readyz", "/livez"]}]}
ELECTIONS = {"resourceRules": [{**LEASES, "verbs": ["get", "create", "update"]}]}
HEARTBEATS = {
    "resourceRules": [{**OBJECTS, "apiGroups": [""], "resources": ["nodes", "nodes/status"]}, LEASES]
}

LEVELS: dict[str, Document] = {
    EXEMPT: {"type": "Exempt", "exempt": {"nominalConcurrencyShares": 0, "lendablePercent": 0}},
    "leader-election": limited(10, 0, 16, hand=4),
    "node-high": limited(40, 25, 64),
    "system": limited(30, 33, 64),
    "workload-high": limited(40, 50, 128),
    "workload-low": limited(100, 90, 128),
    "global-default": limited(20, 50, 128),
    CATCH_ALL: limited(5, 0),
}
SCHEMAS = {
    EXEMPT: schema(EXEMPT, 1, "", system("Group", "masters"), ALL),
    "probes": schema(EXEMPT, 2, "", EVERYONE, PROBES),
    "system-leader-election": schema(
        "leader-election", 100, "ByUser", [*MANAGER, *SCHEDULER, *CONTROLLERS], ELECTIONS
    ),
    "system-node-high": schema("node-high", 400, "ByUser", NODES, HEARTBEATS),
    "system-nodes": schema("system", 500, "ByUser", NODES, ALL),
    "kube-controller-manager": schema("workload-high", 800, "ByNamespace", MANAGER, ALL),
    "kube-scheduler": schema("workload-high", 800, "ByNamespace", SCHEDULER, ALL),
    "kube-system-service-accounts": schema("workload-high", 900, "ByNamespace", CONTROLLERS, ALL),
    "service-accounts": schema("workload-low", 9000, "ByUser", system("Group", "serviceaccounts"), ALL),
    "global-default": schema("global-default", 9900, "ByUser", EVERYONE, ALL),
    CATCH_ALL: schema(CATCH_ALL, 10000, "ByUser", EVERYONE, ALL),
}
