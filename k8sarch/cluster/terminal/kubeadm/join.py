"""`kubeadm join`: the machine finds out whether it can trust a cluster, and its kubelet gets a certificate.

Source: kubernetes.io, "kubeadm join".
"""

from functools import partial

from ...api.document import Document, get
from ...apiserver.bootstrap_tokens import SIGNATURE_PREFIX, TOKEN, detached_signature
from ...client.kubeconfig import endpoint_of, parse_kubeconfig
from ...installation import manifests, pki
from ...installation.configuration import KUBERNETES, PKI, dump_yaml
from ...installation.kubeadm_objects import PUBLIC
from ...kernel.clock import minutes
from ...kernel.tls import Endpoint
from . import credentials, preflight, steps
from .init import COPY_KUBECONFIG
from .run import KubeadmError, NotYet, Phases, Run, Step, Steps
from .settings import HOST, configure, fetch_configuration
from .tokens import public_key_hash

BOOTSTRAP_CONF, AUTHORITY = f"{KUBERNETES}/bootstrap-kubelet.conf", f"{PKI}/ca.crt"
UNTRUSTED = "couldn't validate the identity of the API Server"
TIMEOUT = minutes(5)
JOINED = """
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster."""
JOINED_CONTROL_PLANE = f"""
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, {COPY_KUBECONFIG}
Run 'kubectl get nodes' to see this node join the cluster."""


def start(run: Run) -> Steps:
    configure(run)
    server = run.flags.setdefault("server", "".join(run.words[:1]))
    token = run.flags.setdefault("discovery-token", run.flags.get("token", ""))
    if not server or not token:
        raise KubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set')
    if not (
        run.values("discovery-token-ca-cert-hash") or run.has("discovery-token-unsafe-skip-ca-verification")
    ):
        raise KubeadmError(
            'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without '
            "caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or "
            "pass --discovery-token-unsafe-skip-ca-verification flag to continue"
        )
    for each in (token, run.flags.setdefault("tls-bootstrap-token", token)):
        if not TOKEN.fullmatch(each):
            raise KubeadmError(
                f'discovery.bootstrapToken.token: Invalid value: "{each}": the bootstrap token is invalid'
            )
    if ":" not in server or not HOST.fullmatch(server):
        raise KubeadmError(
            f"discovery.bootstrapToken.apiServerEndpoint: address {server}: missing port in address"
        )
    if not run.has("phase"):
        run.steps.append(JOINED_CONTROL_PLANE if run.has("control-plane") else JOINED)
    if run.flags.get("phase", "preflight") != "preflight" or "preflight" in run.values("skip-phases"):
        yield discover


def check(run: Run) -> Steps:
    yield "[preflight] Running pre-flight checks"
    paths = (pki.KUBELET_CONF, BOOTSTRAP_CONF, *(() if run.has("control-plane") else (AUTHORITY,)))
    yield from preflight.report(run, [*preflight.in_use(run, paths), *preflight.node_problems(run)])
    yield from (discover, for_control_plane(check_control_plane))


def discover(run: Run) -> Steps:
    """Read cluster-info without trusting the server. The token and the hash prove that it is genuine."""
    token, (host, _, port) = run.flags["discovery-token"], run.flags["server"].partition(":")
    run.endpoint = Endpoint(host, int(port))
    try:
        info = run.request("get", "configmaps", "cluster-info", namespace=PUBLIC).get("data") or {}
    except NotYet as error:
        raise NotYet(f"{UNTRUSTED}: failed to request the cluster-info ConfigMap: {error}", TIMEOUT) from None
    signature, text = info.get(SIGNATURE_PREFIX + token[:6]), info.get("kubeconfig", "")
    if signature is None:
        why = f'could not find a JWS signature in the cluster-info ConfigMap for token ID "{token[:6]}"'
        raise NotYet(f"{UNTRUSTED}: {why}", TIMEOUT)
    if signature != detached_signature(text, token):
        why = "failed to verify JWS signature of received cluster info object, can't trust this API Server"
        raise KubeadmError(f"{UNTRUSTED}: {why}")
    run.endpoint = endpoint_of(
        run.files, "", parse_kubeconfig(text), {}, {"token": run.flags["tls-bootstrap-token"]}
    )
    found, pins = (
        list(map(public_key_hash, run.endpoint.authorities or ())),
        run.values("discovery-token-ca-cert-hash"),
    )
    if pins and not any(each.lower() in found for each in pins):
        why = f'none of the public keys "{":".join(found)}" are pinned'
        raise KubeadmError(f"{UNTRUSTED}: cluster CA found in cluster-info ConfigMap is invalid: {why}")
    return fetch_configuration(run, "preflight")


