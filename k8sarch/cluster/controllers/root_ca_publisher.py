"""Keeps the ConfigMap `kube-root-ca.crt`, with the certificate of the cluster's authority, in every
namespace.

Source: pkg/controller/certificates/rootcacertpublisher/publisher.go.
"""

from collections.abc import Iterator

from ..api.document import get
from ..api.resources.serviceaccount import DESCRIPTION, ROOT_CERTIFICATE, root_certificate
from ..client.informer import Event
from .controller import Cache, Controller, Watch, own_key
from .plan import Create, Step, Update, Why
from .service_account import is_active


def namespace_of_certificate(event: Event, cache: Cache) -> tuple[str, ...]:
    namespace, _, name = event.key.partition("/")
    return (namespace,) if name == ROOT_CERTIFICATE and event.old is not None else ()


class RootCAPublisher(Controller):
    """The keys are names of namespaces."""

    name = "root-ca-certificate-publisher"
    workers = 1
    watches = (Watch("namespaces", own_key), Watch("configmaps", namespace_of_certificate))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        if not is_active(key, cache):
            return
        found, wanted = cache.find("configmaps", f"{key}/{ROOT_CERTIFICATE}"), root_certificate(key)
        if found is None:
            yield Why(f"Namespace {key} needs the cluster's certificate")
            yield Create("configmaps", wanted)
        elif found.get("data") != wanted["data"] or not get(found, ("metadata", "annotations", DESCRIPTION)):
            annotations = {**get(found, "metadata.annotations", {}), **wanted["metadata"]["annotations"]}
            metadata = {**found["metadata"], "annotations": annotations}
            yield Why(f"The cluster's certificate in namespace {key} was changed")
            yield Update("configmaps", {**found, "metadata": metadata, "data": wanted["data"]})
