"""Defaults for pod specs, and the validation rules that involve several parts of a spec.

The rules for single fields are in `field_rules`.

Source: `pkg/apis/core/v1/defaults.go`, `pkg/apis/core/validation/validation.go`.
Simplified: upstream limits a pod only by etcd's 1.5 MiB; here a pod has at most 20 containers, 100
tolerations, 10 terms of pod affinity, 10 of anti-affinity, 200 values in its affinity and spread
constraints, and 32 KiB, because hundreds of pods can share one template.
"""

import re
from collections.abc import Iterator, Sequence
from operator import is_not
from typing import Any

import orjson

from .document import Document, get
from .errors import Problem, duplicate, forbidden, invalid, required, too_many
from .quantity import thousandths
from .validation import name_problem

CONTAINER_FIELDS = ("containers", "initContainers", "ephemeralContainers")
CONTAINERS_MAX = 20
BYTES_MAX = 32 * 1024
TOLERATIONS_MAX = 100
POD_TERMS_MAX = 10  # of pod affinity, and as many of pod anti-affinity
PLACEMENT_VALUES_MAX = 200  # the scheduler compares each of them with every pod or every node

POD_DEFAULTS: Document = {
    "restartPolicy": "Always",
    "terminationGracePeriodSeconds": 30,
    "dnsPolicy": "ClusterFirst",
    "securityContext": {},
    "schedulerName": "default-scheduler",
    "enableServiceLinks": True,
}
TEMPLATE_DEFAULTS: Document = {
    key: value for key, value in POD_DEFAULTS.items() if key != "enableServiceLinks"
}
CONTAINER_DEFAULTS: Document = {
    "resources": {},
    "terminationMessagePath": "/dev/termination-log",
    "terminationMessagePolicy": "File",
}
PROBE_DEFAULTS: Document = {
    "timeoutSeconds": 1,
    "periodSeconds": 10,
    "successThreshold": 1,
    "failureThreshold": 3,
}
PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
INNER_DEFAULTS: dict[str, Document] = {  # by the name of the field that holds the struct
    **dict.fromkeys(PROBES, PROBE_DEFAULTS),
    "httpGet": {"path": "/", "scheme": "HTTP"},
    "grpc": {"service": ""},
    "fieldRef": {"apiVersion": "v1"},
    "resourceFieldRef": {"divisor": "0"},
    "serviceAccountToken": {"expirationSeconds": 3600},
}
MIRROR = "kubernetes.io/config.mirror"
DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
NOT_FOR_INIT = "may not be set for init containers without restartPolicy=Always"
EVERY_ADDRESS = "0.0.0.0"  # noqa: S104 - compared, never bound
SYSTEM_CRITICAL = 2_000_000_000  # the lowest priority of pods that belong to the system
EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")


def defaulted_pod_spec(spec: Document, defaults: Document = POD_DEFAULTS) -> Document:
    """The spec with all default values; the same object when nothing is missing."""
    changes: Document = {}
    for key in CONTAINER_FIELDS:
        containers = spec.get(key)
        if containers:
            filled = [defaulted_container(container) for container in containers]
            # A template gets no requests, so that its pods follow a later change of its limits.
            if defaults is POD_DEFAULTS:
                filled = [with_requests(container) for container in filled]
                if spec.get("hostNetwork"):
                    filled = [with_host_ports(container) for container in filled]
            if any(map(is_not, filled, containers)):
                changes[key] = filled
    if volumes := spec.get("volumes"):
        filled = [defaulted_volume(volume) for volume in volumes]
        if filled != volumes:
            changes["volumes"] = filled
    if account := spec.get("serviceAccountName") or spec.get("serviceAccount"):
        names = ("serviceAccountName", "serviceAccount")  # the second is deprecated
        changes |= {name: account for name in names if spec.get(name) != account}
    if spec.get("terminationGracePeriodSeconds", 0) < 0:
        changes["terminationGracePeriodSeconds"] = 1
    if not changes and defaults.keys() <= spec.keys():
        return spec
    return {**defaults, **spec, **changes}


