"""ServiceAccount: sets the default service account of a pod, and mounts its token. Refuses a pod whose
account does not exist.

Source: `plugin/pkg/admission/serviceaccount/admission.go`.

Simplified: in all pods of a ReplicaSet, the volume with the token has the same name.
"""

from collections.abc import Iterator

from ...api.document import Document, get
from ...api.errors import Forbidden
from ...api.pod_references import references
from ...api.resources.serviceaccount import (
    DEFAULT_ACCOUNT,
    ENFORCE_MOUNTABLE,
    ROOT_CERTIFICATE,
    TOKEN_PATH,
    TOKEN_SECONDS,
)
from ...kernel.rng import Rng
from ..names import generated_name
from .attempt import Attempt, NotYet, Objects
from .node_restriction import MIRROR

VERBS = ("create",)
RESOURCES = ("pods",)
VOLUME_PREFIX = "kube-api-access-"
TOKEN_SOURCE: Document = {
    "defaultMode": 0o644,
    "sources": [
        {"serviceAccountToken": {"expirationSeconds": TOKEN_SECONDS, "path": "token"}},
        {"configMap": {"items": [{"key": "ca.crt", "path": "ca.crt"}], "name": ROOT_CERTIFICATE}},
        {
            "downwardAPI": {
                "items": [
                    {"fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.namespace"}, "path": "namespace"}
                ]
            }
        },
    ],
}
MOUNT_CACHE_MAX = 64
# (identity of a list of containers, name of the volume) → the list, and the same with the mount. The pods of
# a ReplicaSet share their containers, see KNOWN_SPECS. The cache belongs to the process and not to a world,
# and does not change any result.
MOUNT_CACHE: dict[tuple[int, str], tuple[list[Document], list[Document]]] = {}


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Set spec.serviceAccountName and the deprecated spec.serviceAccount, mount the token, and copy the
    imagePullSecrets of the account."""
    document = attempt.document
    spec = document["spec"]
    if MIRROR in (document["metadata"].get("annotations") or ()):
        check_mirror_pod(attempt)
        return document
    name = spec.get("serviceAccountName") or DEFAULT_ACCOUNT
    account = objects.find("serviceaccounts", f"{attempt.namespace}/{name}")
    if account is None:
        error_class = NotYet if name == DEFAULT_ACCOUNT else Forbidden
        raise error_class(
            "pods",
            attempt.name_so_far,
            f'error looking up service account {attempt.namespace}/{name}: serviceaccount "{name}" not found',
        )
    if get(account, ("metadata", "annotations", ENFORCE_MOUNTABLE)) == "true":
        for why in unlisted_secrets(spec, account):
            raise Forbidden("pods", attempt.name_so_far, why)
    if spec.get("automountServiceAccountToken", account.get("automountServiceAccountToken", True)):
        spec = with_token(spec, Rng(0, f"{attempt.namespace}/{attempt.name_so_far}"))
    secrets = account.get("imagePullSecrets")
    if secrets and not spec.get("imagePullSecrets"):
        spec = {**spec, "imagePullSecrets": secrets}
    if spec.get("serviceAccountName") != name or spec.get("serviceAccount") != name:
        spec = {**spec, "serviceAccountName": name, "serviceAccount": name}
    return document if spec is document["spec"] else {**document, "spec": spec}


def unlisted_secrets(spec: Document, account: Document) -> Iterator[str]:
    """Yield an error for each Secret that a pod uses and its account does not list."""
    why = f"is not allowed because service account {account['metadata']['name']} does not reference that"
    uses = [("volume with", get(volume, "secret.secretName")) for volume in spec.get("volumes") or ()]
    for field, noun in (("initContainers", "init container"), ("containers", "container")):
        for container in spec.get(field) or ():
            who = f"{noun} {container.get('name')} with"
            for variable in container.get("env") or ():
                name = get(variable, "valueFrom.secretKeyRef.name")
                uses.append((f"{who} envVar {variable.get('name')} referencing", name))
            uses += [
                (f"{who} envFrom referencing", get(source, "secretRef.name"))
                for source in container.get("envFrom") or ()
            ]
    secrets, pull_secrets = (
        {secret.get("name") for secret in account.get(field) or ()}
        for field in ("secrets", "imagePullSecrets")
    )
    yield from (
        f'{use} secret.secretName="{name}" {why} secret' for use, name in uses if name and name not in secrets
    )
    for index, secret in enumerate(spec.get("imagePullSecrets") or ()):
        if secret.get("name") not in pull_secrets:
            yield f'imagePullSecrets[{index}].name="{secret.get("name")}" {why} imagePullSecret'


def check_mirror_pod(attempt: Attempt) -> None:
    """A mirror pod shows a static pod, which a kubelet runs without the API, and so without an identity."""
    for resource, noun in (("serviceaccounts", "service accounts"), ("secrets", "secrets")):
        if any(references(attempt.document, resource)):
            raise Forbidden("pods", attempt.name_so_far, f"a mirror pod may not reference {noun}")


def with_token(spec: Document, rng: Rng) -> Document:
    """Mount a volume with the token into all containers that have nothing else at its path."""
    volumes = spec.get("volumes") or []
    existing = next((volume["name"] for volume in volumes if volume["name"].startswith(VOLUME_PREFIX)), "")
    name = existing or generated_name(VOLUME_PREFIX, rng)
    mounted = {
        field: with_mount(spec[field], name) for field in ("initContainers", "containers") if spec.get(field)
    }
    if all(containers is spec[field] for field, containers in mounted.items()):
        return spec
    if not existing:
        volumes = [*volumes, {"name": name, "projected": TOKEN_SOURCE}]
    return {**spec, **mounted, "volumes": volumes}


def with_mount(containers: list[Document], volume: str) -> list[Document]:
    """Return the containers with a mount of the token; the same list if none of them needs it."""
    cached = MOUNT_CACHE.get((id(containers), volume))
    if cached is not None and cached[0] is containers:
        return cached[1]
    mount = {"mountPath": TOKEN_PATH, "name": volume, "readOnly": True}
    mounted = [
        container
        if any(other["mountPath"] == TOKEN_PATH for other in container.get("volumeMounts") or ())
        else {**container, "volumeMounts": [*(container.get("volumeMounts") or ()), mount]}
        for container in containers
    ]
    if all(new is old for new, old in zip(mounted, containers, strict=True)):
        mounted = containers
    if len(MOUNT_CACHE) >= MOUNT_CACHE_MAX:
        MOUNT_CACHE.clear()
    MOUNT_CACHE[id(containers), volume] = containers, mounted
    return mounted
