"""Inputs that once stalled the server, filled its memory or stopped a cluster."""

import json
from collections.abc import Callable
from typing import Any

from k8sarch.cluster import cost, seconds
from k8sarch.cluster.kubelet.kubelet import Kubelet
from k8sarch.cluster.kubelet.static_pods import MANIFESTS_MAX

from . import corpus
from .entrances import path_of
from .target import Target

RBAC = "rbac.authorization.k8s.io/v1"
CASES: dict[str, Callable[[Target], None]] = {}


def case(function: Callable[[Target], None]) -> Callable[[Target], None]:
    CASES[function.__name__] = function
    return function


def create(target: Target, api_version: str, kind: str, spec: Any, name: str = "a") -> str:
    """Create an object, and return its path."""
    document = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}
    target.call("POST", path_of(document), document)
    target.run(1)
    return f"{path_of(document)}/{name}"


def set_status(target: Target, path: str, status: dict[str, Any]) -> None:
    target.call("PATCH", f"{path}/status", {"status": status}, "application/merge-patch+json")
    target.run(1)


def workload(**pod_spec: Any) -> dict[str, Any]:
    """The selector and the template of a workload."""
    spec = {"containers": [{"name": "c", "image": "nginx"}], **pod_spec}
    labels = {"app": "a"}
    return {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}


def create_lamp(target: Target, schema: dict[str, Any], spec: Any) -> None:
    """Define a custom kind whose spec has this schema, and create an object."""
    root = {"openAPIV3Schema": {"type": "object", "properties": {"spec": schema}}}
    definition = {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"kind": "Lamp", "plural": "lamps"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": root}],
    }
    create(target, "apiextensions.k8s.io/v1", "CustomResourceDefinition", definition, "lamps.example.com")
    create(target, "example.com/v1", "Lamp", spec)


@case
def blanks_in_a_typed_line(target: Target) -> None:
    target.type(f"kubectl get pods{' ' * 31_000}x\nx")


@case
def large_pattern_on_a_long_text(target: Target) -> None:
    text = "".join("ab"[int(bit)] for number in range(60_000) for bit in f"{number:016b}")
    create_lamp(target, {"type": "string", "pattern": f"a{'[ab]{1000}' * 20}c"}, text)


@case
def defaults_that_multiply(target: Target) -> None:
    inner = {"type": "object", "properties": {"s": {"type": "string", "default": "x" * 25_000}}}
    outer = {"type": "object", "properties": {"l": {"type": "array", "default": [{}] * 400, "items": inner}}}
    create_lamp(target, {"type": "array", "items": outer}, [{}] * 400)


@case
def large_character_set(target: Target) -> None:
    target.type(f"{corpus.LONG}echo $a | grep -E '[{'b' * 1_500}x]{{200}}y'")


@case
def expensive_steps_of_scripts(target: Target) -> None:
    for name, loop in (("a", "y = str(x)"), ("b", "y = sum([x], y)")):
        command = ["python", "-c", f"x = range(20000)\ny = []\nwhile True: {loop}"]
        containers = [{"name": "c", "image": "python:3.12", "command": command}]
        create(target, "v1", "Pod", {"containers": containers}, name)
    target.run(20)
    target.type(f"{corpus.LONG}while true; do echo $a | grep -E 'x{{999}}y'; done")


@case
def percentage_with_5000_digits(target: Target) -> None:
    create(target, "policy/v1", "PodDisruptionBudget", {"maxUnavailable": f"{'9' * 5_000}%", "selector": {}})


@case
def statefulset_with_two_billion_replicas(target: Target) -> None:
    spec = {"replicas": 2**31 - 1, "podManagementPolicy": "Parallel", "serviceName": "a", **workload()}
    create(target, "apps/v1", "StatefulSet", spec)


@case
def statefulset_with_many_claims(target: Target) -> None:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claims = [{"metadata": {"name": f"c{number}"}, "spec": claim} for number in range(1_000)]
    spec = {"replicas": 500, "podManagementPolicy": "Parallel", "volumeClaimTemplates": claims, **workload()}
    create(target, "apps/v1", "StatefulSet", spec)


