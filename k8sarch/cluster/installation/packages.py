"""The files of apt: the package repositories of Kubernetes and of Docker.

Source: kubernetes.io, "Installing kubeadm" and "Container Runtimes"; docs.docker.com, "Install Docker Engine
on Ubuntu".
"""

from ..kernel.binary import identify_executable
from ..kernel.files import Files
from ..kernel.proc import FORWARDING, TUNABLES
from .node_files import Tree
from .versions import VERSION, Version, parse_version

PACKAGES = ("kubeadm", "kubectl", "kubelet")
REPOSITORY = "https://pkgs.k8s.io/core:/stable:/{}/deb"  # of a minor version, such as v1.37
SOURCES, KEYRINGS = "/etc/apt/sources.list.d", "/etc/apt/keyrings"
INDEX = "/var/lib/apt/lists/pkgs.k8s.io"  # the minor versions that `apt-get update` found, and "docker"
HELD = "/var/lib/dpkg/held"
DOCKER_REPOSITORIES = ("https://download.docker.com/linux/ubuntu", "https://download.docker.com/linux/debian")
KEY, DOCKER_KEY = "234654DA9A296436", "7EA0A9C3F273FCD8"
ARMORED_KEY = "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n{}\n-----END PGP PUBLIC KEY BLOCK-----\n"
BARE_FILES: Tree = dict.fromkeys((SOURCES, KEYRINGS))


def repository_files(series: str) -> Tree:
    """Return the files that the installation of this minor version has left."""
    keyring = f"{KEYRINGS}/kubernetes-apt-keyring.gpg"
    return {
        keyring: KEY,
        f"{SOURCES}/kubernetes.list": f"deb [signed-by={keyring}] {REPOSITORY.format(series)}/ /\n",
        INDEX: f"{series}\n",
        HELD: "".join(f"{name}\n" for name in PACKAGES),
        "/etc/sysctl.d/k8s.conf": "net.ipv4.ip_forward = 1\n",
        FORWARDING: "1\n",
        **{path: needed for path, (_, needed) in TUNABLES.items()},
    }


def installed(files: Files, package: str) -> Version | None:
    """Return the version of a package's program, if the machine has it."""
    _, version = identify_executable(files.content(f"/usr/bin/{package}"))
    return parse_version(version) if VERSION.fullmatch(version) else None
