"""Kinds that the users of a cluster define: their rules, versions, columns and end."""

import pickle

import pytest

from k8sarch.cluster.api.custom_kinds import custom_kind
from k8sarch.cluster.api.structural import (
    BRANCHES_MAX,
    problems_in,
    schema_problems,
    with_defaults,
)
from k8sarch.cluster.apiserver.discovery import discovered
from k8sarch.cluster.apiserver.openapi import openapi
from k8sarch.cluster.kernel.clock import seconds
from tests.cluster.apiserver.manifests import DEFINITION, LAMP_SCHEMA, LAMPS, lamp, lamp_version
from tests.cluster.apiserver.worlds import Context


@pytest.fixture
def context():
    context = Context().open_shop()
    assert context.ask("create", "customresourcedefinitions", body=DEFINITION)[0] == 201
    return context


def test_an_object_gets_its_defaults_and_loses_unknown_fields(context):
    code, body = context.ask("create", LAMPS, "shop", body=lamp(size=3))

    assert (code, body["apiVersion"], body["kind"]) == (201, "home.example.com/v1", "Lamp")
    assert body["spec"] == {"colour": "red", "bulbs": 2} and body["metadata"]["generation"] == 1
    code, body = context.ask("create", LAMPS, "shop", body=lamp(size=3), fieldValidation="Strict")
    assert code == 400 and 'strict decoding error: unknown field "spec.size"' in body["message"]


def test_an_invalid_object_is_refused_in_the_words_of_upstream(context):
    code, body = context.ask("create", LAMPS, "shop", body=lamp(colour="green", bulbs="many"))

    assert (code, body["reason"]) == (422, "Invalid")
    assert 'spec.colour: Unsupported value: "green": supported values: "red", "blue"' in body["message"]
    assert (
        'spec.bulbs: Invalid value: "string": spec.bulbs in body must be of type integer: "string"'
        in (body["message"])
    )


def test_each_version_is_served_and_one_is_stored(context):
    context.ask("create", LAMPS, "shop", body=lamp(), apiVersion="v1beta1")

    assert context.ask("get", LAMPS, "shop", "desk", apiVersion="v1beta1")[1]["apiVersion"].endswith(
        "v1beta1"
    )
    assert context.ask("list", LAMPS)[1]["items"][0]["apiVersion"] == "home.example.com/v1"
    assert context.ask("get", LAMPS, "shop", "desk", apiVersion="v2")[0] == 404


def test_the_subresources_write_only_their_part(context):
    context.ask("create", LAMPS, "shop", body=lamp())
    context.ask("patch", LAMPS, "shop", "desk", {"status": {}, "spec": {}}, "status", patchType="merge")
    _, scale = context.ask(
        "patch", LAMPS, "shop", "desk", {"spec": {"replicas": 5}}, "scale", patchType="merge"
    )

    assert scale["spec"] == {"replicas": 5}
    assert context.ask("get", LAMPS, "shop", "desk")[1]["spec"] == {"colour": "red", "bulbs": 5}
    assert context.ask("patch", LAMPS, "shop", "desk", {}, patchType="strategic")[0] == 415


def test_a_wrong_status_is_refused(context):
    context.ask("create", LAMPS, "shop", body=lamp())

    def written(status):
        return context.ask("patch", LAMPS, "shop", "desk", {"status": status}, "status", patchType="merge")

    assert written({"lit": "yes"})[1]["message"].endswith(
        'status.lit in body must be of type integer: "string"'
    )
    assert written({"lit": 1})[0] == 200


def test_a_column_shows_dates_as_ages():
    column = {"name": "Lit", "type": "date", "jsonPath": ".spec.lit"}
    definition = {**DEFINITION, "spec": {**DEFINITION["spec"]}}
    definition["spec"]["versions"] = [lamp_version("v1", True, additionalPrinterColumns=[column])]
    kind = custom_kind(definition)

    def cell(**spec):
        return kind.columns[1].cell(kind(lamp(**spec)), seconds(60))

    assert (cell(lit="2026-01-01T00:00:00Z"), cell(lit="today"), cell()) == ("60s", "<invalid>", None)


def test_the_objects_go_before_their_definition(context):
    for name in ("desk", "wall"):
        context.ask("create", LAMPS, "shop", body=lamp(name))
    watch = context.send("watch", LAMPS)
    context.ask("delete", "customresourcedefinitions", None, LAMPS)

    assert [event[0] for event in context.events(watch)] == ["ADDED", "ADDED", "DELETED", "DELETED"]
    assert context.ask("get", "customresourcedefinitions", None, LAMPS)[0] == 404
    assert context.ask("list", LAMPS)[0] == 404


