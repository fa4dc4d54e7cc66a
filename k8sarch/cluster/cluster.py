"""A cluster: the machines of a spec with their programs, in one simulated world. Commands go in, changes come
out.

The same spec and the same commands at the same instants produce the same changes, byte for byte.
"""

import pickle
import re
import sys
from contextlib import suppress
from sys import maxsize
from typing import Any

from .api.custom_kinds import CustomResource
from .api.document import Document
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
from .installation.pki import SUPER_ADMIN_CONF, VALID_FOR, admin_kubeconfig
from .installation.versions import VERSIONS
from .kernel.clock import Instant, seconds
from .kernel.component import Component
from .kernel.event_queue import EventQueue
from .kernel.facts import ClusterRacked, CommandGiven
from .kernel.files import FileFault
from .kernel.journal import Change
from .kernel.machine import Machine
from .kernel.world import World
from .kubelet.kubelet import Kubelet
from .outside.api_client import ApiClient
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
from .spec import WORKERS_MAX, ClusterSpec, accidents_of, past_command
from .systemd.systemd import Systemd
from .terminal.host import login_shell
from .terminal.in_pod import run_kubectl_in_pod
from .terminal.terminal import Terminal

OUTSIDE = "outside"
ADMIN_CONFIG = "/tmp/.admin.conf"  # noqa: S108 - on the simulated workstation
ACCIDENT_AFTER = seconds(60)
PREPARED_UNTIL = seconds(6)


def extra_args(spec: ClusterSpec) -> tuple[tuple[str, str, str], ...]:
    """Return the flags in which a cluster differs from the defaults of kubeadm."""
    found = []
    if spec.etcd_quota << 20 != QUOTA:
        found.append(("etcd", "quota-backend-bytes", str(spec.etcd_quota << 20)))
    if spec.api_seats != ClusterSpec().api_seats:
        writes = spec.api_seats // 3
        found.append(("kube-apiserver", "max-requests-inflight", str(spec.api_seats - writes)))
        found.append(("kube-apiserver", "max-mutating-requests-inflight", str(writes)))
    return tuple(found)


