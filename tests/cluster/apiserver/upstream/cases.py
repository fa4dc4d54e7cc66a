"""Valid manifests, the same with one mistake each, and what an API server does with them."""

import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import yaml

MANIFESTS = list(yaml.safe_load_all(Path(__file__).with_name("manifests.yaml").read_text()))
ANSWERS = Path(__file__).with_name("answers.json")
MISSING = object()
# How the paths of maps end. The author chooses their keys, so the keys are spoiled too.
MAPS = (
    "abels",
    "annotations",
    "nodeSelector",
    "spec.selector",
    "ata",
    "requests",
    "limits",
    "hard",
    "capacity",
)
# uids, the name of the token's volume, addresses of Services, and node ports
CHANCE = re.compile(
    r"\w{8}(-\w{4}){3}-\w{12}|(?<=kube-api-access-)\w+|10\.(9[6-9]|1\d\d)\.\d+\.\d+|\b3[0-2]\d{3}\b"
)
# Sends (verb, body, whether it is a dry run), and returns the object, or None if the request is refused.
Send = Callable[[str, dict, bool], dict | None]


def mistakes(value: Any) -> Iterator[tuple[str, Any]]:
    """Yield (label, replacement) for a value."""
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


def spoiled(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    """Yield (path and label, copy of `value`) for each mistake inside a value."""
    if isinstance(value, list):
        for place, item in enumerate(value):
            here = f"{path}[{place}]"
            own = [(f"{here} {label}", new) for label, new in mistakes(item) if new is not MISSING]
            for label, new in [*own, *spoiled(item, here)]:
                yield label, [*value[:place], new, *value[place + 1 :]]
    elif isinstance(value, dict):
        for key, item in value.items():
            here = f"{path}.{key}" if path else key
            if here in ("apiVersion", "kind"):
                continue
            rest = {other: each for other, each in value.items() if other != key}
            own = [(f"{here} {label}", new) for label, new in mistakes(item)]
            for label, new in [*own, *spoiled(item, here)]:
                yield label, rest if new is MISSING else {**value, key: new}
            if path.endswith(MAPS) and not path.endswith("metadata"):
                yield f"{here} wrong-key", {**rest, "Not ok!": item}


def cases(manifest: dict) -> dict[str, dict]:
    """The manifest and all its spoiled copies, by label."""
    return {"valid": manifest, **dict(spoiled(manifest, ""))}


def title(manifest: dict) -> str:
    return f"{manifest['kind']}/{manifest['metadata']['name']}"


def merge_patch(old: Any, new: Any) -> Any:
    """The JSON merge patch that turns `old` into `new`."""
    if not isinstance(old, dict) or not isinstance(new, dict):
        return new
    changed = {key: merge_patch(old.get(key), value) for key, value in new.items() if old.get(key) != value}
    return {**dict.fromkeys(old.keys() - new.keys()), **changed}


def answers(manifest: dict, send: Send) -> dict[str, Any]:
    """What an API server does with a manifest.

    `stored`: the object with its defaults. `accepted`: the cases that can be created; the server refuses all
    others. Each says whether the manifest can also be changed to it later.
    """
    accepted = {label: case for label, case in cases(manifest).items() if send("create", case, True)}
    stored = send("create", manifest, False)
    assert stored is not None, f"{title(manifest)} is not valid"
    changes = {
        label: label.startswith("metadata") or send("patch", merge_patch(manifest, case), True) is not None
        for label, case in accepted.items()
    }
    send("delete", {}, False)
    return {"stored": without_chance(stored), "accepted": changes}


def without_chance(stored: dict) -> dict:
    """An object without its metadata, its status, and what else differs from one cluster to the next."""
    text = json.dumps({key: value for key, value in stored.items() if key not in ("metadata", "status")})
    return json.loads(re.sub(CHANCE, "0", text))
