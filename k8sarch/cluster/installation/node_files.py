"""The files of the operating system and of the packages, and the configuration of the kubelet.

Source: kubernetes.io, "Configuring each kubelet in your cluster using kubeadm".
"""

import posixpath
from collections.abc import Mapping

from ..cni.address_plan import DNS_SERVER, UPSTREAM_DNS
from ..kernel import proc
from ..kernel.binary import executable_content
from ..kernel.files import Files
from ..systemd.units import FOLDERS, WANTS
from .configuration import KUBERNETES, MANIFESTS, PKI, dump_yaml

Tree = dict[str, str | None]  # absolute path → content; None for a directory

UNITS = FOLDERS[0]
KUBELET_CONFIG, KUBELET_FLAGS = "/var/lib/kubelet/config.yaml", "/var/lib/kubelet/kubeadm-flags.env"
CRI_SOCKET = "unix:///var/run/containerd/containerd.sock"
CONTAINERD_CONFIG = "/etc/containerd/config.toml"
# What `containerd config default` prints
CONTAINERD_FULL_CONFIG = """\
version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []
# [simulated] The real containerd prints many more settings.

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.images']
    snapshotter = 'overlayfs'

    [plugins.'io.containerd.cri.v1.images'.pinned_images]
      sandbox = 'registry.k8s.io/pause:3.10'

  [plugins.'io.containerd.cri.v1.runtime']
    [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
      runtime_type = 'io.containerd.runc.v2'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
        SystemdCgroup = false

    [plugins.'io.containerd.cri.v1.runtime'.cni]
      bin_dirs = ['/opt/cni/bin']
      conf_dir = '/etc/cni/net.d'
"""
CONTAINERD_DEFAULTS = """\
version = 3
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = true
"""
CODENAME = "noble"  # of the release of Ubuntu whose packages the machines use
CNI_PLUGINS = {
    f"/opt/cni/bin/{name}": executable_content(name, "v1.7.1")
    for name in ("host-local", "loopback", "portmap", "ptp")
}
EMPTY_FOLDERS = (
    "/home", "/media", "/mnt", "/opt", "/root", "/srv", "/tmp", "/var/tmp", "/var/lib", "/var/log",
    "/etc/ssl/certs", "/usr/share/ca-certificates", "/usr/local/bin", "/etc/sysctl.d", "/etc/modules-load.d",
)  # fmt: skip
DROP_IN = f"""\
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig={KUBERNETES}/bootstrap-kubelet.conf \
--kubeconfig={KUBERNETES}/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config={KUBELET_CONFIG}"
# kubeadm writes KUBELET_KUBEADM_ARGS to this file.
EnvironmentFile=-{KUBELET_FLAGS}
# Set KUBELET_EXTRA_ARGS in this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS \
$KUBELET_EXTRA_ARGS
"""


def write_tree(files: Files, tree: Mapping[str, str | None]) -> None:
    """Write files, and make their folders. Raises FileFault."""
    for path, text in tree.items():
        files.make_directory(path if text is None else posixpath.dirname(path), with_parents=True)
        if text is not None:
            files.write(path, text)


def service_files(name: str, description: str, documentation: str, restart_seconds: int) -> Tree:
    """Return the files of an enabled service."""
    unit = (
        f"[Unit]\nDescription={description}\nDocumentation={documentation}\n\n"
        f"[Service]\nExecStart=/usr/bin/{name}\nRestart=always\nRestartSec={restart_seconds}\n\n"
        "[Install]\nWantedBy=multi-user.target\n"
    )
    return {f"{UNITS}/{name}.service": unit, f"{WANTS}/{name}.service": unit}


def system_files(machine: str) -> Tree:
    """Return the files of a new machine. It has a container runtime."""
    return {
        **dict.fromkeys(EMPTY_FOLDERS),
        "/etc/hostname": f"{machine}\n",
        "/etc/hosts": f"127.0.0.1 localhost\n127.0.1.1 {machine}\n",
        "/etc/os-release": 'PRETTY_NAME="Simulated Linux"\nID=simulated\nID_LIKE=debian\n'
        f"VERSION_CODENAME={CODENAME}\n",
        "/etc/fstab": "/dev/sda1 / ext4 defaults 0 1\n",
        "/etc/resolv.conf": f"nameserver {UPSTREAM_DNS}\n",
        "/etc/sysctl.conf": "",
        **proc.DEFAULTS,
        proc.HOSTNAME: f"{machine}\n",
        proc.SWAPS: proc.NO_SWAP,
        "/etc/machine-id": "5f3d1c0a9b7e4d2f8a6c0e1b2d3f4a5b\n",
        "/usr/bin/containerd": executable_content("containerd", "v2.1.0"),
        **CNI_PLUGINS,
        CONTAINERD_CONFIG: CONTAINERD_DEFAULTS,
        **service_files("containerd", "containerd container runtime", "https://containerd.io", 5),
    }


def package_files(package: str, version: str) -> Tree:
    """Return the files of the package kubelet, kubeadm or kubectl."""
    files: Tree = {f"/usr/bin/{package}": executable_content(package, version)}
    if package == "kubelet":
        files |= service_files(
            "kubelet", "kubelet: The Kubernetes Node Agent", "https://kubernetes.io/docs/", 10
        )
        files |= {MANIFESTS: None, "/etc/default/kubelet": "KUBELET_EXTRA_ARGS=\n"}
    elif package == "kubeadm":
        files[f"{UNITS}/kubelet.service.d/10-kubeadm.conf"] = DROP_IN
    return files


def kubelet_files() -> Tree:
    """Return what kubeadm writes before it starts a kubelet."""
    config = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"cacheTTL": "0s", "enabled": True},
            "x509": {"clientCAFile": f"{PKI}/ca.crt"},
        },
        "authorization": {"mode": "Webhook"},
        "cgroupDriver": "systemd",
        "clusterDNS": [DNS_SERVER],
        "clusterDomain": "cluster.local",
        "containerRuntimeEndpoint": CRI_SOCKET,
        "evictionPressureTransitionPeriod": "0s",
        "healthzBindAddress": "127.0.0.1",
        "healthzPort": 10248,
        "nodeStatusReportFrequency": "0s",
        "nodeStatusUpdateFrequency": "0s",
        "rotateCertificates": True,
        "staticPodPath": MANIFESTS,
    }
    return {KUBELET_CONFIG: dump_yaml(config), KUBELET_FLAGS: 'KUBELET_KUBEADM_ARGS=""\n'}
