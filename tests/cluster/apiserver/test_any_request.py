"""Whatever a client sends, the server answers with a Status of 4xx or does it, and a refused request changes
nothing."""

from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as any_

from k8sarch.cluster.api.document import without
from k8sarch.cluster.api.errors import StatusError
from k8sarch.cluster.apiserver.first_objects import first_objects
from k8sarch.cluster.apiserver.routes import PATCH_TYPES, parse
from tests.cluster.apiserver.manifests import DEFINITION, LAMPS, lamp
from tests.cluster.apiserver.worlds import Context, deployment, pod, service

pytestmark = pytest.mark.slow

WORDS = [
    "metadata",
    "spec",
    "name",
    "labels",
    "finalizers",
    "type",
    "key",
    "op",
    "path",
    "value",
    "/spec",
    "a",
]
DIRECTIVES = ["$patch", "replace", "delete", "$retainKeys", "$setElementOrder/containers"]
TEXT = any_.sampled_from(WORDS + DIRECTIVES) | any_.text(max_size=5)
LEAF = (
    any_.none() | any_.booleans() | any_.integers(-(2**63), 2**63 - 1) | any_.floats(allow_nan=False) | TEXT
)
JSON = any_.recursive(
    LEAF,
    lambda inner: any_.lists(inner, max_size=3) | any_.dictionaries(TEXT, inner, max_size=4),
    max_leaves=12,
)
PLACES = {
    "pods": ("shop", "web-1"),
    "deployments": ("shop", "web"),
    "services": ("shop", "web"),
    "customresourcedefinitions": (None, LAMPS),
    LAMPS: ("shop", "desk"),
    "clusterroles": (None, "view"),
    "rolebindings": ("shop", "b"),
    "nodes": (None, "n"),
    "selfsubjectaccessreviews": (None, None),
    "subjectaccessreviews": (None, None),
    "tokenreviews": (None, None),
    "configmaps": ("shop", "a"),
}
PARTS = {
    "pods": ("status", "eviction", "binding"),
    "deployments": ("status", "scale"),
    LAMPS: ("status", "scale"),
}
TARGETS = [(resource, part) for resource in PLACES for part in (None, *PARTS.get(resource, ()))]
OPTIONS = any_.dictionaries(
    any_.sampled_from(["labelSelector", "fieldSelector", "continue", "limit", "resourceVersion", "as"]),
    TEXT,
    max_size=2,
)


@cache
def world():
    """A cluster with an object at each place, and these objects."""
    context = Context(content=first_objects(())).open_shop()
    context.ask("create", "customresourcedefinitions", body=DEFINITION)
    bodies = {"pods": pod(), "deployments": deployment(), "services": service(), LAMPS: lamp()}
    for resource, body in bodies.items():
        assert context.ask("create", resource, "shop", body=body)[0] == 201
    objects = {
        resource: without(context.ask("get", resource, *PLACES[resource])[1], "metadata.resourceVersion")
        for resource in (*bodies, "customresourcedefinitions", "clusterroles")
    }
    return context, objects


def changed(document, turns, value):
    """A good document with something strange at one place, which gets further than noise."""
    if not turns or not isinstance(document, dict | list) or not document:
        return value
    keys = sorted(document) if isinstance(document, dict) else range(len(document))
    key = keys[turns[0] % len(keys)]
    if isinstance(document, dict):
        return {**document, key: changed(document[key], turns[1:], value)}
    return [changed(each, turns[1:], value) if index == key else each for index, each in enumerate(document)]


@settings(max_examples=100)
@given(
    any_.sampled_from(TARGETS),
    any_.sampled_from(["create", "update", "patch", "delete", "get", "list"]),
    any_.sampled_from([*PATCH_TYPES.values()]),
    JSON,
    any_.lists(any_.integers(0, 9), max_size=14),
    OPTIONS,
)
def test_every_request_is_answered_and_a_refused_one_changes_nothing(
    target, verb, patch_type, body, turns, options
):
    resource, part = target
    namespace, name = PLACES[resource]
    context, objects = world()
    server = context.world.process("cp-1/api-server")
    before = server.cache.find(resource, f"{namespace}/{name}" if namespace else name or "")
    if turns and verb in ("create", "update", "patch"):
        body = changed(objects.get(resource, {}), turns, body)
    asked = {"patchType": patch_type, "fieldManager": "any", "dryRun": "All", "tracksFields": True, **options}

    named = name if verb not in ("create", "list") or part else None
    code, answer = context.ask(verb, resource, namespace, named, body, part, **asked)

    assert code < 500 or answer["reason"] == "Timeout", answer
    assert server.cache.find(resource, f"{namespace}/{name}" if namespace else name or "") is before


@given(any_.text(max_size=60), any_.sampled_from(["GET", "POST", "PATCH", "DELETE", "PUT"]))
def test_any_path_is_a_request_or_refused(text, method):
    for start in ("/", "/api/v1/", "/apis/apps/v1/namespaces/shop/"):
        try:
            assert parse(1, method, start + text).resource
        except StatusError as error:
            assert error.code < 500


def test_a_bad_value_in_an_update_is_refused_and_not_a_crash():
    context, _ = world()
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    labels = {"matchLabels": {"a": "b"}}
    template = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "c", "image": "x"}]}}
    bodies = {
        "persistentvolumeclaims": (
            {"spec": claim},
            {"spec": {"resources": {"requests": {"storage": "big"}}}},
        ),
        "statefulsets": (
            {"spec": {"serviceName": "a", "selector": labels, "template": template}},
            {"spec": {"updateStrategy": {"type": "Never"}}},
        ),
    }
    for resource, (body, patch) in bodies.items():
        assert context.ask("create", resource, "shop", body={"metadata": {"name": "bad"}, **body})[0] == 201
        assert context.ask("patch", resource, "shop", "bad", patch, patchType="merge")[0] in (400, 422)
