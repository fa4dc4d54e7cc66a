"""Installing and upgrading a cluster, with the commands of the how-to guide."""

import re
import shlex
from pathlib import Path

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_typed_command, seconds
from k8sarch.cluster.kernel.facts import TerminalPrinted

pytestmark = pytest.mark.slow

GUIDE = (Path(__file__).parents[3] / "docs/how-to/kubeadm.md").read_text(encoding="utf-8")
INSTALL, INIT, NETWORK, COPY, NEW_KUBEADM, APPLY, NEW_KUBELET = re.findall(
    r"```shell\n(.*?)\n```", GUIDE, re.S
)
TOKEN = "abcdef.0123456789abcdef"
JOIN = "kubeadm join cp-1:6443 --token"
UNSAFE = "--discovery-token-unsafe-skip-ca-verification"
HASH = (
    "sudo cat /etc/kubernetes/pki/ca.crt | openssl x509 -pubkey | openssl rsa -pubin -outform der 2>/dev/null"
    " | openssl dgst -sha256 -hex | sed 's/^.* //'"
)
HEAD = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"


class Terminal:
    def __init__(self, control_planes: int = 1, **spec) -> None:
        self.cluster = Cluster(ClusterSpec(control_planes, workers=1, app="none", **spec))
        self.wait(20)

    def wait(self, count: int) -> None:
        self.cluster.run(self.cluster.now + seconds(count))

    def output(self) -> str:
        for _ in range(400):
            self.wait(1)
            for change in self.cluster.take_changes():
                if isinstance(change.fact, TerminalPrinted):
                    return change.fact.text
        raise AssertionError("The command does not end.")

    def type(self, line: str) -> str:
        self.cluster.execute(parse_typed_command(line))
        return self.output()

    def on(self, machine: str, *lines: str) -> str:
        """Run commands on a machine, which must succeed."""
        script = "\n".join(("set -e", *lines, "echo succeeded"))
        text = self.type(f"ssh {machine} {shlex.quote(script)}")
        assert text.endswith("succeeded"), text
        return text.removesuffix("succeeded").strip()

    def column(self, what: str, index: int) -> list[str]:
        return [line.split()[index] for line in self.type(f"kubectl get {what} --no-headers").splitlines()]


def test_cluster_is_built_from_bare_machines():
    terminal = Terminal(3, start="machines")
    assert "not found" in terminal.type("ssh cp-1 kubeadm version")
    assert "Unable to locate package" in terminal.type("ssh cp-1 apt-get install kubeadm")
    tools = "sudo apt-get install -y apt-transport-https ca-certificates curl gpg"
    printed = terminal.on("cp-1", "sudo swapoff -a", tools, INSTALL, INIT)
    as_control_plane, as_worker = re.findall(r"kubeadm join (?:.*\\\n)*.*", printed)
    assert as_worker.endswith(f"sha256:{terminal.on('cp-1', HASH)}")
    terminal.on("cp-2", INSTALL, as_control_plane)
    terminal.on("worker-1", INSTALL, as_worker)
    terminal.type(COPY)
    terminal.wait(15)
    assert terminal.column("nodes", 1) == ["NotReady"] * 3
    assert terminal.column("csr", -1) == ["Approved,Issued"] * 2
    assert NETWORK in terminal.type("kubectl apply -f https://example.com/kube-flannel.yml")

    terminal.on("cp-1", NETWORK)
    terminal.wait(45)

    assert terminal.column("nodes", 1) == ["Ready"] * 3
    assert terminal.column("pods -n kube-system", 1) == ["1/1"] * 16

    terminal.on("cp-1", "kubectl drain cp-2 --delete-emptydir-data --force --ignore-daemonsets")
    terminal.on("cp-2", "sudo kubeadm reset")
    terminal.on("cp-1", "sleep 10", "kubectl delete node cp-2")  # etcd has kept its majority
    terminal.on("cp-2", as_control_plane)


def test_reset_machine_gets_a_new_cluster_from_a_configuration_file():
    terminal = Terminal()
    config = (
        f"{HEAD}apiServer: {{extraArgs: [{{name: default-not-ready-toleration-seconds, value: '77'}}]}}\n"
        "---\n{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, maxPods: 55}"
    )
    terminal.on("cp-1", "kubeadm reset -f", f'echo "{config}" > config.yaml')

    terminal.on("cp-1", "kubeadm init --config config.yaml --skip-phases=addon/kube-proxy", "sleep 5")

    terminal.type(COPY)
    assert terminal.column("nodes -o custom-columns=:.status.capacity.pods", 0) == ["55"]
    assert "tolerationSeconds: 77" in terminal.type("kubectl get pods -A -l k8s-app=kube-dns -o yaml")
    assert "No resources" in terminal.type("kubectl get daemonsets -A")
    terminal.on("cp-1", "kubeadm init phase addon kube-proxy")
    assert terminal.column("daemonsets -A", 1) == ["kube-proxy"]


def test_endpoint_can_be_a_name_in_etc_hosts():
    terminal, mapping = Terminal(start="machines"), "echo 192.168.1.1 cluster-endpoint >> /etc/hosts"
    terminal.on("cp-1", INSTALL, mapping, "kubeadm init --control-plane-endpoint=cluster-endpoint")

    terminal.on(
        "worker-1", INSTALL, mapping, terminal.on("cp-1", "kubeadm token create --print-join-command")
    )


