"""`kubeadm upgrade plan`, `apply` and `node`.

Source: kubernetes.io, "Upgrading kubeadm clusters" and "Version Skew Policy"; the messages are those of
v1.34.3.

Simplified: an upgrade does not run a Job to check the cluster, and neither restarts etcd nor copies its data.
"""

from functools import partial

from ...api.document import get
from ...api.schema import RELEASE
from ...installation.configuration import CONTROL_PLANE, KUBERNETES
from ...installation.node_files import KUBELET_CONFIG
from ...installation.pki import ADMIN_CONF, KUBELET_CONF
from ...installation.versions import Version, parse_version
from ...kernel.clock import minutes
from ...kernel.tls import read_file, to_datetime
from ...kubectl.printers import aligned
from . import preflight, steps
from .certs import read_certificate, renew
from .join import is_ready
from .run import KubeadmError, NotYet, Phases, Run, Steps
from .settings import fetch_configuration, resolve_version

HASH = ("metadata", "annotations", "kubernetes.io/config.hash")
SAME_API = f"[simulated] Only the version numbers change. The API is always that of {RELEASE}."
CERTIFICATES_BY_PROGRAM = {  # program → its certificates
    "etcd": ("etcd-server", "etcd-peer", "etcd-healthcheck-client"),
    "kube-apiserver": (
        "apiserver",
        "apiserver-kubelet-client",
        "front-proxy-client",
        "apiserver-etcd-client",
    ),
    "kube-controller-manager": ("controller-manager.conf",),
    "kube-scheduler": ("scheduler.conf", "admin.conf", "super-admin.conf"),
}


def is_control_plane(run: Run) -> bool:
    return run.files.exists(steps.manifest_path("kube-apiserver"))


def check_health(run: Run) -> Steps:
    yield "[upgrade] Running cluster health checks"
    nodes = run.request("list", "nodes", namespace=None, labelSelector=CONTROL_PLANE)["items"]
    if names := " ".join(node["metadata"]["name"] for node in nodes if not is_ready(node)):
        problem = "ControlPlaneNodesReady", f"there are NotReady control-planes in the cluster: [{names}]"
        yield from preflight.report(run, [problem])


def kubelet_versions(run: Run) -> dict[str, str]:
    nodes = run.request("list", "nodes", namespace=None)["items"]
    return {node["metadata"]["name"]: get(node, "status.nodeInfo.kubeletVersion") or "" for node in nodes}


def cluster_version(run: Run) -> Version:
    """Return the version of the oldest API server."""
    return min(
        map(parse_version, steps.component_versions(run, "kube-apiserver").values() or [run.config.version])
    )


def plan(run: Run) -> Steps:
    yield "[preflight] Running pre-flight checks."
    yield from (*fetch_configuration(run, "upgrade/config"), check_health, print_plan)


def print_plan(run: Run) -> Steps:
    current, target = cluster_version(run), resolve_version(run, next(iter(run.words), "stable"))
    patch = target if run.words else resolve_version(run, f"stable-{current.series[1:]}")
    kubelets = kubelet_versions(run)
    running = {program: steps.component_versions(run, program) for program in (*steps.HEALTH, "etcd")}
    yield "[upgrade] Fetching available versions to upgrade to"
    yield f"[upgrade/versions] Cluster version: {str(current)[1:]}"
    yield f"[upgrade/versions] kubeadm version: {run.version}"
    yield f"[upgrade/versions] Target version: {target}"
    yield f"[upgrade/versions] Latest version in the {current.series} series: {patch}\n"
    head = ["COMPONENT", "NODE", "CURRENT", "TARGET"]
    dns, etcd = (run.config.image(name).rpartition(":")[2] for name in ("coredns", "etcd"))
    for version in dict.fromkeys(candidate for candidate in (patch, target) if candidate > current):
        new = str(version)
        yield (
            "Components that must be upgraded manually after you have upgraded the control plane with "
            "'kubeadm upgrade apply':"
        )
        yield aligned([head, *(["kubelet", *row, new] for row in kubelets.items())])
        kind = (
            f"version in the {current.series} series"
            if version.series == current.series
            else "stable version"
        )
        rows = [[program, *row, new] for program in steps.HEALTH for row in running[program].items()]
        rows += [["kube-proxy", "", str(current)[1:], new], ["CoreDNS", "", dns, dns]]
        rows += [["etcd", *row, etcd] for row in running["etcd"].items()]
        yield f"\nUpgrade to the latest {kind}:\n\n{aligned([head, *rows])}\n"
        yield (
            "You can now apply the upgrade by executing the following command:\n\n\tkubeadm "
            f"upgrade apply {new}\n"
        )
        if version > run.version:
            yield f"Note: Before you can perform this upgrade, you have to update kubeadm to {new}.\n"
        yield f"{'_' * 69}\n"
    yield SAME_API if max(patch, target) > current else "[upgrade/plan] Awesome, you're up-to-date! Enjoy!"


