"""The start of etcd.

Source: etcd.io, "Configuration options" of v3.6. The errors are those of etcd 3.4.16.

Simplified: etcd reads neither ETCD_* variables nor a configuration file. Members reach each other whatever
the ports of their peer URLs are. With TLS, clients always need a certificate.
"""

import posixpath
from typing import Any

import orjson

from ..api.times import timestamp
from ..apiserver.first_objects import first_objects
from ..etcd.bootstrap import DEFAULT_PEER_URL, InitialCluster, open_directory
from ..etcd.member import QUOTA
from ..etcd.membership import TOKEN, MembershipError
from ..etcd.urls import Listener, Url, parse_url
from ..kernel.addresses import ANY_ADDRESS, LOOPBACK, node_address
from ..kernel.binary import Invocation, StartError
from ..kernel.files import FileFault
from ..kernel.machine import Machine
from .credentials import use_tls
from .flags import FlagError, Flags, flag_types

FLAGS = flag_types(
    string="""advertise-client-urls auth-token auto-compaction-mode auto-compaction-retention
    backend-bbolt-freelist-type cert-file cipher-suites client-cert-allowed-hostname client-cert-file
    client-crl-file client-key-file config-file cors data-dir discovery discovery-endpoints discovery-fallback
    discovery-proxy discovery-srv discovery-srv-name discovery-token feature-gates host-whitelist
    initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token key-file
    listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls log-format log-level
    log-outputs log-rotation-config-json logger metrics name peer-cert-allowed-cn peer-cert-allowed-hostname
    peer-cert-file peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file peer-trusted-ca-file
    tls-max-version tls-min-version trusted-ca-file v2-deprecation wal-dir""",
    bool="""auto-tls client-cert-auth enable-grpc-gateway enable-log-rotation enable-pprof
    experimental-initial-corrupt-check force-new-cluster initial-election-tick-advance peer-auto-tls
    peer-client-cert-auth pre-vote socket-reuse-address socket-reuse-port strict-reconfig-check
    unsafe-no-fsync""",
    int="backend-batch-limit compaction-batch-limit max-learners quota-backend-bytes",
    uint="""auth-token-ttl bcrypt-cost election-timeout heartbeat-interval max-concurrent-streams
    max-request-bytes max-snapshots max-txn-ops max-wals self-signed-cert-validity snapshot-catchup-entries
    snapshot-count""",
    duration="""backend-batch-interval corrupt-check-time experimental-watch-progress-notify-interval
    grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout warning-apply-duration
    warning-unary-request-duration watch-progress-notify-interval""",
)
KUBEADM_FLAGS = (
    "--client-cert-auth=true",
    "--feature-gates=InitialCorruptCheck=true",
    "--peer-client-cert-auth=true",
    "--snapshot-count=10000",
    "--watch-progress-notify-interval=5s",
)
URLS = {  # with their defaults
    "listen-client-urls": "http://localhost:2379",
    "listen-peer-urls": DEFAULT_PEER_URL,
    "listen-metrics-urls": "",
    "advertise-client-urls": "",
    "initial-advertise-peer-urls": "",
}


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    try:
        flags = Flags(invocation.command[1:], FLAGS, is_go=True)
        clients, peers, metrics, *_ = (parse_url_flag(flags, name) for name in URLS)
        if (state := flags.get("initial-cluster-state", "new")) not in ("new", "existing"):
            raise FlagError(f'invalid value "{state}" for flag -initial-cluster-state: invalid value')
    except FlagError as error:
        raise StartError(str(error), 2) from None
    if problem := flag_problem(flags, (*clients, *peers, *metrics)):
        raise StartError(log_line(machine, "warn", "failed to verify flags", error=problem))
    name = flags.get("name", "default")
    directory = posixpath.normpath("/" + (flags.get("data-dir") or f"{name}.etcd").lstrip("/"))
    peer_url = flags.get("initial-advertise-peer-urls", DEFAULT_PEER_URL)
    cluster = flags.get("initial-cluster", f"{name}={peer_url}")
    initial = InitialCluster(name, peer_url, cluster, flags.get("initial-cluster-token", TOKEN))
    state = "forced" if flags.get("force-new-cluster") else state
    content = first_objects((), sum("etcd" in other.programs for other in machine.world.machines.values()))
    try:
        listen(machine, invocation, (*clients, *peers, *metrics))
        load_certificates(invocation, flags, "peer", peers)
        load_certificates(invocation, flags, "server", clients)
        if "etcd" in machine.components:  # the machine refuses a second one, which must not touch the data
            return {}
        source = open_directory(machine, invocation.files, directory, initial, state, content)
    except (StartError, MembershipError, FileFault) as error:
        why = str(error)
        if isinstance(error, FileFault):
            why = f"cannot access data directory: mkdir {directory}: {why.lower()}"
        raise StartError(log_line(machine, "fatal", "discovery failed", error=why)) from None
    quota = flags.get("quota-backend-bytes", 0)
    for flag in flags.without_effect(KUBEADM_FLAGS):
        warning = f"[simulated] --{flag} has no effect in this cluster"
        invocation.supervisor.write(log_line(machine, "warn", warning) + "\n")
    return {
        "quota": quota if quota > 0 else QUOTA,
        "member_name": name or "default",
        "directory": directory.rstrip("/"),
        "source": source,
        "listener": Listener(clients, invocation.version.removeprefix("v").partition("-")[0]),
    }


