"""ssh sessions, and the tools of a machine."""

import pickle
import shlex
from fnmatch import fnmatchcase

import pytest

from k8sarch.cluster import (
    Cluster,
    ClusterSpec,
    Interrupt,
    changes_nothing,
    parse_command,
    parse_typed_command,
    seconds,
)
from k8sarch.cluster.installation.versions import NEWEST, VERSIONS
from tests.support.terminal import run_to_end, wait_for_output

STATIC_POD = """cat <<EOF >/etc/kubernetes/manifests/web.yaml
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {role: front}}
spec: {containers: [{name: web, image: nginx}]}
EOF"""
WEB, POD = "$(crictl ps -q --name web)", "$(crictl pods -q --name web)"
MANIFESTS = "/etc/kubernetes/manifests"
DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"


def in_session(line: str, name: str = "1") -> str:
    return f"ssh worker-1 -S {name} {shlex.quote(line)}"


@pytest.fixture(scope="module")
def prepared() -> bytes:
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, app="none"))
    run_to_end(cluster, in_session(f"{STATIC_POD}\nsleep 20"))
    return pickle.dumps(cluster)


@pytest.fixture
def cluster(prepared) -> Cluster:
    return pickle.loads(prepared)


@pytest.mark.parametrize(
    ("line", "pattern"),
    [
        ('sudo A=1 printenv A; echo "-$A-"; sudo su -c whoami', "1\n--\nroot"),
        ("echo hostname | ssh cp-1 > name; cat name", "cp-1"),
        ("scp -r cp-1:/etc/kubernetes/manifests /tmp; ls /tmp/manifests", "etcd.yaml*"),
        ("seq 3 > a; sed s/2/x/ a | diff a -", "2c2\n< 2\n---\n> x"),
        ("crictl pods -q --label role=front | wc -l", "1"),
        (f"crictl exec -i -t {WEB} hostname", "web-worker-1"),
        (f"crictl logs --tail=1 {WEB}; tail -n1 /var/log/pods/*/web/0.log", "start*Z stdout F start*"),
        (f"crictl stop {WEB}; sleep 20; crictl ps -a --name web", "*Running * web * 1 *Exited * web * 0 *"),
        (f"crictl rm {WEB}", "*is running, please stop it first"),
        (f"crictl stopp {POD}; sleep 20; crictl pods --name web; crictl ps", "* Ready *NotReady* web *"),
        (
            f"echo {WEB} > ids; mv {MANIFESTS}/web.yaml .; sleep 20; mv web.yaml {MANIFESTS}; sleep 20;"
            f"echo {WEB} >> ids; sort -u ids | wc -w",
            "2",
        ),
        ("crictl images | grep pause", "* 320kB"),
        ("crictl pull busybox; crictl images busybox", "Image is up to date*library/busybox*"),
        ("systemctl stop containerd; crictl ps; pgrep -l nginx", "FATA*no such file or directory* nginx"),
        (
            "echo 'disabled_plugins = [\"cri\"]' > /etc/containerd/config.toml;"
            "systemctl restart containerd; crictl ps",
            "FATA*unknown service runtime.v1.RuntimeService",
        ),
        ("ssh cp-1 kubectl wait --for=condition=Ready pod/web-worker-1", "*condition met"),
        ("pkill -9 kubelet; systemctl is-active kubelet; sleep 11; ps -C kubelet", "activating*kubelet"),
        ("curl localhost:10248/healthz; systemctl stop kubelet; ss -tlp | grep -c kubelet", "ok0"),
        ("curl -k https://cp-1:6443/livez; curl cp-1:10259/healthz", "okcurl: (7)*"),
        (
            f"sed -i s,/usr/bin,/opt, {DROP_IN}; systemctl restart kubelet; systemctl is-active kubelet;"
            "systemctl daemon-reload; systemctl restart kubelet; journalctl -xeu kubelet --since '5s ago'",
            "Warning: *changed on disk*\nactive\n*status=203/EXEC*",
        ),
        ("curl -k https://cp-1:6443/livez", "ok"),
        ("curl -k 'https://10.96.0.1/readyz?verbose'", "*etcd ok*readyz check passed"),
        ("echo 192.168.1.1 api >> /etc/hosts; curl -k https://api:6443/livez", "ok"),
        ("nc -zv cp-1 22; nc -zv cp-1 6553", "* open\n*refused"),
        ("ssh cp-1 'ss -tln sport = :2380 | tail -n +2'", "LISTEN   0        4096     192.168.1.1:2380 *"),
        ("ssh cp-1 'nc -zv 127.0.0.1 2380; nc -zv 127.0.0.1 2379'", "*refused\n* open"),
        ("ssh cp-1 curl localhost:2381/health", '{"health":"true"*'),
        (
            f"ssh cp-1 mv {MANIFESTS}/etcd.yaml /tmp; sleep 60; curl -k https://cp-1:6443/readyz",
            "*etcd failed: reason withheld*readyz check failed",
        ),
        (
            f"ssh cp-1 'sed -i s/tokencleaner/-replicaset/ {MANIFESTS}/kube-controller-manager.yaml;"
            "sleep 30; crictl logs $(crictl ps -q --name controller)'",
            '*controller is disabled" controller="replicaset-controller"*',
        ),
        (
            "sed -i s/:6443/:1/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet; sleep 30;"
            "journalctl -u kubelet | grep 'Unable to register'",
            '*/api/v1/nodes\\":*',
        ),
        ("ls /opt/cni/bin", "host-local*ptp"),
        ("crictl runp pod.json; systemctl show kubelet", "*is not simulated*is not simulated*"),
        (
            "iptables -t nat -nL KUBE-SERVICES",
            "Chain KUBE-SERVICES (2 references)*KUBE-SVC-NPX46M4PTMTKRN6Y tcp * 10.96.0.1 * tcp dpt:443*",
        ),
        ("iptables -t nat -L | grep DNAT", "*default/kubernetes:https * tcp to:192.168.1.1:6443*"),
        # The name of this chain is the same in every real cluster.
        ("iptables-save | grep 'dns cluster IP'", "-A KUBE-SERVICES *-j KUBE-SVC-TCOU7JCQXEZGVUNU*"),
    ],
)
def test_tool(cluster, line, pattern):
    text = run_to_end(cluster, in_session(line)).text

    assert fnmatchcase(text, pattern), text