@case
def job_with_many_completed_indexes(target: Target) -> None:
    template = workload(restartPolicy="Never")["template"]
    spec = {"completionMode": "Indexed", "completions": 2**31 - 1, "template": template}
    path = create(target, "batch/v1", "Job", spec)
    set_status(target, path, {"completedIndexes": ",".join(["0-49999"] * 20_000)})


@case
def pod_that_is_ready_in_the_future(target: Target) -> None:
    create(target, "apps/v1", "StatefulSet", {"serviceName": "a", **workload(schedulerName="nobody")})
    ready = {"type": "Ready", "status": "True", "lastTransitionTime": "2030-01-01T00:00:00Z"}
    set_status(target, "/api/v1/namespaces/default/pods/a-0", {"phase": "Running", "conditions": [ready]})


@case
def revision_that_is_no_number(target: Target) -> None:
    target.type("kubectl annotate -n shop replicasets --all --overwrite deployment.kubernetes.io/revision=²")
    target.run(1)


@case
def status_with_missing_fields(target: Target) -> None:
    deployment = "/apis/apps/v1/namespaces/shop/deployments/web"
    for conditions in ([None], [{"type": "Available"}], [{"type": "Progressing", "status": "True"}]):
        set_status(target, deployment, {"conditions": conditions})
    set_status(target, "/api/v1/namespaces/shop", {"conditions": [{}]})
    target.type("kubectl describe namespace shop")
    budget = create(target, "policy/v1", "PodDisruptionBudget", {"maxUnavailable": 1, "selector": {}})
    set_status(target, budget, {"conditions": [{"type": "DisruptionAllowed", "status": "False"}]})


@case
def cron_job_that_last_ran_in_the_year_9999(target: Target) -> None:
    job = {"spec": {"template": workload(restartPolicy="Never")["template"]}}
    path = create(target, "batch/v1", "CronJob", {"schedule": "* * 1 1 *", "jobTemplate": job})
    for time in ("9999-12-31T23:59:59Z", "0001-01-01T00:00:00+23:59"):
        set_status(target, path, {"lastScheduleTime": time, "active": [{}]})


@case
def same_owner_twice(target: Target) -> None:
    owner = {"apiVersion": "v1", "kind": "Node", "name": "worker-1", "uid": "1"}
    path = "/apis/apps/v1/namespaces/shop/deployments/web"
    patch = {"metadata": {"ownerReferences": [owner, owner | {"blockOwnerDeletion": True}]}}
    target.call("PATCH", path, patch, "application/merge-patch+json")
    target.run(3)


@case
def large_config_map_named_many_times(target: Target) -> None:
    data = {f"k{number}": "v" for number in range(1_000)}
    target.call("POST", "/api/v1/namespaces/default/configmaps", {"metadata": {"name": "m"}, "data": data})
    sources = [{"prefix": f"p{number}", "configMapRef": {"name": "m"}} for number in range(500)]
    containers = [{"name": "c", "image": "nginx", "envFrom": sources}]
    create(target, "apps/v1", "Deployment", {"replicas": 5, **workload(containers=containers)})
    volumes = [{"name": f"v{number}", "configMap": {"name": "m"}} for number in range(300)]
    create(target, "v1", "Pod", workload(volumes=volumes)["template"]["spec"])
    target.run(10)


@case
def autoscaler_with_many_metrics(target: Target) -> None:
    create(target, "apps/v1", "Deployment", {"replicas": 20, **workload()})
    cpu = {"name": "cpu", "target": {"type": "AverageValue", "averageValue": "1m"}}
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "a"}
    spec = {
        "maxReplicas": 20,
        "scaleTargetRef": deployment,
        "metrics": [{"type": "Resource", "resource": cpu}] * 1_000,
    }
    create(target, "autoscaling/v2", "HorizontalPodAutoscaler", spec)
    for _ in range(4):
        target.run(8)


