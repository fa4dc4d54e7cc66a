"""The certificates, keys and kubeconfig files that kubeadm writes. Each function returns path → content.

Source: kubernetes.io, "PKI certificates and requirements"; kubeadm `phases/certs`, `phases/kubeconfig`.
Simplified: the authorities of all clusters have the same keys, also after `kubeadm reset`. A kubelet does
not rotate its certificate.
"""

from collections.abc import Callable
from functools import lru_cache
from ipaddress import ip_network
from typing import NamedTuple

from ..api.document import Document
from ..api.x509 import derive_key, issue, key_text, make_ca_certificate, public_key_text
from ..apiserver.authentication import ADMINS
from ..client.kubeconfig import Kubeconfig, encode
from ..cni.address_plan import node_address
from ..kernel.clock import Duration, Instant, days
from ..kernel.cost import unmetered
from ..kernel.tls import CLIENT_AUTH, SERVER_AUTH, TLSError, parse_key, parse_key_pair
from .configuration import KUBERNETES, PKI, ClusterConfiguration, dump_yaml

Read = Callable[[str], str | None]  # path → content, such as `Files.content`

VALID_FOR = days(365)
ADMIN_CONF, KUBELET_CONF = f"{KUBERNETES}/admin.conf", f"{KUBERNETES}/kubelet.conf"
SUPER_ADMIN_CONF = f"{KUBERNETES}/super-admin.conf"
HOME_CONFIG = "/root/.kube/config"
KUBELET_PEM = "/var/lib/kubelet/pki/kubelet-client-current.pem"
SERVICE = (
    "kubernetes",
    "kubernetes.default",
    "kubernetes.default.svc",
    "kubernetes.default.svc.cluster.local",
)


class Profile(NamedTuple):
    """What a certificate says, and the file of the authority that signs it."""

    common_name: str
    organizations: tuple[str, ...] = ()
    authority: str = "ca"
    usages: tuple[str, ...] = (CLIENT_AUTH,)
    names: tuple[str, ...] = ()


AUTHORITIES = {"ca": "kubernetes", "front-proxy-ca": "front-proxy-ca", "etcd/ca": "etcd-ca"}  # → common name
CERTIFICATES = {  # an empty common name stands for that of the node
    "apiserver": Profile("kube-apiserver", usages=(SERVER_AUTH,)),
    "apiserver-kubelet-client": Profile("kube-apiserver-kubelet-client", (ADMINS,)),
    "front-proxy-client": Profile("front-proxy-client", (), "front-proxy-ca"),
    "etcd/server": Profile("", (), "etcd/ca", (SERVER_AUTH, CLIENT_AUTH)),
    "etcd/peer": Profile("", (), "etcd/ca", (SERVER_AUTH, CLIENT_AUTH)),
    "etcd/healthcheck-client": Profile("kube-etcd-healthcheck-client", (), "etcd/ca"),
    "apiserver-etcd-client": Profile("kube-apiserver-etcd-client", (), "etcd/ca"),
}
KUBECONFIGS = {
    "admin.conf": Profile("kubernetes-admin", (ADMINS,)),
    "super-admin.conf": Profile("kubernetes-super-admin", ("system:masters",)),
    "controller-manager.conf": Profile("system:kube-controller-manager"),
    "scheduler.conf": Profile("system:kube-scheduler"),
}


def authority_files(name: str, now: Instant) -> dict[str, str]:
    """`name`: one of AUTHORITIES."""
    return pair_files(
        name, make_ca_certificate(AUTHORITIES[name], now), key_text(derive_key(AUTHORITIES[name]))
    )


def pair_files(name: str, certificate: str, key: str) -> dict[str, str]:
    return {f"{PKI}/{name}.crt": certificate, f"{PKI}/{name}.key": key}


def service_account_files() -> dict[str, str]:
    key = derive_key("sa")
    return {f"{PKI}/sa.key": key_text(key), f"{PKI}/sa.pub": public_key_text(key.public_key())}


def alternative_names(name: str, config: ClusterConfiguration, node: str) -> tuple[str, ...]:
    """Return the DNS names and addresses in one of CERTIFICATES."""
    if name == "apiserver":
        first = str(next(iter(ip_network(config.service_subnet, strict=False).hosts())))
        names = (*sorted((node, *SERVICE)), first, node_address(node), config.endpoint.partition(":")[0])
        return tuple(dict.fromkeys(filter(None, names)))
    return (
        () if CERTIFICATES[name].common_name else (node, "localhost", node_address(node), "127.0.0.1", "::1")
    )


