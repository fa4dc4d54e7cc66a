"""Options, selectors and patches that a real kube-apiserver refuses, with its status codes and messages."""

from urllib.parse import quote

import pytest

from tests.cluster.apiserver.calls import JSON_PATCH, MERGE, Caller, path_of

MAPS, MAP = path_of("ConfigMap"), path_of("ConfigMap", "a")
NOT_INTEGER = "for 'Gt', 'Lt' operators, the value must be an integer"
NO_NAME = "the name of the object (a based on URL) was undeterminable: name must be provided"


@pytest.fixture
def api():
    api = Caller()
    api.create("ConfigMap")
    return api


@pytest.mark.parametrize(
    ("query", "code", "message"),
    [
        (f"labelSelector={quote('a > b')}", 400, NOT_INTEGER),
        (f"labelSelector={quote('a < 1.5')}", 400, NOT_INTEGER),
        ("labelSelector=a>", 400, NOT_INTEGER),
        ("labelSelector=a>b&watch=1", 400, NOT_INTEGER),
        ("labelSelector=a..b/c", 400, 'Invalid value: "a..b/c"'),
        ("fieldSelector=metadata.name=a=b", 400, "unescaped character in value"),
        ("fieldSelector=metadata.name=a%5Cb", 400, "invalid escape sequence"),
        ("sendInitialEvents=true", 422, "sendInitialEvents is forbidden for list"),
        ("sendInitialEvents=false", 422, "sendInitialEvents is forbidden for list"),
        ("sendInitialEvents=true&watch=yes", 422, "requires setting resourceVersionMatch to NotOlderThan"),
        ("resourceVersionMatch=NotOlderThan&watch=1", 422, "forbidden for watch unless sendInitialEvents"),
        ("resourceVersion=1&continue=a", 400, "not allowed when using continue"),
    ],
)
def test_a_read_is_refused(api, query, code, message):
    assert api.call("GET", f"{MAPS}?{query}") == code
    assert message in api.answer.body["message"]


@pytest.mark.parametrize(
    ("method", "query", "message"),
    [
        (
            "PUT",
            "dryRun=true",
            'UpdateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["true"]',
        ),
        ("DELETE", "dryRun=", "dryRun: Unsupported value"),
        ("PUT", "fieldValidation=strict", "fieldValidation: Unsupported value"),
        ("PUT", f"fieldManager={'a' * 129}", "fieldManager: Too long"),
        ("PATCH", "force=true", "force: Forbidden: may not be specified for non-apply patch"),
    ],
)
def test_a_write_is_refused(api, method, query, message):
    assert api.call(method, f"{MAP}?{query}", {}, MERGE) == 422
    assert message in api.answer.body["message"]


@pytest.mark.parametrize(
    ("method", "body", "media_type"),
    [
        ("PATCH", [{"op": "remove", "path": "/metadata"}], JSON_PATCH),
        ("PATCH", {"metadata": {"name": None}}, MERGE),
        ("PUT", {}, "application/json"),
    ],
)
def test_an_update_needs_the_name(api, method, body, media_type):
    assert api.call(method, MAP, body, media_type) == 400
    assert api.answer.body["message"] == NO_NAME


@pytest.mark.parametrize(
    "metadata",
    [{"deletionTimestamp": "2030-01-01T00:00:00Z"}, {"finalizers": ["orphan", "foregroundDeletion"]}],
)
def test_a_patch_of_the_metadata_is_refused(api, metadata):
    assert api.call("PATCH", MAP, {"metadata": metadata}, MERGE) == 422


def test_a_dry_run_in_the_body_of_a_deletion_deletes_nothing(api):
    assert api.call("DELETE", MAP, {"dryRun": ["All"]}) == 200
    assert api.call("GET", MAP) == 200


def test_a_collection_is_deleted_only_in_one_namespace(api):
    assert api.call("DELETE", "/api/v1/configmaps") == 405
