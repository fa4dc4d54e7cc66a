"""Workloads of every kind for the swarm, which creates, changes and deletes them.

`KINDS` has one function for each group of kinds. It returns a `Workload`.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import orjson

from k8sarch.cluster.kernel.clock import ms, seconds
from k8sarch.cluster.kernel.rng import Rng

PRESENT_MAX = 7  # workloads at a time
LAB = "lab"  # the namespaces that come and go are lab-1, lab-2, …


@dataclass
class Workload:
    """A group of objects with the commands that act on it.

    One of `changes` is drawn at a time, and can have several lines. `to_complete` runs before the final
    check, because the workload might never settle without it. `to_delete` removes the objects.
    """

    name: str
    manifests: list[dict[str, Any]]
    changes: list[str] = field(default_factory=list)
    to_complete: list[str] = field(default_factory=list)
    to_delete: list[str] = field(default_factory=list)


def container(image: str = "nginx", command: str = "", cpu: str = "", **more: Any) -> dict[str, Any]:
    """A container, which can run a shell command."""
    if command:
        more["command"] = ["sh", "-c", command]
    if cpu:
        more["resources"] = {"requests": {"cpu": cpu}}
    return {"name": "main", "image": image, **more}


def template(name: str, *containers: dict[str, Any], **spec: Any) -> dict[str, Any]:
    """The template of pods with the label app=NAME."""
    return {"metadata": {"labels": {"app": name}}, "spec": {"containers": list(containers), **spec}}


def apps_object(kind: str, name: str, pod: dict[str, Any], **spec: Any) -> dict[str, Any]:
    """A Deployment, StatefulSet or DaemonSet."""
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": {"name": name},
        "spec": {"selector": {"matchLabels": {"app": name}}, "template": pod, **spec},
    }


def service(name: str, app: str, **spec: Any) -> dict[str, Any]:
    """A Service for port 80 of an application."""
    return {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name},
        "spec": {"selector": {"app": app}, "ports": [{"port": 80}], **spec},
    }


def budget(name: str, **spec: Any) -> dict[str, Any]:
    """A PodDisruptionBudget for an application."""
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name},
        "spec": {"selector": {"matchLabels": {"app": name}}, **spec},
    }


def stateful_set(rng: Rng, name: str) -> Workload:
    """A StatefulSet with claims, which is scaled, updated, and loses pods."""
    policy = {
        "whenDeleted": rng.pick(("Retain", "Delete")),
        "whenScaled": rng.pick(("Retain", "Delete")),
    }
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec: dict[str, Any] = {
        "serviceName": name,
        "replicas": 1 + rng.below(3),
        "podManagementPolicy": rng.pick(("OrderedReady", "Parallel")),
        "persistentVolumeClaimRetentionPolicy": policy,
    }
    if rng.below(3):
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
    return Workload(
        name,
        [
            apps_object("StatefulSet", name, template(name, container()), **spec),
            service(name, name, clusterIP="None"),
        ],
        [
            *(f"kubectl scale statefulset {name} --replicas={count}" for count in (0, 1, 3, 4)),
            f"kubectl set image statefulset/{name} main=nginx:1.27",
            f"kubectl set image statefulset/{name} main=nginx:1.26",
            f"kubectl delete pod {name}-0",
            f"kubectl exec {name}-0 -- sh -c 'echo here > /tmp/note; cat /tmp/note'",
        ],
        to_delete=[f"kubectl delete statefulset {name} --cascade={rng.pick(('background', 'foreground'))}"],
    )


def rollout(rng: Rng, name: str) -> Workload:
    """A Deployment whose rollouts can get stuck, and which is scaled meanwhile."""
    surge, unavailable = rng.pick(((3, 2), ("25%", "25%"), (0, 1), (2, 0)))
    strategy = {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}
    image = f"kubectl set image deployment/{name} main=nginx:"
    scale = f"kubectl scale deployment {name} --replicas="
    return Workload(
        name,
        [apps_object("Deployment", name, template(name, container()), replicas=8, strategy=strategy)],
        [
            f"{image}1.27",
            f"{image}no-such-tag\n{scale}4",
            f"{scale}8",
            f"kubectl rollout undo deployment/{name}",
        ],
        [f"{image}1.27"],
        [f"kubectl delete deployment {name}"],
    )


def daemon_set(rng: Rng, name: str) -> Workload:
    """A DaemonSet with rolling updates."""
    surge = {"maxSurge": 1, "maxUnavailable": 0} if rng.below(2) else {"maxUnavailable": 1 + rng.below(2)}
    strategy = {"type": "RollingUpdate", "rollingUpdate": surge}
    return Workload(
        name,
        [apps_object("DaemonSet", name, template(name, container()), updateStrategy=strategy)],
        [
            f"kubectl set image daemonset/{name} main=nginx:1.27",
            f"kubectl rollout restart daemonset {name}",
            f"kubectl delete pods -l app={name}",
        ],
        to_delete=[f"kubectl delete daemonset {name}"],
    )


def job(rng: Rng, name: str) -> Workload:
    """A Job: plain or indexed, with pods that succeed, or that fail some of the time."""
    command = rng.pick(
        ("sleep 5", "sleep 45", "sleep 20; exit 1", 'sleep 5; test "$JOB_COMPLETION_INDEX" != 1', "true")
    )
    spec: dict[str, Any] = {
        "completions": 1 + rng.below(6),
        "parallelism": 1 + rng.below(3),
        "backoffLimit": rng.pick((0, 1, 3)),
        "template": {
            "spec": {
                "restartPolicy": rng.pick(("Never", "Never", "OnFailure")),
                "containers": [container("busybox", command)],
            }
        },
    }
    if rng.below(2):
        spec["completionMode"] = "Indexed"
        if rng.below(3) == 0:
            spec["template"]["spec"]["restartPolicy"] = "Never"
            spec["backoffLimitPerIndex"] = 1
            del spec["backoffLimit"]
    if rng.below(4) == 0:
        spec["ttlSecondsAfterFinished"] = 30
    if rng.below(4) == 0:
        spec["podReplacementPolicy"] = "Failed"
    return Workload(
        name,
        [{"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec}],
        [
            f"""kubectl patch job {name} -p '{{"spec":{{"suspend":true}}}}'""",
            f"""kubectl patch job {name} -p '{{"spec":{{"suspend":false}}}}'""",
            f"""kubectl patch job {name} -p '{{"spec":{{"parallelism":{1 + rng.below(4)}}}}}'""",
            f"kubectl delete pods -l job-name={name}",
        ],
        [f"""kubectl patch job {name} -p '{{"spec":{{"suspend":false}}}}'"""],
        [f"kubectl delete job {name}"],
    )


def cron_job(rng: Rng, name: str) -> Workload:
    """A CronJob whose Jobs last longer than its period, or shorter."""
    command = f"sleep {rng.pick((5, 30, 100))}"
    pod = {"spec": {"restartPolicy": "Never", "containers": [container("busybox", command)]}}
    spec = {
        "schedule": "*/1 * * * *",
        "concurrencyPolicy": rng.pick(("Allow", "Forbid", "Replace")),
        "successfulJobsHistoryLimit": rng.below(3),
        "jobTemplate": {"spec": {"template": pod}},
    }
    return Workload(
        name,
        [{"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": name}, "spec": spec}],
        [f"kubectl create job {name}-by-hand --from=cronjob/{name}"],
        [f"""kubectl patch cronjob {name} -p '{{"spec":{{"suspend":true}}}}'"""],
        [f"kubectl delete cronjob {name}"],
    )


def replication_controller(rng: Rng, name: str) -> Workload:
    """A ReplicationController."""
    spec = {
        "replicas": 1 + rng.below(3),
        "selector": {"app": name},
        "template": template(name, container()),
    }
    return Workload(
        name,
        [{"apiVersion": "v1", "kind": "ReplicationController", "metadata": {"name": name}, "spec": spec}],
        [f"kubectl scale rc {name} --replicas={count}" for count in (0, 2, 4)]
        + [f"kubectl delete pods -l app={name}"],
        to_delete=[f"kubectl delete rc {name}"],
    )


def autoscaled(rng: Rng, name: str) -> Workload:
    """A Deployment with a HorizontalPodAutoscaler."""
    busy = rng.below(2)
    image = container("polinux/stress", cpu="100m") if busy else container(cpu="100m")
    if busy:
        image["command"] = ["stress", "--cpu", "1"]
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    scaler = {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": name},
        "spec": {"minReplicas": 2, "maxReplicas": 4, "scaleTargetRef": target},
    }
    return Workload(
        name,
        [apps_object("Deployment", name, template(name, image), replicas=1), scaler],
        [f"kubectl scale deployment {name} --replicas={count}" for count in (1, 3, 6)],
        to_delete=[f"kubectl delete deployment {name}", f"kubectl delete hpa {name}"],
    )


def budgeted(rng: Rng, name: str) -> Workload:
    """A StatefulSet with a PodDisruptionBudget, whose pods are evicted."""
    limit = rng.pick(({"minAvailable": 2}, {"maxUnavailable": 1}, {"minAvailable": "50%"}))
    pods = apps_object(
        "StatefulSet", name, template(name, container()), replicas=3, podManagementPolicy="Parallel"
    )
    return Workload(
        name,
        [pods, budget(name, **limit)],
        ["\n".join(evict(f"{name}-{place}") for place in places) for places in ((0, 1), (1, 2), (2,))],
        to_delete=[f"kubectl delete statefulset {name}", f"kubectl delete pdb {name}"],
    )


def evict(pod: str) -> str:
    """The command that evicts a pod."""
    path = f"/api/v1/namespaces/default/pods/{pod}/eviction"
    return f'api 1000 POST {path} application/json {{"metadata": {{"name": "{pod}"}}}}'


def disks(rng: Rng, name: str) -> Workload:
    """Two volumes for three claims, of which some are given back."""
    disk = {
        "storageClassName": name,
        "capacity": {"storage": "2Gi"},
        "accessModes": ["ReadWriteOnce"],
        "hostPath": {"path": f"/tmp/{name}"},
        "persistentVolumeReclaimPolicy": rng.pick(("Retain", "Recycle")),
    }
    claim = {
        "storageClassName": name,
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
    }
    volumes = [
        {
            "apiVersion": "v1",
            "kind": "PersistentVolume",
            "metadata": {"name": f"{name}-{index}"},
            "spec": disk,
        }
        for index in range(2)
    ]
    claims = [
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": f"{name}-{index}"},
            "spec": claim,
        }
        for index in range(3)
    ]
    return Workload(
        name,
        [*volumes, *claims],
        [
            *(f"kubectl delete pvc {name}-{index}" for index in range(3)),
            apply_command(*claims),
            apply_command(*volumes),
        ],
        to_delete=[f"kubectl delete pvc {name}-0 {name}-1 {name}-2", f"kubectl delete pv {name}-0 {name}-1"],
    )


def late(rng: Rng, name: str) -> Workload:
    """Pods whose ConfigMap, Secret and claim come after them."""
    volumes = [
        {"name": "settings", "configMap": {"name": name}},
        {"name": "data", "persistentVolumeClaim": {"claimName": name}},
    ]
    main = container(
        volumeMounts=[
            {"name": "settings", "mountPath": "/etc/settings"},
            {"name": "data", "mountPath": "/data"},
        ],
        env=[{"name": "KEY", "valueFrom": {"secretKeyRef": {"name": name, "key": "key"}}}],
    )
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    comes = [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"color": "green"}},
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": {"key": "1"}},
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": claim},
    ]
    lines = [apply_command(each) for each in comes]
    return Workload(
        name,
        [
            apps_object(
                "Deployment",
                name,
                template(name, main, volumes=volumes),
                replicas=1,
                strategy={"type": "Recreate"},
            )
        ],
        [*lines, f"kubectl delete pvc {name}", f"kubectl delete pods -l app={name}"],
        [f"kubectl delete pods -l app={name}", *lines],  # a deleted claim stays while a pod uses it
        [f"kubectl delete deployment {name}", f"kubectl delete pvc {name}"],
    )


def equipped(rng: Rng, name: str) -> Workload:
    """A Deployment whose pods have probes, hooks, init containers, sidecars and volumes, and whose rollouts
    are broken, paused and undone."""
    probe = rng.pick(
        ({"httpGet": {"path": "/", "port": 80}}, {"exec": {"command": ["true"]}}, {"tcpSocket": {"port": 80}})
    )
    main = container(
        readinessProbe={**probe, "periodSeconds": 2},
        livenessProbe={**probe, "initialDelaySeconds": 3},
        volumeMounts=[{"name": "scratch", "mountPath": "/scratch"}],
    )
    if rng.below(2):
        main["startupProbe"] = {**probe, "periodSeconds": 1, "failureThreshold": 30}
    if rng.below(2):
        main["lifecycle"] = {"preStop": {"exec": {"command": ["sleep", "3"]}}}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    scratch = rng.pick(({"emptyDir": {}}, {"ephemeral": {"volumeClaimTemplate": {"spec": claim}}}))
    first = [{"name": "first", "image": "busybox", "command": ["sleep", "2"]}]
    beside = [{"name": "beside", "image": "busybox", "command": ["sleep", "9999"], "restartPolicy": "Always"}]
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": name}}}
    apart = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 9, "podAffinityTerm": term}]}
    pod = template(
        name,
        main,
        initContainers=rng.pick((first, beside, first + beside, [])),
        volumes=[{"name": "scratch", **scratch}],
        terminationGracePeriodSeconds=rng.pick((1, 10, 30)),
        affinity={"podAntiAffinity": apart},
    )
    strategy = rng.pick(
        (
            {"type": "Recreate"},
            {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}},
            {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": "100%", "maxUnavailable": 0}},
        )
    )
    good = f"kubectl set image deployment/{name} main=nginx"
    resumed = f"kubectl rollout resume deployment {name}"
    return Workload(
        name,
        [
            apps_object(
                "Deployment", name, pod, replicas=3, strategy=strategy, minReadySeconds=rng.pick((0, 5))
            )
        ],
        [
            f"kubectl set image deployment/{name} main=nginx:no-such-tag",
            f"kubectl set image deployment/{name} main=nginx:1.27",
            f"kubectl rollout undo deployment {name}",
            f"kubectl rollout pause deployment {name}",
            resumed,
            f"kubectl rollout restart deployment {name}",
            f"kubectl scale deployment {name} --replicas={rng.below(6)}",
            f"kubectl set env deployment/{name} COLOR=green",
            good,
        ],
        [resumed, good],
        [f"kubectl delete deployment {name} --cascade={rng.pick(('background', 'foreground'))}"],
    )


def urgent(rng: Rng, name: str) -> Workload:
    """Deployments of low and high priority that do not fit together."""
    low = apps_object("Deployment", name, template(name, container("pause", cpu="600m")), replicas=2)
    urgent_pod = template(f"{name}-urgent", container("pause", cpu="1500m"), priorityClassName="urgent")
    high = apps_object("Deployment", f"{name}-urgent", urgent_pod, replicas=1)
    priority = {
        "apiVersion": "scheduling.k8s.io/v1",
        "kind": "PriorityClass",
        "metadata": {"name": "urgent"},
        "value": 1000,
    }
    return Workload(
        name,
        [priority, low, high, budget(name)],
        [
            f"kubectl scale deployment {name} --replicas={2 + rng.below(8)}",
            f"kubectl scale deployment {name}-urgent --replicas={rng.below(4)}",
            f"kubectl delete pods -l app={name}-urgent",
        ],
        to_complete=[apply_command(priority)],  # its creation can get lost alone
        to_delete=[f"kubectl delete deployment {name} {name}-urgent", f"kubectl delete pdb {name}"],
    )


def network(rng: Rng, name: str) -> Workload:
    """Services of all types, an Ingress and a NetworkPolicy for one Deployment."""
    path = {"path": "/", "pathType": "Prefix", "backend": {"service": {"name": name, "port": {"number": 80}}}}
    ingress = {"metadata": {"name": name}, "spec": {"rules": [{"http": {"paths": [path]}}]}}
    policy = {"podSelector": {"matchLabels": {"app": name}}, "ingress": [{"ports": [{"port": 80}]}]}
    outside = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": f"{name}-outside"},
        "spec": {"type": "ExternalName", "externalName": "example.com"},
    }
    return Workload(
        name,
        [
            apps_object("Deployment", name, template(name, container()), replicas=2),
            service(name, name, sessionAffinity="ClientIP"),
            service(f"{name}-node", name, type="NodePort"),
            service(f"{name}-edge", name, type="LoadBalancer", externalTrafficPolicy="Local"),
            outside,
            {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", **ingress},
            {
                "apiVersion": "networking.k8s.io/v1",
                "kind": "NetworkPolicy",
                "metadata": {"name": name},
                "spec": policy,
            },
        ],
        [
            f"kubectl exec deploy/{name} -- curl -s http://{name}",
            f"kubectl scale deployment {name} --replicas={rng.below(5)}",
            f"""kubectl patch service {name} -p '{{"spec":{{"type":"NodePort"}}}}'""",
            f"""kubectl patch service {name}-node -p '{{"spec":{{"type":"ClusterIP"}}}}'""",
            f"kubectl delete networkpolicy {name}",
        ],
        to_delete=[
            f"kubectl delete service {name} {name}-node {name}-edge {name}-outside",
            f"kubectl delete ingress {name}",
            f"kubectl delete deployment {name} --cascade=foreground",
        ],
    )


def custom(rng: Rng, name: str) -> Workload:
    """A custom kind, with objects that have a finalizer."""
    plural = f"{name.replace('-', '')}s"
    group = "example.com"
    schema = {
        "type": "object",
        "properties": {"spec": {"type": "object", "properties": {"size": {"type": "integer", "default": 1}}}},
    }
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"plural": plural, "kind": plural.capitalize()}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {"group": group, "scope": "Namespaced", "names": names, "versions": [version]},
    }
    path = f"/apis/{group}/v1/namespaces/default/{plural}"
    made = {"metadata": {"name": "one", "finalizers": ["example.com/tidy"]}, "spec": {}}
    freed = f'api 1011 PATCH {path}/one application/merge-patch+json {{"metadata": {{"finalizers": null}}}}'
    return Workload(
        name,
        [definition],
        [
            f"api 1010 POST {path} application/json {orjson.dumps(made).decode()}",
            f'api 1012 POST {path} application/json {{"metadata": {{"name": "two"}}}}',
            f"api 1013 DELETE {path}/one application/json",
            freed,
        ],
        [freed],
        [freed, f"kubectl delete crd {plural}.{group}"],
    )


def lab_namespace(rng: Rng, name: str) -> Workload:
    """A namespace with a quota and several workloads, which is deleted as a whole."""
    named = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
    hard = {"pods": str(3 + rng.below(4)), "count/deployments.apps": "2", "requests.cpu": "1"}
    quota = {
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": "few", "namespace": name},
        "spec": {"hard": hard},
    }
    content = [
        apps_object("Deployment", "web", template("web", container(cpu="100m")), replicas=2 + rng.below(4)),
        apps_object("StatefulSet", "db", template("db", container(cpu="100m")), replicas=2),
        apps_object("DaemonSet", "agent", template("agent", container(cpu="50m"))),
        service("web", "web"),
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"color": "red"}},
        {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": "kept", "finalizers": ["example.com/kept"]},
        },
    ]
    freed = f"""kubectl patch configmap kept -n {name} -p '{{"metadata":{{"finalizers":null}}}}'"""
    wider = orjson.dumps({"spec": {"hard": {"pods": str(3 + rng.below(6))}}}).decode()
    return Workload(
        name,
        [named, quota],
        [
            apply_command(*content, namespace=name),
            apply_command(*content[:2], namespace=name),
            f"kubectl scale deployment web -n {name} --replicas={rng.below(7)}",
            f"kubectl patch quota few -n {name} -p '{wider}'",
            f"kubectl delete pods --all -n {name}",
        ],
        [freed],
        [f"kubectl delete namespace {name}", freed],
    )


def shared(rng: Rng, name: str) -> Workload:
    """A Deployment that two managers change with server-side apply."""
    path = f"/apis/apps/v1/namespaces/default/deployments/{name}"
    mine = apps_object("Deployment", name, template(name, container()), replicas=2)
    theirs = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "labels": {"team": "blue"}},
        "spec": {"replicas": 1 + rng.below(3)},
    }
    plain = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}}

    def by(manager: str, document: dict[str, Any], force: bool = False) -> str:
        options = f"fieldManager={manager}{'&force=true' if force else ''}"
        return (
            f"api 1020 PATCH {path}?{options} application/apply-patch+yaml {orjson.dumps(document).decode()}"
        )

    return Workload(
        name,
        [mine],
        [
            by("mine", mine),
            by("mine", mine, force=True),
            by("theirs", theirs),
            by("theirs", theirs, force=True),
            by("theirs", plain),
            f"kubectl label deployment {name} team=red --overwrite",
        ],
        to_delete=[
            f"kubectl delete deployment {name} --cascade=orphan",
            f"kubectl delete rs,pods -l app={name}",
        ],
    )


def greedy(rng: Rng, name: str) -> Workload:
    """Pods that fill the disk of their node, or exceed a limit of their own."""
    size = 20 + rng.below(60)
    files = {"name": "files", "emptyDir": {"sizeLimit": f"{rng.pick((10, 90))}Gi"}}
    writer = container(
        "busybox",
        f"fallocate -l {size}G /files/data; sleep 3000",
        volumeMounts=[{"name": "files", "mountPath": "/files"}],
    )
    metadata = {"name": name, "labels": {"app": name}}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": metadata,
        "spec": {"containers": [writer], "volumes": [files]},
    }
    return Workload(
        name,
        [pod],
        [
            f"kubectl exec {name} -- rm /files/data",
            apply_command({**pod, "metadata": {**metadata, "name": f"{name}-2"}}),
        ],
        to_delete=[f"kubectl delete pods -l app={name}"],
    )


def hooked(rng: Rng, name: str) -> Workload:
    """A Deployment whose pods a webhook changes, as long as its own pod answers."""
    rules = """
      - if: "!has(object.metadata.annotations)"
        patch: [{op: add, path: /metadata/annotations, value: {by: hook}}]
      - {if: "object.metadata.name.endsWith('z')", deny: no name may end with z}
    """
    program = f"{name}-policy"
    slowness = rng.pick((1, 500, 4000))
    server = service(program, program)
    server["spec"]["ports"] = [{"port": 443, "targetPort": 8443}]
    webhook = {
        "name": "pods.example.com",
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
        "clientConfig": {"service": {"name": program, "namespace": "default"}},
        "rules": [
            {"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}
        ],
        "objectSelector": {"matchLabels": {"app": name}},
        "failurePolicy": rng.pick(("Fail", "Ignore")),
        "timeoutSeconds": 3,
    }
    kind = rng.pick(("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"))
    if kind.startswith("Mutating"):
        webhook["reinvocationPolicy"] = rng.pick(("Never", "IfNeeded"))
    else:
        rules = rules.replace("patch: [", "warn: [")
    configuration = {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": kind,
        "metadata": {"name": name},
        "webhooks": [webhook],
    }

    def backend(cpu_ms: int) -> list[dict[str, Any]]:
        env = [{"name": "RULES", "value": rules}, {"name": "CPU_MS", "value": str(cpu_ms)}]
        return [apps_object("Deployment", program, template(program, container("policy:1", env=env))), server]

    return Workload(
        name,
        [
            *backend(slowness),
            configuration,
            apps_object("Deployment", name, template(name, container()), replicas=2),
        ],
        [
            f"kubectl scale deployment {name} --replicas={rng.below(5)}",
            f"kubectl delete pods -l app={name}",
            f"kubectl delete pods -l app={program}",
            f"kubectl set env deployment/{program} CPU_MS=1",
        ],
        # The webhook blocks new pods if its backend is too slow, or is missing because of a fault.
        [apply_command(*backend(1))],
        [
            f"kubectl delete {kind.lower()} {name}",
            f"kubectl delete deployment {name} {program}",
            f"kubectl delete service {program}",
        ],
    )


KINDS: dict[str, Callable[[Rng, str], Workload]] = {
    "sts": stateful_set,
    "daemon": daemon_set,
    "job": job,
    "cron": cron_job,
    "rc": replication_controller,
    "scaled": autoscaled,
    "budget": budgeted,
    "disk": disks,
    "late": late,
    "equipped": equipped,
    "urgent": urgent,
    "net": network,
    "custom": custom,
    LAB: lab_namespace,
    "shared": shared,
    "greedy": greedy,
    "hooked": hooked,
    "rollout": rollout,
}


def apply_command(*documents: dict[str, Any], namespace: str = "") -> str:
    """The command that applies these manifests."""
    flag = f" -n {namespace}" if namespace else ""  # with it, kubectl refuses objects of other namespaces
    return f"kubectl apply{flag} -f - {orjson.dumps(documents).decode()}"


class WorkloadGenerator:
    """Draws the next command that creates, changes or deletes a workload. `kinds` are keys of `KINDS`."""

    def __init__(self, rng: Rng, kinds: tuple[str, ...]) -> None:
        self.rng = rng
        self.kinds = kinds
        self.first = rng.below(100)
        self.count = 0
        self.present: list[Workload] = []
        self.deleted: list[Workload] = []
        self.planned: list[str] = []

    def pause(self) -> int:
        """How long until the next command."""
        return ms(500) if self.planned else seconds(1) + self.rng.below(seconds(30))

    def next(self) -> str:
        """The next command."""
        rng = self.rng
        if not self.planned:
            if not self.present or (len(self.present) < PRESENT_MAX and rng.below(100) < 40):
                self.create()
            elif rng.below(100) < 15:
                self.deleted.append(self.present.pop(rng.below(len(self.present))))
                self.planned += self.deleted[-1].to_delete
            else:
                self.planned += rng.pick(rng.pick(self.present).changes).splitlines()
        return self.planned.pop(0)

    def create(self) -> None:
        """Plan another workload. The kinds take turns, so that a short run has many of them."""
        self.count += 1
        kind = self.kinds[(self.first + self.count) % len(self.kinds)]
        workload = KINDS[kind](self.rng, f"{kind}-{self.count}")
        self.present.append(workload)
        self.planned.append(apply_command(*workload.manifests))

    def completion(self) -> list[str]:
        """Return the commands that let all workloads settle. Deletions are repeated, in case they failed."""
        lines = [line for workload in self.present for line in workload.to_complete]
        return lines + [line for workload in self.deleted for line in workload.to_delete]
