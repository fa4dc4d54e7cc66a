"""Runs the pods whose manifests are in a folder of the machine, and shows them in the API as mirror pods.

A static pod needs no API server. Its uid is a hash of its manifest, so a changed manifest is a new pod, which
starts when the old one has ended. A mirror pod is only a copy: if it is deleted, the kubelet creates another.

Source: pkg/kubelet/config (file.go, file_linux.go, common.go), pkg/kubelet/pod/mirror_client.go,
pod_workers.go (allowStaticPodStart).

Simplified: the kubelet reads at most 20 manifests of static pods, of 32 KiB each. It notices a change at
once, unless the files keep changing; a real one can take 20 s.
"""

from __future__ import annotations

from functools import lru_cache
from hashlib import blake2b
from typing import TYPE_CHECKING

import orjson

from ..api.document import Document, frozen, get, key_of, split_key
from ..api.errors import StatusError, first_problems
from ..api.field_rules import field_problems, object_metadata_problems
from ..api.pod_references import references
from ..api.pod_spec import MIRROR
from ..api.resources.pod import Pod
from ..api.schema import conformed
from ..api.times import timestamp
from ..api.yaml_documents import NotYaml, parse_yaml_documents
from ..apiserver.shared_objects import is_original
from ..client.client import Reply
from ..client.informer import Event
from ..kernel.clock import ms, seconds
from ..kernel.cost import TooExpensive, budget, charge, unmetered
from ..kernel.files import FileFault, is_within
from ..kernel.journal import Causes, merge
from .facts import MANIFEST_GONE, ManifestRejected
from .pod_actions import PodWorker

if TYPE_CHECKING:
    from .kubelet import Kubelet

HASH, SOURCE, SEEN = (f"kubernetes.io/config.{name}" for name in ("hash", "source", "seen"))
MANIFESTS_MAX = 20
TEXT_MAX = 32_768
PARSE_COST_MAX = 10_000
RETRY_PERIOD = seconds(10)
SCAN_DELAY = ms(10)  # a command that changes several files causes one scan
SCAN_PERIOD, SCAN_BURST = seconds(5), 10  # limit the rate of scans
STATUSES_FILE = (
    "static pods"  # the file with their last statuses; upstream finds restart counts in /var/log/pods
)
NO_EVICTION = {"operator": "Exists", "effect": "NoExecute"}


def mirrored_uid(pod: Document) -> str | None:
    """Return the uid of the static pod that a mirror pod shows. Returns None for other pods."""
    return (pod["metadata"].get("annotations") or {}).get(MIRROR)


