"""`kubeadm reset`: undoes `init` or `join` on a machine. Its Node stays in the cluster.

Source: kubernetes.io, "kubeadm reset".
"""

from functools import partial

from ...installation.configuration import KUBERNETES, MANIFESTS, PKI
from ...installation.manifests import ETCD_DATA
from ...runtime.containers import Containers
from ...runtime.messages import RemovePodSandbox
from . import steps
from .run import NotYet, Phases, Run, Steps

FOLDERS = (MANIFESTS, "/var/lib/kubelet", PKI)
KUBECONFIGS = ("admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler")
DONE = """
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/"""


def start(run: Run) -> None:
    if not run.has("phase"):
        run.steps.append(DONE)


def check(run: Run) -> Steps:
    if not run.has("force"):
        yield (
            "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted."
        )
    yield from steps.confirm(run, "reset")
    yield "[preflight] Running pre-flight checks"


def remove_member(run: Run) -> Steps:
    if not run.files.exists(steps.manifest_path("etcd")):
        return
    try:
        others = [node for node in steps.component_versions(run, "etcd") if node != run.node]
        if others and any(
            each.address == f"{run.node}/etcd" for each in steps.change_members(run, "list", others)
        ):
            steps.change_members(run, "remove", others)
    except ValueError as error:
        if isinstance(error, NotYet) and run.attempts < 3:
            raise
        yield (
            f"[reset] Failed to remove etcd member: {error}, please manually remove this etcd "
            "member using etcdctl"
        )
    run.steps.append(partial(empty, folder=ETCD_DATA))  # last, because a running etcd would write it again
    yield f"[reset] Deleted contents of the etcd data directory: {ETCD_DATA}"


def empty(run: Run, folder: str) -> None:
    for name in run.files.names(folder):
        run.files.remove(f"{folder}/{name}")


def clean_up(run: Run) -> Steps:
    yield "[reset] Stopping the kubelet service"
    steps.stop_kubelet(run)
    yield '[reset] Unmounting mounted directories in "/var/lib/kubelet"'
    yield from (
        partial(remove_pod, uid=uid) for uid in run.machine.component("containers", Containers).sandboxes
    )
    yield delete_files


def remove_pod(run: Run, uid: str) -> None:
    run.ask(f"{run.node}/runtime", RemovePodSandbox(uid))


def delete_files(run: Run) -> Steps:
    folders = (*FOLDERS, *([f"{KUBERNETES}/tmp"] if run.has("cleanup-tmp-dir") else ()))
    paths = [f"{KUBERNETES}/{name}.conf" for name in KUBECONFIGS]
    yield f"[reset] Deleting contents of directories: [{' '.join(folders)}]"
    yield f"[reset] Deleting files: [{' '.join(paths)}]"
    for folder in folders:
        empty(run, folder)
    for path in filter(run.files.exists, paths):
        run.files.remove(path)


PHASES: Phases = {"preflight": check, "remove-etcd-member": remove_member, "cleanup-node": clean_up}
