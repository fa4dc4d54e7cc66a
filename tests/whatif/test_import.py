"""What an import keeps, drops, assumes and refuses."""

from base64 import b64encode

import orjson
import pytest

from k8sarch import whatif
from k8sarch.cluster import Cluster, parse_command
from k8sarch.cluster.api.document import get, merged
from k8sarch.explain import ClusterView
from tests.support.applications import (
    HOSTNAME,
    ZONE,
    import_documents,
    make_node,
    make_object,
    make_pod,
    make_service,
    make_workload,
    spread,
    start,
    to_yaml,
)

SECRET = "hunter2"


def list_places(cluster: Cluster, namespace: str = "default") -> list[str]:
    return sorted(pod["spec"]["nodeName"] for pod in ClusterView(cluster).objects("pods", namespace))


def test_no_private_value_is_kept_and_the_workload_still_starts():
    probe = {
        "httpGet": {"port": 80, "path": f"/?t={SECRET}", "httpHeaders": [{"name": "Auth", "value": SECRET}]}
    }
    container = {
        "image": f"{SECRET}.example.com/postgres:16",
        "command": ["sh", "-c", f"login {SECRET}"],
        "args": [f"--password={SECRET}", "--token", SECRET, f"-p{SECRET}", f"--{SECRET}"],
        "env": [
            {"name": "PASSWORD", "value": SECRET},
            {"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "missing", "key": "key"}}},
        ],
        "envFrom": [{"configMapRef": {"name": "settings"}}],
        "readinessProbe": probe,
        "livenessProbe": {"exec": {"command": ["redis-cli", "-a", SECRET]}},
        "lifecycle": {
            name: {"exec": {"command": ["sh", "-c", f"sleep 5; {SECRET}"]}}
            for name in ("postStart", "preStop")
        },
        "resources": {"limits": {"cpu": "1m"}},
    }
    notes = {"annotations": {"note": SECRET, "kubectl.kubernetes.io/last-applied-configuration": SECRET}}
    volume = {"name": "share", "csi": {"driver": "share", "volumeAttributes": {"password": SECRET}}}
    workload = make_workload(
        "db",
        1,
        container=container,
        initContainers=[
            container | {"name": "first", "readinessProbe": None, "livenessProbe": None, "lifecycle": None}
        ],
        volumes=[volume],
    )
    documents = [
        merged(workload, {"metadata": notes, "spec": {"template": {"metadata": notes}}}),
        make_pod(workload, "db-1", "node"),
        make_object(
            "Secret",
            "tls",
            type="kubernetes.io/tls",
            data={"tls.key": b64encode(SECRET.encode()).decode()},
            stringData={"plain": SECRET},
            metadata=notes,
        ),
        make_object("ConfigMap", "settings", data={"URL": SECRET}, binaryData={"file": SECRET}),
        make_object("SealedSecret", "sealed", "example.com/v1", spec={"value": SECRET}),
        make_object(
            "PersistentVolume",
            "share",
            spec={"csi": volume["csi"], "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteMany"]},
        ),
        make_node("node", "east", metadata=notes),
    ]
    application = import_documents(documents)
    text = repr(application)
    assert SECRET not in text
    assert b64encode(SECRET.encode()).decode() not in text
    assert all(key in text for key in ("PASSWORD", "tls.key", "plain", "URL", "Auth", "note", "--password="))
    assert "['sleep', '5']" in text
    plan = whatif.make_plan(start(documents))
    assert (plan.untested, len(plan.workloads)) == ({}, 1)


def test_export_keeps_its_nodes_and_its_pods_start_where_they_were():
    web = make_workload("web", 3, topologySpreadConstraints=[spread("web", ZONE)])
    store = make_workload("store", 1, "StatefulSet", tolerations=[{"key": "pool", "operator": "Exists"}])
    system = merged(
        make_workload("dns", container={"resources": {"requests": {"cpu": "500m"}}}),
        {"metadata": {"namespace": "kube-system"}},
    )
    taints = [{"key": "pool", "value": "data", "effect": "NoSchedule"}]
    items = [
        make_node(
            "ip-1.internal", "us-east-1a", cpu="32", metadata={"labels": {"node-role.kubernetes.io/app": ""}}
        ),
        make_node("ip-2.internal", "us-east-1a"),
        make_node("ip-3.internal", "us-east-1b"),
        make_node("ip-4.internal", "us-east-1b", spec={"taints": taints}),
        *(web, store, system, make_service("web")),
        *(make_pod(web, f"web-{index}", f"ip-{node}.internal") for index, node in enumerate((2, 2, 3))),
        make_pod(store, "store-0", "ip-4.internal"),
        make_pod(system, "dns-1", "ip-1.internal"),
    ]
    cluster = start([{"apiVersion": "v1", "kind": "List", "items": items}])
    assert list_places(cluster) == ["worker-2", "worker-2", "worker-3", "worker-4"]
    nodes = {node["metadata"]["name"]: node for node in ClusterView(cluster).objects("nodes")}
    assert nodes["worker-1"]["status"]["allocatable"]["cpu"] == "31500m"
    assert nodes["worker-1"]["metadata"]["labels"].items() >= {
        (HOSTNAME, "ip-1.internal"),
        (ZONE, "us-east-1a"),
        ("node-role.kubernetes.io/app", ""),
    }
    assert nodes["worker-4"]["spec"]["taints"] == taints
    assert ZONE not in nodes["cp-1"]["metadata"]["labels"]
    assert cluster.spec.service == "default/web"
    assert not any(cluster.world.placements.values())
    cluster.execute(parse_command("machine add worker-5 zone=us-east-1b"))


