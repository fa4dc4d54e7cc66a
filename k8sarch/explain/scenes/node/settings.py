"""The values that a container received from ConfigMaps and Secrets, compared with the stored values.

A row has {place, via, name, kind, source, key, has, stored, stale, due}. `via`: variable, file or subPath.
`has` and `stored` are the beginnings of the values; they are None for a Secret, and `stored` also for a key
that is gone. `due`: when the kubelet will update the file, or None.
"""

from base64 import b64decode
from collections.abc import Iterator
from itertools import islice
from typing import NamedTuple

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.apiserver.storage import FOLDERS, decode
from k8sarch.cluster.kubelet.pod_actions import ContainerWorker
from k8sarch.cluster.runtime.containers import Process
from k8sarch.explain.scenes.node.subject import Subject
from k8sarch.explain.scenes.rows import Row
from k8sarch.explain.view import ClusterView

READ_MAX = 24
SHOWN = 4
VALUE_MAX = 40
SECRET_MAX = 16_384  # characters of a value that is decoded
CONFIG_MAP, SECRET = "ConfigMap", "Secret"


class Use(NamedTuple):
    """One value that a container received."""

    via: str
    name: str
    kind: str
    source: str
    key: str
    value: str


def settings_of(subject: Subject, container: ContainerWorker) -> dict[str, Row]:
    """Return a few settings of a running container, stale ones first."""
    process = subject.process(container.name)
    if process is None or ClusterView(subject.cluster).store() is None:
        return {}
    uses = [
        *islice(variables(subject, container, process), READ_MAX),
        *islice(files(subject, process), READ_MAX),
    ]
    rows = [row_of(subject, use, place) for place, use in enumerate(uses)]
    return {str(row["place"]): row for row in sorted(rows, key=lambda row: not row["stale"])[:SHOWN]}


def row_of(subject: Subject, use: Use, place: int) -> Row:
    stored = data_of(subject, use.kind, use.source).get(use.key)
    is_secret = use.kind == SECRET
    if is_secret and stored is not None:
        stored = use.value if len(stored) > SECRET_MAX else b64decode(stored).decode(errors="replace")
    due = subject.kubelet.due(f"{subject.uid}: files") if subject.kubelet and use.via == "file" else None
    return {
        "place": place,
        "via": use.via,
        "name": use.name[-2 * VALUE_MAX :],
        "kind": use.kind,
        "source": use.source,
        "key": use.key,
        "has": None if is_secret else beginning(use.value),
        "stored": None if is_secret or stored is None else beginning(stored),
        "stale": stored != use.value,
        "due": due,
    }


def beginning(value: str) -> str:
    """Return the beginning of a value, on one line."""
    return " ".join(value[:VALUE_MAX].split()) + "…" * (len(value) > VALUE_MAX)


def data_of(subject: Subject, kind: str, name: str) -> Document:
    """Return the field `data` of a stored ConfigMap or Secret."""
    store, namespace = ClusterView(subject.cluster).store(), subject.pod["metadata"]["namespace"]
    found = store.get(f"{FOLDERS[f'{kind.lower()}s']}{namespace}/{name}") if store else None
    return {} if found is None else decode(found).get("data") or {}


def variables(subject: Subject, container: ContainerWorker, process: Process) -> Iterator[Use]:
    values = dict(process.config.env)
    for each in container.spec.get("env") or ():
        for field, kind in (("configMapKeyRef", CONFIG_MAP), ("secretKeyRef", SECRET)):
            reference, name = (each.get("valueFrom") or {}).get(field), each["name"]
            if reference and name in values:
                yield Use("variable", name, kind, reference.get("name", ""), reference["key"], values[name])
    own = {each["name"] for each in container.spec.get("env") or ()}  # these take precedence
    for each in (container.spec.get("envFrom") or ())[:READ_MAX]:
        for field, kind in (("configMapRef", CONFIG_MAP), ("secretRef", SECRET)):
            source = (each.get(field) or {}).get("name", "")
            for key in islice(data_of(subject, kind, source) if source else (), READ_MAX):
                name = each.get("prefix", "") + key
                if name in values and name not in own:
                    yield Use("variable", name, kind, source, key, values[name])


def files(subject: Subject, process: Process) -> Iterator[Use]:
    volumes = {f"pod {subject.uid}/{each['name']}": each for each in subject.pod["spec"].get("volumes") or ()}
    for mount in process.config.mounts:
        volume = volumes.get(mount.volume, {})
        chosen = volume.get("configMap") or volume.get("secret")
        if not chosen:
            continue
        kind, source = (
            (CONFIG_MAP, chosen.get("name")) if "configMap" in volume else (SECRET, chosen.get("secretName"))
        )
        keys = {item["path"]: item["key"] for item in chosen.get("items") or ()}
        # The files of a volume are created on first use.
        present = subject.sandbox.volumes.get(mount.volume) if subject.sandbox else None
        contents = present.contents if present and not mount.sub_path else dict(mount.files)
        for path, value in contents.items():
            if not mount.sub_path:
                name = f"{mount.path.rstrip('/')}/{path}"
                yield Use("file", name, kind, source or "", keys.get(path, path), value or "")
            elif path == mount.sub_path:
                yield Use("subPath", mount.path, kind, source or "", keys.get(path, path), value or "")
