"""`manage.py runsite`: several servers with PostgreSQL and Valkey on this machine, for developers.

A server that ends is started again. All data is deleted at the end.
"""

import asyncio
import secrets
import signal
import socket
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from tests.support.shared_site import Balancer, SharedSite


class Command(BaseCommand):
    help = "Run several servers, PostgreSQL, Valkey and a load balancer. Their data is not kept."
    requires_system_checks = ()

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--servers", type=int, choices=range(1, 9), default=3, metavar="N")
        parser.add_argument("--port", type=int, default=8000, help="of the load balancer (default: 8000)")

    def handle(self, *args: Any, servers: int, port: int, **options: Any) -> None:
        try:
            socket.create_server(("127.0.0.1", port)).close()
        except (OSError, OverflowError) as error:
            raise CommandError(f"Port {port} cannot be used. Choose another one with --port.") from error
        signal.signal(signal.SIGTERM, signal.default_int_handler)  # the children end with this process
        with (
            suppress(KeyboardInterrupt),
            tempfile.TemporaryDirectory(prefix="k8sarch-site-") as folder,
            SharedSite(Path(folder), servers) as site,
        ):
            asyncio.run(self.serve(site, port))

    async def serve(self, site: SharedSite, port: int) -> None:
        password, demo = secrets.token_urlsafe(9), site.demo
        operator = ("createsuperuser", "--no-input", "--username=operator", "--email=", "--skip-checks")
        site.python("manage.py", *operator, DJANGO_SUPERUSER_PASSWORD=password)
        await site.revive()
        async with Balancer([server.port for server in site.servers], port) as balancer:
            here, login = balancer.address, f"sign in as {demo['instructor']}, password {demo['password']}"
            lines = [
                f"Ready. Learner     {here}/",
                f"       Instructor  {here}/teach/   {login}",
                f"       Demo class  {here}/join/   join code {demo['join_code']}",
                f"       Operator    {here}/operators/   sign in as operator, password {password}",
                *(f"       {each.name}    pkill -9 -f 'up --port {each.port}'" for each in site.servers),
                f"       Logs are in {site.folder}. Press Ctrl-C to stop. All data is deleted then.",
            ]
            self.stdout.write("\n".join(lines))
            self.stdout.flush()
            await site.keep_running()
