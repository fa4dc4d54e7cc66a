"""Who wrote a pod, and where requests failed. test_truth.py has the containers and the copies."""

from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.checks.headless import HeadlessCluster


def test_pod_names_the_clients_that_created_bound_and_deleted_it():
    headless = HeadlessCluster.create(ClusterSpec(control_planes=1, workers=1))

    headless.play(["run 20s", "kubectl delete pod -l app=db -n shop --wait=false"])

    (pod,) = (pod for pod in headless.projection.tables["pods"].values() if pod["deleting"])
    writers = pod["created_by"], pod["bound_by"], pod["deleted_by"]
    assert writers == ("cp-1/controller-manager", "cp-1/scheduler", "workstation/kubectl")


def test_hop_names_the_machines_on_which_requests_failed_before_a_pod_was_chosen():
    headless = HeadlessCluster.create(ClusterSpec(control_planes=1, workers=2))
    traffic = headless.projection.tables["traffic"]

    headless.play(["run 20s", "kubectl scale deployment web --replicas=0 -n shop", "run 10s"])
    assert [row["failed_on"] for row in traffic.values()] == [["worker-1", "worker-2"], [], []]

    headless.play(["kubectl scale deployment web --replicas=1 -n shop", "run 25s"])
    assert traffic["users>web"]["failed_on"] == []
