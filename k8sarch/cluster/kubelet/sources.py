"""Watches the ConfigMaps and Secrets that the pods of a node refer to, and all Services. Requests the tokens
of their service accounts.

A ConfigMap or Secret is watched by its name as long as a pod on the node refers to it.

Source: pkg/kubelet/util/manager/watch_based_manager.go, pkg/kubelet/kubelet.go (serviceLister),
pkg/kubelet/token/token_manager.go.

Simplified: the kubelet watches the Services only while it has pods that do not belong to the sample
application; upstream, it always does. It watches at most 1,000 ConfigMaps and Secrets, and takes the content
of the ConfigMap kube-root-ca.crt as known. It requests one token for each pod, for the API server, and never
renews it.
"""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, NamedTuple

from ..api.document import Document
from ..api.resources import BY_PLURAL
from ..api.resources.serviceaccount import DEFAULT_ACCOUNT, ROOT_CERTIFICATE, TOKEN_SECONDS
from ..api.x509 import CERTIFICATE
from ..client.client import Reply
from ..client.informer import Event, Informer
from ..kernel.clock import seconds
from ..kernel.cost import TooExpensive, budget
from .pod_actions import PodWorker

if TYPE_CHECKING:
    from .kubelet import Kubelet


CONFIG_MAPS, SECRETS, SERVICES, ACCOUNTS = "configmaps", "secrets", "services", "serviceaccounts"
VALUES_MAX = 2_500
FOLLOWED_MAX = 1_000
TOKEN_RETRY = seconds(10)


@contextmanager
def bounded(message: str) -> Iterator[None]:
    """Limit the variables and files that the block makes, which cost one unit each. A small pod can name a
    large ConfigMap many times. Raises Unavailable with `message`."""
    try:
        with budget(VALUES_MAX):
            yield
    except TooExpensive:
        raise Unavailable(message) from None


class Source(NamedTuple):
    """An object to watch, or all objects of a kind if `name` is empty; or a service account whose token is
    needed by the `pod` with this name and uid."""

    resource: str
    namespace: str
    name: str
    pod: tuple[str, str] = ("", "")


ALL_SERVICES = Source(SERVICES, "", "")


class Unavailable(Exception):
    """Something that a container or a volume needs is missing. The text is upstream's message."""


