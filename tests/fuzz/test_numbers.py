"""No tool of a machine raises an exception or works long, whatever number it gets."""

import re
import shlex
from contextlib import closing

import pytest

from k8sarch.cluster.terminal.tools import ON_MACHINES
from tests.support.sampling import sample

from .corpus import ETCD_ACCESS
from .target import STEP_COST_MAX, Target

NUMBERS = ("-99999", "-1", "0", "2500000", str(2**63), str(-(2**63) - 1), "9" * 5_000)
# NUM is replaced. Each tool also gets the number as an operand, and for each option that it declares.
CALLS = """
openssl req -x509 -key ca.key -subj /CN=a -days NUM -text
openssl req -new -key ca.key -subj /CN=NUM | openssl x509 -req -CA ca.crt -CAkey ca.key -days NUM -text
openssl req -new -key ca.key -subj /CN=a | openssl x509 -req -signkey ca.key -days NUM | openssl verify
openssl req -newkey rsa:NUM -subj /CN=a -addext subjectAltName=IP:NUM; openssl genrsa -- NUM
openssl x509 -in ca.crt -checkend NUM
kubeadm kubeconfig user --client-name=a --validity-period=NUMh >k; kubectl --kubeconfig k get ns
kubeadm token create --ttl=NUMh; kubeadm token list --v=NUM
kubeadm upgrade plan v1.NUM.0; kubeadm upgrade apply v1.37.NUM -f
kubeadm config images list --kubernetes-version=NUM.1.1
kubeadm join 192.168.1.1:NUM --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
kubeadm init --ignore-preflight-errors=all --apiserver-bind-port=NUM
kubeadm init --ignore-preflight-errors=all --control-plane-endpoint=cp-1:NUM
kubeadm init --ignore-preflight-errors=all --pod-network-cidr=10.0.0.0/NUM --service-cidr=10.96.0.0/NUM
kubeadm init phase bootstrap-token --token-ttl=NUMh
etcdctl get /registry --prefix --keys-only --limit=NUM; etcdctl get a --rev=NUM; etcdctl compact -- NUM
etcdctl --command-timeout=NUMs endpoint health; etcdctl --dial-timeout=NUMs member list
etcdctl --endpoints=https://127.0.0.1:NUM endpoint status; timeout 1 etcdctl watch a --rev=NUM
etcdctl move-leader -- NUM; etcdctl member promote -- NUM; etcdctl member remove -- NUM
etcdctl member add a --peer-urls=https://192.168.1.2:NUM --learner
etcdctl snapshot save s; etcdutl snapshot restore s --data-dir=d --bump-revision=NUM --mark-compacted
crictl ps --last NUM; crictl pods --last NUM; crictl --timeout NUMs ps; crictl pull nginx:NUM
crictl logs --tail NUM $(crictl ps -q | head -1); crictl logs --since NUMh $(crictl ps -q | head -1)
crictl stop -t NUM $(crictl ps -q | head -1)
journalctl --since 'NUM days ago'; journalctl --until NUM-01-01; journalctl -u kubelet -nNUM
systemctl status kubelet -n NUM; service kubelet NUM
kill -NUM 674; kill -0 NUM; pkill -NUM none; killall -NUM none; ps -p NUM
iptables -t nat -L KUBE-SERVICES NUM -n; iptables -S NUM
ss -tln sport = :NUM; ip route get 10.244.1.NUM; ip route get 10.0.0.0/NUM
sysctl -w net.ipv4.ip_forward=NUM; sysctl net.ipv4.ip_forward
fallocate -l NUMG /swap; mkswap /swap NUM; swapon -p NUM /swap; swapon --show; free -m; swapoff -a
chmod NUM ca.crt; diff -U NUM ca.crt ca.key; diff --unified=NUM ca.crt ca.key
apt-get install -y kubelet=1.NUM.0-1.1; apt-get install -y kubeadm=NUM
ssh -p NUM worker-1 true; ssh -o ConnectTimeout=NUM worker-1 true; scp -P NUM ca.crt worker-1:/tmp
ipmitool -H worker-1-bmc -p NUM power status; hostnamectl set-hostname -- NUM; shutdown -r +NUM
curl -k -m NUM https://192.168.1.1:6443/livez; curl 192.168.0.1:NUM; nc -z -w NUM cp-1 NUM
wget -T NUM -t NUM -qO- 192.168.0.1:1; timeout 1 watch -n NUM true
kubectl --kubeconfig ../admin.conf --request-timeout=NUM -v NUM get ns --chunk-size=NUM
kubectl --kubeconfig ../admin.conf create token default --duration=NUMh
""".strip().splitlines()


def list_declared_calls(name: str) -> str:
    """Return a line that gives the number to a tool in every place that the tool declares."""
    spellings = getattr(getattr(ON_MACHINES[name], "syntax", None), "spellings", {})
    options = {spelling.key: option for option, spelling in spellings.items() if spelling.allows_value}
    return "; ".join(f"{name} {option} NUM </dev/null" for option in (*options.values(), "", "--"))


LINES = [*CALLS, *map(list_declared_calls, ON_MACHINES)]


@pytest.mark.parametrize("line", sample(LINES, every=32), ids=lambda line: re.sub(r"\W+", "-", line)[:50])
def test_extreme_number_is_harmless(line):
    with closing(Target()) as target:
        for number in NUMBERS:
            script = ETCD_ACCESS + line.replace("NUM", number)
            target.type(f"ssh cp-1 {shlex.quote(script)}\n:")
            target.run(2)

    assert target.costliest.cost <= STEP_COST_MAX
