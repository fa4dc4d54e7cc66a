"""Warnings about fields that have no effect."""

from k8sarch.cluster.api.ignored_fields import ignored_paths


def test_route_names_its_timeouts_and_header_filters():
    rules = [
        {"filters": [{"type": "URLRewrite"}], "timeouts": {"request": "1s"}},
        {"filters": [{"type": "RequestHeaderModifier"}]},
    ]
    paths = ignored_paths("httproutes.gateway.networking.k8s.io", {"spec": {"rules": rules}})

    assert list(paths) == ["spec.rules[0].timeouts", "a filter of spec.rules[1]"]
