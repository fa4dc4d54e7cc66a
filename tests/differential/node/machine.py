"""A real worker in a virtual machine, which can reach nothing but the API server on the host's loopback."""

import hashlib
import io
import json
import shlex
import shutil
import socket
import subprocess
import tarfile
from pathlib import Path

import yaml

from tests.differential.remote import ControlPlane
from tests.differential.resources import path_of
from tests.support.services import free_port

NODE = "worker-1"
NETWORK, NODE_ADDRESS, API_ADDRESS = "192.168.0.0/24", "192.168.0.11", "192.168.0.101:6443"
# With fixed addresses, QEMU translates the code of runc only once.
KERNEL = (
    "root=/dev/nvme0n1 rw console=ttyS0 quiet net.ifnames=0 systemd.wants=shell.service "
    "norandmaps tsc=reliable mitigations=off init_on_alloc=0 audit=0 apparmor=0 transparent_hugepage=never "
    "systemd.getty_auto=no systemd.mask=timers.target"
)
SHELL_TIMEOUT = 150  # seconds
KUBELET_CONFIG = {  # where kubeadm's differs from the defaults; the host does not call this kubelet
    "apiVersion": "kubelet.config.k8s.io/v1beta1",
    "kind": "KubeletConfiguration",
    "cgroupDriver": "systemd",
    "clusterDNS": ["10.96.0.10"],
    "clusterDomain": "cluster.local",
    "containerRuntimeEndpoint": "unix:///var/run/containerd/containerd.sock",
    "staticPodPath": "/etc/kubernetes/manifests",
}
POD_NETWORK = {
    "cniVersion": "1.0.0",
    "name": "pods",
    "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "subnet": "10.244.1.0/24"}}],
}
# The settings of the kubelet's two files are those of the packages kubelet and kubeadm (kubernetes/release).
FILES = {
    "etc/hostname": NODE,
    "etc/hosts": f"127.0.0.1 localhost\n{NODE_ADDRESS} {NODE}",
    "etc/resolv.conf": "nameserver 127.0.0.1",
    "etc/cni/net.d/10-pods.conflist": json.dumps(POD_NETWORK),
    "var/lib/kubelet/config.yaml": yaml.safe_dump(KUBELET_CONFIG),
    "etc/containerd/config.toml": """version = 3
[plugins.'io.containerd.cri.v1.images'.pinned_images]
sandbox = 'registry.k8s.io/pause:3.10'
[plugins.'io.containerd.cri.v1.runtime'.cni]
bin_dirs = ['/usr/lib/cni']
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
SystemdCgroup = true""",
    "usr/lib/systemd/system/kubelet.service": """[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10
[Install]
WantedBy=multi-user.target""",
    "usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf": """[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
--kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
Environment=KUBELET_KUBEADM_ARGS= KUBELET_EXTRA_ARGS=
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS \
$KUBELET_EXTRA_ARGS""",
    # An emulated processor is slow at ssh, and at switching between processes.
    "etc/systemd/system/shell.service": f"""[Service]
ExecStartPre=ip address add {NODE_ADDRESS}/24 dev eth0
ExecStartPre=ip link set eth0 up
ExecStartPre=ip route add default dev eth0
ExecStartPre=sh -c 'echo 20000000 > /sys/kernel/debug/sched/base_slice_ns'
ExecStartPre=sh -c 'echo NO_WAKEUP_PREEMPTION > /sys/kernel/debug/sched/features'
ExecStart=busybox nc -ll -p 22 -e /bin/bash
Restart=always
RestartSec=2""",
}


