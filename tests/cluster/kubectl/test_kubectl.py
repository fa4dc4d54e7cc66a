"""kubectl in a real cluster: what is typed, what is printed, and what has become of the cluster."""

import json
import pickle

import pytest

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.commands import parse_command
from k8sarch.cluster.kernel.clock import Duration, seconds
from k8sarch.cluster.kernel.facts import TerminalPrinted
from k8sarch.cluster.kernel.journal import Change
from k8sarch.cluster.kubectl.printers import PRINTED_MAX, document_text, yaml_text
from k8sarch.cluster.spec import ClusterSpec
from tests.support.clusters import started_cluster

BOOT = seconds(40)
SOON = seconds(2)


@pytest.fixture(scope="module")
def saved() -> bytes:
    """A cluster of one control plane and two workers on which the shop has come up."""
    cluster = Cluster(ClusterSpec(control_planes=1, workers=2, zones=1, rate=0))
    cluster.run(BOOT)
    return cluster.checkpoint()


@pytest.fixture
def cluster(saved) -> Cluster:
    """That cluster, for one test."""
    return Cluster.from_checkpoint(saved)


def give(cluster: Cluster, line: str) -> int:
    """Let a command happen; returns the number of its change."""
    return cluster.execute(parse_command(line))


def printed(cluster: Cluster, wait: Duration = SOON) -> list[Change]:
    """What the terminal shows within `wait`."""
    cluster.run(cluster.now + wait)
    return [change for change in cluster.take_changes() if isinstance(change.fact, TerminalPrinted)]


def typed(cluster: Cluster, line: str, wait: Duration = SOON) -> str:
    """What one line prints; it must print once, because of the command, and fail where it says so."""
    cluster.take_changes()
    number = give(cluster, line)
    (change,) = printed(cluster, wait)
    fact = change.fact
    assert (change.because[-1], fact.line) == (number, line)
    assert (fact.exit_code == 1) == any(line.lower().startswith(ERRORS) for line in fact.text.split("\n")), (
        fact
    )
    return fact.text


ERRORS = ("error", "unable to connect", "the connection to", "the deployment", "the scale")


def names(cluster: Cluster, what: str) -> list[str]:
    """The names that `kubectl get … -o name` prints."""
    return typed(cluster, f"kubectl get {what} -o name").split("\n")


def test_scale_asks_for_pods_and_gets_them(cluster):
    assert typed(cluster, "kubectl scale deployment web --replicas=5 -n shop") == "deployment.apps/web scaled"

    cluster.run(cluster.now + seconds(30))
    assert len(names(cluster, "pods -n shop -l app=web")) == 5


def test_the_write_is_because_of_the_line(cluster):
    number = give(cluster, "kubectl scale deployment web --replicas=5 -n shop")
    cluster.run(cluster.now + SOON)

    stored = [change for change in cluster.take_changes() if type(change.fact).__name__ == "ObjectStored"]
    assert stored[0].fact.name == "web" and stored[0].because == (number,)


def test_get_prints_a_table(cluster):
    header, *rows = typed(cluster, "kubectl get nodes").split("\n")

    assert header == "NAME       STATUS   ROLES           AGE   VERSION"
    assert [row.split()[:2] for row in rows] == [[name, "Ready"] for name in ("cp-1", "worker-1", "worker-2")]


def test_nodes_have_no_namespace_to_print(cluster):
    assert typed(cluster, "kubectl get nodes -A").startswith("NAME ")
    assert typed(cluster, "kubectl get pods -A").startswith("NAMESPACE ")


def test_a_table_is_sorted_by_a_field_that_it_does_not_show(cluster):
    text = typed(cluster, "kubectl get pods -n shop --sort-by=.spec.nodeName -o wide")

    nodes = [line.split()[6] for line in text.split("\n")[1:]]
    assert nodes == sorted(nodes) and len(set(nodes)) == 2


def test_who_creates_what_has_no_controller_is_told_so(cluster):
    template = {
        "metadata": {"labels": {"a": "b"}},
        "spec": {"containers": [{"name": "c", "image": "shop/web"}]},
    }
    stored = {"apiVersion": "v1", "kind": "PodTemplate", "metadata": {"name": "sum"}, "template": template}

    assert typed(cluster, f"kubectl apply -f - {json.dumps(stored)}") == (
        "Warning: this cluster stores a PodTemplate, but no component acts on it\npodtemplate/sum created"
    )
    assert typed(cluster, "kubectl get podtemplates").split("\n")[1].split()[0] == "sum"


