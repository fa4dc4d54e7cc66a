"""Valid input for the fuzzer to start from. Most of it is taken from the other tests."""

from functools import cache
from pathlib import Path
from typing import Any

import orjson

from k8sarch.cluster import extract_typed_text
from k8sarch.explain.story import parse_story

STORIES = Path(__file__).parent.parent / "stories"
APPLY = "kubectl apply -f - "
# `$a` has 8,192 characters.
LONG = "a=xxxxxxxxxxxxxxxx; for i in 1 2 3 4 5 6 7 8 9; do a=$a$a; done; "
SHELL = (
    "echo $a | grep -E '[bx]{20}y|(x+)*z'",
    "echo $a | grep -o -i -c 'x*y'",
    "echo $a | sed 's/x/&&/g; s/\\(x*\\)y/\\1/2'",
    "echo $a b | awk '{ print $1 $2, NF }'",
    "echo $a | tr a-z A-Z | base64 | base64 -d | wc -c",
    "echo ${a%%*y} ${a##x*} ${a/x/yy} ${#a} ${a:1:5}",
    "case $a in *x*x*y) echo 1;; *) echo 2;; esac",
    "seq 1 100 | sort -rn | uniq -c | cut -d ' ' -f 1-3 | head -n 5 | tail -n 2",
    "printf '%10s %5d %.2f\\n' $a 1 2",
    "echo $((2 * 3 + (1 << 4) % 5)); expr 1 + 2",
    "i=0; while [ $i -lt 10 ]; do i=$((i + 1)); echo $a >> /tmp/f; done; cat /tmp/f /tmp/f | md5sum",
    "f() { echo $1 | cat; }; f 1 & f 2 & wait",
    "mkdir -p /tmp/a/b; touch /tmp/a/b/c; cp -r /tmp/a /tmp/d; ls -l /tmp/*/*; find /tmp -name '*c'",
    'for i in $(seq 3) {1..3}; do sh -c "eval echo $i"; done | xargs -n 1 echo',
    "cat <<EOF | tee /tmp/f\n$a $(date +%s)\nEOF",
    "dd if=/dev/zero of=/tmp/f bs=1024 count=10; head -c 100 /dev/urandom; yes | head -n 3",
    "sleep 0.1; timeout 1 wget -qO- http://web.shop:80/; nslookup web.shop; date -d @1",
    "trap 'echo 1' EXIT; set -- $a 1; shift 1; read b <<< $a; export b; env",
)
ETCD_ACCESS = (
    "cd /etc/kubernetes/pki; "
    "export ETCDCTL_CACERT=etcd/ca.crt ETCDCTL_CERT=etcd/server.crt ETCDCTL_KEY=etcd/server.key; "
)
TOOLS = (
    "systemctl status kubelet -n 5; systemctl disable --now containerd; systemctl list-units",
    "journalctl -u kubelet -n 5 --since '5 min ago' --until '2030-01-01 12:30:00'",
    "crictl ps -a --name etcd --last 2; crictl pods --label a=b -o json; crictl stats; crictl info",
    "c=$(crictl ps -q | head -1); crictl logs --tail 3 --since 1m $c; crictl inspect $c; crictl stop -t 1 $c",
    "crictl pull nginx:1.27; crictl rmi --prune; crictl images; crictl rmp -f $(crictl pods -q)",
    "ps -p 674; pgrep -f kube; kill -19 674; pkill -9 etcd; tail -n 2 /var/log/pods/*/*/0.log",
    "ss -tlnp; ip route get 10.244.1.2; iptables -t nat -L KUBE-SERVICES 1 -n",
    "curl -k -m 1 https://192.168.1.1:6443/livez; curl 192.168.0.1:10248/healthz; curl 10.244.1.2:80",
    "scp -r ../manifests root@192.168.0.1:/etc/kubernetes; diff -u ca.crt ca.key",
    "apt-get update; apt-cache madison kubeadm; apt-get install -y kubelet=1.37.0-1.1; apt-mark hold kubelet",
    "sysctl -w net.ipv4.ip_forward=1; sysctl --system; modprobe overlay; swapoff -a; swapon --show",
    "etcdctl --endpoints=https://127.0.0.1:2379 --command-timeout=5s endpoint status -w json",
    "etcdctl get /registry/pods --prefix --limit=2 --rev=5 -w json; etcdctl compact 9; etcdctl defrag",
    "etcdctl put a 1 --prev-kv; timeout 1 etcdctl watch a --rev=1 -w json; etcdctl move-leader 1",
    "etcdctl del /registry/pods --prefix --prev-kv -w fields",
    "etcdctl member add a --peer-urls=https://192.168.1.2:2380 --learner; etcdctl member remove 1",
    "etcdctl snapshot save s; rm -r /var/lib/etcd; "
    "etcdutl snapshot restore s --data-dir=/var/lib/etcd --bump-revision=9 --mark-compacted; pkill etcd",
    "openssl req -x509 -key ca.key -subj /CN=a/O=b -days 30 -addext subjectAltName=IP:1.2.3.4 -out ca.crt",
    "openssl x509 -in apiserver.crt -text; openssl x509 -in ca.crt -checkend 60",
    "kubeadm certs renew all; kubeadm certs check-expiration",
    "kubeadm kubeconfig user --client-name=a --org=b --validity-period=1h >k; kubectl --kubeconfig k get ns",
    "kubeadm token create --ttl 2h --print-join-command; kubeadm token list",
    "kubeadm upgrade plan; kubeadm upgrade apply v1.37.0 -f",
    "kubeadm reset -f; kubeadm init --pod-network-cidr=10.244.0.0/16 --control-plane-endpoint=cp-1:6443",
    "kubeadm join 192.168.1.1:6443 --token abcdef.0123456789abcdef --ignore-preflight-errors=all "
    "--discovery-token-unsafe-skip-ca-verification",
    "export KUBECONFIG=../admin.conf; kubectl config set-cluster kubernetes --server=https://cp-1:6443; "
    "kubectl config set-context --current --namespace=a; kubectl config view --minify; kubectl get pods",
)
PYTHON = (
    "x = range(200)\nfor i in range(10): y = str(x) + 'a' * 10\nprint(len(y))",
    "x, y = [1] * 10, []\nwhile len(y) < 100: y = sum([x], y)\nprint(sorted(y), max(y))",
    "print(2 ** 10, 1 << 3, round(1.5, 2), f'{1:10d} {2.5:.3f}', '%5d' % 1, int('12'))",
    "import time, random\nfor i in range(3):\n    time.sleep(0.1)\n    print(random.randint(1, 9))",
    "a = 'a,b' * 10\nprint(a.replace('a', 'bb').split(','), '-'.join([a, a]), a.ljust(50), a in a)",
)
READS = (
    "kubectl get pods -A -o wide --show-labels --sort-by=.metadata.name -L app -l 'app in (web,api),!x'",
    "kubectl get pods -A -o jsonpath='{range .items[*]}{..name}{.spec.containers[0:1]}{\"\\n\"}{end}'",
    "kubectl get pods -A -o jsonpath='{.items[?(@.spec.priority>=0)].metadata.name}'",
    "kubectl get pods -A -o custom-columns=A:.metadata.name,B:.spec.containers[*].image",
    "kubectl get pods -A -o go-template='{{range .items}}{{.metadata.name}}{{end}}'",
    "kubectl get events -A --field-selector=type=Normal,reason!=Pulled --chunk-size=5",
    "kubectl logs -n shop deploy/web --tail=5 --since=10s --limit-bytes=100",
    "kubectl explain pod.spec.containers --recursive",
    "kubectl wait -n shop --for=jsonpath='{.status.phase}'=Running pod --all --timeout=5s",
    "etcdctl get /registry/pods --prefix --keys-only --rev=1 --limit=5 | grep web",
)
PATHS = (
    "/api/v1/pods?labelSelector=app%20in%20(web,api),a!=b&limit=2&continue=a",
    "/api/v1/pods?fieldSelector=spec.nodeName=worker-1&resourceVersion=1&resourceVersionMatch=Exact",
    "/api/v1/namespaces/shop/pods?watch=true&resourceVersion=10&timeoutSeconds=5",
    "/apis/apps/v1/namespaces/shop/deployments/web/scale?timeout=5s",
    "/api/v1/namespaces/shop/services/web:80/proxy/a?b=1",
)


@cache
def stories() -> list[list[str]]:
    """The commands and the `run` lines of each story that types something."""
    found = (
        [line.text for line in parse_story(path.read_text()).lines[1:]]
        for path in sorted(STORIES.rglob("*.story"))
    )
    commands = ([line for line in lines if not line.startswith(("must ", "why "))] for lines in found)
    return [lines for lines in commands if any(map(extract_typed_text, lines))]


def documents_in(line: str) -> list[dict[str, Any]]:
    """The objects that a line of a story applies."""
    if not line.startswith(APPLY):
        return []
    try:
        found = orjson.loads(line.removeprefix(APPLY))
    except orjson.JSONDecodeError:
        return []
    return found if isinstance(found, list) else [found]
