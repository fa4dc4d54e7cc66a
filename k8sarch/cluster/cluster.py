"""A cluster: the machines of a spec with their programs, in one simulated world. Commands go in, changes come
out.

The same spec and the same commands at the same instants produce the same changes, byte for byte.
"""

import pickle
import re
from contextlib import suppress
from sys import maxsize
from typing import Any

from .api.custom_kinds import CustomResource
from .api.document import Document, get
from .apiserver.definitions import kinds_defined_in
from .apiserver.discovery import served_version
from .apiserver.first_objects import first_objects
from .apiserver.quota import WRITTEN_MAX, Quota
from .apiserver.server import APIServer
from .binaries import BINARIES
from .client.dialing import default_server
from .cni.dataplane import Dataplane
from .commands import ByColleague, ByInstructor, Command, CommandError, EndFault, StartFault
from .controllers.manager import ControllerManager
from .etcd.member import QUOTA, EtcdMember
from .faults import Fault
from .faults.stop_process import StopProcess
from .installation.configuration import ClusterConfiguration
from .installation.pki import VALID_FOR, admin_kubeconfig
from .installation.versions import VERSIONS
from .kernel.clock import Instant, seconds
from .kernel.component import Component
from .kernel.event_queue import EventQueue
from .kernel.facts import ClusterRacked, CommandGiven
from .kernel.journal import Change
from .kernel.machine import Machine
from .kernel.world import World
from .kubelet.kubelet import Kubelet
from .outside.api_client import ApiClient
from .outside.facts import VisitorsSent
from .outside.image_registry import ImageRegistry
from .outside.installer import Installer
from .outside.load_balancer import LoadBalancer
from .outside.shop import NAMESPACE as SHOP
from .outside.users import Users
from .prepared import prepare_bare_machine, prepare_machine, prepared_objects
from .proxy.kube_proxy import KubeProxy
from .proxy.network_plugin import NetworkPlugin
from .roles import ROLES
from .roles.rounds import Rounds
from .runtime.containers import Containers
from .runtime.runtime import Runtime
from .scheduler.scheduler import Scheduler
from .scheduler.snapshot import ZONE
from .spec import WORKERS_MAX, ClusterSpec, parse_past_command, shuffle_accidents
from .systemd.systemd import Systemd
from .terminal.in_pod import run_kubectl_in_pod
from .terminal.terminal import Terminal

OUTSIDE = "outside"
ACCIDENT_AFTER = seconds(60)
PREPARED_UNTIL = seconds(6)


def extra_args(spec: ClusterSpec) -> tuple[tuple[str, str, str], ...]:
    """Return the flags in which a cluster differs from the defaults of kubeadm."""
    flags = []
    if spec.etcd_quota << 20 != QUOTA:
        flags.append(("etcd", "quota-backend-bytes", str(spec.etcd_quota << 20)))
    if spec.api_seats != ClusterSpec().api_seats:
        writes = spec.api_seats // 3
        flags.append(("kube-apiserver", "max-requests-inflight", str(spec.api_seats - writes)))
        flags.append(("kube-apiserver", "max-mutating-requests-inflight", str(writes)))
    return tuple(flags)


def zone_of(node: Document) -> str:
    """Return the zone of a Node, or ""."""
    return get(node, ("metadata", "labels", ZONE), "")


