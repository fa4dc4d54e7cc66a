"""Snapshots of a world in memory, to go back to.

Immutable objects (revisions, log entries, documents) are shared by reference with the running world and the
other snapshots; everything else is pickled. Measured on a busy cluster of 3+4 machines: 4 ms and 200 KiB
instead of 50 ms and 1.7 MiB, and 5 ms to restore. A snapshot keeps the objects that it shares in memory: once
the world has dropped them, an old snapshot takes two megabytes. Packed, it takes a tenth of that.

A restored world continues exactly like the original and does not modify it.
"""

import copyreg
import io
import pickle
from collections.abc import Iterable
from typing import Any

import brotli

from .apiserver.binding_index import BindingIndex
from .apiserver.watch_cache import Cached, CachedEvent, WatchCache
from .client.cache import Index
from .client.informer import Informer
from .client.leader_election import LeaderElection
from .cni.dataplane import Rule
from .cni.services import KnownService
from .etcd.membership import Identity
from .etcd.messages import Entry, KeyValue, Member, Snapshot
from .etcd.mvcc import Revision, Store
from .etcd.raft_log import RaftLog
from .etcd.urls import Listener
from .kernel.binary import Invocation
from .kernel.component import attributes_of
from .kernel.disk import File
from .kernel.files import Volume
from .kernel.tls import Certificate
from .kubelet.kubelet import Kubelet
from .kubelet.node_heartbeat import NodeHeartbeat
from .kubelet.pod_actions import ContainerWorker, PodWorker
from .kubelet.static_pods import StaticPods
from .logs.entry import Entry as LogEntry
from .runtime.container_config import ContainerConfig
from .runtime.image import Image
from .runtime.programs import VOLUMES
from .scheduler.snapshot import PodInfo
from .systemd.units import UnitFile

IMMUTABLE_TYPES = (
    KeyValue,
    Revision,
    Entry,
    Snapshot,
    Identity,
    Member,
    Listener,
    Cached,
    CachedEvent,
    PodInfo,
    KnownService,
    ContainerConfig,
    UnitFile,
    LogEntry,
    Certificate,
    Image,
    Rule,
)
# Attributes that hold a document, which is shared.
DOCUMENTS: dict[type, tuple[str, ...]] = {
    PodWorker: ("pod", "status"),
    ContainerWorker: ("spec",),
    NodeHeartbeat: ("node", "lease"),
    Kubelet: ("last_environment",),
    Invocation: ("command",),
    Informer: ("selection",),
    LeaderElection: ("record",),
}
# Attributes whose container is copied while its content is shared. DEEP_CONTAINERS: containers of containers.
CONTAINERS: dict[type, tuple[str, ...]] = {
    Store: ("history", "live", "keys"),
    BindingIndex: ("keys",),
    RaftLog: ("entries",),
    Volume: ("contents",),
    StaticPods: ("wanted",),
    File: ("synced",),
    Informer: ("cache", "because"),
    PodWorker: ("conditions",),
}
DEEP_CONTAINERS: dict[type, tuple[str, ...]] = {WatchCache: ("history", "objects"), Index: ("groups",)}

# Classes by module and name. Without this cache, looking them up took an eighth of the time to clone a
# cluster.
CLASS_CACHE: dict[tuple[str, str], Any] = {}


class Shared:
    """Marks an object that is shared instead of pickled."""

    __slots__ = ("value",)

    def __init__(self, value: Any) -> None:
        self.value = value


def load_shared(index: int) -> Any:
    """Stand for a shared object in a pickle. `Reader` replaces this function by a lookup in the list of
    shared objects."""
    raise AssertionError(
        f"snapshot bytes are read by WorldSnapshot.restore only; index {index} was asked for"
    )


def restore_attributes(instance: Any, state: dict[str, Any]) -> None:
    """Set the attributes of a new object, with copies of its containers."""
    flat, deep = CONTAINERS.get(type(instance), ()), DEEP_CONTAINERS.get(type(instance), ())
    for name, value in state.items():
        if name in flat:
            value = value.copy()
        elif name in deep:
            value = {key: inner.copy() for key, inner in value.items()}
        setattr(instance, name, value)


def holds_volumes(instance: object) -> bool:
    """Whether this is the file of a machine's volumes. Unlike other records, they change."""
    return isinstance(instance, File) and instance is instance.disk.files.get(VOLUMES)


