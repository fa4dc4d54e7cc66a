"""Builds the configuration with which a container is started: command, environment and mounts.

Source: pkg/kubelet/kubelet_pods.go (GenerateRunContainerOptions, makeEnvironmentVariables),
pkg/kubelet/envvars, third_party/forked/golang/expansion.

Simplified: the values that replace the references `$(NAME)` of a container are limited to 256 KiB in total;
Linux accepts more. A container has at most 2,500 variables and mounted files. Those that are made for all
containers of a node take at most about 10 MB.
"""

from __future__ import annotations

import re
from collections import ChainMap
from collections.abc import Mapping
from typing import TYPE_CHECKING

from ..api.document import Document, get
from ..api.pod_spec import quality_of_service
from ..api.quantity import thousandths
from ..kernel.cost import BYTES_PER_UNIT, charge, meter
from ..runtime.container_config import DEFAULT, ROOTLESS, ContainerConfig, user_of
from ..runtime.containers import MACHINE_MEMORY
from ..runtime.images import image_named
from .downward_api import field_value, resource_value
from .pod_actions import INIT, MAIN, ContainerWorker, PodWorker
from .pod_status import display_name
from .probes import KINDS
from .resolvers import resolver_of
from .sources import CONFIG_MAPS, SECRETS, Sources, Unavailable, bounded

if TYPE_CHECKING:
    from .kubelet import Kubelet


REFERENCE = re.compile(r"\$(?:\$|\(([^()]*)\))")
HOSTNAME_MAX = 63
NODE_COST_MAX = 60_000  # of the configurations of all containers of a node
ENVIRONMENT_MAX = 2 * 1024 * 1024  # characters of all variables: ARG_MAX of Linux
EXPANDED_MAX = 256 * 1024


class Expansion:
    """Replaces each `$(NAME)` in the texts of one container. Unknown names stay as they are, and `$$` means
    `$`."""

    def __init__(self) -> None:
        self.room = EXPANDED_MAX

    def of(self, text: str, values: Mapping[str, str]) -> str:
        """Return the text with the values in place of their names. Raises Unavailable."""
        if "$" not in text:
            return text
        parts: list[str] = []
        end = 0
        for match in REFERENCE.finditer(text):
            value = "$" if match[0] == "$$" else values.get(match[1], match[0])
            parts += (text[end : match.start()], value)
            end = match.end()
            self.room -= len(value)
            if self.room < 0:
                raise Unavailable("argument list too long")
        return "".join((*parts, text[end:]))


def allocate_config(kubelet: Kubelet, worker: PodWorker, container: ContainerWorker) -> ContainerConfig:
    """Return how to run a container, and count it against the limit of the node. Raises Unavailable."""
    container.config_cost, expansion, spent_before = 0, Expansion(), meter.spent
    config = build_config(kubelet, worker, container, expansion)
    cost = meter.spent - spent_before + (EXPANDED_MAX - expansion.room) // BYTES_PER_UNIT
    alive = (other_worker for other_worker in kubelet.pods.workers.values() if other_worker.requests)
    if (
        cost + sum(other.config_cost for other_worker in alive for other in other_worker.containers.values())
        > NODE_COST_MAX
    ):
        raise Unavailable("cannot allocate memory")
    container.config_cost = cost
    # Most variables are those of the Services, so a snapshot is much smaller if containers share them.
    shared_pairs = {pair: pair for pair in kubelet.last_environment}
    kubelet.last_environment = tuple(shared_pairs.get(pair, pair) for pair in config.env)
    return config._replace(env=kubelet.last_environment)


