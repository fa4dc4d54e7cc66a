"""`kubeadm certs` and `kubeadm kubeconfig user`: when certificates expire, and new ones.

Source: kubernetes `cmd/kubeadm/app/cmd/certs.go`, `kubeconfig.go`, `phases/certs/renewal/manager.go`.
Simplified: `kubeadm certs` and `kubeadm kubeconfig user` ignore `--config` and `--cert-dir`.
"""

from collections.abc import Iterator
from contextlib import suppress

from ...client.dialing import resolve
from ...client.kubeconfig import load_endpoint, read_kubeconfig
from ...installation.configuration import KUBERNETES, PKI, dump_yaml
from ...installation.pki import ADMIN_CONF, Profile, embed, kubeconfig_text, pair_files, sign
from ...kernel.clock import Duration, Instant, days, minutes, parse_duration, seconds
from ...kernel.facts import CertificatesRenewed
from ...kernel.files import FileFault, Files
from ...kernel.machine import Machine
from ...kernel.tls import Certificate, TLSError, parse_certificates, read_file, to_datetime
from ...kubectl.printers import aligned
from ...shell.call import Call
from ..host import host_of
from .run import fail

CERTIFICATES = {  # name → authority, what kubeadm calls it
    "admin.conf": (
        "ca",
        "certificate embedded in the kubeconfig file for the admin to use and for kubeadm itself",
    ),
    "apiserver": ("ca", "certificate for serving the Kubernetes API"),
    "apiserver-etcd-client": ("etcd-ca", "certificate the apiserver uses to access etcd"),
    "apiserver-kubelet-client": ("ca", "certificate for the API server to connect to kubelet"),
    "controller-manager.conf": (
        "ca",
        "certificate embedded in the kubeconfig file for the controller manager to use",
    ),
    "etcd-healthcheck-client": ("etcd-ca", "certificate for liveness probes to healthcheck etcd"),
    "etcd-peer": ("etcd-ca", "certificate for etcd nodes to communicate with each other"),
    "etcd-server": ("etcd-ca", "certificate for serving etcd"),
    "front-proxy-client": ("front-proxy-ca", "certificate for the front proxy client"),
    "scheduler.conf": ("ca", "certificate embedded in the kubeconfig file for the scheduler manager to use"),
    "super-admin.conf": ("ca", "certificate embedded in the kubeconfig file for the super-admin"),
}
CONFIG = '"kubeadm-config" ConfigMap in namespace "kube-system"'
UPLOAD = "'kubeadm init phase upload-config kubeadm --config your-config-file'"
RENEWED_MESSAGE = (
    "Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, "
    "kube-scheduler and etcd, so that they can use the new certificates."
)


def clock_of(machine: Machine) -> Instant:
    return machine.world.now + machine.clock_skew


def certs(call: Call, words: list[str]) -> int:
    """kubeadm certs"""
    machine = host_of(call).machine
    try:
        match words:
            case ["check-expiration"]:
                call.print(preface(machine, "check-expiration") + format_expirations(machine))
            case ["renew", name] if name in ("all", *CERTIFICATES):
                call.print(preface(machine, "renew"))
                for line in renew(machine, list(CERTIFICATES) if name == "all" else [name]):
                    call.print(f"{line}\n")
                call.print(f"\n{RENEWED_MESSAGE}\n" if name == "all" else "")
            case ["renew"]:
                rows = [[f"  {name}", f"Renew the {text}"] for name, (_, text) in CERTIFICATES.items()]
                rows.insert(1, ["  all", "Renew all available certificates"])
                call.print(f"Available Commands:\n{aligned(rows)}\n")
            case ["renew", *_, name]:
                return fail(call, f'unknown command "{name}" for "kubeadm certs renew"')
            case _:
                return fail(call, "[simulated] Use `certs check-expiration` or `certs renew`.")
    except (TLSError, FileFault) as error:
        return fail(call, str(error))
    return 0


def kubeconfig_user(call: Call, flags: dict[str, str]) -> int:
    """kubeadm kubeconfig user"""
    files = call.files
    name, period = flags.get("client-name"), flags.get("validity-period", "8760h")
    if not name:
        return fail(call, 'required flag(s) "client-name" not set')
    try:
        lifetime = parse_duration(period[:40])
    except ValueError:
        return fail(call, f'invalid argument "{period}" for "--validity-period" flag: time: invalid duration')
    profile = Profile(name, tuple(filter(None, flags.get("org", "").split(","))))
    try:
        pair = sign(files.content, profile, "user", clock_of(host_of(call).machine), lifetime)
        credentials = {"token": flags["token"]} if flags.get("token") else embed(*pair)
        call.print(kubeconfig_text(files.content, load_endpoint(files, ADMIN_CONF).url, name, credentials))
    except (TLSError, UnicodeError) as error:
        return fail(call, str(error))
    return 0


