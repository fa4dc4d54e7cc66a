"""The logs of the components. A table for each program says which lines it prints for a fact.

A log keeps the facts, and formats them when somebody reads it. What is too frequent for the journal, such as
a failed request, reaches the log as a `Notice`.

Simplified: a component logs its start and its problems, which is a small part of a real log, and `--v` has no
effect. Wording and line numbers are the same in all versions. An error that persists is logged at most every
20 s.
"""

from dataclasses import replace
from typing import Any

from ..client.facts import RequestFailed, WarningReported
from ..etcd.facts import ElectionRepeated, PeerProbeFailed, RequestTimedOut
from ..etcd.member import EtcdMember
from ..kernel.clock import seconds
from ..kernel.component import Component
from ..kubelet.facts import ManifestRejected, NetworkMissed, ProbeFailed, RuntimeCheckFailed, StartFailed
from .entry import Entry
from .tables import TABLES, VARIANTS

RATE_LIMITED_FACTS = (
    RequestFailed,
    WarningReported,
    ElectionRepeated,
    PeerProbeFailed,
    RequestTimedOut,
    ManifestRejected,
    NetworkMissed,
    RuntimeCheckFailed,
    StartFailed,
    ProbeFailed,
)
REPEAT_PERIOD = seconds(20)
REMEMBERED_MAX = 50
FIELD_MAX = 1_000
LINE_SIZE = 150  # an estimate, without the fields


def log(component: Component, fact: Any) -> None:
    """Pass a fact or a notice to the supervisor of a component, if its program prints something for it."""
    lines = TABLES[component.name].get(type(fact))
    if isinstance(lines, dict):
        lines = lines.get(VARIANTS[type(fact)](fact), lines.get(...))
    if not lines:
        return
    invocation, size = component.machine.invocations[component.name], LINE_SIZE
    for name in fact.__match_args__:
        if isinstance(value := getattr(fact, name), str):
            size += min(len(value), FIELD_MAX)
            if len(value) > FIELD_MAX:
                fact = replace(fact, **{name: value[:FIELD_MAX]})
    if isinstance(fact, RATE_LIMITED_FACTS):
        last_logged_at = invocation.last_logged_at
        if component.now - last_logged_at.get(fact, -REPEAT_PERIOD) < REPEAT_PERIOD:
            return
        last_logged_at[fact] = component.now
        if len(last_logged_at) > REMEMBERED_MAX:
            del last_logged_at[next(iter(last_logged_at))]
    entry = Entry(
        templates=lines,
        fact=fact,
        size=size * len(lines),
        clock=component.clock,
        address=component.address,
        version=invocation.version,
        ports=invocation.ports,
        endpoint=invocation.endpoint,
        members=(component.members or component.identity.members)
        if isinstance(component, EtcdMember)
        else (),
    )
    invocation.supervisor.append(entry)
