import pytest

from k8sarch.cluster.api.cel import CelError, Evaluation, Failure, parse_expression
from k8sarch.cluster.api.cel.checker import checked


@pytest.mark.parametrize(
    "text",
    [
        "7u / 2u == 3u && type(1u) == uint && 1u < 2",
        "semver('1.0.0-rc.2').isLessThan(semver('1.0.0-rc.10'))",
        "semver('1.0.0-rc.2').isLessThan(semver('1.0.0')) && semver('v01.2', true).minor() == 2",
        "!isSemver('1.2')",
        "string(cidr('10.0.0.5/8').ip()) == '10.0.0.5' && cidr('10.0.0.5/8').masked() == cidr('10.0.0.0/8')",
        "timestamp('2026-07-01T12:00:00Z').getHours('Europe/Berlin') == 14",
    ],
)
def test_an_expression_is_true(text):
    checked(parse_expression(text).root, {})

    assert Evaluation().result(text, {}) is True


def test_an_unsigned_integer_is_never_negative():
    with pytest.raises(Failure, match="unsigned integer overflow"):
        Evaluation().result("1u - 2u", {})


@pytest.mark.parametrize(
    ("text", "count"), [("a && b", 2), ("1 + 1u", 1), ("optional.of(1).value() == 'a'", 1)]
)
def test_every_type_error_is_reported(text, count):
    with pytest.raises(CelError) as error:
        checked(parse_expression(text).root, {})

    assert error.value.shown(text).count("ERROR:") == count
