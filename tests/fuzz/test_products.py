"""Objects that are harmless alone, but whose sizes multiply when a component compares them.

Work that is not charged does not show on the cost meter. So these tests check where a component gives up, or
count what it does.
"""

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from typing import Any

import pytest

from k8sarch.cluster import cost, parse_command, seconds
from k8sarch.cluster.api.cron import schedule_from
from k8sarch.cluster.api.taints import toleration_seconds

from .cases import create, workload
from .entrances import path_of
from .target import Target

pytestmark = pytest.mark.slow

CONTAINER = {"name": "c", "image": "nginx"}
CLAIM = {
    "accessModes": ["ReadWriteOnce"],
    "resources": {"requests": {"storage": "1Gi"}},
    "storageClassName": "a",
}
VOLUME = {
    "accessModes": ["ReadWriteOnce"],
    "capacity": {"storage": "1Gi"},
    "hostPath": {"path": "/a"},
    "storageClassName": "a",
}
TOLERATIONS = [*({"key": f"other{each}", "operator": "Exists"} for each in range(90)), {"operator": "Exists"}]
TOO_LONG = "takes too long to simulate"


@pytest.fixture
def target() -> Iterator[Target]:
    with closing(Target()) as target:
        yield target


def post(target: Target, version: str, kind: str, name: str, metadata: Any = None, **fields: Any) -> None:
    document = {"apiVersion": version, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}
    target.call("POST", path_of(document), document)


def add_pod(target: Target, metadata: Any = None, **spec: Any) -> None:
    post(target, "v1", "Pod", "p", metadata, spec={"containers": [CONTAINER], **spec})
    target.run(8)


def add_nodes(target: Target, count: int, taints: int = 0) -> None:
    spec = {"taints": [{"key": f"t{each}", "effect": "NoSchedule"} for each in range(taints)]}
    status = {"allocatable": {"cpu": "9", "memory": "9Gi", "pods": "999"}}
    for number in range(count):
        post(target, "v1", "Node", f"n{number}", spec=spec, status=status)


def labels(count: int) -> dict[str, str]:
    return {f"k{number}": "v" for number in range(count)}


def statuses(target: Target) -> str:
    return str([pod["status"] for pod in target.view.objects("pods", "default")])


def events(target: Target) -> str:
    return str([event["message"] for event in target.view.objects("events", "default")])


def restart_controllers(target: Target) -> None:
    for verb in ("fault", "heal"):
        target.command(f"{verb} kill_process machine=cp-1 process=controller-manager")
    for _ in range(10):
        target.run(4)


def test_the_scheduler_gives_up_on_claims_times_volumes(target):
    storage = {"provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer"}
    post(target, "storage.k8s.io/v1", "StorageClass", "a", **storage)
    for number in range(200):
        post(target, "v1", "PersistentVolume", f"v{number}", spec=VOLUME)
    post(target, "v1", "PersistentVolumeClaim", "a", spec=CLAIM)
    add_pod(
        target,
        volumes=[{"name": f"v{each}", "persistentVolumeClaim": {"claimName": "a"}} for each in range(99)],
    )
    assert TOO_LONG in statuses(target)


def test_the_scheduler_gives_up_on_taints_times_tolerations(target):
    add_nodes(target, 80, taints=90)
    add_pod(target, tolerations=TOLERATIONS)
    assert TOO_LONG in statuses(target)


def test_the_scheduler_gives_up_on_resources_times_nodes(target):
    add_nodes(target, 50)
    limits = {f"a.b/r{number}": "1" for number in range(900)}
    add_pod(
        target,
        tolerations=[{"operator": "Exists"}],
        containers=[CONTAINER | {"resources": {"limits": limits}}],
    )
    assert TOO_LONG in statuses(target)


def test_the_scheduler_gives_up_on_owners_times_labels(target):
    template = {"metadata": {"labels": labels(999)}, "spec": {"containers": [CONTAINER]}}
    spec = {"replicas": 0, "selector": {"matchLabels": labels(999)}, "template": template}
    create(target, "apps/v1", "ReplicaSet", spec)
    owners = [
        {"apiVersion": "x/v1", "kind": "ReplicaSet", "name": "a", "uid": str(each)} for each in range(200)
    ]
    add_pod(target, {"ownerReferences": owners})
    assert TOO_LONG in statuses(target)


