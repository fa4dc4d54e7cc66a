"""No request makes one event cost more than the limit. Too much work gets a Status, and the cluster goes on.

Each function in CASES prepares a cluster, and returns the status code of its last request.
"""

import random

import orjson
import pytest

from k8sarch.cluster import cost
from k8sarch.cluster.api.errors import MESSAGE_MAX
from k8sarch.cluster.api.patterns import Patterns
from k8sarch.cluster.kernel.clock import seconds
from tests.cluster.apiserver.calls import APPLY, JSON_PATCH, MERGE, STRATEGIC, Caller, path_of
from tests.cluster.apiserver.manifests import (
    CONTAINER,
    create_mutating_policy,
    create_validating_policy,
)

pytestmark = pytest.mark.slow

THINGS = "/apis/example.com/v1/namespaces/default/things"
STRING, ANY = {"type": "string"}, {"x-kubernetes-preserve-unknown-fields": True}
RULES = "x-kubernetes-validations"
LETTERS = "".join(random.Random(1).choices("ab", k=1_000)) * 1_000
CASES = {}


def case(code):
    def add(function):
        CASES[function.__name__] = function, code
        return function

    return add


def array(items, **more):
    return {"type": "array", "items": items, **more}


def struct(**properties):
    return {"type": "object", "properties": properties}


def numbered(count, value="", prefix="k"):
    return {f"{prefix}{number}": value for number in range(count)}


def nested(depth, value, key="a"):
    for _ in range(depth):
        value = {key: value}
    return value


def define(api, spec, **more):
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "schema": {"openAPIV3Schema": struct(spec=spec)},
    }
    names = {"plural": "things", "kind": "Thing"}
    whole = {"group": "example.com", "scope": "Namespaced", "names": names, "versions": [version | more]}
    return api.post("CustomResourceDefinition", "things.example.com", spec=whole)


def thing(api, spec, name="a"):
    return api.call("POST", THINGS, {"metadata": {"name": name}, "spec": spec})


def defined_thing(api, schema, spec):
    assert define(api, schema) == 201, api.answer.body["message"][:500]
    return thing(api, spec)


def ruled_thing(api, rule, spec):
    return defined_thing(api, {**ANY, RULES: [{"rule": rule}]}, spec)


SLOW = f"[{list(range(100))}].all(l, l.all(x, l.all(y, l.all(z, true))))"

# Patterns


@case(413)
def large_program_for_a_long_text(api):
    return defined_thing(api, {**STRING, "pattern": "a" + "[ab]{1000}" * 2 + "c"}, LETTERS)


@case(413)
def pattern_that_is_slow_to_compile(api):
    return define(api, {**STRING, "pattern": "a{0,1000}" * 20})


@case(413)
def unicode_classes(api):
    return define(api, {**STRING, "pattern": r"[\pL\pN\PL]" * 2_000})


@case(413)
def many_patterns(api):
    return define(api, struct(**{f"p{n}": {**STRING, "pattern": rf"\pL{{20}}{n}"} for n in range(500)}))


@case(201)
def one_pattern_for_many_texts(api):
    return defined_thing(api, array({**STRING, "pattern": r"^[\pL]+$|^[a-z]{0,63}$"}), ["a"] * 1_000)


# Schemas


@case(413)
def defaults_in_defaults(api):
    inner = array(struct(s={**STRING, "default": "x" * 25_000}), default=[{}] * 400)
    return defined_thing(api, array(struct(l=inner)), [{}] * 400)


@case(413)
def branches_for_each_item(api):
    item = {**STRING, "anyOf": [*({"minLength": 9} for _ in range(199)), {}]}
    return defined_thing(api, array(array(item)), [["a"] * 1_000] * 10)


@case(413)
def long_enum(api):
    item = {**STRING, "enum": list(numbered(1_000))}
    return defined_thing(api, array(array(item)), [["k999"] * 1_000] * 14)


@case(422)
def many_required_fields(api):
    return defined_thing(api, array({"type": "object", "required": list(numbered(1_000))}), [{}] * 1_000)


@case(413)
def many_properties(api):
    return defined_thing(api, array(array(struct(**numbered(1_000, STRING)))), [[{}] * 1_000] * 14)


