"""Sends packets to the machine of a pod, and reports errors to the sender.

A machine that is off or disconnected drops packets, and the sender gives up after one second. A running
machine immediately refuses packets that no process on it accepts.

Every node has a direct route to the pod range of every other node, as with flannel's backend host-gw.

Simplified: DNS queries and webhook calls arrive even if such a route is missing, or if IP forwarding is off
on the node that receives them.
"""

from typing import cast

from ..client.leader_election import Candidate
from ..kernel.clock import seconds
from ..kernel.component import Component
from ..kernel.journal import Causes, merge
from .address_plan import POD_PREFIX, machine_of
from .packets import Answer, Failure, Question
from .traces import Fault, Trace

CONNECT_TIMEOUT = seconds(1)  # time-out of the sample application; Linux itself would retry for two minutes
CONTAINERS = "containers"  # the component that receives for the pods of a machine
DATAPLANE = "dataplane"


def is_silent(component: Component, machine: str) -> bool:
    """Return whether `machine` would not respond to a new connection from `component`."""
    world = component.world
    target = world.machines.get(machine)
    return target is None or not target.power or not world.links.is_open(component.machine.name, machine)


def cause_of_silence(component: Component, machine: str) -> tuple[int, ...]:
    """Return the causes of the lost connection between `component` and `machine`, at whichever end they
    are."""
    own_machine = component.machine.name
    is_own = own_machine in component.world.links.cuts and machine not in component.world.links.cuts
    return component.silence_causes(0, of=own_machine if is_own else machine)


def cause_of_no_forwarding(component: Component, *nodes: str) -> Causes:
    """Return why some of these nodes do not pass on the packets of pods."""
    changes = component.world.links.not_forwarding
    return tuple(change for node, change in changes.items() if node in nodes)


def cause_of_missing_route(component: Component, ip: str, *, is_from_pod: bool) -> Causes:
    """Return the deletions of the routes that packets to a pod, and their answers, would need, or why a
    node on their way does not forward them."""
    links = component.world.links
    missing = links.missing_routes
    if not (missing or links.not_forwarding) or not ip.startswith(POD_PREFIX):
        return ()
    source, target = component.machine.name, machine_of(ip)
    if is_from_pod and (because := cause_of_no_forwarding(component, source)):
        return because
    if target != source and (because := cause_of_no_forwarding(component, target)):
        return because
    needed = ((source, target), (target, source)) if is_from_pod else ((source, target),)
    return tuple(missing[pair] for pair in needed if pair in missing)


def send_request(component: Component, question: Question) -> None:
    """Send a request to its endpoint. If that machine does not respond, the sender gets an error after one
    second.

    Simplified: if a node port chose the endpoint, the node notifies the client outside the cluster; in
    reality the client only notices that no answer arrives.
    """
    machine = machine_of(question.endpoint.ip)
    if component.world.links.not_forwarding and (
        because := cause_of_no_forwarding(component, component.machine.name, machine)
    ):
        why = "timed out: IP forwarding is off on a node"
        component.after(CONNECT_TIMEOUT, on_missing_route, (component, question, why), because)
        return
    if because := cause_of_missing_route(component, question.endpoint.ip, is_from_pod=len(question.way) > 1):
        why = "timed out: a route between the nodes is missing"
        component.after(CONNECT_TIMEOUT, on_missing_route, (component, question, why), because)
        return
    component.send(f"{machine}/{CONTAINERS}", question)
    if is_silent(component, machine):
        component.after(CONNECT_TIMEOUT, on_connect_timeout, (component, question))


def on_missing_route(entry: tuple[Component, Question, str]) -> None:
    component, question, why = entry
    refuse(component, question, why, component.world.because, "no_route")


def on_connect_timeout(entry: tuple[Component, Question]) -> None:
    """Handle the time-out of a connection."""
    component, question = entry
    because = cause_of_silence(component, machine_of(question.endpoint.ip))
    refuse(component, question, "the connection timed out after 1 s", because, "no_route")


def refuse(
    component: Component, question: Question, why: str, because: Causes, fault: Fault | None = "refused"
) -> None:
    """Report to the sender that there will be no answer. `fault` is None if the caller keeps the trace.

    The causes are those of the endpoint's failure, the rule that led there, and what prevented the rule from
    being updated.
    """
    if question.rule:
        because = merge(because, (question.rule,), cause_of_old_rules(component, question.by))
    failure = Failure(question.hop(), why, question.endpoint.pod, question.by or component.machine.name)
    if fault is not None:
        client, chosen = question.way[-1], (question.endpoint,) if question.by else ()
        trace = Trace(component.now, fault, client.pod, client.ip, node=failure.by, service=question.service)
        component.world.traces.failed.append(trace._replace(endpoints=chosen, ip=question.endpoint.ip))
    send_answer(component, Answer(question.request, question.way, (), failure, question.entry), because)


def cause_of_old_rules(component: Component, node: str) -> tuple[int, ...]:
    """Return why the rules of `node` are outdated.

    This is the last change of state of its kube-proxy, or that of the controller managers if no working one
    leads. Empty if the rules can be updated.
    """
    world = component.world
    managers = [
        f"{machine.name}/controller-manager"
        for machine in world.machines.values()
        if machine.role == "control-plane"
    ]
    names = [name for name in (node, f"{node}/kube-proxy") if world.is_down(name)]
    if not names and not any(
        cast("Candidate", world.process(name)).election.leads for name in managers if not world.is_down(name)
    ):
        names = managers
    return component.changed_since(0, *names)


def send_answer(component: Component, answer: Answer, because: Causes) -> None:
    """Send an answer to its next stop. Answers to clients outside the cluster return through the node that
    received the request."""
    way = answer.way
    via = (
        f"{answer.entry}/{DATAPLANE}"
        if len(way) == 1 and answer.entry not in ("", component.machine.name)
        else None
    )
    component.send(way[-1].address, answer, because, via)
