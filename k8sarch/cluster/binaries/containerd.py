"""The start of containerd.

Source: containerd 2.1, cmd/containerd/command/main.go and cmd/containerd/server/config.

Simplified: of containerd's config.toml, only `disabled_plugins`, the address of its socket, `conf_dir` and
`SystemdCgroup` have an effect. Pods do not suffer if containerd uses cgroupfs and the kubelet systemd.
"""

import tomllib
from collections.abc import Iterator
from typing import Any

from ..api.times import micro_timestamp
from ..cni.configuration import CNI_FOLDER
from ..installation.node_files import CONTAINERD_CONFIG, CONTAINERD_DEFAULTS, CONTAINERD_FULL_CONFIG
from ..kernel.binary import Invocation, StartError
from ..kernel.cost import TooExpensive, charge
from ..kernel.machine import Machine
from ..kubelet.kubelet import Kubelet
from ..runtime.runtime import SOCKET
from .flags import FlagError, Flags, flag_types
from .startup import Startup, quoted

FLAGS = flag_types(string="a address c config l log-level root state")
CRI_PLUGINS = ("cri", "io.containerd.grpc.v1.cri", "io.containerd.cri.v1.runtime")
READ = ("version", "disabled_plugins", "grpc.address")
USUAL = tomllib.loads(CONTAINERD_DEFAULTS)
BRACKETS_MAX = 100  # tomllib recurses into nested values


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    try:
        flags = Flags(invocation.command[1:], FLAGS, is_go=True)
    except FlagError as error:
        raise StartError(f"containerd: {error}") from None
    config, path = {}, flags.get("config", flags.get("c"))
    if path or invocation.files.exists(CONTAINERD_CONFIG):
        config = parse_toml(
            Startup(machine, invocation).read(path or CONTAINERD_CONFIG, "containerd: {error}")
        )
    address = field(field(config, "grpc", dict), "address", str)
    socket = flags.get("address", flags.get("a")) or address or SOCKET
    has_cri = not any(name in CRI_PLUGINS for name in field(config, "disabled_plugins", list))
    # Version 3 of the format moved the settings of the runtime to another plugin.
    plugin = f"plugins.{CRI_PLUGINS[2] if field(config, 'version', int) >= 3 else CRI_PLUGINS[1]}"
    settings = dict(flatten(config))
    is_systemd = settings.pop(f"{plugin}.containerd.runtimes.runc.options.SystemdCgroup", False) is True
    cni_folder = str(settings.pop(f"{plugin}.cni.conf_dir", CNI_FOLDER))[:200]
    unused = [f"--{name}" for name in flags.without_effect(())]
    unused += [key for key, value in settings.items() if key not in READ and value != DEFAULTS.get(key)]
    if unused:
        warn(
            machine, invocation, f"These settings have no effect in this simulation: {', '.join(unused):.200}"
        )
    kubelet = machine.components.get("kubelet")
    if not is_systemd and isinstance(kubelet, Kubelet) and kubelet.settings.cgroup_driver == "systemd":
        text = "SystemdCgroup is off, but the kubelet still uses systemd. Real pods would be unstable."
        warn(machine, invocation, text)
    driver = "systemd" if is_systemd else "cgroupfs"
    return {"cni_folder": cni_folder, "socket": socket, "has_cri": has_cri, "cgroup_driver": driver}


def warn(machine: Machine, invocation: Invocation, text: str) -> None:
    """Log where the simulation differs from the real program."""
    time = micro_timestamp(machine.world.now + machine.clock_skew)
    invocation.supervisor.write(f'time="{time}" level=warning msg={quoted(f"[simulated] {text}")}\n')


def flatten(config: dict[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the dotted path and the value of each setting."""
    waiting = list(config.items())
    for path, value in waiting:
        if isinstance(value, dict):
            waiting += [(f"{path}.{name}"[:200], inner) for name, inner in value.items()]
        else:
            yield path, value


DEFAULTS = dict(flatten(tomllib.loads(CONTAINERD_FULL_CONFIG)))


def parse_toml(text: str) -> dict[str, Any]:
    if text == CONTAINERD_DEFAULTS:
        return USUAL
    # Each part of a key is looked up through all the tables above it.
    depth = max(line.count(".") for line in text.split("\n"))
    charge(2 * len(text) + depth * (text.count(".") + text.count("=")))
    if text.count("[") + text.count("{") > BRACKETS_MAX:
        raise TooExpensive
    try:
        return tomllib.loads(text)
    except ValueError as error:
        raise StartError(f"containerd: failed to unmarshal TOML: toml: {error}") from None


def field(table: dict[str, Any], name: str, type_: type) -> Any:
    value = table.get(name, type_())
    if not isinstance(value, type_):
        raise StartError(f"containerd: failed to unmarshal TOML: toml: cannot decode the value of {name}")
    return value
