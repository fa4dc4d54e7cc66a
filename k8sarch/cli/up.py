"""`up`: prepares Graphviz, the database, the demo class and the static files, then starts Daphne. With
PostgreSQL it changes nothing in the database, because other processes are using it (`shared_site.py`).

Steps that are already done are skipped, so that a warm start takes about two seconds. `Ready` and the URLs
are printed only when the server listens.
"""

import argparse
import asyncio
import errno
import faulthandler
import gc
import os
import sqlite3
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from hashlib import sha256
from ipaddress import IPv4Address
from pathlib import Path
from threading import Thread
from typing import TYPE_CHECKING

from k8sarch import frontend, paths
from k8sarch.cli import addresses, backup, programs, running
from k8sarch.cli.progress import report_progress
from k8sarch.site import env

if TYPE_CHECKING:
    from courses.rehearsal.demo_term import DemoLogin

# Real seconds after which a computing thread (a page, a wall) yields to the event loop of the clusters. With
# Python's default of 5 ms, each of the loop's many short system calls would wait that long for a busy thread.
THREAD_SWITCH_INTERVAL = 0.0005

# Real seconds. If a whole class connects at once, its sockets wait instead of being refused.
CONNECT_TIMEOUT = 60

# Real seconds. After the start, shared data is prepared in slices with pauses between them.
WARM_UP_SLICE = 0.01
WARM_UP_PAUSE = 0.04

FREE_BYTES_MIN = 1024 * 1024  # in the data folder

LOOPBACK = "127.0.0.1"
ALL_INTERFACES = "0.0.0.0"


def run(arguments: list[str]) -> int:
    """Serve until a signal ends the process. Return 1 if the server could not listen."""
    options = parse_arguments(arguments)
    # Everything that is loaded now is needed until the end, so the garbage collector never has to check it.
    gc.disable()
    sys.setswitchinterval(THREAD_SWITCH_INTERVAL)
    os.environ["DJANGO_SETTINGS_MODULE"] = "k8sarch.settings"
    if options.classroom:
        hosts = [*options.name, *env.hosts("K8SARCH_HOSTS"), *addresses.find_own_hosts()]
        os.environ["K8SARCH_HOSTS"] = ",".join(dict.fromkeys(hosts))
    # Most of the work for the front end is done by other processes, so it runs beside the rest.
    build_thread = ThreadPoolExecutor(1)
    if not paths.IS_PREBUILT and not (paths.ROOT / "node_modules").exists():
        build_thread.submit(frontend.install_packages)  # if this fails, the build tries again and reports it
    import django

    django.setup()
    from django.conf import settings

    check_disk_space(settings.DATA_DIR)
    lock = running.lock_data_dir(settings.DATA_DIR)
    if lock is None:
        sys.exit(
            f"A server is already using {settings.DATA_DIR}. Stop it first "
            "(Ctrl-C where it runs, or systemctl stop)."
        )
    with closing(lock):
        check_port(options.bind, options.port)
        if missing := programs.install([programs.GRAPHVIZ]):
            print(f"Figures need Graphviz; {programs.describe_installation(missing)}", file=sys.stderr)
        with build_thread:
            demo = prepare_site(build_thread, options)
        return serve(options, demo)


def prepare_site(build_thread: ThreadPoolExecutor, options: argparse.Namespace) -> "DemoLogin | None":
    """Check and migrate the database, while `build_thread` builds the static files. Exits after an error.

    With a warm-up, the views and lessons are loaded now. Returns the demo login, or None with PostgreSQL.
    """
    from django.conf import settings
    from django.core.management import call_command

    from courses.rehearsal import demo_term
    from k8sarch.database import schema

    if settings.IS_SHARDED:
        from k8sarch.cli import shared_site

        shared_site.check_services()
    else:
        check_database(settings.DATA_DIR)
        schema.refuse_later_database()
    needs_migrations = not settings.IS_SHARDED and schema.has_pending_migrations()
    build = build_thread.submit(collect_static_files)
    if needs_migrations:
        gc.freeze()
        gc.enable()  # each migration leaves a copy of the models, and a process seldom gives memory back
        with report_progress("Preparing the database"):
            call_command("migrate", verbosity=0, interactive=False)
        gc.collect()
        gc.disable()
    prepare_release(settings.DATA_DIR)
    demo = None if settings.IS_SHARDED else demo_term.seed(has_term=not options.empty_demo)
    if options.warm_up or settings.IS_SHARDED:
        load_site()
    build.result()
    return demo


