"""Which backend a request gets."""

import pytest

from k8sarch.cluster.cni.ingresses import route_for


def rule(host, *routes):
    paths = [{"path": path, "pathType": type_, "backend": name} for path, type_, name in routes]
    return {"host": host, "http": {"paths": paths}}


RULES = [
    rule("", ("/", "Prefix", "any host")),
    rule("*.example.com", ("/", "Prefix", "wildcard")),
    rule(
        "shop.example.com",
        ("/", "Prefix", "shop"),
        ("/api", "Prefix", "api"),
        ("/api/v1", "Prefix", "v1"),
        ("/api/v1", "Exact", "exact"),
    ),
]


@pytest.mark.parametrize(
    ("host", "path", "backend"),
    [
        ("other.org", "/", "any host"),
        ("a.example.com", "/x", "wildcard"),
        ("a.b.example.com", "/x", "any host"),
        ("shop.example.com", "/apis", "shop"),
        ("shop.example.com", "/api/", "api"),
        ("shop.example.com", "/api/v1?x=1", "exact"),
        ("shop.example.com", "/api/v1/pods", "v1"),
    ],
)
def test_the_most_specific_rule_wins(host, path, backend):
    ingress = {"metadata": {"namespace": "shop"}, "spec": {"rules": RULES}}

    assert route_for([ingress], host, path) == ("shop", backend, path)


def test_without_a_matching_rule_there_is_only_the_default_backend():
    spec = {"rules": RULES[2:]}
    ingress = {"metadata": {"namespace": "shop"}, "spec": spec}

    assert route_for([ingress], "other.org", "/") is None
    assert route_for([{**ingress, "spec": {**spec, "defaultBackend": "default"}}], "other.org", "/") == (
        "shop",
        "default",
        "/",
    )


@pytest.mark.parametrize(
    ("path", "onward"), [("/api/cart?id=1", "/cart?id=1"), ("/API", "/"), ("/apis", None), ("/", None)]
)
def test_ingress_nginx_rewrites_paths_with_the_groups_of_a_pattern(path, onward):
    metadata = {"namespace": "shop", "annotations": {"nginx.ingress.kubernetes.io/rewrite-target": "/$2"}}
    rules = [rule("", ("/api(/|$)(.*)", "ImplementationSpecific", "api"))]
    ingress = {"metadata": metadata, "spec": {"rules": rules}}

    assert route_for([ingress], "shop", path, rewrites=True) == (onward and ("shop", "api", onward))
    assert route_for([ingress], "shop", path) is None
