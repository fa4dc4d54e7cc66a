"""The fields of a row that depend on its kind. Each reader gets `spec`, `status` and the whole object."""

from collections.abc import Callable
from itertools import islice

from k8sarch.cluster.api.conditions import condition_status, find_condition
from k8sarch.cluster.api.document import Document, get
from k8sarch.cluster.api.resources import BY_PLURAL
from k8sarch.cluster.api.selectors import format_selector, from_label_selector, from_map
from k8sarch.cluster.api.times import instant_of
from k8sarch.cluster.controllers.annotations import annotated_number

from .documents import ITEMS_MAX, shorten
from .rows import AutoscalerUsage, KindFields

WEBHOOKS = ("validatingwebhookconfigurations", "mutatingwebhookconfigurations")


def read_workload(spec: Document, status: Document, document: Document) -> KindFields:
    containers = ((spec.get("template") or {}).get("spec") or {}).get("containers") or [{}]
    return {
        "wants": spec.get("replicas", 1),
        "ready": status.get("readyReplicas", 0),
        "image": shorten(containers[0].get("image", "").rpartition("/")[2]),
    }


def read_deployment(spec: Document, status: Document, document: Document) -> KindFields:
    rolling = (spec.get("strategy") or {}).get("rollingUpdate")
    limits = (
        (shorten(rolling.get("maxSurge"), 8), shorten(rolling.get("maxUnavailable"), 8)) if rolling else None
    )
    return read_workload(spec, status, document) | {
        "limits": limits,
        "paused": bool(spec.get("paused")),
        "stuck": condition_status(document, "Progressing") == "False",
    }


def read_replica_set(spec: Document, status: Document, document: Document) -> KindFields:
    revision = annotated_number(document, "deployment.kubernetes.io/revision", 0)
    return read_workload(spec, status, document) | {"revision": revision}


def read_stateful_set(spec: Document, status: Document, document: Document) -> KindFields:
    templates = (spec.get("volumeClaimTemplates") or ())[:ITEMS_MAX]
    return read_workload(spec, status, document) | {
        "first": (spec.get("ordinals") or {}).get("start", 0),
        "claims": [shorten((template.get("metadata") or {}).get("name", "")) for template in templates],
    }


def read_daemon_set(spec: Document, status: Document, document: Document) -> KindFields:
    return read_workload(spec, status, document) | {
        "wants": status.get("desiredNumberScheduled", 0),
        "ready": status.get("numberReady", 0),
    }


def read_job(spec: Document, status: Document, document: Document) -> KindFields:
    end: Document = next(
        (
            condition
            for condition in status.get("conditions") or ()
            if condition.get("type") in ("Complete", "Failed") and condition.get("status") == "True"
        ),
        {},
    )
    return read_workload(spec, status, document) | {
        "wants": spec.get("completions", 1),
        "succeeded": status.get("succeeded", 0),
        "failed": status.get("failed", 0),
        "limit": spec.get("backoffLimit"),
        "paused": bool(spec.get("suspend")),
        "outcome": end.get("type", ""),
        "reason": shorten(end.get("reason", "")),
    }


def read_cron_job(spec: Document, status: Document, document: Document) -> KindFields:
    return {
        "schedule": shorten(spec.get("schedule", "")),
        "paused": bool(spec.get("suspend")),
        "last": instant_of(status.get("lastScheduleTime")),
    }


def read_service(spec: Document, status: Document, document: Document) -> KindFields:
    return {
        "selector": shorten(format_selector(from_map(spec["selector"]))) if spec.get("selector") else "",
        "headless": spec.get("clusterIP") == "None",
    }


def read_claim(spec: Document, status: Document, document: Document) -> KindFields:
    size = ((spec.get("resources") or {}).get("requests") or {}).get("storage", "")
    return {"phase": shorten(status.get("phase", "Pending")), "size": shorten(size)}


def read_namespace(spec: Document, status: Document, document: Document) -> KindFields:
    return {}


def read_quota(spec: Document, status: Document, document: Document) -> KindFields:
    used = status.get("used") or {}
    limits = islice((spec.get("hard") or {}).items(), ITEMS_MAX)
    return {"amounts": [(shorten(name), shorten(used.get(name, "")), shorten(hard)) for name, hard in limits]}


