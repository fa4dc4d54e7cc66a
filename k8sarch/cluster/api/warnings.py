"""Warnings about objects that are valid, but use deprecated settings or probably contain a mistake.

Source: `pkg/api/pod/warnings.go`, and `WarningsOnCreate` of the strategies in `pkg/registry`.
"""

from collections.abc import Iterator

from ..kernel.cost import charge
from .amounts import amounts_of
from .document import Document, get
from .ignored_fields import POD_SPECS, ignored_warnings
from .pod_spec import containers_in
from .resource import Resource

SINCE = 'deprecated since v1.{}; use "{}" instead'
DEPRECATED_LABELS = {
    "beta.kubernetes.io/arch": SINCE.format(14, "kubernetes.io/arch"),
    "beta.kubernetes.io/os": SINCE.format(14, "kubernetes.io/os"),
    "beta.kubernetes.io/instance-type": SINCE.format(17, "node.kubernetes.io/instance-type"),
    "failure-domain.beta.kubernetes.io/region": SINCE.format(17, "topology.kubernetes.io/region"),
    "failure-domain.beta.kubernetes.io/zone": SINCE.format(17, "topology.kubernetes.io/zone"),
    "node-role.kubernetes.io/master": 'use "node-role.kubernetes.io/control-plane" instead',
}
NO_SELECTOR = "labelSelector: a null labelSelector results in matching no pod"
NAMES_PODS = ("pods", "cronjobs", "deployments", "jobs", "replicasets", "replicationcontrollers")


def name_warnings(kind: type[Resource], name: str) -> Iterator[str]:
    """Warn about the name of a new object, if it becomes a part of host names."""
    why = "must be no more than 63 characters " * (len(name) > 63) + "must not contain dots" * ("." in name)
    if why and kind.plural in NAMES_PODS:
        used = "the Pod's hostname" if kind.plural == "pods" else "Pod names and hostnames"
        yield (
            f"metadata.name: this is used in {used}, which can result in surprising behavior; "
            f"a DNS label is recommended: [{why.strip()}]"
        )


def object_warnings(kind: type[Resource], document: Document) -> Iterator[str]:
    """Yield all warnings about a valid object."""
    yield from kind(document).warnings()
    if path := POD_SPECS.get(kind.plural):
        spec = get(document, path, {})
        for warnings in (placement_warnings, list_warnings, container_warnings, port_warnings):
            yield from warnings(spec, path)
    yield from ignored_warnings(kind.plural, document)


def placement_warnings(spec: Document, path: str) -> Iterator[str]:
    """Warn about deprecated labels of nodes, and about terms that select no pod."""
    for key in spec.get("nodeSelector") or ():
        if key in DEPRECATED_LABELS:
            yield f"{path}.nodeSelector[{key}]: {DEPRECATED_LABELS[key]}"
    for number, constraint in enumerate(spec.get("topologySpreadConstraints") or ()):
        here, key = f"{path}.topologySpreadConstraints[{number}]", constraint["topologyKey"]
        if key in DEPRECATED_LABELS:
            yield f"{here}.topologyKey: {key} is {DEPRECATED_LABELS[key]}"
        if "labelSelector" not in constraint:
            yield f"{here}.{NO_SELECTOR}"
    for field in ("podAffinity", "podAntiAffinity"):
        for name, terms in get(spec, ("affinity", field), {}).items():
            for number, term in enumerate(terms):
                if "labelSelector" not in term.get("podAffinityTerm", term):
                    inner = "podAffinityTerm." * ("podAffinityTerm" in term)
                    yield f"{path}.affinity.{field}.{name}[{number}].{inner}{NO_SELECTOR}"


def repeated(items: list[Document] | None, field: str) -> Iterator[tuple[int, str]]:
    """Yield the place and the value of each item whose `field` repeats that of an earlier one."""
    seen = set()
    for number, item in enumerate(items or ()):
        value = item.get(field, "")
        if value in seen:
            yield number, value
        seen.add(value)


def list_warnings(spec: Document, path: str) -> Iterator[str]:
    """Warn about entries that a patch cannot tell apart."""
    for field, key in (("hostAliases", "ip"), ("imagePullSecrets", "name")):
        for number, value in repeated(spec.get(field), key):
            yield f'{path}.{field}[{number}].{key}: duplicate {key} "{value}"'
    for number, secret in enumerate(spec.get("imagePullSecrets") or ()):
        if not secret.get("name"):
            yield f'{path}.imagePullSecrets[{number}].name: invalid empty name ""'


def container_warnings(spec: Document, path: str) -> Iterator[str]:
    """Warn about `memory: 100m`, and about variables that are set twice."""
    for container, here in containers_in(spec, path):
        for part in ("limits", "requests"):
            for name, amount in amounts_of(get(container, ("resources", part))).items():
                if name in ("memory", "ephemeral-storage") and amount.size % 1000:
                    why = f'fractional byte value "{amount}" is invalid, must be an integer'
                    yield f"{here}.resources.{part}[{name}]: {why}"
        for number, name in repeated(container.get("env"), "name"):
            if f"$({name})" not in container["env"][number].get("value", ""):
                why = f'hides previous definition of "{name}", which may be dropped when using apply'
                yield f"{here}.env[{number}]: {why}"


def port_warnings(spec: Document, path: str) -> Iterator[str]:
    """Warn about ports and names of ports that a pod declares twice."""
    ports: dict[tuple[object, ...], str] = {}
    names: dict[str, str] = {}
    for container, where in containers_in(spec, path):
        for number, port in enumerate(container.get("ports") or ()):
            charge(1)
            here, name = f"{where}.ports[{number}]", port.get("name")
            key = tuple(map(port.get, ("containerPort", "protocol", "hostIP", "hostPort")))
            if (first := ports.setdefault(key, here)) != here:
                yield f"{here}: duplicate port definition with {first}"
            if name and (first := names.setdefault(name, here)) != here:
                why = f"services and probes that select ports by name will use {first}"
                yield f'{here}: duplicate port name "{name}" with {first}, {why}'
