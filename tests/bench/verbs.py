"""`manage.py bench verbs`: the longest event of each verb of kubectl, in clusters that reach their quotas.

An event includes the projection of its changes, as in the server. Each line gets a fresh copy of a cluster.
"""

import gc
import re
import time
from collections.abc import Callable
from functools import cache
from typing import Any, NamedTuple

import orjson

from k8sarch.cluster import (
    ApiCall,
    Cluster,
    ClusterSpec,
    Command,
    TerminalPrinted,
    WorldSnapshot,
    parse_typed_command,
    seconds,
)
from k8sarch.cluster.kubectl.verb import TOO_LARGE
from k8sarch.cluster.kubectl.verbs import VERBS
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.projection import Projection
from tests.bench.hostile import STALL_MAX
from tests.fuzz.entrances import path_of

SPEC = ClusterSpec(control_planes=1, workers=8, seed=7, app="none")
# A line is observed until it ends, but at most for this long. Deleting all pods takes a minute of CPU time.
OBSERVED, OBSERVED_CPU_SECONDS = seconds(70), 8
REFUSAL = re.compile(f"{TOO_LARGE}|CPU time limit exceeded|exceeds the cost limit|allotted timeout")
FORMATS = (
    *("wide --show-labels", "name", "json", "yaml", "wide --sort-by=.metadata.creationTimestamp"),
    *("jsonpath='{..name}'", "custom-columns=A:.metadata.name,B:.spec,C:..image"),
    "go-template='{{range .items}}{{.metadata}}{{end}}'",
)
MANIFESTS = (
    "many: kubectl get deploy -l many -o json",
    "many: kubectl get deploy -l many -o yaml",
    "large: kubectl get deploy large -o yaml",
    "large: kubectl get crd things.a.io -o jsonpath={@}",
)
KUSTOMIZATION = "printf 'resources: [f]\\nnamePrefix: a\\ncommonLabels: {a: b}' > kustomization.yaml; "
# Each line begins with the name of its cluster in CLUSTERS.
LINES = [
    *(f"many: kubectl get pods -A -o {name}" for name in FORMATS),
    *(f"large: kubectl get all,cm,secrets,crd -o {name}" for name in FORMATS),
    *"""
many: kubectl get all,cm,events -A
many: kubectl get pods -A -w & sleep 1; kill $!
many: kubectl get pods -A -v=9
many: kubectl get cm -o yaml
large: kubectl get deploy -o yaml --show-managed-fields
many: kubectl get --raw /api/v1/pods
nodes: kubectl get nodes -o wide
large: kubectl get crd things.a.io -o yaml
many: kubectl describe pods -A --show-events=false | wc -l
many: kubectl describe nodes
many: kubectl describe deploy,rs,svc
many: kubectl describe cm,events --show-events=false
nodes: kubectl describe nodes --show-events=false
large: kubectl describe all,cm,secrets,crd
many: kubectl logs -l app=web --tail=-1 --prefix --timestamps
large: kubectl logs loud --timestamps
large: kubectl logs -n kube-system -l tier=control-plane --tail=-1
large: kubectl exec loud -- seq 1 100000
large: timeout 1 kubectl attach loud
large: kubectl get deploy large -o json > f; kubectl cp f loud:/tmp/f; kubectl cp loud:/tmp/f g
many: kubectl port-forward svc/web 8080:80 & sleep 1; curl localhost:8080; kill $!
many: kubectl proxy & sleep 1; curl localhost:8001/api/v1/pods
many: kubectl top pods -A --containers --sort-by=cpu --sum
nodes: kubectl top nodes
many: kubectl events -A
many: kubectl events -A -o yaml
many: kubectl wait pods --all --for=condition=Ready
nodes: kubectl wait nodes --all --for=jsonpath={.status.phase}=None --timeout=1s
large: kubectl get cm c0 -o jsonpath={.data.a} | kubectl create cm new --from-file=a=/dev/stdin -o yaml
many: kubectl run new --image=nginx -o yaml
many: kubectl expose deploy web --name=new --port=80
many: kubectl delete pods --all
many: kubectl delete pods --all --force
many: kubectl delete all,cm --all --dry-run=client
many: kubectl delete deploy web --cascade=foreground
nodes: kubectl delete nodes --all
many: kubectl scale deploy --all --replicas=0
many: kubectl set image pods --all '*=nginx:1.27' --dry-run=client -o yaml
many: kubectl set env deploy --all A=b
large: kubectl set env deploy --all --list
large: kubectl set resources deploy --all --limits=cpu=1
many: kubectl rollout restart deploy
many: kubectl rollout history deploy
many: kubectl rollout status deploy
large: kubectl rollout undo deploy/large
large: kubectl rollout history deploy/large --revision=1
large: kubectl patch deploy large -p '{"spec":{"template":{"metadata":{"labels":{"a":"b"}}}}}' -o yaml
many: kubectl label pods --all a=b
many: kubectl label pods,cm --all a=b --dry-run=client -o yaml
many: kubectl label pods --all --list
large: kubectl annotate all,cm --all a=b
many: kubectl annotate pods --all a=b -o json
many: kubectl taint nodes --all a=b:NoExecute
nodes: kubectl taint nodes --all a=b:NoSchedule
nodes: kubectl cordon -l many
nodes: kubectl uncordon -l many
many: kubectl drain -l kubernetes.io/os --ignore-daemonsets --force
nodes: kubectl drain -l many --ignore-daemonsets
many: kubectl autoscale deploy web --max=900
large: kubectl debug loud --image=busybox --copy-to=copy
large: kubectl auth can-i --list --as=reader
many: kubectl certificate approve $(seq 300)
many: kubectl cluster-info
many: kubectl version
many: kubectl config view --raw
many: kubectl explain deploy --recursive
large: kubectl explain things --recursive
large: kubectl api-resources -o wide
large: kubectl api-versions
""".strip().splitlines(),
    *(
        f"{manifests} | kubectl {command} -f -"
        for manifests in MANIFESTS
        for command in ("apply", "apply --server-side --force-conflicts", "diff", "replace", "create")
    ),
    f"{MANIFESTS[1]} | kubectl apply -f - --prune --all",
    *(f"{manifests} > f; {KUSTOMIZATION}kubectl kustomize ." for manifests in MANIFESTS[1:3]),
    f"{MANIFESTS[1]} > f; {KUSTOMIZATION}kubectl apply -k .",
]


