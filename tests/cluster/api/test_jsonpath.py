"""JSONPath templates, as `kubectl get -o jsonpath` fills them in."""

import pytest

from k8sarch.cluster.api.jsonpath import Invalid, parse_template, render_template
from k8sarch.cluster.kernel.cost import EVENT_COST_MAX, TooExpensive, budget

PODS = {
    "kind": "List",
    "items": [
        {
            "metadata": {"name": "a", "labels": {"app.k8s.io/name": "web"}},
            "conditions": [{"type": "Ready", "status": "True"}, {"type": "Seen", "status": "False"}],
            "count": 3,
        },
        {"metadata": {"name": "b"}, "conditions": [], "count": 5},
    ],
}


@pytest.mark.parametrize(
    "template, text",
    [
        ("{.items[*].metadata.name}", "a b"),
        ("{.items..name}", "a b"),
        ("{$.kind} of {.items[-1].metadata.name}", "List of b"),
        ('{range .items[*]}{.metadata.name}{"\\t"}{.count}{"\\n"}{end}', "a\t3\nb\t5\n"),
        ('{.items[0].conditions[?(@.type=="Ready")].status}', "True"),
        ("{.items[?(@.count>3)].metadata.name}", "b"),
        (r"{.items[0].metadata.labels.app\.k8s\.io/name}", "web"),
        (r"{.items[0].metadata.labels['app\.k8s\.io/name']}", "web"),
        ("{.items[0].metadata}", '{"labels":{"app.k8s.io/name":"web"},"name":"a"}'),
        ("{.items[5].metadata}{.missing}", ""),
        ("{.items[].conditions[].type}", "Ready"),
        ("{.items[0]['metadata.name','count']}", "a 3"),
        ("{.items[0].metadata.labels['app.k8s.io/name']}", ""),
        ("{range.items[*]}{.count},", "3,5,"),
        (r'{1}{"\x41\u00e9\\n"}', "1Aé\\n"),
    ],
)
def test_a_template_finds_its_values(template, text):
    assert render_template(parse_template(template), PODS) == text


@pytest.mark.parametrize(
    "template", ["{.kind", "{end}", "{.items[x]}", '{["kind"]}', "{.items[?(@.count==3 && @.count==3)]}"]
)
def test_an_invalid_template_is_refused(template):
    with pytest.raises(Invalid):
        parse_template(template)


def test_a_template_that_looks_at_everything_again_and_again_is_stopped():
    with pytest.raises(TooExpensive), budget(EVENT_COST_MAX):
        render_template(parse_template("{" + ".." * 30 + "name}"), PODS)