def test_the_scheduler_pays_for_the_host_ports_of_other_pods(target):
    ports = [{"containerPort": 1, "hostPort": 1, "hostIP": f"10.0.0.{each}"} for each in range(100)]
    add_nodes(target, 1)
    spec = workload(nodeName="n0", containers=[CONTAINER | {"ports": ports}])
    create(target, "apps/v1", "ReplicaSet", {"replicas": 400, **spec})
    for _ in range(5):
        target.run(1)
    target.costliest = target.costliest._replace(cost=0)
    port = {"containerPort": 1, "hostPort": 2}
    add_pod(target, tolerations=[{"operator": "Exists"}], containers=[CONTAINER | {"ports": [port]}])
    assert target.costliest.cost >= 400 * 100 // 5


def test_preemption_does_not_update_the_counts_of_other_pods(target):
    create(target, "apps/v1", "ReplicaSet", {"replicas": 4, **workload()})
    (scheduler,) = target.view.processes("scheduler")
    before = set(scheduler.snapshot.counts)
    post(target, "scheduling.k8s.io/v1", "PriorityClass", "high", value=9)
    away = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {}}
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [away]}}
    post(
        target,
        "v1",
        "Pod",
        "p",
        spec={"containers": [CONTAINER], "priorityClassName": "high", "affinity": affinity},
    )
    assert len(before) > 1
    assert len(scheduler.snapshot.counts) <= 1  # the replacements of the victims may be counted again


def test_a_daemon_set_gives_up_on_taints_times_tolerations(target):
    add_nodes(target, 80, taints=90)
    create(target, "apps/v1", "DaemonSet", workload(tolerations=TOLERATIONS, schedulerName="none"))
    assert "too large to simulate" in events(target)


def test_a_stateful_set_pays_for_the_labels_of_its_claims(target):
    claims = [{"metadata": {"name": f"c{each}", "labels": labels(300)}, "spec": CLAIM} for each in range(20)]
    spec = {"replicas": 100, "podManagementPolicy": "Parallel", "volumeClaimTemplates": claims, **workload()}
    create(target, "apps/v1", "StatefulSet", spec)
    assert "too large to simulate" in events(target)


def test_eviction_reads_each_toleration_a_few_times():
    reads = []

    class Counted(dict[str, Any]):
        def get(self, *arguments):
            reads.append(arguments)
            return super().get(*arguments)

    taints = [{"key": f"t{number}", "effect": "NoExecute"} for number in range(90)]
    assert toleration_seconds(list(map(Counted, TOLERATIONS)), taints) is None
    assert len(reads) < 10 * len(TOLERATIONS)


def test_the_search_for_a_day_that_never_comes_is_charged():
    with pytest.raises(cost.TooExpensive), cost.budget(1_000):
        schedule_from("0 0 30 2 *").next(datetime(2026, 1, 1, tzinfo=UTC))


def test_a_long_list_is_handled_in_several_events(target):
    for number in range(200):
        post(target, "v1", "PersistentVolume", f"v{number}", spec=VOLUME | {"capacity": {"storage": "1Mi"}})
        post(target, "v1", "PersistentVolumeClaim", f"c{number}", spec=CLAIM)
    restart_controllers(target)
    (manager,) = target.view.processes("controller-manager")
    assert 40_000 < target.costliest.cost < cost.EVENT_COST_MAX
    assert all(informer.synced for informer in manager.informers.values())
    assert len(manager.informers["persistentvolumes"].cache) == 200


