"""Describes pods and Deployments."""

from typing import Any

from ...api.document import Document, get
from ...api.resource import human_age
from ...api.selectors import format_selector, from_label_selector
from ...kernel.clock import Instant
from .containers import containers, spread_constraints, template, volumes
from .text import (
    Related,
    annotations,
    conditions,
    controlled_by,
    head,
    is_owner,
    labels,
    seccomp,
    time_text,
    tolerations,
)


def pod(document: Document, related: Related, now: Instant) -> list[str]:
    metadata, spec, status = document["metadata"], document["spec"], document.get("status") or {}
    account, node = spec.get("serviceAccountName"), spec.get("nodeName")
    lines = [f"Name:\t{metadata['name']}", f"Namespace:\t{metadata['namespace']}"]
    lines += [f"Priority:\t{spec['priority']}"] if "priority" in spec else []
    lines += [f"Priority Class Name:\t{spec['priorityClassName']}"] if spec.get("priorityClassName") else []
    lines += [f"Service Account:\t{account}"] if account else []
    lines.append(f"Node:\t{node}/{status.get('hostIP', '')}" if node else "Node:\t<none>")
    lines += [f"Start Time:\t{time_text(status['startTime'])}"] if status.get("startTime") else []
    lines += labels("Labels", metadata.get("labels"))
    lines += annotations("Annotations", metadata.get("annotations"))
    if metadata.get("deletionTimestamp") and status.get("phase") not in ("Failed", "Succeeded"):
        lines += [
            f"Status:\tTerminating (lasts {human_age(metadata['deletionTimestamp'], now)})",
            f"Termination Grace Period:\t{metadata.get('deletionGracePeriodSeconds', 0)}s",
        ]
    else:
        lines.append(f"Status:\t{status.get('phase', '')}")
    lines += [
        f"{name}:\t{status[name.lower()]}" for name in ("Reason", "Message") if status.get(name.lower())
    ]
    lines += seccomp(spec)
    lines.append(f"IP:\t{status.get('podIP', '')}")
    addresses = status.get("podIPs") or ()
    lines += ["IPs:", *(f"  IP:\t{each['ip']}" for each in addresses)] if addresses else ["IPs:\t<none>"]
    lines += controlled_by(document)
    lines += [f"NominatedNodeName:\t{status['nominatedNodeName']}"] if status.get("nominatedNodeName") else []
    return [
        *lines,
        *containers(spec, status, pod=document),
        *readiness_gates(document),
        *conditions(document, with_reason=False),
        *volumes(spec),
        f"QoS Class:\t{status.get('qosClass', '')}",
        *labels("Node-Selectors", spec.get("nodeSelector")),
        *tolerations("Tolerations", spec.get("tolerations")),
        *spread_constraints(spec),
    ]


def readiness_gates(pod: Document) -> list[str]:
    states = {each["type"]: each["status"] for each in get(pod, "status.conditions", ())}
    gates = [each["conditionType"] for each in get(pod, "spec.readinessGates", ())]
    rows = [f"  {gate} \t{states.get(gate, '<none>')} " for gate in gates]
    return ["Readiness Gates:", "  Type\tStatus", *rows] if rows else []


def deployment(document: Document, related: Related, now: Instant) -> list[str]:
    spec, status = document["spec"], document.get("status") or {}
    metadata = document["metadata"]
    rolling = get(spec, "strategy.rollingUpdate")
    counts = " | ".join(
        f"{number} {name}"
        for name, number in (
            ("desired", spec.get("replicas", 1)),
            ("updated", status.get("updatedReplicas", 0)),
            ("total", status.get("replicas", 0)),
            ("available", status.get("availableReplicas", 0)),
            ("unavailable", status.get("unavailableReplicas", 0)),
        )
    )
    new: list[str] = []
    old: list[str] = []
    for each in related["replicasets"]:
        if is_owner(document, each):
            created = f"{get(each, 'status.replicas', 0)}/{each['spec']['replicas']} replicas created"
            known = new if bare_template(each) == bare_template(document) else old
            known.append(f"{each['metadata']['name']} ({created})")
    return [
        f"Name:\t{metadata['name']}",
        f"Namespace:\t{metadata['namespace']}",
        f"CreationTimestamp:\t{time_text(metadata['creationTimestamp'])}",
        *head(document)[2:],
        f"Selector:\t{format_selector(from_label_selector(spec.get('selector')))}",
        f"Replicas:\t{counts}",
        f"StrategyType:\t{get(spec, 'strategy.type', '')}",
        f"MinReadySeconds:\t{spec.get('minReadySeconds', 0)}",
        *(
            [
                f"RollingUpdateStrategy:\t{rolling.get('maxUnavailable')} max unavailable, "
                f"{rolling.get('maxSurge')} max surge"
            ]
            if rolling
            else []
        ),
        *template(document),
        *conditions(document),
        *(
            [
                f"OldReplicaSets:\t{', '.join(old) or '<none>'}",
                f"NewReplicaSet:\t{', '.join(new) or '<none>'}",
            ]
            if old or new
            else []
        ),
    ]


def bare_template(document: Document) -> tuple[Any, Any]:
    """The labels and the spec of a pod template, without the hash that a ReplicaSet adds."""
    found = document["spec"]["template"]
    given = dict(get(found, "metadata.labels") or {})
    given.pop("pod-template-hash", None)
    return given, found.get("spec")
