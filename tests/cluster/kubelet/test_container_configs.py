"""What a container gets from its pod and from the objects to which the pod refers."""

import pytest

from k8sarch.cluster.kubelet.container_configs import Expansion, allocate_config
from k8sarch.cluster.kubelet.sources import Unavailable
from tests.cluster.kubelet.worlds import Small


def config(small, name):
    """The configuration with which the kubelet would now start the container of a pod."""
    kubelet = small.world.process("worker-1/kubelet")
    worker = next(worker for worker in kubelet.pods.workers.values() if worker.key == f"default/{name}")
    return allocate_config(kubelet, worker, worker.containers["main"])


def store(small, resource, kind, name, **content):
    metadata = {"name": name, "namespace": "default"}
    document = {"apiVersion": "v1", "kind": kind, "metadata": metadata, **content}
    assert small.call("create", resource, document).ok


def mount_config_map(small, name, **source):
    """Create a pod with the ConfigMap app mounted at /v."""
    volumes = [{"name": "v", "configMap": {"name": "app", **source}}]
    small.create(name, "nginx:1", volumeMounts=[{"name": "v", "mountPath": "/v"}], spec={"volumes": volumes})


def test_variables_are_resolved_in_their_order():
    small = Small()
    store(small, "configmaps", "ConfigMap", "app", data={"COLOR": "green", "SIZE": "4"})
    store(small, "secrets", "Secret", "login", stringData={"user": "ann"})
    store(small, "services", "Service", "my-db", spec={"clusterIP": "10.96.0.77", "ports": [{"port": 5432}]})
    small.create(
        "one",
        "nginx:1",
        command=["serve", "$(COLOR)", "$$(COLOR)", "$(UNKNOWN)"],
        envFrom=[{"configMapRef": {"name": "app"}}, {"prefix": "L_", "secretRef": {"name": "login"}}],
        env=[
            {"name": "SIZE", "value": "5"},
            {"name": "BOTH", "value": "$(SIZE) $(L_user)"},
            {"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "login", "key": "user"}}},
            {"name": "GONE", "valueFrom": {"configMapKeyRef": {"name": "no", "key": "x", "optional": True}}},
            {"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
            {"name": "CORES", "valueFrom": {"resourceFieldRef": {"resource": "limits.cpu"}}},
        ],
    )
    small.run(10)

    found = config(small, "one")
    values = dict(found.env)
    assert found.command == ("serve", "green", "$(COLOR)", "$(UNKNOWN)")
    assert values["MY_DB_SERVICE_HOST"] == "10.96.0.77"
    assert values["MY_DB_PORT_5432_TCP"] == "tcp://10.96.0.77:5432"
    assert {
        name: value for name, value in values.items() if not name.startswith(("KUBERNETES_", "MY_DB_"))
    } == {
        "COLOR": "green",
        "SIZE": "5",
        "L_user": "ann",
        "BOTH": "5 ann",
        "KEY": "ann",
        "POD": "one",
        "CORES": "4",
    }
    assert small.pod("one")["status"]["phase"] == "Running"


def test_a_missing_key_keeps_the_container_waiting_until_it_is_there():
    small = Small()
    store(small, "configmaps", "ConfigMap", "app", data={"a": "1"})
    chosen = {"configMapKeyRef": {"name": "app", "key": "b"}}
    small.create("one", "nginx:1", env=[{"name": "B", "valueFrom": chosen}])
    small.run(10)

    waiting = small.pod("one")["status"]["containerStatuses"][0]["state"]["waiting"]
    message = "couldn't find key b in ConfigMap default/app"
    assert waiting == {"reason": "CreateContainerConfigError", "message": message}

    small.call("patch", "configmaps", "app", "default", {"data": {"b": "2"}})
    small.run(20)
    assert small.pod("one")["status"]["phase"] == "Running"
    assert dict(config(small, "one").env)["B"] == "2"


def test_a_missing_volume_is_reported_and_tried_again():
    small = Small()
    mount_config_map(small, "one", items=[{"key": "a", "path": "x/a.txt"}])
    small.run(10)

    events = small.call("list", "events", "default").body["items"]
    assert [(event["reason"], event["message"]) for event in events if event["type"] == "Warning"] == [
        ("FailedMount", 'MountVolume.SetUp failed for volume "v" : configmap "app" not found')
    ]
    state = small.pod("one")["status"]["containerStatuses"][0]["state"]
    assert state["waiting"]["reason"] == "ContainerCreating"

    store(small, "configmaps", "ConfigMap", "app", data={"a": "1", "b": "2"})
    small.run(20)
    mount = config(small, "one").mounts[0]
    assert (mount.path, mount.files, mount.is_read_only) == ("/v", (("x/a.txt", "1"),), True)
    assert small.pod("one")["status"]["phase"] == "Running"


def test_mounted_files_follow_their_source_within_a_minute():
    small = Small()
    store(small, "configmaps", "ConfigMap", "app", data={"a": "1"})
    mount_config_map(small, "one")
    small.run(10)
    uid, containers = small.pod("one")["metadata"]["uid"], small.world.process("worker-1/containers")
    assert containers.exec(uid, "main", ("cat", "/v/a")).stdout == "1"

    small.call("patch", "configmaps", "app", "default", {"data": {"a": "2"}})
    small.run(5)
    assert containers.exec(uid, "main", ("cat", "/v/a")).stdout == "1"
    small.run(60)
    assert containers.exec(uid, "main", ("cat", "/v/a")).stdout == "2"


def test_hooks_run_after_the_start_and_before_the_end():
    small = Small()
    lifecycle = {
        "postStart": {"exec": {"command": ["sh", "-c", "echo hello > /tmp/note"]}},
        "preStop": {"sleep": {"seconds": 8}},
    }
    small.create("one", "nginx:1", lifecycle=lifecycle)
    small.run(10)
    uid, containers = small.pod("one")["metadata"]["uid"], small.world.process("worker-1/containers")
    assert containers.exec(uid, "main", ("cat", "/tmp/note")).stdout == "hello\n"

    small.delete("one")
    small.run(7)
    assert small.has_pod("one")
    small.run(3)
    assert not small.has_pod("one")


def test_a_container_that_must_not_run_as_root_waits():
    small = Small()
    small.create("one", "nginx:1", securityContext={"runAsNonRoot": True})
    small.create("two", "nginx:1", securityContext={"runAsNonRoot": True, "runAsUser": 1000})
    small.create("three", "nginx:9", imagePullPolicy="Never")
    small.run(10)

    waiting = small.pod("one")["status"]["containerStatuses"][0]["state"]["waiting"]
    assert waiting["reason"] == "CreateContainerConfigError"
    assert waiting["message"].startswith('container has runAsNonRoot and image will run as root (pod: "one_')
    assert small.pod("two")["status"]["phase"] == "Running"
    waiting = small.pod("three")["status"]["containerStatuses"][0]["state"]["waiting"]
    assert waiting["reason"] == "ErrImageNeverPull"


def test_every_container_finds_its_name_and_its_namespace():
    small = Small()
    small.create("one", "nginx:1")
    small.run(10)

    uid, containers = small.pod("one")["metadata"]["uid"], small.world.process("worker-1/containers")
    hosts = containers.exec(uid, "main", ("cat", "/etc/hosts")).stdout
    assert hosts.startswith("# Kubernetes-managed hosts file.") and "\tone\n" in hosts
    account = "/var/run/secrets/kubernetes.io/serviceaccount"
    assert containers.exec(uid, "main", ("ls", account)).stdout == "ca.crt\nnamespace\ntoken\n"
    assert containers.exec(uid, "main", ("cat", f"{account}/namespace")).stdout == "default"


def test_the_size_of_expanded_references_is_limited():
    values = {"A": "x" * 1000}
    with pytest.raises(Unavailable, match="argument list too long"):
        Expansion().of("$(A)" * 300, values)
