"""`manage.py runsite`: several servers with PostgreSQL, Valkey and Caddy on this machine, for developers.

A server that ends is started again. All data is deleted at the end.
"""

import argparse
import asyncio
import secrets
import signal
import socket
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from tests.support.shared_site import SharedSite


def run(arguments: list[str]) -> int:
    """Serve until a signal ends the process."""
    parser = argparse.ArgumentParser(
        prog="manage.py runsite",
        description="Run several servers, PostgreSQL, Valkey and Caddy. Their data is not kept.",
    )
    parser.add_argument("--servers", type=int, choices=range(1, 9), default=3, metavar="N")
    parser.add_argument("--port", type=int, default=8000, help="of Caddy (default: 8000)")
    options = parser.parse_args(arguments)
    try:
        socket.create_server(("127.0.0.1", options.port)).close()
    except (OSError, OverflowError):
        sys.exit(f"Port {options.port} cannot be used. Choose another one with --port.")
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # the children end with this process
    with (
        suppress(KeyboardInterrupt),
        tempfile.TemporaryDirectory(prefix="k8sarch-site-") as folder,
        SharedSite(Path(folder), options.servers, port=options.port) as site,
    ):
        asyncio.run(serve(site))
    return 0


async def serve(site: SharedSite) -> None:
    password, demo = secrets.token_urlsafe(9), site.demo
    operator = ("createsuperuser", "--no-input", "--username=operator", "--email=", "--skip-checks")
    site.python("manage.py", *operator, DJANGO_SUPERUSER_PASSWORD=password)
    await site.revive()
    here, login = site.address, f"sign in as {demo['instructor']}, password {demo['password']}"
    lines = [
        f"Ready. Learner     {here}/",
        f"       Instructor  {here}/teach/   {login}",
        f"       Demo class  {here}/join/   join code {demo['join_code']}",
        f"       Operator    {here}/operators/   sign in as operator, password {password}",
        *(f"       {server.name}    pkill -9 -f 'up --port {server.port}'" for server in site.servers),
        f"       Logs are in {site.folder}. Press Ctrl-C to stop. All data is deleted then.",
    ]
    print(*lines, sep="\n", flush=True)
    await site.keep_running()
