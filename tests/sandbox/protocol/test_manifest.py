"""Manifests from the editor: YAML is parsed as kubectl parses it, within limits."""

import pytest

from k8sarch.cluster import ClusterSpec, Tape, parse_command, parse_typed_command, parse_yaml_documents
from k8sarch.sandbox.limits import API_DEPTH_MAX
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.protocol.manifest import APPLY_PREFIX, build_apply_line
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.tape_files import parse_tape_file


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("yes", True),
        ("n", False),
        ("Off", False),
        ("y", True),
        ("'yes'", "yes"),
        ("0644", 420),
        ("0o644", 420),
        ("-0x1F", -31),
        ("1_000", 1000),
        ("1e3", 1000.0),
        (".5", 0.5),
        ("22:30", "22:30"),
        ("2026-12-01", "2026-12-01"),
        ("~", None),
        ("", None),
        ("!!str 5", "5"),
        ("0x", "0x"),
        ("1.2.3", "1.2.3"),
    ],
)
def test_yaml_scalars_are_parsed_as_kubectl_does(written, expected):
    value = parse_yaml_documents(f"x: {written}")[0]["x"]
    assert (value, type(value)) == (expected, type(expected))


def test_several_documents_make_one_command_that_names_them():
    line = build_apply_line(
        "kind: Service\nmetadata: {name: web}\n---\n---\n"
        "kind: List\nitems:\n- {kind: Secret, metadata: {name: key}}\n- {kind: Pod, metadata: {name: a}}\n"
    )
    assert line.startswith(APPLY_PREFIX)
    assert parse_command(line).describe() == "You applied Service web, Secret key, Pod a"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a: 1\n b: 2", "yaml: line 2: mapping values are not allowed in this context"),
        ("a: 1\na: 2", 'yaml: line 2: key "a" already set in map'),
        ("a: &b 1", "yaml: line 1: anchors and aliases are not possible here"),
        ("[" * 30_000, f"yaml: line 1: exceeded max depth of {API_DEPTH_MAX}"),
        ("- " * 15_000, f"yaml: line 1: exceeded max depth of {API_DEPTH_MAX}"),
        ("{[a]: 1}", "yaml: line 1: a key must be text"),
        ("a: " + "9" * 5_000, "yaml: Exceeds the limit"),
        ("\0", "yaml: unacceptable character"),
    ],
)
def test_invalid_yaml_is_refused_with_its_reason(text, message):
    with pytest.raises(RequestError) as refused:
        build_apply_line(text)
    assert message in str(refused.value)


def test_tape_with_a_long_manifest_can_be_uploaded():
    line = build_apply_line(f"kind: ConfigMap\nmetadata: {{name: long}}\ndata: {{text: {'x' * 20_000}}}")
    text = Tape(ClusterSpec(), ((40_000_000, line),)).text()
    assert parse_tape_file(text.encode()).lines == ((40_000_000, line),)


@pytest.mark.django_db
def test_long_manifests_are_limited_per_person(monkeypatch):
    monkeypatch.setattr(store, "MANIFESTS_TOTAL_LENGTH_MAX", 7_000)
    record = store.create(owner="somebody", kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec())
    branch = store.load(record.id).branches["A"]
    long = f"{APPLY_PREFIX}{'x' * 3_000}"
    for at in (1, 2):
        store.append(record.id, branch, at, long)
        branch.tape = branch.tape.with_line(at, long)
    with pytest.raises(store.TooMany, match="long manifests"):
        store.append(record.id, branch, 3, long)
    store.append(record.id, branch, 3, "kubectl get pods")

    store.start_over(record.id)  # removes the earlier attempts, which filled it
    store.append(record.id, store.load(record.id).branches["A"], 1, long)


def test_tape_with_a_long_script_can_be_uploaded():
    script = parse_typed_command(f"kubectl apply -f - <<END\nkind: ConfigMap\n{'# long' * 1_000}\nEND")
    tape = Tape(ClusterSpec(), ((31_000_000, script.line()),), end=32_000_000)

    assert parse_tape_file(tape.text().encode()).lines == tape.lines