@case(413)
def long_key_above_many_values(api):
    schema = {"type": "object", "additionalProperties": array(struct())}
    return defined_thing(api, schema, {"k" * 900_000: [numbered(10)] * 1_000})


@case(400)
def deep_nesting(api):
    return defined_thing(api, ANY, nested(200, 1))


@case(413)
def deep_nesting_with_many_fields(api):
    return defined_thing(api, ANY, nested(60, numbered(14_000)))


@case(504)
def columns_that_repeat_the_object(api):
    columns = [{"name": f"c{n}", "type": "string", "jsonPath": ".spec"} for n in range(50)]
    assert define(api, STRING, additionalPrinterColumns=columns) == thing(api, LETTERS) == 201
    return api.call("GET", f"{THINGS}?as=Table")


# CEL


@case(422)
def rule_with_a_large_program(api):
    return ruled_thing(api, "self.matches('a[ab]{1000}[ab]{1000}c')", LETTERS)


@case(422)
def rule_that_finds_all(api):
    return ruled_thing(api, "self.findAll('a*b|a') == []", "a" * 100_000)


@case(422)
def rule_that_searches_from_the_end(api):
    return ruled_thing(api, "self.a.lastIndexOf(self.b) > 0", {"a": "a" * 400_000, "b": "a" * 99_999 + "ba"})


@case(422)
def rule_with_three_loops(api):
    return ruled_thing(api, SLOW, 1)


@case(422)
def rule_that_prints_an_exponential_value(api):
    return ruled_thing(api, "'%s'.format([optional.of([1]" + ".map(x, [x, x])" * 40 + ")]) == ''", 1)


@case(422)
def rule_that_nests_deeply(api):
    deep = "[1]" + f".map(x, {'[' * 25}x{']' * 25})" * 40
    return ruled_thing(api, f"{deep} == {deep}", 1)


@case(413)
def many_long_rules(api):
    rules = [{"rule": f"{list(range(n, n + 2_000))} != []"} for n in range(60)]
    return define(api, {**ANY, RULES: rules})


@case(413)
def many_expensive_policies(api):
    create_validating_policy(api, [{"expression": SLOW}], bindings=10, failurePolicy="Ignore")
    return api.post("ConfigMap")


@case(201)
def many_long_warnings(api):
    create_validating_policy(api, [{"expression": "false", "message": "x" * 900}] * 900, "Warn")
    code = api.post("ConfigMap")
    assert sum(map(len, api.answer.warnings)) < 5_000
    return code


@case(413)
def many_mutations_of_a_large_object(api):
    create_mutating_policy(api, *["[]"] * 900)
    return api.post("ConfigMap", data=numbered(1_000))


@case(200)
def expensive_policy_for_each_deleted_object(api):
    for number in range(4):
        api.create("ConfigMap", f"a{number}")
    create_validating_policy(api, [{"expression": SLOW}], operation="DELETE", failurePolicy="Ignore")
    return api.call("DELETE", path_of("ConfigMap"))


# Patches


@case(413)
def copies_of_empty_lists(api):
    assert defined_thing(api, ANY, [[]] * 1_000) == 201
    copies = [{"op": "copy", "from": "/spec", "path": "/spec/-"}] * 30
    return api.call("PATCH", f"{THINGS}/a", copies, JSON_PATCH)


@case(413)
def patch_that_names_one_item_again_and_again(api):
    api.create("Pod", spec={"containers": [CONTAINER]})
    first = {"name": "a", "env": [{"name": name} for name in numbered(1_000)]}
    patch = {"spec": {"containers": [first, *[{"name": "a", "env": []}] * 999]}}
    return api.call("PATCH", path_of("Pod", "a"), patch, STRATEGIC)


@case(413)
def apply_with_deep_paths(api):
    assert defined_thing(api, ANY, {}) == 201
    body = {"apiVersion": "example.com/v1", "kind": "Thing", "spec": nested(55, numbered(1_500))}
    return api.call("PATCH", f"{THINGS}/a?fieldManager=me", body, APPLY)


@case(413)
def object_that_grows_by_patches(api):
    assert defined_thing(api, ANY, {"a": [0] * 10_000}) == 201
    return api.call("PATCH", f"{THINGS}/a", {"spec": {"b": [0] * 10_000}}, MERGE)


