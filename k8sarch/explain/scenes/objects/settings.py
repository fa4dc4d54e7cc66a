"""Compares the settings that a running container has with the ConfigMaps and Secrets that they came from."""

from base64 import b64encode
from collections.abc import Iterator
from itertools import islice

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.runtime.containers import Containers, Process, Sandbox

from .documents import ITEMS_MAX, Stored, shorten
from .rows import PodSetting

READS_SHOWN = 2
COMPARED_MAX = 16  # settings of one pod
# How it is delivered, its name and its value, and the resource, name and key of its source.
Setting = tuple[str, str, str | None, str, str, str]


def compare_settings(cluster: Cluster, pod: Document, stored: Stored) -> list[PodSetting]:
    """Return some settings of a pod's first container, outdated ones first."""
    containers = cluster.world.process_as(f"{pod['spec'].get('nodeName')}/containers", Containers)
    sandbox = containers.sandboxes.get(pod["metadata"]["uid"]) if containers else None
    container = pod["spec"]["containers"][0]
    process = sandbox.processes.get(container["name"]) if sandbox else None
    if sandbox is None or process is None or process.state != "running":
        return []
    rows: list[PodSetting] = []
    seen = set()  # a key that is a variable is not shown again as a file
    for settings in (list_variables(container, process), list_files(pod, container, process, sandbox)):
        for delivery, name, value, resource, source, key in islice(settings, COMPARED_MAX):
            document = stored[resource].get(f"{pod['metadata']['namespace']}/{source}") or {}
            stored_value = (document.get("data") or {}).get(key)
            if value is None or stored_value is None or (resource, source, key) in seen:
                continue
            seen.add((resource, source, key))
            is_secret = resource == "secrets"
            is_old = stored_value != (
                b64encode(value.encode(errors="replace")).decode() if is_secret else value
            )
            shown = "•••" if is_secret else shorten(value, 24)
            rows.append({"how": delivery, "name": shorten(name), "value": shown, "old": is_old})
    return rows if len(rows) <= READS_SHOWN else sorted(rows, key=lambda row: not row["old"])[:READS_SHOWN]


def list_variables(container: Document, process: Process) -> Iterator[Setting]:
    values = dict(process.config.env)
    for variable in container.get("env") or ():
        for field, resource in (("configMapKeyRef", "configmaps"), ("secretKeyRef", "secrets")):
            if source := (variable.get("valueFrom") or {}).get(field):
                name = variable["name"]
                yield (
                    "variable",
                    name,
                    values.get(name),
                    resource,
                    source.get("name", ""),
                    source.get("key", ""),
                )


def list_files(pod: Document, container: Document, process: Process, sandbox: Sandbox) -> Iterator[Setting]:
    """Yield the files of volumes that are mounted whole and under the names of their keys."""
    volumes = {volume["name"]: volume for volume in pod["spec"].get("volumes") or ()}
    mounts = {mount.path: mount for mount in process.config.mounts}
    for volume_mount in (container.get("volumeMounts") or ())[:COMPARED_MAX]:
        mount = mounts.get(volume_mount["mountPath"])
        for field, resource, name_field in (
            ("configMap", "configmaps", "name"),
            ("secret", "secrets", "secretName"),
        ):
            source = volumes.get(volume_mount["name"], {}).get(field)
            if mount is None or mount.sub_path or not source or source.get("items"):
                continue
            volume = sandbox.volumes.get(mount.volume)
            contents = dict(mount.files) if volume is None else volume.contents
            for name, value in islice(contents.items(), ITEMS_MAX):
                yield "file", name, value, resource, source.get(name_field, ""), name
