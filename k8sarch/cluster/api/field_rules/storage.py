"""The rules of volumes, mounts and claims.

Source: `pkg/apis/core/validation/validation.go`, `pkg/apis/storage/validation/validation.go`.
"""

from collections.abc import Iterator

from ..document import Document, get
from ..errors import Problem, forbidden, invalid, required, unsupported
from ..quantity import thousandths
from ..volumes import MODES
from .pods import FILE_FIELDS, pod_field
from .rule import (
    REQUIRED,
    WHOLE,
    Required,
    Rule,
    Rules,
    between,
    check,
    no_backsteps,
    one_of,
    optional,
    qualified_name,
    relative,
    subdomain,
)

HOST_PATH_TYPES = (
    "BlockDevice",
    "CharDevice",
    "Directory",
    "DirectoryOrCreate",
    "File",
    "FileOrCreate",
    "Socket",
)

mode = between(0, 0o777, "must be a number between 0 and 0777 (octal), both inclusive")
volume_mode = one_of("Block", "Filesystem")
some_storage = check(lambda quantity: thousandths(quantity) > 0, "must be greater than zero")
not_reserved = check(
    lambda path: not path.startswith("..") or ".." in path.split("/"), "must not start with '..'"
)
FILE_PATH = (REQUIRED, relative, no_backsteps, not_reserved)


def one_source(volume: Document, path: str) -> Iterator[Problem]:
    for source in [field for field in volume if field != "name"][1:]:
        yield forbidden(f"{path}.{source}", "may not specify more than 1 volume type")


def size_limit(quantity: str, path: str) -> Iterator[Problem]:
    if thousandths(quantity) < 0:
        yield forbidden(path, "SizeLimit field must be a valid resource quantity")


def one_sub_path(mount: Document, path: str) -> Iterator[Problem]:
    if "subPath" in mount and "subPathExpr" in mount:
        detail = "subPathExpr and subPath are mutually exclusive"
        yield invalid(f"{path}.subPathExpr", mount["subPathExpr"], detail)


def downward_file(file: Document, path: str) -> Iterator[Problem]:
    """Check that a downward API file has exactly one source. A `resourceFieldRef` must name a container."""
    if "fieldRef" not in file and "resourceFieldRef" not in file:
        yield required(path, "one of fieldRef and resourceFieldRef is required")
    elif "fieldRef" in file and "resourceFieldRef" in file:
        yield invalid(path, "resource", "fieldRef and resourceFieldRef can not be specified simultaneously")
    elif "resourceFieldRef" in file and not file["resourceFieldRef"].get("containerName"):
        yield required(f"{path}.resourceFieldRef.containerName")


def projected_paths(volume: Document, path: str) -> Iterator[Problem]:
    """Check that the files of a projected volume have different paths."""
    seen = set()
    for source in volume.get("sources") or ():
        for projection in source.values():
            for item in projection.get("items") or ():
                if item["path"] in seen:
                    yield invalid(path, projection.get("name", item["path"]), "conflicting duplicate paths")
                seen.add(item["path"])


def one_projection(source: Document, path: str) -> Iterator[Problem]:
    if len(source) > 1:
        yield forbidden(path, "may not specify more than 1 volume type per source")


def data_source(source: Document, path: str) -> Iterator[Problem]:
    if not source.get("apiGroup") and source["kind"] not in ("", "PersistentVolumeClaim"):
        yield invalid(
            path, source["kind"], "must be 'PersistentVolumeClaim' when referencing the default apiGroup"
        )


def recycled_root(volume: Document, path: str) -> Iterator[Problem]:
    if get(volume, "hostPath.path") == "/" and volume.get("persistentVolumeReclaimPolicy") == "Recycle":
        yield forbidden(
            f"{path}.persistentVolumeReclaimPolicy", "may not be 'recycle' for a hostPath mount of '/'"
        )


def requires(*fields: str) -> Rules:
    return dict.fromkeys(fields, (REQUIRED,))


def access_modes(modes: list[str], path: str) -> Iterator[Problem]:
    yield from (unsupported(path, mode, sorted(MODES)) for mode in modes if mode not in MODES)
    if "ReadWriteOncePod" in modes and len(set(modes)) > 1:
        yield forbidden(path, "may not use ReadWriteOncePod with other access modes")


def requested_storage(claim: Document, path: str) -> Iterator[Problem]:
    quantity, path = get(claim, "resources.requests.storage"), f"{path}.resources[storage]"
    yield from (required(path),) if quantity is None else some_storage(quantity, path)


def capacity(capacity: Document, path: str) -> Iterator[Problem]:
    if not capacity:
        yield required(path)
    elif list(capacity) != ["storage"]:
        yield unsupported(path, capacity, ("storage",))
    else:
        yield from some_storage(capacity["storage"], f"{path}[storage]")


