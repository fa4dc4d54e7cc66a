"""The API server refuses the same mistakes as a real kube-apiserver, and fills in the same defaults.

`upstream/answers.json` has the answers of v1.37.3, which `upstream/record.py` recorded.
"""

import json

import pytest

from k8sarch.cluster.api.field_rules import RULES
from k8sarch.cluster.api.resources import BY_KIND
from k8sarch.cluster.api.schema import UNSET_IF_ZERO, Shape, shapes
from k8sarch.cluster.apiserver.first_objects import first_objects
from tests.cluster.apiserver.upstream.cases import ANSWERS, MANIFESTS, answers, title
from tests.cluster.apiserver.worlds import Ground

RECORDED = json.loads(ANSWERS.read_text())
# Upstream accepts these in a dry run, and we refuse them.
STRICTER = {
    "Service/balanced": ["spec.ports[0].nodePort -1"],
    "Endpoints/manual": ["subsets[0].ports[0].protocol empty"],
    "StorageClass/fast": ["reclaimPolicy empty"],
    "LimitRange/team": ["metadata missing", "metadata empty", "metadata.name missing", "metadata.name empty"],
}


@pytest.mark.parametrize("manifest", MANIFESTS, ids=title)
def test_a_manifest_and_its_mistakes_get_the_answers_of_a_real_server(manifest):
    ground, kind = Ground(content=first_objects(())), BY_KIND[manifest["kind"]]

    def send(verb, body, is_dry):
        options = {"dryRun": "All"} if is_dry else {}
        name = None if verb == "create" else manifest["metadata"]["name"]
        ground.asker.got.clear()
        code, answer = ground.ask(
            verb,
            kind.plural,
            "default" if kind.namespaced else None,
            name,
            body,
            patchType="merge",
            **options,
        )
        assert code < 500, answer
        return answer if code < 300 else None

    ours, real = answers(manifest, send), RECORDED[title(manifest)]

    assert ours["stored"] == real["stored"]
    stricter = STRICTER.get(title(manifest), ())
    assert ours["accepted"] == {
        label: can for label, can in real["accepted"].items() if label not in stricter
    }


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

    # That of an APIService has no path, and a subject of a FlowSchema no API group. Neither is required.
    assert missing == {("ServiceReference", "path"), ("Subject", "apiGroup")}