@bounded("argument list too long")
def build_config(
    kubelet: Kubelet, worker: PodWorker, container: ContainerWorker, expansion: Expansion
) -> ContainerConfig:
    """Resolve the command, the variables and the mounts of a container. Raises Unavailable."""
    spec, pod = container.spec, worker.pod["spec"]
    check_user(worker, container)
    values = service_variables(kubelet.sources.services(), worker)
    values.update(resolve_environment(kubelet.sources, worker, container, values, expansion))
    if sum(map(len, values.values())) > ENVIRONMENT_MAX:
        raise Unavailable("argument list too long")
    return ContainerConfig(
        tuple(expansion.of(word, values) for word in spec.get("command") or ()),
        tuple(expansion.of(word, values) for word in spec.get("args") or ()),
        tuple(values.items()),
        spec.get("workingDir") or "",
        kubelet.machine.name if pod.get("hostNetwork") else hostname_of(worker.pod),
        kubelet.volumes.mounts_of(worker, container, values, expansion),
        *limits_of(spec),
        spec.get("terminationMessagePath") or DEFAULT.message_path,
        spec.get("terminationMessagePolicy") == "FallbackToLogsOnError",
        oom_score(worker.pod, spec),
        resolver_of(worker.pod, kubelet.settings, kubelet.machine.files),
        bool(spec.get("stdin")),
        user_of(pod.get("securityContext") or {}, spec.get("securityContext") or {}, spec.get("image", "")),
        bool(get(spec, ("securityContext", "readOnlyRootFilesystem"))),
        bool(pod.get("hostNetwork")),
        bool(pod.get("hostPID") or pod.get("shareProcessNamespace")),
        runs_to_completion(worker, container),
    )


def hostname_of(pod: Document) -> str:
    """Return the host name within a pod that has a network of its own."""
    metadata, spec = pod["metadata"], pod["spec"]
    name = (spec.get("hostname") or metadata["name"])[:HOSTNAME_MAX].rstrip("-.")
    if spec.get("setHostnameAsFQDN") and spec.get("subdomain"):
        name = f"{name}.{spec['subdomain']}.{metadata['namespace']}.svc.cluster.local"
    return spec.get("hostnameOverride") or name


def runs_to_completion(worker: PodWorker, container: ContainerWorker) -> bool:
    """Return whether the pod expects a container to end. Outside a Job, ports or probes indicate a server."""
    if container.role != MAIN or worker.restart_policy_of(container) == "Always":
        return container.role == INIT
    owners = worker.pod["metadata"].get("ownerReferences") or ()
    is_server = any(container.spec.get(field) for field in ("ports", *KINDS.values()))
    return not is_server or any(owner["kind"] == "Job" for owner in owners)


