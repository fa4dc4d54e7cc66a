"""Builds the requests that are sent both to a real kube-apiserver and to ours."""

import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import yaml
from jsonpointer import JsonPointer

FOLDER = Path(__file__).parent
MANIFESTS = {
    f"{manifest['kind']}/{manifest['metadata']['name']}": manifest
    for manifest in yaml.safe_load_all((FOLDER / "manifests.yaml").read_text())
}
MISTAKES = yaml.safe_load((FOLDER / "mistakes.yaml").read_text())
MISSING = object()
# The paths of maps. Their keys are free text, so they get an invalid key too.
MAPS = re.compile(
    r"(?i).*\b(\w*labels|annotations|nodeSelector|spec\.selector|(binary|string)?data|requests|limits|hard|capacity)"
)
# Values that differ between clusters: uids, the suffix of the token volume, cluster IPs and node ports
RANDOM = re.compile(
    r"\w{8}(-\w{4}){3}-\w{12}|(?<=kube-api-access-)\w+|10\.(9[6-9]|1\d\d)\.\d+\.\d+|\b3[0-2]\d{3}\b"
)
# Takes a verb, a body, and whether it is a dry run. Returns the body of the response.
Send = Callable[[str, dict, bool], dict]


def replacements(value: Any) -> Iterator[tuple[str, Any]]:
    """Yield (label, replacement) for each way to change a value."""
    yield "missing", MISSING
    if isinstance(value, bool):
        yield "negated", not value
    elif isinstance(value, int):
        yield from ((str(number), number) for number in (-1, 0, 100_000))
    elif isinstance(value, str):
        yield from (("empty", ""), ("wrong", "Not ok!"), ("up", "../x"))
        if value[0].isdigit():
            yield from (("negative", f"-{value}"), ("large", f"20{value}"))
    elif isinstance(value, list):
        yield "twice", [*value, value[0]]
    elif isinstance(value, dict):
        yield "empty", {}


def variants(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    """Yield (label, copy of `value`) for each change of one field in `value`."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            here = f"{path}[{index}]"
            own = [(f"{here} {label}", new) for label, new in replacements(item) if new is not MISSING]
            for label, new in [*own, *variants(item, here)]:
                yield label, [*value[:index], new, *value[index + 1 :]]
    elif isinstance(value, dict):
        for key, item in value.items():
            here = f"{path}.{key}" if path else key
            if here in ("apiVersion", "kind"):
                continue
            rest = {other: each for other, each in value.items() if other != key}
            own = [(f"{here} {label}", new) for label, new in replacements(item)]
            for label, new in [*own, *variants(item, here)]:
                yield label, rest if new is MISSING else {**value, key: new}
            if MAPS.fullmatch(path):
                yield f"{here} wrong-key", {**rest, "Not ok!": item}


def merge_patch(old: Any, new: Any) -> Any:
    """Return the smallest JSON merge patch from `old` to `new`. Unchanged lists must be left out, or the
    patch would remove what admission has added to them."""
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    changed = {key: merge_patch(old.get(key), value) for key, value in new.items() if old.get(key) != value}
    return {**dict.fromkeys(old.keys() - new.keys()), **changed}


def is_refusal(answer: dict) -> bool:
    return answer.get("status") == "Failure"


def accepted(title: str, send: Send) -> dict[str, str]:
    """Return the variants of a manifest that the server accepts. The value is "create and update" if an
    existing object can also be changed to the variant. Updates of the metadata are not tried."""
    manifest = MANIFESTS[title]
    valid = {
        label: each for label, each in variants(manifest, "") if not is_refusal(send("create", each, True))
    }
    assert not is_refusal(send("create", manifest, False)), f"{title} is not valid"
    found = dict.fromkeys(valid, "create")
    for label, each in valid.items():
        if not label.startswith("metadata") and not is_refusal(
            send("patch", merge_patch(manifest, each), True)
        ):
            found[label] = "create and update"
    send("delete", {}, False)
    return found


def defaults(title: str, send: Send) -> dict:
    """Return the object that the server makes of a manifest, without metadata, status and random values."""
    made = send("create", MANIFESTS[title], True)
    text = json.dumps({key: value for key, value in made.items() if key not in ("metadata", "status")})
    return json.loads(RANDOM.sub("0", text))


def errors(title: str, send: Send) -> dict[str, list[str]]:
    """Return the error messages for each of a manifest's MISTAKES, without their field paths."""
    found = {}
    for mistake in MISTAKES.get(title, ()):
        [(pointer, value)] = mistake.items()
        manifest = json.loads(json.dumps(MANIFESTS[title]))
        holder, key = JsonPointer(pointer).to_last(manifest)
        if isinstance(holder, list):
            holder[key : key + 1] = [value]  # appends if the index is new
        else:
            holder[key] = value
        causes = send("create", manifest, True).get("details", {}).get("causes", ())
        found[f"{pointer} {json.dumps(value)}"] = [cause["message"] for cause in causes]
    return found
