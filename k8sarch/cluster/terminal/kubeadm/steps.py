"""The steps that several commands of kubeadm have in common.

Source: kubernetes.io, "Implementation details" of kubeadm; the messages are those of v1.34.3.
"""

from collections.abc import Iterable
from functools import partial

from ...api.document import Document, get, without
from ...api.resources import BY_KIND
from ...cni.address_plan import node_address
from ...etcd.messages import Member, MemberChange, MembersReply, Refused
from ...installation import addons, kubeadm_objects, manifests, pki
from ...installation.configuration import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT, MANIFESTS, dump_yaml
from ...installation.node_files import KUBELET_CONFIG, KUBELET_FLAGS, kubelet_files
from ...kernel.clock import minutes
from ...kernel.component import RUNNING
from ...kernel.cost import charge
from ...kernel.machine import START_COST_MAX
from ...systemd.systemd import Systemd
from .run import KubeadmError, NotYet, Phases, Run, Steps

HEALTH = {  # program → port and path
    "kube-apiserver": (6443, "livez"),
    "kube-controller-manager": (10257, "healthz"),
    "kube-scheduler": (10259, "livez"),
}
KUBELET_PORT = 10250
HEALTH_TIMEOUT = minutes(4)


def confirm(run: Run, prefix: str) -> Steps:
    if not (run.has("force") or run.has("yes")):
        answer = run.call.line()
        yield f"[{prefix}] Are you sure you want to proceed? [y/N]: {'y' if answer is None else ''}"
        if answer is not None and answer.strip().lower() not in ("y", "yes"):
            raise KubeadmError("won't proceed; the user didn't answer (Y|y) in order to continue")


def apply(run: Run, document: Document, keeps: bool = False) -> None:
    """Create an object. If it exists, update it, unless `keeps`."""
    resource, metadata = BY_KIND[document["kind"]].plural, document["metadata"]
    name, namespace = metadata["name"], metadata.get("namespace")
    if not run.request("get", resource, name, None, namespace, unless="NotFound"):
        run.request("create", resource, name, document, namespace)
    elif not keeps:
        patch = without(document, "spec.replicas") if "spec" in document else document
        run.request("patch", resource, name, patch, namespace)


def apply_all(documents: Iterable[Document]) -> Steps:
    return (partial(apply, document=each) for each in documents)


def endpoint_of(run: Run) -> str:
    return pki.server_url(run.config, run.node).removeprefix("https://")


def manifest_path(program: str) -> str:
    return f"{MANIFESTS}/{program}.yaml"


def manifest_text(run: Run, program: str) -> str:
    if program == "kube-apiserver":
        return dump_yaml(manifests.api_server(run.config, run.node))
    make = manifests.scheduler if program == "kube-scheduler" else manifests.controller_manager
    return dump_yaml(make(run.config))


def write_manifest(run: Run, program: str) -> Steps:
    if program == "kube-apiserver":
        yield f'[control-plane] Using manifest folder "{MANIFESTS}"'
    yield f'[control-plane] Creating static Pod manifest for "{program}"'
    run.write({manifest_path(program): manifest_text(run, program)})