def base_name(name: str) -> str:
    """Return the path of a certificate within the folder pki, without a suffix."""
    return name.replace("-", "/", 1) if name.startswith("etcd-") else name


def read_certificate(files: Files, name: str) -> Certificate | None:
    """Return None if the file is missing. Raises TLSError."""
    if name.endswith(".conf"):
        path = f"{KUBERNETES}/{name}"
        return load_endpoint(files, path).certificate if files.exists(path) else None
    path = f"{PKI}/{base_name(name)}.crt"
    return parse_certificates(read_file(files, path))[0] if files.exists(path) else None


def is_external(files: Files, authority: str) -> bool:
    return not files.exists(f"{PKI}/{base_name(authority)}.key")


def renew(machine: Machine, names: list[str]) -> Iterator[str]:
    """Renew certificates, and yield a line for each. Raises TLSError, FileFault."""
    files, now, is_renewed = machine.files, clock_of(machine), False
    for name in names:
        (authority, long_name), old = CERTIFICATES[name], read_certificate(files, name)
        if old is None:
            yield f"MISSING! {long_name}"
            continue
        if is_external(files, authority):
            yield (f"Detected external {base_name(authority)}, {long_name} can't be renewed")
            continue
        profile = Profile(old.common_name, old.organizations, base_name(authority), old.usages, old.names)
        write_pair(files, name, *sign(files.content, profile, f"{machine.name} {name}", now))
        yield f"{long_name} renewed"
        is_renewed = True
    with suppress(TLSError):
        certificates = filter(None, (read_certificate(files, name) for name in CERTIFICATES))
        if is_renewed and all(now < certificate.end for certificate in certificates):
            machine.world.record_state_change(machine.name, CertificatesRenewed(machine.name))


def write_pair(files: Files, name: str, certificate: str, key: str) -> None:
    if not name.endswith(".conf"):
        for path, text in pair_files(base_name(name), certificate, key).items():
            files.write(path, text)
        return
    config = read_kubeconfig(files, f"{KUBERNETES}/{name}")
    users = {**config.users, config.contexts.get(config.current, {}).get("user", ""): embed(certificate, key)}
    files.write(f"{KUBERNETES}/{name}", dump_yaml(config._replace(users=users).document()))


def preface(machine: Machine, command: str) -> str:
    """What kubeadm prints about its configuration, which it tries to read from the cluster."""
    try:
        _, error = resolve(machine, load_endpoint(machine.files, ADMIN_CONF))
    except TLSError:
        return ""
    lines = [f"Reading configuration from the {CONFIG}...", f"Use {UPLOAD} to re-upload it."]
    if error or machine.has_expired_certificate or "api-server" not in machine.components:
        lines.append("Error reading configuration from the Cluster. Falling back to default configuration")
    return "".join(f"[{command}] {line}\n" for line in lines) + "\n"


def format_expirations(machine: Machine) -> str:
    """The tables of certificates and authorities."""
    certificates = [
        ["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"]
    ]
    certificates += [
        expiration_row(machine, name, authority) for name, (authority, _) in CERTIFICATES.items()
    ]
    authorities = [["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"]]
    for name in sorted({authority for authority, _ in CERTIFICATES.values()}):
        *cells, _, external = expiration_row(machine, name, name)
        authorities.append([*cells, external])
    return f"{aligned(certificates)}\n\n{aligned(authorities)}\n"


def expiration_row(machine: Machine, name: str, authority: str) -> list[str]:
    certificate = read_certificate(machine.files, name)
    if certificate is None:
        return [f"!MISSING! {name}", "", "", "", ""]
    date, residual = (
        f"{to_datetime(certificate.end):%b %d, %Y %H:%M} UTC",
        short_duration(certificate.end - clock_of(machine)),
    )
    return [name, date, residual, authority, "yes" if is_external(machine.files, authority) else "no"]


def short_duration(duration: Duration) -> str:
    """A duration in its largest unit.

    Source: apimachinery `pkg/util/duration/duration.go`, ShortHumanDuration.
    """
    if duration <= -2 * seconds(1):
        return "<invalid>"
    units: list[tuple[str, int]] = [("y", days(365)), ("d", days(1)), ("h", minutes(60)), ("m", minutes(1))]
    for letter, unit in units:
        if duration >= unit:
            return f"{duration // unit}{letter}"
    return f"{max(duration, 0) // seconds(1)}s"