class Result(NamedTuple):
    """The CPU seconds of the longest event of a line, and its output if it has ended."""

    seconds: float
    line: str
    printed: TerminalPrinted | None


class Session:
    """A cluster with its projection, which notes its longest event."""

    def __init__(self, cluster: Cluster, projection: Projection) -> None:
        self.cluster, self.projection = cluster, projection
        self.longest = 0.0
        self.printed: TerminalPrinted | None = None

    def measure(self, function: Callable[..., int], *arguments: Any) -> int:
        begun = time.thread_time()
        result = function(*arguments)
        for change in self.cluster.take_changes():
            self.projection.fold(change)
            if isinstance(change.fact, TerminalPrinted):
                self.printed = change.fact
        self.longest = max(self.longest, time.thread_time() - begun)
        return result

    def execute(self, command: Command, duration: int) -> None:
        self.measure(self.cluster.execute, command)
        until = self.cluster.now + duration
        while self.measure(self.cluster.run, until, 1):
            pass

    def observe(self, line: str) -> None:
        self.measure(self.cluster.execute, parse_typed_command(line))
        until, deadline = self.cluster.now + OBSERVED, time.thread_time() + OBSERVED_CPU_SECONDS
        while not self.printed and time.thread_time() < deadline and self.measure(self.cluster.run, until, 1):
            pass

    def type(self, line: str, duration: int) -> None:
        self.execute(parse_typed_command(line), duration)

    def create(self, version: str, kind: str, name: str, labels: Any = None, **fields: Any) -> None:
        metadata = {"name": name, "labels": labels}
        document = {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}
        body = orjson.loads(orjson.dumps(document))  # as from a client, without shared parts
        self.execute(ApiCall(self.cluster.command_count, "POST", path_of(document), body), seconds(1) // 100)

    def deploy(self, name: str, replicas: int, containers: list[Any], labels: Any = None) -> None:
        template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers}}
        spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
        self.create("apps/v1", "Deployment", name, labels, spec=spec)