# Built-in kinds


@case(422)
def thousands_of_errors(api):
    return api.post("ConfigMap", metadata={"labels": numbered(1_000, "!" * 900, "!")})


@case(413)
def defaults_of_a_limit_range(api):
    limits = {"type": "Container", "default": numbered(1_000, "1", "example.com/")}
    api.create("LimitRange", spec={"limits": [limits]})
    return api.post("Pod", spec={"containers": [CONTAINER] * 1_000})


@case(201)
def many_node_ports(api):
    ports = [{"name": f"p{port}", "port": port} for port in range(1, 300)]
    return api.post("Service", spec={"type": "NodePort", "ports": ports})


@case(422)
def pod_with_many_volumes(api):
    volumes = [{"name": name} for name in numbered(101)]
    return api.post("Pod", spec={"containers": [CONTAINER], "volumes": volumes})


@case(413)
def network_policy_with_many_peers(api):
    rule = {"from": [{"podSelector": {}}] * 1_000}
    return api.post("NetworkPolicy", spec={"ingress": [rule] * 3})


@case(413)
def many_rules_for_many_bindings(api):
    rule = {"verbs": ["get"], "apiGroups": [""], "resources": list(numbered(1_000))}
    api.create("ClusterRole", rules=[rule] * 7)
    for number in range(40):
        role, subjects = {"kind": "ClusterRole", "name": "a"}, [{"kind": "User", "name": "me"}]
        api.create("ClusterRoleBinding", f"b{number}", roleRef=role, subjects=subjects)
    return api.call(
        "POST", f"{path_of('SelfSubjectRulesReview')}?impersonateUser=me", {"spec": {"namespace": "a"}}
    )


@case(201)
def aggregation_of_many_rules(api):
    rules = [{"verbs": ["get"], "nonResourceURLs": [f"/{number}"]} for number in range(1_000)]
    api.create("ClusterRole", "b", rules=rules)
    return api.post("ClusterRole", aggregationRule={"clusterRoleSelectors": [{}] * 1_000})


@case(201)
def config_map_of_a_megabyte(api):
    return api.post("ConfigMap", data={"a": "1," * 500_000})


@case(201)
def secret_of_a_megabyte(api):
    return api.post("Secret", data={"a": LETTERS})


@case(403)
def large_objects_that_are_deleted_again(api):
    assert define(api, ANY) == 201
    for _ in range(40):
        if (code := thing(api, [0] * 14_000)) != 201:
            break
        api.call("DELETE", f"{THINGS}/a")
    assert api.post("ConfigMap", "small") == 201
    return code


@pytest.mark.parametrize("name", CASES)
def test_a_request_stays_within_the_cost_limit(name):
    api, (function, code) = Caller(), CASES[name]

    assert function(api) == code, api.answer.body.get("message", "")[:500]

    assert code < 400 or len(orjson.dumps(api.answer.body)) < 3 * MESSAGE_MAX
    api.run(seconds(1))
    assert api.highest_cost < 1.1 * cost.EVENT_COST_MAX
    assert api.post("Namespace", "next") == 201


def test_a_refused_object_is_not_stored():
    api = Caller()

    assert defaults_in_defaults(api) == 413

    assert api.call("GET", f"{THINGS}/a") == 404


def test_the_objects_of_a_deleted_definition_are_deleted_once_each():
    api = Caller()
    assert define(api, ANY) == 201
    for number in range(60):
        assert thing(api, 1, f"a{number}") == 201
    server = api.cluster.world.process("cp-1/api-server")
    before = server.last_id

    api.call("DELETE", path_of("CustomResourceDefinition", "things.example.com"))
    api.run(seconds(2))

    assert api.call("GET", THINGS) == 404
    assert server.last_id - before < 2 * 60


def test_a_pattern_costs_the_same_whether_or_not_it_is_cached():
    costs = []
    for _ in range(2):
        before = cost.meter.spent
        Patterns()["^never seen [a-z]{1,9}$"].matches("text")
        costs.append(cost.meter.spent - before)

    assert costs[0] == costs[1]
