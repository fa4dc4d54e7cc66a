"""Compares the settings that a running container has with the ConfigMaps and Secrets that they came from."""

from base64 import b64encode
from collections.abc import Iterator
from itertools import islice

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.runtime.containers import Containers, Process, Sandbox
from k8sarch.explain.scenes.rows import Row

from .documents import ITEMS_MAX, Stored, short

READS_SHOWN = 2
COMPARED_MAX = 16  # settings of one pod
Setting = tuple[
    str, str, str | None, str, str, str
]  # how, name, value, and resource, name and key of its source


def reads_of(cluster: Cluster, pod: Document, stored: Stored) -> list[Row]:
    """Return {how, name, value, old} for some settings of a pod's first container, outdated ones first.
    `how` is "variable" or "file". The value of a Secret is left out."""
    containers = cluster.world.process_as(f"{pod['spec'].get('nodeName')}/containers", Containers)
    sandbox = containers.sandboxes.get(pod["metadata"]["uid"]) if containers else None
    container = pod["spec"]["containers"][0]
    process = sandbox.processes.get(container["name"]) if sandbox else None
    if sandbox is None or process is None or process.state != "running":
        return []
    rows = []
    seen = set()  # a key that is a variable is not shown again as a file
    for found in (variables(container, process), files(pod, container, process, sandbox)):
        for how, name, value, resource, source, key in islice(found, COMPARED_MAX):
            document = stored[resource].get(f"{pod['metadata']['namespace']}/{source}") or {}
            wanted = (document.get("data") or {}).get(key)
            if value is None or wanted is None or (resource, source, key) in seen:
                continue
            seen.add((resource, source, key))
            is_secret = resource == "secrets"
            is_old = wanted != (b64encode(value.encode(errors="replace")).decode() if is_secret else value)
            shown = "•••" if is_secret else short(value, 24)
            rows.append({"how": how, "name": short(name), "value": shown, "old": is_old})
    return rows if len(rows) <= READS_SHOWN else sorted(rows, key=lambda row: not row["old"])[:READS_SHOWN]


def variables(container: Document, process: Process) -> Iterator[Setting]:
    values = dict(process.config.env)
    for each in container.get("env") or ():
        for field, resource in (("configMapKeyRef", "configmaps"), ("secretKeyRef", "secrets")):
            if source := (each.get("valueFrom") or {}).get(field):
                name = each["name"]
                yield (
                    "variable",
                    name,
                    values.get(name),
                    resource,
                    source.get("name", ""),
                    source.get("key", ""),
                )


def files(pod: Document, container: Document, process: Process, sandbox: Sandbox) -> Iterator[Setting]:
    """Yield the files of volumes that are mounted whole and under the names of their keys."""
    volumes = {each["name"]: each for each in pod["spec"].get("volumes") or ()}
    mounts = {each.path: each for each in process.config.mounts}
    for each in (container.get("volumeMounts") or ())[:COMPARED_MAX]:
        mount = mounts.get(each["mountPath"])
        for field, resource, named_by in (
            ("configMap", "configmaps", "name"),
            ("secret", "secrets", "secretName"),
        ):
            source = volumes.get(each["name"], {}).get(field)
            if mount is None or mount.sub_path or not source or source.get("items"):
                continue
            volume = sandbox.volumes.get(mount.volume)
            contents = dict(mount.files) if volume is None else volume.contents
            for name, value in islice(contents.items(), ITEMS_MAX):
                yield "file", name, value, resource, source.get(named_by, ""), name
