"""Explains a cluster from its record: causes, timers, and the inside of components. Changes nothing."""

from . import components, records
from .causes import OF_MAX, Records, because, caused, records_of
from .causes.stops import without_header
from .knowledge import UNTIL, is_known
from .scope import NODE_PROGRAMS, STATIC_PODS, Scope, component_of, component_with_manifest
from .timers import Timer, TimerWatcher, timers_of
from .view import ClusterView, SavedObjects, StoredObjects

__all__ = [
    "NODE_PROGRAMS",
    "OF_MAX",
    "STATIC_PODS",
    "UNTIL",
    "ClusterView",
    "Records",
    "SavedObjects",
    "Scope",
    "StoredObjects",
    "TimerWatcher",
    "Timer",
    "because",
    "caused",
    "component_of",
    "component_with_manifest",
    "components",
    "is_known",
    "records",
    "records_of",
    "timers_of",
    "without_header",
]