def any_case(rule: Rule) -> Rule:
    """Return a case-insensitive version of `rule`. Driver names can contain capital letters."""
    return lambda name, path: rule(name.lower(), path)


RULES: dict[str, Rules] = {
    # Pod volumes
    "Volume": {WHOLE: (one_source,)},
    "VolumeMount": {
        "mountPropagation": (one_of("Bidirectional", "HostToContainer", "None"),),
        WHOLE: (one_sub_path,),
        **dict.fromkeys(("subPath", "subPathExpr"), (relative, no_backsteps)),
    },
    "VolumeDevice": {
        "devicePath": (
            REQUIRED,
            check(lambda path: ".." not in path.split("/"), "can not contain backsteps ('..')"),
        )
    },
    "EmptyDirVolumeSource": {"sizeLimit": (size_limit,)},
    "HostPathVolumeSource": {"path": (REQUIRED, no_backsteps), "type": (one_of("", *HOST_PATH_TYPES),)},
    "PersistentVolumeClaimVolumeSource": {"claimName": (REQUIRED,)},
    "ConfigMapVolumeSource": {"name": (REQUIRED,), "defaultMode": (mode,)},
    "SecretVolumeSource": {"secretName": (REQUIRED,), "defaultMode": (mode,)},
    "KeyToPath": {"key": (REQUIRED,), "path": FILE_PATH, "mode": (mode,)},
    "DownwardAPIVolumeSource": {"defaultMode": (mode,)},
    "DownwardAPIVolumeFile": {
        "path": FILE_PATH,
        "fieldRef": (pod_field(*FILE_FIELDS),),
        "mode": (mode,),
        WHOLE: (downward_file,),
    },
    "ProjectedVolumeSource": {"defaultMode": (mode,), WHOLE: (projected_paths,)},
    "VolumeProjection": {WHOLE: (one_projection,)},
    "ConfigMapProjection": {"name": (REQUIRED,)},
    "SecretProjection": {"name": (REQUIRED,)},
    "ServiceAccountTokenProjection": {
        "path": FILE_PATH,
        "expirationSeconds": (
            check(lambda seconds: seconds >= 600, "may not specify a duration less than 10 minutes"),
        ),
    },
    "NFSVolumeSource": {
        "server": (REQUIRED,),
        "path": (REQUIRED, check(lambda path: path.startswith("/"), "must be an absolute path")),
    },
    "CSIVolumeSource": {"driver": (REQUIRED, any_case(subdomain))},
    "EphemeralVolumeSource": {"volumeClaimTemplate": (REQUIRED,)},
    **dict.fromkeys(
        ("ISCSIVolumeSource", "ISCSIPersistentVolumeSource"),
        {**requires("targetPortal", "iqn"), "lun": (between(0, 255),)},
    ),
    **dict.fromkeys(("CephFSVolumeSource", "CephFSPersistentVolumeSource"), requires("monitors")),
    **dict.fromkeys(("RBDVolumeSource", "RBDPersistentVolumeSource"), requires("monitors", "image")),
    **dict.fromkeys(("FlexVolumeSource", "FlexPersistentVolumeSource"), requires("driver")),
    **dict.fromkeys(
        ("AzureFileVolumeSource", "AzureFilePersistentVolumeSource"), requires("secretName", "shareName")
    ),
    "AzureDiskVolumeSource": requires("diskName", "diskURI"),
    "AWSElasticBlockStoreVolumeSource": requires("volumeID"),
    "GCEPersistentDiskVolumeSource": requires("pdName"),
    "GitRepoVolumeSource": requires("repository"),
    # Persistent volumes
    "CSIPersistentVolumeSource": {"driver": (REQUIRED, any_case(subdomain)), "volumeHandle": (REQUIRED,)},
    "PersistentVolumeClaimSpec": {
        "accessModes": (Required("at least 1 access mode is required"), access_modes),
        WHOLE: (requested_storage,),
        "dataSourceRef": (data_source,),
        "storageClassName": (optional(subdomain),),
        "volumeMode": (volume_mode,),
    },
    "PersistentVolumeSpec": {
        WHOLE: (recycled_root,),
        "accessModes": (REQUIRED, access_modes),
        "capacity": (REQUIRED, capacity),
        "persistentVolumeReclaimPolicy": (one_of("Delete", "Recycle", "Retain"),),
        "storageClassName": (subdomain,),
        "volumeMode": (volume_mode,),
    },
    "VolumeNodeAffinity": {"required": (Required("must specify required node constraints"),)},
    "LocalVolumeSource": {"path": (REQUIRED, no_backsteps)},
    "StorageClass": {
        "provisioner": (REQUIRED, any_case(qualified_name)),
        "reclaimPolicy": (one_of("Delete", "Retain"),),
        "volumeBindingMode": (one_of("Immediate", "WaitForFirstConsumer"),),
    },
}