class Sources:
    """The part of the kubelet that watches the objects to which its pods refer."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.informers: dict[Source, Informer] = {}
        self.users: dict[Source, dict[str, bool]] = {}  # source → uids of the pods that refer to it
        self.decoded: dict[Source, dict[str, str]] = {}  # the values of ConfigMaps and Secrets
        self.tokens: dict[Source, str] = {}  # service account → its token; empty while it is requested

    def follow(self, worker: PodWorker) -> None:
        """Watch the objects to which the pod refers."""
        for source in sources_of(worker):
            if source.resource == ACCOUNTS:
                if source not in self.tokens:
                    self.request_token(source)
            elif source not in self.informers:
                if len(self.informers) >= FOLLOWED_MAX:
                    continue
                self.informers[source] = Informer(
                    self.kubelet.client,
                    source.resource,
                    source.namespace or None,
                    f"metadata.name={source.name}" if source.name else None,
                    then=self.changed,
                    then_synced=self.synced,
                )
            self.users.setdefault(source, {})[worker.uid] = True

    def release(self, worker: PodWorker) -> None:
        """Stop watching the objects to which only this pod referred."""
        for source in sources_of(worker):
            users = self.users.get(source)
            if users is not None:
                users.pop(worker.uid, None)
                if not users:
                    del self.users[source]
                    self.decoded.pop(source, None)
                    self.tokens.pop(source, None)
                    if source in self.informers:
                        self.informers.pop(source).stop()

    def are_synced(self, worker: PodWorker) -> bool:
        """Return whether all informers that the pod needs have synced, and its token has arrived."""
        return all(
            self.informers[source].synced if source in self.informers else self.tokens.get(source, True)
            for source in sources_of(worker)
        )

    def synced(self, informer: Informer) -> None:
        """Called when an informer has synced."""
        self.resume(next(source for source, each in self.informers.items() if each is informer))

    def resume(self, source: Source) -> None:
        """Continue with the pods that wait for a source."""
        for uid in list(self.users.get(source, ())):
            self.kubelet.pods.sync(self.kubelet.pods.workers[uid])

    def request_token(self, source: Source) -> None:
        """Request the token of a service account."""
        self.tokens[source] = ""
        name, uid = source.pod
        bound = {"apiVersion": "v1", "kind": "Pod", "name": name, "uid": uid}
        body = {"spec": {"expirationSeconds": TOKEN_SECONDS, "boundObjectRef": bound}}
        self.kubelet.client.create(
            ACCOUNTS, body, source.namespace, source.name, "token", self.token_issued, source, ()
        )

    def token_issued(self, reply: Reply, source: Source) -> None:
        """Keep the token, or request it again later."""
        if source not in self.users:
            return  # the last pod that needed it has gone
        if reply.ok:
            self.tokens[source] = reply.body["status"]["token"]
            self.resume(source)
            return
        for uid in self.users[source]:
            self.kubelet.volumes.token_failed(self.kubelet.pods.workers[uid], reply.message)
        self.kubelet.after(TOKEN_RETRY, self.retry_token, source)

    def retry_token(self, source: Source) -> None:
        """Request a token again, unless no pod needs it any more."""
        if source in self.users:
            self.request_token(source)

    def changed(self, event: Event) -> None:
        """Called when an object changed. Files in volumes are updated at the next sync of each pod."""
        document = event.document
        for resource in (CONFIG_MAPS, SECRETS):
            if document["kind"] == BY_PLURAL[resource].kind:
                source = Source(resource, document["metadata"]["namespace"], document["metadata"]["name"])
                self.decoded.pop(source, None)
                for uid in self.users.get(source, ()):
                    self.kubelet.volumes.update_later(self.kubelet.pods.workers[uid], event.because)

    def services(self) -> list[Document]:
        """Return all Services."""
        informer = self.informers.get(ALL_SERVICES)
        return list(informer.cache.values()) if informer is not None else []

    def data(self, resource: str, namespace: str, reference: Document, field: str = "name") -> dict[str, str]:
        """Return the decoded values of the ConfigMap or Secret to which a pod refers; none if it is missing
        and optional. Raises Unavailable.

        `field`: the field of `reference` that holds the name.
        """
        source = Source(resource, namespace, reference.get(field, ""))
        if is_root_certificate(source):
            return {"ca.crt": CERTIFICATE}
        if source not in self.decoded:
            informer, kind = self.informers.get(source), BY_PLURAL[resource].singular
            if informer is None or not informer.synced:
                raise Unavailable(f"failed to sync {kind} cache: timed out waiting for the condition")
            document = informer.cache.get(f"{namespace}/{source.name}")
            if document is None:
                if reference.get("optional"):
                    return {}
                raise Unavailable(f'{kind} "{source.name}" not found')
            texts = {} if resource == SECRETS else document.get("data") or {}
            encoded = document.get("data" if resource == SECRETS else "binaryData") or {}
            decoded = {key: b64decode(value).decode(errors="replace") for key, value in encoded.items()}
            self.decoded[source] = {**texts, **decoded}
        return self.decoded[source]


def is_root_certificate(source: Source) -> bool:
    """Return whether the source is the ConfigMap with the CA certificate, which every namespace has."""
    return source.resource == CONFIG_MAPS and source.name == ROOT_CERTIFICATE


def account_of(pod: Document) -> Source:
    """Return the service account of a pod."""
    metadata, account = pod["metadata"], pod["spec"].get("serviceAccountName") or DEFAULT_ACCOUNT
    return Source(ACCOUNTS, metadata["namespace"], account, (metadata["name"], metadata["uid"]))


def is_sample(container: Document) -> bool:
    """Return whether a container belongs to the sample application, which needs no variables and whose normal
    events are only facts of the simulation."""
    return container.get("image", "").startswith("shop/")


def sources_of(worker: PodWorker) -> dict[Source, bool]:
    """Return the sources that a pod needs. A static pod needs none."""
    return {} if worker.is_static else sources_in(worker.pod)


def sources_in(pod: Document) -> dict[Source, bool]:
    """Return the sources that a pod refers to, as the keys of a dict."""
    namespace, spec = pod["metadata"]["namespace"], pod["spec"]
    found: dict[Source, bool] = {}

    def add(resource: str, reference: Document | None, field: str = "name") -> None:
        if reference and reference.get(field):
            source = Source(resource, namespace, reference[field])
            if not is_root_certificate(source):
                found[source] = True

    is_sample_pod = all(is_sample(container) for container in spec["containers"])
    for volume in spec.get("volumes") or ():
        for part in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            add(CONFIG_MAPS, part.get("configMap"))
            add(SECRETS, part.get("secret"), "secretName" if part is volume else "name")
            if "serviceAccountToken" in part and not is_sample_pod:
                found[account_of(pod)] = True
    for field in ("initContainers", "containers", "ephemeralContainers"):
        for container in spec.get(field) or ():
            for each in container.get("envFrom") or ():
                add(CONFIG_MAPS, each.get("configMapRef"))
                add(SECRETS, each.get("secretRef"))
            for each in container.get("env") or ():
                chosen = each.get("valueFrom") or {}
                add(CONFIG_MAPS, chosen.get("configMapKeyRef"))
                add(SECRETS, chosen.get("secretKeyRef"))
            if not is_sample(container):
                found[ALL_SERVICES] = True
    return found