def test_describe_shows_what_belongs_to_an_object(cluster):
    deployment = typed(cluster, "kubectl describe deployment web -n shop")
    node = typed(cluster, "kubectl describe node worker-1")

    assert "NewReplicaSet:   web-" in deployment and "Scaled up replica set" in deployment
    assert "HolderIdentity:  worker-1" in node and "Non-terminated Pods:" in node


def test_describe_takes_the_beginning_of_a_name(cluster):
    assert typed(cluster, "kubectl describe pod web -n shop").count("\nNamespace:  ") == 3
    assert typed(cluster, "kubectl describe pod nope -n shop") == (
        'Error from server (NotFound): pods "nope" not found'
    )
    assert typed(cluster, "kubectl describe pods") == "No resources found in default namespace."


def test_get_of_several_kinds_prints_a_table_each(cluster):
    tables = typed(cluster, "kubectl get deploy,svc -n shop").split("\n\n")

    assert [table.split("\n")[1].split()[0] for table in tables] == ["deployment.apps/api", "service/api"]


def test_empty_result_is_reported(cluster):
    assert typed(cluster, "kubectl get pods") == "No resources found in default namespace."
    assert typed(cluster, "kubectl get secrets -A") == "No resources found"


def test_what_is_not_there_is_an_error_beside_what_is(cluster):
    text = typed(cluster, "kubectl get deploy web nope -n shop")

    assert text.split("\n")[1].startswith("web ")
    assert text.endswith('Error from server (NotFound): deployments.apps "nope" not found')


def test_a_deployment_is_created_once(cluster):
    line = "kubectl create deployment hello --image=shop/web --replicas=2"

    assert typed(cluster, line) == "deployment.apps/hello created"
    assert typed(cluster, line) == (
        'error: failed to create deployment: deployments.apps "hello" already exists'
    )
    assert len(names(cluster, "pods")) == 2


def test_a_namespace_is_created_and_deleted(cluster):
    assert typed(cluster, "kubectl create namespace team") == "namespace/team created"
    assert typed(cluster, "kubectl create ns team") == (
        'Error from server (AlreadyExists): namespaces "team" already exists'
    )
    assert typed(cluster, "kubectl delete ns team", seconds(30)) == 'namespace "team" deleted'


def test_delete_names_the_kind_and_what_failed_comes_last(cluster):
    assert typed(cluster, "kubectl delete deployment nope db -n shop") == (
        'deployment.apps "db" deleted from shop namespace\n'
        'Error from server (NotFound): deployments.apps "nope" not found'
    )  # fmt: skip


def test_only_create_deployment_has_a_short_flag_for_replicas(cluster):
    refused = "error: unknown shorthand flag: 'r' in -replicas=5\nSee 'kubectl scale --help' for usage."
    assert typed(cluster, "kubectl scale deployment web -replicas=5 -n shop") == refused
    assert typed(cluster, "kubectl create deployment two --image=nginx -r 2").endswith("created")
    assert typed(cluster, "kubectl get deployment two -o jsonpath={.spec.replicas}") == "2"


def test_a_pod_can_be_deleted_by_force(cluster):
    (pod,) = names(cluster, "pods -n shop -l app=db")

    text = typed(cluster, f"kubectl delete {pod} -n shop --force --grace-period=0")

    assert text.startswith("Warning: Immediate deletion does not wait for confirmation")
    assert text.endswith(f'pod "{pod.removeprefix("pod/")}" force deleted from shop namespace')
    assert names(cluster, "pods -n shop -l app=db") != [pod]


def test_delete_by_label(cluster):
    assert typed(cluster, "kubectl delete pods -l app=api -n shop", seconds(40)).count("deleted") == 3
    assert typed(cluster, "kubectl delete pods -l app=nothing -n shop") == "No resources found"


def test_cordon_and_uncordon_say_what_was_so_already(cluster):
    lines = ("cordon worker-1", "cordon node/worker-1", "uncordon worker-1", "uncordon worker-1")

    assert [typed(cluster, f"kubectl {line}") for line in lines] == [
        "node/worker-1 cordoned",
        "node/worker-1 already cordoned",
        "node/worker-1 uncordoned",
        "node/worker-1 already uncordoned",
    ]


