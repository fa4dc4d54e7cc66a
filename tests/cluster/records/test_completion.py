"""What the Tab key offers, as the completion of a real kubectl does."""

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_typed_command
from k8sarch.explain.completion import completions


@pytest.fixture(scope="module")
def cluster() -> Cluster:
    cluster = Cluster(ClusterSpec(seed=7))
    cluster.run(30_000_000)
    cluster.execute(parse_typed_command("echo 'kind: Pod' > web.yaml"))
    return cluster


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("ku", ["kubectl"]),
        ("kubectl g", ["get"]),
        ("get deploy", ["deployments"]),
        ("kubectl get svc", ["svc"]),  # a short name is complete
        ("kubectl get pods,depl", ["pods,deployments"]),
        ("kubectl get pods -n sh", ["shop"]),
        ("kubectl get pods --namespace=sh", ["--namespace=shop"]),
        ("kubectl get pods -o js", ["json", "jsonpath="]),
        ("kubectl get pods --all", ["--all-namespaces"]),
        ("kubectl -n shop scale deploy ", ["api", "db", "web"]),
        ("kubectl rollout restart -nshop deployment/a", ["deployment/api"]),
        ("kubectl rollout st", ["status"]),
        ("kubectl drain worker-1", ["worker-1"]),
        ("kubectl get pods | grep web; kubectl cor", ["cordon"]),
        ("kubectl get deployments -n shop web w", []),  # named already
        ("kubectl frobnicate ", []),
        ("kubectl get pods | awk", ["awk"]),
        ("kubectl apply -f we", ["web.yaml"]),
        ("kubectl create secret t", ["tls"]),
        ("kubectl create quota q --sc", ["--scopes"]),
        ("kubectl create job j --sc", []),
        ("kubectl apply --server-side -f we", ["web.yaml"]),
        ("kubectl config use-context ", ["kubernetes-admin@kubernetes"]),
        ("kubectl top nodes worker-1", ["worker-1"]),
        ("kubectl kus", ["kustomize"]),
        ("cat w", ["web.yaml"]),
    ],
)
def test_a_word_is_completed(cluster: Cluster, line: str, expected: list[str]) -> None:
    assert completions(cluster, line) == expected


def test_containers_are_those_of_the_pod(cluster: Cluster) -> None:
    pod = completions(cluster, "kubectl logs -n shop web")[0]
    assert completions(cluster, f"kubectl logs -n shop {pod} -c ") == ["web"]