def stop_kubelet(run: Run, restarts: bool = False) -> None:
    """systemd acts after this step, whose budget could interrupt it."""
    systemd = run.machine.component("systemd", Systemd)
    systemd.reload()
    if service := systemd.load("kubelet.service"):
        charge(START_COST_MAX // 4)
        systemd.after(0, service.stop)
        if restarts:
            systemd.after(0, service.start)


def kubelet_text(run: Run) -> str:
    return run.kubelet_config or kubelet_files()[KUBELET_CONFIG] or ""


def start_kubelet(run: Run) -> Steps:
    yield f'[kubelet-start] Writing kubelet environment file with flags to file "{KUBELET_FLAGS}"'
    yield f'[kubelet-start] Writing kubelet configuration to file "{KUBELET_CONFIG}"'
    flags = f'KUBELET_KUBEADM_ARGS="{run.flags.get("kubelet-args", "")}"\n'
    run.write({KUBELET_FLAGS: flags, KUBELET_CONFIG: kubelet_text(run)})
    yield "[kubelet-start] Starting the kubelet"
    yield partial(stop_kubelet, restarts=True)


def is_listening(run: Run, port: int) -> bool:
    machine = run.machine
    return any(
        port in each.ports and machine.components[name].alive == RUNNING
        for name, each in machine.invocations.items()
    )


def wait_for_kubelet(run: Run) -> Steps:
    yield (
        "[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. "
        "This can take up to 4m0s"
    )
    yield check_kubelet


def check_kubelet(run: Run) -> Steps:
    if not is_listening(run, KUBELET_PORT):
        yield "[kubelet-check] The kubelet is not healthy after 4m0s\n"
        yield "To troubleshoot, try:\n\t- 'systemctl status kubelet'\n\t- 'journalctl -xeu kubelet'\n"
        refused = "dial tcp 127.0.0.1:10248: connect: connection refused"
        raise NotYet(f"failed while waiting for the kubelet to start: {refused}", HEALTH_TIMEOUT)
    yield f"[kubelet-check] The kubelet is healthy after {run.waited}"


def wait_for_control_plane(run: Run) -> Steps:
    yield "[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s"
    checks = []
    for program, (port, path) in HEALTH.items():
        url = (
            f"https://{node_address(run.node) if program == 'kube-apiserver' else '127.0.0.1'}:{port}/{path}"
        )
        yield f"[control-plane-check] Checking {program} at {url}"
        checks.append(partial(check_component, program=program, url=url))
    yield from checks


def check_component(run: Run, program: str, url: str) -> Steps:
    if not is_listening(run, HEALTH[program][0]):
        yield f"[control-plane-check] {program} is not healthy after 4m0s\n"
        yield "To troubleshoot, try:\n\t- 'crictl ps -a'\n\t- 'crictl logs CONTAINERID'\n"
        why = f"{program} check failed at {url}: connect: connection refused"
        raise NotYet(f"failed while waiting for the control plane to start: {why}", HEALTH_TIMEOUT)
    yield f"[control-plane-check] {program} is healthy after {run.waited}"


def mark_control_plane(run: Run) -> Steps:
    marking = f"[mark-control-plane] Marking the node {run.node} as control-plane by adding the"
    yield f"{marking} labels: [{' '.join(CONTROL_PLANE_LABELS)}]"
    node = run.request("get", "nodes", run.node, namespace=None)
    taints = get(node, "spec.taints") or []
    if not run.has("untainted") and CONTROL_PLANE_TAINT not in taints:
        yield f"{marking} taints [{':'.join(CONTROL_PLANE_TAINT.values())}]"
        taints = [CONTROL_PLANE_TAINT, *taints]
    metadata = {"labels": CONTROL_PLANE_LABELS, "resourceVersion": node["metadata"]["resourceVersion"]}
    run.request("patch", "nodes", run.node, {"metadata": metadata, "spec": {"taints": taints}}, None)


def upload_kubeadm_config(run: Run) -> Steps:
    yield (
        '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the '
        '"kube-system" Namespace'
    )
    yield from apply_all(kubeadm_objects.kubeadm_config(run.config))


def upload_kubelet_config(run: Run) -> Steps:
    yield (
        '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for '
        "the kubelets in the cluster"
    )
    yield from apply_all(kubeadm_objects.kubelet_config(kubelet_text(run)))


def grant_bootstrap_rights(run: Run) -> Steps:
    yield from apply_all(kubeadm_objects.bootstrap_rights())
    for what in (
        "Node Bootstrap tokens to get nodes",
        "Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials",
        "the csrapprover controller automatically approve CSRs from a Node Bootstrap Token",
        "certificate rotation for all node client certificates in the cluster",
    ):
        yield f"[bootstrap-token] Configured RBAC rules to allow {what}"


def install_addon(run: Run, name: str) -> Steps:
    make = addons.coredns if name == "CoreDNS" else addons.kube_proxy
    for each in make(run.config._replace(endpoint=endpoint_of(run))):
        yield partial(apply, document=each, keeps=each["kind"] == "ConfigMap")
    yield f"[addons] Applied essential addon: {name}"


def component_versions(run: Run, program: str) -> dict[str, str]:
    """Return the nodes that have a static pod of the program, each with the tag of its image."""
    pods = run.request("list", "pods", labelSelector=f"component={program},tier=control-plane")["items"]
    return {
        each["spec"].get("nodeName", ""): each["spec"]["containers"][0]["image"].rpartition(":")[2]
        for each in pods
    }


def change_members(run: Run, action: str, nodes: list[str]) -> tuple[Member, ...]:
    """Ask the etcd on one of `nodes` for a change of this machine's member. Returns all members."""
    change = MemberChange(1, action, f"https://{node_address(run.node)}:2380")
    nodes = [each for each in nodes if each in run.machine.world.machines]
    answer = run.ask(f"{nodes[run.attempts % len(nodes)]}/etcd", change) if nodes else None
    if not isinstance(answer, MembersReply):
        raise NotYet(answer.why if isinstance(answer, Refused) else "context deadline exceeded", minutes(2))
    return answer.members


ADDONS = ("CoreDNS", "kube-proxy")
UPLOAD_PHASES: Phases = {
    "upload-config/kubeadm": upload_kubeadm_config,
    "upload-config/kubelet": upload_kubelet_config,
}
