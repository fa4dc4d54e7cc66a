"""Prepares the volumes of pods.

A volume that cannot be prepared is tried again after 0.5 s, doubling up to 2 min 2 s. The pod does not start
before all its volumes are ready. When a ConfigMap or Secret changes, the files in running pods are updated at
the next sync of the pod, once a minute.

Source: pkg/volume/configmap, secret, projected, downwardapi; pkg/volume/util/nestedpendingoperations;
goroutinemap/exponentialbackoff.

Simplified: the owners of the files in a volume are ignored, and their modes decide only whether they can be
executed; if one file can, all can. The containers of the sample application have no token. A changed
ConfigMap or Secret reaches the files of a pod within 60 s; in a real cluster it can take 90 s.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from ..api.document import Document
from ..api.resources.serviceaccount import TOKEN_PATH
from ..api.volumes import claims_by_volume
from ..kernel.clock import ms, seconds
from ..kernel.cost import budget, charge
from ..kernel.journal import Causes
from ..runtime.container_config import Mount
from ..runtime.containers import containers_of
from ..runtime.host_paths import check_host_path
from .container_configs import Expansion
from .downward_api import field_value, resource_value
from .pod_actions import READY, ContainerWorker, PodWorker
from .sources import CONFIG_MAPS, SECRETS, VALUES_MAX, Unavailable, account_of, bounded, is_sample

if TYPE_CHECKING:
    from .kubelet import Kubelet


RETRY_FIRST = ms(500)
FAILURES_REPORTED = 25  # the burst of events that upstream allows for one object
RETRY_MAX = seconds(122)
MADE = ("configMap", "secret", "projected", "downwardAPI")  # volumes whose files come from the API

HOSTS_PATH = "/etc/hosts"
HOSTS = (
    "# Kubernetes-managed hosts file.",
    "127.0.0.1\tlocalhost",
    "::1\tlocalhost ip6-localhost ip6-loopback",
    "fe00::0\tip6-localnet",
    "fe00::0\tip6-mcastprefix",
    "fe00::1\tip6-allnodes",
    "fe00::2\tip6-allrouters",
)
SYNC_PERIOD = seconds(60)  # syncFrequency

Files = tuple[tuple[str, str], ...]


class Volumes:
    """The part of the kubelet that prepares volumes."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet

    def prepare(self, worker: PodWorker) -> None:
        """Prepare all volumes of a pod. If one fails, write an event and try again later."""
        failures = []
        with budget(VALUES_MAX):
            for volume in worker.pod["spec"].get("volumes") or ():
                try:
                    with bounded("no space left on device"):
                        self.files_of(worker, volume)
                        self.check_host_path(worker, volume)
                except Unavailable as error:
                    failures.append((volume, str(error)))
        for volume, why in failures[:FAILURES_REPORTED]:
            self.note_failure(worker, volume, why)
        worker.are_volumes_ready = self.kubelet.disks.are_usable(worker) and not failures
        if not worker.are_volumes_ready:
            worker.volumes_delay = min(worker.volumes_delay * 2 or RETRY_FIRST, RETRY_MAX)
            worker.volumes_retry_at = self.kubelet.now + worker.volumes_delay

    def check_host_path(self, worker: PodWorker, volume: Document) -> None:
        """Raise Unavailable if the volume is a hostPath that is not what its type demands."""
        is_claim = "persistentVolumeClaim" in volume or "ephemeral" in volume
        found = self.persistent_volume(worker, volume) if is_claim else None
        source = (volume if found is None else found["spec"]).get("hostPath") or {}
        files = self.kubelet.machine.files
        if source and (error := check_host_path(files, source["path"], source.get("type") or "")):
            raise Unavailable(error)

    def persistent_volume(self, worker: PodWorker, volume: Document) -> Document | None:
        """Return the PersistentVolume behind a volume of a pod, or None."""
        claim = claims_by_volume(worker.pod).get(volume.get("name", ""))
        return self.kubelet.disks.volumes.get(worker.uid, {}).get(claim or "")

    def note_failure(self, worker: PodWorker, volume: Document, error: str) -> None:
        """Write the event that a volume could not be mounted."""
        text = f'MountVolume.SetUp failed for volume "{volume["name"]}" : {error}'
        self.kubelet.events.record(worker.pod, "Warning", "FailedMount", text, worker.because)

    def token_failed(self, worker: PodWorker, error: str) -> None:
        """Write the events of a pod whose token was refused."""
        for volume in worker.pod["spec"].get("volumes") or ():
            if has_token(volume):
                self.note_failure(worker, volume, f"failed to fetch token: {error}")

    def update_later(self, worker: PodWorker, because: Causes) -> None:
        """Update the files of a running pod at its next sync."""
        timer = f"{worker.uid}: files"
        if worker.sandbox == READY and self.kubelet.due(timer) is None:
            delay = SYNC_PERIOD - (self.kubelet.world.now - worker.accepted_at) % SYNC_PERIOD
            then = f"Then the files in the volumes of {worker.key} are updated."
            self.kubelet.arm(timer, delay, self.update, worker, because, then)

    def update(self, worker: PodWorker) -> None:
        """Update the files that come from API objects. If an object is missing, keep its files."""
        made: list[tuple[str, Files]] = []
        with suppress(Unavailable), bounded("no space left on device"):
            for volume in worker.pod["spec"].get("volumes") or ():
                if any(kind in volume for kind in MADE):
                    with suppress(Unavailable):
                        made.append((self.key_of(worker, volume), self.files_of(worker, volume)))
        for key, files in made:
            containers_of(self.kubelet).update_files(worker.uid, key, files)

    def mounts_of(
        self, worker: PodWorker, container: ContainerWorker, values: dict[str, str], expansion: Expansion
    ) -> tuple[Mount, ...]:
        """Return the mounts of a container. Raises Unavailable."""
        volumes = {volume["name"]: volume for volume in worker.pod["spec"].get("volumes") or ()}
        mounts = []
        for each in container.spec.get("volumeMounts") or ():
            if each["mountPath"] == TOKEN_PATH and is_sample(container.spec):
                continue
            volume = volumes.get(each["name"], {})
            is_made = any(kind in volume for kind in MADE)
            claim = volume.get("persistentVolumeClaim") or {}
            mounts.append(
                Mount(
                    each["mountPath"],
                    self.key_of(worker, volume),
                    self.files_of(worker, volume),
                    is_made or bool(each.get("readOnly") or claim.get("readOnly")),
                    expansion.of(each.get("subPathExpr") or "", values) or each.get("subPath") or "",
                    not is_made or has_executable_files(volume),
                )
            )
        if not is_sample(container.spec) and not any(mount.path == HOSTS_PATH for mount in mounts):
            hosts = (("hosts", hosts_file(worker)),)
            mounts.append(Mount(HOSTS_PATH, f"pod {worker.uid}/hosts", hosts, False, "hosts"))
        return tuple(mounts)

    def key_of(self, worker: PodWorker, volume: Document) -> str:
        """Return the key under which the files of a volume are stored. Mounts with the same key share their
        files; those of a `disk` are shared by all machines."""
        found = self.persistent_volume(worker, volume)
        source = volume if found is None else found["spec"]
        for kind in ("hostPath", "local"):
            if kind in source:
                return f"host {source[kind]['path']}"
        return (
            f"pod {worker.uid}/{volume.get('name', '')}"
            if found is None
            else f"disk {found['metadata']['name']}"
        )

    def files_of(self, worker: PodWorker, volume: Document) -> Files:
        """Return the files of a volume whose content comes from the API; no files for others. Raises
        Unavailable."""
        if "projected" not in volume:
            return self.part_files(worker, volume, "secretName")
        files: dict[str, str] = {}
        for part in volume["projected"].get("sources") or ():
            files.update(self.part_files(worker, part, "name"))
        return tuple(files.items())

    def part_files(self, worker: PodWorker, part: Document, secret_field: str) -> Files:
        """Return the files of a volume, or of one source of a projected volume. Raises Unavailable."""
        sources, namespace = self.kubelet.sources, worker.pod["metadata"]["namespace"]
        if "configMap" in part:
            chosen = part["configMap"]
            data = sources.data(CONFIG_MAPS, namespace, chosen)
            return chosen_files(chosen, data, "configmap references non-existent config key")
        if "secret" in part:
            chosen = part["secret"]
            data = sources.data(SECRETS, namespace, chosen, secret_field)
            return chosen_files(chosen, data, "references non-existent secret key")
        if "downwardAPI" in part:
            charge(len(part["downwardAPI"].get("items") or ()))
            return tuple(
                (
                    item["path"],
                    field_value(worker, item["fieldRef"]["fieldPath"])
                    if "fieldRef" in item
                    else resource_value(worker, "", item["resourceFieldRef"]),
                )
                for item in part["downwardAPI"].get("items") or ()
            )
        if "serviceAccountToken" in part:
            return ((part["serviceAccountToken"]["path"], sources.tokens.get(account_of(worker.pod), "")),)
        return ()


