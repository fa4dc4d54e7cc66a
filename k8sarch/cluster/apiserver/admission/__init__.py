"""Admission plugins check and change an object before it is stored. One file per plugin; PLUGINS has them in
order.

A plugin module defines the VERBS and RESOURCES that it handles ("*" for all, "*/*" to include their
subresources), and one or both of two functions, which refuse a write by raising a StatusError:
`admit(attempt, objects)` runs before validation and returns the document, changed or not;
`validate(attempt, objects)` runs after validation.
Source: `pkg/kubeapiserver/options/plugins.go` for the order.
Simplified: the admission plugin PodTopologyLabels is missing, so a pod does not get the labels of its node's
zone and region.
"""

from collections.abc import Callable
from functools import lru_cache
from types import ModuleType
from typing import Any

from ...api.document import Document
from ...api.errors import StatusError
from ...api.resources import BY_PLURAL
from . import (
    certificate_approval,
    certificate_signing,
    certificate_subject_restriction,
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
    runtime_class,
    service_account,
    storage_object_in_use_protection,
    validating_admission_policy,
    validating_admission_webhook,
)
from .attempt import Attempt, Objects

Plugin = Callable[[Attempt, Objects], Any]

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
    runtime_class,
    certificate_approval,
    certificate_signing,
    certificate_subject_restriction,
    default_ingress_class,
    mutating_admission_policy,
    mutating_admission_webhook,
    pod_security,
    validating_admission_policy,
    validating_admission_webhook,
    resource_quota,
)

REINVOKING_PLUGINS = (mutating_admission_policy.admit, mutating_admission_webhook.admit)
UPSTREAM_NAMES = {"node_taint": "TaintNodesByCondition", "default_tolerations": "DefaultTolerationSeconds"}


@lru_cache(maxsize=1_024)  # users choose the plurals of custom kinds
def plugins_for(phase: str, verb: str, plural: str, subresource: str | None) -> tuple[Plugin, ...]:
    """The functions of a phase, "admit" or "validate", that handle a request, in order."""
    names = (f"{plural}/{subresource}", "*/*") if subresource else (plural, "*", "*/*")
    return tuple(
        getattr(plugin, phase)
        for plugin in PLUGINS
        if hasattr(plugin, phase) and verb in plugin.VERBS and any(name in plugin.RESOURCES for name in names)
    )


def enabled_plugins(phase: str, attempt: Attempt, objects: Objects) -> tuple[Plugin, ...]:
    """Return the enabled plugins of a phase for a write. All custom kinds have the same ones."""
    plural = attempt.kind.plural
    plugins = plugins_for(phase, attempt.verb, plural if plural in BY_PLURAL else "", attempt.subresource)
    disabled = objects.settings.plugins_off
    return tuple(plugin for plugin in plugins if plugin_name(plugin) not in disabled) if disabled else plugins


def admit(attempt: Attempt, objects: Objects) -> Document:
    """Run the mutating phase, each plugin with the document that the previous one returned. If a policy or a
    webhook has changed the object, all plugins run a second time."""
    must_repeat = False
    for plugin in enabled_plugins("admit", attempt, objects):
        document = call(plugin, attempt, objects)
        if document is not attempt.document:
            objects.changes.append((plugin_name(plugin), attempt.document, document))
            attempt = attempt._replace(document=document)
            must_repeat = must_repeat or plugin in REINVOKING_PLUGINS
    if must_repeat and not attempt.is_repeated:
        return admit(attempt._replace(is_repeated=True), objects)
    return attempt.document


def validate(attempt: Attempt, objects: Objects) -> None:
    """Run the validating phase, with the object as it will be stored."""
    for plugin in enabled_plugins("validate", attempt, objects):
        call(plugin, attempt, objects)


def review(attempt: Attempt, objects: Objects) -> Document:
    """Run both phases, for a request that has no validation between them."""
    document = admit(attempt, objects)
    validate(attempt._replace(document=document), objects)
    return document


def call(plugin: Plugin, attempt: Attempt, objects: Objects) -> Any:
    """Call a plugin. Its error gets the name of the plugin, and the warnings so far."""
    try:
        return plugin(attempt, objects)
    except StatusError as error:
        error.stage = error.stage or f"admission: {plugin_name(plugin)}"
        error.warnings = tuple(attempt.warnings)
        raise


def plugin_name(plugin: Plugin) -> str:
    """The upstream name of a plugin: NamespaceLifecycle."""
    module = plugin.__module__.rpartition(".")[2]
    return UPSTREAM_NAMES.get(module) or "".join(map(str.capitalize, module.split("_")))


def plugin_names(phase: str, verb: str, plural: str, subresource: str | None) -> tuple[str, ...]:
    """The names of the plugins of a phase for such a write, in order."""
    return tuple(
        map(plugin_name, plugins_for(phase, verb, plural if plural in BY_PLURAL else "", subresource))
    )


def refusing_stage(name: str) -> str:
    """The stage in which the plugin of this name refuses a write."""
    validating = (plugin_name(plugin.validate) for plugin in PLUGINS if hasattr(plugin, "validate"))
    return "validating admission" if name in validating else "admission"


__all__ = ["PLUGINS", "Attempt", "Objects", "Plugin", "admit", "review", "validate"]
