"""Broken JSON is refused in the words of Go."""

import pytest

from k8sarch.cluster.api.json_problems import find_json_error

PROBLEMS = {
    '{"a": [1, 2]}': "",
    "{spec:{replicas:3}}": "invalid character 's' looking for beginning of object key string",
    "'{}'": "invalid character ''' looking for beginning of value",
    '{"a" 1}': "invalid character '1' after object key",
    '{"a": 1 "b"}': "invalid character '\"' after object key:value pair",
    '{"a": {"b": 1}': "unexpected end of JSON input",
    '{"a": 1, }': "invalid character '}' looking for beginning of object key string",
    "[1, ]": "invalid character ']' looking for beginning of value",
    "{}}": "invalid character '}' after top-level value",
    "[" * 100_000: "exceeded max depth",
}


@pytest.mark.parametrize("text", PROBLEMS)
def test_what_is_wrong_with_a_text(text):
    assert find_json_error(text) == PROBLEMS[text]