def test_a_new_machine_gets_the_version_of_the_api_server(cluster):
    version = VERSIONS[-2]
    run_to_end(cluster, f"ssh cp-1 sed -i s/{NEWEST}/{version}/ {MANIFESTS}/kube-apiserver.yaml; sleep 60")
    cluster.add_worker("worker-2", "a").power_on()

    assert run_to_end(cluster, "ssh worker-2 kubelet --version").text == f"Kubernetes {version}"


def test_health_checks_fail_without_a_quorum():
    cluster = Cluster(ClusterSpec(control_planes=3, workers=1, app="none"))
    cluster.run(seconds(10))
    for name in ("cp-2", "cp-3"):
        cluster.execute(parse_command(f"fault power_off machine={name}"))
    line = "ssh cp-1 'sleep 10; curl localhost:2381/health; curl -k https://localhost:6443/readyz'"

    assert fnmatchcase(run_to_end(cluster, line).text, "*RAFT NO LEADER*etcd failed*")


def test_each_session_keeps_its_variables_and_directory(cluster):
    assert run_to_end(cluster, in_session("A=1; true && cd /etc")).directory == "/etc"
    assert run_to_end(cluster, in_session("echo $A $(pwd)", "2")).text == "/root"
    assert run_to_end(cluster, in_session("echo $A $(pwd)")).text == "1 /etc"
    assert run_to_end(cluster, "ssh worker-1 -MS 1 pwd").text == "/root"


def test_a_command_ends_with_its_machine(cluster):
    cluster.execute(parse_typed_command(in_session("sleep 1; touch /tmp/late")))
    cluster.execute(parse_command("fault power_off machine=worker-1"))
    cluster.execute(parse_command("heal power_off machine=worker-1"))

    assert wait_for_output(cluster).directory == ""
    assert run_to_end(cluster, in_session("ls /tmp")).text == ""


def test_a_disabled_service_does_not_start_after_a_reboot(cluster):
    line = "ssh worker-1 'systemctl disable kubelet; reboot'; sleep 30"
    assert run_to_end(cluster, line).text.endswith("Broken pipe")
    assert (
        run_to_end(cluster, "ssh worker-1 systemctl is-active containerd kubelet").text == "active\ninactive"
    )


def test_the_journal_is_followed_until_ctrl_c(cluster):
    line = in_session("journalctl -fu kubelet -n 0")
    cluster.execute(parse_typed_command(line))
    cluster = pickle.loads(pickle.dumps(cluster))
    run_to_end(cluster, "ssh worker-1 systemctl restart kubelet; sleep 5")
    cluster.execute(Interrupt(line))

    printed = wait_for_output(cluster)
    assert (printed.text.count("systemd[1]: Started"), printed.directory) == (1, "/root")


def test_a_stopped_kube_proxy_leaves_its_rules_as_they_are(cluster):
    rules = "sleep 3; ssh worker-1 iptables-save | grep -c 'default/web ->'"
    expose = "kubectl expose pod web-worker-1 --name web --port 80 >/dev/null"

    assert run_to_end(cluster, f"ssh worker-1 pkill -STOP kube-proxy; {expose}; {rules}").text == "0"
    assert run_to_end(cluster, f"ssh worker-1 pkill -CONT kube-proxy; {rules}").text == "1"


@pytest.mark.parametrize(
    ("line", "reads"),
    [
        ("sudo journalctl -u kubelet 2>&1 | grep error", True),
        ("if [ -e a ]; then cat a; fi && echo EOF", True),
        ("kubectl get pods", True),
        ("kubectl delete pod a", False),
        ("cat a > b", False),
        ("ls; sed -i s/a/b/ c", False),
        ('echo "$(reboot)"', False),
    ],
)
def test_a_line_of_a_session_reads_if_all_its_commands_do(line, reads):
    assert changes_nothing(in_session(line)) == reads


@pytest.mark.parametrize(
    ("line", "reads"),
    [
        ("ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf get pods", True),
        ("ssh cp-1 kubectl delete pod a", False),
        ("ssh cp-1 kubectl get pods -o name | xargs kubectl delete", False),
        ("ssh cp-1 xargs kubectl delete", False),
    ],
)
def test_kubectl_over_ssh_reads_if_its_verb_does(line, reads):
    assert changes_nothing(line) == reads


def test_a_backslash_continues_a_kubectl_command(cluster):
    assert run_to_end(cluster, "kubectl get node cp-1 \\\n  -o name").text == "node/cp-1"
