"""Routes and conditions of the Gateway API, in the cluster that the how-to guide builds."""

import json
import pickle
import re
from pathlib import Path

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, seconds
from k8sarch.cluster.api.gateway_definitions import ANY, GROUP, ROUTES
from k8sarch.cluster.cni.http_routes import CONFIGURATION
from k8sarch.explain.scenes import SCENES
from tests.support.terminal import run

GUIDE = Path(__file__).parents[3] / "docs/how-to/gateway-api.md"
TEA = {"name": "tea", "port": 80}
REASONS = "kubectl get httproute tea -o jsonpath='{.status.parents[*].conditions[*].reason}'"


@pytest.fixture(scope="module")
def snapshot() -> bytes:
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, seed=5, app="none"))
    cluster.run(seconds(20))
    printed = [run(cluster, block, 15) for block in re.findall(r"(?s)```sh\n(.*?)\n```", GUIDE.read_text())]
    assert "Welcome to nginx" in printed[-1][0], printed
    return pickle.dumps(cluster)


@pytest.fixture
def cluster(snapshot) -> Cluster:
    return pickle.loads(snapshot)


def patch(cluster: Cluster, target: str, **spec) -> None:
    text, code = run(cluster, f"kubectl patch {target} --type=merge -p '{json.dumps({'spec': spec})}'")
    assert code == 0, text


def curl(cluster: Cluster, rest: str = "") -> str:
    return run(cluster, f"curl -sSI -m 1 -H 'Host: tea.example' $ADDRESS{rest}", 2)[0]


def test_network_scene_follows_a_request_to_its_backend(cluster):
    curl(cluster)
    path = SCENES["network"](cluster, "", hides=False)["path"]["shown"]

    assert (path["route"], path["ingress"], path["service"]) == ("default/tea", "tea.example/", "default/tea")


def test_most_specific_rule_wins(cluster):
    menu = {"path": {"value": "/menu"}}
    cases = {
        "/menus": {},
        "/menu/green": menu,
        "/menu?size=l": {**menu, "queryParams": [{"name": "size", "value": "l"}]},
        "/menu?size=l -H 'env: canary'": {**menu, "headers": [{"name": "Env", "value": "canary"}]},
        "/menu -X POST -H 'env: canary'": {**menu, "method": "POST"},
        "/menu/7": {"path": {"type": "RegularExpression", "value": "/menu/[0-9]"}},
        "/menu/8": {"path": {"type": "Exact", "value": "/menu/8"}},
    }
    rules = [
        {
            "matches": [match],
            "filters": [{"type": "RequestRedirect", "requestRedirect": {"hostname": f"r{place}"}}],
        }
        for place, match in enumerate(cases.values())
    ]
    patch(cluster, "httproute tea", rules=rules)

    for place, request in enumerate(cases):
        assert f"Location: http://r{place}/menu" in curl(cluster, request)


def test_prefix_is_rewritten(cluster):
    rewrite = {
        "type": "URLRewrite",
        "urlRewrite": {"path": {"type": "ReplacePrefixMatch", "replacePrefixMatch": "/"}},
    }
    patch(
        cluster,
        "httproute tea",
        rules=[{"matches": [{"path": {"value": "/tea"}}], "filters": [rewrite], "backendRefs": [TEA]}],
    )

    assert "200 OK" in curl(cluster, "/tea/index.html")


@pytest.mark.parametrize(
    ("spec", "reasons", "status"),
    [
        ({"parentRefs": [{"name": "shop", "sectionName": "x"}]}, "NoMatchingParent ResolvedRefs", 404),
        ({"parentRefs": [{"name": "absent"}]}, "", 404),
        ({"hostnames": ["*.example"]}, "Accepted ResolvedRefs", 200),
        ({"rules": [{"backendRefs": [{**TEA, "name": "absent"}]}]}, "Accepted BackendNotFound", 500),
        ({"rules": [{"backendRefs": [{**TEA, "weight": 0}]}]}, "Accepted ResolvedRefs", 500),
        (
            {"rules": [{"backendRefs": [{**TEA, "name": "shop-proxy"}]}], "hostnames": []},
            "Accepted ResolvedRefs",
            404,
        ),
    ],
)
def test_route_reports_its_problem(cluster, spec, reasons, status):
    patch(cluster, "httproute tea", **spec)

    assert run(cluster, REASONS)[0] == reasons
    assert f"HTTP/1.1 {status}" in curl(cluster)


def test_route_of_another_namespace_needs_permission_for_gateway_and_backend(cluster):
    def create(kind: str, namespace: str, spec: dict) -> None:
        document = {"apiVersion": f"{GROUP}/v1beta1", "kind": kind, "metadata": {"name": "tea"}, "spec": spec}
        run(cluster, f"echo '{json.dumps(document)}' | kubectl create -n {namespace} -f -")

    there = {"namespace": "default"}
    run(cluster, "kubectl delete httproute tea; kubectl create namespace team")
    create(
        "HTTPRoute",
        "team",
        {"parentRefs": [{"name": "shop", **there}], "rules": [{"backendRefs": [TEA | there]}]},
    )
    assert run(cluster, f"{REASONS} -n team")[0] == "NotAllowedByListeners RefNotPermitted"

    patch(
        cluster,
        "gateway shop",
        listeners=[
            {"name": "a", "protocol": "HTTP", "port": 80, "allowedRoutes": {"namespaces": {"from": "All"}}}
        ],
    )
    assert "500" in curl(cluster)

    create(
        "ReferenceGrant",
        "default",
        {
            "from": [{"group": GROUP, "kind": "HTTPRoute", "namespace": "team"}],
            "to": [{"group": "", "kind": "Service"}],
        },
    )
    assert "200 OK" in curl(cluster)


def test_https_listener_waits_for_its_secret(cluster):
    patch(
        cluster,
        "gateway shop",
        listeners=[
            {"name": "a", "protocol": "HTTP", "port": 80},
            {"name": "b", "protocol": "HTTPS", "port": 443, "tls": {"certificateRefs": [{"name": "tea"}]}},
        ],
    )
    assert "InvalidCertificateRef" in run(cluster, "kubectl describe gateway shop")[0]
    assert "timed out" in curl(cluster, ":443")

    run(
        cluster,
        "kubectl create secret generic tea --type=kubernetes.io/tls "
        "--from-literal=tls.crt=a --from-literal=tls.key=b",
    )
    assert "200 OK" in curl(cluster, ":443")


def test_objects_of_another_schema_and_deleted_kinds_do_no_harm(cluster):
    versions = [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": ANY}}]
    patch(cluster, f"crd {ROUTES}", versions=versions)
    patch(cluster, "httproute tea", rules=[7], parentRefs="shop")
    run(cluster, f"kubectl annotate service shop-proxy --overwrite {CONFIGURATION}=7")
    assert "404" in curl(cluster)

    run(cluster, "kubectl delete crd --all", 30)
    assert "shop-proxy" not in run(cluster, "kubectl get deployments,services")[0]
