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
import io
import json
import os
import sqlite3
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from hashlib import sha256
from ipaddress import IPv4Address
from pathlib import Path

from k8sarch import frontend, paths
from k8sarch.cli import addresses, backup, programs, running
from k8sarch.cli.progress import step
from k8sarch.site import env

# Real seconds after which a computing thread (a page, a wall) yields to the event loop of the clusters. With
# Python's default of 5 ms, each of the loop's many short system calls would wait that long for a busy thread.
GIVES_WAY_AFTER = 0.0005

# real seconds: if a whole class connects at once, its sockets wait instead of being refused
CONNECTS_WITHIN = 60

WARMS_EVERY, WARMS_FOR = 0.05, 0.01  # real seconds; shared data is prepared in short steps after the start

ROOM_TO_START = 1024 * 1024  # bytes

LOOPBACK = "127.0.0.1"
EVERYWHERE = "0.0.0.0"


def run(arguments: list[str]) -> int:
    """Serve until a signal ends the process."""
    options = parsed(arguments)
    interface = str(options.bind or (EVERYWHERE if options.classroom else LOOPBACK))
    others = []
    if options.classroom:
        named = [*options.name, *env.hosts("K8SARCH_HOSTS"), *addresses.of_this_machine()]
        others = list(dict.fromkeys(named))
    # Everything that is loaded now is needed until the end, so the garbage collector never has to check it.
    gc.disable()
    sys.setswitchinterval(GIVES_WAY_AFTER)
    os.environ["DJANGO_SETTINGS_MODULE"] = "k8sarch.settings"
    if options.classroom:
        os.environ["K8SARCH_HOSTS"] = ",".join(others)
    # Most of the work for the front end is done by other processes, so it runs beside the rest.
    front_end = ThreadPoolExecutor(1)
    if not paths.IS_PREBUILT and not (paths.ROOT / "node_modules").exists():
        front_end.submit(frontend.install_packages)  # if this fails, the build tries again and reports it
    import django

    django.setup()
    from django.conf import settings
    from django.core.management import call_command

    from k8sarch.database import schema

    check_room(settings.DATA_DIR)
    lock = running.hold(settings.DATA_DIR)
    if lock is None:
        sys.exit(
            f"A server is already using {settings.DATA_DIR}. Stop it first "
            "(Ctrl-C where it runs, or systemctl stop)."
        )
    check_port(interface, options.port)
    if missing := programs.install([programs.GRAPHVIZ]):
        print(f"Figures need Graphviz; {programs.describe_installation(missing)}", file=sys.stderr)
    if settings.IS_SHARDED:
        from k8sarch.cli import shared_site

        shared_site.check_services()
    else:
        check_database(settings.DATA_DIR)
        schema.refuse_later_database()
    needs_migrations = not settings.IS_SHARDED and schema.has_pending_migrations()
    with front_end:
        build = front_end.submit(collect_static_files)
        if needs_migrations:
            with step("Preparing the database"):
                call_command("migrate", verbosity=0, interactive=False)
        prepare_release(settings.DATA_DIR)
        demo = None if settings.IS_SHARDED else seed_demo_class()
        if options.warm_up or settings.IS_SHARDED:
            load_site()
        build.result()

    from twisted.internet.task import LoopingCall

    from courses import preview
    from courses.accounts.retention import (
        remove_idle_visitors,
        remove_surplus_failures,
        remove_surplus_visitors,
    )
    from courses.catalogue import warming
    from courses.exams.background import start_jobs
    from courses.limits import EXAM_CHECK_SECONDS, VISITOR_CHECK_SECONDS
    from courses.lti import worker as lms
    from k8sarch.asgi import application, body_refusal, router
    from k8sarch.sandbox.engine.host.host import host
    from k8sarch.site.limits import CONNECTIONS_QUEUED_MAX, OPEN_FILES, WEB_BODY_BYTES_MAX
    from k8sarch.site.monitoring import exit_if_blocked
    from k8sarch.site.open_files import allow_open_files
    from k8sarch.site.web_server import Server

    steps = warming.warming_up(warming.expected_lessons() if options.warm_up else [])

    def warm_up() -> None:
        """Prepare shared data for some milliseconds. In between, the server answers requests."""
        if host.lifecycle.opening:  # people are waiting for these clusters
            return
        ends = time.perf_counter() + WARMS_FOR
        for _ in steps:
            if time.perf_counter() > ends:
                return
        warms.stop()

    warms = LoopingCall(warm_up)

    def ready() -> None:
        # Twisted's access log: nobody reads it, and it takes 2 % of the computing for a class
        server.http_factory.logFile = None
        port = server.listening_addresses[0][1]
        settings.ADDRESS_FILE.write_text(f"http://{LOOPBACK}:{port}")
        if settings.EXITS_IF_BLOCKED:
            exit_if_blocked(asyncio.get_event_loop(), settings.EXITS_IF_BLOCKED)
        if router is not None:
            shared_site.join(router, asyncio.get_event_loop(), server.stop)
        if demo is None:
            shared_site.say_ready()
        elif preview.preview is None:
            print(welcome(port, others, demo, settings.PUBLIC_ADDRESS), flush=True)
        else:
            address = f"http://{LOOPBACK}:{port}{preview.address()}"
            print(f"Ready. Preview: {address}  Press Ctrl-C to stop.", flush=True)
            LoopingCall(server.http_factory.reactor.callInThread, preview.preview.look).start(
                preview.POLL_PERIOD
            )
        LoopingCall(start_jobs).start(EXAM_CHECK_SECONDS, now=False)
        if options.warm_up:
            warms.start(WARMS_EVERY, now=False)
        LoopingCall(lms.Worker().tick).start(lms.TICK_SECONDS, now=False)
        for remove in (remove_idle_visitors, remove_surplus_visitors, remove_surplus_failures):
            LoopingCall(server.http_factory.reactor.callInThread, remove).start(
                VISITOR_CHECK_SECONDS, now=False
            )

    allow_open_files(OPEN_FILES)
    gc.freeze()
    gc.enable()
    server = Server(
        application=application,
        body_bytes_max=WEB_BODY_BYTES_MAX,
        body_refusal=body_refusal,
        endpoints=[f"tcp:port={options.port}:interface={interface}:backlog={CONNECTIONS_QUEUED_MAX}"],
        ready_callable=ready,
        signal_handlers=router is None,
        server_name="k8sarch",
        websocket_connect_timeout=CONNECTS_WITHIN,
        websocket_handshake_timeout=CONNECTS_WITHIN,
    )
    server.run()
    faulthandler.cancel_dump_traceback_later()
    settings.ADDRESS_FILE.unlink(missing_ok=True)
    lock.close()
    if router is not None and server.listening_addresses:
        shared_site.exit_at_once()
    return 0 if server.listening_addresses else 1