class StaticPods:
    """The part of the kubelet that follows `folder`, its staticPodPath."""

    def __init__(self, kubelet: Kubelet, folder: str) -> None:
        self.kubelet = kubelet
        self.folder = folder.rstrip("/")
        self.wanted: dict[str, Document] = {}  # by key
        self.paths: dict[str, str] = {}  # key → the file of the pod
        self.errors: dict[str, str] = {}  # file → why it was rejected
        self.pending: dict[str, bool] = {}  # keys of the mirror pods that are being created or deleted
        self.next_scan = kubelet.now - SCAN_BURST * SCAN_PERIOD  # the earliest instant

    def file_changed(self, path: str) -> None:
        if self.folder and (is_within(path, self.folder) or is_within(self.folder, path)):
            delay = max(SCAN_DELAY, self.next_scan - self.kubelet.now)
            self.kubelet.arm("manifests", delay, self.scan, None, None, "Then it reads its manifests.")

    def scan(self, _: None = None) -> None:
        """Read the manifests, and start and stop pods accordingly."""
        kubelet = self.kubelet
        if not kubelet.pods.is_listed:
            return
        self.next_scan = max(self.next_scan, kubelet.now - SCAN_BURST * SCAN_PERIOD) + SCAN_PERIOD
        paths = self.paths
        self.read_manifests()
        for worker in list(kubelet.pods.workers.values()):
            if worker.is_static and not worker.is_gone and self.uid_of(worker.key) != worker.uid:
                path = paths[worker.key]
                why = "its manifest was changed" if kubelet.machine.files.is_file(path) else MANIFEST_GONE
                worker.is_gone = True
                because = self.causes_of(self.paths.get(worker.key, path))
                kubelet.pods.end(worker, why, because, None)
                kubelet.pods.sync(worker)
        self.start_wanted()

    def read_manifests(self) -> None:
        machine, errors = self.kubelet.machine, self.errors
        self.wanted, self.paths, self.errors = {}, {}, {}
        try:
            names = machine.files.names(self.folder) if self.folder else []
        except FileFault:
            return
        for name in [name for name in names if not name.startswith(".")][:MANIFESTS_MAX]:
            path = f"{self.folder}/{name}"
            if (text := machine.files.content(path)) is None:
                continue
            pod: Document | str = f"[simulated] A manifest has at most {TEXT_MAX} characters."
            if len(text) <= TEXT_MAX:
                charge(len(text) // 4)
                pod = parse_manifest(text, path, machine.name)
            if isinstance(pod, str):
                self.errors[path] = pod
                if errors.get(path) != pod:
                    self.kubelet.record(ManifestRejected(machine.name, path, pod), self.causes_of(path))
            else:  # of two files with the same pod the later one counts, so a backup can hide the manifest
                self.wanted[key_of(pod)], self.paths[key_of(pod)] = pod, path

    def uid_of(self, key: str) -> str | None:
        return self.wanted[key]["metadata"]["uid"] if key in self.wanted else None

    def causes_of(self, path: str) -> Causes:
        """Return the last change of a manifest, or the start of the kubelet if that was later."""
        started = self.kubelet.heartbeat.because
        change = self.kubelet.machine.last_file_change(path)
        return (change,) if change > max(started, default=0) else started

    def start_wanted(self) -> None:
        """Start the pods whose predecessors have ended. Terminating pods count towards MANIFESTS_MAX."""
        pods = self.kubelet.pods
        running = [worker.key for worker in pods.workers.values() if worker.is_static]
        statuses = dict(self.kubelet.file(STATUSES_FILE).records())
        for key, pod in self.wanted.items():
            uid = pod["metadata"]["uid"]
            if key not in running and uid not in pods.workers and len(running) < MANIFESTS_MAX:
                document = {**pod, "status": statuses.get(uid, {})}
                if worker := pods.accept(document, self.causes_of(self.paths[key]), is_static=True):
                    running.append(key)
                    pods.sync(worker)
        self.sync_mirrors()

    def save_status(self, worker: PodWorker, status: Document | None) -> None:
        """Keep the state of a pod's containers for the next kubelet, or forget it."""
        file = self.kubelet.file(STATUSES_FILE)
        others = [record for record in file.records()[-2 * MANIFESTS_MAX :] if record[0] != worker.uid]
        file.replace(others if status is None else [*others, (worker.uid, status)])

    def pod_ended(self, worker: PodWorker) -> None:
        self.save_status(worker, None)
        self.sync_mirror(worker.key, worker.because)
        self.start_wanted()

    # Mirror pods

    def mirror_of(self, worker: PodWorker) -> Document | None:
        mirror = self.kubelet.pod_informer.cache.get(worker.key)
        return mirror if mirror is not None and mirrored_uid(mirror) == worker.uid else None

    def mirror_changed(self, event: Event) -> None:
        """Handle an event about a mirror pod."""
        pods = self.kubelet.pods
        self.sync_mirror(event.key, event.because)
        worker = pods.workers.get(self.uid_of(event.key) or "")
        if worker is not None and (mirror := self.mirror_of(worker)):
            worker.pod = {**worker.pod, "status": mirror.get("status") or {}}
            if get(event.old or {}, "metadata.uid") != mirror["metadata"]["uid"]:
                worker.status, worker.is_prepared = None, worker.is_prepared and is_original(mirror)
                self.kubelet.status.write(worker)
            pods.correct_status(worker, event.because)

    def sync_mirrors(self, _: None = None) -> None:
        mirrors = [key for key, pod in self.kubelet.pod_informer.cache.items() if mirrored_uid(pod)]
        for key in (*self.wanted, *mirrors):
            self.sync_mirror(key, ())

    def sync_mirror(self, key: str, because: Causes) -> None:
        """Delete a mirror pod that is outdated, or create one that is missing."""
        kubelet, node = self.kubelet, self.kubelet.heartbeat.node
        if not kubelet.pods.is_open or key in self.pending:
            return
        mirror, worker = kubelet.pod_informer.cache.get(key), kubelet.pods.workers.get(self.uid_of(key) or "")
        because = merge(because, worker.because if worker else ()) or kubelet.heartbeat.because
        if mirror is None and worker is not None and node is not None:
            self.pending[key] = True
            document = mirror_pod(worker, node)
            kubelet.client.create("pods", document, then=self.answered, argument=key, because=because)
        elif mirror is not None and (uid := mirrored_uid(mirror)) is not None:
            has_ended = uid != self.uid_of(key) and uid not in kubelet.pods.workers
            if has_ended or "deletionTimestamp" in mirror["metadata"]:
                self.pending[key] = True
                namespace, name = split_key(key)
                options = {"gracePeriodSeconds": 0, "preconditions": {"uid": mirror["metadata"]["uid"]}}
                kubelet.client.delete(
                    "pods", name, namespace, options, then=self.answered, argument=key, because=because
                )

    def answered(self, reply: Reply, key: str) -> None:
        """Check a mirror pod again, once the informer has had time to see the result of the request."""
        self.kubelet.after(ms(100) if reply.ok else RETRY_PERIOD, self.recheck, key, reply.because)

    def recheck(self, key: str) -> None:
        del self.pending[key]
        self.sync_mirror(key, self.kubelet.world.because)


def mirror_pod(worker: PodWorker, node: Document) -> Document:
    """Return the mirror pod of a static pod."""
    pod_metadata = worker.pod["metadata"]
    owner = {"apiVersion": "v1", "kind": "Node", **{key: node["metadata"][key] for key in ("name", "uid")}}
    metadata = {
        **{key: pod_metadata[key] for key in ("name", "namespace", "labels") if key in pod_metadata},
        "annotations": {
            **pod_metadata["annotations"],
            MIRROR: worker.uid,
            SEEN: timestamp(worker.accepted_at),
        },
        "ownerReferences": [{**owner, "controller": True}],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": worker.pod["spec"]}


@lru_cache(maxsize=128)
def parse_manifest(text: str, path: str, node: str) -> Document | str:
    """Return the pod in a manifest, or the kubelet's error. The caller pays for the length of the text."""
    try:
        with unmetered(), budget(PARSE_COST_MAX):
            return decode_pod(next(iter(parse_yaml_documents(text)), None), path, node)
    except NotYaml as error:
        why = f"yaml: {error}"
    except (StatusError, ValueError, TooExpensive) as error:
        why = str(error) or "the manifest is too large"
    return f"{path}: couldn't parse as pod({why}), please check config file"


def decode_pod(body: object, path: str, node: str) -> Document | str:
    """Return a pod with its defaults, or why it is invalid. Raises StatusError or ValueError if it is no
    pod."""
    if not isinstance(body, dict) or not body.get("kind"):
        raise ValueError(f"Object 'Kind' is missing in '{orjson.dumps(body).decode()[:200]}'")
    if (body.get("apiVersion"), body["kind"]) != ("v1", "Pod"):
        kind, version = str(body["kind"])[:80], str(body.get("apiVersion", ""))[:80]
        raise ValueError(f'no kind "{kind}" is registered for version "{version}" in scheme')
    pod, _ = conformed("Pod", body, drops_empty=True)
    declared, spec = pod.get("metadata") or {}, pod.get("spec") or {}
    uid = blake2b(orjson.dumps([pod, node, path], option=orjson.OPT_SORT_KEYS), digest_size=16).hexdigest()
    metadata = {
        "name": f"{declared.get('name', '')}-{node}",
        "namespace": declared.get("namespace") or "default",
        "uid": uid,
        **({"labels": declared["labels"]} if declared.get("labels") else {}),
        "annotations": {**declared.get("annotations", {}), HASH: uid, SOURCE: "file"},
    }
    spec = {**spec, "nodeName": node, "tolerations": [*spec.get("tolerations", ()), NO_EVICTION]}
    pod = Pod.defaulted(Pod.prepare_for_create({**pod, "metadata": metadata, "spec": spec}))
    problems = first_problems(
        object_metadata_problems(Pod, pod, None), field_problems(Pod, pod), Pod(pod).problems_of_creation()
    )
    if problems:
        return f"invalid pod: [{', '.join(map(str, problems))}]"
    for resource in ("serviceaccounts", "secrets", "configmaps", "persistentvolumeclaims"):
        if any(references(pod, resource)):
            return f"static pods may not reference {resource}"
    return frozen(pod)
