"""The tools that set up a machine, and how its kernel and files affect its kubelet and its pods."""

import shlex
from fnmatch import fnmatchcase

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, seconds
from tests.support.clusters import started_cluster
from tests.support.terminal import run_to_end

SWAP = "fallocate -l 1G /swap; mkswap /swap; swapon /swap"
CONFIG, TOML = "/var/lib/kubelet/config.yaml", "/etc/containerd/config.toml"
KUBECTL = "ssh cp-1 kubectl"
RUN_POD = f"{KUBECTL} run web --image=nginx; sleep 9"
EVENTS = f"{KUBECTL} events --for pod/web"
JOIN = "--token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification"
DOCKER = "https://download.docker.com/linux/ubuntu"
SOURCES, KEY = "/etc/apt/sources.list.d", "/etc/apt/keyrings/docker.asc"


@pytest.fixture
def cluster() -> Cluster:
    return started_cluster(ClusterSpec(control_planes=1, workers=1, zones=1, app="none"), seconds(10))


def check(cluster: Cluster, line: str, pattern: str) -> None:
    """Run a line on the worker, and compare its output with a shell pattern."""
    text = run_to_end(cluster, f"ssh worker-1 {shlex.quote(line)}").text
    assert fnmatchcase(text, pattern), text


def reboot(cluster: Cluster, line: str) -> None:
    """Run a line on the worker, and wait until it has started again."""
    run_to_end(cluster, f"ssh worker-1 {shlex.quote(line + '; reboot')}")
    cluster.run(cluster.now + seconds(21))


@pytest.mark.parametrize(
    "line",
    [
        "wget -q https://github.com/a/b.tar.gz",
        "curl -sLO https://dl.k8s.io/kubectl",
        f"{RUN_POD}; {KUBECTL} exec web -- curl -s https://example.com/a.yaml",
        "openssl genrsa -out /tmp/key 2048",
        "openssl req -newkey rsa:2048 -nodes -keyout /tmp/key -subj /CN=a",
    ],
)
def test_stand_in_for_a_file_says_so(cluster, line):
    check(cluster, f"{line}; ls | wc -l", "*[[]simulated]*0")


def test_swap_needs_a_header_and_is_shown(cluster):
    check(cluster, "fallocate -l 1G /swap; swapon /swap", "*read swap header failed")
    check(
        cluster, f"{SWAP}; free -m; kubeadm join cp-1:6443 {JOIN}", "*Swap: * 1023 * 0 * 1023*WARNING Swap*"
    )


def test_only_settings_in_files_outlast_a_reboot(cluster):
    reboot(cluster, f"{SWAP}; modprobe br_netfilter; rm /etc/sysctl.d/k8s.conf")
    check(cluster, "swapon -s; sysctl -n net.ipv4.ip_forward; ls /proc/sys/net", "0\nipv4")
    reboot(cluster, f"echo /swap none swap sw 0 0 >> /etc/fstab; echo 'failSwapOn: false' >> {CONFIG}")
    check(cluster, "swapon --show; systemctl is-active kubelet", "*/swap file 1024M*\nactive")


@pytest.mark.parametrize("line", ["sysctl -w vm.swappiness=0", "modprobe ip_vs", "chmod -x /usr/bin/kubelet"])
def test_tool_without_an_effect_says_so(cluster, line):
    check(cluster, line, "*[[]simulated] * no effect here.")


def test_package_of_docker_disables_the_cri(cluster):
    check(cluster, "apt-get install -y containerd.io", "*Unable to locate package containerd.io")
    source = f"printf 'Types: deb\\nURIs: {DOCKER}\\nSigned-By: {KEY}\\n' > {SOURCES}/docker.sources"
    check(cluster, f"{source}; apt-get update; apt-cache madison kubelet", "*is not signed*pkgs.k8s.io*")
    install = f"curl -fsSL {DOCKER}/gpg -o {KEY}; apt-get update && apt-get install -y containerd.io"
    check(cluster, f"{install}; crictl ps", "*unknown service runtime.v1.RuntimeService")
    repair = f"containerd config default | sed s/false/true/ > {TOML}; systemctl restart containerd"
    check(cluster, f"{repair}; crictl ps; journalctl -u containerd | grep -c 'no effect'", "*kube-proxy*\n0")


def test_pods_are_unreachable_without_ip_forwarding(cluster):
    request = "ssh cp-1 curl -sSm1 10.244.1.2"
    check(cluster, f"{RUN_POD}; sysctl -w net.ipv4.ip_forward=0; sleep 1; {request}", "*timed out*")
    check(cluster, "curl -s 10.244.1.2", "*Welcome to nginx*")
    check(cluster, f"sysctl --system; sleep 1; {request}", "*Welcome to nginx*")


def test_loopback_resolver_of_the_machine_ends_coredns(cluster):
    run_to_end(cluster, "ssh cp-1 'echo nameserver 127.0.0.53 > /etc/resolv.conf'")
    pods = "-n kube-system -l k8s-app=kube-dns"
    line = f"echo nameserver 127.0.0.53 > /etc/resolv.conf; {KUBECTL} delete pod {pods}; sleep 15"
    check(cluster, f"{line}; {KUBECTL} logs {pods}", "*plugin/loop: Loop*")


@pytest.mark.parametrize(
    ("mistake", "repair", "error"),
    [
        ("mv /opt/cni/bin/ptp .", "mv ptp /opt/cni/bin", 'failed to find plugin "ptp"'),
        ("mv /etc/resolv.conf .", "mv resolv.conf /etc", "open /etc/resolv.conf: no such file"),
        (
            f"mv {TOML} .; systemctl restart containerd kubelet;"
            f"mv config.toml {TOML}; systemctl restart containerd",
            "systemctl restart kubelet",
            "expected cgroupsPath to be of format",
        ),
    ],
)
def test_sandbox_fails_until_the_machine_is_repaired(cluster, mistake, repair, error):
    check(cluster, f"{mistake}; {RUN_POD}; {EVENTS}", f"*FailedCreatePodSandBox*{error}*")
    check(cluster, f"{repair}; sleep 15; {KUBECTL} get pod web", "*Running*")


def test_protected_kernel_defaults_end_the_kubelet(cluster):
    reboot(cluster, f"echo 'protectKernelDefaults: true' >> {CONFIG}")
    check(cluster, "journalctl -u kubelet -n 5", "*invalid kernel flag: vm/overcommit_memory*")


def test_reserved_resources_are_not_allocatable(cluster):
    line = f"echo 'systemReserved: {{cpu: 500m}}' >> {CONFIG}; systemctl restart kubelet; sleep 3"
    check(cluster, f"{line}; {KUBECTL} get node worker-1 -o jsonpath={{..cpu}}", "*3500m*")


def test_kubelet_with_an_expired_certificate_does_not_start(cluster):
    pem, pki = "/var/lib/kubelet/pki/kubelet-client-current.pem", "/etc/kubernetes/pki"
    sign = f"ssh cp-1 openssl x509 -req -days 0 -CA {pki}/ca.crt -CAkey {pki}/ca.key"
    line = f"openssl req -newkey ed25519 -noenc -keyout key -subj /CN=a | {sign} > crt; cat crt key > {pem}"
    pattern = "*certificate in * is expired*unable to load bootstrap kubeconfig*"
    check(cluster, f"{line}; systemctl restart kubelet; journalctl -u kubelet -n 5", pattern)


def test_kubelet_cannot_register_under_another_host_name(cluster):
    line = "hostnamectl set-hostname other; systemctl restart kubelet; sleep 2; journalctl -u kubelet"
    check(cluster, line, "*is not allowed to modify node*other*")
