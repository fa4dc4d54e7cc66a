"""What the programs of a container see: the image, the network of the pod, and the clock.

Simplified: all hosts on the internet exist, and answer with a page that contains their name.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from functools import partial
from typing import TYPE_CHECKING

from ..api.resources.service import API_PORT, api_server_address
from ..api.times import EPOCH
from ..apiserver.direct_reads import Answer, DirectRead, next_server
from ..cni.address_plan import DNS_SERVER, machine_of
from ..cni.connections import REFUSED, TIMED_OUT, Connection, connect, connection_of, follow
from ..cni.dataplane import dataplane_of
from ..cni.names import (
    BUILT_IN,
    DNS_SERVICE,
    LOOKUP_TIMEOUT,
    Found,
    Resolver,
    cause_of_silent_dns,
    cluster_resolver,
    is_address,
    resolve,
    service_records,
)
from ..cni.traces import Trace
from ..etcdctl import ETCD_TOOLS
from ..kernel.clock import FOREVER, Duration, Instant, ms
from ..kernel.cost import Cost, charge
from ..kernel.files import Files
from ..kernel.machine import Machine
from ..shell.call import Later, Program
from ..shell.commands import name_in_path
from ..shell.commands.network import NO_FILE, UNKNOWN_HOST, HttpRequest, HttpResponse
from ..shell.log import Log
from ..shell.task import Task
from ..shell.user import User
from .commands import IN_CONTAINERS
from .commands.programs import ENTRYPOINT, print_version
from .commands.servers import serve
from .container_config import ContainerConfig
from .coredns import USUAL, find_dns_server
from .facts import NameLookedUp
from .image import Image
from .versions import VERSIONS, asks_version_or_help

if TYPE_CHECKING:
    from .containers import Containers, Process, Sandbox


COMMON_TOOLS = """[ arch awk base64 basename cat chgrp chmod chown cp cut date dd df dirname du echo egrep env
expr fallocate false fgrep find grep head hostname id install kill ln ls md5sum mkdir mktemp mount mv nice
nohup nproc printenv printf pwd readlink realpath rm rmdir sed seq sh sha1sum sha256sum sleep sort stat sync
tac tail tar tee test timeout touch tr true truncate tty uname uniq unlink wc which whoami xargs yes"""
TOOL_NAMES = {
    "busybox": f"{COMMON_TOOLS} ash free httpd ifconfig ip killall nc netcat nslookup pgrep pidof ping pkill "
    "ps rev setsid telnet time top uptime watch wget",
    "debian": f"{COMMON_TOOLS} apt apt-get bash dash getent perl pidof setsid stdbuf",
    "network": "curl dig host ifconfig ip nc netcat nslookup ping telnet wget",
}
TOOLS = {group: frozenset(names.split()) for group, names in TOOL_NAMES.items()}
PROGRAMS = {  # program of an image → other commands in such an image
    "nginx": "docker-entrypoint.sh envsubst nginx-debug",
    "redis-server": "docker-entrypoint.sh redis-cli redis-benchmark redis-sentinel",
    "mysqld": "docker-entrypoint.sh mysql mysqladmin mysqldump",
    "mariadbd": "docker-entrypoint.sh mariadb mysql mysqladmin",
    "postgres": "docker-entrypoint.sh createdb initdb pg_ctl pg_dump pg_isready pg_restore psql",
    "mongod": "mongo mongosh",
    "cassandra": "nodetool cqlsh ready-probe.sh",
    "etcd": "etcdctl etcdutl",
    "start-zookeeper": "zookeeper-ready",
    "rabbitmq-server": "rabbitmqctl rabbitmq-diagnostics",
    "apache2-foreground": "php",
    "node": "npm",
    "httpd": "httpd-foreground",
    "irb": "ruby",
    "jshell": "java",
    "python3": "python pip pip3",
}
API_SERVER = BUILT_IN["kubernetes.default"]
API_ENDPOINT = api_server_address(1), API_PORT
INTERNET_ADDRESS = "203.0.113.10"  # the address of every host on the internet (RFC 5737)
PUBLIC_NAME = re.compile(r"^[a-z0-9.-]+\.(com|org|net|io|edu|gov|ch|de|uk|eu|sh)\.?$")
NAMES_MAX = 50  # of one container, whose lookups are recorded
NAME_MAX = 253  # characters of a name in DNS
PACKAGES_MAX = 100  # that are installed in one container
LOOKUP_COST, REQUEST_COST = 30, 40
DELAY_COST = 300  # of a request that an API server delays or rejects
API_TIME = ms(5)
PACKAGES = {
    "iproute2": "ip",
    "procps": "ps",
    "dnsutils": "network",
    "bind-tools": "network",
    "iputils-ping": "ping",
    "nodejs": "node",
}


def has_command(image: Image, name: str, packages: Iterable[str] = ()) -> bool:
    """Return whether an image has a command, or one of the `packages` that were installed later."""
    if name == image.program or name in PROGRAMS.get(image.program, "").split():
        return bool(name)
    groups = (*image.tools.split(), *packages)
    return any(name in TOOLS[group] if group in TOOLS else name == group for group in groups)


def with_reply(trace: Trace, reply: HttpResponse) -> Trace:
    """Complete the path of a request that has reached the node of its pod."""
    if reply.error:
        return trace._replace(fault="refused" if reply.error == REFUSED else "no_pod")
    return trace._replace(status=reply.status)


def ask_internet(request: HttpRequest) -> HttpResponse:
    """Return a stand-in for the home page of a host, with which a connection can be tried. There are no other
    files. Hosts such as get.docker.com have a script as their home page."""
    if request.path != "/" or request.host.startswith("get."):
        return HttpResponse(error=NO_FILE, address=INTERNET_ADDRESS)
    text = f"<!DOCTYPE html>\n<title>{request.host}</title>\n[simulated] This is not the real page.\n"
    return HttpResponse(200 if request.port in (80, 443) else 0, text, address=INTERNET_ADDRESS, took=ms(50))


class Surroundings:
    """The container and its network, as its commands see them."""

    __slots__ = ("containers", "sandbox", "process")

    def __init__(self, containers: Containers, sandbox: Sandbox, process: Process) -> None:
        self.containers = containers
        self.sandbox = sandbox
        self.process = process

    @property
    def own_programs(self) -> Mapping[str, Program]:
        """Those that other containers do not have."""
        if self.containers.kubectl and (not self.image.is_known or self.has("kubectl")):
            return {"kubectl": self.containers.kubectl}
        return ETCD_TOOLS if self.image.program == "etcd" and self.process.config.has_host_network else {}

    @property
    def stand_in(self) -> Program:
        """What runs in place of a program that is not simulated."""
        return serve

    def find_installed(self, word: str, arguments: list[str]) -> Program | None:
        """Return the program of the image that the first word of a command names."""
        name = word.rpartition("/")[2]
        is_installed = name in (name_in_path(word), ENTRYPOINT) and self.has(name)
        is_described = self.is_known and (name in VERSIONS or name not in IN_CONTAINERS)
        if is_described and (is_installed or self.has_own(word)) and asks_version_or_help(name, arguments):
            return print_version
        return IN_CONTAINERS.get(name, serve) if is_installed else None

    @property
    def machine(self) -> Machine:
        return self.containers.machine

    def wake(self, task: Task) -> None:
        """Call the paused command of a task again."""
        task.wakes = 0
        self.containers.programs.plan(self.sandbox, self.process, self.containers.now)

    # The container

    @property
    def image(self) -> Image:
        """The image of the container."""
        return self.process.image

    @property
    def is_known(self) -> bool:
        """Whether the files and programs of the image are known."""
        return self.image.is_known

    @property
    def stop_code(self) -> int:
        """The exit code of the image's server after SIGTERM."""
        return self.image.stop_code

    @property
    def files(self) -> Files:
        """The file system of the container."""
        return self.containers.programs.files(self.sandbox, self.process)

    @property
    def log(self) -> Log:
        """The log of the container."""
        return self.process.log

    @property
    def hostname(self) -> str:
        """The name of the pod's network namespace."""
        return self.process.config.hostname or self.sandbox.pod.rpartition("/")[2]

    @property
    def user(self) -> User:
        """Whom the processes run as."""
        return self.process.config.user

    @property
    def ip(self) -> str:
        """The address of the pod."""
        return self.sandbox.ip

    @property
    def is_serving(self) -> bool:
        """Whether the container's server accepts requests."""
        return self.process.is_serving

    @property
    def is_busybox(self) -> bool:
        """Whether the commands are those of BusyBox."""
        return "busybox" in self.image.tools

    @property
    def has_old_nslookup(self) -> bool:
        """Whether the image is BusyBox 1.28 or older, whose nslookup prints a different format."""
        match = re.search(r":1\.(\d+)", self.process.reference)
        return self.image.name == "busybox" and match is not None and int(match[1][:4]) <= 28

    @property
    def version(self) -> str:
        """The version in the tag of the image, with three parts."""
        match = re.search(r":v?(\d{1,4}(?:\.\d{1,4}){0,2})", self.process.reference)
        parts = match[1].split(".") if match else ["1", "27"]
        return ".".join([*parts, "0", "0"][:3])

    def has(self, name: str) -> bool:
        """Return whether the image has a command."""
        charge(len(self.process.packages) // 5)
        return has_command(self.image, name, self.process.packages)

    def install(self, package: str) -> None:
        """Add the commands of a package."""
        if len(self.process.packages) < PACKAGES_MAX:
            self.process.packages[PACKAGES.get(package, package)] = None

    def advice(self, words: list[str]) -> str:
        """Return nothing: a container only says that it has no such command."""
        return ""

    def has_own(self, word: str) -> bool:
        """Return whether a word names the program of the image."""
        return word.rpartition("/")[2] == self.image.program

    def date(self, now: Instant) -> datetime:
        """Return the wall time."""
        return EPOCH + timedelta(microseconds=now + self.containers.machine.clock_skew)

    def random(self) -> int:
        """Return a random number below 32768."""
        return self.containers.rng.below(32_768)

    def allocate(self, size: int, cpu: int) -> None:
        """Use memory (bytes) and CPU (millicores) until the container ends."""
        charge(2 * len(self.containers.sandboxes))
        self.containers.allocate(self.sandbox, self.process, size, cpu)

    def free_disk(self) -> int:
        """Return the free bytes on the disk of the machine."""
        charge(10 + 5 * len(self.containers.sandboxes))
        return self.containers.free_disk()

    def work(self, needed: Duration) -> Duration:
        """Use CPU time. Returns how long that takes."""
        return self.process.cpu.work(self.containers.now, needed)

    # The network

    @property
    def has_dns(self) -> bool:
        """Whether a DNS server answers."""
        if DNS_SERVER not in self.resolver.servers:
            return bool(self.resolver.servers)
        has_server = not self.containers.machine.binaries or find_dns_server(self.containers) is not None
        return has_server and cause_of_silent_dns(self.containers, self.ip) is None

    @property
    def resolver(self) -> Resolver:
        """How the container looks up names."""
        return self.process.config.resolver or cluster_resolver(self.sandbox.pod.partition("/")[0])

    def look_up(self, name: str) -> tuple[str, tuple[str, ...]]:
        """Return the full name and the addresses of a host. An unknown host has no addresses."""
        if name in ("localhost", ""):
            return name, ("127.0.0.1",)
        if name == self.hostname:
            return name, (self.ip,)
        if len(name) > NAME_MAX:
            return name, ()
        hosts = self.files.content("/etc/hosts") or ""
        charge(LOOKUP_COST + hosts.count("\n") + len(hosts) // 20)
        for line in hosts.split("\n"):
            address, *names = line.partition("#")[0].split() or [""]
            if name in names:
                return name, (address,)
        if is_address(name):
            return name, (name,)
        answer = self.ask_dns(name) if self.has_dns else None
        self.record_lookup(name, answer)
        return (name, ()) if answer is None else (answer.name, answer.addresses)

    def ask_dns(self, name: str) -> Found | None:
        """Return the answer of the DNS server, as its Corefile determines it."""
        server = find_dns_server(self.containers) if DNS_SERVER in self.resolver.servers else None
        corefile = server.corefile if server and server.corefile else USUAL
        query_name, answer = corefile.rewrites.get(name.rstrip("."), name), None
        if address := corefile.hosts.get(query_name.rstrip(".")):
            answer = Found(name, (address,))
        elif not corefile.passes_on(query_name):
            return None
        elif corefile.serves_cluster:
            answer = resolve(self.containers, self.resolver, query_name, self.ip)
        rest = answer or Found(query_name, ())  # an ExternalName has no address either
        if not rest.addresses and PUBLIC_NAME.search(rest.name.lower()) and "forward" in corefile.plugins:
            answer = rest._replace(addresses=(INTERNET_ADDRESS,))
        if server and "log" in corefile.plugins:
            query, code = f"A IN {rest.name.rstrip('.')}. udp", "NOERROR" if answer else "NXDOMAIN"
            server.log.write(self.containers.now, f'[INFO] {self.ip} - "{query}" {code}\n')
        return answer

    def record_lookup(self, name: str, found: Found | None) -> None:
        """Record what the DNS server answered, if it has pods and the answer is new."""
        recorded, address = self.process.names, next(iter(found.addresses if found else ()), "")
        if DNS_SERVICE not in dataplane_of(self.containers).services or recorded.get(name) == address:
            return
        if len(recorded) < NAMES_MAX:
            recorded[name] = address
            tried = self.resolver.candidates(name) if self.has_dns else []
            full_name = (*found.aliases, found.name)[0] if found else ""
            end = tried.index(full_name) + 1 if full_name in tried else len(tried)
            self.containers.record(NameLookedUp(self.sandbox.pod, name, tuple(tried[:end]), address))

    def aliases(self, name: str) -> tuple[str, ...]:
        """Return the chain of CNAME records that begins with a name, or nothing if it has none."""
        answer = resolve(self.containers, self.resolver, name, self.ip)
        return () if answer is None or not answer.aliases else (*answer.aliases, answer.name)

    def service_records(self, name: str) -> tuple[str, list[str]]:
        """Return the full name and the SRV records of a Service."""
        services = dataplane_of(self.containers).services
        for full_name in (
            self.resolver.candidates(name[:NAME_MAX]) if DNS_SERVER in self.resolver.servers else ()
        ):
            if records := service_records(services, full_name):
                return full_name, records
        return name, []

    def reaches(self, address: str) -> bool:
        """Return whether an address is reachable."""
        if address == INTERNET_ADDRESS:
            return self.may_leave(address, 0)
        return address.startswith("127.") or connect(self.containers, self.ip, address, 0).error != TIMED_OUT

    def may_leave(self, address: str, port: int) -> bool:
        """Return whether NetworkPolicies allow a connection to an address outside the pod network."""
        policies = dataplane_of(self.containers).policies
        return policies is None or policies.cause_of_refusal(self.ip, address, port, "TCP") is None

    def server_at(self, host: str, port: int) -> tuple[Files, ContainerConfig] | str:
        """Return files and configuration of the container that serves a port, or why there is none."""
        _, addresses = self.look_up(host)
        if not addresses:
            return "Name or service not known"
        connection = Connection(self.ip, port)
        if not addresses[0].startswith("127."):
            connection = connect(self.containers, self.ip, addresses[0], port)
        if connection.error:
            return connection.error
        return self.containers.programs.server_at(connection.ip, connection.port) or REFUSED

    def fetch(self, request: HttpRequest) -> HttpResponse:
        """Send an HTTP request."""
        charge(REQUEST_COST + (len(request.path) + len(request.content)) // 100)
        host, port, path = request.host, request.port, request.path
        full_name, addresses = self.look_up(host)
        if not addresses:
            has_dns = self.has_dns
            self.keep_trace(Trace(fault="no_name" if has_dns else "no_dns"), host, "")
            return HttpResponse(error=UNKNOWN_HOST, took=0 if has_dns else LOOKUP_TIMEOUT)
        address = addresses[0]
        if address.startswith("127."):
            reply = self.containers.programs.respond(
                self.ip, port, self.ip, path, "", request.content, own=self.sandbox
            )
            return reply._replace(address=address)
        if address in (INTERNET_ADDRESS, API_SERVER):
            # policies apply after the address of a Service was replaced
            target = API_ENDPOINT if address == API_SERVER else (address, port)
            if not self.may_leave(*target):
                return HttpResponse(error=TIMED_OUT, address=address)
        if address == INTERNET_ADDRESS:
            return ask_internet(request)
        if address == API_SERVER and port == 443:
            return self.ask_api_server(request)
        trace = follow(self.containers, self.ip, address, port)
        connection = connection_of(trace)
        if connection.error:
            self.keep_trace(trace, host, full_name)
            return HttpResponse(error=connection.error, address=address, took=ms(1))
        host_header, content = request.named or host, request.content
        programs = self.containers.programs
        reply = programs.ask_pod(
            connection.ip,
            connection.port,
            self.ip,
            path,
            host_header,
            content,
            request.method,
            request.headers,
        )
        self.keep_trace(with_reply(trace, reply), host, full_name)
        self.process.trace = reply.onward or self.process.trace
        delay = self.containers.world.links.request_delay(
            self.containers.machine.name, machine_of(connection.ip)
        )
        return reply._replace(address=address, took=reply.took + delay)

    def ask_api_server(self, request: HttpRequest) -> HttpResponse:
        """Send a request to the Service `kubernetes`."""
        world, later = self.containers.world, Later()
        server = next_server(world, self.containers.address)
        if server is None:
            return HttpResponse(error=TIMED_OUT)
        read = DirectRead(server, request.path, partial(self.on_api_answer, later, world.now))
        if answer := read.send(request.token, request.method, request.client_timeout):
            return HttpResponse(*answer, address=API_SERVER, took=API_TIME)
        return HttpResponse(later=later)

    def on_api_answer(self, later: Later, asked: Instant, answer: Answer, cost: Cost) -> None:
        """Continue the command that waits. Its shell pays for the answer."""
        containers, process = self.containers, self.process
        if containers.alive and process.tasks is not None:
            took = containers.world.now - asked + API_TIME
            later.arrive(
                HttpResponse(*answer, address=API_SERVER, took=took, retry_after=int(answer[0] == 429))
            )
            process.tasks.credit.spend(cost + DELAY_COST)
            containers.programs.plan(
                self.sandbox, process, min(containers.now + API_TIME, process.wakes or FOREVER)
            )

    def keep_trace(self, trace: Trace, host: str, full: str) -> None:
        """Keep the path of a request. `full`: the full name that was found for `host`, if any."""
        name = "" if is_address(host) else host[:NAME_MAX]
        tried = self.resolver.candidates(name) if name else []
        self.process.trace = trace._replace(
            at=self.containers.now,
            client=self.sandbox.pod,
            source=self.ip,
            name=name,
            tried=tuple(tried[: tried.index(full) + 1] if full in tried else tried),
            node=trace.node or self.containers.machine.name,
        )