def test_without_nodes_the_machines_get_what_the_pods_require():
    terms = [{"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["eu-1", "eu-2"]}]}]
    affinity = {
        "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
    }
    scaler = {"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "minReplicas": 3, "maxReplicas": 9}
    documents = [
        make_workload("web", 7, nodeSelector={"pool": "web"}, affinity=affinity, priorityClassName="high"),
        make_workload(
            "model",
            1,
            container={"resources": {"limits": {"example.com/gpu": 2, "cpu": 12}}},
            nodeSelector={"pool": "gpu"},
            serviceAccountName="model",
        ),
        make_object("HorizontalPodAutoscaler", "web", "autoscaling/v1", spec=scaler),
    ]
    plan = whatif.make_plan(start(documents, whatif.Size(4, 2, cpu=16)))
    assert [(workload.name, workload.replicas) for workload in plan.workloads] == [("model", 1), ("web", 3)]
    assert [failure.key for failure in plan.failures if failure.kind == "zone"] == ["zone/eu-1", "zone/eu-2"]
    assert "Stand-ins replace what the input lacks: PriorityClass high, ServiceAccount model." in plan.assumed


def test_injected_sidecars_and_disks_named_directly_are_not_lost():
    web = make_workload("web", 1, volumes=[{"name": "data", "awsElasticBlockStore": {"volumeID": "1"}}])
    pod = make_pod(web, "web-1", "node")
    pod["spec"]["containers"] = [*pod["spec"]["containers"], {"name": "proxy", "image": "proxy"}]
    objects = {document["kind"]: document for document in import_documents([web, pod]).spec.objects}
    assert len(get(objects["Deployment"], "spec.template.spec.containers")) == 2
    assert get(objects["PersistentVolumeClaim"], "spec.storageClassName") == "zonal-disk"


def test_anchors_json_utf16_and_old_versions_are_read():
    manifest = b"""# comment
---
apiVersion: extensions/v1beta1
kind: Deployment
metadata: &base {name: old, labels: &labels {app: old}}
spec:
  template:
    metadata: {<<: *base, labels: *labels}
    spec: {containers: [{name: old, image: old}]}
"""
    listed = orjson.dumps(
        {"apiVersion": "v1", "kind": "List", "items": [make_workload("new")]}, option=orjson.OPT_INDENT_2
    )
    files = [("old.yaml", manifest), ("new.json", listed.decode().encode("utf-16"))]
    application = whatif.import_application(files, whatif.Size(), whatif.SANDBOX_LIMITS)
    assert application.origins == {
        "Deployment/default/old": "old.yaml:3",
        "Deployment/default/new": "new.json:5",
    }
    old = next(document for document in application.spec.objects if document["metadata"]["name"] == "old")
    assert (old["apiVersion"], get(old, "spec.selector.matchLabels")) == ("apps/v1", {"app": "old"})


BOMB = "a0: &a0 [x, x]\n" + "".join(f"a{n}: &a{n} [*a{n - 1}, *a{n - 1}]\n" for n in range(1, 40))
BAD_INPUT = {
    "empty": (b"# nothing\n", "The input has no Kubernetes objects."),
    "syntax": (f"a: 1\npassword: {SECRET}\n  b: [\n".encode(), "app.yaml:3: This is not valid YAML"),
    "chart": (b"kind: Pod\nname: {{ .Values.name }}\n", "app.yaml:2: .*helm template"),
    "binary": (b"\x00\x01", "app.yaml:1: This is not valid YAML"),
    "aliases": (BOMB.replace("x", "x" * 5000).encode(), "too many values"),
    "depth": (b"[" * 500, "max depth"),
    "no object": (
        to_yaml([make_service("web"), {"replicas": 3}]),
        "app.yaml:11: This is not a Kubernetes object",
    ),
    "no name": (b"{apiVersion: v1, kind: Service}", "app.yaml:1: This Service has no metadata.name"),
    "wrong type": (to_yaml([make_workload("web", "three")]), "app.yaml:1: .*spec.replicas"),
    "refused": (to_yaml([make_service("web"), make_workload("Web")]), 'app.yaml:11: .*"Web" is invalid'),
    "too long": (b" " * (whatif.SANDBOX_LIMITS.input_size + 1), "more than 5 MB"),
}


@pytest.mark.parametrize("case", BAD_INPUT)
def test_bad_input_is_refused_with_its_place(case):
    content, message = BAD_INPUT[case]
    with pytest.raises(whatif.InputError, match=message) as refusal:
        start(content, whatif.Size(1, 1))
    assert SECRET not in str(refusal.value)


def test_export_that_is_too_large_offers_its_namespaces():
    nodes = [make_node(f"node-{number}", "east") for number in range(12)]
    workloads = [merged(make_workload(name, 100), {"metadata": {"namespace": name}}) for name in ("a", "b")]
    documents = [*nodes, *workloads, make_pod(workloads[0], "a-1", "node-11")]
    with pytest.raises(whatif.TooLarge) as refusal:
        import_documents(documents)
    assert refusal.value.namespaces == {"a": 100, "b": 100}
    spec = import_documents(documents, namespaces=["a"]).spec
    assert (spec.workers, spec.nodes[0]["metadata"]["labels"][HOSTNAME]) == (8, "node-11")


def test_stand_ins_do_not_behave_like_the_programs_of_their_names():
    images = ("nginx", "traefik:v3", "coredns/coredns", "registry.k8s.io/kube-scheduler", "your-app:${TAG}")
    probe = {"readinessProbe": {"httpGet": {"port": 80}}, "livenessProbe": {"grpc": {"port": 81}}}
    documents = [
        make_workload(f"app-{index}", 1, container={"image": image, "imagePullPolicy": "Never", **probe})
        for index, image in enumerate(images)
    ]
    assert whatif.make_plan(start(documents, whatif.Size(1, 1))).untested == {}