def parsed(arguments: list[str]) -> argparse.Namespace:
    """Parse the command line."""
    parser = argparse.ArgumentParser(prog=f"{paths.PROGRAM} up", description="Serve the site.")
    parser.add_argument("--port", type=port, default=8000, help="0: any free port (default: 8000)")
    parser.add_argument(
        "--classroom", action="store_true", help="serve the local network under the printed host names"
    )
    parser.add_argument(
        "--bind", type=IPv4Address, metavar="ADDRESS", help=f"listen there; {EVERYWHERE}: on all addresses"
    )
    parser.add_argument("--name", action="append", default=[], help="another host name for --classroom")
    parser.add_argument(
        "--no-warm-up",
        action="store_false",
        dest="warm_up",
        help="do not prepare the first lesson and the lessons of active classes after the start",
    )
    options = parser.parse_args(arguments)
    options.name = [name.lower() for name in options.name]
    refused = [name for name in options.name if not addresses.HOST_NAME.fullmatch(name)]
    if refused:
        parser.error(f"{refused[0]!r} is not a valid host name")
    if options.name and not options.classroom:
        parser.error("--name requires --classroom; behind a proxy, set K8SARCH_HOSTS instead")
    return options


def port(text: str) -> int:
    """Parse a port number. Raises ValueError."""
    if not 0 <= int(text) < 2**16:
        raise ValueError(text)
    return int(text)


