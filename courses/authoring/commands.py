"""Rewrites what an instructor typed, so that it works in a cluster with another seed, and reads well."""

import json
import re
import shlex
from collections.abc import Iterator
from posixpath import join
from typing import Any

from courses.authoring import texts
from courses.authoring.objects import Objects, key_of, objects_in
from courses.catalogue.shortcuts import format_arguments
from k8sarch.cluster import Cluster, Document, NotYaml, parse_yaml_documents

HOME = "/root"
APPLY = re.compile(r"(kubectl apply .*?)(\[\{.*\}\])")  # as the editor of manifests sends it
HERE_DOCUMENT = r" <<'(?P<end>EOF_*)'\n(?P<text>.*)(?P=end)"
EDITED_OBJECT = re.compile(rf"kubectl replace -f -{HERE_DOCUMENT}", re.DOTALL)
EDITED_FILE = re.compile(rf"cat > (?P<path>[\w./-]+){HERE_DOCUMENT}", re.DOTALL)
SHELL_SAFE = re.compile(r"[\w ./:=,@-]+")
NAME = re.compile(r"[a-z0-9][a-z0-9.-]*")
GENERATED_LABEL = re.compile(r"(hash|uid|generation)$")
SERVER_OWNED_PATH = re.compile(
    r"/(status|writtenBy)$|/metadata/(resourceVersion|generation|managedFields|annotations/deployment\.kubernetes)"
)
EDITED_LINES_MAX = 3


def make_portable(typed: str, cluster: Cluster) -> str:
    """Rewrite a line of the workstation just before it runs."""
    objects = objects_in(cluster)
    try:
        if match := APPLY.fullmatch(typed):
            return f"{match[1].strip()} <<'EOF'\n{texts.write(*json.loads(match[2]))}EOF"
        if match := EDITED_OBJECT.fullmatch(typed):
            typed = _as_patch(parse_yaml_documents(match["text"])[0], objects)
    except (NotYaml, ValueError, LookupError, TypeError, AttributeError):  # no object of this cluster
        return typed
    generated = {obj["metadata"]["name"]: obj for obj in objects.values() if _is_generated(obj)}
    return NAME.sub(
        lambda name: _lookup_command(generated[name[0]], objects) if name[0] in generated else name[0], typed
    )


def rewrite_file_edit(typed: str, machine: str, directory: str, cluster: Cluster) -> str:
    """Turn a small edit of a file into a `sed` command. Call it before the line runs on the machine."""
    match, host = EDITED_FILE.fullmatch(typed), cluster.world.machines.get(machine)
    if match is None or host is None:
        return typed
    old, new = (
        (host.files.content(join(directory, match["path"])) or "").split("\n"),
        match["text"].split("\n"),
    )
    edits = []
    for number, (before, after) in enumerate(zip(old, new, strict=False), 1):
        if before != after:
            old_text, new_text = before.strip(), after.strip()
            if not (
                SHELL_SAFE.fullmatch(old_text)
                and SHELL_SAFE.fullmatch(new_text)
                and before.replace(old_text, new_text) == after
            ):
                return typed
            edits.append(f'-e "{number}s|{old_text}|{new_text}|"')
    is_small = len(old) == len(new) and 0 < len(edits) <= EDITED_LINES_MAX
    return f"sed -i {' '.join(edits)} {match['path']}" if is_small else typed


def wrap_in_ssh(machine: str, lines: list[str]) -> str:
    script = "; ".join(lines)
    return f"ssh {machine} {script if SHELL_SAFE.fullmatch(script) else shlex.quote(script)}"


def _as_patch(edited: Document, objects: Objects) -> str:
    """`kubectl edit` sends the whole object, with a UID and addresses that no other cluster has."""
    stored = objects[key_of(edited)]
    patch = json.dumps(list(_diff_as_patch(stored, edited, "")))
    return f"kubectl patch {format_arguments(stored)} --type=json -p {shlex.quote(patch)}"


def _diff_as_patch(old: Any, new: Any, path: str) -> Iterator[Document]:
    """Yield a JSON Patch (RFC 6902)."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key in {**old, **new}:
            inner = f"{path}/{key.replace('~', '~0').replace('/', '~1')}"
            if SERVER_OWNED_PATH.match(inner):
                continue
            if key not in new:
                yield {"op": "remove", "path": inner}
            elif key not in old:
                yield {"op": "add", "path": inner, "value": new[key]}
            else:
                yield from _diff_as_patch(old[key], new[key], inner)
    elif isinstance(old, list | tuple) and isinstance(new, list) and len(old) == len(new):
        for index, (before, after) in enumerate(zip(old, new, strict=True)):
            yield from _diff_as_patch(before, after, f"{path}/{index}")
    elif old != new:
        yield {"op": "replace", "path": path, "value": new}


def _is_generated(document: Document) -> bool:
    return _owner_kind(document) in ("ReplicaSet", "Deployment", "DaemonSet", "Job", "Service")


def _owner_kind(document: Document) -> str:
    return next((owner["kind"] for owner in document["metadata"].get("ownerReferences") or ()), "")


def _lookup_command(document: Document, objects: Objects) -> str:
    """Return a command substitution that finds an object by its labels, and by its node or its age."""
    kind, namespace, name = key_of(document)
    labels = {pair for pair in _labels(document) if not GENERATED_LABEL.search(pair[0])}
    selector = shlex.quote(",".join(map("=".join, sorted(labels))))
    if _owner_kind(document) == "DaemonSet":
        option, index = f"--field-selector spec.nodeName={document.get('spec', {}).get('nodeName')}", 0
    else:
        siblings = [
            obj for key, obj in objects.items() if key[:2] == (kind, namespace) and labels <= _labels(obj)
        ]
        siblings.sort(key=lambda obj: obj["metadata"]["creationTimestamp"])
        option, index = "--sort-by=.metadata.creationTimestamp", siblings.index(document)
    output = f"-o jsonpath='{{.items[{index}].metadata.name}}'"
    return f"$(kubectl get {kind.lower()} -n {namespace} -l {selector} {option} {output})" if labels else name


def _labels(document: Document) -> set[tuple[str, str]]:
    return set((document["metadata"].get("labels") or {}).items())
