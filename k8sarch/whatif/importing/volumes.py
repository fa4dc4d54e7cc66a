"""Stand-ins for storage. What matters of a volume is from which nodes it can be reached.

A PersistentVolume of the input keeps its node affinity. Any other claim gets one of three classes: a folder
on one node, a disk in one zone, or a disk that every node can reach.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence

from k8sarch.cluster.api.document import Document, get
from k8sarch.cluster.api.resources.storageclass import WAIT
from k8sarch.cluster.api.volumes import IS_DEFAULT, NETWORK_DISK
from k8sarch.cluster.apiserver.first_objects import DEFAULT_STORAGE, NETWORK_STORAGE

from ..workloads import SHARED_MODES
from .cleaning import pick

ZONAL_STORAGE = {
    "apiVersion": "storage.k8s.io/v1",
    "kind": "StorageClass",
    "metadata": {"name": "zonal-disk"},
    "provisioner": NETWORK_DISK,
    "parameters": {"zonal": "true"},
    "volumeBindingMode": WAIT,
}
LOCAL, ZONAL, REGIONAL = (
    get(storage, "metadata.name") for storage in (DEFAULT_STORAGE, ZONAL_STORAGE, NETWORK_STORAGE)
)
REACH = {LOCAL: "a folder on one node", ZONAL: "a disk in one zone", REGIONAL: "a disk that all zones reach"}
# Words in the names of classes, in their provisioners and in their parameters
LOCAL_WORDS = re.compile(r"local|hostpath|no-provisioner|lvm")
REGIONAL_WORDS = re.compile(r"nfs|efs|ceph|rbd|file|longhorn|gluster|regional|zrs|network-disk")


class Storage:
    """Chooses a simulated class for each claim. `assumed` describes the choice for each original class."""

    def __init__(
        self,
        classes: Sequence[Document],
        volumes: Sequence[Document],
        claims: Sequence[Document],
        *,
        has_zones: bool,
    ) -> None:
        bound = {get(claim, "spec.volumeName") for claim in claims}
        self.classes = {storage["metadata"]["name"]: storage for storage in classes}
        self.volumes = {volume["metadata"]["name"]: volume for volume in volumes}
        self.has_zones = has_zones
        self.assumed: dict[str, str] = {}
        self._default = next(
            (
                name
                for name, storage in self.classes.items()
                if get(storage, ("metadata", "annotations", IS_DEFAULT)) == "true"
            ),
            "",
        )
        free = (
            volume
            for volume in volumes
            if not get(volume, "spec.claimRef.uid") and get(volume, "metadata.name") not in bound
        )
        self._free = Counter(get(volume, "spec.storageClassName", "") for volume in free)

    def clean_claim(self, spec: Document, count: int) -> Document:
        """Return the spec of a claim, or of `count` equal ones, that the simulated cluster can bind."""
        name = spec.get("storageClassName", self._default)
        result = pick(spec, "accessModes", "resources")
        if volume := self.volumes.get(spec.get("volumeName", "")):
            storage_class = get(volume, "spec.storageClassName", "")
            return result | {"storageClassName": storage_class, "volumeName": spec["volumeName"]}
        if self._free[name] >= count > 0:
            self._free[name] -= count
            return result | pick(spec, "selector") | {"storageClassName": name}
        return result | {"storageClassName": self._choose_class(name, spec)}

    def _choose_class(self, name: str, spec: Document) -> str:
        if any(mode in SHARED_MODES for mode in spec.get("accessModes", ())):
            return REGIONAL
        storage = self.classes.get(name, {})
        words = f"{storage.get('provisioner', name)} {storage.get('parameters', '')}".lower()
        if LOCAL_WORDS.search(storage.get("provisioner", name)):
            choice = LOCAL
        else:
            choice = ZONAL if self.has_zones and not REGIONAL_WORDS.search(words) else REGIONAL
        self.assumed[name] = REACH[choice]
        return choice


def clean_volume(name: str, spec: Mapping[str, Document]) -> Document:
    """Return the spec of a PersistentVolume without its driver, which can have addresses and credentials."""
    result = pick(dict(spec), "accessModes", "capacity", "nodeAffinity", "storageClassName")
    if "claimRef" in spec:
        result["claimRef"] = pick(spec["claimRef"], "namespace", "name")
    if any(source in spec for source in ("local", "hostPath", "nfs")):  # these are not attached
        return result | {"hostPath": {"path": f"/var/volumes/{name}", "type": "DirectoryOrCreate"}}
    return result | {"csi": {"driver": NETWORK_DISK, "volumeHandle": name}}
