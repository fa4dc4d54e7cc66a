"""`manage.py runcluster --nodes 3 --control-planes 3 --seed 1 --speed 1 --port 0 --kubeconfig FILE`: runs one
cluster without the site."""

import sys
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from k8sarch.cluster import Cluster, SpecError, seconds, spec_from
from k8sarch.gateway.kubeconfig import kubeconfig_for
from k8sarch.gateway.system_services import system_services
from k8sarch.sandbox.limits import API_BODY_BYTES_MAX

WARM_UP = seconds(20)  # until the DNS server is ready
WORKERS_MAX = 100
QUOTA_WORKERS_MIN = 8  # a small cluster may have as many pods and objects as one of the site


class Command(BaseCommand):
    """Serves the Kubernetes API of one simulated cluster on the loopback interface."""

    help = "Run one cluster without the site and serve its Kubernetes API over HTTP on 127.0.0.1."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--nodes", type=int, default=3, help="how many workers (3)")
        parser.add_argument("--control-planes", type=int, default=3, help="1, 3 or 5 (3)")
        parser.add_argument("--zones", type=int, default=1, help="1 to 3 (1)")
        parser.add_argument("--seed", type=int, default=1, help="the same seed gives the same cluster (1)")
        parser.add_argument(
            "--app", choices=("none", "shop"), default="none", help="the application to install (none)"
        )
        parser.add_argument("--speed", default="1", help="cluster seconds a second, or max (1)")
        parser.add_argument("--port", type=int, default=0, help="0 picks a free port (0)")
        parser.add_argument("--kubeconfig", help="write a kubeconfig to this file")

    def handle(self, *args: str, **options: Any) -> None:
        speed = options["speed"]
        if speed != "max" and not (
            speed.replace(".", "", 1).isascii()
            and speed.replace(".", "", 1).isdigit()
            and 0 < float(speed) <= 10_000
        ):
            raise CommandError("--speed is a number of cluster seconds a second, up to 10000, or max")
        try:
            spec = spec_from(
                {
                    "control_planes": options["control_planes"],
                    "workers": options["nodes"],
                    "zones": options["zones"],
                    "seed": options["seed"],
                    "app": options["app"],
                    "objects": system_services(),
                },
                WORKERS_MAX,
            )
        except SpecError as error:
            raise CommandError(str(error)) from error
        cluster = Cluster(spec, max(spec.workers, QUOTA_WORKERS_MIN), keeps_history=False)
        cluster.run(WARM_UP)
        _serve(cluster, speed, options["port"], options["kubeconfig"])


def _serve(cluster: Cluster, speed: str, port: int, kubeconfig: str | None) -> None:
    """Serve until the process ends. Prints `Ready` and the URL once the server listens."""
    from k8sarch.gateway.kubernetes_api import Gateway, too_large_status
    from k8sarch.site.limits import OPEN_FILES
    from k8sarch.site.open_files import allow_open_files
    from k8sarch.site.web_server import Server  # installs Twisted's reactor, which other commands do not need

    def ready() -> None:
        address = f"http://127.0.0.1:{server.listening_addresses[0][1]}"
        if kubeconfig:
            Path(kubeconfig).write_text(kubeconfig_for(address))
        sys.stdout.write(f"Ready {address}\n")
        sys.stdout.flush()

    server = Server(
        application=Gateway(cluster, speed),
        endpoints=[f"tcp:port={port}:interface=127.0.0.1"],
        ready_callable=ready,
        signal_handlers=True,
        verbosity=0,
        body_bytes_max=API_BODY_BYTES_MAX,
        body_refusal=lambda _: ("application/json", too_large_status(API_BODY_BYTES_MAX)),
    )
    allow_open_files(OPEN_FILES)
    server.run()
