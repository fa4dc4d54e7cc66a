"""A new kubelet asks the cluster for its client certificate, with the token in its bootstrap kubeconfig.

Source: kubernetes.io, "TLS bootstrapping".

Simplified: a new kubelet polls its certificate request instead of watching it.
"""

from __future__ import annotations

from base64 import b64decode, b64encode
from typing import TYPE_CHECKING

from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509 import CertificateSigningRequestBuilder

from ..api.document import get
from ..api.resources.certificatesigningrequest import KUBELET_CLIENT
from ..api.times import klog_line
from ..api.x509 import derive_key, key_text, name_of
from ..apiserver.authentication import ANONYMOUS, NODE_PREFIX, NODES
from ..client.client import Reply
from ..client.kubeconfig import load_endpoint
from ..installation.configuration import PKI
from ..installation.node_files import write_tree
from ..installation.pki import KUBELET_PEM, kubeconfig_text
from ..kernel.clock import ms, seconds
from ..kernel.files import FileFault
from ..kernel.tls import Endpoint

if TYPE_CHECKING:
    from .kubelet import Kubelet

REQUESTS = "certificatesigningrequests"
DELAY_FIRST, DELAY_MAX = ms(250), seconds(10)


class TLSBootstrap:
    """Uses the client of the kubelet, without its informers, until it has written the kubeconfig `path`."""

    def __init__(self, kubelet: Kubelet, endpoint: Endpoint, path: str) -> None:
        self.kubelet = kubelet
        self.endpoint = endpoint
        self.path = path
        self.name = ""  # of the request
        self.delay = DELAY_FIRST
        self.informers = kubelet.client.informers
        key = derive_key(f"{kubelet.address} {kubelet.now}")
        subject = name_of(NODE_PREFIX + kubelet.machine.name, (NODES,))
        self.key = key_text(key)
        self.request = CertificateSigningRequestBuilder(subject).sign(key, None).public_bytes(Encoding.PEM)

    def start(self) -> None:
        client = self.kubelet.client
        client.informers, client.user = [], ANONYMOUS if self.endpoint.token else client.user
        client.start()
        self.ask(None)

    def ask(self, _: None) -> None:
        client, options = self.kubelet.client, {"token": self.endpoint.token}
        if self.name:
            client.get(REQUESTS, self.name, then=self.answered, options=options)
            return
        request, usages = b64encode(self.request).decode(), ["digital signature", "client auth"]
        document = {
            "apiVersion": "certificates.k8s.io/v1",
            "kind": "CertificateSigningRequest",
            "metadata": {"generateName": "csr-"},
            "spec": {"request": request, "signerName": KUBELET_CLIENT, "usages": usages},
        }
        client.create(REQUESTS, document, then=self.answered, options=options)

    def answered(self, reply: Reply, _: None) -> None:
        kubelet, error = self.kubelet, reply.message
        if reply.ok or reply.reason == "NotFound":
            self.name = get(reply.body, "metadata.name") or ""
        if reply.ok and (certificate := get(reply.body, "status.certificate")):
            try:
                endpoint = self.save(b64decode(certificate).decode())
            except (ValueError, FileFault) as fault:
                error = str(fault)
            else:
                self.finish(endpoint)
                return
        if error:
            text = f"Failed while requesting a signed certificate from the control plane: {error}\n"
            kubelet.machine.write_log(
                kubelet.name, klog_line("E", kubelet.clock, "certificate_manager.go:596", text)
            )
        kubelet.arm("bootstrap", self.delay, self.ask, None, None, "Then it asks for its certificate again.")
        self.delay = min(2 * self.delay, DELAY_MAX)

    def save(self, certificate: str) -> Endpoint:
        files = self.kubelet.machine.files
        authority = {f"{PKI}/ca.crt": "".join(each.pem for each in self.endpoint.authorities or ())}
        credentials = dict.fromkeys(("client-certificate", "client-key"), KUBELET_PEM)
        text = kubeconfig_text(authority.get, self.endpoint.url, "default-auth", credentials)
        write_tree(files, {KUBELET_PEM: certificate + self.key, self.path: text})
        return load_endpoint(files, self.path)

    def finish(self, endpoint: Endpoint) -> None:
        """Connect again, now as the node."""
        kubelet, client = self.kubelet, self.kubelet.client
        client.stop()
        client.informers += self.informers
        client.endpoint = kubelet.machine.invocations[kubelet.name].endpoint = endpoint
        client.sign_in(endpoint)
        client.start()
        kubelet.heartbeat.start()