def test_drain_evicts_all_and_waits_until_they_are_gone(cluster):
    text = typed(cluster, "kubectl drain worker-2 --ignore-daemonsets", seconds(60))

    first, *_, last = text.split("\n")
    assert (first, last) == ("node/worker-2 cordoned", "node/worker-2 drained")
    assert text.count("evicting pod shop/") == text.count(" evicted") > 0
    left = typed(cluster, "kubectl get pods -A -o name --field-selector spec.nodeName=worker-2").split()
    assert [name.rpartition("-")[0] for name in left] == ["pod/kindnet", "pod/kube-proxy"]


def test_drain_leaves_pods_alone_that_nobody_would_replace(cluster):
    typed(cluster, "kubectl run alone --image=nginx")
    typed(cluster, "kubectl cordon worker-1")
    cluster.run(cluster.now + seconds(20))
    node = typed(cluster, "kubectl get pod alone -o wide").split("\n")[1].split()[6]

    assert "cannot delete Pods that declare no controller (use --force to override): default/alone" in typed(
        cluster, f"kubectl drain {node} --ignore-daemonsets"
    )
    text = typed(cluster, f"kubectl drain {node} --ignore-daemonsets --force", seconds(60))
    assert text.endswith(f"node/{node} drained")


def test_drain_of_a_silent_node_gives_up(cluster):
    give(cluster, "fault power_off machine=worker-2")

    text = typed(cluster, "kubectl drain worker-2 --ignore-daemonsets --timeout=30s", seconds(60))

    assert 'error: unable to drain node "worker-2" due to error: [error when waiting for pod ' in text
    assert text.endswith("to terminate: context deadline exceeded")


def test_another_image_makes_a_rollout(cluster):
    status = "kubectl rollout status deployment/web -n shop"

    assert typed(cluster, "kubectl set image deployment/web web=shop/web:2.0 -n shop") == (
        "deployment.apps/web image updated"
    )
    first, *_, last = typed(cluster, status, seconds(90)).splitlines()
    assert first.startswith('Waiting for deployment "web" rollout to finish: ')
    assert last == 'deployment "web" successfully rolled out'


def test_a_restart_makes_a_new_replica_set(cluster):
    assert typed(cluster, "kubectl rollout restart deployment web -n shop") == "deployment.apps/web restarted"
    assert len(names(cluster, "rs -n shop -l app=web")) == 2


def test_labels_are_not_overwritten_by_chance(cluster):
    lines = ("disk=ssd", "disk=hdd", "disk=hdd --overwrite", "disk=hdd", "disk-")

    assert [typed(cluster, f"kubectl label node worker-1 {line}") for line in lines] == [
        "node/worker-1 labeled",
        "error: 'disk' already has a value (ssd), and --overwrite is false",
        "node/worker-1 labeled",
        "node/worker-1 not labeled",
        "node/worker-1 unlabeled",
    ]


def test_taints_come_and_go(cluster):
    lines = ("--all a=b:NoSchedule", "worker-1 a=c:NoSchedule", "worker-1 a:NoSchedule-", "worker-1 a-")

    assert [typed(cluster, f"kubectl taint nodes {line}") for line in lines] == [
        "node/cp-1 tainted\nnode/worker-1 tainted\nnode/worker-2 tainted",
        "error: node worker-1 already has a taint(s) with same effect(s) and --overwrite is false",
        "node/worker-1 untainted",
        'error: taint "a" not found',
    ]


def test_a_deployment_is_exposed(cluster):
    assert typed(
        cluster, "kubectl expose deployment db --name=store --port=80 --target-port=5432 -n shop"
    ) == ("service/store exposed")
    assert " 80/TCP " in typed(cluster, "kubectl get svc store -n shop")


def test_apply_creates_then_leaves_alone_then_configures(cluster):
    kind = '"apiVersion": "v1", "kind": "ConfigMap"'
    line = f'kubectl apply -f - {{{kind}, "metadata": {{"name": "c"}}, "data": {{"a": "%s"}}}}'

    assert [typed(cluster, line % value) for value in "112"] == [
        "configmap/c created",
        "configmap/c unchanged",
        "configmap/c configured",
    ]
    assert typed(cluster, "kubectl apply -f web.yaml") == 'error: the path "web.yaml" does not exist'


