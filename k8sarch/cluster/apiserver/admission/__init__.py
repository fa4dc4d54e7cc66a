"""Admission plugins check and change an object before it is stored. One file per plugin; PLUGINS has them in
order.

A plugin module defines the VERBS and RESOURCES that it handles ("*" for all) and `admit(attempt, objects)`,
which returns the document, changed or not, or raises a StatusError.
Source: `pkg/kubeapiserver/options/plugins.go` for the order.
Simplified: only the plugins that matter for our kinds.
"""

from collections.abc import Callable
from types import ModuleType

from ...api.document import Document
from ...api.errors import StatusError
from ...api.resources import BY_PLURAL
from . import (
    default_ingress_class,
    default_storage_class,
    default_tolerations,
    limit_ranger,
    mutating_admission_policy,
    mutating_admission_webhook,
    namespace_lifecycle,
    node_restriction,
    node_taint,
    persistent_volume_claim_resize,
    pod_security,
    priority,
    resource_quota,
    service_account,
    storage_object_in_use_protection,
    validating_admission_policy,
    validating_admission_webhook,
)
from .attempt import Attempt, Objects

Plugin = Callable[[Attempt, Objects], Document]

PLUGINS: tuple[ModuleType, ...] = (
    namespace_lifecycle,
    limit_ranger,
    service_account,
    node_restriction,
    node_taint,
    priority,
    default_tolerations,
    default_storage_class,
    storage_object_in_use_protection,
    persistent_volume_claim_resize,
    default_ingress_class,
    mutating_admission_policy,
    mutating_admission_webhook,
    pod_security,
    validating_admission_policy,
    validating_admission_webhook,
    resource_quota,
)

OTHERWISE_NAMED = {"node_taint": "TaintNodesByCondition", "default_tolerations": "DefaultTolerationSeconds"}


def plugins_for(verb: str, plural: str, subresource: str | None) -> tuple[Plugin, ...]:
    """The plugins for a request, in order. Only plugins that name a subresource receive it."""
    resource = f"{plural}/{subresource}" if subresource else plural
    return tuple(
        plugin.admit
        for plugin in PLUGINS
        if verb in plugin.VERBS
        and (resource in plugin.RESOURCES or (not subresource and "*" in plugin.RESOURCES))
    )


CHOSEN: dict[tuple[str, str, str | None], tuple[Plugin, ...]] = {}


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Run all plugins for a write, each with the document that the previous one returned."""
    plural = attempt.kind.plural
    asked = attempt.verb, plural if plural in BY_PLURAL else "", attempt.subresource
    if asked not in CHOSEN:
        CHOSEN[asked] = plugins_for(*asked)
    return run(CHOSEN[asked], attempt, objects)


def run(plugins: tuple[Plugin, ...], attempt: Attempt, objects: Objects) -> Document:
    """Run plugins in order. If a webhook changes the object, run the plugins so far a second time."""
    document = attempt.document
    for place, plugin in enumerate(plugins, 1):
        before = document
        try:
            document = plugin(
                attempt if document is attempt.document else attempt._replace(document=document), objects
            )
        except StatusError as error:
            error.stage = error.stage or f"admission: {plugin_name(plugin)}"
            error.warnings = tuple(attempt.warnings)
            raise
        if document is not before:
            objects.changes.append((plugin_name(plugin), before, document))
        is_webhook = plugin is mutating_admission_webhook.admit
        if is_webhook and document is not before and not attempt.is_repeated:
            again = attempt._replace(document=document, is_repeated=True)
            document = run(plugins[:place], again, objects)
    return document


def plugin_name(plugin: Plugin) -> str:
    """The upstream name of a plugin: NamespaceLifecycle."""
    module = plugin.__module__.rpartition(".")[2]
    return OTHERWISE_NAMED.get(module) or "".join(map(str.capitalize, module.split("_")))


def plugin_names(verb: str, plural: str, subresource: str | None) -> tuple[str, ...]:
    """The names of the plugins for such a write, in order."""
    return tuple(map(plugin_name, plugins_for(verb, plural, subresource)))


__all__ = ["PLUGINS", "Attempt", "Objects", "Plugin", "admit", "asked_of"]