def start_apply(run: Run) -> Steps:
    if not run.words and not run.has("phase"):
        raise KubeadmError("missing one or more required arguments. Required arguments: [version]")
    yield from (*fetch_configuration(run, "upgrade"), choose_version)


def choose_version(run: Run) -> None:
    version = resolve_version(run, next(iter(run.words), run.config.version))
    run.config = run.config._replace(version=str(version))
    if not run.has("phase"):
        run.steps += [
            f'\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "{version}".\n',
            "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.",
        ]


def skew_errors(current: Version, target: Version, kubeadm: Version) -> tuple[list[str], list[str]]:
    """Return the rules that an upgrade breaks: the mandatory ones, and those that --force overrides."""
    mandatory, skippable, specified = [], [], f'Specified version to upgrade to "{target}" is'
    if target.minor > current.minor + 1:
        mandatory.append(f"{specified} too high; kubeadm can upgrade only 1 minor version at a time")
    if target.minor < current.minor - 1:
        mandatory.append(f"{specified} too low; kubeadm can downgrade only 1 minor version at a time")
    if target.minor > kubeadm.minor:
        mandatory.append(
            f"{specified} at least one minor release higher than the kubeadm minor release "
            f"({target.minor} > {kubeadm.minor}). Such an upgrade is not supported"
        )
    elif target > kubeadm:
        skippable.append(
            f'{specified} higher than the kubeadm version "{kubeadm}". Upgrade kubeadm first using the tool '
            "you used to install kubeadm"
        )
    elif target.minor < kubeadm.minor:
        skippable.append(
            f"Kubeadm version {kubeadm} can only be used to upgrade to Kubernetes version 1.{kubeadm.minor}"
        )
    return mandatory, skippable


def check_apply(run: Run) -> Steps:
    yield from ("[upgrade/preflight] Running preflight checks", check_health, check_versions)
    yield partial(steps.confirm, prefix="upgrade")
    yield from preflight.pull_all(run, "upgrade/preflight")


def check_versions(run: Run) -> Steps:
    current, target = cluster_version(run), parse_version(run.config.version)
    yield f'[upgrade/preflight] You have chosen to upgrade the cluster version to "{target}"'
    yield f"[upgrade/versions] Cluster version: {current}\n[upgrade/versions] kubeadm version: {run.version}"
    mandatory, skippable = skew_errors(current, target, run.version)
    if mandatory or (skippable and not run.has("force")):
        errors = "".join(f"\t- {error}\n" for error in mandatory or skippable)
        kind, advice = "errors", "Can be bypassed if you pass the --force flag"
        if mandatory:
            kind, advice = (
                "fatal errors",
                "Please fix the misalignments highlighted above and try upgrading again",
            )
        raise KubeadmError(f"the version argument is invalid due to these {kind}:\n\n{errors}\n{advice}")


def start_node(run: Run) -> Steps:
    run.flags.setdefault("kubeconfig", ADMIN_CONF if is_control_plane(run) else KUBELET_CONF)
    return fetch_configuration(run, "upgrade")


def check_node(run: Run) -> Steps:
    yield "[upgrade/preflight] Running pre-flight checks"
    if is_control_plane(run):
        yield from preflight.pull_all(run, "upgrade/preflight")
    else:
        yield "[upgrade/preflight] Skipping prepull. Not a control plane node."


def backup_folder(run: Run, name: str) -> str:
    return f"{KUBERNETES}/tmp/kubeadm-{name}-{to_datetime(run.clock):%Y-%m-%d-%H-%M-%S}"


