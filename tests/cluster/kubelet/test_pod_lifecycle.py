"""What the kubelet reports about pods with unusual probes, volumes and restart policies."""

import pytest

from tests.cluster.kubelet.worlds import Small


def messages(small: Small) -> str:
    return "\n".join(event["message"] for event in small.call("list", "events", "default").body["items"])


def main_status(small: Small) -> dict:
    return small.pod("one")["status"]["containerStatuses"][0]


def test_the_status_and_its_conditions_name_the_generation_of_the_spec():
    small = Small()
    small.create("one", "nginx:1")
    small.run(10)
    small.call("patch", "pods", "one", "default", {"spec": {"activeDeadlineSeconds": 600}})
    small.run(1)

    assert small.pod("one")["status"]["observedGeneration"] == 2
    assert small.condition("pods", "one", "Ready", "default")["observedGeneration"] == 2


def test_the_first_readiness_probe_does_not_wait_for_its_interval():
    small = Small()
    small.create("one", "nginx:1", readinessProbe={"httpGet": {"port": 80}, "periodSeconds": 60})
    small.run(10)

    assert main_status(small)["ready"]


@pytest.mark.parametrize(
    ("probe", "message"),
    [
        ({"httpGet": {"port": "web"}}, 'strconv.Atoi: parsing "web": invalid syntax'),
        ({"exec": {"command": ["healthcheck"]}}, "executable file not found"),
    ],
)
def test_a_probe_that_cannot_be_carried_out_restarts_nothing(probe, message):
    small = Small()
    small.create("one", "nginx:1", livenessProbe=probe, readinessProbe=probe)
    small.run(90)

    assert (main_status(small)["ready"], main_status(small)["restartCount"]) == (False, 0)
    assert "Liveness probe errored and resulted in unknown state" in messages(small)
    assert message in messages(small)


@pytest.mark.parametrize(
    ("probe", "message"),
    [
        ({"httpGet": {"port": 80, "scheme": "HTTPS"}}, "server gave HTTP response to HTTPS client"),
        (
            {"httpGet": {"port": 80, "host": "localhost"}},
            "dial tcp localhost:80: connect: connection refused",
        ),
        ({"grpc": {"port": 80}}, "timeout: failed to connect service"),
    ],
)
def test_a_probe_fails_with_the_wrong_protocol_or_host(probe, message):
    small = Small()
    small.create("one", "nginx:1", readinessProbe=probe)
    small.run(20)

    assert not main_status(small)["ready"]
    assert message in messages(small)


def mount(small: Small, name: str, path: str, type_: str, script: str = "true") -> str:
    """Run a pod with a hostPath, and return its phase."""
    volumes = [{"name": "host", "hostPath": {"path": path, "type": type_}}]
    mounts = [{"name": "host", "mountPath": "/host"}]
    command = ["sh", "-c", script]
    small.create(
        name, "busybox:1", "worker-1", "Never", {"volumes": volumes}, volumeMounts=mounts, command=command
    )
    small.run(5)
    return small.pod(name)["status"]["phase"]


def test_a_host_path_must_be_what_its_type_says():
    small = Small()

    assert mount(small, "logs", "/var/log", "Directory") == "Succeeded"
    assert mount(small, "early", "/data", "Directory") == "Pending"
    assert "hostPath type check failed: /data is not a directory" in messages(small)
    assert mount(small, "maker", "/data", "DirectoryOrCreate", "echo tea > /host/menu") == "Succeeded"
    assert mount(small, "reader", "/data/menu", "File", "grep tea /host") == "Succeeded"
    assert mount(small, "wrong", "/data", "File") == "Pending"
    small.run(30)
    assert small.pod("early")["status"]["phase"] == "Succeeded"


def test_a_host_path_without_a_type_becomes_a_directory():
    small = Small()

    assert mount(small, "first", "/data", "") == "Succeeded"
    assert mount(small, "second", "/data", "Directory") == "Succeeded"


def test_the_host_paths_of_a_node_hold_more_than_one_volume_does():
    small = Small()
    fill = "x=0123456789; for i in $(seq 12); do x=$x$x; done; for f in a b c d; do echo $x > /host/$f; done"

    assert mount(small, "first", "/data/first", "DirectoryOrCreate", fill) == "Succeeded"
    assert mount(small, "second", "/data/second", "DirectoryOrCreate", fill) == "Succeeded"


def test_an_unknown_image_in_the_host_network_does_not_answer_for_other_pods():
    small, spec = Small(), {"hostNetwork": True}
    small.create("agent", "acme/agent:1", spec=spec)
    small.run(10)
    small.create("one", "nginx:1", spec=spec, readinessProbe={"httpGet": {"port": 81}})
    small.create("exporter", "acme/exporter:1", spec=spec, ports=[{"containerPort": 9100}])
    small.run(20)

    assert not main_status(small)["ready"]
    containers = small.world.process("worker-1/containers")
    reached = [containers.sandbox_at("192.168.0.1", port).pod for port in (80, 9100, 7000)]
    assert reached == ["default/one", "default/exporter", "default/agent"]


@pytest.mark.parametrize(("code", "is_restarted"), [(42, True), (1, False)])
def test_the_restart_rules_of_a_container_override_the_policy_of_its_pod(code, is_restarted):
    small = Small()
    rules = [{"action": "Restart", "exitCodes": {"operator": "In", "values": [42]}}]
    command = ["sh", "-c", f"exit {code}"]
    small.create("one", "busybox:1", command=command, restartPolicy="Never", restartPolicyRules=rules)
    small.run(10)

    assert bool(main_status(small)["restartCount"]) == is_restarted
    assert small.pod("one")["status"]["phase"] == ("Running" if is_restarted else "Failed")


def test_the_host_name_can_be_the_full_name():
    small = Small()
    small.create("one", "nginx:1", spec={"subdomain": "tea", "setHostnameAsFQDN": True})
    small.run(10)
    containers, uid = small.world.process("worker-1/containers"), small.pod("one")["metadata"]["uid"]

    assert containers.exec(uid, "main", ("hostname",)).stdout == "one.tea.default.svc.cluster.local\n"


def test_the_lease_of_a_node_belongs_to_the_node():
    small = Small()
    small.run(15)
    lease = small.call("get", "leases", "worker-1", "kube-node-lease").body

    assert [owner["kind"] for owner in lease["metadata"]["ownerReferences"]] == ["Node"]


def test_a_node_that_is_ready_again_says_so():
    small = Small()
    small.machine().power_off()
    small.run(70)
    small.machine().power_on()
    small.run(30)

    assert "Node worker-1 status is now: NodeReady" in messages(small)


@pytest.mark.parametrize(("mode", "reason"), [(0o644, "StartError"), (0o755, "Completed")])
def test_a_script_from_a_config_map_needs_a_mode_that_lets_it_run(mode, reason):
    small = Small()
    metadata = {"name": "scripts", "namespace": "default"}
    scripts = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"a.sh": "#!/bin/sh"}}
    small.call("create", "configmaps", scripts)
    spec = {"volumes": [{"name": "scripts", "configMap": {"name": "scripts", "defaultMode": mode}}]}
    mounts = [{"name": "scripts", "mountPath": "/scripts"}]
    small.create(
        "one", "busybox:1", "worker-1", "Never", spec, volumeMounts=mounts, command=["/scripts/a.sh"]
    )
    small.run(10)

    assert main_status(small)["state"]["terminated"]["reason"] == reason