def test_a_finalizer_of_an_object_keeps_the_definition(context):
    held = lamp()
    held["metadata"]["finalizers"] = ["example.com/hold"]
    context.ask("create", LAMPS, "shop", body=held)
    context.ask("delete", "customresourcedefinitions", None, LAMPS)
    assert context.ask("get", "customresourcedefinitions", None, LAMPS)[0] == 200

    context.ask("patch", LAMPS, "shop", "desk", {"metadata": {"finalizers": None}}, patchType="merge")

    assert context.ask("get", "customresourcedefinitions", None, LAMPS)[0] == 404


def test_a_definition_is_discovered_and_explained(context):
    cache = context.world.process("cp-1/api-server").cache
    kinds = tuple(
        custom_kind(cache.find("customresourcedefinitions", LAMPS), name) for name in ("v1beta1", "v1")
    )

    groups = {each["name"]: each for each in discovered("/apis", custom=kinds)["groups"]}
    assert groups["home.example.com"]["preferredVersion"]["version"] == "v1"
    (entry, *parts) = discovered("/apis/home.example.com/v1", custom=kinds)["resources"]
    assert (entry["name"], len(parts)) == ("lamps", 2)
    assert b'"com.example.home.v1.Lamp"' in openapi("/openapi/v3/apis/home.example.com/v1", kinds)
    assert b"home.example.com" not in openapi("/openapi/v3")


def test_a_default_that_looks_like_a_schema_is_published_as_it_is():
    spec = {"x-kubernetes-preserve-unknown-fields": True, "default": {"$ref": "nowhere", "a": {"type": []}}}
    versions = [lamp_version("v1", True, schema={"openAPIV3Schema": {"properties": {"spec": spec}}})]
    kind = custom_kind({**DEFINITION, "spec": {**DEFINITION["spec"], "versions": versions}})

    assert b'{"$ref":"nowhere"' in openapi("/openapi/v3/apis/home.example.com/v1", (kind,))


def test_a_definition_must_be_sound(context):
    def refused(**spec):
        body = {"metadata": {"name": "b.example.com"}, "spec": {**DEFINITION["spec"], **spec}}
        code, answer = context.ask("create", "customresourcedefinitions", body=body)
        assert code == 422
        return answer["message"]

    assert 'metadata.name: Invalid value: "b.example.com": must be spec.names.plural' in refused()
    assert "must have exactly one version marked as storage version" in refused(
        versions=[lamp_version("v1", False)]
    )
    assert 'spec.scope: Unsupported value: "Room"' in refused(scope="Room")
    assert "spec.names.kind: Invalid value" in refused(names={"plural": "lamps", "kind": "La\0mp"})
    assert "spec.versions[0].name: Invalid value" in refused(versions=[lamp_version("v1/x", True)])
    scale = {"scale": {"specReplicasPath": ".metadata.labels"}}
    assert "specReplicasPath: Invalid value" in refused(
        versions=[lamp_version("v1", True, subresources=scale)]
    )


def test_a_column_needs_a_path_that_can_be_read(context):
    def answer(path):
        column = {"name": "Size", "type": "string", "jsonPath": path}
        spec = {
            **DEFINITION["spec"],
            "versions": [lamp_version("v1", True, additionalPrinterColumns=[column])],
        }
        return context.ask("update", "customresourcedefinitions", None, LAMPS, {**DEFINITION, "spec": spec})

    assert answer(".spec.sizes[0:2]")[0] == 200
    for path in ("{.spec.colour}", ".spec.sizes[x]"):
        code, body = answer(path)
        assert code == 422 and "additionalPrinterColumns[0].jsonPath: Invalid value" in body["message"]
    context.ask("create", LAMPS, "shop", body=lamp())
    assert context.ask("list", LAMPS, "shop", **{"as": "Table"})[1]["rows"][0]["cells"] == ["desk", None]


@pytest.mark.parametrize(
    "field, problem",
    [
        ({}, "type: Required value: must not be empty for specified object fields"),
        ({"type": "text"}, 'type: Unsupported value: "text"'),
        ({"type": "array"}, "items: Required value: must be specified"),
        ({"type": "string", "pattern": "("}, "pattern: Invalid value"),
        ({"type": "array", "uniqueItems": True, "items": {"type": "string"}}, "uniqueItems: Forbidden"),
        ({"type": "array", "anyOf": [{"uniqueItems": True}]}, "anyOf[0].uniqueItems: Forbidden"),
        ({"type": "number", "multipleOf": 0}, "multipleOf: Invalid value"),
        ({"type": "string", "anyOf": [{"type": "text"}]}, '[a].anyOf[0].type: Unsupported value: "text"'),
        ({"type": "string", "anyOf": [{"$ref": "http://a.example.com"}]}, "$ref is not supported"),
        ({"type": "object", "not": {"patternProperties": {"(": {}}}}, "patternProperties is not supported"),
        ({"type": "string", "anyOf": [{}] * (BRANCHES_MAX + 1)}, "Too many"),
    ],
)
def test_a_schema_must_be_structural(field, problem):
    schema = {"type": "object", "properties": {"a": field}}

    assert problem in " ".join(map(str, schema_problems(schema, "schema")))


