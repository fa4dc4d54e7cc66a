"""What a write answers and stores, where a real API server was the model."""

from k8sarch.cluster.api.document import get
from k8sarch.cluster.kernel.clock import minutes, seconds
from tests.cluster.apiserver.calls import APPLY, MERGE, Caller, path_of
from tests.cluster.apiserver.worlds import Context, deployment, pod

SETTINGS = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
APPLIED = f"{path_of('ConfigMap', 'a')}?fieldManager=git"


def test_an_apply_answers_201_only_if_it_creates_the_object():
    api = Caller()

    assert [api.call("PATCH", APPLIED, {**SETTINGS, "data": {"a": each}}, APPLY) for each in "12"] == [
        201,
        200,
    ]


def test_an_apply_that_owns_nothing_leaves_no_entry():
    api = Caller()
    api.call("PATCH", APPLIED, {**SETTINGS, "data": {"a": "1"}}, APPLY)
    api.call("PATCH", APPLIED, SETTINGS, APPLY)

    assert "data" not in api.answer.body and "managedFields" not in api.answer.body["metadata"]


def test_an_apply_must_have_a_kind_and_no_unknown_fields():
    api = Caller()

    assert api.call("PATCH", APPLIED, {"data": {"a": "1"}}, APPLY) == 400
    assert api.call("PATCH", APPLIED, {**SETTINGS, "colour": "red"}, APPLY) == 500
    assert api.answer.body["message"].endswith(".colour: field not declared in schema")


def test_a_put_creates_a_lease_but_no_config_map():
    api = Caller()

    assert api.call("PUT", path_of("Lease", "a"), {"metadata": {"name": "a"}}) == 201
    assert api.call("PUT", path_of("ConfigMap", "a"), SETTINGS) == 404


def test_empty_maps_and_lists_are_not_stored():
    api = Caller()
    api.create("ConfigMap", metadata={"labels": {}, "finalizers": []}, data={})

    assert "data" not in api.answer.body and not api.answer.body["metadata"].keys() & {"labels", "finalizers"}


def test_a_write_of_the_status_changes_the_annotations_of_a_deployment_but_not_its_labels():
    api = Caller()
    api.call("POST", path_of("Deployment"), deployment(replicas=0))
    metadata = {"labels": {"a": "b"}, "annotations": {"a": "b"}}
    api.call("PATCH", f"{path_of('Deployment', 'web')}/status", {"metadata": metadata}, MERGE)

    assert [get(api.answer.body, ("metadata", field, "a")) for field in metadata] == [None, "b"]


def test_evictions_at_the_same_instant_share_one_budget():
    context = Context(control_planes=3).open_shop()
    context.ask("create", "serviceaccounts", "shop", body={"metadata": {"name": "default"}})
    ready = {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
    for name in "abc":
        context.ask("create", "pods", "shop", body=pod(name, nodeName="worker-1"))
        context.ask("patch", "pods", "shop", name, ready, "status")
    spec = {"minAvailable": 1, "selector": {}}
    context.ask("create", "poddisruptionbudgets", "shop", body={"metadata": {"name": "web"}, "spec": spec})
    status = {"observedGeneration": 1, "disruptionsAllowed": 2, "currentHealthy": 3, "desiredHealthy": 1}
    context.ask("patch", "poddisruptionbudgets", "shop", "web", {"status": status}, "status")

    sent = [
        context.send("create", "pods", "shop", name, {}, "eviction", server=f"cp-{number}")
        for number, name in enumerate("abc", start=1)
    ]
    context.run(seconds(1))

    assert sorted(context.answer(number)[0].code for number in sent) == [201, 201, 429]
    status = context.ask("get", "poddisruptionbudgets", "shop", "web")[1]["status"]
    assert (status["disruptionsAllowed"], len(status["disruptedPods"])) == (0, 2)


def test_an_event_expires_although_no_other_is_created():
    context = Context()
    context.ask("create", "events", "default", body={"metadata": {"name": "a"}})
    context.run(minutes(62))

    assert context.ask("get", "events", "default", "a")[0] == 404


def test_objects_return_with_a_definition_that_was_removed_by_force():
    api, lamps = Caller(), "/apis/example.com/v1/lamps"
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "schema": {"openAPIV3Schema": {"type": "object"}},
    }
    names = {"kind": "Lamp", "plural": "lamps"}
    spec = {"group": "example.com", "scope": "Cluster", "names": names, "versions": [version]}
    definition = path_of("CustomResourceDefinition", "lamps.example.com")
    api.create("CustomResourceDefinition", "lamps.example.com", spec=spec)
    api.call("POST", lamps, {"metadata": {"name": "desk", "finalizers": ["example.com/off"]}})
    api.call("DELETE", definition)
    api.call("PATCH", definition, {"metadata": {"finalizers": None}}, MERGE)
    assert api.call("GET", lamps) == 404

    api.create("CustomResourceDefinition", "lamps.example.com", spec=spec)

    assert api.call("GET", lamps) == 200 and len(api.answer.body["items"]) == 1


def test_a_rule_inside_all_of_is_checked():
    api = Caller()
    rule = {"properties": {"size": {"x-kubernetes-validations": [{"rule": "self < 5"}]}}}
    schema = {"type": "object", "properties": {"size": {"type": "integer"}}, "allOf": [rule]}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"kind": "Cup", "plural": "cups"}
    spec = {"group": "example.com", "scope": "Cluster", "names": names, "versions": [version]}
    api.create("CustomResourceDefinition", "cups.example.com", spec=spec)

    codes = [
        api.call("POST", "/apis/example.com/v1/cups", {"metadata": {"name": "a"}, "size": n}) for n in (9, 1)
    ]

    assert codes == [422, 201]


def test_a_policy_is_applied_again_after_a_later_one_has_changed_the_object():
    api = Caller()
    rules = [
        {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
    ]
    for name, data in (("a", "{'keys': string(size(object.data))}"), ("b", "{'later': 'yes'}")):
        mutation = {
            "patchType": "ApplyConfiguration",
            "applyConfiguration": {"expression": f"Object{{data: {data}}}"},
        }
        spec = {
            "matchConstraints": {"resourceRules": rules},
            "reinvocationPolicy": "IfNeeded",
            "mutations": [mutation],
        }
        api.create("MutatingAdmissionPolicy", name, spec=spec)
        api.create("MutatingAdmissionPolicyBinding", name, spec={"policyName": name})

    api.create("ConfigMap", data={"own": "1"})

    assert api.answer.body["data"]["keys"] == "3"