def serve(options: argparse.Namespace, demo: "DemoLogin | None") -> int:
    """Run Daphne and the background work until the server stops. Return 1 if it could not listen."""
    from django.conf import settings

    from courses.catalogue import warming
    from k8sarch.asgi import application, body_refusal, router
    from k8sarch.site import background
    from k8sarch.site.limits import OPEN_FILES, WEB_BODY_BYTES_MAX
    from k8sarch.site.monitoring import exit_if_blocked
    from k8sarch.site.open_files import allow_open_files
    from k8sarch.site.web_server import CONNECTIONS_QUEUED_MAX, Server

    if settings.IS_SHARDED:
        from k8sarch.cli import shared_site  # Redis is slow to import

    warm_up_steps = warming.warm_up(warming.expected_lessons() if options.warm_up else [])

    def start_background_work() -> None:
        background.server_started.send(Server)
        background.spawn(warm_up(warm_up_steps))
        if demo is not None:
            Thread(target=fill_demo_class, name="demo", daemon=True).start()

    def on_listening() -> None:
        # Twisted's access log: nobody reads it, and it takes 2 % of the computing for a class
        server.http_factory.logFile = None
        loop = asyncio.get_event_loop()  # Daphne starts it after this function
        _host, port = server.listening_addresses[0]
        settings.ADDRESS_FILE.write_text(f"http://{LOOPBACK}:{port}")
        if settings.BLOCKED_TIMEOUT:
            exit_if_blocked(loop, settings.BLOCKED_TIMEOUT)
        if router is not None:
            shared_site.join(router, loop, server.stop)
        if demo is None:
            shared_site.announce_ready()
        else:
            announce_ready(port, demo, is_classroom=options.classroom)
        loop.call_soon(start_background_work)

    allow_open_files(OPEN_FILES)
    gc.freeze()
    gc.enable()
    server = Server(
        application=application,
        body_bytes_max=WEB_BODY_BYTES_MAX,
        body_refusal=body_refusal,
        endpoints=[f"tcp:port={options.port}:interface={options.bind}:backlog={CONNECTIONS_QUEUED_MAX}"],
        ready_callable=on_listening,
        signal_handlers=router is None,
        server_name="k8sarch",
        websocket_connect_timeout=CONNECT_TIMEOUT,
        websocket_handshake_timeout=CONNECT_TIMEOUT,
    )
    server.run()
    faulthandler.cancel_dump_traceback_later()
    settings.ADDRESS_FILE.unlink(missing_ok=True)
    if not server.listening_addresses:
        return 1
    if router is not None:
        shared_site.exit_at_once()
    return 0


async def warm_up(steps: Iterator[None]) -> None:
    """Run the steps that prepare shared data, in short slices. In between, the server answers requests."""
    from k8sarch.sandbox.engine.host.host import host

    await asyncio.sleep(WARM_UP_PAUSE)
    slice_started_at = time.perf_counter()
    for _ in steps:
        if time.perf_counter() - slice_started_at > WARM_UP_SLICE:
            await asyncio.sleep(WARM_UP_PAUSE)
            while host.lifecycle.opening:  # people are waiting for these clusters
                await asyncio.sleep(WARM_UP_PAUSE)
            slice_started_at = time.perf_counter()


def parse_arguments(arguments: list[str]) -> argparse.Namespace:
    """Parse the command line. In the result, `bind` is always an address, as a string. Exits after an
    error."""
    parser = argparse.ArgumentParser(prog=f"{paths.PROGRAM} up", description="Serve the site.")
    parser.add_argument("--port", type=parse_port, default=8000, help="0: any free port (default: 8000)")
    parser.add_argument(
        "--classroom", action="store_true", help="serve the local network under the printed host names"
    )
    parser.add_argument(
        "--bind",
        type=IPv4Address,
        metavar="ADDRESS",
        help=f"listen there; {ALL_INTERFACES}: on all addresses",
    )
    parser.add_argument("--name", action="append", default=[], help="another host name for --classroom")
    parser.add_argument(
        "--no-warm-up",
        action="store_false",
        dest="warm_up",
        help="do not prepare the first lesson and the lessons of active classes after the start",
    )
    parser.add_argument(
        "--empty-demo", action="store_true", help="in a new data folder, leave the demo class empty"
    )
    options = parser.parse_args(arguments)
    options.name = [name.lower() for name in options.name]
    invalid_names = [name for name in options.name if not addresses.HOST_NAME.fullmatch(name)]
    if invalid_names:
        parser.error(f"{invalid_names[0]!r} is not a valid host name")
    if options.name and not options.classroom:
        parser.error("--name requires --classroom; behind a proxy, set K8SARCH_HOSTS instead")
    default_interface = ALL_INTERFACES if options.classroom else LOOPBACK
    options.bind = str(options.bind or default_interface)
    return options


def parse_port(text: str) -> int:
    """Parse a port number. Raises ValueError."""
    if not 0 <= int(text) < 2**16:
        raise ValueError(text)
    return int(text)


def check_port(interface: str, port: int) -> None:
    """Exit with a suggestion if the port cannot be used."""
    try:
        if port == 0 or addresses.is_port_free(interface, port):
            return
    except PermissionError:
        sys.exit(f"Port {port} is reserved by the system; type: {paths.PROGRAM} up --port 8000")
    sys.exit(f"Port {port} is in use; type: {paths.PROGRAM} up --port {port + 1}")


