"""The OpenAPI documents, as kubectl and code generators read them."""

import json

import pytest

from k8sarch.cluster.api.errors import NoSuchPath
from k8sarch.cluster.api.resources import SERVED
from k8sarch.cluster.apiserver.openapi import SCHEMAS, openapi_document, references_in


def document(path: str) -> dict:
    return json.loads(openapi_document(path))


def test_the_index_leads_to_a_document_for_each_group_and_version():
    paths = document("/openapi/v3")["paths"]

    for each in paths.values():
        assert document(each["serverRelativeURL"].partition("?")[0])["openapi"] == "3.0.0"
    assert len(paths) == len({kind.api_version for kind in SERVED})
    with pytest.raises(NoSuchPath):
        openapi_document("/openapi/v3/apis/unicorns.example.com/v1")


def test_every_reference_has_its_schema():
    for path in document("/openapi/v3")["paths"]:
        whole = document(f"/openapi/v3/{path}")

        assert references_in(whole) <= set(whole["components"]["schemas"])


def test_a_patch_says_that_the_server_checks_fields():
    paths = document("/openapi/v3/apis/apps/v1")["paths"]
    patch = paths["/apis/apps/v1/namespaces/{namespace}/deployments/{name}"]["patch"]

    assert {"fieldValidation", "dryRun"} <= {each["name"] for each in patch["parameters"]}
    assert patch["x-kubernetes-group-version-kind"] == {
        "group": "apps",
        "version": "v1",
        "kind": "Deployment",
    }


def test_schemas_are_openapi_and_keep_how_lists_are_merged():
    schemas = document("/openapi/v3/api/v1")["components"]["schemas"]
    containers = schemas["io.k8s.api.core.v1.PodSpec"]["properties"]["containers"]

    assert (containers["type"], containers["x-kubernetes-patch-merge-key"]) == ("array", "name")
    assert containers["items"] == {"$ref": f"{SCHEMAS}io.k8s.api.core.v1.Container"}
    assert schemas["io.k8s.api.core.v1.ContainerStatus"]["properties"]["ready"]["type"] == "boolean"
