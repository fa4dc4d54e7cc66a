"""CoreDNS: reads its Corefile, and answers the lookups of commands in containers.

Source: coredns.io, "Corefile Explained" and the pages of the plugins.

Simplified: of the plugins of CoreDNS, these have an effect: kubernetes, forward, hosts, `rewrite name`, log,
loop, reload, health and ready. All server blocks count as one. A lookup goes to the first DNS pod that
answers. The shop needs only a ready endpoint of kube-dns, so it goes on when the control plane, where CoreDNS
runs, loses power; real programs could not look up names then. Where hosts answers SERVFAIL, clients report
NXDOMAIN.
"""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from ..cni.address_plan import DNS_SERVER, machine_of
from ..cni.dataplane import dataplane_of
from ..cni.names import DNS_SERVICE, DOMAIN, RESOLV_CONF, is_address, parse_resolver
from ..cni.routes import is_silent
from ..kernel.cost import charge
from ..kernel.files import Files

if TYPE_CHECKING:
    from .containers import Containers, Process

PLUGIN_LIST = """
acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec dnstap erratic errors
etcd file forward geoip grpc header health hosts import k8s_external kubernetes loadbalance local log loop
metadata minimal multisocket nsid pprof prometheus quic ready reload rewrite root route53 secondary sign
template timeouts tls trace transfer tsig view whoami
"""
PLUGINS = frozenset(PLUGIN_LIST.split())
PORTS = {"health": 8080, "ready": 8181, "prometheus": 9153}
COREFILE_MAX = 16_384  # characters that are read
LOOP = (
    '[FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone ".", '
    "see https://coredns.io/plugins/loop#troubleshooting"
)


class Corefile(NamedTuple):
    """`plugins`: name → its arguments. `hosts`: name → address. `rewrites`: name → the name to look up.
    `closed`: the zones in which hosts passes no other name on, for lack of `fallthrough`."""

    plugins: dict[str, list[str]]
    hosts: dict[str, str]
    rewrites: dict[str, str]
    closed: tuple[str, ...] = ()

    def passes_on(self, name: str) -> bool:
        """Whether a name that hosts does not have reaches the other plugins."""
        charge(len(self.closed))
        return not any(not zone or f".{name.rstrip('.')}".endswith(f".{zone}") for zone in self.closed)

    @property
    def serves_cluster(self) -> bool:
        zones = self.plugins.get("kubernetes", ())
        return DOMAIN in zones or f"{DOMAIN}." in zones


USUAL = Corefile({"kubernetes": [DOMAIN], "forward": []}, {}, {})


@lru_cache(maxsize=32)
def parse_corefile(text: str, path: str) -> Corefile | str:
    """Return the configuration, or the error with which CoreDNS exits."""
    found, depth, plugin, number = Corefile({}, {}, {}), 0, "", 0
    zones: list[str] = []  # of the server block
    for number, line in enumerate(text.splitlines(), start=1):
        tokens = line.partition("#")[0].split()
        first, *rest = [word for word in tokens if word not in ("{", "}")] or [""]
        if first and not depth:
            zones = [each.partition(":")[0] for each in (first, *rest)]
        elif first and depth == 1:
            if first not in PLUGINS:
                return f"{path}:{number} - Error during parsing: Unknown directive '{first[:80]}'"
            plugin, found.plugins[first] = first, rest
            if first == "rewrite" and "name" in rest[:-2]:
                found.rewrites[rest[-2].rstrip(".")] = rest[-1].rstrip(".")
            elif first == "hosts":
                found = found._replace(closed=tuple(zone.rstrip(".") for zone in rest[1:] or zones))
        elif depth == 2 and (plugin, first) == ("hosts", "fallthrough"):
            found = found._replace(closed=())
        elif depth == 2 and plugin == "hosts" and is_address(first):
            found.hosts.update(dict.fromkeys(rest, first))
        depth += tokens.count("{") - tokens.count("}")
        if depth < 0:
            why = "Unexpected '}' because no matching opening brace"
            return f"{path}:{number} - Error during parsing: {why}"
    if depth:
        return f"{path}:{number} - Error during parsing: Unexpected EOF"
    return found


def check_upstreams(corefile: Corefile, files: Files) -> str:
    """Return the error with which CoreDNS exits because of the servers to which it forwards, or ""."""
    servers = corefile.plugins.get("forward", [])[1:]
    if RESOLV_CONF in servers:
        servers = list(parse_resolver(files.content(RESOLV_CONF) or "").servers)
        if not servers:
            return "plugin/forward: no nameservers found"
    is_loop = any(server.startswith("127.") or server == DNS_SERVER for server in servers)
    return LOOP if is_loop and "loop" in corefile.plugins else ""


def load_corefile(process: Process, files: Files) -> str:
    """Let a CoreDNS process read the file that -conf names. Returns the error, or ""."""
    words = (*process.config.command, *process.config.args)
    if "-conf" not in words[:-1]:
        return ""
    path = words[words.index("-conf") + 1][:200]
    if (text := files.content(path)) is None:
        return f"loading Caddyfile via flag: open {path}: no such file or directory\n"
    charge(min(len(text), COREFILE_MAX) // 2)
    corefile = parse_corefile(text[:COREFILE_MAX], path)
    if isinstance(corefile, str):
        return f"{corefile}\n"
    if error := check_upstreams(corefile, files):
        return f"{error}\n"
    process.corefile = corefile
    process.ports = (53, *(port for name, port in PORTS.items() if name in corefile.plugins))
    return ""


def reload_corefile(process: Process, now: int) -> None:
    """Apply a changed Corefile, if the present one has the plugin reload. A wrong one is only reported."""
    before = process.corefile
    if before is not None and process.files is not None and "reload" in before.plugins:
        if error := load_corefile(process, process.files):
            process.log.write(now, f"[ERROR] plugin/reload: Corefile parse failed: {error}")
        elif process.corefile != before:
            process.log.write(now, "[INFO] Reloading\n[INFO] Reloading complete\n")


def find_dns_server(containers: Containers) -> Process | None:
    """Return a running process behind the Service kube-dns that this node can reach."""
    rule = dataplane_of(containers).rules.get(DNS_SERVICE)
    for endpoint in rule.endpoints if rule else ():
        charge(2)
        other = containers.programs.containers_at(endpoint.ip)
        sandbox = other.sandbox_at(endpoint.ip, 53) if other else None
        if sandbox and sandbox.server() and not is_silent(containers, machine_of(endpoint.ip)):
            return sandbox.server()
    return None