def check_port(interface: str, port: int) -> None:
    """Exit with a suggestion if the port cannot be used."""
    try:
        if port == 0 or addresses.is_free(interface, port):
            return
    except PermissionError:
        sys.exit(f"Port {port} is reserved by the system; type: {paths.PROGRAM} up --port 8000")
    sys.exit(f"Port {port} is in use; type: {paths.PROGRAM} up --port {port + 1}")


def check_room(data: Path) -> None:
    """Exit if the disk is full. SQLite would report that like a damaged or a locked database."""
    try:
        with tempfile.TemporaryFile(dir=data) as probe:
            probe.write(bytes(ROOM_TO_START))
    except OSError as error:
        if error.errno not in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG):
            raise
        sys.exit(f"The disk of {data} is full. Nothing was lost; free some space and start the server again.")


def check_database(data: Path) -> None:
    """Exit if the database is damaged, because a running server would make it worse. Also removes the right
    of other users to read it, which earlier releases gave."""
    database = data / backup.DATABASE
    if not database.exists():
        return
    try:
        backup.has_data(database, data)
    except sqlite3.DatabaseError as error:
        sys.exit(backup.damaged(data, error))
    for path in data.glob(f"{database.name}*"):  # also -wal and -shm
        path.chmod(0o600)


def collect_static_files() -> None:
    """Build and collect the static files, if one of their sources has changed since the last time."""
    from django.conf import settings
    from django.contrib.staticfiles.finders import AppDirectoriesFinder, FileSystemFinder
    from django.core.management import call_command

    from k8sarch.site import static_files

    if settings.DEBUG:
        return
    finders = (FileSystemFinder(), AppDirectoriesFinder())
    files = [Path(storage.path(name)) for finder in finders for name, storage in finder.list([])]
    files.append(Path(static_files.__file__))
    if not paths.IS_PREBUILT:  # the templates name the entry points
        files += [frontend.CONFIG, frontend.LOCK, *paths.TEMPLATES.rglob("*.html")]
    states = [(path.name, path.stat()) for path in files]
    source = "\n".join(sorted(f"{name} {state.st_size} {state.st_mtime_ns}" for name, state in states))
    digest = sha256(source.encode()).hexdigest()
    stamp = settings.DATA_DIR / "static-stamp"
    if not stamp.exists() or stamp.read_text() != digest:
        stamp.unlink(missing_ok=True)
        with step("Building the front end"):
            call_command("collectstatic", verbosity=0, interactive=False, clear=True)
        stamp.write_text(digest)


def prepare_release(data: Path) -> None:
    """Determine the release of the simulation. The file that speeds up the next start is optional."""
    from k8sarch.cluster import load_release

    path, earlier = data / "release-stamp", b""
    with suppress(OSError):
        earlier = path.read_bytes()
    if (stamp := load_release(earlier)) != earlier:
        with suppress(OSError):
            path.write_bytes(stamp)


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


def seed_demo_class() -> dict[str, str | None]:
    """Create the demo class if it does not exist. Returns `instructor` (None: disabled), `password` (None:
    changed) and `join_code`."""
    from django.core.management import call_command

    printed = io.StringIO()
    call_command("seed_demo", stdout=printed)
    return json.loads(printed.getvalue())


def welcome(port: int, others: list[str], demo: dict[str, str | None], public: str) -> str:
    """Return the message for a started server. `others`: names for the local network. `public`: the URL
    of a proxy in front, or ""."""
    own = f"http://{LOOPBACK}:{port}/"
    here = f"{public}/" if public else own
    password = f"password {demo['password']}" if demo["password"] else "with the password you chose"
    who = f"sign in as {demo['instructor']}, {password}" if demo["instructor"] else "sign in as yourself"
    lines = [
        f"Ready. Learner     {here}   ({f'the proxy forwards to {own}' if public else 'or localhost'})",
        f"       Instructor  {here}teach/   {who}",
        f"       Demo class  {here}join/   join code {demo['join_code']}",
    ]
    if others and not public:
        lines += ["       From the local network, only under these names:"]
        lines += [f"                   http://{host}:{port}/join/" for host in others]
    return "\n".join([*lines, "       Press Ctrl-C to stop. All data is kept."])
