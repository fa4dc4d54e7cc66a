"""No value in any field of any kind raises an exception, in the API server or in a component that reads the
object later."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8sarch.cluster.api.resources import BY_KIND, RESOURCES
from k8sarch.cluster.api.schema import shapes
from k8sarch.cluster.api.yaml_documents import parse_yaml_documents
from k8sarch.cluster.kernel.clock import seconds
from tests.cluster.apiserver.calls import JSON_PATCH, MERGE, STRATEGIC, Caller, path_of
from tests.cluster.apiserver.manifests import CONTAINER, create_mutating_policy, create_validating_policy
from tests.cluster.apiserver.upstream.cases import MANIFESTS
from tests.cluster.apiserver.worlds import Context

DIGITS = "9" * 5_000
TEXTS = ["", "a", "-1", "1", "²", "٣", "\0", "a/b", "*", "1e999", "1-", "[::", "::1", "0.0.0.0/0"]
TEXTS += [DIGITS, f"{DIGITS}%", f"10.96.1.{DIGITS}", "²%", "999999999999%", "None", "a" * 253]
NUMBERS = [-(2**63), -(2**31), -1, 0, 1, 2**31 - 1, 2**63 - 1]
TIMES = ["0001-01-01T00:00:00+23:59", "1000-01-01T00:00:00Z", "8999-12-31T23:59:59Z", "9999-12-31T23:59:59Z"]
QUANTITIES = ["0", "-1", "1n", "1e-99", "9e99", "9" * 32 + "Ei", 1e308, float("nan"), float("inf")]
WRONG = [None, True, 1.5, "a", 1, [], {}, [None], [{}], [[]], {"": None}]
VALUES = {
    "string": TEXTS,
    "int": NUMBERS,
    "int-or-string": TEXTS + NUMBERS,
    "time": TIMES,
    "quantity": QUANTITIES,
    "bool": [True, False],
}
KEYS = ["a", "cpu", "memory", "pods", "storage", "", "deployment.kubernetes.io/revision"]
OBJECTS = [
    *MANIFESTS.values(),
    *({"kind": kind.kind, "metadata": {"name": "a"}} for kind in RESOURCES if "create" in kind.verbs),
]


def mutated(pick, shape, value):
    """A copy of a value with something strange at one place. `pick` chooses an item of a list."""
    if pick(range(16)) == 0 or (shape.item is None and not shape.fields and shape.kind not in VALUES):
        return pick(WRONG)
    if shape.kind in VALUES:
        return pick(VALUES[shape.kind])
    if shape.kind == "schema":
        return mutated(pick, shape.item, value)
    if shape.kind == "list":
        items = value if isinstance(value, list) and value else [None]
        place = pick(range(len(items)))
        return [*items[:place], mutated(pick, shape.item, items[place]), *items[place + 1 :]]
    fields = value if isinstance(value, dict) else {}
    present = [
        key for key in fields if key not in ("apiVersion", "kind") and (shape.item or key in shape.fields)
    ]
    key = pick(present if present and pick((True, True, False)) else list(shape.fields) or KEYS)
    return {**fields, key: mutated(pick, shape.item or shape.fields[key], fields.get(key))}


def send_strange_object(api, pick):
    """Create an object with a strange value, or put one into an object or its status."""
    manifest = pick(OBJECTS)
    kind, shape = manifest["kind"], shapes()[manifest["kind"]]
    collection, path = path_of(kind), path_of(kind, manifest["metadata"]["name"])
    way = pick(
        ("create", "update", "status") if "status" in BY_KIND[kind].subresources else ("create", "update")
    )
    if way == "create" or api.call("POST", collection, manifest) >= 400:
        for _ in range(pick((1, 1, 2, 3))):
            manifest = mutated(pick, shape, manifest)
        code = api.call("POST", collection, manifest)
    elif way == "update":
        code = api.call("PATCH", path, mutated(pick, shape, manifest), pick((MERGE, STRATEGIC)))
    else:
        api.run(seconds(pick((0, 3))))
        api.call("GET", path)
        status = mutated(pick, shape.fields["status"], api.answer.body.get("status"))
        code = api.call("PATCH", f"{path}/status", {"status": status}, MERGE)
    # The real API server, too, answers 500 if an item of a strategic merge patch lacks its merge key.
    assert code < 500 or "does not contain declared merge key" in api.answer.body["message"], api.answer.body
    api.call("GET", f"{collection}?as=Table")


@pytest.mark.slow
@settings(max_examples=150)
@given(st.data())
def test_a_strange_value_is_refused_or_harmless(data):
    api = Caller()

    send_strange_object(api, lambda choices: data.draw(st.sampled_from(choices)))

    api.run(seconds(6))


@pytest.mark.parametrize(
    ("kind", "fields", "code"),
    [
        ("PodDisruptionBudget", {"spec": {"maxUnavailable": f"{DIGITS}%"}}, 422),
        ("PodDisruptionBudget", {"spec": {"maxUnavailable": 2**31}}, 400),
        ("Service", {"spec": {"clusterIP": f"10.96.1.{DIGITS}", "ports": [{"port": 80}]}}, 422),
        ("Binding", {"metadata": {"name": 1.5}}, 400),
        ("ConfigMap", {"data": {"a": "a" * 2**20, "b": "b"}}, 422),
        ("Lease", {"spec": {"renewTime": "9999-12-31T23:59:59Z"}}, 400),
        ("Pod", {"metadata": {"generateName": "A!"}, "spec": {"containers": [CONTAINER]}}, 422),
    ],
)
def test_a_value_out_of_range_is_refused(kind, fields, code):
    assert Caller().post(kind, **fields) == code


@pytest.mark.parametrize("value", ["\ud800", 2**70, {1: 2}])
def test_a_value_that_json_cannot_hold_is_refused(value):
    body = {"metadata": {"name": "a"}, "data": {"a": value}}

    assert Context().open_shop().ask("create", "controllerrevisions", "shop", body=body)[0] == 400


def test_a_number_that_json_cannot_hold_is_a_text_in_yaml():
    assert parse_yaml_documents("a: 1e999") == [{"a": "1e999"}]


def test_the_renewal_of_a_lease_is_checked():
    api = Caller()
    api.create("Lease", spec={"renewTime": "2026-01-01T00:00:00.000000Z"})

    assert api.call("PUT", path_of("Lease", "a"), {**api.answer.body, "spec": {"renewTime": "soon"}}) == 400


@pytest.mark.parametrize(("kind", "status"), [("Pod", {"podIP": "x"}), ("Job", {"failed": -1})])
def test_a_status_is_validated(kind, status):
    api, pod = Caller(), {"containers": [CONTAINER], "restartPolicy": "Never"}
    api.create(kind, spec=pod if kind == "Pod" else {"template": {"spec": pod}})

    assert api.call("PATCH", f"{path_of(kind, 'a')}/status", {"status": status}, MERGE) == 422


def test_a_negative_number_of_replicas_in_a_status_is_refused():
    api, manifest = Caller(), next(each for each in OBJECTS if each["kind"] == "ReplicaSet")
    api.call("POST", path_of("ReplicaSet"), manifest)
    path = path_of("ReplicaSet", manifest["metadata"]["name"])

    assert api.call("PATCH", f"{path}/status", {"status": {"replicas": -1}}, MERGE) == 422


@pytest.mark.parametrize(
    ("patch", "media_type"),
    [
        ([{"op": "add", "path": f"/spec/containers/{DIGITS}", "value": 1}], JSON_PATCH),
        ({"spec": {"containers": [{"$patch": "replace"}, 1]}}, STRATEGIC),
        (
            {
                "spec": {
                    "containers": [{"name": "a", "$patch": "replace", "env": [1]}, {"name": "a", "env": []}]
                }
            },
            STRATEGIC,
        ),
    ],
)
def test_a_malformed_patch_is_refused(patch, media_type):
    api = Caller()
    api.create("Pod", spec={"containers": [CONTAINER]})

    assert api.call("PATCH", path_of("Pod", "a"), patch, media_type) in (400, 422)


@pytest.mark.parametrize(
    "expression",
    [
        "optional.of([]) in {'a': 1}",
        "{'a': 1}[optional.of([])] == 1",
        "timestamp('0001-01-01T00:00:00Z').getHours('-01:00') == 1",
        "string(timestamp('0001-01-01T00:00:00+01:00')) == ''",
    ],
)
def test_an_expression_with_a_strange_value_denies_the_request(expression):
    api = Caller()
    create_validating_policy(api, [{"expression": expression.replace("{'a': 1}", "dyn({'a': 1})")}])

    assert api.post("ConfigMap") == 422


def test_a_policy_cannot_store_what_json_cannot_hold():
    api = Caller()
    patch = "[JSONPatch{op: 'add', path: '/metadata/managedFields', value: [{'fieldsV1': 0.0 / 0.0}]}]"
    create_mutating_policy(api, patch)

    assert api.post("ConfigMap") == 422
