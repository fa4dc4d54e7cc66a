"""Authentication by client certificates.

A client checks the certificate of a server when it connects, and an API server checks that of its client with
every request. So connections that were open when the certificates expired remain, but scheduler and
controller-manager are refused on them. etcd and API servers read new files by themselves; scheduler and
controller-manager must be restarted.
Source: kubernetes.io, "Certificate Management with kubeadm"; apiserver `pkg/authentication/request/x509` and
`pkg/endpoints/filters/authentication.go`; etcd.io, "Transport security model".
Simplified: pods do not check the certificates of API servers, and neither do kubelets when an API server
calls them.
"""

from ..api.errors import Unauthorized
from ..api.times import klog_line
from ..kernel.component import Component
from ..kernel.impairments import SKEWS
from ..kernel.journal import merge
from ..kernel.tls import Certificate, verify_client
from .authentication import ANONYMOUS, AUTHENTICATED, User, authenticated


def authenticate(server: Component, name: str, certificate: Certificate | None, client: str) -> User:
    """Return the user of a request without a token. Raises Unauthorized."""
    machine = server.machine
    if certificate is None:
        return authenticated(name)
    files = machine.tls(server.name, "server")
    if files is not None and not files.authorities:
        return authenticated(ANONYMOUS)
    if files is not None and (why := verify_client(certificate, files.authorities, server.clock)):
        serial = certificate.load().serial_number % 2**160
        error = f"[{why}, verifying certificate SN={serial}, SKID=, AKID= failed: {why}]"
        text = f'"Unable to authenticate the request" err="{error}"'
        machine.write_log(server.name, klog_line("E", server.clock, "authentication.go:75", f"{text}\n"))
        world, origin = server.world, client.partition("/")[0]
        expired = world.machines[origin].expiries.get(certificate.end) or machine.expiries.get(
            certificate.end
        )
        change = expired or machine.last_file_change(files.paths[2])
        causes = (change,) if change else server.changed_since(0, client)
        world.because = merge(machine.impaired_by(*SKEWS) or causes, world.because)
        raise Unauthorized()
    if name != certificate.common_name or not name:  # a controller has its own account
        return authenticated(name)
    return User(name, (*certificate.organizations, AUTHENTICATED))
