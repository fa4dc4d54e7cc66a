"""The start of the kubelet. A flag overrides the same setting in the file that --config names.

Source: cmd/kubelet/app/server.go, pkg/kubelet/apis/config (v1beta1/defaults.go, validation/validation.go),
pkg/kubelet/eviction/helpers.go, pkg/kubelet/cm (container_manager_linux.go, node_container_manager_linux.go).

Simplified: a kubelet's `maxPods` is at most 200. Its eviction thresholds do not reduce what is allocatable.
It does not renew its certificate. Its node must have the same name as its machine.
"""

import posixpath
import struct
from contextlib import suppress
from typing import Any, NoReturn

from ..api.document import Document
from ..api.quantity import is_binary, quantity_text, thousandths, units
from ..apiserver.admission.node_restriction import is_restricted
from ..cni.names import RESOLV_CONF, is_address
from ..kernel import proc
from ..kernel.binary import Invocation, StartError
from ..kernel.clock import FOREVER
from ..kernel.files import FULL_DISK, FileFault
from ..kernel.machine import CAPACITY, Machine
from ..kernel.tls import to_datetime
from ..kubelet.settings import DEFAULTS, KubeletSettings
from ..runtime.runtime import Runtime, cri_error
from .config_file import ConfigFile
from .credentials import load_authorities, use_kubeconfig
from .flags import FlagError, Flags, to_float
from .known_flags import KUBELET
from .startup import PORT_MAX, FormattedError, Startup, check, quoted

PODS_MAX = 200  # fewer than the addresses of a node
ERROR_PREFIX = "failed to run Kubelet: "
SWAP_ERROR = "running with swap on is not supported, please disable swap or set --fail-swap-on flag to false"
RESERVABLE = ("cpu", "memory", "ephemeral-storage")
FIELDS = {  # the settings that have an effect → their type and their flag
    "authentication.x509.clientCAFile": ("string", "client-ca-file"),
    "cgroupDriver": ("string", "cgroup-driver"),
    "clusterDNS": ("[]string", "cluster-dns"),
    "clusterDomain": ("string", "cluster-domain"),
    "containerRuntimeEndpoint": ("string", "container-runtime-endpoint"),
    "evictionHard": ("map[string]string", "eviction-hard"),
    "evictionPressureTransitionPeriod": ("duration", "eviction-pressure-transition-period"),
    "failSwapOn": ("bool", "fail-swap-on"),
    "healthzPort": ("int32", "healthz-port"),
    "kubeReserved": ("map[string]string", "kube-reserved"),
    "maxPods": ("int32", "max-pods"),
    "mergeDefaultEvictionSettings": ("bool", ""),
    "nodeStatusReportFrequency": ("duration", ""),
    "nodeStatusUpdateFrequency": ("duration", "node-status-update-frequency"),
    "port": ("int32", "port"),
    "protectKernelDefaults": ("bool", "protect-kernel-defaults"),
    "registerNode": ("bool", "register-node"),
    "registerWithTaints": ("[]v1.Taint", "register-with-taints"),
    "resolvConf": ("string", "resolv-conf"),
    "staticPodPath": ("string", "pod-manifest-path"),
    "systemReserved": ("map[string]string", "system-reserved"),
}
VALIDATED_FIELDS = {  # the settings that have no effect, but must be valid
    "evictionSoft": ("map[string]string", "eviction-soft"),
    "evictionSoftGracePeriod": ("map[string]string", "eviction-soft-grace-period"),
    "imageGCHighThresholdPercent": ("int32", "image-gc-high-threshold"),
    "imageGCLowThresholdPercent": ("int32", "image-gc-low-threshold"),
}
PAIR_SEPARATORS = {  # the flags that have keys and values → what separates the two
    **dict.fromkeys(("eviction-hard", "eviction-soft"), "<"),
    **dict.fromkeys(("eviction-soft-grace-period", "kube-reserved", "node-labels", "system-reserved"), "="),
}
KUBEADM_VALUES = {
    "authentication.anonymous.enabled": False,
    "authentication.webhook.enabled": True,
    "authorization.mode": "Webhook",
    "healthzBindAddress": "127.0.0.1",
    "rotateCertificates": True,
}
EVICTION_HARD = {"memory.available": "100Mi", "nodefs.available": "10%", "imagefs.available": "15%"}
OTHER_SIGNALS = (
    "allocatableMemory.available", "containerfs.available", "containerfs.inodesFree", "imagefs.inodesFree",
    "nodefs.inodesFree", "pid.available",
)  # fmt: skip


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    with Startup(machine, invocation) as start:
        flags = start.flags = parse_flags(invocation)
        fields = read_fields(start)
        validate(fields)
        invocation.ports = tuple(
            filter(None, (fields.get("port") or 10250, fields.get("healthzPort", 10248)))
        )
        if path := fields.get("authentication.x509.clientCAFile"):
            prefix = f"failed to construct kubelet dependencies: unable to load client CA file {path}: "
            load_authorities(invocation.files, path, prefix)
        missing_kubeconfig = ""
        if flags.get("kubeconfig"):
            missing_kubeconfig = load_kubeconfig(start)
        else:
            start.log("I", "server.go:648", '"Standalone mode, no API client"')
        settings = kubelet_settings(start, fields)
        if error := cri_error(machine, settings.runtime_endpoint):
            raise StartError(ERROR_PREFIX + error)
        driver = machine.component("runtime", Runtime).cgroup_driver
        if driver != fields.get("cgroupDriver", "cgroupfs"):
            message = f'"Using cgroup driver setting received from the CRI runtime" cgroupDriver="{driver}"'
            start.log("I", "server.go:1423", message)
        check_swap(start, fields)
        set_tunables(start, fields)
        return {"settings": settings._replace(cgroup_driver=driver, missing_kubeconfig=missing_kubeconfig)}


