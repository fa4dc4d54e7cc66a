"""`kubeadm certs` on a machine of the control plane: when its certificates expire, and new ones for a year.

Source: kubernetes `cmd/kubeadm/app/cmd/certs.go`, `cmd/kubeadm/app/phases/certs/renewal/manager.go`.
Simplified: `renew` has only `all`, and other commands of kubeadm are missing.
"""

from datetime import timedelta

from ...api.times import EPOCH
from ...apiserver.certificates import AUTHORITIES, VALID_FOR
from ...kernel.clock import Duration, Instant, days, minutes, seconds
from ...kernel.machine import Machine
from ...runtime.shell.call import Call
from ..host import host_of
from ..printers import aligned

FIRST = "cp-1"  # `kubeadm init` ran there; only this machine has super-admin.conf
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
DONE = (
    "Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, "
    "kube-scheduler and etcd, so that they can use the new certificates."
)


def kubeadm(call: Call) -> int:
    """kubeadm"""
    machine = host_of(call).machine
    match [word for word in call.arguments if not word.startswith("-")]:
        case ["certs", "check-expiration"]:
            call.print(f"{preface(machine, 'check-expiration')}\n{expirations(machine)}")
        case ["certs", "renew", "all"]:
            lines = [
                f"{long_name} renewed" if has(machine, name) else f"MISSING! {long_name}"
                for name, (_, long_name) in CERTIFICATES.items()
            ]
            call.print("\n".join((preface(machine, "renew"), *lines, "", DONE, "")))
            machine.certify(machine.world.now + VALID_FOR)
        case _:
            return call.print_error("here, only `certs check-expiration` and `certs renew all` are possible")
    return 0


def has(machine: Machine, name: str) -> bool:
    """Whether the machine has this certificate."""
    return machine.name == FIRST or name != "super-admin.conf"


def preface(machine: Machine, command: str) -> str:
    """What kubeadm prints about its configuration, which it tries to read from the cluster."""
    lines = [
        f"[{command}] Reading configuration from the {CONFIG}...",
        f"[{command}] Use {UPLOAD} to re-upload it.",
    ]
    if machine.has_expired or "api-server" not in machine.components:
        lines.append(
            f"[{command}] Error reading configuration from the Cluster. Falling back to default configuration"
        )
    return "\n".join((*lines, ""))


def expirations(machine: Machine) -> str:
    """The tables of certificates and authorities."""
    now, expires = machine.world.now, machine.certificates
    (until,) = machine.disk.file(AUTHORITIES).records()
    own = [["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"]]
    for name, (authority, _) in CERTIFICATES.items():
        if has(machine, name):
            own.append([name, date(expires), short_duration(expires - now), authority, "no"])
        else:
            own.append([f"!MISSING! {name}", "", "", "", ""])
    authorities = [["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"]]
    for name in sorted({authority for authority, _ in CERTIFICATES.values()}):
        authorities.append([name, date(until), short_duration(until - now), "no"])
    return f"{aligned(own)}\n\n{aligned(authorities)}\n"


def date(instant: Instant) -> str:
    """An instant as kubeadm prints it."""
    return (EPOCH + timedelta(microseconds=instant)).strftime("%b %d, %Y %H:%M UTC")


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
