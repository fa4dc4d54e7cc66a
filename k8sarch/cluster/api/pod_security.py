"""The Pod Security Standards: what the levels `baseline` and `restricted` forbid in a pod.

Each check returns a reason and the details, or None if the pod follows the rule. A policy names a level and a
minor version of Kubernetes, because some rules changed.
Source: `staging/src/k8s.io/pod-security-admission`, `policy/check_*.go`, `policy/registry.go`,
`api/helpers.go`.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sized
from typing import Any, NamedTuple

from .document import Document, get
from .errors import Problem, invalid
from .schema import RELEASE

PRIVILEGED, BASELINE, RESTRICTED = LEVELS = ("privileged", "baseline", "restricted")
LATEST = "latest"
VERSION = re.compile(r"v1\.(0|[1-9][0-9]{0,8})", re.ASCII)
PREFIX = "pod-security.kubernetes.io/"
NEWEST = int(RELEASE.split(".")[1])  # minor version of the newest rules

Finding = tuple[str, str]  # reason and details
Test = Callable[[Document], bool]  # whether a container, or a security context, breaks a rule
Values = Callable[[Document], Iterable[str]]  # the forbidden values in a container or a security context


# Policies


class Level(NamedTuple):
    """A level and the version of its rules: "latest" or "v1.30"."""

    level: str = PRIVILEGED
    version: str = LATEST

    def __str__(self) -> str:
        return f"{self.level}:{self.version}"

    def is_stricter_than(self, other: "Level") -> bool:
        """Whether the level, without its version, forbids more."""
        return LEVELS.index(self.level) > LEVELS.index(other.level)


class Policy(NamedTuple):
    """The levels of a namespace."""

    enforce: Level = Level()
    audit: Level = Level()
    warn: Level = Level()


PRIVILEGED_POLICY = Policy()


def policy_of(labels: Document) -> tuple[Policy, list[Problem]]:
    """The policy in the labels of a namespace, and what is wrong with them. The level for warnings defaults
    to the enforced one."""
    if not any(name.startswith(PREFIX) for name in labels):
        return PRIVILEGED_POLICY, []
    problems: list[Problem] = []

    def asked(name: str, fallback: str, is_valid: Callable[[str], Any], why: str) -> str | None:
        value = labels.get(PREFIX + name)
        if value is None or is_valid(value):
            return value
        problems.append(invalid(f"metadata.labels[{PREFIX}{name}]", value, why))
        return fallback

    def level_of(mode: str, fallback: str) -> Level:
        level = asked(mode, fallback, LEVELS.__contains__, f"must be one of {', '.join(LEVELS)}")
        version = asked(f"{mode}-version", LATEST, is_version, 'must be "latest" or "v1.x"')
        return Level(level or PRIVILEGED, version or LATEST)

    enforce = level_of("enforce", RESTRICTED)
    audit, warn = level_of("audit", PRIVILEGED), level_of("warn", PRIVILEGED)
    if f"{PREFIX}warn" not in labels and labels.get(f"{PREFIX}enforce") in (BASELINE, RESTRICTED):
        version = warn.version if f"{PREFIX}warn-version" in labels else enforce.version
        warn = Level(enforce.level, version)
    return Policy(enforce, audit, warn), problems


def is_version(text: str) -> bool:
    return text == LATEST or VERSION.fullmatch(text) is not None


def findings(policy: Level, metadata: Document, spec: Document) -> list[Finding]:
    """What the policy forbids in a pod."""
    if policy.level == PRIVILEGED:
        return []
    minor = NEWEST
    if policy.version != LATEST:
        minor = min(minor, int(policy.version.removeprefix("v1.")))
    pod = Pod(metadata.get("annotations") or {}, spec, minor)
    checks = BASELINE_CHECKS
    if policy.level == RESTRICTED:
        strict = [each for each in RESTRICTED_CHECKS if minor >= each.since]
        replaced = [each.replaces for each in strict]
        checks = (*(each for each in checks if each not in replaced), *(each.check for each in strict))
    return [found for found in (check(pod) for check in checks) if found is not None]


def details_of(found: Iterable[Finding]) -> str:
    """What is forbidden in one pod, with the names of its containers."""
    return ", ".join(f"{reason} ({detail})" if detail else reason for reason, detail in found)


# What the checks share


class Pod(NamedTuple):
    """The parts of a pod that the checks read."""

    annotations: Document
    spec: Document
    minor: int  # version of the rules

    @property
    def containers(self) -> Iterator[Document]:
        for key in ("initContainers", "containers", "ephemeralContainers"):
            yield from self.spec.get(key) or ()

    @property
    def context(self) -> Document:
        """The security context of the pod."""
        return self.spec.get("securityContext") or {}

    @property
    def has_own_users(self) -> bool:
        """Whether the pod runs in a user namespace, where root has no rights on the node. Since 1.35."""
        return self.minor >= 35 and self.spec.get("hostUsers") is False

    @property
    def is_for_windows(self) -> bool:
        """Whether the pod runs on Windows, which lacks some settings of Linux. Since 1.25."""
        return self.minor >= 25 and get(self.spec, "os.name") == "windows"

    def failing(self, breaks: Test) -> list[str]:
        """The names of the containers that break a rule."""
        return [container.get("name", "") for container in self.containers if breaks(container)]

    def values(self, forbidden: Values) -> tuple[list[str], list[str]]:
        """The names of the containers with forbidden values, and these values."""
        found: dict[str, None] = {}

        def breaks(container: Document) -> bool:
            values = dict.fromkeys(forbidden(container))
            found.update(values)
            return bool(values)

        return self.failing(breaks), sorted(found)

    def profiles(self, field: str) -> tuple[str, list[str]]:
        """The security contexts with a forbidden AppArmor or seccomp profile, and the types of these."""
        found: dict[str, None] = {}

        def breaks(context: Document) -> bool:
            profile = context.get(field)
            if profile is None or profile.get("type") in PROFILES:
                return False
            found[profile.get("type") or ""] = None
            return True

        return self.setters(breaks), sorted(found)

    def setters(self, breaks: Test) -> str:
        """The security contexts that break a rule: `pod and container "web"`."""
        names = self.failing(lambda container: breaks(context_of(container)))
        return " and ".join([*(["pod"] if breaks(self.context) else []), *([those(names)] if names else [])])


def context_of(container: Document) -> Document:
    return container.get("securityContext") or {}


def quoted(texts: Iterable[str]) -> str:
    return ", ".join(f'"{text}"' for text in texts)


def several(noun: str, values: Sized) -> str:
    """The noun, with an s unless there is one value."""
    return noun if len(values) == 1 else f"{noun}s"


def those(names: list[str], noun: str = "container") -> str:
    """`container "a"`, or `containers "a", "b"`."""
    return f"{several(noun, names)} {quoted(names)}"


# The checks of the level `baseline`

APPARMOR_PREFIX = "container.apparmor.security.beta.kubernetes.io/"
SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod"
SECCOMP_PREFIX = "container.seccomp.security.alpha.kubernetes.io/"
PROFILES = ("RuntimeDefault", "Localhost")
DEFAULT_CAPABILITIES = (
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
)
SELINUX_TYPES = ("", "container_t", "container_init_t", "container_kvm_t")
# The sysctls that affect no other pod, and the version that declared them safe.
SAFE_SYSCTLS = {
    "kernel.shm_rmid_forced": 0,
    "net.ipv4.ip_local_port_range": 0,
    "net.ipv4.tcp_syncookies": 0,
    "net.ipv4.ping_group_range": 0,
    "net.ipv4.ip_unprivileged_port_start": 0,
    "net.ipv4.ip_local_reserved_ports": 27,
    "net.ipv4.tcp_keepalive_time": 29,
    "net.ipv4.tcp_fin_timeout": 29,
    "net.ipv4.tcp_keepalive_intvl": 29,
    "net.ipv4.tcp_keepalive_probes": 29,
    "net.ipv4.tcp_rmem": 32,
    "net.ipv4.tcp_wmem": 32,
    "net.ipv4.tcp_slow_start_after_idle": 37,
    "net.ipv4.tcp_notsent_lowat": 37,
}


def apparmor_profile(pod: Pod) -> Finding | None:
    setters, wrong = pod.profiles("appArmorProfile")
    annotations = sorted(
        f'{key}="{value}"'
        for key, value in pod.annotations.items()
        if key.startswith(APPARMOR_PREFIX)
        and value not in ("", "runtime/default")
        and not value.startswith("localhost/")
    )
    if annotations:
        setters = " and ".join(filter(None, (setters, several("annotation", annotations))))
    if not setters:
        return None
    values = [*wrong, *annotations]
    return (
        several("forbidden AppArmor profile", values),
        f"{setters} must not set AppArmor profile type to {quoted(values)}",
    )


def default_capabilities(pod: Pod) -> Finding | None:
    return capabilities_added(pod, DEFAULT_CAPABILITIES, "non-default capabilities")


def capabilities_added(pod: Pod, allowed: Iterable[str], reason: str) -> Finding | None:
    """Containers that add other capabilities than those."""

    def others(container: Document) -> list[str]:
        added = get(context_of(container), "capabilities.add") or ()
        return [each for each in added if each not in allowed]

    names, wrong = pod.values(others)
    if not names:
        return None
    return reason, f"{those(names)} must not include {quoted(wrong)} in securityContext.capabilities.add"


def host_namespaces(pod: Pod) -> Finding | None:
    shared = [f"{name}=true" for name in ("hostNetwork", "hostPID", "hostIPC") if pod.spec.get(name)]
    return ("host namespaces", ", ".join(shared)) if shared else None


def host_paths(pod: Pod) -> Finding | None:
    names = [each.get("name", "") for each in pod.spec.get("volumes") or () if "hostPath" in each]
    return ("hostPath volumes", those(names, "volume")) if names else None


def host_ports(pod: Pod) -> Finding | None:

    def used(container: Document) -> list[str]:
        return [str(port["hostPort"]) for port in container.get("ports") or () if port.get("hostPort")]

    names, ports = pod.values(used)
    if not names:
        return None
    verb = "uses" if len(names) == 1 else "use"
    return "hostPort", f"{those(names)} {verb} {several('hostPort', ports)} {', '.join(ports)}"


def probe_hosts(pod: Pod) -> Finding | None:
    if pod.minor < 34:
        return None

    def named(container: Document) -> list[str]:
        lifecycle = container.get("lifecycle") or {}
        handlers = [container.get(f"{name}Probe") for name in ("liveness", "readiness", "startup")]
        handlers += [lifecycle.get("postStart"), lifecycle.get("preStop")]
        found = [get(each or {}, f"{way}.host") for each in handlers for way in ("httpGet", "tcpSocket")]
        return [host for host in found if host]

    names, hosts = pod.values(named)
    if not names:
        return None
    verb = "uses" if len(names) == 1 else "use"
    what = several("probe or lifecycle host", hosts)
    return "probe or lifecycle host", f"{those(sorted(names))} {verb} {what} {quoted(hosts)}"


def privileged(pod: Pod) -> Finding | None:
    names = pod.failing(lambda container: bool(context_of(container).get("privileged")))
    return ("privileged", f"{those(names)} must not set securityContext.privileged=true") if names else None


def proc_mount(pod: Pod) -> Finding | None:
    return None if pod.has_own_users else any_proc_mount(pod)


def any_proc_mount(pod: Pod) -> Finding | None:

    def special(container: Document) -> list[str]:
        mount = context_of(container).get("procMount") or "Default"
        return [] if mount == "Default" else [mount]

    names, mounts = pod.values(special)
    if not names:
        return None
    return "procMount", f"{those(names)} must not set securityContext.procMount to {quoted(mounts)}"


def selinux_options(pod: Pod) -> Finding | None:
    allowed = (*SELINUX_TYPES, "container_engine_t") if pod.minor >= 31 else SELINUX_TYPES
    types: dict[str, None] = {}
    fields: dict[str, None] = {}

    def breaks(context: Document) -> bool:
        options = context.get("seLinuxOptions") or {}
        wrong = options.get("type", "") not in allowed
        if wrong:
            types[options["type"]] = None
        named = [name for name in ("user", "role") if options.get(name)]
        fields.update(dict.fromkeys(named))
        return wrong or bool(named)

    setters = pod.setters(breaks)
    if not setters:
        return None
    details = [those(sorted(types), "type")] if types else []
    details += [f"{name} may not be set" for name in ("user", "role") if name in fields]
    return "seLinuxOptions", f"{setters} set forbidden securityContext.seLinuxOptions: {'; '.join(details)}"


def seccomp_profile(pod: Pod) -> Finding | None:
    if pod.minor < 19:
        return seccomp_annotations(pod)
    setters, wrong = pod.profiles("seccompProfile")
    if not setters:
        return None
    return "seccompProfile", f"{setters} must not set securityContext.seccompProfile.type to {quoted(wrong)}"


def seccomp_annotations(pod: Pod) -> Finding | None:
    """The profiles were annotations before 1.19."""
    keys = [SECCOMP_POD, *(SECCOMP_PREFIX + container.get("name", "") for container in pod.containers)]
    wrong = sorted(
        f'{key}="{pod.annotations[key]}"'
        for key in dict.fromkeys(keys)
        if key in pod.annotations
        and pod.annotations[key] not in ("runtime/default", "docker/default")
        and not pod.annotations[key].startswith("localhost/")
    )
    return (
        ("seccompProfile", f"forbidden {several('annotation', wrong)} {', '.join(wrong)}") if wrong else None
    )


def sysctls(pod: Pod) -> Finding | None:
    names = [each.get("name", "") for each in pod.context.get("sysctls") or ()]
    wrong = [name for name in names if pod.minor < SAFE_SYSCTLS.get(name, NEWEST + 1)]
    return ("forbidden sysctls", ", ".join(wrong)) if wrong else None


def host_process(pod: Pod) -> Finding | None:
    setters = pod.setters(lambda context: bool(get(context, "windowsOptions.hostProcess")))
    if not setters:
        return None
    return "hostProcess", f"{setters} must not set securityContext.windowsOptions.hostProcess=true"


# The checks that the level `restricted` adds

SAFE_VOLUMES = (
    "configMap",
    "csi",
    "downwardAPI",
    "emptyDir",
    "ephemeral",
    "image",
    "persistentVolumeClaim",
    "projected",
    "secret",
)


def privilege_escalation(pod: Pod) -> Finding | None:
    names = pod.failing(lambda container: context_of(container).get("allowPrivilegeEscalation") is not False)
    if not names or pod.is_for_windows:
        return None
    return "allowPrivilegeEscalation != false", (
        f"{those(names)} must set securityContext.allowPrivilegeEscalation=false"
    )


def no_capabilities(pod: Pod) -> Finding | None:
    if pod.is_for_windows:
        return None
    reason = "unrestricted capabilities"
    names = pod.failing(
        lambda container: "ALL" not in (get(context_of(container), "capabilities.drop") or ())
    )
    details = [f'{those(names)} must set securityContext.capabilities.drop=["ALL"]'] if names else []
    added = capabilities_added(pod, ("NET_BIND_SERVICE",), reason)
    if added is not None:
        details.append(added[1])
    return (reason, "; ".join(details)) if details else None


def restricted_volumes(pod: Pod) -> Finding | None:
    kinds = {
        volume.get("name", ""): next((key for key in volume if key != "name"), "emptyDir")
        for volume in pod.spec.get("volumes") or ()
    }
    names = [name for name, kind in kinds.items() if kind not in SAFE_VOLUMES]
    if not names:
        return None
    wrong = sorted(dict.fromkeys(kinds[name] for name in names))
    verb = "uses" if len(names) == 1 else "use"
    return "restricted volume types", (
        f"{those(names, 'volume')} {verb} {those(wrong, 'restricted volume type')}"
    )


def run_as_non_root(pod: Pod) -> Finding | None:
    if pod.has_own_users:
        return None
    reason = "runAsNonRoot != true"
    setters = pod.setters(lambda context: context.get("runAsNonRoot") is False)
    if setters:
        return reason, f"{setters} must not set securityContext.runAsNonRoot=false"
    names = pod.failing(lambda container: "runAsNonRoot" not in context_of(container))
    if not names or pod.context.get("runAsNonRoot"):
        return None
    return reason, f"pod or {those(names)} must set securityContext.runAsNonRoot=true"


def run_as_user(pod: Pod) -> Finding | None:
    setters = "" if pod.has_own_users else pod.setters(lambda context: context.get("runAsUser") == 0)
    return ("runAsUser=0", f"{setters} must not set runAsUser=0") if setters else None


def some_seccomp_profile(pod: Pod) -> Finding | None:
    if pod.is_for_windows:
        return None
    names = pod.failing(lambda container: "seccompProfile" not in context_of(container))
    wrong = seccomp_profile(pod)
    if wrong is not None or not names or "seccompProfile" in pod.context:
        return wrong
    return "seccompProfile", (
        f"pod or {those(names)} must set securityContext.seccompProfile.type to "
        '"RuntimeDefault" or "Localhost"'
    )


Check = Callable[[Pod], Finding | None]


class Stricter(NamedTuple):
    """A check of the level `restricted`. It may replace one of the level `baseline`."""

    check: Check
    since: int = 0  # minor version
    replaces: Check | None = None


# In the order in which upstream reports them.
BASELINE_CHECKS: tuple[Check, ...] = (
    apparmor_profile,
    default_capabilities,
    host_namespaces,
    host_paths,
    host_ports,
    probe_hosts,
    privileged,
    proc_mount,
    selinux_options,
    seccomp_profile,
    sysctls,
    host_process,
)
RESTRICTED_CHECKS = (
    Stricter(privilege_escalation, since=8),
    Stricter(no_capabilities, since=22, replaces=default_capabilities),
    Stricter(any_proc_mount, since=35, replaces=proc_mount),
    Stricter(restricted_volumes, replaces=host_paths),
    Stricter(run_as_non_root),
    Stricter(run_as_user, since=23),
    Stricter(some_seccomp_profile, since=19, replaces=seccomp_profile),
)
