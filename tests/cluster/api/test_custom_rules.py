"""The rules of custom kinds, in `x-kubernetes-validations`."""

from k8sarch.cluster.api.cel import Evaluation
from k8sarch.cluster.api.custom_rules import broken_rules, rule_problems, rules_in

COLOUR = {
    "type": "string",
    "x-kubernetes-validations": [{"rule": "self == oldSelf", "message": "is immutable"}],
}
BULB = {
    "type": "object",
    "properties": {"name": {"type": "string"}, "watts": {"type": "integer"}},
    "x-kubernetes-validations": [{"rule": "self.watts >= oldSelf.watts"}],
}


def schema(*rules, **properties):
    spec = {
        "type": "object",
        "properties": {
            "min": {"type": "integer"},
            "max": {"type": "integer"},
            "colour": COLOUR,
            **properties,
        },
        "x-kubernetes-validations": [*rules],
    }
    return {"type": "object", "properties": {"spec": spec}}


def broken(schema, spec, old=None):
    rules = rules_in(schema)
    before = None if old is None else {"spec": old}
    return [str(problem) for problem in broken_rules(rules, {"spec": spec}, before)]


def wrong(*rules, **properties):
    return [str(problem) for problem in rule_problems(schema(*rules, **properties), "schema", Evaluation())]


def test_a_broken_rule_says_what_its_author_wrote():
    order = "self.min <= self.max"
    values = {"min": 2, "max": 1}

    assert broken(schema({"rule": order}), values) == [f"spec: Invalid value: failed rule: {order}"]
    assert broken(schema({"rule": order, "message": "wrong order"}), values) == [
        "spec: Invalid value: wrong order"
    ]
    told = {"rule": order, "messageExpression": "'%d > %d'.format([self.min, self.max])", "fieldPath": ".min"}
    assert broken(schema(told), values) == ["spec.min: Invalid value: 2 > 1"]
    assert broken(schema({"rule": order, "reason": "FieldValueForbidden"}), values) == [
        f"spec: Forbidden: failed rule: {order}"
    ]
    assert broken(schema({"rule": order}), {"min": 1}) == [
        f'spec: Invalid value: "object": no such key: max evaluating rule: {order}'
    ]
    assert not broken(schema({"rule": order}), {"min": 1, "max": 1})


def test_a_transition_rule_applies_only_to_updates():
    assert not broken(schema(), {"colour": "red"})
    assert not broken(schema(), {"colour": "red"}, {"colour": "red"})
    assert broken(schema(), {"colour": "red"}, {"colour": "blue"}) == [
        'spec.colour: Invalid value: "red": is immutable'
    ]
    grows = {"rule": "self.min > oldSelf.orValue({'min': 0}).min", "optionalOldSelf": True}
    assert broken(schema(grows), {"min": 0}) and not broken(schema(grows), {"min": 1})


def test_items_of_a_list_are_known_by_their_keys():
    by_name = {
        "type": "array",
        "items": BULB,
        "x-kubernetes-list-type": "map",
        "x-kubernetes-list-map-keys": ["name"],
    }
    old = {"bulbs": [{"name": "a", "watts": 5}, {"name": "b", "watts": 9}]}
    new = {"bulbs": [{"name": "b", "watts": 7}, {"name": "a", "watts": 7}]}

    assert broken(schema(bulbs=by_name), new, old) == [
        "spec.bulbs[0]: Invalid value: failed rule: self.watts >= oldSelf.watts"
    ]
    assert not wrong(bulbs=by_name)
    assert (
        "oldSelf cannot be used on the uncorrelatable portion"
        in wrong(bulbs={"type": "array", "items": BULB})[0]
    )


def test_a_definition_with_a_wrong_rule_is_refused():
    assert not wrong({"rule": "self.min < 3"})
    assert wrong({"rule": ""})[0].endswith("[0].rule: Required value: rule is not specified")
    assert wrong({"rule": "self.mix < 3"})[0].endswith(
        "compilation failed: ERROR: <input>:1:5: undefined field 'mix'\n | self.mix < 3\n | ....^"
    )
    assert "must evaluate to a bool" in wrong({"rule": "self.min"})[0]
    assert "must evaluate to a string" in wrong({"rule": "true", "messageExpression": "self.min"})[0]
    assert "may not be set if oldSelf is not used" in wrong({"rule": "true", "optionalOldSelf": True})[0]
