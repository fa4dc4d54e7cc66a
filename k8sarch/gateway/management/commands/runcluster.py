"""`manage.py runcluster --kubeconfig FILE`: runs one cluster without the site."""

import os
import secrets
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from k8sarch.cluster import Cluster, SpecError, parse_spec, seconds
from k8sarch.gateway.kubeconfig import kubeconfig_for
from k8sarch.sandbox.limits import API_BODY_BYTES_MAX

WARM_UP = seconds(20)  # until the DNS server is ready
WORKERS_MAX = 100
QUOTA_WORKERS_MIN = 8  # a small cluster may have as many pods and objects as one of the site


class Command(BaseCommand):
    """Serves the Kubernetes API of one simulated cluster on the loopback interface."""

    help = "Run one cluster without the site and serve its Kubernetes API on 127.0.0.1."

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
        parser.add_argument(
            "--plain-http",
            action="store_true",
            help="serve HTTP instead of HTTPS; every local program can then act as the administrator",
        )

    def handle(self, *args: str, **options: Any) -> None:
        if not (options["kubeconfig"] or options["plain_http"]):
            raise CommandError("give --kubeconfig FILE to get the token, or --plain-http to need none")
        speed = options["speed"]
        if speed != "max" and not (
            speed.replace(".", "", 1).isascii()
            and speed.replace(".", "", 1).isdigit()
            and 0 < float(speed) <= 10_000
        ):
            raise CommandError("--speed is a number of cluster seconds a second, up to 10000, or max")
        try:
            spec = parse_spec(
                {
                    "control_planes": options["control_planes"],
                    "workers": options["nodes"],
                    "zones": options["zones"],
                    "seed": options["seed"],
                    "app": options["app"],
                },
                WORKERS_MAX,
            )
        except SpecError as error:
            raise CommandError(str(error)) from error
        cluster = Cluster(spec, max(spec.workers, QUOTA_WORKERS_MIN), keeps_history=False)
        cluster.run(WARM_UP)
        _serve(cluster, speed, options["port"], options["kubeconfig"], uses_tls=not options["plain_http"])


def _serve(cluster: Cluster, speed: str, port: int, kubeconfig: str | None, *, uses_tls: bool) -> None:
    """Serve until the process ends. Prints `Ready` and the URL once the server listens.

    kubectl sends tokens only over TLS. Without it, `kubectl --token` would act as the administrator.
    """
    from twisted.internet.endpoints import quoteStringArgument

    from k8sarch.gateway.kubernetes_api import too_large_status
    from k8sarch.gateway.standalone import StandaloneGateway, self_signed_certificate
    from k8sarch.site.limits import OPEN_FILES
    from k8sarch.site.open_files import allow_open_files

    # This import installs Twisted's reactor, which other commands do not need.
    from k8sarch.site.web_server import CONNECTIONS_QUEUED_MAX, Server

    token, certificate, endpoint = "", b"", f"tcp:port={port}:interface=127.0.0.1"
    folder = TemporaryDirectory()  # Twisted reads the key from a file when it begins to listen
    if uses_tls:
        token, (certificate, key) = secrets.token_urlsafe(32), self_signed_certificate()
        pem = Path(folder.name, "server.pem")
        pem.write_bytes(certificate + key)
        endpoint = f"ssl:port={port}:interface=127.0.0.1:privateKey={quoteStringArgument(str(pem))}"

    def ready() -> None:
        folder.cleanup()
        address = f"{'https' if uses_tls else 'http'}://127.0.0.1:{server.listening_addresses[0][1]}"
        if kubeconfig:
            with open(kubeconfig, "w", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
                file.write(kubeconfig_for(address, token, certificate))
        sys.stdout.write(f"Ready {address}\n")
        sys.stdout.flush()

    server = Server(
        application=StandaloneGateway(cluster, speed, token),
        endpoints=[f"{endpoint}:backlog={CONNECTIONS_QUEUED_MAX}"],
        ready_callable=ready,
        signal_handlers=True,
        verbosity=0,
        body_bytes_max=API_BODY_BYTES_MAX,
        body_refusal=lambda _: ("application/json", too_large_status(API_BODY_BYTES_MAX)),
    )
    allow_open_files(OPEN_FILES)
    server.run()