def defaulted_container(container: Document) -> Document:
    """The container with all default values."""
    changes: Document = {key: value for key, value in CONTAINER_DEFAULTS.items() if key not in container}
    if "imagePullPolicy" not in container:
        image = container.get("image", "")
        tag = image.rpartition("/")[2].partition(":")[2]
        changes["imagePullPolicy"] = (
            "Always" if "@" not in image and tag in ("", "latest") else "IfNotPresent"
        )
    ports = container.get("ports")
    if ports and any("protocol" not in port for port in ports):
        changes["ports"] = [port if "protocol" in port else {**port, "protocol": "TCP"} for port in ports]
    for name in (*PROBES, "lifecycle", "env"):
        if name in container and (filled := with_inner_defaults(name, container[name])) != container[name]:
            changes[name] = filled
    return {**container, **changes} if changes else container


def with_inner_defaults(field: str, value: Any) -> Any:
    """Return `value` with INNER_DEFAULTS applied recursively. `field` is the name of its field."""
    if isinstance(value, list):
        return [with_inner_defaults(field, item) for item in value]
    if not isinstance(value, dict):
        return value
    filled = {inner: with_inner_defaults(inner, each) for inner, each in value.items()}
    return {**INNER_DEFAULTS.get(field, {}), **filled}


def defaulted_volume(volume: Document) -> Document:
    """The volume with all default values. A volume without a source becomes an emptyDir."""
    if volume.keys() <= {"name"}:
        return {**volume, "emptyDir": {}}
    filled = dict(volume)
    for source in ("configMap", "secret", "downwardAPI", "projected"):
        if source in volume:
            filled[source] = {"defaultMode": 0o644, **with_inner_defaults(source, volume[source])}
    if "hostPath" in volume:
        filled["hostPath"] = {"type": "", **volume["hostPath"]}
    if (claim := get(volume, "ephemeral.volumeClaimTemplate")) is not None:
        spec = {"volumeMode": "Filesystem", **(claim.get("spec") or {})}
        filled["ephemeral"] = {"volumeClaimTemplate": {"metadata": {}, **claim, "spec": spec}}
    return filled


def with_host_ports(container: Document) -> Document:
    """Return the container with a `hostPort` for each port, as `hostNetwork` requires."""
    if all("hostPort" in port for port in container.get("ports") or ()):
        return container
    return {
        **container,
        "ports": [{"hostPort": port["containerPort"], **port} for port in container["ports"]],
    }


def with_requests(container: Document) -> Document:
    """The container with its limits in place of missing requests."""
    resources = container.get("resources") or {}
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    if limits.keys() <= requests.keys():
        return container
    return {**container, "resources": {**resources, "requests": {**limits, **requests}}}


def port_mappings(spec: Document) -> tuple[tuple[str, int, int], ...]:
    """The protocol, the port of the node and the port of the pod, for each `hostPort`."""
    return tuple(
        (port.get("protocol", "TCP"), port["hostPort"], port["containerPort"])
        for container in spec["containers"]
        for port in container.get("ports") or ()
        if port.get("hostPort")
    )


def defaulted_template(template: Document) -> Document:
    """The pod template with all default values."""
    spec = template.get("spec") or {}
    filled = defaulted_pod_spec(spec, TEMPLATE_DEFAULTS)
    metadata = template.get("metadata")
    if filled is spec and metadata is not None:
        return template
    return {**template, "metadata": metadata or {}, "spec": filled}


def quality_of_service(spec: Document) -> str:
    """The QoS class: Guaranteed, Burstable or BestEffort.

    Source: `pkg/apis/core/v1/helper/qos/qos.go`.
    """
    asks, guaranteed = False, True
    for container in [*(spec.get("containers") or ()), *(spec.get("initContainers") or ())]:
        resources = container.get("resources") or {}
        limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
        for name in ("cpu", "memory"):
            limit = thousandths(limits.get(name, 0))  # a zero counts as not set
            request = thousandths(requests[name]) if name in requests else limit
            asks = asks or limit > 0 or request > 0
            guaranteed = guaranteed and request == limit > 0
    if not asks:
        return "BestEffort"
    return "Guaranteed" if guaranteed else "Burstable"