def limits_of(container: Document) -> tuple[int, int]:
    """Return the limits of a container: the memory in bytes and the CPU in millicores; 0 for none."""
    memory, cpu = (
        thousandths(get(container, ("resources", "limits", name), "0")) for name in ("memory", "cpu")
    )
    return -(-memory // 1_000), cpu


def oom_score(pod: Document, container: Document) -> int:
    """Return the oom_score_adj of a container: the less it requested, the sooner the kernel kills it.

    Source: pkg/kubelet/qos/policy.go.
    """
    qos_class = quality_of_service(pod["spec"])
    if qos_class == "Guaranteed" or pod["spec"].get("priorityClassName") == "system-node-critical":
        return -997
    requested = thousandths(get(container, ("resources", "requests", "memory"), "0")) // 1_000
    return (
        1_000 if qos_class == "BestEffort" else min(max(1_000 - 1_000 * requested // MACHINE_MEMORY, 3), 999)
    )


def check_user(worker: PodWorker, container: ContainerWorker) -> None:
    """Raise Unavailable if the container would run as root although its securityContext forbids it.

    Source: kuberuntime/security_context.go, verifyRunAsNonRoot. Images have no user here. It is guessed from
    the name of a well-known image; unknown images are assumed not to run as root.
    """
    inherited, own = worker.pod["spec"].get("securityContext"), container.spec.get("securityContext")
    context = {**(inherited or {}), **(own or {})}
    user, image = context.get("runAsUser"), container.spec.get("image", "")
    if not context.get("runAsNonRoot") or user:
        return
    if user is None and (any(word in image for word in ROOTLESS) or not image_named(image).is_known):
        return
    where = f'(pod: "{display_name(worker)}", container: {container.name})'
    if user == 0:
        raise Unavailable(f"container's runAsUser breaks non-root policy {where}")
    raise Unavailable(f"container has runAsNonRoot and image will run as root {where}")


def resolve_environment(
    sources: Sources,
    worker: PodWorker,
    container: ContainerWorker,
    services: dict[str, str],
    expansion: Expansion,
) -> dict[str, str]:
    """Return the variables that the container's spec sets: `envFrom`, then `env`. Raises Unavailable."""
    values: dict[str, str] = {}
    namespace = worker.pod["metadata"]["namespace"]
    for entry in container.spec.get("envFrom") or ():
        for field, resource in (("configMapRef", CONFIG_MAPS), ("secretRef", SECRETS)):
            if entry.get(field):
                data = sources.data(resource, namespace, entry[field])
                charge(len(data) * (1 + len(entry.get("prefix", "")) // BYTES_PER_UNIT))
                values.update({entry.get("prefix", "") + key: value for key, value in data.items()})
    for entry in container.spec.get("env") or ():
        value_from = entry.get("valueFrom") or {}
        if entry.get("value"):
            value: str | None = expansion.of(entry["value"], ChainMap(values, services))
        elif value_from.get("fieldRef"):
            value = field_value(worker, value_from["fieldRef"]["fieldPath"])
        elif value_from.get("resourceFieldRef"):
            value = resource_value(worker, container.name, value_from["resourceFieldRef"])
        else:
            value = resolve_key_ref(sources, namespace, value_from) if value_from else ""
        if value is not None:
            values[entry["name"]] = value
    return values


def resolve_key_ref(sources: Sources, namespace: str, chosen: Document) -> str | None:
    """Return the value of a configMapKeyRef or secretKeyRef; None if it is missing and optional. Raises
    Unavailable."""
    for field, resource, kind in (
        ("configMapKeyRef", CONFIG_MAPS, "ConfigMap"),
        ("secretKeyRef", SECRETS, "Secret"),
    ):
        reference = chosen.get(field)
        if reference:
            data, key = sources.data(resource, namespace, reference), reference["key"]
            if key not in data and not reference.get("optional"):
                raise Unavailable(f"couldn't find key {key} in {kind} {namespace}/{reference['name']}")
            return data.get(key)
    return None


def service_variables(services: list[Document], worker: PodWorker) -> dict[str, str]:
    """Return the variables for the Services of the pod's namespace, and always for default/kubernetes."""
    namespace = worker.pod["metadata"]["namespace"]
    links = worker.pod["spec"].get("enableServiceLinks", True)
    values: dict[str, str] = {}
    for service in services:
        metadata, ip = service["metadata"], service["spec"].get("clusterIP")
        is_master = (metadata["namespace"], metadata["name"]) == ("default", "kubernetes")
        if ip in (None, "", "None") or not (is_master or links and metadata["namespace"] == namespace):
            continue
        prefix = metadata["name"].upper().replace("-", "_")
        ports = service["spec"].get("ports") or ()
        if not ports:
            continue
        charge(3 + 5 * len(ports))
        values[f"{prefix}_SERVICE_HOST"] = ip
        values[f"{prefix}_SERVICE_PORT"] = str(ports[0]["port"])
        for port in ports:
            if port.get("name"):
                name = port["name"].upper().replace("-", "_")
                values[f"{prefix}_SERVICE_PORT_{name}"] = str(port["port"])
        first = ports[0]
        values[f"{prefix}_PORT"] = f"{first.get('protocol', 'TCP').lower()}://{ip}:{first['port']}"
        for port in ports:
            protocol = port.get("protocol", "TCP")
            link = f"{prefix}_PORT_{port['port']}_{protocol}"
            values[link] = f"{protocol.lower()}://{ip}:{port['port']}"
            values[f"{link}_PROTO"] = protocol.lower()
            values[f"{link}_PORT"] = str(port["port"])
            values[f"{link}_ADDR"] = ip
    return values