def add_many_objects(session: Session) -> None:
    """Reach the quotas for pods and for objects. That also makes thousands of events."""
    containers = [{"name": "c", "image": "nginx"}]
    session.deploy("web", 750, containers)
    session.type("kubectl expose deploy web --port=80", seconds(1))
    for number in range(100):
        session.deploy(f"d{number}", 1, containers, {"many": "yes"})
    for number in range(900):
        session.create("v1", "ConfigMap", f"c{number}", data={"a": "b"})
    session.type("kubectl version", seconds(70))


def add_large_objects(session: Session) -> None:
    """Add objects that have as many values or bytes as they may, and a full log."""
    for number in range(4):
        session.create("v1", "ConfigMap", f"c{number}", data={"a": "a line of text\n" * 60_000})
        session.create(
            "v1", "Secret", f"s{number}", stringData={f"k{key}": "v" * 500 for key in range(1_000)}
        )
    variables = [{"name": f"V{number}", "value": "v"} for number in range(50)]
    containers = [{"name": f"c{number}", "image": "nginx", "env": variables} for number in range(20)]
    labels = {f"l{number}": "v" for number in range(1_000)}
    for name in ("large", *(f"large-{number}" for number in range(7))):
        session.deploy(name, 1, containers, labels)
    session.type("kubectl set image deploy/large c0=nginx:1.27", seconds(1))
    fields = {f"f{number}": {"type": "string"} for number in range(100)}
    groups = {f"g{number}": {"type": "object", "properties": fields} for number in range(100)}
    schema = {"openAPIV3Schema": {"type": "object", "properties": groups}}
    definition = {
        "group": "a.io",
        "scope": "Namespaced",
        "names": {"kind": "Thing", "plural": "things"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }
    session.create("apiextensions.k8s.io/v1", "CustomResourceDefinition", "things.a.io", spec=definition)
    rule = dict.fromkeys(("apiGroups", "resources", "verbs"), list(fields))
    session.create("rbac.authorization.k8s.io/v1", "ClusterRole", "reader", rules=[rule] * 20)
    session.type("kubectl create clusterrolebinding reader --clusterrole=reader --user=reader", seconds(1))
    session.type("kubectl run loud --image=busybox -- sh -c 'seq 50000; sleep 9999'", seconds(30))


def add_nodes(session: Session) -> None:
    """Add nodes without machines. Each also gets pods of the DaemonSets, until those reach their quota."""
    for number in range(1_000):
        session.create("v1", "Node", f"n{number}", {"many": "yes"})
    session.type("kubectl version", seconds(2))


CLUSTERS = {"many": add_many_objects, "large": add_large_objects, "nodes": add_nodes}


@cache
def build_cluster(name: str) -> WorldSnapshot:
    cluster = Cluster(SPEC)
    session = Session(cluster, create_projection(cluster))
    session.type("kubectl version", seconds(30))
    CLUSTERS[name](session)
    return WorldSnapshot((cluster, session.projection))


def find_verb(line: str) -> str:
    """Return the verb of the last kubectl in a line."""
    return line.rpartition("kubectl ")[2].split()[0]


def time_line(line: str) -> Result:
    name, _, typed = line.partition(": ")
    snapshot = build_cluster(name)
    gc.disable()
    session = Session(*snapshot.restore())
    gc.freeze()  # as the server does
    gc.enable()
    session.observe(typed)
    session.cluster.dispose()
    return Result(session.longest, line, session.printed)


def run_verbs(verbs: list[str], print_line: Callable[[str], None]) -> int:
    """Time these verbs, or all. Returns how many took too long."""
    gc.set_threshold(*GC_THRESHOLDS)
    slow_count = 0
    for verb in verbs or VERBS:
        results = [time_line(line) for line in LINES if find_verb(line) == verb]
        longest = max(results, key=lambda result: result.seconds)
        slow_count += longest.seconds > STALL_MAX
        print_line(f"{verb:14} {longest.seconds:6.3f} s  {longest.line}")
        for result in results:
            if result.printed is not None and REFUSAL.search(result.printed.text):
                print_line(f"{'':14} refused   {result.line}")
    print_line(f"Verbs with an event of more than {STALL_MAX} s: {slow_count}")
    return slow_count
