"""The values that a container received from ConfigMaps and Secrets, compared with the stored values."""

from base64 import b64decode
from collections.abc import Iterator
from itertools import islice
from typing import Literal, NamedTuple, TypedDict

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.apiserver.storage import FOLDERS, decode
from k8sarch.cluster.kubelet.pod_actions import ContainerWorker
from k8sarch.cluster.runtime.containers import Process
from k8sarch.explain.scenes.node.subject import Subject
from k8sarch.explain.view import ClusterView

READ_MAX = 24
SHOWN = 4
VALUE_MAX = 40
SECRET_MAX = 16_384  # characters of a value that is decoded
CONFIG_MAP, SECRET = "ConfigMap", "Secret"

Delivery = Literal["variable", "file", "subPath"]


class ReceivedValue(NamedTuple):
    via: Delivery
    name: str
    kind: str
    source: str
    key: str
    value: str


class SettingRow(TypedDict):
    place: int  # its position among the settings of the container
    via: Delivery
    name: str  # of the variable or file
    kind: str  # "ConfigMap" or "Secret"
    source: str  # the name of that object
    key: str
    has: str | None  # the beginning of the container's value; None for a Secret
    stored: str | None  # the beginning of the stored value; None also for a key that is gone
    stale: bool
    due: int | None  # when the kubelet will update the file


def build_setting_rows(subject: Subject, container: ContainerWorker) -> dict[str, SettingRow]:
    """Return a few settings of a running container, stale ones first."""
    process = subject.process(container.name)
    if process is None or ClusterView(subject.cluster).store() is None:
        return {}
    values = [
        *islice(list_variables(subject, container, process), READ_MAX),
        *islice(list_files(subject, process), READ_MAX),
    ]
    rows = [build_setting_row(subject, received, place) for place, received in enumerate(values)]
    return {str(row["place"]): row for row in sorted(rows, key=lambda row: not row["stale"])[:SHOWN]}


def build_setting_row(subject: Subject, received: ReceivedValue, place: int) -> SettingRow:
    stored = read_data(subject, received.kind, received.source).get(received.key)
    is_secret = received.kind == SECRET
    if is_secret and stored is not None:
        stored = received.value if len(stored) > SECRET_MAX else b64decode(stored).decode(errors="replace")
    due = subject.kubelet.due(f"{subject.uid}: files") if subject.kubelet and received.via == "file" else None
    return {
        "place": place,
        "via": received.via,
        "name": received.name[-2 * VALUE_MAX :],
        "kind": received.kind,
        "source": received.source,
        "key": received.key,
        "has": None if is_secret else abbreviate(received.value),
        "stored": None if is_secret or stored is None else abbreviate(stored),
        "stale": stored != received.value,
        "due": due,
    }


def abbreviate(value: str) -> str:
    """Return the beginning of a value, on one line."""
    return " ".join(value[:VALUE_MAX].split()) + "…" * (len(value) > VALUE_MAX)


def read_data(subject: Subject, kind: str, name: str) -> Document:
    """Return the field `data` of a stored ConfigMap or Secret."""
    store, namespace = ClusterView(subject.cluster).store(), subject.pod["metadata"]["namespace"]
    entry = store.get(f"{FOLDERS[f'{kind.lower()}s']}{namespace}/{name}") if store else None
    return {} if entry is None else decode(entry).get("data") or {}


def list_variables(subject: Subject, container: ContainerWorker, process: Process) -> Iterator[ReceivedValue]:
    values = dict(process.config.env)
    for variable in container.spec.get("env") or ():
        for field, kind in (("configMapKeyRef", CONFIG_MAP), ("secretKeyRef", SECRET)):
            reference, name = (variable.get("valueFrom") or {}).get(field), variable["name"]
            if reference and name in values:
                yield ReceivedValue(
                    "variable", name, kind, reference.get("name", ""), reference["key"], values[name]
                )
    declared = {variable["name"] for variable in container.spec.get("env") or ()}  # these take precedence
    for env_from in (container.spec.get("envFrom") or ())[:READ_MAX]:
        for field, kind in (("configMapRef", CONFIG_MAP), ("secretRef", SECRET)):
            source = (env_from.get(field) or {}).get("name", "")
            for key in islice(read_data(subject, kind, source) if source else (), READ_MAX):
                name = env_from.get("prefix", "") + key
                if name in values and name not in declared:
                    yield ReceivedValue("variable", name, kind, source, key, values[name])


def list_files(subject: Subject, process: Process) -> Iterator[ReceivedValue]:
    volumes = {
        f"pod {subject.uid}/{volume['name']}": volume for volume in subject.pod["spec"].get("volumes") or ()
    }
    for mount in process.config.mounts:
        volume = volumes.get(mount.volume, {})
        volume_source = volume.get("configMap") or volume.get("secret")
        if not volume_source:
            continue
        kind, source = (
            (CONFIG_MAP, volume_source.get("name"))
            if "configMap" in volume
            else (SECRET, volume_source.get("secretName"))
        )
        keys = {item["path"]: item["key"] for item in volume_source.get("items") or ()}
        # The files of a volume are created on first use.
        mounted = subject.sandbox.volumes.get(mount.volume) if subject.sandbox else None
        contents = mounted.contents if mounted and not mount.sub_path else dict(mount.files)
        for path, value in contents.items():
            if not mount.sub_path:
                name = f"{mount.path.rstrip('/')}/{path}"
                yield ReceivedValue("file", name, kind, source or "", keys.get(path, path), value or "")
            elif path == mount.sub_path:
                yield ReceivedValue(
                    "subPath", mount.path, kind, source or "", keys.get(path, path), value or ""
                )
