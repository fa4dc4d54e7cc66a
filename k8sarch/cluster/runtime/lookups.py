"""DNS queries of the sample application. Its programs look up the host in the variable LOOKS_UP for each
request.

For each full name that is tried, there are two queries: for an IPv4 and for an IPv6 address. Without an
answer, the resolver asks again after 5 s, possibly another server, and gives up after 10 s.

Source: resolv.conf(5) (search, ndots, timeout, attempts); getaddrinfo(3); kernel, net/ipv4/icmp.c.

Simplified: the memory usage of a DNS server is proportional to the queries of the last ten seconds. If a DNS
server does not run, no query gets an answer; a real node refuses one a second for each pod (icmp_ratelimit).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from ..cni.address_plan import machine_of
from ..cni.dataplane import dataplane_of
from ..cni.names import DNS_SERVICE, cause_of_silent_dns, cluster_resolver
from ..cni.packets import Question
from ..cni.routes import cause_of_silence, is_silent
from ..kernel.clock import Duration, ms, seconds
from ..kernel.journal import Causes
from .container_states import RUNNING

if TYPE_CHECKING:
    from .containers import Containers, Process, Sandbox


PERIOD = seconds(10)
NO_ANSWER = seconds(5)  # until the resolver asks again
ANSWER_TIME = ms(2)
QUERIES = 2  # for each full name
QUERY_MEMORY = 200 * 1024  # bytes for each query of the last ten seconds


class Lookup(NamedTuple):
    """The lookup of `name` for a request. `left`: the full names that are still to be tried. `is_second`:
    whether the first of them has been tried once without an answer."""

    sandbox: Sandbox
    process: Process
    question: Question
    name: str
    left: tuple[str, ...]
    is_second: bool = False


def names_to_try(sandbox: Sandbox, process: Process, name: str) -> tuple[str, ...]:
    """Return the full names that a resolver tries for a host outside the cluster. Only the last exists."""
    resolver = process.config.resolver or cluster_resolver(sandbox.pod.partition("/")[0])
    names = resolver.candidates(name)
    return tuple(names[: names.index(name.lower().rstrip(".")) + 1])


def look_up(entry: tuple[Containers, Lookup]) -> None:
    """Ask for one full name after the other. Then the request goes on, or it fails."""
    containers, lookup = entry
    took: Duration = 0
    while lookup.left and lookup.process.state == RUNNING:
        because = ask(containers, lookup.sandbox, lookup.process)
        if because is not None:
            then = give_up if lookup.is_second else look_up
            containers.after(took + NO_ANSWER, then, (containers, lookup._replace(is_second=True)), because)
            return
        took += ANSWER_TIME
        lookup = lookup._replace(left=lookup.left[1:], is_second=False)
    lookup.process.looked_up_at = containers.now
    containers.after(took, containers.call_next, lookup[:3])


def give_up(entry: tuple[Containers, Lookup]) -> None:
    """Fail a request because no DNS server answers."""
    containers, lookup = entry
    containers.fail_without_address(lookup.process, lookup.question, lookup.name)


def ask(containers: Containers, sandbox: Sandbox, process: Process) -> Causes | None:
    """Ask a DNS server for a full name. Returns None, or why there is no answer."""
    because = cause_of_silent_dns(containers, sandbox.ip)
    rules = dataplane_of(containers)
    rule = rules.rules.get(DNS_SERVICE)
    if because is not None or rule is None or not rule.endpoints:
        return because  # a cluster without DNS pods has another server
    endpoint = rules.rng.pick(rule.endpoints)
    machine = machine_of(endpoint.ip)
    if is_silent(containers, machine):
        return cause_of_silence(containers, machine)
    return answer(
        containers.world.machine(machine).component("containers", type(containers)),
        endpoint.ip,
        process.change,
    )


def answer(containers: Containers, ip: str, asker: int) -> Causes | None:
    """Count the queries to the DNS server with this address. Returns None, or why it does not run. `asker`:
    the change that started the program that asks."""
    sandbox = containers.sandbox_at(ip, 53)
    process = None if sandbox is None else sandbox.server()
    if sandbox is None or process is None:
        ended = (
            [each.change for each in sandbox.processes.values()] if sandbox else [containers.released.get(ip)]
        )
        return tuple(filter(None, ended[:1]))
    period, current, previous = process.queries
    present = containers.now // PERIOD
    if present != period:
        current, previous = 0, current if present == period + 1 else 0
    process.queries = present, current + QUERIES, previous
    expected = max(current + QUERIES, previous)
    containers.allocate(sandbox, process, expected * QUERY_MEMORY - process.memory, 0, (asker,))
    return None
