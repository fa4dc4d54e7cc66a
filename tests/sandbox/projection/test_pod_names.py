"""The application name by which the stage labels a pod."""

import pytest

from k8sarch.sandbox.projection.folds.api_server import app_of


@pytest.mark.parametrize(
    ("labels", "owner", "app"),
    [
        ({"app": "wordpress", "pod-template-hash": "7b5dfd6766"}, "mysql-7b5dfd6766", "mysql"),
        ({"pod-template-hash": "7b5dfd6766"}, "node-exporter-7b5dfd6766", "node-exporter"),
        ({}, "hello-world-29456789", "hello-world"),
        ({}, None, "my-first-pod"),
    ],
)
def test_pod_is_named_after_its_workload(labels, owner, app):
    owners = [{"name": owner, "controller": True}] if owner else []
    metadata = {"name": "my-first-pod", "labels": labels, "ownerReferences": owners}

    assert app_of(metadata) == app