@case
def worker_with_5000_digits(target: Target) -> None:
    target.command(f"machine add worker-{'9' * 5_000} zone=a")


@case
def job_with_negative_completions(target: Target) -> None:
    template = workload(restartPolicy="Never")["template"]
    create(target, "batch/v1", "Job", {"completionMode": "Indexed", "completions": -1, "template": template})


@case
def requests_beyond_64_bits(target: Target) -> None:
    amounts = dict.fromkeys(("cpu", "memory", "ephemeral-storage"), "1e30")
    containers = [{"name": "c", "image": "nginx", "resources": {"requests": amounts, "limits": amounts}}]
    create(target, "apps/v1", "Deployment", workload(containers=containers))
    create(target, "v1", "Pod", {"containers": containers, "nodeName": "worker-1"})
    target.run(3)
    target.type("kubectl describe nodes")


@case
def endless_hooks_in_many_containers(target: Target) -> None:
    hook = {"preStop": {"exec": {"command": ["sh", "-c", "while :; do seq 9999 | sort; done"]}}}
    container = {"image": "busybox", "command": ["sleep", "999"], "lifecycle": hook}
    create(target, "v1", "Pod", {"containers": [container | {"name": f"c{each}"} for each in range(20)]})
    target.run(30)
    target.type("kubectl delete pod a")
    target.run(1)


@case
def pod_and_many_large_selectors(target: Target) -> None:
    selector = {"matchLabels": {f"k{number}": "v" for number in range(1_000)}}
    for number in range(100):
        create(target, "policy/v1", "PodDisruptionBudget", {"selector": selector}, f"b{number}")
    create(target, "v1", "Pod", workload()["template"]["spec"])


@case
def attached_volume_whose_claim_has_no_name(target: Target) -> None:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    create(target, "v1", "PersistentVolumeClaim", claim | {"storageClassName": "network-disk"})
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "a"}}]
    create(target, "v1", "Pod", workload(volumes=volumes)["template"]["spec"])
    target.run(8)
    (volume,) = (each for key, each in target.view.stored().items() if "/persistentvolumes/pvc-" in key)
    path = f"/api/v1/persistentvolumes/{volume['metadata']['name']}"
    target.call("PATCH", path, {"spec": {"claimRef": {"name": None}}}, "application/merge-patch+json")
    target.run(3)


def post(target: Target, document: dict[str, Any]) -> None:
    target.call("POST", path_of(document), document)
    target.run(0.5)


def type_with_input(target: Target, line: str, document: Any) -> None:
    target.type(f"{line} <<'END'\n{json.dumps(document)}\nEND")
    target.run(0.5)


def assert_comes_to_rest(target: Target) -> None:
    """An idle cluster has about 35 events a second."""
    target.run(3)
    assert target.cluster.run(target.cluster.now + seconds(1), events_max=500) < 500
    target.sandbox.absorb()


@case
def odd_kustomizations(target: Target) -> None:
    document = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
    type_with_input(target, "cat > a.yaml", document | {"containers": [{"image": [[1.5] * 60] * 60}]})
    patch = json.dumps(document | {"metadata": {"name": "a", "$patch": "delete"}})
    for fields in ({"patches": [{"patch": patch}]}, {"images": [{}] * 1_000}):
        type_with_input(target, "cat > kustomization.yaml", {"resources": ["a.yaml"], **fields})
        target.type("kubectl kustomize .")


@case
def deep_and_large_go_templates(target: Target) -> None:
    percents = '{{$a := "%%%%%%%%"}}' + "{{$a = print $a $a}}" * 16 + "{{$b := printf $a}}" * 20
    for template in ("{{" + "[" * 900 + "]" * 900 + "}}", percents, "{{if 0}}" * 250 + "{{end}}" * 250):
        target.type(f"kubectl get namespaces -w -o go-template='{template}'\n:")


