"""Go templates, as `kubectl get -o go-template` fills them in."""

from contextlib import suppress

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from k8sarch.cluster.kubectl.go_template import FUNCTIONS, Invalid, parse_template, render

DOCUMENT = {
    "items": [{"name": "a", "size": 1}, {"name": "b"}],
    "data": {"y": "Yg==", "x": "YQ=="},
    "on": True,
}


@pytest.mark.parametrize(
    ("template", "text"),
    [
        ('{{range .items}}{{.name}}{{"\\n"}}{{end}}', "a\nb\n"),
        ("{{range $key, $value := .data}}{{$key}}={{$value | base64decode}} {{end}}", "x=a y=b "),
        ("{{(index .items 1).name}} {{len .items}} {{.on}} {{.none.more}}", "b 2 true <no value>"),
        ('{{range .items}}{{if .size}}1{{else if eq .name "b"}}2{{else}}3{{end}}{{end}}', "12"),
        ("{{with .data}}{{.x}}{{$.on}}{{end}} {{range .none}}{{else}}none{{end}}", "YQ==true none"),
        ('a {{- printf "%-3s|%3d" "b" 1 -}} c{{/* note */}}', "ab  |  1c"),
        ("{{$first := index .items 0}}{{$first}}", "map[name:a size:1]"),
    ],
)
def test_a_template_is_filled_in(template, text):
    assert render(parse_template(template), DOCUMENT) == text


@pytest.mark.parametrize(
    ("template", "reason"),
    [
        ("{{.a", "unclosed action"),
        ("{{range .items}}", "unexpected EOF"),
        ("{{end}}", "unexpected {{end}}"),
        ("{{upper .a}}", 'function "upper" not defined'),
        ("{{index .items 5}}", "index out of range"),
        ("{{.items.name}}", "can't evaluate field name"),
    ],
)
def test_a_mistake_is_named(template, reason):
    with pytest.raises(Invalid, match=reason):
        render(parse_template(template), DOCUMENT)


WORDS = (
    *FUNCTIONS,
    *[
        "if",
        "range",
        "with",
        "else",
        "end",
        "(",
        ")",
        "|",
        ":=",
        ",",
        "$a",
        ".",
        ".items",
        ".data",
        ".on",
        "1",
        "1.5",
        '"a"',
        "nil",
        "[]",
        "{}",
        "}}{{",
    ],
)


@settings(max_examples=500)
@given(st.lists(st.sampled_from(WORDS), max_size=5))
def test_any_words_give_a_text_or_a_reason(words):
    with suppress(Invalid):
        render(parse_template(f"{{{{{' '.join(words)}}}}}"), DOCUMENT)