def read_budget(spec: Document, status: Document, document: Document) -> KindFields:
    name = "minAvailable" if "minAvailable" in spec else "maxUnavailable"
    return {
        "rule": f"{name}: {shorten(spec[name])}" if name in spec else "",
        "selector": shorten(format_selector(from_label_selector(spec.get("selector") or {}))),
        "healthy": status.get("currentHealthy", 0),
        "allowed": status.get("disruptionsAllowed", 0),
    }


def read_autoscaler(spec: Document, status: Document, document: Document) -> KindFields:
    return {
        "range": (spec.get("minReplicas", 1), spec.get("maxReplicas")),
        "usage": read_usage(spec, status),
        "waits": (find_condition(document, "AbleToScale") or {}).get("reason") == "ScaleDownStabilized",
    }


def read_usage(spec: Document, status: Document) -> AutoscalerUsage | None:
    wanted: Document = next(iter(spec.get("metrics") or ()), {})
    measured: Document = next(iter(status.get("currentMetrics") or ()), {})
    values = (
        get(wanted, "resource.name"),
        get(wanted, "resource.target.averageUtilization"),
        get(measured, "resource.current.averageUtilization"),
        get(measured, "resource.current.averageValue"),
    )
    if None in values:
        return None
    name, target, percent, amount = (shorten(value, 16) for value in values)
    return {"name": name, "target": target, "percent": percent, "amount": amount}


def read_config_map(spec: Document, status: Document, document: Document) -> KindFields:
    entries = islice((document.get("data") or {}).items(), ITEMS_MAX)
    return {"entries": [(shorten(name), shorten(value, 24)) for name, value in entries]}


def read_secret(spec: Document, status: Document, document: Document) -> KindFields:
    return {"entries": [(shorten(name), "•••") for name in islice(document.get("data") or {}, ITEMS_MAX)]}


def read_webhook(spec: Document, status: Document, document: Document) -> KindFields:
    first = (document.get("webhooks") or [{}])[0]
    rule = (first.get("rules") or [{}])[0]
    target = (first.get("clientConfig") or {}).get("service")
    selector = format_selector(from_label_selector(first.get("namespaceSelector") or {}))
    return {
        "webhook": shorten(first.get("name", "")),
        "checks": shorten(
            f"{', '.join(rule.get('operations') or ())} {', '.join(rule.get('resources') or ())}"
        ),
        "service": shorten(f"{target.get('namespace')}/{target.get('name')}", 130) if target else "",
        "policy": shorten(first.get("failurePolicy", "Fail")),
        "selector": shorten(selector.replace("kubernetes.io/metadata.name", "name")),
    }


def read_custom_object(document: Document) -> KindFields:
    """Return the first plain fields of the spec, which can have any form."""
    spec = document.get("spec")
    fields = islice(spec.items(), ITEMS_MAX) if isinstance(spec, dict) else ()
    return {
        "entries": [(shorten(name), shorten(value)) for name, value in fields if isinstance(value, str | int)]
    }


READERS: dict[str, Callable[[Document, Document, Document], KindFields]] = {
    "deployments": read_deployment,
    "replicasets": read_replica_set,
    "replicationcontrollers": read_workload,
    "statefulsets": read_stateful_set,
    "daemonsets": read_daemon_set,
    "jobs": read_job,
    "cronjobs": read_cron_job,
    "services": read_service,
    "persistentvolumeclaims": read_claim,
    "namespaces": read_namespace,
    "resourcequotas": read_quota,
    "poddisruptionbudgets": read_budget,
    "horizontalpodautoscalers": read_autoscaler,
    "configmaps": read_config_map,
    "secrets": read_secret,
    **dict.fromkeys(WEBHOOKS, read_webhook),
}


def read_kind_fields(resource: str, document: Document, *, hides: bool) -> KindFields:
    if resource not in BY_PLURAL:
        return read_custom_object(document)
    if resource not in READERS or (hides and resource == "configmaps"):
        return {}  # a wrong setting can be the cause of an incident
    return READERS[resource](document.get("spec") or {}, document.get("status") or {}, document)
