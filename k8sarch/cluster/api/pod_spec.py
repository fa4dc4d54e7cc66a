"""Defaults and validation of a pod's spec, alone or in a template.

Source: `pkg/apis/core/v1/defaults.go`, `pkg/apis/core/validation/validation.go`.
Simplified: names, images, ports, resources, probes and policies are validated; the types of volumes are not.
Upstream limits a pod only by etcd's 1.5 MiB; here a pod has at most 20 containers, 100 tolerations, 10 terms
of pod affinity, 10 of anti-affinity, and 32 KiB, because hundreds of pods can share one template.
"""

from collections.abc import Iterator, Sequence
from operator import is_not
from typing import Any

import orjson

from .document import Document
from .errors import Problem, duplicate, forbidden, invalid, required, too_many, unsupported
from .quantity import thousandths
from .validation import (
    expression_problems,
    label_problems,
    name_problem,
    qualified_name_problems,
    selector_problems,
)

CONTAINER_FIELDS = ("containers", "initContainers", "ephemeralContainers")
CONTAINERS_MAX = 20
BYTES_MAX = 32 * 1024
TOLERATIONS_MAX = 100
POD_TERMS_MAX = 10  # of pod affinity, and as many of pod anti-affinity

POD_DEFAULTS: Document = {
    "restartPolicy": "Always",
    "terminationGracePeriodSeconds": 30,
    "dnsPolicy": "ClusterFirst",
    "serviceAccountName": "default",
    "serviceAccount": "default",
    "securityContext": {},
    "schedulerName": "default-scheduler",
    "enableServiceLinks": True,
}
TEMPLATE_DEFAULTS: Document = {
    key: value for key, value in POD_DEFAULTS.items() if not key.startswith(("serviceAccount", "enable"))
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
NOT_FOR_INIT = "may not be set for init containers without restartPolicy=Always"
RESTART_POLICIES = ("Always", "OnFailure", "Never")
DNS_POLICIES = ("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None")
PULL_POLICIES = ("Always", "IfNotPresent", "Never")
PROTOCOLS = ("TCP", "UDP", "SCTP")
SYSTEM_CRITICAL = 2_000_000_000  # the lowest priority of pods that belong to the system
SPREAD_ACTIONS = ("DoNotSchedule", "ScheduleAnyway")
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
            if any(map(is_not, filled, containers)):
                changes[key] = filled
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
    for name in PROBES:
        probe = container.get(name)
        if probe and not PROBE_DEFAULTS.keys() <= probe.keys():
            changes[name] = defaulted_probe(probe)
    return {**container, **changes} if changes else container


def with_requests(container: Document) -> Document:
    """The container with its limits in place of missing requests."""
    resources = container.get("resources") or {}
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    if limits.keys() <= requests.keys():
        return container
    return {**container, "resources": {**resources, "requests": {**limits, **requests}}}


def defaulted_probe(probe: Document) -> Document:
    """The probe with its default periods and thresholds."""
    http = probe.get("httpGet")
    filled = {**PROBE_DEFAULTS, **probe}
    if http:
        filled["httpGet"] = {"path": "/", "scheme": "HTTP", **http}
    return filled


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
            asks = asks or name in limits or name in requests
            if name not in limits or str(requests.get(name, limits[name])) != str(limits[name]):
                guaranteed = False
    if not asks:
        return "BestEffort"
    return "Guaranteed" if guaranteed else "Burstable"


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
            yield from container_problems(container, here, names)
            yield from mount_problems(container.get("volumeMounts") or (), volumes, f"{here}.volumeMounts")
            if key == "initContainers" and container.get("restartPolicy") != "Always":
                for field in ("lifecycle", *PROBES):
                    if container.get(field) is not None:
                        yield forbidden(f"{here}.{field}", NOT_FOR_INIT)
    if spec.get("restartPolicy", "Always") not in RESTART_POLICIES:
        yield unsupported(f"{path}.restartPolicy", spec["restartPolicy"], RESTART_POLICIES)
    if (spec.get("dnsPolicy") or "ClusterFirst") not in DNS_POLICIES:
        yield unsupported(f"{path}.dnsPolicy", spec["dnsPolicy"], DNS_POLICIES)
    if spec.get("dnsPolicy") == "None" and not (spec.get("dnsConfig") or {}).get("nameservers"):
        detail = "must provide at least one DNS nameserver when `dnsPolicy` is None"
        yield required(f"{path}.dnsConfig.nameservers", detail)
    grace = spec.get("terminationGracePeriodSeconds", 0)
    if grace < 0:
        yield invalid(f"{path}.terminationGracePeriodSeconds", grace, "must be greater than or equal to 0")
    if spec.get("nodeName"):
        wrong = name_problem(spec["nodeName"], "subdomain", f"{path}.nodeName")
        if wrong is not None:
            yield wrong
    if spec.get("nodeSelector"):
        yield from label_problems(spec["nodeSelector"], f"{path}.nodeSelector")
    tolerations = spec.get("tolerations") or ()
    if len(tolerations) > TOLERATIONS_MAX:
        yield too_many(f"{path}.tolerations", len(tolerations), TOLERATIONS_MAX)
    for number, toleration in enumerate(tolerations):
        yield from toleration_problems(toleration, f"{path}.tolerations[{number}]")
    affinity = spec.get("affinity") or {}
    if affinity.get("nodeAffinity"):
        yield from node_affinity_problems(affinity["nodeAffinity"], f"{path}.affinity.nodeAffinity")
    for field in ("podAffinity", "podAntiAffinity"):
        if affinity.get(field):
            yield from pod_affinity_problems(affinity[field], f"{path}.affinity.{field}")
    if spec.get("schedulingGates") and spec.get("nodeName"):
        yield forbidden(f"{path}.nodeName", "cannot be set until all schedulingGates have been cleared")
    yield from spread_problems(spec.get("topologySpreadConstraints") or (), path)


def node_affinity_problems(affinity: Document, path: str) -> Iterator[Problem]:
    """Validate the required and the preferred terms of a node affinity."""
    required_terms = affinity.get("requiredDuringSchedulingIgnoredDuringExecution")
    if required_terms is not None:
        here = f"{path}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
        if not required_terms.get("nodeSelectorTerms"):
            yield required(here, "must have at least one node selector term")
        for number, term in enumerate(required_terms.get("nodeSelectorTerms") or ()):
            yield from node_term_problems(term, f"{here}[{number}]")
    for number, preferred in enumerate(affinity.get("preferredDuringSchedulingIgnoredDuringExecution") or ()):
        here = f"{path}.preferredDuringSchedulingIgnoredDuringExecution[{number}]"
        if not 1 <= preferred["weight"] <= 100:
            yield invalid(f"{here}.weight", preferred["weight"], "must be in the range 1-100")
        yield from node_term_problems(preferred.get("preference") or {}, f"{here}.preference")


def pod_affinity_problems(affinity: Document, path: str) -> Iterator[Problem]:
    """Validate the terms of a pod affinity or anti-affinity."""
    here = f"{path}.requiredDuringSchedulingIgnoredDuringExecution"
    terms = [
        (term, f"{here}[{number}]")
        for number, term in enumerate(affinity.get("requiredDuringSchedulingIgnoredDuringExecution") or ())
    ]
    for number, preferred in enumerate(affinity.get("preferredDuringSchedulingIgnoredDuringExecution") or ()):
        here = f"{path}.preferredDuringSchedulingIgnoredDuringExecution[{number}]"
        if not 1 <= preferred["weight"] <= 100:
            yield invalid(f"{here}.weight", preferred["weight"], "must be in the range 1-100")
        terms.append((preferred.get("podAffinityTerm") or {}, f"{here}.podAffinityTerm"))
    if len(terms) > POD_TERMS_MAX:
        yield too_many(path, len(terms), POD_TERMS_MAX)
        return
    for term, here in terms:
        if not term.get("topologyKey"):
            yield required(f"{here}.topologyKey", "can not be empty")
        for field in ("labelSelector", "namespaceSelector"):
            yield from selector_problems(term.get(field) or {}, f"{here}.{field}")


def node_term_problems(term: Document, path: str) -> Iterator[Problem]:
    """Validate the expressions of one term."""
    for number, expression in enumerate(term.get("matchExpressions") or ()):
        here, operator = f"{path}.matchExpressions[{number}]", expression["operator"]
        if operator in ("Gt", "Lt"):
            if len(expression.get("values") or ()) != 1:
                yield required(
                    f"{here}.values", "must be specified single value when `operator` is 'Lt' or 'Gt'"
                )
            yield from qualified_name_problems(expression["key"], f"{here}.key")
        else:
            yield from expression_problems(expression, here)
    for number, expression in enumerate(term.get("matchFields") or ()):
        here = f"{path}.matchFields[{number}]"
        if expression["operator"] not in ("In", "NotIn"):
            yield invalid(f"{here}.operator", expression["operator"], "not a valid selector operator")
        elif len(expression.get("values") or ()) != 1:
            yield required(
                f"{here}.values",
                "must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
            )
        if expression["key"] != "metadata.name":
            yield invalid(f"{here}.key", expression["key"], "not a valid field selector key")


def spread_problems(constraints: Sequence[Document], path: str) -> Iterator[Problem]:
    """Validate the topology spread constraints of the spec at `path`."""
    for number, constraint in enumerate(constraints):
        here = f"{path}.topologySpreadConstraints[{number}]"
        if constraint["maxSkew"] <= 0:
            yield invalid(f"{here}.maxSkew", constraint["maxSkew"], "must be greater than zero")
        if not constraint["topologyKey"]:
            yield required(f"{here}.topologyKey", "can not be empty")
        if constraint["whenUnsatisfiable"] not in SPREAD_ACTIONS:
            yield unsupported(f"{here}.whenUnsatisfiable", constraint["whenUnsatisfiable"], SPREAD_ACTIONS)
        if constraint.get("minDomains", 1) <= 0:
            yield invalid(f"{here}.minDomains", constraint["minDomains"], "must be greater than zero")
        yield from selector_problems(constraint.get("labelSelector") or {}, f"{here}.labelSelector")


def toleration_problems(toleration: Document, path: str) -> Iterator[Problem]:
    """Validate a toleration."""
    operator = toleration.get("operator") or "Equal"
    if operator not in ("Equal", "Exists"):
        yield unsupported(f"{path}.operator", operator, ("Equal", "Exists"))
    if operator == "Exists" and toleration.get("value"):
        yield invalid(
            f"{path}.operator", toleration["value"], "value must be empty when `operator` is 'Exists'"
        )
    if not toleration.get("key") and operator != "Exists":
        yield invalid(
            f"{path}.operator",
            operator,
            'operator must be Exists when `key` is empty, which means "match all values and all keys"',
        )
    effect = toleration.get("effect") or ""
    if effect and effect not in EFFECTS:
        yield unsupported(f"{path}.effect", effect, EFFECTS)
    if toleration.get("tolerationSeconds") is not None and effect != "NoExecute":
        yield invalid(f"{path}.effect", effect, "effect must be 'NoExecute' when `tolerationSeconds` is set")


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


def container_problems(container: Document, path: str, names: list[str]) -> Iterator[Problem]:
    """Validate a container. `names` are the names used so far; this container's name is added."""
    yield from named_problems(container, path, names)
    image = container.get("image") or ""
    if not image:
        yield required(f"{path}.image")
    elif image != image.strip():
        yield invalid(f"{path}.image", image, "must not have leading or trailing whitespace")
    policy = container.get("imagePullPolicy", "Always")
    if policy not in PULL_POLICIES:
        yield unsupported(f"{path}.imagePullPolicy", policy, PULL_POLICIES)
    for number, port in enumerate(container.get("ports") or ()):
        yield from port_problems(port.get("containerPort"), f"{path}.ports[{number}].containerPort")
        if port.get("protocol", "TCP") not in PROTOCOLS:
            yield unsupported(f"{path}.ports[{number}].protocol", port["protocol"], PROTOCOLS)
    for number, variable in enumerate(container.get("env") or ()):
        if not variable.get("name"):
            yield required(f"{path}.env[{number}].name")
    yield from resource_problems(container.get("resources") or {}, f"{path}.resources")
    for probe in PROBES:
        if container.get(probe) is not None:
            yield from probe_problems(container[probe], f"{path}.{probe}", probe)


def port_problems(port: Any, path: str) -> Iterator[Problem]:
    """Validate a port number (1 to 65535)."""
    if port is None:
        yield required(path)
    elif not 1 <= port <= 65535:
        yield invalid(path, port, "must be between 1 and 65535, inclusive")


def resource_problems(resources: Document, path: str) -> Iterator[Problem]:
    """Validate requests and limits: valid quantities, not negative, and no request above its limit."""
    measured: dict[tuple[str, str], int] = {}
    for part in ("limits", "requests"):
        for name, quantity in (resources.get(part) or {}).items():
            try:
                measured[part, name] = thousandths(quantity)
            except ValueError as error:
                yield invalid(f"{path}.{part}[{name}]", quantity, str(error))
                continue
            if measured[part, name] < 0:
                yield invalid(f"{path}.{part}[{name}]", quantity, "must be greater than or equal to 0")
    for (part, name), amount in measured.items():
        limit = measured.get(("limits", name))
        if part == "requests" and limit is not None and amount > limit:
            yield invalid(
                f"{path}.requests",
                resources["requests"][name],
                f"must be less than or equal to {name} limit of {resources['limits'][name]}",
            )


def probe_problems(probe: Document, path: str, name: str) -> Iterator[Problem]:
    """Validate a probe: exactly one handler, and valid numbers."""
    ways = [way for way in ("exec", "httpGet", "tcpSocket", "grpc") if probe.get(way) is not None]
    if not ways:
        yield required(path, "must specify a handler type")
    elif len(ways) > 1:
        yield Problem("Forbidden", f"{path}.{ways[1]}", None, "may not specify more than 1 handler type")
    for key in (*PROBE_DEFAULTS, "initialDelaySeconds"):
        if probe.get(key, 0) < 0:
            yield invalid(f"{path}.{key}", probe[key], "must be greater than or equal to 0")
    if name != "readinessProbe" and probe.get("successThreshold", 1) != 1:
        yield invalid(f"{path}.successThreshold", probe["successThreshold"], "must be 1")
