"""Turns objects, events and kubectl's output into lines that hold nothing random."""

import json
import re
from collections import Counter
from collections.abc import Callable, Iterator
from copy import deepcopy
from typing import Any

from k8sarch.cluster import Document

LETTERS = "[bcdfghjklmnpqrstvwxz2456789]"
RULES = [
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
        (r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| \+0000 UTC)", "TIME"),
        (r"\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d \+0000", "TIME"),
        (r"\b(10\.(9[6-9]|1[01]\d|244)|192\.168)\.\d+\.\d+", "IP"),
        (r"-\d{8}\b", "-MINUTE"),
        (rf"-{LETTERS}{{5}}\b", "-xxxxx"),
        (r"\b3[0-2]\d{3}\b", "NODEPORT"),
        (r"\bv1\.3\d\.\d+", "VERSION"),
        (r"\.[0-9a-f]{16}\b", ".STAMP"),
        (r"default-scheduler-\S+", "default-scheduler-HOST"),
        (r"\(combined from similar events\): ", ""),
    )
]
AGE = re.compile(r"(?<![\w=.:/-])(\d+m\d+s|\d+s|[1-9]m|<invalid>)(?![\w-])")
KUBELET_CONDITIONS = ("PodReadyToStartContainers", "Initialized", "ContainersReady")
DROPPED = {
    "uid",
    "resourceVersion",
    "managedFields",
    "creationTimestamp",
    "namespace",
    "lastProbeTime",
    "template",
    "jobTemplate",
    "data.spec",
    "kubectl.kubernetes.io/last-applied-configuration",
    "nodeInfo",
}
# These come from programs that only have a stand-in beside the real control plane.
OTHER_SOURCES = re.compile(r"kubelet|local-path|kube-proxy")
# These report races between controllers, which no two runs share.
RACES = re.compile(
    r"the object has been modified|Operation cannot be fulfilled|already exists|is being terminated"
)


def text(line: str, hashes: dict[str, tuple[str, int]], keeps_nodes: bool) -> str:
    """Replace what is random in a line.

    `hashes`: the hash of a template → its owner, and its number among that owner's templates.
    """
    for value, (_, number) in list(hashes.items()):
        line = line.replace(value, f"HASH{number}")
    for pattern, replacement in RULES:
        line = pattern.sub(replacement, line)
    return line if keeps_nodes else re.sub(r"worker-\d", "worker-N", line)


def output(printed: str, is_description: bool) -> list[str]:
    """kubectl's lines without their alignment and ages. Events in a description are compared elsewhere."""
    if is_description:
        printed = re.sub(r"(?m)^Events:.*(\n .*)*", "", printed)
    lines = (AGE.sub("AGE", " ".join(line.split())) for line in printed.splitlines())
    return [line for line in lines if line and not line.startswith("Warning: short name")]


def flat(value: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """(path, value) for every leaf. Items of a list go by their type or name, if they have one."""
    if isinstance(value, dict) and value:
        for key, inner in value.items():
            if key not in DROPPED and inner is not None:
                yield from flat(inner, f"{path}.{key}" if path else key)
    elif isinstance(value, list) and value and isinstance(value[0], dict):
        for item in value:
            key = item.get("type") or item.get("name") or item.get("key") or ""
            yield from flat({k: v for k, v in item.items() if v != key or len(item) == 1}, f"{path}[{key}]")
    else:
        yield path, value if isinstance(value, str) else json.dumps(value)


def trimmed(resource: str, item: Document) -> Document:
    """An object without what a kubelet writes, and without the defaults that have nothing to do with time."""
    item = {key: deepcopy(value) for key, value in item.items() if key not in ("kind", "apiVersion")}
    if resource == "pods":
        spec, status = item["spec"], item["status"]
        kept = ("hostname", "subdomain", "tolerations", "affinity", "priority", "schedulingGates")
        item["spec"] = {key: spec[key] for key in kept if key in spec}
        item["spec"]["containers"] = [
            {k: c.get(k) for k in ("name", "image", "env", "resources")} for c in spec["containers"]
        ]
        item["spec"]["claims"] = [
            v["persistentVolumeClaim"] for v in spec.get("volumes", []) if "persistentVolumeClaim" in v
        ]
        item["status"] = {
            key: status[key] for key in ("phase", "nominatedNodeName", "qosClass") if key in status
        }
        for condition in status.get("conditions", []):
            if (condition["type"], condition["status"]) == ("PodScheduled", "True"):
                condition.pop("observedGeneration", None)
        item["status"]["conditions"] = [
            {"type": "Ready", "status": c["status"]} if c["type"] == "Ready" else c
            for c in status.get("conditions", [])
            if c["type"] not in KUBELET_CONDITIONS
        ]
    elif resource == "nodes":
        item["status"] = {"conditions": item["status"]["conditions"]}
    elif resource == "controllerrevisions":
        del item["data"]
    elif resource == "secrets":
        item["data"] = sorted(item.get("data", {}))
    elif resource == "certificatesigningrequests":
        item["spec"] = {key: item["spec"].get(key) for key in ("username", "signerName")}
        item["status"] = {**item.get("status", {}), "certificate": "certificate" in item.get("status", {})}
    elif resource == "customresourcedefinitions":
        del item["spec"]["versions"]
    return item


def objects(resource: str, items: list[Document], plain: Callable[[str], str]) -> list[str]:
    """A line for each field. Objects whose names differ only by chance share their lines."""
    names = Counter(plain(item["metadata"]["name"]) for item in items)
    lines = {f"{name}: {count} of them" for name, count in names.items()}
    for item in items:
        name = plain(item["metadata"]["name"])
        lines |= {
            plain(f"{name} {path} = {value}")
            for path, value in flat(trimmed(resource, item))
            if path != "metadata.name"
        }
    return sorted(lines)


def events(items: list[Document], plain: Callable[[str], str]) -> list[str]:
    """A line for each event of a controller or of the scheduler."""
    lines = set()
    for event in items:
        source = event.get("source", {}).get("component") or event.get("reportingComponent", "")
        about = event["involvedObject"]
        if not OTHER_SOURCES.search(source) and not RACES.search(event.get("message", "")):
            head = f"{about['kind']}/{about['name']} {event['type']} {event['reason']} [{source}]"
            lines.add(plain(f"{head} {event.get('message', '')}"))
    return sorted(lines)
