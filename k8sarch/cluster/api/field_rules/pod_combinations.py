"""The settings of a pod that need or exclude each other.

Source: `pkg/apis/core/validation/validation.go`.
"""

from collections.abc import Iterator

from ..amounts import amounts_of, pod_amounts
from ..document import Document, get
from ..errors import Problem, forbidden, invalid
from ..pod_spec import containers_in

LINUX_ONLY_OF_POD = (
    *("securityContext.appArmorProfile", "securityContext.seLinuxOptions", "hostUsers", "hostPID", "hostIPC"),
    *("securityContext.seccompProfile", "securityContext.fsGroup", "securityContext.fsGroupChangePolicy"),
    *("securityContext.sysctls", "shareProcessNamespace", "securityContext.runAsUser"),
    *("securityContext.runAsGroup", "securityContext.supplementalGroups"),
)
LINUX_ONLY_OF_CONTAINER = (
    *("appArmorProfile", "seLinuxOptions", "seccompProfile", "capabilities", "readOnlyRootFilesystem"),
    *("privileged", "allowPrivilegeEscalation", "procMount", "runAsUser", "runAsGroup"),
)
NOT_FOR_EPHEMERAL = (
    "ports",
    "resources",
    "resizePolicy",
    "livenessProbe",
    "readinessProbe",
    "startupProbe",
    "lifecycle",
)
# A namespace of the host → the prefixes of the sysctls in it
SYSCTLS = {"hostNetwork": ("net.",), "hostIPC": ("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.")}


def host_namespaces(spec: Document, path: str) -> Iterator[Problem]:
    """Check what depends on the namespaces that a pod shares with its host."""
    if spec.get("hostUsers") is False:
        for field, shown in (("hostNetwork", "hostNetwork"), ("hostPID", "HostPID"), ("hostIPC", "HostIPC")):
            if spec.get(field):
                yield forbidden(f"{path}.{shown}", "when `hostUsers` is false")
    else:
        for container, here in containers_in(spec, path):
            if get(container, "securityContext.procMount") == "Unmasked":
                detail = "`hostUsers` must be false to use `Unmasked`"
                yield invalid(f"{here}.securityContext.procMount", "Unmasked", detail)
    for number, sysctl in enumerate(get(spec, "securityContext.sysctls", ())):
        for field, prefixes in SYSCTLS.items():
            if spec.get(field) and sysctl["name"].replace("/", ".").startswith(prefixes):
                here = f"{path}.securityContext.sysctls[{number}].name"
                yield invalid(here, sysctl["name"], f"may not be specified when '{field}' is true")


def operating_system(spec: Document, path: str) -> Iterator[Problem]:
    """Check that a pod which names its operating system has no settings for another."""
    system = get(spec, "os.name")
    if system == "windows":
        fields = [(spec, path, field) for field in LINUX_ONLY_OF_POD] + [
            (container, here, f"securityContext.{field}")
            for container, here in containers_in(spec, path)
            for field in LINUX_ONLY_OF_CONTAINER
        ]
        detail = "cannot be set for a windows pod"
    elif system == "linux":
        parts = [(spec, path), *containers_in(spec, path)]
        fields = [(part, here, "securityContext.windowsOptions") for part, here in parts]
        detail = "windows options cannot be set for a linux pod"
    else:
        return
    yield from (
        forbidden(f"{here}.{field}", detail) for part, here, field in fields if get(part, field) is not None
    )


def container_resources(spec: Document, path: str) -> Iterator[Problem]:
    """Check the resources of the containers against the pod's claims, budget and restart policy."""
    claims = [claim["name"] for claim in spec.get("resourceClaims") or ()]
    for container, here in containers_in(spec, path):
        for number, claim in enumerate(get(container, "resources.claims", ())):
            if claim["name"] not in claims:
                names = f": {', '.join(sorted(claims))}" if claims else " which is empty"
                detail = f"must be one of the names in pod.spec.resourceClaims{names}"
                yield Problem("Not found", f"{here}.resources.claims[{number}]", claim["name"], detail)
        for policy in container.get("resizePolicy") or ():
            if spec.get("restartPolicy") == "Never" and policy["restartPolicy"] != "NotRequired":
                detail = "must be 'NotRequired' when `restartPolicy` is 'Never'"
                yield invalid(f"{here}.resizePolicy", policy["restartPolicy"], detail)
    if own := amounts_of(get(spec, "resources.requests")):
        for name, needed in pod_amounts({**spec, "overhead": {}}, "requests").items():
            if own.get(name, needed).size < needed.size:
                detail = f"must be greater than or equal to aggregate container requests of {needed}"
                yield invalid(f"{path}.resources.requests[{name}]", str(own[name]), detail)


def ephemeral_containers(spec: Document, path: str) -> Iterator[Problem]:
    """Check that ephemeral containers have only what they may, and that their targets exist."""
    targets = [each["name"] for field in ("containers", "initContainers") for each in spec.get(field) or ()]
    for number, container in enumerate(spec.get("ephemeralContainers") or ()):
        here = f"{path}.ephemeralContainers[{number}]"
        if (target := container.get("targetContainerName")) and target not in targets:
            yield Problem("Not found", f"{here}.targetContainerName", target)
        for field in filter(container.get, NOT_FOR_EPHEMERAL):
            yield forbidden(f"{here}.{field}", "cannot be set for an Ephemeral Container")


def mounts(container: Document, path: str) -> Iterator[Problem]:
    """Check the mounts of a container that need privileges, or must be read-only."""
    for mount in container.get("volumeMounts") or ():
        if mount.get("mountPropagation") == "Bidirectional" and not get(
            container, "securityContext.privileged"
        ):
            detail = "Bidirectional mount propagation is available only to privileged containers"
            yield forbidden(f"{path}.volumeMounts.mountPropagation", detail)
        if mount.get("recursiveReadOnly") in ("Enabled", "IfPossible") and not mount.get("readOnly"):
            yield forbidden(
                f"{path}.volumeMounts.recursiveReadOnly", "may only be specified when readOnly is true"
            )


COMBINATIONS = (host_namespaces, operating_system, container_resources, ephemeral_containers)