@case
def deep_last_applied_configuration(target: Target) -> None:
    spec = workload()["template"]["spec"]
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": spec}
    last = '{"spec": {"containers": [{"name": ' + "[" * 1_000 + "]" * 1_000 + "}]}}"
    annotations = {"kubectl.kubernetes.io/last-applied-configuration": last}
    post(target, pod | {"metadata": {"name": "a", "annotations": annotations}})
    type_with_input(target, "kubectl apply -f -", pod)


@case
def escalation_that_repeats_a_long_name(target: Target) -> None:
    target.type("kubectl create role r --verb=create --resource=roles")
    target.type("kubectl create rolebinding r --role=r --user=joe")
    names = [f"r{number}" for number in range(80)]
    rule = {"apiGroups": ["g" * 20_000], "resources": names, "resourceNames": names, "verbs": ["get"]}
    role = {"apiVersion": RBAC, "kind": "Role", "metadata": {"name": "a"}, "rules": [rule]}
    type_with_input(target, "kubectl create --as=joe -f -", role)


@case
def cluster_roles_that_aggregate_each_other(target: Target) -> None:
    for name, other in ("ab", "ba"):
        metadata = {"name": name, "labels": {name: "1"}}
        rule = {"clusterRoleSelectors": [{"matchLabels": {other: "1"}}]}
        role = {"apiVersion": RBAC, "kind": "ClusterRole", "metadata": metadata, "aggregationRule": rule}
        post(target, role)
    for resource in ("pods", "nodes"):
        target.type(f"kubectl create clusterrole {resource} --verb=get --resource={resource}")
    target.type("kubectl label clusterrole pods a=1 & kubectl label clusterrole nodes b=1")
    assert_comes_to_rest(target)


@case
def default_bindings_that_cannot_be_restored(target: Target) -> None:
    for name in ("system:basic-user", "system:discovery", "system:public-info-viewer"):
        target.call("DELETE", f"/apis/{RBAC}/clusterrolebindings/{name}")
        metadata = {"name": name, "finalizers": ["example.com/keep"]}
        role = {"kind": "ClusterRole", "name": "view"}
        post(
            target, {"apiVersion": RBAC, "kind": "ClusterRoleBinding", "metadata": metadata, "roleRef": role}
        )
    for verb in ("fault", "heal"):
        target.command(f"{verb} kill_process machine=cp-1 process=api-server")
        target.run(1)
    target.run(30)
    target.run(30)
    assert_comes_to_rest(target)


@case
def endpoints_with_many_addresses_and_ports(target: Target) -> None:
    create(target, "v1", "Service", {"ports": [{"port": 80}]})
    addresses = [{"ip": f"10.9.{number // 200}.{1 + number % 200}"} for number in range(900)]
    ports = [{"name": f"p{number}", "port": 1 + number} for number in range(900)]
    subsets = [{"addresses": addresses, "ports": ports}]
    post(target, {"apiVersion": "v1", "kind": "Endpoints", "metadata": {"name": "a"}, "subsets": subsets})


@case
def policy_that_undoes_the_writes_of_a_controller(target: Target) -> None:
    version = "admissionregistration.k8s.io/v1"
    rule = {"apiGroups": ["apps"], "apiVersions": ["v1"], "resources": ["replicasets"]}
    patch = {"expression": '[JSONPatch{op: "add", path: "/spec/minReadySeconds", value: 5}]'}
    policy = {
        "matchConstraints": {"resourceRules": [rule | {"operations": ["CREATE", "UPDATE"]}]},
        "reinvocationPolicy": "Never",
        "mutations": [{"patchType": "JSONPatch", "jsonPatch": patch}],
    }
    create(target, version, "MutatingAdmissionPolicy", policy)
    create(target, version, "MutatingAdmissionPolicyBinding", {"policyName": "a"})
    create(target, "apps/v1", "Deployment", workload())
    assert_comes_to_rest(target)