def log_line(machine: Machine, level: str, message: str, **fields: str) -> str:
    now = timestamp(machine.world.now + machine.clock_skew)
    return orjson.dumps({"level": level, "ts": now, "msg": message, **fields}).decode()


def parse_url_flag(flags: Flags, name: str) -> tuple[Url, ...]:
    text = flags.get(name) or URLS[name]
    try:
        return tuple(map(parse_url, text.split(","))) if text else ()
    except ValueError as error:
        raise FlagError(f'invalid value "{text}" for flag -{name}: {error}') from None


def flag_problem(flags: Flags, urls: tuple[Url, ...]) -> str:
    if flags.operands:
        return f"'{flags.operands[0]}' is not a valid flag"
    for url in urls:
        if url.host.strip("0123456789."):
            return f"expected IP in URL for binding ({url})"
    if flags.get("listen-client-urls") and not flags.get("advertise-client-urls"):
        return "--advertise-client-urls is required when --listen-client-urls is set explicitly"
    return ""


def listen(machine: Machine, invocation: Invocation, urls: tuple[Url, ...]) -> None:
    taken = [port for other in machine.invocations.values() for port in other.ports]
    addresses = [(url.host, url.port) for url in urls]
    for host, port in addresses:
        if host not in (ANY_ADDRESS, LOOPBACK, node_address(machine.name)):
            raise StartError(f"listen tcp {host}:{port}: bind: cannot assign requested address")
        if port in taken or addresses.count((host, port)) > 1:
            raise StartError(f"listen tcp {host}:{port}: bind: address already in use")
    invocation.sockets = tuple(addresses)
    invocation.ports = tuple(dict.fromkeys(url.port for url in urls))


def load_certificates(invocation: Invocation, flags: Flags, role: str, urls: tuple[Url, ...]) -> None:
    """Load the certificates for the URLs that need them."""
    prefix = "peer-" if role == "peer" else ""
    certificate, key, ca = (flags.get(f"{prefix}{name}-file", "") for name in ("cert", "key", "trusted-ca"))
    url = next((candidate for candidate in urls if candidate.scheme == "https"), None)
    if url is None:
        return
    if not (certificate and key):
        raise StartError(
            f"cannot listen on TLS for {url.host}:{url.port}: KeyFile and CertFile are not presented"
            if prefix
            else f"TLS key/cert (--cert-file, --key-file) must be provided "
            f"for client url {url} with HTTPS scheme"
        )
    use_tls(invocation, role, certificate, key, ca)
