"""How much of a ResourceQuota an object uses.

Source: `pkg/quota/v1/evaluator/core` (pods.go, services.go, persistent_volume_claims.go), apiserver
`pkg/quota/v1/generic/evaluator.go`.
"""

from collections.abc import Collection, Iterable, Iterator

from ..kernel.clock import Instant, seconds
from ..kernel.cost import charge
from .amounts import Amount, Amounts, amounts_of, pod_amounts, total
from .document import Document, get
from .pod_state import is_finished
from .resource import Resource
from .resources import BY_PLURAL
from .times import instant_of

ONE = Amount(1000)
COMPUTE = ("cpu", "memory", "ephemeral-storage")
# If a quota limits one of these resources, every container must specify it.
DEMANDED = ("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory")
BY_NAME = (
    "configmaps",
    "persistentvolumeclaims",
    "pods",
    "replicationcontrollers",
    "resourcequotas",
    "secrets",
    "services",
)
STORAGE = "requests.storage"
OF_CLASS = ".storageclass.storage.k8s.io/"


def counted_plural(name: str) -> str:
    """The plural of the kind that a resource of a quota limits: "jobs" for "count/jobs.batch". That of
    a custom kind includes its group."""
    if name.startswith("count/"):
        qualified = name.removeprefix("count/")
        kind = BY_PLURAL.get(qualified.partition(".")[0])
        return kind.plural if kind is not None and kind.qualified() == qualified else qualified
    if name.startswith("services."):
        return "services"
    if name == STORAGE or OF_CLASS in name:
        return "persistentvolumeclaims"
    return name if name in BY_NAME else "pods"


def usage(kind: type[Resource], document: Document) -> Amounts:
    """What an object uses, by the resource names of a quota."""
    found = {f"count/{kind.qualified()}": ONE}
    if kind.plural in BY_NAME and not (kind.plural == "pods" and is_finished(document)):
        found[kind.plural] = ONE
        special = SPECIAL.get(kind.plural)
        if special is not None:
            found |= special(document["spec"])
    return found


def pod_usage(spec: Document) -> Amounts:
    """The requests and limits of a pod."""
    return resource_usage(pod_amounts(spec, "requests"), pod_amounts(spec, "limits"))


def resource_usage(requests: Amounts, limits: Amounts) -> Amounts:
    """Requests and limits by the resource names of a quota."""
    return {
        **{name: amount for name, amount in requests.items() if name in COMPUTE},
        **{f"requests.{name}": amount for name, amount in requests.items()},
        **{f"limits.{name}": amount for name, amount in limits.items() if name in COMPUTE},
    }


def service_usage(spec: Document) -> Amounts:
    """The node ports and load balancers of a Service."""
    kind, ports = spec.get("type"), len(spec.get("ports") or ())
    if kind == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is False:
        ports = sum("nodePort" in port for port in spec.get("ports") or ())
    found = {"services.nodeports": Amount(1000 * ports)} if kind in ("NodePort", "LoadBalancer") else {}
    return {**found, "services.loadbalancers": ONE} if kind == "LoadBalancer" else found


def claim_usage(spec: Document) -> Amounts:
    """The storage that a claim requests, also by its StorageClass."""
    storage = amounts_of(get(spec, "resources.requests")).get("storage")
    found = {} if storage is None else {STORAGE: storage}
    name = spec.get("storageClassName")
    if name:
        found |= {f"{name}{OF_CLASS}{part}": amount for part, amount in found.items()}
        found[f"{name}{OF_CLASS}persistentvolumeclaims"] = ONE
    return found


SPECIAL = {"pods": pod_usage, "services": service_usage, "persistentvolumeclaims": claim_usage}


def used_by(kind: type[Resource], documents: Iterable[Document], quota: Document, now: Instant) -> Amounts:
    """What all objects in the scope of the quota use together. A pod that outlasts its grace period, as on a
    node that is down, uses no resources."""
    found = Amounts()
    for document in documents:
        if in_scope(quota, kind, document):
            spec = document["spec"] if kind.plural == "pods" else {}
            charge(5 + 5 * (len(spec.get("containers", ())) + len(spec.get("initContainers", ()))))
            is_overdue = kind.plural == "pods" and is_past_grace(document, now)
            found = total(found, {"count/pods": ONE} if is_overdue else usage(kind, document))
    return found


def is_past_grace(pod: Document, now: Instant) -> bool:
    """Whether a deleted pod should be gone. Like upstream, it adds the grace period to a timestamp that
    already includes it."""
    metadata = pod["metadata"]
    deleted = instant_of(metadata.get("deletionTimestamp"))
    return deleted is not None and now > deleted + seconds(metadata.get("deletionGracePeriodSeconds") or 0)


def missing_resources(spec: Document, demanded: Collection[str]) -> dict[str, list[str]]:
    """The resources that containers of a pod must specify and do not: name → names of the containers."""
    found: dict[str, list[str]] = {}
    for container in [*(spec.get("containers") or ()), *(spec.get("initContainers") or ())]:
        charge(10 + len(demanded) // 8)
        resources = container.get("resources") or {}
        given = resource_usage(amounts_of(resources.get("requests")), amounts_of(resources.get("limits")))
        for name in demanded:
            if name in DEMANDED and name not in given:
                found.setdefault(name, []).append(container.get("name", ""))
    return found


def in_scope(quota: Document, kind: type[Resource], document: Document) -> bool:
    """Whether the object matches all scopes of the quota."""
    expressions = [
        *({"scopeName": scope, "operator": "Exists"} for scope in get(quota, "spec.scopes", ())),
        *get(quota, "spec.scopeSelector.matchExpressions", ()),
    ]
    charge(sum(1 + len(each.get("values", ())) // 20 for each in expressions))
    return all(matches_scope(each, kind, document) for each in expressions)


def matches_scope(expression: Document, kind: type[Resource], document: Document) -> bool:
    """Whether an object matches one scope. VolumeAttributesClass selects claims, and all others pods."""
    scope = expression["scopeName"]
    if kind.plural != ("persistentvolumeclaims" if scope == "VolumeAttributesClass" else "pods"):
        return False
    spec = document["spec"]
    match scope:
        case "Terminating":
            return spec.get("activeDeadlineSeconds") is not None
        case "NotTerminating":
            return spec.get("activeDeadlineSeconds") is None
        case "BestEffort":
            return get(document, "status.qosClass") == "BestEffort"
        case "NotBestEffort":
            return get(document, "status.qosClass") != "BestEffort"
        case "CrossNamespacePodAffinity":
            return any(term.get("namespaces") or "namespaceSelector" in term for term in affinity_terms(spec))
    name = spec.get("priorityClassName" if scope == "PriorityClass" else "volumeAttributesClassName") or None
    values = expression.get("values") or ()
    return {
        "In": name in values,
        "NotIn": name not in values,
        "Exists": name is not None,
        "DoesNotExist": name is None,
    }[expression["operator"]]


def affinity_terms(spec: Document) -> Iterator[Document]:
    """The required and preferred terms of a pod's affinity and anti-affinity to other pods."""
    for field in ("podAffinity", "podAntiAffinity"):
        for terms in get(spec, ("affinity", field), {}).values():
            yield from (term.get("podAffinityTerm", term) for term in terms)
