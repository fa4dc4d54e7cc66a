"""Provisions volumes for claims of the StorageClass `standard`: directories on the node that the scheduler
selected.

Source: github.com/rancher/local-path-provisioner, provisioner.go.
"""

from typing import Any

from ..api.document import Document, get
from ..api.resources import PersistentVolumeClaim
from ..api.volumes import LOCAL_PATH
from .controller import Cache
from .provisioner import Provisioner, reached_from

HOSTNAME = "kubernetes.io/hostname"
FOLDER = "/var/local-path-provisioner"
MODES = ("ReadWriteOnce", "ReadWriteOncePod")


class LocalPathProvisioner(Provisioner):
    """Makes directories."""

    name = "local-path-provisioner"
    source = "rancher.io/local-path_local-path-provisioner"
    driver = LOCAL_PATH

    def problem(self, claim: PersistentVolumeClaim, node: str) -> str:
        if any(mode not in MODES for mode in claim.access_modes):
            return "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes"
        return "" if node else "configuration error, no node was specified"

    def place(
        self, claim: PersistentVolumeClaim, node: str, storage: Document, cache: Cache
    ) -> tuple[str, dict[str, Any]]:
        path = f"{FOLDER}/pvc-{claim.uid}_{claim.key.replace('/', '_')}"
        hostname = get(cache.find("nodes", node) or {}, ("metadata", "labels", HOSTNAME), node)
        return f"a directory on {node}", {
            "hostPath": {"path": path, "type": "DirectoryOrCreate"},
            "nodeAffinity": reached_from(HOSTNAME, hostname),
        }
