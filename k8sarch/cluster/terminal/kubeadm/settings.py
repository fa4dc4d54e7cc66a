"""The configuration of kubeadm: from flags, from a file and from the cluster. Also `kubeadm config`.

Source: kubernetes.io, "kubeadm Configuration (v1beta4)".

Simplified: a node has the name and the address of its machine. The API server's port, the ranges of pod and
Service addresses, the DNS domain and the image repository are fixed. kubeadm warns of settings that have no
effect.
"""

import re
from collections.abc import Iterator
from functools import partial
from ipaddress import ip_network
from typing import Any

from ...api.document import Document, merged
from ...api.yaml_documents import NotYaml, parse_yaml_documents
from ...cni.address_plan import node_address
from ...installation.configuration import PKI, ClusterConfiguration, dump_yaml
from ...installation.kubeadm_objects import API_VERSION, SECTIONS, configuration_document
from ...installation.node_files import CRI_SOCKET
from ...installation.versions import LATEST_PATCHES, Version, parse_version
from ...kernel.tls import read_file
from ...runtime.messages import ImagePresent, ImageRefused, PullImage
from .run import KubeadmError, Run, Steps
from .steps import HEALTH, kubelet_text

TEXT_MAX, VALUE_MAX = 16_384, 1_000
IMAGES = (*HEALTH, "kube-proxy", "coredns", "pause", "etcd")
HOST = re.compile(r"[a-z0-9.*-]{1,253}(:[0-9]{1,5})?")
EXAMPLE = "abcdef.0123456789abcdef"
FIELDS = {  # a field of a configuration → the flag with the same meaning
    "apiServer.certSANs": "apiserver-cert-extra-sans",
    "bootstrapTokens.token": "token",
    "bootstrapTokens.ttl": "token-ttl",
    "certificateKey": "certificate-key",
    "controlPlane.certificateKey": "certificate-key",
    "controlPlaneEndpoint": "control-plane-endpoint",
    "discovery.bootstrapToken.apiServerEndpoint": "server",
    "discovery.bootstrapToken.caCertHashes": "discovery-token-ca-cert-hash",
    "discovery.bootstrapToken.token": "discovery-token",
    "discovery.bootstrapToken.unsafeSkipCAVerification": "discovery-token-unsafe-skip-ca-verification",
    "discovery.tlsBootstrapToken": "tls-bootstrap-token",
    "kubernetesVersion": "kubernetes-version",
    "localAPIEndpoint.advertiseAddress": "apiserver-advertise-address",
    "localAPIEndpoint.bindPort": "apiserver-bind-port",
    "networking.podSubnet": "pod-network-cidr",
    "nodeRegistration.criSocket": "cri-socket",
    "nodeRegistration.ignorePreflightErrors": "ignore-preflight-errors",
    "nodeRegistration.name": "node-name",
    "skipPhases": "skip-phases",
}
ARGUMENTS = {
    **{".".join((*path, "extraArgs")): program for program, path in SECTIONS.items()},
    "nodeRegistration.kubeletExtraArgs": "kubelet",
}


