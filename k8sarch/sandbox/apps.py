"""Configures the Django app of the sandboxes."""

from functools import partial
from pathlib import Path

from django.apps import AppConfig
from django.conf import settings

from k8sarch.sandbox.meter import CLUSTERS, WATCHED, meter


class SandboxConfig(AppConfig):
    """Starts no cluster: the first page that connects does."""

    name = "k8sarch.sandbox"
    label = "sandbox"

    def ready(self) -> None:
        from k8sarch.sandbox.engine import handover, scheduled_faults
        from k8sarch.sandbox.engine.host import host
        from k8sarch.sharding.process import process  # these need the models

        host.on_tick.append(partial(scheduled_faults.on_tick, host))
        process.on_ownership.append(partial(handover.on_ownership, host))
        CLUSTERS.set_function(lambda: len(host.worker.sandboxes))
        WATCHED.set_function(lambda: len(host.connections.by_sandbox))
        if settings.METER_FILE:
            meter.begin(Path(settings.METER_FILE))
