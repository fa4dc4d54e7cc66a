"""What an experiment can measure. A gauge returns one number for each second of cluster time.

`name` is a pattern for namespace/name. `values` are JSONPaths with a pattern for each.
"""

from collections.abc import Callable, Collection, Iterator
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from k8sarch.cluster import (
    Change,
    Document,
    RequestAnswered,
    RequestFailed,
    condition_status,
    pod_requests,
    value_at,
)
from k8sarch.explain import ClusterView
from k8sarch.explain.events import COMMAND_ENDED, Patterns, find_event

SHOP_HOPS = 3


class Second(NamedTuple):
    """The cluster at the end of a second, what changed in it, and what the experiment has typed so far."""

    view: ClusterView
    changes: list[Change]
    typed: Collection[str]


def objects(second: Second, resource: str, name: str, values: Any = ()) -> float:
    """The number of objects with these values."""
    return sum(1 for _ in _documents(second, resource, name, values))


def ready_pods(second: Second, name: str, values: Any = ()) -> float:
    """The number of pods that are ready and not being deleted."""
    return sum(
        condition_status(pod, "Ready") == "True" and "deletionTimestamp" not in pod["metadata"]
        for pod in _documents(second, "pods", name, values)
    )


def value(second: Second, resource: str, name: str, path: str) -> float:
    """The sum of a whole number in these objects."""
    texts = (value_at(path, document) for document in _documents(second, resource, name))
    return sum(int(text) for text in texts if text.isdecimal())


def requested_cpu(second: Second, name: str, values: Any = ()) -> float:
    """The CPUs that these pods request."""
    pods = _documents(second, "pods", name, values)
    return sum(pod_requests(pod).get("cpu", 0) for pod in pods) / 1000


def recorded(second: Second, fact: str, where: Patterns = ()) -> float:
    """The number of such events in this second."""
    return sum(1 for _ in find_event(fact).select(second.changes, where))


def exited(second: Second, line: str, exit_code: str = "0", text: str = "*") -> float:
    """The number of the experiment's own commands that ended in this second with this output. The code of
    a script is that of its first kubectl that failed."""
    outputs = COMMAND_ENDED.select(second.changes, {"line": line, "exit_code": exit_code, "text": text})
    return sum(output.fact.line in second.typed for output in outputs)


def memory(second: Second, name: str) -> float:
    """The memory that these pods have allocated, in MiB."""
    return sum(process.memory for pod in _running_containers(second, name) for process in pod) >> 20


def running_pods(second: Second, name: str) -> float:
    """The number of pods with a running container, whatever the API says."""
    return sum(map(bool, _running_containers(second, name)))


def serving_pods(second: Second, name: str) -> float:
    """The number of pods whose program has started and answers, whatever the API says."""
    return sum(any(process.is_serving for process in pod) for pod in _running_containers(second, name))


def shop_works(second: Second) -> float:
    """1 if a request went through web, api and db in this second, and none failed."""
    facts = [change.fact for change in second.changes]
    is_answered = any(isinstance(fact, RequestAnswered) and len(fact.path) == SHOP_HOPS for fact in facts)
    return int(is_answered and not any(isinstance(fact, RequestFailed) for fact in facts))


def cost(second: Second, machine: str = "0", pod: str = "0", name: str = "") -> float:
    """The price of the machines with power, and of these pods if they have a node and are not deleted."""
    pods = objects(second, "pods", name, {".spec.nodeName": "?*", ".metadata.deletionTimestamp": ""})
    return int(machine) * (machines(second, "cp-*") + machines(second, "worker-*")) + int(pod) * pods


def machines(second: Second, name: str) -> float:
    """The number of machines with power."""
    return sum(
        machine.power and fnmatchcase(machine.name, name) for machine in second.view.world.machines.values()
    )


def quorum(second: Second) -> float:
    """1 if etcd has a leader, and a majority of its members runs."""
    members = second.view.etcd_members()
    return int(
        any(member.state.role == "leader" and len(members) >= member.state.quorum for member in members)
    )


def leaders(second: Second, program: str) -> float:
    """The number of schedulers or controller-managers that act as the leader."""
    return sum(component.election.leads for component in second.view.processes(program))


def _documents(second: Second, resource: str, name: str, values: Any = ()) -> Iterator[Document]:
    for document in second.view.objects(resource):
        key = f"{document['metadata'].get('namespace', '')}/{document['metadata']['name']}".removeprefix("/")
        if fnmatchcase(key, name) and all(
            fnmatchcase(value_at(path, document), pattern) for path, pattern in dict(values).items()
        ):
            yield document


def _running_containers(second: Second, name: str) -> Iterator[list[Any]]:
    """Yield the running containers of each pod."""
    for containers in second.view.processes("containers"):
        for sandbox in containers.sandboxes.values():
            if fnmatchcase(sandbox.pod, name):
                yield [process for process in sandbox.processes.values() if process.uses_memory]


GAUGES: dict[str, Callable[..., float]] = {
    gauge.__name__: gauge
    for gauge in (
        objects,
        ready_pods,
        value,
        requested_cpu,
        recorded,
        exited,
        memory,
        running_pods,
        serving_pods,
        shop_works,
        cost,
        machines,
        quorum,
        leaders,
    )
}