def check_control_plane(run: Run) -> Steps:
    unmet = "One or more conditions for hosting a new control plane instance is not satisfied.\n\n"
    if not run.config.endpoint:
        raise KubeadmError(
            f"{unmet}unable to add a new control plane instance to a cluster that doesn't have a stable "
            "controlPlaneEndpoint address"
        )
    for name in () if "certificate-key" in run.flags else credentials.SHARED:
        if not run.files.is_file(path := f"{PKI}/{name}"):
            raise KubeadmError(f"{unmet}open {path}: no such file or directory")
    yield "[preflight] Running pre-flight checks before initializing the new control plane instance"
    yield from preflight.report(run, preflight.control_plane_problems(run))
    yield preflight.pull_all


def is_ready(node: Document) -> bool:
    conditions = get(node, "status.conditions") or ()
    return any((each.get("type"), each.get("status")) == ("Ready", "True") for each in conditions)


def start_kubelet(run: Run) -> Steps:
    if is_ready(run.request("get", "nodes", run.node, namespace=None, unless="NotFound")):
        raise KubeadmError(
            f'a Node with name "{run.node}" and status "Ready" already exists in the cluster. You must '
            "delete the existing Node or change the name of this new joining Node"
        )
    assert run.endpoint is not None
    run.write({AUTHORITY: "".join(each.pem for each in run.endpoint.authorities or ())})
    user, token = "tls-bootstrap-token-user", {"token": run.endpoint.token}
    server = pki.local_server_url(run.node) if run.has("control-plane") else run.endpoint.url
    run.write({BOOTSTRAP_CONF: pki.kubeconfig_text(run.files.content, server, user, token)})
    yield steps.start_kubelet


def wait_for_bootstrap(run: Run) -> Steps:
    yield steps.wait_for_kubelet
    yield "[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap"
    yield wait_for_certificate


def wait_for_certificate(run: Run) -> None:
    if not run.files.is_file(pki.KUBELET_CONF):
        raise NotYet("failed while waiting for TLS bootstrap: context deadline exceeded", TIMEOUT)
    run.request("get", "nodes", run.node, namespace=None)
    run.files.remove(BOOTSTRAP_CONF)


def join_etcd(run: Run) -> Steps:
    """Add a learner, which has no vote, so that a failed start cannot cost the majority."""
    nodes = [node for node in steps.component_versions(run, "etcd") if node != run.node]
    members = steps.change_members(run, "list", nodes)
    if not any(each.address == f"{run.node}/etcd" for each in members):
        members = steps.change_members(run, "add-learner", nodes)
    yield "[etcd] Announced new etcd member joining to the existing etcd cluster"
    yield '[etcd] Creating static Pod manifest for "etcd"'
    config = run.config._replace(
        extra_args=(*run.config.extra_args, ("etcd", "initial-cluster-state", "existing"))
    )
    pod = manifests.etcd(config, run.node, tuple(each.address.partition("/")[0] for each in members))
    run.write({manifests.ETCD_DATA: None, steps.manifest_path("etcd"): dump_yaml(pod)})
    yield "[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s"
    yield partial(promote, nodes=nodes)


def promote(run: Run, nodes: list[str]) -> None:
    if any(each.is_learner for each in steps.change_members(run, "list", nodes)):
        steps.change_members(run, "promote", nodes)


def for_control_plane(*following: Step) -> Step:
    return partial(if_control_plane, following=following)


def if_control_plane(run: Run, following: tuple[Step, ...]) -> tuple[Step, ...]:
    return following if run.has("control-plane") else ()


AS_ADMIN = partial(Run.use_kubeconfig, path=pki.ADMIN_CONF)
PHASES: Phases = {
    "preflight": check,
    "control-plane-prepare/download-certs": for_control_plane(credentials.download_certificates),
    "control-plane-prepare/certs": for_control_plane(
        *(partial(credentials.write_certificate, name=name) for name in pki.CERTIFICATES)
    ),
    "control-plane-prepare/kubeconfig": for_control_plane(
        *(
            partial(credentials.write_kubeconfig, name=name)
            for name in ("admin", "controller-manager", "scheduler")
        )
    ),
    "control-plane-prepare/control-plane": for_control_plane(
        *(partial(steps.write_manifest, program=name) for name in steps.HEALTH)
    ),
    "kubelet-start": start_kubelet,
    "etcd-join": for_control_plane(AS_ADMIN, join_etcd),
    "kubelet-wait-bootstrap": wait_for_bootstrap,
    "control-plane-join/mark-control-plane": for_control_plane(AS_ADMIN, steps.mark_control_plane),
    "wait-control-plane": for_control_plane(steps.wait_for_control_plane),
}