def test_the_servers_refusal_is_printed(cluster):
    line = 'kubectl patch deploy web -n shop -p \'{"spec": {"replicas": -1}}\''

    refusal = "spec.replicas: Invalid value: -1: must be greater than or equal to 0"
    assert typed(cluster, line) == f'The Deployment "web" is invalid: {refusal}'


def test_lines_under_way_at_once_are_told_apart(cluster):
    cluster.take_changes()
    numbers = [give(cluster, f"kubectl get {what}") for what in ("nodes", "foos", "ns")]

    changes = printed(cluster)

    assert sorted(change.because[0] for change in changes) == numbers
    assert {change.fact.line for change in changes} == {
        f"kubectl get {what}" for what in ("nodes", "foos", "ns")
    }


def test_a_connection_lasts_as_long_as_the_lines(cluster):
    typed(cluster, "kubectl get nodes")

    kubectl = cluster.workstation_process("kubectl")
    assert (kubectl.connections, kubectl.running, kubectl.client.calls) == ({}, [], {})


def test_a_cluster_is_saved_in_the_middle_of_a_line(cluster):
    give(cluster, "kubectl drain worker-2 --ignore-daemonsets")
    cluster.run(cluster.now + seconds(1))

    other = pickle.loads(pickle.dumps(cluster))

    assert [[change.fact.text for change in printed(each, seconds(60))] for each in (cluster, other)][0] != []
    assert cluster.digest == other.digest


UNABLE = "Unable to connect to the server: "
REFUSAL = "The connection to the server {}:6443 was refused - did you specify the right host or port?"


@pytest.mark.parametrize(
    ("control_planes", "fault", "sentence", "after"),
    [
        (1, "kill_process machine=cp-1 process=api-server", REFUSAL.format("192.168.1.1"), 1),
        (1, "freeze machine=cp-1 process=api-server", f"{UNABLE}net/http: TLS handshake timeout", 10),
        (1, "power_off machine=cp-1", f"{UNABLE}dial tcp 192.168.1.1:6443: i/o timeout", 30),
        (3, "switch_off process=api-server", f"{UNABLE}EOF", 1),
        (3, "kill_process machine=load-balancer process=balancer", REFUSAL.format("load-balancer"), 1),
        (3, "isolate machine=workstation", f"{UNABLE}dial tcp load-balancer:6443: i/o timeout", 30),
    ],
)
def test_without_an_api_server_nothing_is_done(control_planes, fault, sentence, after):
    cluster = started_cluster(ClusterSpec(control_planes, workers=1, zones=1, app="none"), seconds(10))
    give(cluster, f"fault {fault}")
    began = cluster.now
    give(cluster, "kubectl scale deployment web --replicas=5 -n shop")

    (change,) = printed(cluster, seconds(100))

    assert (change.fact.text, change.fact.exit_code) == (sentence, 1)
    assert seconds(after - 1) < change.at - began <= seconds(after)


def test_another_api_server_answers_when_one_is_without_power():
    cluster = Cluster(ClusterSpec(control_planes=3, workers=1, zones=1, rate=0, app="none"))
    cluster.run(BOOT)
    give(cluster, "fault power_off machine=cp-1")
    cluster.run(cluster.now + seconds(15))  # time for a new leader of etcd, if cp-1 led

    texts = [typed(cluster, "kubectl get nodes", seconds(10)) for _ in range(3)]

    assert all(text.split("\n")[-1].startswith("worker-1 ") for text in texts)


@pytest.mark.parametrize(
    "line",
    [
        "get pods -n a/b -l '!!'",
        "get pods -l ,,",
        "get ev -A --sort-by=.count",
        "set image svc/web a=b -n shop",
        "expose node worker-1",
        "expose svc web --name=again -n shop",
        "rollout status node/worker-1",
        "scale node worker-1 --replicas=1",
        "patch node worker-1 -p 7",
        "patch ns shop -p [] --type=json",
        'create -f - {"apiVersion": "v1", "kind": "Pod"}',
        'apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "x"}}',
        "taint nodes worker-1 =:NoSchedule",
        "label pods --all",
        "label deploy web ''=x -n shop",
        "annotate no worker-1 x=",
        "run 'a b' --image=x",
        "create deployment x --image=: --port=99999",
        "delete lease worker-1 -n kube-node-lease",
    ],
)
def test_odd_lines_are_answered_too(cluster, line):
    cluster.take_changes()
    give(cluster, f"kubectl {line}")

    assert len(printed(cluster)) == 1