def test_a_pattern_takes_no_longer_for_a_hard_text():
    schema = {"type": "object", "properties": {"spec": LAMP_SCHEMA}}
    hard = {"spec": {"colour": "red", "label": "a" * 50_000 + "b"}}  # 2**50000 steps in a naive matcher

    assert len(list(problems_in(schema, hard))) == 1


def test_defaults_reach_into_lists_and_share_what_is_complete():
    schema = {"type": "object", "properties": {"rooms": {"type": "array", "items": LAMP_SCHEMA}}}
    document = {"rooms": [{"bulbs": 1}, {}]}

    assert with_defaults(schema, document) == {"rooms": [{"bulbs": 1}, {"bulbs": 2}]}
    complete = {"rooms": [{"bulbs": 1}]}
    assert with_defaults(schema, complete) is complete


def test_a_watch_of_such_a_kind_can_be_saved():
    definition = {**DEFINITION, "metadata": {"name": LAMPS, "uid": "1"}}
    kind = custom_kind(definition, "v1")

    copy = pickle.loads(pickle.dumps(kind))

    assert copy.columns[1].cell(copy(lamp()), 0) == "red" and copy.plural == LAMPS


@pytest.mark.parametrize(
    "items",
    [
        5,
        [],
        {"minLength": "x"},
        {"minimum": "1"},
        {"additionalProperties": 1},
        {"x-kubernetes-validations": [1]},
    ],
)
def test_the_keywords_of_inner_schemas_have_types(context, items):
    schema = {"type": "object", "properties": {"spec": {"type": "array", "items": items}}}
    patch = {"spec": {"versions": [lamp_version("v1", True, schema={"openAPIV3Schema": schema})]}}

    code, body = context.ask("patch", "customresourcedefinitions", None, LAMPS, patch, patchType="merge")

    assert code == 400 and "cannot unmarshal" in body["message"]


@pytest.mark.parametrize(
    ("schema", "good", "bad", "problem"),
    [
        ({"type": "number"}, 1, True, 'must be of type number: "boolean"'),
        ({"type": "integer", "nullable": True}, None, 1.5, 'must be of type integer: "number"'),
        ({"enum": [1]}, 1, True, "Unsupported value: true"),
        ({"minimum": 1}, 1, 0, "should be greater than or equal to 1"),
        ({"maximum": 1, "exclusiveMaximum": True}, 0, 1, "should be less than 1"),
        ({"multipleOf": 0.1}, 0.3, 0.35, "should be a multiple of 0.1"),
        ({"minLength": 1}, "a", "", "should be at least 1 chars long"),
        ({"maxLength": 1}, "a", "ab", "Too long: may not be more than 1 bytes"),
        ({"minItems": 1}, [1], [], "should have at least 1 items"),
        ({"maxItems": 1}, [1], [1, 2], "Too many: 2"),
        ({"minProperties": 1}, {"b": 1}, {}, "should have at least 1 properties"),
        ({"maxProperties": 0}, {}, {"b": 1}, "should have at most 0 properties"),
        ({"additionalProperties": {"type": "string"}}, {"b": ""}, {"b": 1}, "a.b in body must be of type"),
        ({"x-kubernetes-list-type": "set"}, [1, 2], [1, 1], "a[1]: Duplicate value: 1"),
        ({"allOf": [{"minimum": 1}, {"maximum": 2}]}, 2, 3, "should be less than or equal to 2"),
        ({"anyOf": [{"type": "integer"}, {"type": "string"}]}, "a", [], "at least one schema (anyOf)"),
        ({"oneOf": [{"minimum": 1}, {"minimum": 2}]}, 1, 2, "one and only one schema (oneOf)"),
        ({"not": {"required": ["b"]}}, {}, {"b": 1}, "must not validate the schema (not)"),
    ],
)
def test_each_keyword_is_validated(schema, good, bad, problem):
    assert not list(problems_in({"properties": {"a": schema}}, {"a": good}))
    (found,) = problems_in({"properties": {"a": schema}}, {"a": bad})
    assert problem in str(found)
