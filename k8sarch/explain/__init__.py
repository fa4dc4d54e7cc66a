"""Explains a cluster from its record: causes, timers, and the inside of components. Changes nothing."""

from . import components, records
from .causes import OF_MAX, Records, because, explain_consequences, records_of
from .causes.stops import without_header
from .knowledge import HIDDEN_MESSAGE, is_known
from .scope import NODE_PROGRAMS, STATIC_PODS, Scope, component_of, component_with_manifest
from .timers import Timer, TimerWatcher, list_timers
from .view import ClusterView, SavedObjects, StoredObjects

__all__ = [
    "NODE_PROGRAMS",
    "OF_MAX",
    "STATIC_PODS",
    "HIDDEN_MESSAGE",
    "ClusterView",
    "Records",
    "SavedObjects",
    "Scope",
    "StoredObjects",
    "TimerWatcher",
    "Timer",
    "because",
    "explain_consequences",
    "component_of",
    "component_with_manifest",
    "components",
    "is_known",
    "records",
    "records_of",
    "list_timers",
    "without_header",
]