def leaves(value: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """Yield the path and the text of each setting. That of an extra argument is NAME=VALUE."""
    if path in ARGUMENTS and value:
        if not isinstance(value, list) or not all(isinstance(argument, dict) for argument in value):
            raise KubeadmError(
                f"json: cannot unmarshal object into Go struct field {path} of type []v1beta4.Arg"
            )
        yield from ((path, f"{argument.get('name', '')}={argument.get('value', '')}") for argument in value)
    elif isinstance(value, dict):
        for key, child in value.items():
            yield from leaves(child, f"{path}.{key}".lstrip(".")[:200])
    elif isinstance(value, list):
        for child in value:
            yield from leaves(child, path)
    elif value is not None:
        yield path, str(value).lower() if isinstance(value, bool) else str(value)


USUAL = dict(leaves(configuration_document(ClusterConfiguration())))


def read_documents(run: Run, text: str) -> None:
    """Take the settings in a configuration."""
    if len(text) > TEXT_MAX:
        raise KubeadmError(f"[simulated] A configuration has at most {TEXT_MAX} characters.")
    try:
        documents = list(filter(None, parse_yaml_documents(text)))
    except NotYaml as error:
        raise KubeadmError(f"error converting YAML to JSON: yaml: {error}") from None
    for document in documents:
        if not (isinstance(document, dict) and document.get("kind") and document.get("apiVersion")):
            raise KubeadmError("kind and apiVersion is mandatory information that must be specified")
        if document["kind"] == "KubeletConfiguration":
            run.kubelet_config = dump_yaml(merged(parse_yaml_documents(kubelet_text(run))[0], document))
        elif document["kind"] not in ("InitConfiguration", "ClusterConfiguration", "JoinConfiguration"):
            run.warn(f"[simulated] A {document['kind']} has no effect here.")
        elif document["apiVersion"] != API_VERSION:
            raise KubeadmError(f'unsupported apiVersion "{document["apiVersion"]}", use "{API_VERSION}"')
        else:
            read_document(run, document)


def read_document(run: Run, document: Document) -> None:
    flags: dict[str, str] = {}
    for path, text in leaves(document):
        if path in FIELDS:
            flags[FIELDS[path]] = f"{flags.get(FIELDS[path], '')},{text}".lstrip(",")[:VALUE_MAX]
        elif ARGUMENTS.get(path) == "kubelet":
            flags["kubelet-args"] = f"{flags.get('kubelet-args', '')} --{text}".lstrip()[:VALUE_MAX]
        elif path in ARGUMENTS:
            name, _, value = text[:VALUE_MAX].partition("=")
            run.config = run.config._replace(
                extra_args=(*run.config.extra_args, (ARGUMENTS[path], name, value))
            )
        elif path != "kind" and USUAL.get(path) != text:
            run.warn(f"[simulated] The setting {path} has no effect here.")
    if document.get("controlPlane") is not None:
        flags["control-plane"] = ""
    if isinstance(node := document.get("nodeRegistration"), dict) and node.get("taints") == []:
        flags["untainted"] = ""
    run.flags = flags | run.flags


def configure(run: Run) -> None:
    """Read the flags, and the file of --config."""
    if "config" in run.flags:
        allowed = ("skip-phases", "ignore-preflight-errors", "node-name", "cri-socket")
        if mixed := [name for name in run.flags if name in FIELDS.values() and name not in allowed]:
            raise KubeadmError(f"can not mix '--config' with arguments [{' '.join(sorted(mixed))}]")
        read_documents(run, read_file(run.files, run.call.path(run.flags["config"])))
    fixed = {
        "apiserver-advertise-address": node_address(run.node),
        "apiserver-bind-port": "6443",
        "cert-dir": PKI,
        "cri-socket": CRI_SOCKET,
        "image-repository": USUAL["imageRepository"],
        "node-name": run.node,
        "pod-network-cidr": USUAL["networking.podSubnet"],
        "service-cidr": run.config.service_subnet,
        "service-dns-domain": USUAL["networking.dnsDomain"],
    }
    take_flags(run)
    for name, value in fixed.items():
        if run.flags.get(name, value) != value:
            run.warn(f"[simulated] --{name} has no effect here. It is always {value}.")


def take_flags(run: Run) -> None:
    """Check the flags that make up the ClusterConfiguration, and enter them there."""
    version = resolve_version(run, run.flags.get("kubernetes-version", "stable"))
    if version < (oldest := Version(1, run.version.minor - 1, 0)):
        raise KubeadmError(
            "this version of kubeadm only supports deploying clusters with the control plane version >= "
            f"{str(oldest)[1:]}. Current version: {version}"
        )
    endpoint, subnet = run.flags.get("control-plane-endpoint", ""), run.flags.get("pod-network-cidr", "")
    names = tuple(run.values("apiserver-cert-extra-sans"))
    for name in filter(None, (endpoint, *names)):
        if not HOST.fullmatch(name):
            raise KubeadmError(f"host '{name}' must be a valid IP address or a valid RFC-1123 DNS subdomain")
    try:
        subnet = subnet and str(ip_network(subnet if "/" in subnet else "", strict=False))
    except ValueError:
        raise KubeadmError(
            f'networking.podSubnet: Invalid value: "{subnet}": couldn\'t parse subnet'
        ) from None
    run.config = run.config._replace(
        version=str(version), endpoint=endpoint, pod_subnet=subnet, extra_names=names
    )


def resolve_version(run: Run, text: str) -> Version:
    """Return a version, which may be given as a label such as stable-1.37. Raises ValueError."""
    series = run.version.series if text in ("stable", "stable-1") else text.replace("stable-", "v")
    newest = (patch for patch in LATEST_PATCHES if text != series and patch.startswith(f"{series}."))
    return parse_version(next(newest, text))


def fetch_configuration(run: Run, prefix: str) -> Steps:
    yield (
        f'[{prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...'
    )
    yield (
        f"[{prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' "
        "to re-upload it."
    )
    yield read_config_maps


def read_config_maps(run: Run) -> None:
    kubeadm, kubelet = (
        run.request("get", "configmaps", name).get("data") or {}
        for name in ("kubeadm-config", "kubelet-config")
    )
    if "ClusterConfiguration" not in kubeadm:
        raise KubeadmError(
            "unable to fetch the kubeadm-config ConfigMap: ClusterConfiguration key value pair missing"
        )
    read_documents(run, kubeadm["ClusterConfiguration"])
    take_flags(run)
    run.kubelet_config = kubelet.get("kubelet", "")[:TEXT_MAX]


def list_images(run: Run) -> Steps:
    configure(run)
    return map(run.config.image, IMAGES)


def pull_images(run: Run) -> Steps:
    configure(run)
    for image in map(run.config.image, IMAGES):
        yield partial(pull_image, image=image)
        yield f"[config/images] Pulled {image}"


def pull_image(run: Run, image: str) -> None:
    answer = run.ask(f"{run.node}/runtime", PullImage("", "", image, False))
    if not isinstance(answer, ImagePresent):
        why = answer.why if isinstance(answer, ImageRefused) else "container runtime is not running"
        raise KubeadmError(f"failed to pull image {image}: {why}")


def node_defaults(run: Run, kind: str, **fields: Any) -> str:
    node = {"criSocket": CRI_SOCKET, "name": run.node, "taints": None}
    return dump_yaml({"apiVersion": API_VERSION, "kind": kind, "nodeRegistration": node, **fields}).rstrip()


def print_init_defaults(run: Run) -> Steps:
    local, tokens = (
        {"advertiseAddress": node_address(run.node), "bindPort": 6443},
        [{"token": EXAMPLE, "ttl": "24h0m0s"}],
    )
    yield node_defaults(run, "InitConfiguration", bootstrapTokens=tokens, localAPIEndpoint=local)
    yield f"---\n{dump_yaml(configuration_document(run.config)).rstrip()}"


def print_join_defaults(run: Run) -> Steps:
    token = {"apiServerEndpoint": "kube-apiserver:6443", "token": EXAMPLE, "unsafeSkipCAVerification": True}
    yield node_defaults(
        run, "JoinConfiguration", discovery={"bootstrapToken": token, "tlsBootstrapToken": EXAMPLE}
    )
