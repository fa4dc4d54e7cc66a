"""Compares the API server with a real kube-apiserver v1.37.3. `upstream/record.py` recorded its answers."""

import json

import pytest

from k8sarch.cluster.api.field_rules import RULES
from k8sarch.cluster.api.resources import BY_KIND, RESOURCES
from k8sarch.cluster.api.schema import UNSET_IF_ZERO, Shape, shapes
from k8sarch.cluster.apiserver.first_objects import first_objects
from tests.cluster.apiserver.upstream.cases import FOLDER, MANIFESTS, MISTAKES, accepted, defaults, errors
from tests.cluster.apiserver.worlds import Context

pytestmark = pytest.mark.slow

REAL = {path.stem: json.loads(path.read_text()) for path in (FOLDER / "answers").glob("*.json")}
# Upstream accepts these in a dry run, and we refuse them.
STRICTER = {
    "Service/balanced": ["spec.ports[0].nodePort -1"],
    "Endpoints/manual": ["subsets[0].ports[0].protocol empty"],
    "StorageClass/fast": ["reclaimPolicy empty"],
    "LimitRange/team": ["metadata missing", "metadata empty", "metadata.name missing", "metadata.name empty"],
}


def sender(title):
    """Return a `Send` for a manifest, in a new cluster."""
    context, manifest = Context(content=first_objects(())), MANIFESTS[title]
    kind = BY_KIND[manifest["kind"]]
    namespace = "default" if kind.namespaced else None

    def send(verb, body, is_dry):
        options = {"patchType": "merge", **({"dryRun": "All"} if is_dry else {})}
        name = None if verb == "create" else manifest["metadata"]["name"]
        context.asker.got.clear()
        code, answer = context.ask(verb, kind.plural, namespace, name, body, **options)
        assert code < 500, answer
        return answer

    return send


@pytest.mark.parametrize("title", MANIFESTS)
def test_the_same_variants_are_accepted(title):
    real = REAL["accepted"].get(title, {})

    assert accepted(title, sender(title)) == {
        label: verbs for label, verbs in real.items() if label not in STRICTER.get(title, ())
    }


@pytest.mark.parametrize("title", MANIFESTS)
def test_the_defaults_are_the_same(title):
    assert defaults(title, sender(title)) == REAL["defaults"][title]


@pytest.mark.parametrize("title", MISTAKES)
def test_a_mistake_gets_upstreams_message(title):
    """Upstream can report more errors for one mistake than we do."""
    for mistake, messages in errors(title, sender(title)).items():
        assert messages and set(messages) <= set(REAL["errors"][title][mistake]), mistake


def test_discovery_is_the_same():
    def entry(kind):
        return " | ".join(
            " ".join(sorted(names)) for names in (kind.verbs, kind.short, kind.categories or ())
        )

    assert {kind.kind: entry(kind) for kind in RESOURCES} == REAL["discovery"]


def test_the_columns_are_the_same():
    def columns(kind):
        return ", ".join(f"({each.name})" if each.wide else each.name for each in kind.columns).upper()

    assert {name: columns(BY_KIND[name]) for name in REAL["columns"]} == REAL["columns"]


def test_every_rule_names_a_field_of_every_struct_with_its_name():
    structs: dict[str, list[Shape]] = {}
    waiting = list(shapes().values())
    while waiting:
        shape = waiting.pop()
        if shape.item is not None:
            waiting.append(shape.item)
        elif shape not in structs.setdefault(shape.name, []):
            structs[shape.name].append(shape)
            waiting += shape.fields.values()
    named = [(name, field) for name, rules in RULES.items() for field in rules if field]
    named += [(name, field) for name, fields in UNSET_IF_ZERO.items() for field in fields.split()]

    missing = {(name, field) for name, field in named for shape in structs[name] if field not in shape.fields}

    # APIServices and FlowSchemas use these struct names too, without these optional fields.
    assert missing == {("ServiceReference", "path"), ("Subject", "apiGroup")}
