"""kubectl as a program of a container.

Simplified: the kubectl commands in the pods of one node share a connection. They cannot listen on a port, and
an exec probe does not wait for them.
"""

import shlex

from ..api.resources.service import API_ADDRESS, API_PORT
from ..apiserver.direct_reads import next_server
from ..kernel.clock import ms
from ..kernel.tls import Endpoint
from ..kubectl.verb import Verb
from ..runtime.commands.container import get_container
from ..runtime.surroundings import API_ENDPOINT
from ..shell.call import Call, Later, NotSimulated, Outcome, Pause
from ..shell.task import size_of_memory
from .terminal import Terminal, is_read_only_kubectl
from .tools.kubectl import Run, print_output, start_command

PROCESS = "kubectl"
START_TIME = ms(100)
START_COST = 3_000  # for the work that a command causes in the control plane


class PodRun(Run):
    """One kubectl command in a container, whose shell pays for the output."""

    def __init__(self, call: Call) -> None:
        super().__init__(call)
        self.container = get_container(call)

    def write(self, texts: list[str]) -> None:
        self.tasks.credit.spend(sum(map(len, texts)) // 5)
        super().write(texts)

    @property
    def is_orphaned(self) -> bool:
        """Whether its process or its container has ended."""
        return self.task.number not in self.tasks.tasks or self.container.process.tasks is not self.tasks


class LaterRun(Later):
    """The memory of a running command, for which `kubectl exec` waits. `value`: its `PodRun`."""

    @property
    def size(self) -> int:
        return size_of_memory(self.value)


class PodKubectl(Terminal):
    """Runs the kubectl commands of all containers on a machine. The first command starts this process."""

    def connect(self, run: Run | None, endpoint: Endpoint) -> str:
        """Follow the Service `kubernetes` to an API server, if the NetworkPolicies of the pod allow it."""
        assert isinstance(run, PodRun), "only containers use this process"
        if API_ADDRESS in run.container.look_up(endpoint.host)[1]:
            server = next_server(self.world, self.address)
            if server is None or not run.container.may_leave(*API_ENDPOINT):
                return f"dial tcp {API_ADDRESS}:{endpoint.port}: i/o timeout"
            endpoint = Endpoint(server.machine.name, API_PORT)
        return super().connect(run, endpoint)

    def write(self, verb: Verb, texts: list[str]) -> None:
        super().write(verb, texts)
        self.after(0, self.drop_orphans)

    def drop_orphans(self, _: object = None) -> None:
        """End the commands whose process has ended."""
        for verb in list(self.running):
            if isinstance(verb.run, PodRun) and verb.run.is_orphaned:
                verb.hang_up()
                self.ended(verb, "", 1)


def run_kubectl_in_pod(call: Call) -> Outcome:
    """kubectl"""
    if call.memory is None:
        if call.arguments[:1] in (["proxy"], ["port-forward"]):
            raise NotSimulated(f"{call.arguments[0]} in a pod")
        may_write = call.host.machine.world.pods_may_write
        if not may_write and not is_read_only_kubectl(shlex.join(["kubectl", *call.arguments])):
            return call.print_error("[simulated] Pods cannot change the cluster while it is checked.")
        return Pause(START_TIME)
    later = LaterRun()
    if isinstance(call.memory, Run):
        later.value = call.memory
    else:
        machine = call.host.machine
        if PROCESS not in machine.components:
            machine.components[PROCESS] = PodKubectl(machine, PROCESS)
        terminal = machine.component(PROCESS, PodKubectl)
        terminal.drop_orphans()
        call.tasks.credit.spend(START_COST)
        later.value = start_command(call, PodRun(call), terminal)
    exit_code = print_output(call, later.value)
    return Pause(None, later) if exit_code is None else exit_code