def upgrade_control_plane(run: Run) -> Steps:
    if not is_control_plane(run):
        yield "[upgrade/control-plane] Skipping phase. Not a control plane node."
        return
    yield (
        "[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "
        f'"{run.config.version}" (timeout: 5m0s)...'
    )
    for program in CERTIFICATES_BY_PROGRAM:
        yield partial(replace_manifest, program=program, folder=backup_folder(run, "backup-manifests"))
    yield commit


def commit(run: Run) -> Steps:
    run.rollback = {}
    yield "[upgrade/control-plane] The control plane instance for this node was successfully upgraded!"


def replace_manifest(run: Run, program: str, folder: str) -> Steps:
    pod = run.request("get", "pods", f"{program}-{run.node}")
    path, backup = steps.manifest_path(program), f"{folder}/{program}.yaml"
    old = read_file(run.files, path)
    new = old if program == "etcd" else steps.manifest_text(run, program)
    yield f'[upgrade/staticpods] Preparing for "{program}" upgrade'
    if run.flags.get("certificate-renewal") != "false":
        names = [name for name in CERTIFICATES_BY_PROGRAM[program] if read_certificate(run.files, name)]
        for name, line in zip(names, renew(run.machine, names), strict=True):
            yield f"[upgrade/staticpods] {line if 'external' in line else f'Renewing {name} certificate'}"
    if new == old:
        yield f"[upgrade/staticpods] Current and new manifests of {program} are equal, skipping upgrade"
        return
    run.write({backup: old, path: new})
    run.rollback[path] = old
    yield f'[upgrade/staticpods] Moving new manifest to "{path}" and backing up old manifest to "{backup}"'
    yield "[upgrade/staticpods] Waiting for the kubelet to restart the component"
    yield "[upgrade/staticpods] This can take up to 5m0s"
    yield partial(wait_for_restart, program=program, old_hash=get(pod, HASH))


def wait_for_restart(run: Run, program: str, old_hash: str) -> Steps:
    try:
        pod = run.request("get", "pods", f"{program}-{run.node}")
        if get(pod, HASH) == old_hash or not steps.is_listening(run, steps.HEALTH[program][0]):
            raise NotYet(
                f"static Pod hash for component {program} on Node {run.node} did not change after 5m0s"
            )
    except NotYet as error:
        rollback_note = "kubeadm has tried to recover everything into the earlier state"
        raise NotYet(
            f"couldn't upgrade control plane. {rollback_note}. Errors faced: {error}", minutes(5)
        ) from None
    yield f'[upgrade/staticpods] Component "{program}" upgraded successfully!'


def upgrade_kubelet_config(run: Run) -> Steps:
    backup = f"{backup_folder(run, 'kubelet-config')}/config.yaml"
    run.write({backup: run.files.content(KUBELET_CONFIG) or "", KUBELET_CONFIG: steps.kubelet_text(run)})
    yield f"[upgrade] Backing up kubelet config file to {backup}"
    yield f'[kubelet-start] Writing kubelet configuration to file "{KUBELET_CONFIG}"'
    yield "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!"


def upgrade_addon(run: Run, name: str) -> Steps:
    """Upgrade an add-on after the last API server, because it must not be newer than any of them."""
    if not is_control_plane(run):
        yield f"[upgrade/addon] Skipping the addon/{name.lower()} phase. Not a control plane node."
        return
    versions = steps.component_versions(run, "kube-apiserver")
    if old := " ".join(node for node, version in versions.items() if version != run.config.version):
        yield (
            f"[upgrade/addon] Skipping upgrade of addons because control plane instances [{old}] "
            "have not been upgraded"
        )
    else:
        yield from steps.install_addon(run, name)


LAST_PHASES: Phases = {
    **{f"addon/{name.lower()}": partial(upgrade_addon, name=name) for name in steps.ADDONS},
    "post-upgrade": SAME_API,
}
APPLY_PHASES: Phases = {
    "preflight": check_apply,
    "control-plane": upgrade_control_plane,
    **steps.UPLOAD_PHASES,
    "kubelet-config": upgrade_kubelet_config,
    "bootstrap-token": steps.grant_bootstrap_rights,
    **LAST_PHASES,
}
NODE_PHASES: Phases = {
    "preflight": check_node,
    "control-plane": upgrade_control_plane,
    "kubelet-config": upgrade_kubelet_config,
    **LAST_PHASES,
}