class Writer(pickle.Pickler):
    """A pickler that collects shared objects in a list instead of pickling them."""

    def __init__(self, file: io.BytesIO) -> None:
        super().__init__(file, protocol=pickle.HIGHEST_PROTOCOL)
        self.shared_objects: list[Any] = []
        self.dispatch_table = (
            copyreg.dispatch_table
            | dict.fromkeys(IMMUTABLE_TYPES, self.share)
            | dict.fromkeys((*DOCUMENTS, *CONTAINERS, *DEEP_CONTAINERS), self.write_partly_shared)
            | {Shared: self.share_container}
        )

    def share(self, instance: Any) -> tuple[Any, ...]:
        """Share the object: write only its index in the list."""
        self.shared_objects.append(instance)
        return load_shared, (len(self.shared_objects) - 1,)

    def share_container(self, marker: Shared) -> tuple[Any, ...]:
        """Share a document, or a container that was copied for this snapshot."""
        return self.share(marker.value)

    def write_partly_shared(self, instance: Any) -> tuple[Any, ...]:
        """Write an object, and share its documents and the content of its containers."""
        state = attributes_of(instance)  # the parts of a process that has ended have none
        for name in DOCUMENTS.get(type(instance), ()):
            if name in state:
                state[name] = Shared(state[name])
        for name in CONTAINERS.get(type(instance), ()):
            if name in state and not holds_volumes(instance):
                state[name] = Shared(state[name].copy())
        for name in DEEP_CONTAINERS.get(type(instance), ()):
            if name in state:
                state[name] = Shared({key: inner.copy() for key, inner in state[name].items()})
        return copyreg.__newobj__, (type(instance),), state, None, None, restore_attributes  # type: ignore[attr-defined]


class Reader(pickle.Unpickler):
    """Reads what a Writer wrote, with the list of shared objects."""

    def __init__(self, content: bytes, shared_objects: list[Any]) -> None:
        super().__init__(io.BytesIO(content))
        self.shared_objects = shared_objects

    def find_class(self, module: str, name: str) -> Any:
        if (module, name) == (__name__, load_shared.__name__):
            return self.shared_objects.__getitem__
        if (module, name) not in CLASS_CACHE:
            CLASS_CACHE[module, name] = super().find_class(module, name)
        return CLASS_CACHE[module, name]


class CompressingFile:
    """A file that compresses what is written. Other threads run between two parts, whereas `pickle.dumps`
    would hold the interpreter's lock to the end: 0.4 s for a cluster with 880 pods."""

    def __init__(self) -> None:
        self.compressor = brotli.Compressor(quality=2)
        self.parts: list[bytes] = []

    def write(self, part: bytes) -> None:
        self.parts.append(self.compressor.process(part))

    def finish(self) -> bytes:
        return b"".join([*self.parts, self.compressor.finish()])


class WorldSnapshot:
    """A snapshot of some objects at one instant."""

    __slots__ = ("content", "shared_objects")

    def __init__(self, objects: Iterable[Any]) -> None:
        file = io.BytesIO()
        writer = Writer(file)
        writer.dump(tuple(objects))
        del writer.dispatch_table  # breaks a reference cycle, which would cost the garbage collector time
        self.content: bytes = file.getvalue()
        self.shared_objects: list[Any] = writer.shared_objects

    @property
    def size(self) -> int:
        """Its size in bytes, without the shared objects."""
        return len(self.content)

    def restore(self) -> tuple[Any, ...]:
        """Restore the objects. Nothing that can be modified is shared."""
        return Reader(self.content, self.shared_objects).load()

    def packed(self) -> "PackedSnapshot":
        """A compressed copy that shares nothing. It takes about 50 ms of computing and can run in any
        thread."""
        file = CompressingFile()
        pickle.dump(self, file, pickle.HIGHEST_PROTOCOL)
        return PackedSnapshot(file.finish())


class PackedSnapshot:
    """A snapshot as compressed bytes, for rare use. Restoring takes 20 ms longer."""

    __slots__ = ("content",)

    def __init__(self, content: bytes) -> None:
        self.content = content

    @property
    def size(self) -> int:
        """Its size in bytes."""
        return len(self.content)

    def packed(self) -> "PackedSnapshot":
        return self

    def restore(self) -> tuple[Any, ...]:
        """Restore the objects."""
        snapshot: WorldSnapshot = pickle.loads(brotli.decompress(self.content))  # noqa: S301 - our own bytes
        return snapshot.restore()