def check_swap(start: Startup, fields: dict[str, Any]) -> None:
    if proc.read_swaps(start.invocation.files):
        table = "".join(f"\t{line}\n" for line in start.read(proc.SWAPS).splitlines())
        start.log("I", "swap_util.go:115", f'"Swap is on" /proc/swaps contents=<\n{table} >')
        if fields.get("failSwapOn", True):
            raise StartError(ERROR_PREFIX + SWAP_ERROR)


def set_tunables(start: Startup, fields: dict[str, Any]) -> None:
    """Set the kernel parameters that the kubelet needs. With protectKernelDefaults, it only checks them."""
    files, problems = start.invocation.files, []
    for path, (_, needed) in proc.TUNABLES.items():
        if fields.get("protectKernelDefaults") and (value := proc.read_value(files, path)) != needed.strip():
            name = path.removeprefix("/proc/sys/")
            problems.append(
                f"invalid kernel flag: {name}, expected value: {needed.strip()}, actual value: {value}"
            )
        elif files.content(path) != needed:
            with suppress(FileFault):
                proc.write_value(files, path, needed)
    if problems:
        fail_container_manager(start, problems[0] if len(problems) == 1 else f"[{', '.join(problems)}]")


def fail_container_manager(start: Startup, error: str) -> NoReturn:
    line = start.line("E", "kubelet.go:1688", f'"Failed to start ContainerManager" err={quoted(error)}')
    raise FormattedError(line)


def compute_allocatable(start: Startup, fields: dict[str, Any], evicted: dict[str, int]) -> dict[str, str]:
    """Return what is left of the resources of which a part is reserved. `evicted`: thresholds in bytes."""
    reserved: dict[str, int] = {}
    for name, text in (*fields.get("kubeReserved", {}).items(), *fields.get("systemReserved", {}).items()):
        if name not in (*RESERVABLE, "pid"):
            raise StartError(f'{ERROR_PREFIX}cannot reserve "{name}" resource')
        try:
            amount = thousandths(text)
        except ValueError as error:
            raise StartError(
                f'{ERROR_PREFIX}failed to parse quantity "{text}" for "{name}" resource: {error}'
            ) from None
        if amount < 0:
            raise StartError(f'{ERROR_PREFIX}resource quantity for "{name}" cannot be negative: {text}')
        reserved[name] = reserved.get(name, 0) + amount
    allocatable = {}
    for name in RESERVABLE:
        capacity, total = start.machine.capacity[name], reserved.get(name, 0) + 1000 * evicted.get(name, 0)
        if total > thousandths(capacity):
            fail_container_manager(
                start,
                f'invalid Node Allocatable configuration. Resource "{name}" has a reservation of '
                f"{quantity_text(total, is_binary(capacity))} but capacity of {capacity}. "
                "Expected capacity >= reservation.",
            )
        if name in reserved:
            allocatable[name] = quantity_text(thousandths(capacity) - reserved[name], is_binary(capacity))
    return allocatable


