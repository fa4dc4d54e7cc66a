"""Keeps the ServiceAccount `default` in every namespace, and the accounts of the controllers in kube-system.

Source: pkg/controller/serviceaccount/serviceaccounts_controller.go. Upstream, each controller creates its own
account again when its token is refused (controller-manager `pkg/clientbuilder/client_builder_dynamic.go`).
"""

from collections.abc import Iterator

from ..api.resources.serviceaccount import DEFAULT_ACCOUNT, service_account
from ..apiserver.bootstrap_policy import CONTROLLER_ACCOUNTS, SYSTEM
from ..client.informer import Event
from .controller import Cache, Controller, Watch, own_key
from .plan import Create, Step, Why


def namespace_of_deleted(event: Event, cache: Cache) -> tuple[str, ...]:
    return (event.document["metadata"]["namespace"],) if event.new is None else ()


def is_active(namespace: str, cache: Cache) -> bool:
    """Return whether a namespace exists and is not being deleted."""
    found = cache.find("namespaces", namespace)
    return found is not None and "deletionTimestamp" not in found["metadata"]


class ServiceAccountController(Controller):
    """The keys are names of namespaces."""

    name = "serviceaccount"
    source = "service-account-controller"
    workers = 1
    watches = (Watch("namespaces", own_key), Watch("serviceaccounts", namespace_of_deleted))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        if not is_active(key, cache):
            return
        for name in (DEFAULT_ACCOUNT, *(CONTROLLER_ACCOUNTS if key == SYSTEM else ())):
            if cache.find("serviceaccounts", f"{key}/{name}") is None:
                yield Why(f"Namespace {key} needs the ServiceAccount {name}")
                yield Create("serviceaccounts", service_account(key, name))