def containers_in(spec: Document, path: str) -> Iterator[tuple[Document, str]]:
    """Yield the containers of all three kinds, each with its path."""
    for field in ("initContainers", "containers", "ephemeralContainers"):
        for number, container in enumerate(spec.get(field) or ()):
            yield container, f"{path}.{field}[{number}]"


def host_ports(spec: Document) -> list[tuple[str, str, int]]:
    """Return the address, protocol and number of each port of the node that a pod needs."""
    uses_host = spec.get("hostNetwork")
    return [
        (
            port.get("hostIP") or EVERY_ADDRESS,
            port.get("protocol", "TCP"),
            port.get("hostPort") or port["containerPort"],
        )
        for container in spec["containers"]
        for port in container.get("ports") or ()
        if uses_host or port.get("hostPort")
    ]


def is_critical(pod: Document) -> bool:
    """Whether the pod has a system-critical priority. The kubelet never evicts such pods."""
    return (pod["spec"].get("priority") or 0) >= SYSTEM_CRITICAL


def pod_spec_problems(spec: Document, path: str) -> Iterator[Problem]:
    """Validate a pod's spec. `path` is "spec" or "spec.template.spec"."""
    containers = spec.get("containers") or []
    if not containers:
        yield required(f"{path}.containers")
    count = sum(len(spec.get(key) or ()) for key in CONTAINER_FIELDS)
    if count > CONTAINERS_MAX:
        yield too_many(f"{path}.containers", count, CONTAINERS_MAX)
        return
    if len(orjson.dumps(spec)) > BYTES_MAX:
        yield Problem("Too long", path, None, f"may not be more than {BYTES_MAX} bytes")
        return
    volumes: list[str] = []
    for number, volume in enumerate(spec.get("volumes") or ()):
        yield from named_problems(volume, f"{path}.volumes[{number}]", volumes)
    names: list[str] = []
    for key in CONTAINER_FIELDS:
        for number, container in enumerate(spec.get(key) or ()):
            here = f"{path}.{key}[{number}]"
            yield from named_problems(container, here, names)
            yield from mount_problems(container.get("volumeMounts") or (), volumes, f"{here}.volumeMounts")
            yield from device_problems(container.get("volumeDevices") or (), spec, f"{here}.volumeDevices")
            yield from sleep_problems(container.get("lifecycle") or {}, spec, f"{here}.lifecycle")
            if key == "initContainers" and container.get("restartPolicy") != "Always":
                for field in ("lifecycle", *PROBES):
                    if container.get(field) is not None:
                        yield forbidden(f"{here}.{field}", NOT_FOR_INIT)
    yield from host_port_problems(spec, f"{path}.containers")
    if spec.get("dnsPolicy") == "None" and "dnsConfig" not in spec:
        yield required(f"{path}.dnsConfig", "must provide `dnsConfig` when `dnsPolicy` is None")
    elif spec.get("dnsPolicy") == "None" and not spec["dnsConfig"].get("nameservers"):
        detail = "must provide at least one DNS nameserver when `dnsPolicy` is None"
        yield required(f"{path}.dnsConfig.nameservers", detail)
    if spec.get("shareProcessNamespace") and spec.get("hostPID"):
        detail = "ShareProcessNamespace and HostPID cannot both be enabled"
        yield invalid(f"{path}.shareProcessNamespace", True, detail)
    if spec.get("schedulingGates") and spec.get("nodeName"):
        yield forbidden(f"{path}.nodeName", "cannot be set until all schedulingGates have been cleared")
    tolerations = spec.get("tolerations") or ()
    if len(tolerations) > TOLERATIONS_MAX:
        yield too_many(f"{path}.tolerations", len(tolerations), TOLERATIONS_MAX)
    for field in ("podAffinity", "podAntiAffinity"):
        terms = sum(map(len, get(spec, ("affinity", field), {}).values()))
        if terms > POD_TERMS_MAX:
            yield too_many(f"{path}.affinity.{field}", terms, POD_TERMS_MAX)
    for field in ("affinity", "topologySpreadConstraints"):
        if field in spec and (values := values_in(spec[field])) > PLACEMENT_VALUES_MAX:
            yield too_many(f"{path}.{field}", values, PLACEMENT_VALUES_MAX)