def parse_flags(invocation: Invocation) -> Flags:
    """Return the flags. Their values have the same form as in the file."""
    try:
        flags = Flags(invocation.command[1:], KUBELET)
        values = flags.values
        if "register-with-taints" in values:
            values["register-with-taints"] = tuple(map(parse_taint, values["register-with-taints"]))
    except FlagError as error:
        raise StartError(f"failed to parse kubelet flag: {error}") from None
    if flags.operands:
        raise StartError(f"unknown command {flags.operands[0]}")
    for name, separator in PAIR_SEPARATORS.items():
        if name in values:
            values[name] = dict(pair.partition(separator)[::2] for pair in values[name] if pair)
    if labels := sorted(filter(is_restricted, values.get("node-labels", ()))):
        raise StartError(
            "failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with "
            f"--node-labels: [{' '.join(labels)}]"
        )
    return flags


def parse_taint(text: str) -> Document:
    pair, _, effect = text.partition(":")
    if effect not in ("NoSchedule", "PreferNoSchedule", "NoExecute"):
        why = f"effect: {effect}, unsupported taint effect" if effect else f"spec: {text}"
        raise FlagError(f'invalid argument "{text}" for "--register-with-taints" flag: invalid taint {why}')
    key, _, value = pair.partition("=")
    return {"key": key, "effect": effect, **({"value": value} if value else {})}


def read_fields(start: Startup) -> dict[str, Any]:
    """Return those of FIELDS and CHECKED that a flag or the file sets."""
    path = start.flags.get("config")
    error_prefix = "failed to load kubelet config file, path: {path}, error: "
    error_prefix += "failed to load Kubelet config file {path}, error failed to "
    file = ConfigFile("KubeletConfiguration", f"{error_prefix}decode: ".format(path=path))
    if path:
        text = start.read(path, error_prefix + 'read kubelet config file "{path}", error: {error}')
        file.load(text, "kubelet.config.k8s.io/v1beta1")
    values = {name: start.flags.get(flag, file.get(name, type_)) for name, (type_, flag) in FIELDS.items()}
    file.warn_unused(start, KUBEADM_VALUES)
    for name, (type_, flag) in VALIDATED_FIELDS.items():  # after the warnings, which they also get
        values[name] = start.flags.values.get(flag, file.get(name, type_))
    if folder := values["staticPodPath"]:  # relative to the file
        values["staticPodPath"] = posixpath.normpath(
            posixpath.join("/", posixpath.dirname(path or ""), folder)
        )
    return {name: value for name, value in values.items() if value is not None}


def validate(fields: dict[str, Any]) -> None:
    port_rule = PORT_MAX, "must be between 1 and 65535, inclusive"
    rules = {
        "healthzPort": port_rule,
        "maxPods": (1 << 31, "must not be a negative number"),
        "port": port_rule,
    }
    problems = [
        f"invalid configuration: {name} (--{FIELDS[name][1]}) {fields[name]} {rule}"
        for name, (maximum, rule) in rules.items()
        if not 0 <= fields.get(name, 0) <= maximum
    ]
    high, low = fields.get("imageGCHighThresholdPercent", 85), fields.get("imageGCLowThresholdPercent", 80)
    high_text = f"imageGCHighThresholdPercent (--image-gc-high-threshold) {high}"
    low_text = f"imageGCLowThresholdPercent (--image-gc-low-threshold) {low}"
    for text, percent in ((high_text, high), (low_text, low)):
        if not 0 <= percent <= 100:
            problems.append(f"invalid configuration: {text} must be between 0 and 100, inclusive")
    if low >= high:
        problems.append(f"invalid configuration: {low_text} must be less than {high_text}")
    check(problems, "failed to validate kubelet configuration, error: {}")
    for signal in fields.get("evictionSoft", ()):
        if signal not in fields.get("evictionSoftGracePeriod", ()):
            raise StartError(
                f"{ERROR_PREFIX}grace period must be specified for the soft eviction threshold {signal}"
            )