class RealNode(ControlPlane):
    """A control plane on the host with one worker in QEMU. `root`: a folder with an installed Debian."""

    def __init__(self, folder: Path, binaries: Path, root: Path) -> None:
        super().__init__(folder, binaries, workers=0)
        self.root, self.shell_port = root, free_port()

    def ssh(self, command: str) -> tuple[str, int]:
        """Run a command as root on the worker. Returns its output and exit code."""
        with socket.create_connection(("127.0.0.1", self.shell_port), SHELL_TIMEOUT) as connection:
            line = f"LANG=C.UTF-8 bash -c {shlex.quote(command)} </dev/null 2>&1; printf '\\n%s' $?; exit\n"
            connection.sendall(line.encode())
            printed, _, code = connection.makefile(encoding="utf-8").read().rpartition("\n")
        if not code.isdecimal():
            raise ConnectionError(f"{NODE} did not answer")
        return printed, int(code)

    def _install_addons(self) -> None:
        """Start the worker, in place of the add-ons."""
        config = yaml.safe_load(self.kubeconfig.read_text(encoding="utf-8"))
        cluster = config["clusters"][0]["cluster"]
        port = cluster["server"].rpartition(":")[2]
        cluster |= {"server": f"https://{API_ADDRESS}", "tls-server-name": "127.0.0.1"}
        config["users"][0]["user"] = {"client-certificate": "kubelet.crt", "client-key": "kubelet.key"}
        self._write_disk(json.dumps(config))
        self._boot(port)
        self.wait_for(NODE, lambda: self.ssh("systemctl is-active containerd")[1] == 0)
        self.ssh("ctr -n k8s.io images import /images.tar; systemctl enable --now kubelet")
        self.wait_for("kubelet", lambda: "KubeletReady" in str(self.call("GET", path_of("nodes"))))

    def _write_disk(self, kubeconfig: str) -> None:
        tree = self.folder / "root"
        subprocess.run(["cp", "--archive", self.root, tree], check=True)
        for path, text in {**FILES, "etc/kubernetes/kubelet.conf": kubeconfig}.items():
            (tree / path).parent.mkdir(parents=True, exist_ok=True)
            (tree / path).write_text(f"{text}\n", encoding="utf-8")
        (tree / "etc/kubernetes/manifests").mkdir()
        shutil.copy(self.binaries / "kubelet", tree / "usr/bin")
        (tree / "images.tar").write_bytes(build_images(tree / "usr/bin/busybox"))
        for command in (
            f"""openssl req -x509 -newkey rsa:2048 -nodes -CA ca.crt -CAkey ca.key
            -keyout root/etc/kubernetes/kubelet.key -out root/etc/kubernetes/kubelet.crt
            -subj /O=system:nodes/CN=system:node:{NODE}""",
            "mke2fs -q -t ext4 -d root disk 6G",
        ):
            subprocess.run(command.split(), cwd=self.folder, check=True, capture_output=True)
        shutil.rmtree(tree)

    def _boot(self, api_port: str) -> None:
        forward = f"{self.root}/usr/bin/busybox nc 127.0.0.1 {api_port}"
        network = (
            f"user,restrict=on,net={NETWORK},model=virtio-net-pci,guestfwd=tcp:{API_ADDRESS}-cmd:{forward},"
            f"hostfwd=tcp:127.0.0.1:{self.shell_port}-{NODE_ADDRESS}:22"
        )
        flags = """-accel tcg -smp 1 -m 3G -nographic -monitor none -serial file:console.log
            -drive file=disk,format=raw,if=none,id=disk,cache=unsafe -device nvme,drive=disk,serial=1"""
        image = next(self.root.glob("boot/vmlinuz-*"))
        self.spawn(
            "qemu", "qemu-system-x86_64", *flags.split(), "-kernel", image, "-append", KERNEL, "-nic", network
        )


def build_images(busybox: Path) -> bytes:
    """Return an archive like that of `docker save`, with busybox and a pause image of the same files."""
    applets = subprocess.run([busybox, "--list"], check=True, capture_output=True, text=True).stdout.split()
    links = {f"bin/{name}": "busybox" for name in applets if name != "busybox"}
    layer = pack({"bin": None, "tmp": None, "bin/busybox": busybox.read_bytes(), **links})
    rootfs = {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]}
    files, manifest = {"layer.tar": layer}, []
    for tag, command in (("busybox:1.36", ["sh"]), ("registry.k8s.io/pause:3.10", ["sleep", "inf"])):
        name, settings = f"{command[0]}.json", {"Cmd": command, "Env": ["PATH=/bin"]}
        config = {"architecture": "amd64", "os": "linux", "config": settings, "rootfs": rootfs}
        files[name] = json.dumps(config).encode()
        manifest.append({"Config": name, "RepoTags": [tag], "Layers": ["layer.tar"]})
    return pack({**files, "manifest.json": json.dumps(manifest).encode()})


def pack(entries: dict[str, bytes | str | None]) -> bytes:
    """Return a tar archive. An entry is the content of a file, the target of a link, or None for a folder."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, content in entries.items():
            info = tarfile.TarInfo(name)
            info.mode = 0o755
            if isinstance(content, bytes):
                info.size = len(content)
                archive.addfile(info, io.BytesIO(content))
            else:
                info.type, info.linkname = (tarfile.SYMTYPE, content) if content else (tarfile.DIRTYPE, "")
                archive.addfile(info)
    return buffer.getvalue()