class Cluster:
    """A simulated cluster."""

    def __init__(self, spec: ClusterSpec, workers_max: int = WORKERS_MAX, keeps_history: bool = True) -> None:
        """Build the machines of `spec` and switch them on.

        Pass `keeps_history=False` if nobody keeps snapshots of the cluster. Then its quota does not limit
        past writes.
        """
        self.spec = spec
        self.visited_service = spec.visited_service
        self.workers_max = workers_max
        self.quota = Quota.for_workers(workers_max)._replace(
            written=WRITTEN_MAX if keeps_history else maxsize
        )
        self.command_count = 0  # how many commands of the tape were executed
        # The commands to come, with their times. None stands for a call of `plan_accident`.
        self.planned_commands: tuple[tuple[Instant, Command | None], ...] = tuple(
            map(parse_past_command, spec.past)
        )
        self.accidents = shuffle_accidents(spec)  # still to come
        self.accident: Fault | None = None  # the last one, which may be over
        self.world = World(spec.seed)
        self.world.prepared_until = PREPARED_UNTIL
        self.world.hidden_until = spec.hidden_until
        for node, key in spec.placements:
            self.world.placements.setdefault(key, []).append(node)
        role, _, subject = spec.role.partition(" ")
        self.rounds = Rounds(ROLES[role](self.world, subject), len(spec.rounds)) if role else None
        self.configuration = ClusterConfiguration(spec.version, extra_args=extra_args(spec))
        if spec.control_planes == 1 and not spec.is_bare:
            self.configuration = self.configuration._replace(endpoint="")
            # Stored tapes were made with a load balancer. Its latency decides how the scheduler breaks ties.
            self.world.links.slow_server = default_server(self.world)
        self.installed_at = seconds(spec.certificates) - VALID_FOR  # when the certificates were made
        names = (*spec.control_plane_names(), *spec.worker_names())
        self.world.because = (self.world.journal.append(0, (), ClusterRacked(spec.seed, names)),)
        self.add_machines()

    # Machines

    def add_machines(self) -> None:
        """Add all machines and switch them on: the control plane first, then the workers, then the machines
        outside the cluster."""
        spec, first_change = self.spec, self.world.because
        members = tuple(f"{name}/etcd" for name in spec.control_plane_names())
        servers = tuple(f"{name}/api-server" for name in spec.control_plane_names())
        originals = first_objects((SHOP,) if spec.app == "shop" else (), spec.control_planes)
        numbered = enumerate(spec.control_plane_names(), start=1)
        zones = tuple((name, spec.zone_of_control_plane(number)) for number, name in numbered)
        content = originals
        if not spec.is_bare:
            content += prepared_objects(self.configuration, zones, spec.worker_names())
        server_settings = {"quota": self.quota, "originals": originals, "speed": spec.api_speed}
        machines = []
        for name, zone in zones:
            machine = self.add_node_machine(name, "control-plane", zone)
            machine.programs = {
                "etcd": (EtcdMember, {"peers": members, "content": content}),
                "api-server": (APIServer, server_settings),
                "scheduler": (Scheduler, {}),
                "controller-manager": (ControllerManager, {}),
            }
            self.install_node(machine)
            machines.append(machine)
        if self.configuration.endpoint:
            balancer = self.world.add_machine("load-balancer", OUTSIDE, "a")
            balancer.programs = {"balancer": (LoadBalancer, {"backends": servers})}
            machines.append(balancer)
        registry = self.world.add_machine("registry", OUTSIDE, "a")
        registry.programs = {"images": (ImageRegistry, {})}
        machines.append(registry)
        for number, name in enumerate(spec.worker_names(), start=1):
            self.world.because = first_change
            machines.append(self.add_worker(name, spec.zone_of_worker(number)))
        workstation = self.world.add_machine("workstation", OUTSIDE, "a")
        admin = admin_kubeconfig(self.configuration, spec.control_plane_names(), self.installed_at)
        workstation.programs = {
            "kubectl": (Terminal, {"kubeconfig": "" if spec.is_bare else admin}),
            "api-client": (ApiClient, {}),
            "installer": (Installer, {"app": spec.app, "objects": spec.objects, "nodes": spec.nodes}),
        }
        machines.append(workstation)
        if spec.visited_service:
            machines.append(self.install_users())
        for machine in machines:
            self.world.because = first_change
            self.boot(machine)
        self.world.because = ()

    def install_users(self) -> Machine:
        """Let the machine of the visitors call `visited_service` when it starts. A new one has no power."""
        machine = self.world.machines.get("users") or self.world.add_machine("users", OUTSIDE, "a")
        settings = {"rate": self.spec.rate or ClusterSpec().rate, "service": self.visited_service}
        machine.programs = {"users": (Users, settings)}
        return machine

    def send_visitors(self, service: str) -> None:
        """Send the visitors to a Service. If there were none, they begin now."""
        world, previous = self.world, self.visited_service
        self.visited_service = service
        fact = VisitorsSent(service, previous, self.spec.is_shop(service))
        world.journal.append(world.now, world.because, fact)
        machine = self.install_users()
        if not previous:
            machine.power_on()
        elif users := world.process_as("users/users", Users):
            users.switch_to(service)

    def boot(self, machine: Machine) -> None:
        """Switch a machine on, and let its kubelet start the static pods in no time, so that history begins
        with a running control plane."""
        world = self.world
        kubelet, runtime = f"{machine.name}/kubelet", f"{machine.name}/runtime"
        world.build_route(kubelet, runtime, via=None).latency = 0
        world.build_route(runtime, kubelet, via=None).latency = 0
        machine.power_on()
        world.run(0)
        world.routes.clear()

    def check_new_worker(self, name: str, zone: str) -> None:
        """Raise CommandError unless a worker with this name and zone can be added."""
        workers = [machine for machine in self.world.machines.values() if machine.role == "worker"]
        name_match = re.fullmatch(r"worker-([1-9][0-9]{0,2})", name)
        if name in self.world.machines or not name_match or int(name_match[1]) > 250:
            raise CommandError(
                f"{name[:40]!r} cannot be added: workers are named worker-1, worker-2, …, "
                "and each name is used once."
            )
        zones = sorted({*map(zone_of, self.spec.nodes)} - {""}) or list("abc"[: self.spec.zones])
        if zone not in zones:
            raise CommandError(f"There is no zone {zone[:40]!r}; there are {', '.join(zones)}.")
        if len(workers) >= self.workers_max:
            raise CommandError(f"This cluster has {len(workers)} workers. Its limit is {self.workers_max}.")

    def add_worker(self, name: str, zone: str) -> Machine:
        """Add a worker without power."""
        machine = self.add_node_machine(name, "worker", zone)
        self.install_node(machine)
        return machine

    def add_node_machine(self, name: str, role: str, zone: str) -> Machine:
        """Add an empty machine. If the spec has its Node, that decides its zone and its size."""
        node = next((node for node in self.spec.nodes if node["metadata"]["name"] == name), {})
        machine = self.world.add_machine(name, role, zone_of(node) or zone)
        if capacity := get(node, "status.capacity"):
            machine.capacity = machine.capacity | {name: str(amount) for name, amount in capacity.items()}
        return machine

    def install_node(self, machine: Machine) -> None:
        """Give a machine what every node has."""
        machine.programs |= {
            "dataplane": (Dataplane, {}),  # the kernel's packet rules and the containers' own processes
            # survive a restart of the programs below, which manage them
            "containers": (Containers, {"kubectl": run_kubectl_in_pod}),
            "runtime": (Runtime, {}),
            "kubelet": (Kubelet, {}),
            "kube-proxy": (KubeProxy, {}),
            "network-plugin": (NetworkPlugin, {}),
            "systemd": (Systemd, {}),
        }
        machine.binaries = {name: binary for name, binary in BINARIES.items() if name in machine.programs}
        if self.spec.is_bare:
            prepare_bare_machine(machine)
            return
        configuration = self.configuration._replace(version=self.version_for_new_node())
        prepare_machine(machine, configuration, self.spec.control_plane_names(), self.installed_at)

    def version_for_new_node(self) -> str:
        """Return the version of the oldest API server that runs, or else that of the spec."""
        servers = (machine.invocations.get("api-server") for machine in self.world.machines.values())
        running = [server.version for server in servers if server]
        return next((version for version in map(str, VERSIONS) if version in running), self.spec.version)

    # Commands and time

    def execute(self, command: Command) -> int:
        """Execute `command` at the current instant, after all events that are due now. Returns the number of
        its change.

        Raises CommandError if it cannot be executed. Then nothing has changed.
        """
        command.check(self)
        self.world.run(self.world.now)
        self.command_count += 1
        number = self.record_and_execute(command)
        self.plan_accident(command)
        return number

    def plan_accident(self, command: Command | None) -> None:
        """Plan the next accident of the spec after the first command, or after the repair of the last
        accident.

        A stopped process can also be started in a terminal, so it is polled every second, with
        `command=None`.
        """
        if not self.accidents:
            return
        last = self.accident
        planned = tuple((at, action) for at, action in self.planned_commands if action is not None)
        is_repaired = not planned and isinstance(command, EndFault) and command.fault == last
        if isinstance(last, StopProcess) and not is_repaired and not planned:
            is_repaired = self.world.process(f"{last.machine}/{last.process}") is not None
            if not is_repaired:
                self.planned_commands = ((self.now + seconds(1), None),)
                return
        if last is None or is_repaired:
            self.accident = self.accidents[0]
            self.accidents = self.accidents[1:]
            planned += ((self.now + ACCIDENT_AFTER, ByColleague(StartFault(self.accident))),)
        self.planned_commands = planned

    def start_round(self, rounds: Rounds) -> None:
        """Begin the next round of the spec. A colleague gives its commands."""
        lines = self.spec.rounds[rounds.number]
        placeholders = rounds.start(max((parse_past_command(line)[0] for line in lines), default=0))
        for name, value in placeholders.items():
            lines = tuple(line.replace(f"{{{name}}}", value) for line in lines)
        round_commands = [
            (self.now + 1 + delay, command) for delay, command in map(parse_past_command, lines)
        ]
        self.planned_commands = tuple(
            sorted([*self.planned_commands, *round_commands], key=lambda entry: entry[0])
        )

    def record_and_execute(self, command: Command) -> int:
        """Enter a command into the journal and execute it."""
        world = self.world
        line = command.line().removeprefix(f"{ByInstructor.verb} ")
        number = world.journal.append(world.now, (), CommandGiven(line, command.describe(), command.sender))
        world.because = (number,)
        world.traces.command = 0 if isinstance(command, ByColleague) else number
        command.execute(self)
        world.because = ()
        return number

    def run(self, until: Instant, events_max: int = maxsize) -> int:
        """Advance the time to `until`, and execute the planned commands on the way. Returns the number of
        events; see `World.run`."""
        events_left = events_max
        while events_left and self.planned_commands and self.planned_commands[0][0] <= until:
            at, command = self.planned_commands[0]
            events_left -= self.world.run(at, events_left)
            if events_left:
                self.planned_commands = self.planned_commands[1:]
                if command is None:
                    self.plan_accident(command=None)
                    continue
                with suppress(CommandError):  # there is no such machine
                    command.check(self)
                    self.record_and_execute(command)
        return events_max - events_left + self.world.run(until, events_left)

    def take_changes(self) -> list[Change]:
        """Return the changes since the last call, oldest first."""
        return self.world.journal.take_fresh()

    def workstation_process(self, process: str) -> Any:
        """Return a process on the workstation, which people and outside clients use. Raises CommandError."""
        component: Component | None = self.world.process(f"workstation/{process}")
        if component is None:
            raise CommandError(f"The workstation has no process {process}.")
        return component

    def adopt(self, spec: ClusterSpec) -> None:
        """Continue as the cluster of a spec that differs only in a `past` that is still to come, and in its
        `warm_up`."""
        self.spec = spec
        self.world.hidden_until = spec.hidden_until
        self.planned_commands = tuple(map(parse_past_command, spec.past))

    def served_version(self) -> Document:
        """The document at /version."""
        return served_version(self.world)

    def custom_kinds(self) -> tuple[type[CustomResource], ...]:
        """The custom kinds of the cluster."""
        return kinds_defined_in(self.world)

    @property
    def now(self) -> Instant:
        """The current instant. All events up to it have happened."""
        return self.world.now

    @property
    def digest(self) -> str:
        """A digest of the whole history. Equal digests mean equal histories."""
        return self.world.journal.digest.hex()

    def dispose(self) -> None:
        """Break the reference cycles between the objects of the world, so that its memory is freed now.
        Otherwise it waits for Python's garbage collector, which takes half a second for twenty clusters
        (measured). The cluster cannot be used any more."""
        world = self.world
        for machine in world.machines.values():
            for component in machine.components.values():
                component.die()
            machine.components.clear()
            machine.disk.files.clear()
            machine.invocations = {}
            machine.release_callbacks = {}
            machine.root.watcher = None
        world.machines.clear()
        world.routes.clear()
        world.held.clear()
        world.event_queue = EventQueue()
        world.quiescence = None

    # Checkpoints

    def checkpoint(self) -> bytes:
        """The whole world as bytes, without the recent changes. Only for `from_checkpoint`."""
        return pickle.dumps(self, protocol=pickle.HIGHEST_PROTOCOL)

    @staticmethod
    def from_checkpoint(checkpoint: bytes) -> "Cluster":
        """Restore a cluster from a checkpoint. Never pass bytes from an untrusted source: unpickling executes
        them."""
        cluster = pickle.loads(checkpoint)  # noqa: S301 - signed by the caller, see sandbox/storage/checkpoints.py
        assert isinstance(cluster, Cluster), "a checkpoint holds a cluster"
        return cluster