def test_a_long_output_is_cut(cluster):
    """Every page of the cluster is sent it, and the latest answers are kept."""
    for name in ("one", "two"):
        document = {"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": name}}
        document["data"] = {"a": "x" * (PRINTED_MAX // 2)}
        typed(cluster, f"kubectl create -f - {json.dumps(document)}")

    text = typed(cluster, "kubectl get configmaps -o yaml")

    assert text.startswith("apiVersion: v1") and "characters)" in text[PRINTED_MAX:]
    assert len(text) < PRINTED_MAX + 100


def test_a_list_is_written_item_by_item_as_one_document():
    documents = [{"kind": "Pod", "metadata": {"name": name}, "spec": {"a": ["- b", {}]}} for name in "ab"]

    text = document_text(documents, False, "yaml")

    metadata = {"resourceVersion": ""}
    whole = {"apiVersion": "v1", "items": documents, "kind": "List", "metadata": metadata}
    assert text == yaml_text(whole).rstrip("\n")


# Documents that nobody means well


def described(kind: str, **fields: object) -> str:
    """A line that applies an object of that kind, called odd."""
    version = {"Lease": "coordination.k8s.io/v1", "EndpointSlice": "discovery.k8s.io/v1"}.get(kind, "v1")
    metadata = {"name": "odd", "namespace": "shop", **fields.pop("metadata", {})}
    document = {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}
    return f"kubectl apply -f - {json.dumps(document)}"


OF_WEB = {"labels": {"kubernetes.io/service-name": "web"}}
WORKER = {"name": "worker-1", "namespace": None}
LEADER = {"name": "kube-scheduler", "namespace": "kube-system"}


@pytest.mark.parametrize(
    "line, message",
    [
        (described("Pod", spec={"containers": [None]}), "spec.containers[0].name: Required value"),
        (described("ConfigMap", metadata={"ownerReferences": [None]}), "name: Required value"),
        (described("ConfigMap", metadata={"namespace": 1}), "unmarshal number into Go struct field"),
        (described("ConfigMap", metadata={"annotations": "x"}), "unmarshal string into Go struct field"),
        (described("Event", involvedObject={}, lastTimestamp="yesterday"), 'parsing time "yesterday"'),
        (described("Event", involvedObject={}, lastTimestamp="2026-01-01"), 'parsing time "2026-01-01"'),
        (described("Node", metadata=WORKER, status={"conditions": [{"type": []}]}), "unmarshal array"),
        (described("Node", metadata={"namespace": None}, status={"conditions": [{}]}), "created"),
        (described("Lease", metadata=LEADER), "configured"),
        ("kubectl patch lease kube-scheduler -n kube-system --type=merge -p '{\"spec\":null}'", "patched"),
        (
            described("EndpointSlice", metadata=OF_WEB, addressType="IPv4", endpoints=[{"addresses": ["x"]}]),
            "must be a valid IP address",
        ),
        (
            described("EndpointSlice", metadata=OF_WEB, addressType="FQDN", endpoints=[{"addresses": ["x"]}]),
            "created",
        ),
    ],
)
def test_an_odd_document_is_refused_or_does_no_harm(line, message, cluster):
    cluster.take_changes()
    give(cluster, line)
    (answer,) = printed(cluster)
    assert message in answer.fact.text

    give(cluster, "kubectl scale deploy web -n shop --replicas=1")
    cluster.run(cluster.now + seconds(30))
    assert typed(cluster, "kubectl get deploy web -n shop").splitlines()[1].split()[1] == "1/1"


def test_a_namespace_stays_until_the_finalizers_of_what_is_in_it_are_gone(cluster):
    typed(cluster, described("ConfigMap", metadata={"finalizers": ["example.com/slow"]}))
    give(cluster, "kubectl delete ns shop")
    cluster.run(cluster.now + seconds(120))
    cluster.take_changes()
    assert "Terminating" in typed(cluster, "kubectl get ns shop")

    typed(cluster, 'kubectl patch cm odd -n shop --type=merge -p \'{"metadata":{"finalizers":null}}\'')
    cluster.run(cluster.now + seconds(300))
    assert "NotFound" in typed(cluster, "kubectl get ns shop")
