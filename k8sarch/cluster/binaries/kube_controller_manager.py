"""The start of kube-controller-manager.

Source: cmd/kube-controller-manager/app; controller-manager app/helper.go (IsControllerEnabled).

Simplified: the controllers of add-ons, such as the storage drivers, run in the controller manager. Its flag
`--controllers` switches them off only by name.
"""

from typing import Any

from ..controllers.manager import ControllerManager
from ..controllers.node_lifecycle import DEFAULTS, LifecycleSettings
from ..installation import manifests
from ..installation.configuration import ClusterConfiguration
from ..installation.controller_names import NAMES, OFF_BY_DEFAULT, canonical_name, flag_name
from ..kernel.binary import Invocation
from ..kernel.clock import Duration, seconds
from ..kernel.machine import Machine
from .credentials import load_authorities, load_key, load_key_pair
from .known_flags import CONTROLLER_MANAGER
from .startup import PERIOD_MAX, Startup, check, configure_candidate

SIMULATED = {flag_name(name): name for name in ControllerManager.parts}
AUTHORITIES = {  # flag → how its error begins
    "client-ca-file": "unable to load client CA provider: ",
    "requestheader-client-ca-file": "unable to create request header authentication config: ",
    "root-ca-file": "error parsing root-ca-file at {}: ",
}


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    with Startup(machine, invocation) as start:
        start.parse(CONTROLLER_MANAGER, manifests.controller_manager(ClusterConfiguration()))
        off, election = controllers_off(start), configure_candidate(start, 10257)
        load_files(start)
        return {"controllers_off": off, "election": election, "node_lifecycle": lifecycle_settings(start)}


def load_files(start: Startup) -> None:
    flags, files = start.flags, start.invocation.files
    for name, prefix in AUTHORITIES.items():
        if path := flags.values.get(name):
            load_authorities(files, path, prefix.format(path))
    if path := flags.values.get("service-account-private-key-file"):
        load_key(files, path, "error reading key for service account token controller: ")
    if path := flags.values.get("cluster-signing-cert-file"):
        key = flags.values.get("cluster-signing-key-file", "")
        load_key_pair(files, path, key, f'error reading CA cert file "{path}": ')


def controllers_off(start: Startup) -> tuple[str, ...]:
    """Return the controllers that --controllers does not enable. The first mention of a name counts."""
    is_on: dict[str, bool] = {}
    for each in start.flags.get("controllers", ("*",)):
        is_on.setdefault(canonical_name(each.removeprefix("-")), not each.startswith("-"))
    others = is_on.pop("*", False)
    missing = [name for name in is_on if name not in SIMULATED]
    check([f'"{name}" is not in the list of known controllers' for name in missing if name not in NAMES])
    for name in missing:
        if not is_on[name]:
            start.warn(f"Disabling {name} has no effect in this simulation.")
    is_on = dict.fromkeys(OFF_BY_DEFAULT, False) | is_on
    off = [name for name in SIMULATED if not is_on.get(name, others or name not in NAMES)]
    for name in off:
        start.log("I", "controllermanager.go:744", f'"Warning: controller is disabled" controller="{name}"')
    return tuple(SIMULATED[name] for name in off)


def lifecycle_settings(start: Startup) -> LifecycleSettings:
    flags = start.flags
    return LifecycleSettings(
        start.period("node-monitor-period", DEFAULTS.monitor_period),
        start.period("node-monitor-grace-period", DEFAULTS.grace_period),
        start.period("node-startup-grace-period", DEFAULTS.startup_grace_period),
        pause_for(flags.get("node-eviction-rate", 0.1)),
        pause_for(flags.get("secondary-node-eviction-rate", 0.01)),
        flags.get("large-cluster-size-threshold", DEFAULTS.large_zone),
        flags.get("unhealthy-zone-threshold", DEFAULTS.unhealthy_threshold),
    )


def pause_for(rate: float) -> Duration | None:
    """Return the time between two nodes at `rate` nodes per second."""
    return round(min(seconds(1) / rate, PERIOD_MAX)) if rate > 0 else None