def pod_annotation_problems(metadata: Document, spec: Document, path: str) -> Iterator[Problem]:
    """Validate the annotations of a pod that components act on."""
    annotations = metadata.get("annotations") or {}
    if MIRROR in annotations and not spec.get("nodeName"):
        detail = "must set spec.nodeName if mirror pod annotation is set"
        yield invalid(f"{path}[{MIRROR}]", annotations[MIRROR], detail)
    cost = annotations.get(DELETION_COST)
    if cost is not None and not (
        re.fullmatch(r"0|-?[1-9][0-9]{0,9}", cost) and -(2**31) <= int(cost) < 2**31
    ):
        yield invalid(f"{path}[{DELETION_COST}]", cost, "must be a 32bit integer")


def values_in(value: Any) -> int:
    """The number of strings and numbers in a part of a document."""
    if isinstance(value, dict | list):
        return sum(map(values_in, value.values() if isinstance(value, dict) else value))
    return 1


def host_port_problems(spec: Document, path: str) -> Iterator[Problem]:
    """Check that host ports are unique. With `hostNetwork`, each must equal its container port."""
    claimed = set()
    for number, container in enumerate(spec.get("containers") or ()):
        for place, port in enumerate(container.get("ports") or ()):
            if "hostPort" not in port:
                continue
            here = f"{path}[{number}].ports[{place}].hostPort"
            claim = f"{port.get('protocol')}/{port.get('hostIP', '')}/{port['hostPort']}"
            if claim in claimed:
                yield duplicate(here, claim)
            claimed.add(claim)
            if spec.get("hostNetwork") and port["hostPort"] != port["containerPort"]:
                yield invalid(here, port["hostPort"], "must match `containerPort` when `hostNetwork` is true")


def sleep_problems(lifecycle: Document, spec: Document, path: str) -> Iterator[Problem]:
    """Check that no hook sleeps for longer than the grace period."""
    grace = spec.get("terminationGracePeriodSeconds", POD_DEFAULTS["terminationGracePeriodSeconds"])
    for hook in ("postStart", "preStop"):
        if not 0 <= (seconds := get(lifecycle, (hook, "sleep", "seconds"), 0)) <= grace:
            detail = f"must be non-negative and less than terminationGracePeriodSeconds ({grace})"
            yield invalid(f"{path}.{hook}.sleep", seconds, detail)


def device_problems(devices: Sequence[Document], spec: Document, path: str) -> Iterator[Problem]:
    """Check that each block device refers to its own claim or ephemeral volume."""
    for number, device in enumerate(devices):
        here, name = f"{path}[{number}].name", device["name"]
        volume = next((each for each in spec.get("volumes") or () if each["name"] == name), None)
        if volume is None:
            yield Problem("Not found", here, name) if name else required(here)
        elif "persistentVolumeClaim" not in volume and "ephemeral" not in volume:
            detail = "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
            yield invalid(here, name, detail)
        elif any(each["name"] == name for each in devices[:number]):
            yield invalid(here, name, "must be unique")


def named_problems(part: Document, path: str, names: list[str]) -> Iterator[Problem]:
    """Validate the name of a container or a volume. `names`: those used so far; this name is added."""
    name = part.get("name") or ""
    if not name:
        yield required(f"{path}.name")
        return
    wrong = name_problem(name, "label", f"{path}.name")
    if wrong is not None:
        yield wrong
    if name in names:
        yield duplicate(f"{path}.name", name)
    names.append(name)


def mount_problems(mounts: Sequence[Document], volumes: list[str], path: str) -> Iterator[Problem]:
    """Validate the mounts of a container. `volumes`: the names of the pod's volumes."""
    paths: dict[str, bool] = {}
    for number, mount in enumerate(mounts):
        here, at = f"{path}[{number}]", mount.get("mountPath") or ""
        if not mount.get("name"):
            yield required(f"{here}.name")
        elif mount["name"] not in volumes:
            yield Problem("Not found", f"{here}.name", mount["name"])
        if not at:
            yield required(f"{here}.mountPath")
        elif at in paths:
            yield invalid(f"{here}.mountPath", at, "must be unique")
        paths[at] = True