def has_token(volume: Document) -> bool:
    """Return whether a volume contains a token of the pod's service account."""
    return any("serviceAccountToken" in part for part in (volume.get("projected") or {}).get("sources") or ())


def has_executable_files(volume: Document) -> bool:
    """Return whether any file of a volume whose content comes from the API has a mode that lets it run."""
    whole = next(volume[kind] for kind in MADE if kind in volume)
    parts = [whole, *(part for source in whole.get("sources") or () for part in source.values())]
    modes = [item.get("mode") for part in parts for item in part.get("items") or ()]
    charge(len(modes) // 10)
    return any((mode or 0) & 0o111 for mode in (whole.get("defaultMode"), *modes))


def hosts_file(worker: PodWorker) -> str:
    """Return the content of /etc/hosts.

    Source: pkg/kubelet/kubelet_pods.go (managedHostsFileContent).
    """
    metadata, spec = worker.pod["metadata"], worker.pod["spec"]
    name = spec.get("hostname") or metadata["name"]
    if spec.get("subdomain"):
        name = f"{name}.{spec['subdomain']}.{metadata['namespace']}.svc.cluster.local\t{name}"
    lines = [*HOSTS, f"{worker.ip}\t{name}"]
    if spec.get("hostAliases"):
        lines += ["", "# Entries added by HostAliases."]
        lines += ["\t".join((each["ip"], *(each.get("hostnames") or ()))) for each in spec["hostAliases"]]
    return "\n".join(lines) + "\n"


def chosen_files(chosen: Document, data: dict[str, str], missing: str) -> Files:
    """Return a file for each key, or for each of `items`. Raises Unavailable with the text `missing`."""
    items = chosen.get("items")
    charge(len(items or data))
    if not items:
        return tuple(data.items())
    for item in items:
        if item["key"] not in data and not chosen.get("optional"):
            raise Unavailable(f"{missing}: {item['key']}")
    return tuple((item["path"], data[item["key"]]) for item in items if item["key"] in data)