@case
def probe_of_an_ingress_controller_with_a_large_pattern(target: Target) -> None:
    backend = {"service": {"name": "a", "port": {"number": 80}}}
    path = {"path": "/" + "a{0,1000}" * 20, "pathType": "ImplementationSpecific", "backend": backend}
    create(target, "networking.k8s.io/v1", "Ingress", {"rules": [{"http": {"paths": [path]}}]})
    annotations = "kubernetes.io/ingress.class=nginx nginx.ingress.kubernetes.io/use-regex=true"
    target.type(f"kubectl annotate ingress a {annotations}")
    image, probe = "registry.k8s.io/ingress-nginx/controller:v1.11.0", {"httpGet": {"port": 80}}
    create(target, "v1", "Pod", {"containers": [{"name": "c", "image": image, "readinessProbe": probe}]})
    target.run(25)


@case
def controller_revisions_without_a_template(target: Target) -> None:
    templates = (3, {}, {"spec": {"volumes": 3}}, {"spec": {"volumes": [None]}})
    for number, template in enumerate(templates):
        metadata, data = {"name": f"r{number}", "labels": {"app": "a"}}, {"spec": {"template": template}}
        post(
            target,
            {"apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": metadata, "data": data},
        )
    strategy = {"rollingUpdate": {"partition": 9}}
    spec = {"podManagementPolicy": "Parallel", "updateStrategy": strategy, **workload()}
    path = create(target, "apps/v1", "StatefulSet", spec)
    for number in range(len(templates)):
        set_status(target, path, {"currentRevision": f"r{number}"})
        target.type(f"kubectl scale statefulset a --replicas={2 + number}")
    target.type("kubectl rollout history statefulset a; kubectl rollout undo statefulset a")


@case
def many_changes_next_to_a_large_network_configuration(target: Target) -> None:
    target.write("worker-1", "/etc/cni/net.d/0.conf", json.dumps({"plugins": [{}] * 60_000}))
    target.type("ssh worker-1 'cd /etc/cni/net.d; touch $(seq 300)'")
    target.run(6)


@case
def large_manifests_of_static_pods(target: Target) -> None:
    for number in range(4):
        target.write("worker-1", f"/etc/kubernetes/manifests/{number}", "#" * 255_000)
    target.run(1)


@case
def a_static_pod_that_is_renamed_again_and_again(target: Target) -> None:
    containers = [{"name": "c", "image": "busybox", "command": ["sleep", "9999"]}]
    spec = {"containers": containers, "terminationGracePeriodSeconds": 9_999}
    workers = target.cluster.world.machines["worker-1"].component("kubelet", Kubelet).pods.workers
    for step in range(3):
        for number in range(8):
            pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"p{step}{number}"}, "spec": spec}
            target.write("worker-1", f"/etc/kubernetes/manifests/{number}", json.dumps(pod))
        target.run(4)
    assert sum(each.is_static for each in workers.values()) == MANIFESTS_MAX


@case
def a_manifest_that_keeps_changing(target: Target) -> None:
    before = cost.meter.spent
    for number in range(100):
        target.write("worker-1", "/etc/kubernetes/manifests/a", f"{'#' * 30_000}{number}")
        target.run(0.02)
    assert cost.meter.spent - before < 2 * cost.EVENT_COST_MAX


@case
def files_that_change_while_the_kubelet_is_frozen(target: Target) -> None:
    target.type("ssh worker-1 'pkill -STOP kubelet; cd /etc/kubernetes/manifests; touch $(seq 100)'")
    target.run(3)
    assert 0 < len(target.cluster.world.machines["worker-1"].components["kubelet"].backlog) < 20


@case
def a_surrogate_in_the_configuration_of_a_gateway(target: Target) -> None:
    route = {"name": "\ud800", "hostnames": [""], "rules": [{}]}
    text = json.dumps([{"port": 80, "protocol": "HTTP", "hostname": "", "routes": [route]}])
    target.type("kubectl run a --image=gateway-proxy:1 --env=SERVICE=a --port=80 --expose")
    target.type(f"kubectl annotate service a gateway.example.com/listeners='{text}'")
    target.run(5)
    target.type("kubectl run b --image=busybox -- wget a")
    target.run(5)
    target.type("kubectl logs a")
