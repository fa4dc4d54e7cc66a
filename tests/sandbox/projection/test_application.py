"""The visitors, figures and causes of an application that is not the shop."""

import json
from dataclasses import replace

import pytest

from k8sarch.cluster import (
    ClusterSpec,
    CommandError,
    RequestAnswered,
    RequestFailed,
    SpecError,
    parse_command,
    parse_spec,
    seconds,
)
from k8sarch.explain.causes import because
from k8sarch.sandbox.projection.summary import summary_of
from tests.support.workers import SMALL, clone_warm_cluster


def make_workload(kind: str, namespace: str, **spec: object) -> dict:
    labels = {"kind": kind}
    containers = [{"name": "main", "image": "stand-in/front:1.0"}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": {"name": kind.lower(), "namespace": namespace},
        "spec": {"selector": {"matchLabels": labels}, "template": template, **spec},
    }


OBJECTS = (
    {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "blog"}},
    {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "entrance", "namespace": "blog"},
        "spec": {"selector": {"kind": "Deployment"}, "ports": [{"port": 80}]},
    },
    make_workload("Deployment", "blog", replicas=2),
)
BLOG = ClusterSpec(control_planes=1, workers=2, app="none", objects=OBJECTS, service="blog/entrance")


class Application:
    """A cluster with its projection."""

    def __init__(self, spec: ClusterSpec) -> None:
        self.cluster, self.projection = clone_warm_cluster(spec)
        self.tables = self.projection.tables
        self.metrics = self.tables["metrics"]["shop"]
        self.requests: dict[type, int] = {}  # the last answered one, and the last failed one

    def play(self, line: str, duration: int) -> None:
        self.cluster.execute(parse_command(line))
        self.cluster.run(self.cluster.now + seconds(duration))
        for change in self.cluster.take_changes():
            self.projection.fold(change)
            if isinstance(change.fact, RequestAnswered | RequestFailed):
                self.requests[type(change.fact)] = change.fact.request

    def explain(self, outcome: type) -> dict:
        return because(self.cluster, f"request/{self.requests[outcome]}")


def test_figures_and_turning_points_count_the_workloads_of_all_namespaces():
    blog = Application(BLOG)
    assert (blog.metrics["success"], blog.metrics["ready"], blog.metrics["desired"]) == (100, 2, 2)
    assert list(blog.tables["traffic"]) == ["users>entrance"]

    for kind in ("StatefulSet", "DaemonSet"):
        path = f"/apis/apps/v1/namespaces/default/{kind.lower()}s"
        blog.play(f"api 1 POST {path} application/json {json.dumps(make_workload(kind, 'default'))}", 15)

    assert (blog.metrics["ready"], blog.metrics["desired"], blog.tables["tally"]["run"]["up"]) == (5, 5, 5)
    summary = summary_of({**blog.tables, "turning_points": blog.projection.turning_points.rows})
    assert summary.endswith("All pods of the application are ready. 5 of 5 pods are believed ready.")


def test_request_is_explained_with_the_service_that_it_called():
    blog = Application(BLOG)
    blog.play("kubectl get pods", 1)
    blog.play("kubectl scale deployment deployment --replicas=0 -n blog", 3)
    blog.play("visitors default/other", 0)

    assert "named no endpoint for blog/entrance" in blog.explain(RequestFailed)["message"]
    [[hop, _node, choice, _pod, _written]] = blog.explain(RequestAnswered)["tables"][0]["rows"]
    assert (hop, choice) == ("users to entrance", "1 of 2")


def test_visitors_can_be_sent_to_a_cluster_that_had_none():
    blog = Application(replace(BLOG, service=""))
    assert (blog.metrics["success"], blog.metrics["desired"]) == (None, 0)

    blog.play("visitors blog/entrance", 3)
    assert (blog.metrics["success"], blog.metrics["ready"], blog.metrics["desired"]) == (100, 2, 2)


def test_shop_has_its_hops_again_when_the_visitors_return():
    shop = Application(SMALL)
    shop.play("visitors shop/db", 2)
    assert list(shop.tables["traffic"]) == ["users>db"]
    assert all(pod.startswith("shop/db-") for pod in shop.tables["traffic"]["users>db"]["per_pod"])

    shop.play("visitors shop/web", 2)
    assert list(shop.tables["traffic"]) == ["users>web", "web>api", "api>db"]


@pytest.mark.parametrize("service", ["web", "a/b/c", "a/b c/d", "Shop/web", 5])
def test_service_needs_a_namespace_and_a_name(service):
    with pytest.raises(SpecError, match="namespace and name"):
        parse_spec({"service": service})
    with pytest.raises(CommandError, match="namespace and name"):
        parse_command(f"visitors {service}")
