"""The start of kube-apiserver.

Source: cmd/kube-apiserver/app/options, pkg/kubeapiserver/options, apiserver pkg/server/options.

Simplified: of the admission plugins that are off by default, only NodeRestriction can be enabled. The
authorization modes ABAC and Webhook allow nothing. An API server does not start without its certificates.
"""

import ipaddress
from collections.abc import Iterator
from typing import Any

from ..apiserver.etcd_client import NO_STORAGE, EtcdEndpoint
from ..apiserver.settings import TOLERATION_SECONDS, AccessSettings
from ..cni.address_plan import node_address
from ..installation import manifests
from ..installation.configuration import ClusterConfiguration
from ..kernel.addresses import ANY_ADDRESS
from ..kernel.binary import Invocation, StartError
from ..kernel.machine import Machine
from .credentials import load_authorities, load_key, load_key_pair, use_tls
from .flags import Flags
from .known_flags import ADMISSION_PLUGINS, API_SERVER, PLUGINS_WITHOUT_EFFECT
from .request_limits import request_limits
from .startup import FATAL_EXIT, PORT_MAX, Startup, check, quoted

ENDPOINTS_MAX = 10
SERVING_FILES = ("tls-cert-file", "tls-private-key-file", "client-ca-file")
ETCD_FILES = ("etcd-certfile", "etcd-keyfile", "etcd-cafile")
MODES = ("AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node")
MODE_FILES = {"ABAC": ("policy", "policy-file"), "Webhook": ("config", "webhook-config-file")}
FILES = {  # flag → the error if its file is missing
    "admission-control-config-file": "failed to apply admission: failed to read plugin config: "
    'unable to read admission control configuration from "{path}" [{error}]',
    "audit-policy-file": 'loading audit policy file: failed to read file path "{path}": {error}',
    "authorization-config": "failed to load AuthorizationConfiguration from file: {error}",
    "encryption-provider-config": "error while parsing file: error while loading file: "
    'error reading encryption provider configuration file "{path}": {error}',
    "token-auth-file": "{error}",
}


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    with Startup(machine, invocation) as start:
        flags = start.parse(API_SERVER, manifests.api_server(ClusterConfiguration(), machine.name))
        check([*problems(flags), *authorization_problems(flags), *admission_problems(flags)])
        load_files(start)
        settings = access_settings(start)
        invocation.bind(flags.get("bind-address", ANY_ADDRESS), flags.get("secure-port", 6443))
        endpoints = tuple(etcd_endpoint(machine, url) for url in flags.get("etcd-servers")[:ENDPOINTS_MAX])
        return {"settings": settings, "etcd_endpoints": endpoints, **request_limits(flags)}


def problems(flags: Flags) -> Iterator[str]:
    try:
        ipaddress.ip_network(
            flags.values.get("service-cluster-ip-range", "::/0").partition(",")[0], strict=False
        )
    except ValueError:
        yield "service-cluster-ip-range[0] is not a valid cidr"
    if not flags.get("etcd-servers"):
        yield "--etcd-servers must be specified"
    if not 0 < (port := flags.get("secure-port", 6443)) <= PORT_MAX:
        yield f"--secure-port {port} must be between 1 and 65535, inclusive. It cannot be turned off with 0"
    if not all(flags.values.get(f"service-account-{name}") for name in ("signing-key-file", "issuer")):
        yield "--service-account-signing-key-file and --service-account-issuer are required flags"


def authorization_problems(flags: Flags) -> Iterator[str]:
    modes = flags.get("authorization-mode", ())
    for mode in modes:
        if mode not in MODES:
            yield f'authorization-mode "{mode}" is not a valid mode'
        elif mode in MODE_FILES and not flags.values.get(f"authorization-{MODE_FILES[mode][1]}"):
            yield f"authorization-mode {mode}'s authorization {MODE_FILES[mode][0]} file not passed"
    if len(set(modes)) < len(modes):
        yield f"authorization-mode [{' '.join(map(quoted, modes))}] has mode specified more than once"


def admission_problems(flags: Flags) -> Iterator[str]:
    given = {name: flags.get(name, ()) for name in ("enable-admission-plugins", "disable-admission-plugins")}
    for flag, names in given.items():
        yield from (f'{flag} plugin "{name}" is unknown' for name in names if name not in ADMISSION_PLUGINS)
    if both := sorted(name for name in ADMISSION_PLUGINS if all(name in each for each in given.values())):
        yield f"[{' '.join(both)}] in enable-admission-plugins and disable-admission-plugins overlapped"


def load_files(start: Startup) -> None:
    flags, invocation, files = start.flags, start.invocation, start.invocation.files
    given = flags.values
    load_key(
        files, given["service-account-signing-key-file"], "failed to parse service-account-issuer-key-file: "
    )
    use_tls(invocation, "server", *(flags.get(name, "") for name in SERVING_FILES))
    if path := given.get("requestheader-client-ca-file"):
        load_authorities(files, path)
    if path := given.get("service-account-key-file"):
        load_key(files, path)
    for certificate, key in (
        ("kubelet-client-certificate", "kubelet-client-key"),
        ("proxy-client-cert-file", "proxy-client-key-file"),
    ):
        if given.get(certificate) and given.get(key):
            load_key_pair(files, given[certificate], given[key])
    start.require_files(FILES)
    try:
        use_tls(invocation, "etcd", *(flags.get(name, "") for name in ETCD_FILES))
    except StartError as error:
        raise StartError(start.line("F", "instance.go:232", f"{NO_STORAGE}{error}"), FATAL_EXIT) from None


def access_settings(start: Startup) -> AccessSettings:
    flags = start.flags
    default = ("Node", "RBAC") if "authorization-config" in flags.values else ("AlwaysAllow",)
    modes, allows_anonymous = flags.get("authorization-mode") or default, flags.get("anonymous-auth", True)
    if allows_anonymous and "AlwaysAllow" in modes:
        allows_anonymous = False
        message = (
            "AnonymousAuth is not allowed with the AlwaysAllow authorizer. "
            "Resetting AnonymousAuth to false. You should use a different authorizer"
        )
        start.log("W", "authentication.go:852", message)
    enabled, disabled = (flags.get(f"{verb}-admission-plugins", ()) for verb in ("enable", "disable"))
    for name in PLUGINS_WITHOUT_EFFECT:
        if name in enabled:
            start.warn(f"The admission plugin {name} is valid, but has no effect in this simulation.")
    if "NodeRestriction" not in enabled:
        disabled += ("NodeRestriction",)
    not_ready, unreachable = (
        flags.get(f"default-{state}-toleration-seconds", TOLERATION_SECONDS)
        for state in ("not-ready", "unreachable")
    )
    return AccessSettings(allows_anonymous, modes, tuple(dict.fromkeys(disabled)), (not_ready, unreachable))


def etcd_endpoint(machine: Machine, url: str) -> EtcdEndpoint:
    """Resolve one URL of --etcd-servers."""
    scheme, _, authority = url[:200].rpartition("://")
    host, _, port = authority.rstrip("/").partition(":")
    names = (name for name, each in machine.world.machines.items() if each.binaries)
    found = next((name for name in names if host in (name, node_address(name))), "")
    name = machine.name if host in ("127.0.0.1", "localhost") else found
    return EtcdEndpoint(
        name and f"{name}/etcd", host, int(port) if port.isdecimal() else 443, scheme != "http"
    )
