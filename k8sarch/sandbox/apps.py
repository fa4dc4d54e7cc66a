"""Configures the Django app of the sandboxes."""

from django.apps import AppConfig

from k8sarch.sandbox.metrics import CLUSTERS, WATCHED


class SandboxConfig(AppConfig):
    """Starts no cluster: the first page that connects does."""

    name = "k8sarch.sandbox"
    label = "sandbox"

    def ready(self) -> None:
        # These modules need the models.
        from k8sarch.sandbox.engine.host.host import host
        from k8sarch.sharding.leases import Ownership
        from k8sarch.sharding.process import ownership_polled

        def release_locks(ownership: Ownership, **kwargs: object) -> None:
            host.failover.release_locks(ownership)

        ownership_polled.connect(release_locks, weak=False, dispatch_uid="release_locks")
        CLUSTERS.set_function(lambda: len(host.worker.sandboxes))
        WATCHED.set_function(lambda: len(host.connections.by_sandbox))
