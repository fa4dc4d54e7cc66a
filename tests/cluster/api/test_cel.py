"""Expressions of the Common Expression Language: values, types, errors, and limits."""

import pytest

from k8sarch.cluster.api.cel import COST_MAX, CelError, Evaluation, Failure, parse_expression
from k8sarch.cluster.api.cel.checker import checked, type_of
from k8sarch.cluster.kernel.cost import TooExpensive, budget

SELF = {
    "replicas": 3,
    "names": ["a", "b"],
    "labels": {"x-y": "1"},
    "memory": "1Gi",
    "many": list(range(1000)),
}
SCHEMA = {
    "type": "object",
    "properties": {
        "replicas": {"type": "integer"},
        "names": {"type": "array", "items": {"type": "string"}},
        "labels": {"type": "object", "additionalProperties": {"type": "string"}},
        "port": {"x-kubernetes-int-or-string": True},
        "until": {"type": "string", "format": "date-time"},
    },
}


def computed(text):
    with budget(COST_MAX):
        return Evaluation().result(text, {"self": SELF})


@pytest.mark.parametrize(
    "text",
    [
        "self.replicas > 2 && self.names.all(name, name.matches('^[a-z]$'))",
        "self.names.exists_one(name, name == 'b') && !self.names.exists(name, name == 'c')",
        "self.names.map(name, name + '!').join(',') == 'a!,b!'",
        "has(self.names) && !has(self.other)",
        "self.other == 1 || true",  # an error counts only if nothing else decides
        "self.?other.orValue(7) == 7",
        "self.labels.x__dash__y == '1' && 'x-y' in self.labels",
        "-7 / 2 == -3 && -7 % 2 == -1 && 1 == 1.0 && 1 != true",
        "quantity(self.memory).isGreaterThan(quantity('1G'))",
        "duration('1h30m') > duration('89m') && timestamp('2024-02-29T00:00:00Z').getDayOfYear() == 59",
        "cidr('10.0.0.0/8').containsCIDR('10.1.0.0/16') && !cidr('10.1.0.0/16').containsCIDR('10.0.0.0/8')",
        "!cidr('10.0.0.0/8').containsCIDR('fd00::/64') && !ip('0.0.0.0').isGlobalUnicast()",
        "cidr('10.0.0.0/8').containsIP('10.1.2.3') && url('https://a.b:80/c').getPort() == '80'",
        "'%s: %d of %.1f'.format(['a', 1, 2.5]) == 'a: 1 of 2.5'",
        "[3, 1].max() + [1, 2].sum() == 6 && sets.contains([1, 2], [2])",
        "['a', 'b'].all(place, name, self.names[place] == name)",
        'type(r"\\d") == string && size("é") == 1',
    ],
)
def test_an_expression_holds(text):
    assert computed(text) is True


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("self.other == 1", "no such key: other"),
        ("self.names[2] == 'c'", "index out of bounds: 2"),
        ("1 / 0 == 1", "division by zero"),
        ("9223372036854775807 + 1 > 0", "integer overflow"),
        ("self.replicas + 'a' == 'a'", "no such overload"),
    ],
)
def test_an_expression_without_a_value_says_why(text, error):
    with pytest.raises(Failure, match=error):
        computed(text)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("self.foo == 1", "undefined field 'foo'"),
        ("foo == 1", "undeclared reference to 'foo' (in container '')"),
        ("self.replicas == 'a'", "found no matching overload for '_==_' applied to '(int, string)'"),
        (
            "self.names.startsWith('a')",
            "found no matching overload for 'startsWith' applied to 'list(string).(string)'",
        ),
        ("self.until > timestamp('2024-01-01T00:00:00Z')", None),
        ("self.port == 1 || self.port == 'http'", None),
        ("self.labels.any == 'a'", None),
        ("self.replicas >", "Syntax error: mismatched input '<EOF>' expecting an expression"),
    ],
)
def test_mistakes_are_found_before_an_expression_is_computed(text, error):
    try:
        checked(parse_expression(text).root, {"self": type_of(SCHEMA)})
        found = None
    except CelError as wrong:
        found = wrong.why
    assert found == error


def test_an_error_shows_its_place():
    with pytest.raises(CelError) as wrong:
        checked(parse_expression("true &&\nself.foo").root, {"self": type_of(SCHEMA)})

    assert wrong.value.shown("true &&\nself.foo") == (
        "ERROR: <input>:2:5: undefined field 'foo'\n | self.foo\n | ....^"
    )


@pytest.mark.parametrize(
    "text",
    [
        "self.many.all(x, self.many.all(y, x == x))",
        "self.many.all(x, self.many.exists(place, y, true))",
        "self.many.map(x, self.many).map(x, x + x).map(x, x + x) == []",
        "self.many.map(x, 'aaaaaaaaaaaaaaaa').join('bbbbbbbb').replace('b', '" + "c" * 1000 + "') == ''",
        "[[[[[[[[1]]]]]]]]" + ".map(x, [x, x])" * 30 + " == " + "[[[[[[[[1]]]]]]]]" + ".map(x, [x, x])" * 30,
        "['a'.replace('a', '"
        + "a" * 3000
        + "')].map(b, '"
        + "%s" * 1000
        + "'.format(self.many.map(x, b))) == []",
        "'%s'.format([[1]" + ".map(x, [x, x])" * 30 + "]) == ''",
    ],
)
def test_an_expensive_expression_is_stopped(text):
    with pytest.raises(TooExpensive):
        computed(text)


@pytest.mark.parametrize(
    "text", ["(" * 200, "[" * 5000, "!" * 4000 + "true", "1" + " + 1" * 2000, "'" + "\\n" * 99999]
)
def test_a_text_that_is_too_deep_or_too_long_is_refused(text):
    with pytest.raises(CelError):
        parse_expression(text)


def test_objects_are_constructed_for_patches():
    text = "Object{spec: Object.spec{size: 1 + 1, ?name: optional.none(), ?kind: optional.of('a')}}"

    assert computed(text) == {"spec": {"size": 2, "kind": "a"}}
    with pytest.raises(CelError, match="undeclared reference to 'Other'"):
        checked(parse_expression("Other{size: 1}").root, {})
