"""Queries on the true state of a cluster."""

from k8sarch.cluster import parse_command, seconds
from k8sarch.cluster.apiserver.storage import FOLDERS
from k8sarch.explain import ClusterView, SavedObjects
from tests.support.workers import SMALL, clone_warm_cluster


def test_the_index_of_etcd_finds_the_same_objects_as_a_scan():
    cluster, _ = clone_warm_cluster(SMALL)
    for line in (
        "create namespace shop0",
        "create configmap a -n shop0",
        "create configmap a -n shop",
        "delete configmap a -n shop",
        "create configmap a -n shop",
    ):
        cluster.execute(parse_command(f"kubectl {line}"))
        cluster.run(cluster.now + seconds(1))
        view, scanned = ClusterView(cluster), SavedObjects(cluster)
        for resource in FOLDERS:
            for namespace in (None, "shop"):
                assert view.objects(resource, namespace) == scanned.objects(resource, namespace)
    assert view.objects("configmaps", "shop0")