def sign(
    read: Read, profile: Profile, seed: str, now: Instant, life: Duration = VALID_FOR
) -> tuple[str, str]:
    """Return a new certificate and its key. Raises TLSError if the files of the authority are unusable."""
    paths = [f"{PKI}/{profile.authority}.{suffix}" for suffix in ("crt", "key")]
    for what, path in zip(("certificate", "private key"), paths, strict=True):
        if read(path) is None:
            raise TLSError(f"couldn't load the {what} file {path}: open {path}: no such file or directory")
    issuer, secret = (read(path) or "" for path in paths)
    key = derive_key(f"{seed} {profile.common_name} {now}")
    signer = parse_key_pair(issuer, secret), parse_key(secret)
    subject = profile.common_name, profile.organizations
    return issue(signer, subject, key, profile.names, profile.usages, now, life), key_text(key)


def certificate_files(
    name: str, read: Read, config: ClusterConfiguration, node: str, now: Instant, extra: tuple[str, ...] = ()
) -> dict[str, str]:
    """`name`: one of CERTIFICATES. `extra`: further alternative names. Raises TLSError."""
    profile, names = CERTIFICATES[name], (*alternative_names(name, config, node), *extra)
    profile = profile._replace(common_name=profile.common_name or node, names=names)
    return pair_files(name, *sign(read, profile, f"{node} {name}", now))


def kubeconfig_text(read: Read, server: str, user: str, credentials: Document) -> str:
    cluster = {"certificate-authority-data": encode(read(f"{PKI}/ca.crt") or ""), "server": server}
    context = f"{user}@kubernetes"
    contexts = {context: {"cluster": "kubernetes", "user": user}}
    return dump_yaml(Kubeconfig({"kubernetes": cluster}, contexts, {user: credentials}, context).document())


def embed(certificate: str, key: str) -> Document:
    return {"client-certificate-data": encode(certificate), "client-key-data": encode(key)}


def server_url(config: ClusterConfiguration, node: str) -> str:
    """Return the URL of the control plane endpoint, or without one that of the API server on `node`."""
    host, _, port = (config.endpoint or node_address(node)).partition(":")
    return f"https://{host}:{port or 6443}"


def local_server_url(node: str) -> str:
    return f"https://{node_address(node)}:6443"


def kubeconfig_files(
    name: str, read: Read, config: ClusterConfiguration, node: str, now: Instant, server: str = ""
) -> dict[str, str]:
    """`name`: one of KUBECONFIGS, or kubelet.conf. By default, administrators get the control plane
    endpoint as their `server`, and components the API server on `node`. Raises TLSError.

    Source: `kubeadm init phase kubeconfig all` of v1.34.3, with a controlPlaneEndpoint.
    """
    server = server or (server_url(config, node) if name.endswith("admin.conf") else local_server_url(node))
    profile = KUBECONFIGS.get(name) or Profile(f"system:node:{node}", ("system:nodes",))
    pair, files = sign(read, profile, node, now), {}
    credentials = embed(*pair)
    if name not in KUBECONFIGS:
        files[KUBELET_PEM] = "".join(pair)
        credentials = {"client-certificate": KUBELET_PEM, "client-key": KUBELET_PEM}
    text = kubeconfig_text(read, server, profile.common_name, credentials)
    return files | {f"{KUBERNETES}/{name}": text}


@lru_cache(maxsize=16)
@unmetered()
def shared_files(made: Instant) -> dict[str, str]:
    """Return the files that all machines of the control plane have in common."""
    files = service_account_files()
    for name in AUTHORITIES:
        files |= authority_files(name, made)
    return files


@lru_cache(maxsize=256)
@unmetered()
def prepared_files(
    config: ClusterConfiguration, node: str, members: tuple[str, ...], made: Instant
) -> dict[str, str]:
    """Return all files of a node in a cluster that was installed at `made`."""
    shared = shared_files(made)
    server = "" if node in members else server_url(config, members[0])
    files = kubeconfig_files("kubelet.conf", shared.get, config, node, 0, server)
    if node not in members:
        return files | {f"{PKI}/ca.crt": shared[f"{PKI}/ca.crt"]}
    for name in CERTIFICATES:
        files |= certificate_files(name, shared.get, config, node, made)
    for name in KUBECONFIGS:
        if name != "super-admin.conf" or node == members[0]:
            files |= kubeconfig_files(name, shared.get, config, node, made)
    return shared | files | {HOME_CONFIG: files[ADMIN_CONF]}


def admin_kubeconfig(
    config: ClusterConfiguration, members: tuple[str, ...], made: Instant, path: str = ADMIN_CONF
) -> str:
    """Return a kubeconfig of the first machine in a prepared cluster."""
    return prepared_files(config, members[0], members, made)[path]