def test_missed_events_are_handled_in_several_events(target):
    for number in range(200):
        post(target, "v1", "Service", f"s{number}", spec={"selector": {"a": "b"}, "ports": [{"port": 80}]})
    (manager,) = target.view.processes("controller-manager")
    informer = manager.informers["pods"]
    manager.client.close_watch(informer)
    for number in range(200):
        target.cluster.execute(pod_command(number))
        target.cluster.run(target.cluster.now + seconds(1) // 100)
    informer.on_connected()
    target.run(1)
    assert 40_000 < target.costliest.cost < 60_000
    assert sum(key.startswith("default/") for key in informer.cache) == 200


def pod_command(number: int) -> Any:
    pod = {"metadata": {"name": f"p{number}"}, "spec": {"containers": [CONTAINER], "schedulerName": "none"}}
    return parse_command(
        f"api {1_000 + number} POST /api/v1/namespaces/default/pods application/json {json.dumps(pod)}"
    )


def test_annotations_are_not_copied_into_many_files(target):
    items = [{"path": f"p{each}", "fieldRef": {"fieldPath": "metadata.annotations"}} for each in range(100)]
    add_pod(
        target,
        {"annotations": {"a": "x" * 100_000}},
        volumes=[{"name": "v", "downwardAPI": {"items": items}}],
    )
    assert "no space left on device" in events(target)


def test_the_environment_has_the_limit_of_linux(target):
    post(target, "v1", "ConfigMap", "a", data={"k": "x" * 100_000})
    env = [
        {"name": f"E{each}", "valueFrom": {"configMapKeyRef": {"name": "a", "key": "k"}}}
        for each in range(30)
    ]
    add_pod(target, containers=[CONTAINER | {"env": env}])
    assert "argument list too long" in statuses(target)


def test_the_variables_of_all_containers_of_a_node_are_limited(target):
    env = [{"name": "A", "value": "x" * 5_000}, {"name": "B", "value": "$(A)" * 50}]
    spec = workload(nodeName="worker-1", containers=[CONTAINER | {"env": env}])
    create(target, "apps/v1", "ReplicaSet", {"replicas": 50, **spec})
    for _ in range(5):
        target.run(3)
    assert "cannot allocate memory" in statuses(target)
    assert "running" in statuses(target)


def test_set_stops_before_its_patches_fill_the_memory(target):
    post(target, "v1", "ConfigMap", "a", data=labels(1_000))
    containers = [CONTAINER | {"name": f"c{number}"} for number in range(15)]
    for number in range(20):
        post(
            target,
            "apps/v1",
            "Deployment",
            f"d{number}",
            spec={"replicas": 0, **workload(containers=containers)},
        )
    spent = cost.meter.spent
    target.type("kubectl set env deploy --all --from=configmap/a")
    for _ in range(5):
        target.run(1)
    assert cost.meter.spent - spent < 20 * 15 * 1_000 * 3


def test_a_node_names_only_the_first_missing_resources(target):
    limits = {f"a.b/r{number}": "1" for number in range(100)}
    add_pod(target, containers=[CONTAINER | {"resources": {"limits": limits}}])
    assert statuses(target).count("Insufficient") == 10


def test_a_restarted_kubelet_prepares_its_pods_in_several_events(target):
    items = [{"path": "p", "fieldRef": {"fieldPath": "metadata.annotations"}}]
    spec = workload(nodeName="worker-1", volumes=[{"name": "v", "downwardAPI": {"items": items}}])
    spec["template"]["metadata"] = spec["template"]["metadata"] | {"annotations": labels(990)}
    spec["template"]["spec"]["containers"] = [CONTAINER | {"image": "shop/web:1"}]
    target.command("fault kill_process machine=worker-1 process=kubelet")
    create(target, "apps/v1", "ReplicaSet", {"replicas": 100, **spec})
    target.run(2)
    target.command("heal kill_process machine=worker-1 process=kubelet")
    for _ in range(5):
        target.run(2)
    kubelet = target.cluster.world.process("worker-1/kubelet")
    workers = [each for each in kubelet.pods.workers.values() if each.key.startswith("default/")]
    assert len(workers) == 100
    assert all(worker.are_volumes_ready for worker in workers)
    assert target.costliest.cost < 60_000


def test_the_containers_of_a_node_share_equal_variables(target):
    create(target, "apps/v1", "ReplicaSet", {"replicas": 2, **workload(nodeName="worker-1")})
    target.run(10)
    sandboxes = target.cluster.world.process("worker-1/containers").sandboxes.values()
    first, second = (each.processes["c"].config.env for each in sandboxes if "c" in each.processes)
    assert first
    assert all(one is other for one, other in zip(first, second, strict=True))
