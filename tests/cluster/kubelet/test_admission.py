"""The kubelet has the last word on what fits."""

import pytest

from k8sarch.cluster.kubelet.admission import check_free_capacity, pod_requests
from tests.cluster.kubelet.worlds import Small


def pod(cpu):
    """A pod that asks for that much."""
    return {
        "spec": {"containers": [{"name": "main", "resources": {"requests": {"cpu": cpu, "memory": "1Gi"}}}]}
    }


def test_what_fits_is_not_refused():
    assert check_free_capacity(pod_requests(pod("4")), {}) is None


def test_what_does_not_fit_is_refused_in_upstreams_words():
    reason, message = check_free_capacity(pod_requests(pod("3")), pod_requests(pod("1500m")))

    assert reason == "OutOfcpu"
    assert message.startswith("Node didn't have enough resource: cpu, ")
    assert message.endswith("requested: 3000, used: 1500, capacity: 4000")


def test_one_pod_too_many():
    assert check_free_capacity(pod_requests(pod("0")), {"pods": 110_000})[0] == "OutOfpods"


@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({"nodeSelector": {"disk": "ssd"}}, "NodeAffinity"),
        ({"os": {"name": "windows"}}, "PodOSNotSupported"),
        ({"securityContext": {"sysctls": [{"name": "net.core.somaxconn", "value": "1"}]}}, "SysctlForbidden"),
        ({"securityContext": {"sysctls": [{"name": "kernel.shm_rmid_forced", "value": "1"}]}}, None),
        ({"nodeSelector": {"kubernetes.io/os": "linux"}}, None),
    ],
)
def test_a_pod_that_names_its_node_is_still_checked(spec, reason):
    small = Small()
    small.create("one", "nginx:1", spec=spec)
    small.run(10)

    status = small.pod("one")["status"]
    assert (status["phase"], status.get("reason")) == ("Failed" if reason else "Running", reason)


def test_two_pods_cannot_have_the_same_port_of_the_node():
    small = Small()
    for name in ("one", "two"):
        small.create(name, "nginx:1", ports=[{"containerPort": 80, "hostPort": 8080}])
    small.run(10)

    assert small.pod("one")["status"]["phase"] == "Running"
    assert small.pod("two")["status"]["message"].startswith("Pod was rejected: Predicate NodePorts failed: ")


def test_an_extended_resource_is_counted():
    small = Small()
    small.call("patch", "nodes", "worker-1", None, {"status": {"capacity": {"tea.io/cup": "1"}}}, "status")
    for name in ("one", "two"):
        small.create(name, "nginx:1", resources={"limits": {"tea.io/cup": "1"}})
    small.run(10)

    assert [small.pod(name)["status"].get("reason") for name in ("one", "two")] == [None, "OutOftea.io/cup"]