def load_kubeconfig(start: Startup) -> str:
    """Load the kubeconfig. If the TLS bootstrap has to write it first, return its path, otherwise ""."""
    invocation, path = start.invocation, start.flags.get("kubeconfig")
    bootstrap = start.flags.get("bootstrap-kubeconfig")
    absolute = posixpath.normpath(posixpath.join("/", path))
    if not bootstrap or invocation.files.is_file(absolute):
        use_kubeconfig(invocation, path, f"{ERROR_PREFIX}invalid kubeconfig: ")
        end = min(invocation.certificate_expiries(), default=FOREVER)
        if not bootstrap or end > start.machine.world.now + start.machine.clock_skew:
            return ""
        error = f"part of the existing bootstrap client certificate in {path} is expired: "
        start.log("E", "bootstrap.go:266", f"{error}{to_datetime(end):%Y-%m-%d %H:%M:%S} +0000 UTC")
    use_kubeconfig(invocation, bootstrap, f"{ERROR_PREFIX}unable to load bootstrap kubeconfig: ")
    return absolute


def kubelet_settings(start: Startup, fields: dict[str, Any]) -> KubeletSettings:
    """Apply the defaults. In most fields, zero stands for the default."""

    def period(name: str, default: int) -> int:
        return start.bounded(name, fields.get(name) or default)

    if fields.get("maxPods", 0) > PODS_MAX:
        start.warn(f"maxPods is outside the range of this simulation. Using {PODS_MAX}.")
    memory, *disk = eviction_thresholds(start, fields)
    status_period = period("nodeStatusUpdateFrequency", DEFAULTS.status_period)
    report_period = status_period if fields.get("nodeStatusUpdateFrequency") else DEFAULTS.report_period
    allocatable = compute_allocatable(start, fields, {"memory": memory, "ephemeral-storage": disk[0]})
    name = (start.flags.get("hostname-override") or start.read(proc.HOSTNAME)).strip().lower()[:253]
    return KubeletSettings(
        other_name="" if name == start.machine.name else name,
        allocatable=tuple(allocatable.items()),
        resolv_conf=fields.get("resolvConf", RESOLV_CONF),
        static_pod_path=fields.get("staticPodPath", ""),
        runtime_endpoint=fields.get("containerRuntimeEndpoint") or DEFAULTS.runtime_endpoint,
        is_standalone=not start.flags.get("kubeconfig"),
        registers_node=fields.get("registerNode", True),
        labels=tuple(start.flags.get("node-labels", {}).items()),
        taints=fields.get("registerWithTaints", ()),
        max_pods=min(fields.get("maxPods") or units(start.machine.capacity["pods"]), PODS_MAX),
        memory_threshold=memory,
        disk_threshold=max(disk),
        pressure_transition_period=period(
            "evictionPressureTransitionPeriod", DEFAULTS.pressure_transition_period
        ),
        cluster_dns=tuple(filter(is_address, fields.get("clusterDNS", ())[:3])),
        cluster_domain=fields.get("clusterDomain", "")[:253],
        status_period=status_period,
        report_period=period("nodeStatusReportFrequency", report_period),
    )


def eviction_thresholds(start: Startup, fields: dict[str, Any]) -> list[int]:
    """Return the bytes for each signal of EVICTION_HARD. If any signal is set, the others have no default."""
    configured = fields.get("evictionHard", EVICTION_HARD)
    if fields.get("mergeDefaultEvictionSettings"):
        configured = EVICTION_HARD | configured
    try:
        bytes_by_signal = {signal: parse_threshold(signal, text) for signal, text in configured.items()}
    except ValueError as error:
        raise StartError(f"{ERROR_PREFIX}{error}") from None
    for signal in OTHER_SIGNALS:
        if signal in bytes_by_signal:
            start.warn(f"The eviction signal {signal} is valid, but has no effect in this simulation.")
    return [bytes_by_signal.get(signal, 0) for signal in EVICTION_HARD]


def parse_threshold(signal: str, text: str) -> int:
    """Return the bytes of a quantity or a percentage. Raises ValueError."""
    if signal not in (*EVICTION_HARD, *OTHER_SIGNALS):
        raise ValueError(f"unsupported eviction signal {signal}")
    if not text.endswith("%"):
        if units(text) <= 0:
            raise ValueError(f"eviction threshold {signal} must be positive: {text}")
        return units(text)
    share = to_float(text[:-1]) / 100
    if not 0 <= share <= 1:
        bound = ">= 0%" if share < 0 else "<= 100%"
        raise ValueError(f"eviction percentage threshold {signal} must be {bound}: {text}")
    capacity = units(CAPACITY["memory"]) if signal == "memory.available" else FULL_DISK
    (as_float32,) = struct.unpack("f", struct.pack("f", share))
    return 0 if text == "100%" else int(capacity * as_float32)