def test_cluster_is_upgraded_machine_by_machine():
    terminal = Terminal(3, version="v1.36.2")
    proxy = "kubectl get daemonset kube-proxy -n kube-system -o wide"

    assert "The API is always that of v1.37.0" in terminal.on("cp-1", NEW_KUBEADM, APPLY)

    for machine, version in (("cp-1", "v1.37.0"), ("cp-2", "v1.36.2")):
        assert terminal.type(f"kubectl version --server https://{machine}:6443").endswith(version)
    assert "kube-proxy:v1.36.2" in terminal.type(proxy)
    assert terminal.column("nodes", -1) == ["v1.36.2"] * 4
    for machine in ("cp-1", "cp-2", "cp-3", "worker-1"):
        if machine != "cp-1":
            terminal.on(machine, NEW_KUBEADM, "sudo kubeadm upgrade node")
        terminal.on("cp-1", f"kubectl drain {machine} --ignore-daemonsets")
        terminal.on(machine, NEW_KUBELET)
        terminal.on("cp-1", f"kubectl uncordon {machine}")
    assert "kube-proxy:v1.37.0" in terminal.type(proxy)
    assert terminal.column("nodes", -1) == ["v1.37.0"] * 4


def test_upgrade_obeys_the_version_skew_policy():
    terminal = Terminal(version="v1.35.0")
    for version, error in (
        ("v1.37.0 --force", "can upgrade only 1 minor version at a time"),
        ("v1.36.0", "at least one minor release higher than the kubeadm"),
        ("v1.35.1", "Upgrade kubeadm first"),
    ):
        assert error in terminal.type(f"ssh cp-1 kubeadm upgrade apply {version}")
    assert "Held packages" in terminal.type("ssh cp-1 apt-get install -y kubeadm")
    assert "was not found" in terminal.type("ssh cp-1 apt-get install kubeadm=1.36.0-1.1")


def test_failed_upgrade_restores_the_manifests():
    terminal = Terminal(version="v1.36.2")
    terminal.on("cp-1", NEW_KUBEADM, "systemctl stop kubelet")

    assert "did not change after 5m0s" in terminal.type("ssh cp-1 kubeadm upgrade apply v1.37.0")

    terminal.on("cp-1", "grep v1.36.2 /etc/kubernetes/manifests/kube-apiserver.yaml")


def test_machine_joins_only_with_a_valid_token_and_hash():
    terminal = Terminal()
    terminal.on("cp-1", f"kubeadm token create {TOKEN} --ttl 30s")
    terminal.on("worker-1", "kubeadm reset")
    for arguments, error in (
        (TOKEN, "without caCertHashes can be unsafe"),
        (f"{TOKEN} --discovery-token-ca-cert-hash sha256:00", "are pinned"),
        (f"{TOKEN[:-1]}x {UNSAFE}", "failed to verify JWS signature"),
        (f"{TOKEN} {UNSAFE}", 'status "Ready" already exists'),
        (f"{TOKEN} {UNSAFE} --tls-bootstrap-token {TOKEN[:-1]}x", "Unauthorized"),
    ):
        assert error in terminal.type(f"ssh worker-1 {JOIN} {arguments}")
    assert terminal.on("cp-1", "kubeadm token list") == ""  # it has expired
    assert "jws" not in terminal.type("kubectl get configmap cluster-info -n kube-public -o yaml")


def test_join_waits_for_the_approval_of_its_certificate_and_survives_a_checkpoint():
    terminal = Terminal()
    terminal.on("worker-1", "kubeadm reset")
    terminal.type("kubectl delete node/worker-1 clusterrolebinding/kubeadm:node-autoapprove-bootstrap")
    command = terminal.on("cp-1", "kubeadm token create --print-join-command")
    terminal.cluster.execute(parse_typed_command(f"ssh worker-1 {command}"))
    terminal.wait(20)
    terminal.cluster = Cluster.from_checkpoint(terminal.cluster.checkpoint())
    assert terminal.column("csr", -1) == ["Pending"]

    terminal.type("kubectl certificate approve $(kubectl get csr -o name)")

    assert "This node has joined the cluster" in terminal.output()


@pytest.fixture(scope="module")
def running() -> Terminal:
    return Terminal()


@pytest.mark.parametrize(
    ("line", "printed"),
    [
        ("kubeadm init", "[ERROR Port-6443]: Port 6443 is in use"),
        ("kubeadm init phase preflight --ignore-preflight-errors=all", "[WARNING Port-6443]"),
        ("kubeadm init phase certs all", "Using existing ca certificate authority"),
        ("kubeadm init --skip-phases x", "invalid phase name: x"),
        ("kubeadm init --foo", "unknown flag: --foo"),
        ("kubeadm init --kubernetes-version v1.35.0", "control plane version >= 1.36.0"),
        ("kubeadm init --pod-network-cidr 10", "couldn't parse subnet"),
        ("echo '[' > c; kubeadm init --config c", "error converting YAML to JSON"),
        (f"echo '{HEAD}scheduler: {{extraArgs: {{a: b}}}}' > c; kubeadm init --config c", "cannot unmarshal"),
        (
            "kubeadm config print init-defaults > c; kubeadm config images list --config c",
            "kube-proxy:v1.37.0",
        ),
        ("kubeadm token delete abcdef", "not found"),
        ("echo n | kubeadm reset", "won't proceed"),
        ("kubeadm upgrade plan", "up-to-date"),
        ("kubeadm foo", 'unknown command "foo" for "kubeadm"'),
        ("kubelet --version", "Kubernetes v1.37.0"),
        ("rm /etc/apt/keyrings/*; apt update", "NO_PUBKEY"),
    ],
)
def test_answers_on_a_running_cluster(running: Terminal, line: str, printed: str):
    assert printed in running.type(f"ssh cp-1 {shlex.quote(line)}")