class Cluster:
    """A simulated cluster."""

    def __init__(self, spec: ClusterSpec, workers_max: int = WORKERS_MAX, keeps_history: bool = True) -> None:
        """Without `keeps_history`, nobody keeps snapshots of it, so its quota does not limit past writes."""
        self.spec = spec
        self.workers_max = workers_max
        self.quota = Quota.for_workers(workers_max)._replace(
            written=WRITTEN_MAX if keeps_history else maxsize
        )
        self.given = 0  # number of executed commands
        # The commands to come, with their times. None stands for a call of `plan_accident`.
        self.past: tuple[tuple[Instant, Command | None], ...] = tuple(map(past_command, spec.past))
        self.accidents = accidents_of(spec)  # still to come
        self.accident: Fault | None = None  # the last one, which may be over
        self.world = World(spec.seed)
        self.world.prepared_until = PREPARED_UNTIL
        role, _, of = spec.role.partition(" ")
        self.rounds = Rounds(ROLES[role](self.world, of), len(spec.rounds)) if role else None
        self.configuration = ClusterConfiguration(spec.version, extra_args=extra_args(spec))
        if spec.control_planes == 1 and not spec.is_bare:
            self.configuration = self.configuration._replace(endpoint="")
            # Stored tapes were made with a load balancer. Its latency decides how the scheduler breaks ties.
            self.world.links.slow_server = default_server(self.world)
        self.installed = seconds(spec.certificates) - VALID_FOR  # when the certificates were made
        names = (*spec.control_plane_names(), *spec.worker_names())
        self.world.because = (self.world.journal.enter(0, (), ClusterRacked(spec.seed, names)),)
        self.add_machines()

    # Machines

    def add_machines(self) -> None:
        """Add all machines and switch them on: the control plane first, then the workers, then the machines
        outside the cluster."""
        spec, beginning = self.spec, self.world.because
        members = tuple(f"{name}/etcd" for name in spec.control_plane_names())
        servers = tuple(f"{name}/api-server" for name in spec.control_plane_names())
        originals = first_objects((SHOP,) if spec.app == "shop" else (), spec.control_planes)
        numbered = enumerate(spec.control_plane_names(), start=1)
        zones = tuple((name, spec.zone_of_control_plane(number)) for number, name in numbered)
        content = (
            originals
            if spec.is_bare
            else originals + prepared_objects(self.configuration, zones, spec.worker_names())
        )
        machines = []
        for name, zone in zones:
            machine = self.world.add_machine(name, "control-plane", zone)
            machine.programs = {
                "etcd": (EtcdMember, {"peers": members, "content": content}),
                "api-server": (
                    APIServer,
                    {
                        "quota": self.quota,
                        "originals": originals,
                        "speed": spec.api_speed,
                    },
                ),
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
            self.world.because = beginning
            machines.append(self.add_worker(name, spec.zone_of_worker(number)))
        workstation = self.world.add_machine("workstation", OUTSIDE, "a")
        admin = admin_kubeconfig(self.configuration, spec.control_plane_names(), self.installed)
        workstation.programs = {
            "kubectl": (Terminal, {"kubeconfig": "" if spec.is_bare else admin}),
            "api-client": (ApiClient, {}),
            "installer": (Installer, {"app": spec.app, "objects": spec.objects}),
        }
        machines.append(workstation)
        if spec.app == "shop" and spec.rate:
            users = self.world.add_machine("users", OUTSIDE, "a")
            users.programs = {"users": (Users, {"rate": spec.rate})}
            machines.append(users)
        for machine in machines:
            self.world.because = beginning
            self.boot(machine)
        self.world.because = ()

    def boot(self, machine: Machine) -> None:
        """Switch a machine on, and let its kubelet start the static pods in no time, so that history begins
        with a running control plane."""
        world, ends = self.world, (f"{machine.name}/kubelet", f"{machine.name}/runtime")
        for sender, to in (ends, ends[::-1]):
            world.route(sender, to, None).latency = 0
        machine.power_on()
        world.run(0)
        world.routes.clear()

    def check_new_worker(self, name: str, zone: str) -> None:
        """Raise CommandError unless a worker with this name and zone can be added."""
        workers = [machine for machine in self.world.machines.values() if machine.role == "worker"]
        numbered = re.fullmatch(r"worker-([1-9][0-9]{0,2})", name)
        if name in self.world.machines or not numbered or int(numbered[1]) > 250:
            raise CommandError(
                f"{name[:40]!r} cannot be added: workers are named worker-1, worker-2, …, "
                "and each name is used once."
            )
        if zone not in "abc"[: self.spec.zones] or len(zone) != 1:
            raise CommandError(
                f"There is no zone {zone[:40]!r}; there are {', '.join('abc'[: self.spec.zones])}."
            )
        if len(workers) >= self.workers_max:
            raise CommandError(f"This cluster has {len(workers)} workers. Its limit is {self.workers_max}.")

    def add_worker(self, name: str, zone: str) -> Machine:
        """Add a worker without power."""
        machine = self.world.add_machine(name, "worker", zone)
        self.install_node(machine)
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
        machine.binaries = {name: each for name, each in BINARIES.items() if name in machine.programs}
        if self.spec.is_bare:
            prepare_bare_machine(machine)
            return
        configuration = self.configuration._replace(version=self.version_for_new_node())
        prepare_machine(machine, configuration, self.spec.control_plane_names(), self.installed)

    def version_for_new_node(self) -> str:
        """Return the version of the oldest API server that runs, or else that of the spec."""
        servers = (machine.invocations.get("api-server") for machine in self.world.machines.values())
        running = [server.version for server in servers if server]
        return next((each for each in map(str, VERSIONS) if each in running), self.spec.version)

    # Commands and time

    def execute(self, command: Command) -> int:
        """Execute `command` at the current instant, after all events that are due now. Returns the number of
        its change.

        Raises CommandError if it cannot be executed. Then nothing has changed.
        """
        command.check(self)
        self.world.run(self.world.now)
        self.given += 1
        number = self.take(command)
        self.plan_accident(command)
        return number

    def plan_accident(self, command: Command | None) -> None:
        """Let the next accident of the spec follow on the first command, or on the repair of the last one.
        A stopped process can also be started in a terminal, so it is polled every second."""
        if not self.accidents:
            return
        last, self.past = self.accident, tuple(each for each in self.past if each[1] is not None)
        is_over = isinstance(command, EndFault) and command.fault == last and not self.past
        if isinstance(last, StopProcess) and not is_over and not self.past:
            is_over = self.world.process(f"{last.machine}/{last.process}") is not None
            self.past = () if is_over else ((self.now + seconds(1), None),)
        if last is None or is_over:
            self.accident, self.accidents = self.accidents[0], self.accidents[1:]
            self.past = (*self.past, (self.now + ACCIDENT_AFTER, ByColleague(StartFault(self.accident))))

    def start_round(self, rounds: Rounds) -> None:
        """Begin the next round of the spec. A colleague gives its commands."""
        lines = self.spec.rounds[rounds.number]
        names = rounds.start(max((past_command(line)[0] for line in lines), default=0))
        for name, value in names.items():
            lines = tuple(line.replace(f"{{{name}}}", value) for line in lines)
        coming = [(self.now + 1 + delay, command) for delay, command in map(past_command, lines)]
        self.past = tuple(sorted([*self.past, *coming], key=lambda each: each[0]))

    def take(self, command: Command) -> int:
        """Enter a command into the journal and execute it."""
        world = self.world
        done = command.line().removeprefix(f"{ByInstructor.verb} ")
        number = world.journal.enter(world.now, (), CommandGiven(done, command.describe(), command.sender))
        world.because = (number,)
        world.traces.command = 0 if isinstance(command, ByColleague) else number
        command.execute(self)
        world.because = ()
        return number

    def run(self, until: Instant, events_max: int = sys.maxsize) -> int:
        """Advance the time; see World.run."""
        left = events_max
        while left and self.past and self.past[0][0] <= until:
            at, command = self.past[0]
            left -= self.world.run(at, left)
            if left:
                self.past = self.past[1:]
                if command is None:
                    self.plan_accident(None)
                    continue
                with suppress(CommandError):  # there is no such machine
                    command.check(self)
                    self.take(command)
        return events_max - left + self.world.run(until, left)

    def take_changes(self) -> list[Change]:
        """The changes since the last call."""
        return self.world.journal.take_fresh()

    def workstation_process(self, process: str) -> Any:
        """A process on the workstation, which people and outside clients use."""
        component: Component | None = self.world.process(f"workstation/{process}")
        if component is None:
            raise CommandError(f"The workstation has no process {process}.")
        return component

    def open_admin_shell(self) -> None:
        """Give the terminal a new shell whose KUBECONFIG is a valid one of the administrator. This is on no
        tape, so it is only for a copy. Raises CommandError."""
        shell, names = self.workstation_process("kubectl").shell, self.spec.control_plane_names()
        shell.task = login_shell("workstation")
        with suppress(FileFault):  # then kubectl uses ~/.kube/config
            if self.spec.is_bare:
                text = self.world.machines[names[0]].files.read("/etc/kubernetes/admin.conf")
            else:
                text = admin_kubeconfig(self.configuration, names, -VALID_FOR // 2, SUPER_ADMIN_CONF)
            shell.files.write(ADMIN_CONFIG, text)
            shell.task.variables["KUBECONFIG"], shell.task.exported["KUBECONFIG"] = ADMIN_CONFIG, None

    def adopt(self, spec: ClusterSpec) -> None:
        """Continue as the cluster of a spec that differs only in a `past` that is still to come, and in its
        `warm_up`."""
        self.spec, self.past = spec, tuple(map(past_command, spec.past))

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
            machine.invocations, machine.waiting, machine.root.watcher = {}, {}, None
        world.machines.clear()
        world.routes.clear()
        world.held.clear()
        world.event_queue, world.quiescence = EventQueue(), None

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
