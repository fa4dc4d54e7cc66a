"""The gateway of `runcluster`: it checks the administrator's token itself, and takes faults."""

import secrets
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from k8sarch.cluster import (
    HEALTH_PATHS,
    BadRequest,
    Cluster,
    CommandError,
    Unauthorized,
    parse_command,
)
from k8sarch.gateway.kubernetes_api import Gateway, bearer_token, check_sender, read_body, respond
from k8sarch.site.asgi_types import Receive, Scope, Send

FAULTS_PATH = "/k8sarch/faults"
PUBLIC_PATHS = (*HEALTH_PATHS, "/version")  # as in the ClusterRole system:public-info-viewer


class StandaloneGateway(Gateway):
    """Serves a cluster without the site.

    A request with `token` is the administrator's. The cluster checks any other token. If `token` is empty,
    the administrator needs none.
    """

    def __init__(self, cluster: Cluster, speed: float | str, token: str) -> None:
        super().__init__(cluster, speed)
        self._token = token

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] not in ("http", "websocket"):
            return
        token = bearer_token(scope["headers"])
        if secrets.compare_digest(token.encode(), self._token.encode()):
            # The cluster takes a request without a token as the administrator's.
            headers = [(name, value) for name, value in scope["headers"] if name != b"authorization"]
            await super().__call__({**scope, "headers": headers}, receive, send)
        elif token or scope["path"] in PUBLIC_PATHS:
            await super().__call__(scope, receive, send)
        elif scope["type"] == "websocket":
            await send({"type": "websocket.close"})
        else:
            await respond(send, Unauthorized.code, Unauthorized().status())

    async def serve(self, scope: Scope, path: str, query: str, receive: Receive, send: Send) -> None:
        """Start or end a fault, or serve the Kubernetes API. Raises StatusError."""
        if path != FAULTS_PATH:
            await super().serve(scope, path, query, receive, send)
            return
        check_sender(dict(scope["headers"]))
        if bearer_token(scope["headers"]):
            raise Unauthorized
        line = (await read_body(receive)).decode(errors="replace").strip()
        if scope["method"] != "POST" or not line.startswith(("fault ", "heal ")):
            raise BadRequest(
                'POST one line such as "fault power_off machine=worker-1", or "heal" for "fault"'
            )
        try:
            command = parse_command(line)
        except CommandError as error:
            raise BadRequest(str(error)) from error
        self.give(command)
        await respond(send, 200, None, f"{command.describe()}\n".encode(), b"text/plain; charset=utf-8")


def self_signed_certificate() -> tuple[bytes, bytes]:
    """Return a new certificate for the loopback address and its private key, both as PEM."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "k8sarch")])
    hosts = [x509.IPAddress(ip_address("127.0.0.1")), x509.DNSName("localhost")]
    certificate = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(hours=1))
        .not_valid_after(now + timedelta(days=365))
        .add_extension(x509.SubjectAlternativeName(hosts), critical=False)
        .sign(key, hashes.SHA256())
    )
    private_key = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return certificate.public_bytes(Encoding.PEM), private_key
