"""Certificates: how long they are valid, and the errors about expired ones.

kubeadm makes the certificates of the control plane for a year, and the authorities that sign them for ten. A
client checks the certificate of a server when it connects, and an API server checks that of its client with
every request. So connections that were open when the certificates expired remain, but scheduler and
controller-manager are refused on them.
Source: kubernetes.io, "Certificate Management with kubeadm"; apiserver `pkg/authentication/request/x509` and
`pkg/endpoints/filters/authentication.go`; Go `crypto/x509/verify.go`; etcd.io, "Transport security model".
etcd and API servers read new files by themselves; scheduler and controller-manager must be restarted.
Simplified: all certificates of a machine expire together. Those of kubelets never do, because kubelets renew
them in time. Pods do not check the certificates of API servers. An API server logs only refused certificates.
"""

from hashlib import blake2b

from ..api.times import micro_timestamp, timestamp
from ..kernel.clock import Instant, days, minutes
from ..kernel.component import Component

VALID_FOR = days(365)
AUTHORITIES_VALID_FOR = days(3650)
BACKDATE = minutes(5)  # a certificate is valid this long before it was made
UNTRUSTED = "tls: failed to verify certificate: "
AUTHORITIES = "ca.crt"  # the file with the instant at which the authorities expire
LOG = "kube-apiserver.log"
LOG_LINES = 100


def valid_from(expires: Instant) -> Instant:
    """When a certificate becomes valid. Renewed ones count as made when the cluster started."""
    return min(expires - VALID_FOR, 0) - BACKDATE


def is_valid(expires: Instant, now: Instant) -> bool:
    """Whether a certificate is valid for a machine whose clock shows `now`."""
    return now < expires and (now >= 0 or now >= valid_from(expires))


def expiry(expires: Instant, now: Instant) -> str:
    """The error for a certificate that is not valid."""
    message = "x509: certificate has expired or is not yet valid"
    if now < expires:
        return f"{message}: current time {timestamp(now)} is before {timestamp(valid_from(expires))}"
    return f"{message}: current time {timestamp(now)} is after {timestamp(expires)}"


def untrusted(expires: Instant, now: Instant) -> str:
    """The error of a client whose server has a certificate that has expired."""
    return f"{UNTRUSTED}{expiry(expires, now)}"


def unreachable_etcd(expires: Instant, now: Instant) -> str:
    """The error of an API server that cannot connect to etcd, because their certificates have expired."""
    return (
        'rpc error: code = Unavailable desc = connection error: desc = "transport: authentication handshake '
        f'failed: {untrusted(expires, now)}"'
    )


def refusal(client: Component, now: Instant) -> str:
    """The line in the log of an API server when the certificate of a client has expired."""
    why, at = expiry(client.expires, now), micro_timestamp(now)
    name = f"{client.name} {client.expires}".encode()
    serial = int.from_bytes(blake2b(name, digest_size=8).digest()) >> 1
    authority = blake2b(b"kubernetes", digest_size=20).digest().hex(":").upper()
    line = f"E{at[5:7]}{at[8:10]} {at[11:26]}       1 authentication.go:75]"
    error = f"[{why}, verifying certificate SN={serial}, SKID=, AKID={authority} failed: {why}]"
    return f'{line} "Unable to authenticate the request" err="{error}"'
