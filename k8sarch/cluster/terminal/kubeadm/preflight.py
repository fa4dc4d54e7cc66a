"""The checks before `kubeadm init` and `kubeadm join`. A problem is the name of its check, and a message.

Source: kubernetes.io, "Implementation details" of kubeadm.

Simplified: only the machines named cp-1, cp-2, … can run the control plane.
"""

from collections.abc import Iterable, Iterator
from functools import partial

from ...installation.manifests import ETCD_DATA
from ...installation.node_files import CRI_SOCKET
from ...installation.packages import installed
from ...installation.versions import parse_version
from ...kernel.proc import FORWARDING, HOSTNAME, read_swaps, read_value
from ...runtime.runtime import cri_error
from ...systemd.units import WANTS
from .run import KubeadmError, Run, Steps
from .settings import IMAGES, pull_image
from .steps import HEALTH, KUBELET_PORT, is_listening, manifest_path

Problems = Iterator[tuple[str, str]]

WARNINGS = ("Service-Kubelet", "KubernetesVersion", "Swap")
SWAP_WARNING = (
    "swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer "
    "to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node"
)


def is_ignored(run: Run, check: str) -> bool:
    return any(each.lower() in ("all", check.lower()) for each in run.values("ignore-preflight-errors"))


def report(run: Run, problems: Iterable[tuple[str, str]]) -> Steps:
    errors = []
    for check, message in problems:
        if check in WARNINGS or is_ignored(run, check):
            yield f"\t[WARNING {check}]: {message}"
        else:
            errors.append(f"\t[ERROR {check}]: {message}")
    if errors:
        yield from ("[preflight] Some fatal errors occurred:", *errors)
        yield (
            "[preflight] If you know what you are doing, you can make a check non-fatal with "
            "`--ignore-preflight-errors=...`"
        )
        raise KubeadmError("preflight checks failed")


def in_use(run: Run, paths: Iterable[str], ports: Iterable[int] = ()) -> Problems:
    for path in filter(run.files.exists, paths):
        yield f"FileAvailable-{path.replace('/', '-')}", f"{path} already exists"
    yield from ((f"Port-{port}", f"Port {port} is in use") for port in ports if is_listening(run, port))


def node_problems(run: Run) -> Problems:
    if why := cri_error(run.machine, CRI_SOCKET):
        yield "CRI", f"container runtime is not running: {why}"
    if read_value(run.files, HOSTNAME).lower() != run.node:
        yield "Hostname", f"[simulated] The host name must be that of the machine, {run.node}."
    if read_swaps(run.files):
        yield "Swap", SWAP_WARNING
    if not run.files.exists(f"{WANTS}/kubelet.service"):
        yield (
            "Service-Kubelet",
            "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
        )
    if not installed(run.files, "kubelet"):
        why = "cannot execute 'kubelet --version': executable file not found in $PATH"
        yield "KubeletVersion", f"couldn't get kubelet version: {why}"
    if not (run.files.content(FORWARDING) or "").startswith("1"):
        yield f"FileContent-{FORWARDING.replace('/', '-')}", f"{FORWARDING} contents are not set to 1"
    yield from in_use(run, (), (KUBELET_PORT,))


def control_plane_problems(run: Run) -> Problems:
    if run.machine.role != "control-plane":
        raise KubeadmError(
            f"[simulated] {run.node} cannot run the control plane. Use a machine such as cp-1."
        )
    version, kubelet = parse_version(run.config.version), installed(run.files, "kubelet")
    if version[:2] > run.version[:2]:
        yield (
            "KubernetesVersion",
            "Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm.",
        )
    if kubelet and kubelet[:2] > version[:2]:
        message = (
            "the kubelet version is higher than the control plane version. This is not a supported version "
            f'skew and may lead to a malfunctional cluster. Kubelet version: "{str(kubelet)[1:]}" '
            f'Control plane version: "{str(version)[1:]}"'
        )
        yield "KubeletVersion", message
    ports = (*(port for port, _ in HEALTH.values()), 2379, 2380)
    yield from in_use(run, map(manifest_path, (*HEALTH, "etcd")), ports)
    if run.files.names(ETCD_DATA):
        yield "DirAvailable--var-lib-etcd", f"{ETCD_DATA} is not empty"


def pull_all(run: Run, prefix: str = "preflight") -> Steps:
    yield f"[{prefix}] Pulling images required for setting up a Kubernetes cluster"
    yield f"[{prefix}] This might take a minute or two, depending on the speed of your internet connection"
    yield f"[{prefix}] You can also perform this action beforehand using 'kubeadm config images pull'"
    yield from (partial(check_image, image=run.config.image(each)) for each in IMAGES)


def check_image(run: Run, image: str) -> Steps:
    try:
        pull_image(run, image)
    except KubeadmError as error:
        yield from report(run, [("ImagePull", str(error))])