def check_disk_space(data_dir: Path) -> None:
    """Exit if the disk is full. SQLite would report that like a damaged or a locked database."""
    try:
        with tempfile.TemporaryFile(dir=data_dir) as probe:
            probe.write(bytes(FREE_BYTES_MIN))
    except OSError as error:
        if error.errno not in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG):
            raise
        sys.exit(
            f"The disk of {data_dir} is full. Nothing was lost; free some space and start the server again."
        )


def check_database(data_dir: Path) -> None:
    """Exit if the database is damaged, because a running server would make it worse."""
    database = data_dir / backup.DATABASE
    if not database.exists():
        return
    try:
        backup.has_data(database, data_dir)
    except sqlite3.DatabaseError as error:
        sys.exit(backup.describe_damage(data_dir, error))


def collect_static_files() -> None:
    """Build and collect the static files, if one of their sources has changed since the last time."""
    from django.conf import settings
    from django.contrib.staticfiles.finders import AppDirectoriesFinder, FileSystemFinder
    from django.core.management import call_command

    from k8sarch.site import static_files

    if settings.DEBUG or paths.COLLECTED_STATIC.is_dir():
        return
    finders = (FileSystemFinder(), AppDirectoriesFinder())
    files = [Path(storage.path(name)) for finder in finders for name, storage in finder.list([])]
    files.append(Path(static_files.__file__))
    if not paths.IS_PREBUILT:  # the templates name the entry points
        files += [frontend.CONFIG, frontend.LOCK, *paths.TEMPLATES.rglob("*.html")]
    stats = [(path.name, path.stat()) for path in files]
    listing = "\n".join(sorted(f"{name} {stat.st_size} {stat.st_mtime_ns}" for name, stat in stats))
    digest = sha256(listing.encode()).hexdigest()
    stamp = settings.DATA_DIR / "static-stamp"
    if not stamp.exists() or stamp.read_text() != digest:
        stamp.unlink(missing_ok=True)
        with report_progress("Building the front end"):
            call_command("collectstatic", verbosity=0, interactive=False, clear=True)
        stamp.write_text(digest)


def prepare_release(data_dir: Path) -> None:
    """Determine the release of the simulation. The file that speeds up the next start is optional."""
    from k8sarch.cluster import load_release
    from k8sarch.sandbox.storage.cache import cache

    path = data_dir / "release-stamp"
    old_stamp = b""
    with suppress(OSError):
        old_stamp = path.read_bytes()
    new_stamp = load_release(old_stamp)
    _ = cache.code_digest  # compute it at the start, before an upgrade can replace the source files
    if new_stamp != old_stamp:
        with suppress(OSError):
            path.write_bytes(new_stamp)


def load_site() -> None:
    """Import the views and read the lessons, which would otherwise block the event loop at the first request.
    Exits if a lesson is invalid."""
    import k8sarch.urls  # noqa: F401
    from courses import catalogue
    from courses.catalogue.document import LessonError

    try:
        catalogue.current()
    except LessonError as error:
        sys.exit(f"The lessons cannot be read: {error}")


def fill_demo_class() -> None:
    """Give a new demo class its term. If the server stops first, the next start continues."""
    from django.db import connection

    from courses.rehearsal import demo_term

    with closing(connection):
        demo_term.fill()


def announce_ready(port: int, demo: "DemoLogin", *, is_classroom: bool) -> None:
    """Print `Ready` with the URLs of the site, or with that of the lesson that is previewed."""
    from django.conf import settings

    from courses import preview

    if preview.preview is not None:
        message = f"Ready. Preview: http://{LOOPBACK}:{port}{preview.address()}  Press Ctrl-C to stop."
    else:
        network_hosts = settings.CLASSROOM_HOSTS if is_classroom else []
        message = format_welcome(port, network_hosts, demo, settings.PUBLIC_ADDRESS)
    print(message, flush=True)


def format_welcome(port: int, network_hosts: list[str], demo: "DemoLogin", public_url: str) -> str:
    """Return the message for a started server.

    `network_hosts` are its names in the local network. `public_url` is the URL of a proxy in front, or "".
    """
    local_url = f"http://{LOOPBACK}:{port}/"
    url = f"{public_url}/" if public_url else local_url
    remark = f"the proxy forwards to {local_url}" if public_url else "or localhost"
    password = f"password {demo['password']}" if demo["password"] else "with the password you chose"
    account = f"{demo['instructor']}, {password}" if demo["instructor"] else "yourself"
    lines = [
        f"Ready. Learner     {url}   ({remark})",
        f"       Instructor  {url}teach/   sign in as {account}",
    ]
    if demo["join_code"]:
        lines.append(f"       Demo class  {url}join/   join code {demo['join_code']}")
    if network_hosts and not public_url:
        lines.append("       From the local network, only under these names:")
        lines += [f"                   http://{host}:{port}/join/" for host in network_hosts]
    lines.append("       Press Ctrl-C to stop. All data is kept.")
    return "\n".join(lines)
