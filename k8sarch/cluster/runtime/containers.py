"""The processes of the containers on one machine, and the network namespaces of its pods.

The processes are children of the machine's kernel and of shims, not of the runtime. They continue to run and
to answer requests when the runtime or the kubelet is dead; only a power failure ends them all. The runtime
starts, signals and lists them through the methods below, which stand for system calls. It is notified of
exits if it is running.
"""

from dataclasses import dataclass, field, replace
from hashlib import blake2b

from ..api.quantity import units
from ..cni.address_plan import NODE_PREFIX, address_after, node_address
from ..cni.dataplane import dataplane_of
from ..cni.names import cause_of_silent_dns
from ..cni.packets import NOT_CHOSEN, Answer, Failure, Question, Stop
from ..cni.routes import refuse, send_answer
from ..cni.traces import Trace
from ..kernel.binary import StartError
from ..kernel.clock import Duration, Instant, ms, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.files import FULL_DISK, Files, Volume
from ..kernel.impairments import DISK_FULL, MEMORY_PRESSURE
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine
from ..shell.call import Program
from ..shell.credit import Credit
from ..shell.log import Log, LogLine, Output
from ..shell.tasks import Tasks
from .commands.servers import SERVER_STAGES
from .components import Shim, component_in
from .container_config import DEFAULT, ContainerConfig
from .container_states import ABSENT, CREATE, EXIT, EXITED, RUNNING, START, next_state
from .coredns import Corefile, reload_corefile
from .coredns_sync import FirstList
from .cpu_time import CpuTime
from .facts import ContainerStarted, ContainerStopped, ContainerThrottled, SandboxCreated, SandboxRemoved
from .image import MEBIBYTE, Image
from .image_store import FILE as IMAGES
from .images import image_named
from .images.unknown import STAND_IN
from .lookups import Lookup, look_up, names_to_try
from .messages import (
    ContainerExited,
    ContainerSeen,
    Probe,
    ProbeResult,
    SandboxGone,
    SandboxSeen,
    ServingChanged,
)
from .nginx import NginxConfig
from .pages import ALL_HEALTHY
from .probe_answers import TOO_SLOW, check
from .programs import SHELL_MEMORY, VOLUMES, Programs, command_of
from .refusals import start_server
from .surroundings import Surroundings
from .versions import asks_version_or_help

SIGKILL_CODE = 137  # 128 + 9
FAILED_START_TIME = ms(50)  # how long a program runs that cannot start
RELEASED_MAX = 253  # maximum number of released addresses that are remembered: the whole range of a node
KEPT_LOGS_MAX = 100  # maximum number of containers whose logs outlive their sandbox
STOPPED_MAX = 10
KEPT_LOG_BYTES_MAX = 8_192  # kept of the log of an ended container
MACHINE_MEMORY = 8 * 1024 * MEBIBYTE
SYSTEM_MEMORY = 600 * MEBIBYTE  # used by the system, the kubelet and the runtime
LEFT_BY_LEAK = 50 * MEBIBYTE  # see faults/memory_pressure.py
SYSTEM_DISK = 8 * 1024 * MEBIBYTE  # used by the system
SCRIPTS_MEMORY_MAX = 8 * MEBIBYTE  # what the scripts of one machine may hold in the memory of the server
NETWORK_DISK = "disk "  # how the names of volumes begin that are not on the disk of this machine
DNS_TTL = seconds(30)  # the time to live of the answers of CoreDNS
SECOND = seconds(1)
PROBLEM_LOG_PERIOD = seconds(5)
SLOW_ANSWER = ms(100)
SAMPLES_MAX = 120  # of the memory of one container, at most one a second
OOM_KILLED = "OOMKilled"
INIT_KILLED = "container init was OOM-killed (memory limit too low?)"
IPAM_FILE = "last address"  # as in host-local; prevents reuse of the last address after a power failure


@dataclass(slots=True)
class Process:
    """The process of one container, running or exited. `change`: the number of the change that led to its
    current state."""

    container: str
    id: str
    image: Image
    attempt: int
    state: str = ABSENT
    started_at: Instant = 0
    finished_at: Instant = 0
    exit_code: int = 0
    is_serving: bool = False
    is_stopping: bool = False
    is_frozen: bool = False  # by SIGSTOP; see `Shim` for a component
    signalled_at: Instant = 0  # when it got SIGTERM
    prober: str = ""  # the address to notify when `is_serving` changes
    change: int = 0
    reference: str = ""  # the name of the image as in the pod
    config: ContainerConfig = DEFAULT
    log: Log = field(default_factory=Log)
    reason: str = ""  # StartError, OOMKilled, or empty if the exit code tells enough
    message: str = ""
    files: Files | None = None  # its file system, once it is used
    tasks: Tasks | None = None  # its processes, if it runs commands
    packages: dict[str, None] = field(default_factory=dict)  # installed later, for example with apk
    script_memory: int = 0  # `tasks.memory` when they last ran
    hook: tuple[int, str, str] | None = None  # the task and name of a hook that runs, and whom to notify
    hook_root: int = 0  # the task of its first hook, which may leave others running
    probe_credit: Credit | None = None  # what its exec probes may still spend
    is_program: bool = False  # it runs a command instead of the server of its image
    wakes: Instant | None = None  # when its tasks are due
    ports: tuple[int, ...] = ()  # on which its tasks listen
    names: dict[str, str] = field(default_factory=dict)  # names that its commands looked up → address or ""
    trace: Trace | None = None  # of the last request of its commands
    queries: tuple[int, int, int] = (0, 0, 0)  # to a DNS server: period, and how many in it and before
    looked_up_at: Instant = 0  # when it last looked up the Service that it calls
    memory: int = 0  # allocated bytes
    cpu: CpuTime = field(default_factory=CpuTime)
    resized: Causes = ()  # why its limits were changed while it was running
    throttled: int = 0  # the change that says that its CPU limit delayed a request
    guesses: int = 0  # how often a program of an unknown image was assumed to succeed
    corefile: Corefile | None = None  # if it is CoreDNS
    nginx: NginxConfig | None = None  # if it is nginx, and differs from its image
    bound: tuple[int, ...] = ()  # the ports on which its server certainly listens
    is_synced: bool = True  # False while CoreDNS waits for its first list
    shim: Shim | None = None  # while it runs a component of the cluster
    earlier: "Process | None" = None  # the previous instance
    is_removed: bool = False  # with crictl

    @property
    def has_unknown_ports(self) -> bool:
        ports = self.ports or self.image.ports
        return self.shim is None and (not ports or 0 in ports)

    @property
    def is_steady(self) -> bool:
        """Whether its answer to a probe changes only when `ServingChanged` is sent."""
        return not self.is_program and self.config.args[:1] != ("liveness",)

    @property
    def runs_server(self) -> bool:
        """Whether the server of its image was started, directly or by its command."""
        tasks = self.tasks.tasks.values() if self.tasks else ()
        return not self.is_program or any(
            task.command and task.command.memory in SERVER_STAGES for task in tasks
        )

    def log_problem(self, now: Instant, line: str) -> None:
        """Log a line, unless the program has logged anything in the last few seconds."""
        if not self.log.instants or now - self.log.instants[-1] >= PROBLEM_LOG_PERIOD:
            self.log.write(now, f"{line}\n")

    def log_if_slow(self, now: Instant, took: Duration) -> None:
        """Log a slow answer, as the programs of the sample application do."""
        if took >= SLOW_ANSWER and self.image.name.startswith("shop/"):
            self.log_problem(now, f"warning: slow request: {took // ms(1)} ms")

    def setting(self, name: str) -> str:
        """Return a variable that changes the behaviour of an image of the sample application."""
        return "" if self.image.program else dict(self.config.env).get(name, "")

    @property
    def serves(self) -> Duration:
        """The CPU time of one request. In images of the sample application, the variable CPU_MS sets it."""
        cpu_ms = self.setting("CPU_MS")
        return ms(int(cpu_ms)) if cpu_ms.isdecimal() and len(cpu_ms) < 6 else self.image.serves

    @property
    def uses_memory(self) -> bool:
        """Whether it is running, and the kernel is not killing it for its memory."""
        return self.state == RUNNING and self.reason != OOM_KILLED

    @property
    def used_memory(self) -> int:
        """The memory that it uses, in bytes."""
        idle = SHELL_MEMORY if self.is_program and not self.ports else self.image.memory
        return idle + self.memory


@dataclass(slots=True)
class Sandbox:
    """The network namespace of a pod, and its containers by name."""

    uid: str
    pod: str
    ip: str
    change: int
    processes: dict[str, Process] = field(default_factory=dict)
    previous: dict[str, Log] = field(default_factory=dict)  # container → the log of its previous instance
    volumes: dict[str, Volume] = field(default_factory=dict)  # those with the lifetime of the pod
    # container → when its memory changed, and the bytes that it then used; only for the Node scene
    samples: dict[str, list[tuple[Instant, int]]] = field(default_factory=dict)
    created_at: Instant = 0
    labels: dict[str, str] | None = None
    host_ports: tuple[int, ...] = ()  # those that it declares, if it has `hostNetwork`
    attempt: int = 0
    is_ready: bool = True
    is_removed: bool = False  # with crictl

    @property
    def id(self) -> str:
        return container_id(self.uid, "", self.change)

    def sample(self, process: Process, now: Instant) -> None:
        """Remember how much memory a container uses now."""
        samples = self.samples.setdefault(process.container, [])
        if samples and samples[-1][0] >= process.started_at and samples[-1][0] // SECOND == now // SECOND:
            samples.pop()
        samples.append((now, process.used_memory))
        del samples[:-SAMPLES_MAX]

    @property
    def gateway(self) -> str:
        """The address from which the requests of the kubelet come."""
        return self.ip if self.ip.startswith(NODE_PREFIX) else f"{self.ip.rpartition('.')[0]}.1"

    def server(self) -> Process | None:
        """Return the process that answers at the pod's address, or None."""
        for process in self.processes.values():
            if process.is_serving:
                return process
        return None

    def app(self) -> str:
        """Return the short name of the application: the last part of its image name."""
        for process in self.processes.values():
            if process.image.starts is not None:
                return process.image.name.rpartition("/")[2]
        return self.pod.rpartition("/")[2]


def container_id(uid: str, container: str, attempt: int) -> str:
    """Return an id of 64 hexadecimal digits, like those of containerd."""
    return blake2b(f"{uid}/{container}/{attempt}".encode(), digest_size=32).hexdigest()


class Containers(Component):
    """The containers of a node, by pod uid and by address. `by_ip` lacks the pods with `hostNetwork`."""

    logs_as = "runtime"

    def __init__(self, machine: Machine, name: str, kubectl: Program | None = None) -> None:
        super().__init__(machine, name)
        self.kubectl = kubectl  # for the images that have it; it belongs to a higher layer
        self.sandboxes: dict[str, Sandbox] = {}
        self.by_ip: dict[str, Sandbox] = {}
        self.released: dict[str, int] = {}  # released address → the change that released it
        # (uid, container) → the current and the previous log, after the sandbox was removed
        self.kept: dict[tuple[str, str], tuple[Log, Log]] = {}
        self.stopped: list[Sandbox] = []  # see `stop_sandbox`
        self.programs = Programs(self)

    @property
    def total_memory(self) -> int:
        """The memory of the machine in bytes. An imported Node tells only how much pods may request."""
        return max(MACHINE_MEMORY, units(self.machine.capacity["memory"]))

    def die(self) -> None:
        for sandbox in self.sandboxes.values():
            for process in sandbox.processes.values():
                process.tasks = process.shim = None  # breaks reference cycles, see Component.die
        super().die()

    # System calls of the runtime

    def make_sandbox(self, uid: str, pod: str, has_host_network: bool = False) -> Sandbox:
        """Return the sandbox of the pod. Create it with a new address if necessary."""
        sandbox = self.sandboxes.get(uid)
        if sandbox is None:
            ip = node_address(self.machine.name) if has_host_network else self.allocate_address()
            request_causes = self.world.because
            # A pod that was requested while the runtime was down had to wait for its start.
            runtime_start = self.changed_since(max(request_causes, default=0), f"{self.machine.name}/runtime")
            change = self.record(
                SandboxCreated(self.machine.name, pod, ip), merge(request_causes, runtime_start)
            )
            sandbox = self.sandboxes[uid] = Sandbox(uid, pod, ip, change, created_at=self.now)
            for earlier in self.stopped:
                if earlier.uid == uid:
                    sandbox.attempt, sandbox.volumes = earlier.attempt + 1, earlier.volumes
            if not has_host_network:
                self.by_ip[ip] = sandbox
            self.released.pop(ip, None)
        return sandbox

    def allocate_address(self) -> str:
        record = self.file(IPAM_FILE)
        last = record.records()
        ip, number = address_after(self.machine.name, last[-1] if last else 0, self.by_ip)
        record.replace([number])
        return ip

    def sandbox_of(self, ip: str, pod: str) -> Sandbox | None:
        """Return the pod with an address. At that of the node, it is the pod with the key `pod`."""
        return self.by_ip.get(ip) or next(
            (sandbox for sandbox in self.sandboxes.values() if (sandbox.ip, sandbox.pod) == (ip, pod)), None
        )

    def sandbox_at(self, ip: str, port: int, own: Sandbox | None = None) -> Sandbox | None:
        """Return the pod with an address. At that of the node, it is the pod that listens on `port`.

        `own`: the pod for which the request is meant. A program whose ports are unknown seems to listen on
        all, so it gets only the requests that no other pod expects.
        """
        if ip in self.by_ip:
            return self.by_ip[ip]
        sharing = [sandbox for sandbox in self.sandboxes.values() if sandbox.ip == ip]
        guess = None
        for sandbox in sorted(sharing, key=lambda candidate: candidate is not own):
            for process in sandbox.processes.values():
                if process.is_serving and self.programs.listens(sandbox, process, port):
                    if sandbox is own or not process.has_unknown_ports:
                        return sandbox
                    guess = guess or sandbox
        return own or next((candidate for candidate in sharing if port in candidate.host_ports), guess)

    def remove_sandbox(self, uid: str) -> int:
        """Kill the processes of a sandbox and release its address.

        Returns the number of the change, or 0 if there was no such sandbox.
        """
        sandbox = self.sandboxes.get(uid)
        if sandbox is None:
            return 0
        for process in sandbox.processes.values():
            if process.state == RUNNING:
                self.end(sandbox, process, SIGKILL_CODE, "its sandbox was removed")
        for name, process in sandbox.processes.items():
            if process.log.size:
                process.log.shrink(KEPT_LOG_BYTES_MAX)
                self.kept[uid, name] = process.log, sandbox.previous.get(name, Log())
        while len(self.kept) > KEPT_LOGS_MAX:
            del self.kept[next(iter(self.kept))]
        del self.sandboxes[uid]
        self.by_ip.pop(sandbox.ip, None)
        dataplane_of(self).map_ports(sandbox.ip, ())
        self.programs.recount()
        change = self.record(SandboxRemoved(self.machine.name, sandbox.pod, sandbox.ip))
        self.released[sandbox.ip] = change
        if len(self.released) > RELEASED_MAX:
            del self.released[next(iter(self.released))]
        return change

    def stop_sandbox(self, sandbox: Sandbox, removes: bool) -> None:
        """Stop a pod although the kubelet did not ask for that. Its next sandbox gets its volumes."""
        sandbox.is_ready, sandbox.is_removed = False, removes
        if self.sandboxes.get(sandbox.uid) is sandbox:
            self.stopped = [*self.stopped, sandbox][-STOPPED_MAX:]
            change = self.remove_sandbox(sandbox.uid)
            for process in sandbox.processes.values():
                process.files = None
            self.send(f"{self.machine.name}/runtime", SandboxGone(sandbox.uid, was_asked=False), (change,))

    def kill(self, sandbox: Sandbox, process: Process, why: str) -> None:
        """Send SIGKILL to a container."""
        self.exit((sandbox.uid, process, SIGKILL_CODE, why))

    def set_frozen(self, sandbox: Sandbox, process: Process, is_frozen: bool) -> None:
        """Send SIGSTOP or SIGCONT to a container."""
        process.is_frozen = is_frozen
        self.programs.run_tasks(sandbox, process)
        if process.prober:
            self.send(process.prober, ServingChanged(sandbox.uid, process.container))

    def run(
        self, uid: str, container: str, reference: str, attempt: int, config: ContainerConfig = DEFAULT
    ) -> Process:
        """Start the program of an image in the pod's sandbox. It replaces an exited process of the same
        name."""
        sandbox, image = self.sandboxes[uid], image_named(reference, config.runs_to_completion)
        previous = sandbox.processes.get(container)
        assert previous is None or previous.state == EXITED, f"{container} of {sandbox.pod} runs already"
        if previous is not None:
            previous.log.shrink(KEPT_LOG_BYTES_MAX)
            sandbox.previous[container] = previous.log
        # A static pod returns with the same uid, but its containers are new.
        owner = sandbox.id if (uid, container) in self.kept else uid
        process = Process(
            container,
            container_id(owner, container, attempt),
            image,
            attempt,
            reference=reference,
            config=config,
            cpu=CpuTime(0 if image.name.startswith(STAND_IN) else config.cpu_limit),
            earlier=previous and replace(previous, files=None, earlier=None),
        )
        sandbox.processes[container] = process
        self.programs.recount()
        process.state = next_state(next_state(process.state, CREATE), START)
        process.started_at = self.now
        process.change = self.record(
            ContainerStarted(self.machine.name, sandbox.pod, uid, container, attempt, process.id)
        )
        because = (process.change,)
        if self.refuse_memory_limit(sandbox, process):
            return process
        asks_for_info = asks_version_or_help(image.program, (*config.command[1:], *config.args))
        if not asks_for_info and (component := component_in(self.machine, image, config)):
            Shim(self, uid, process, component).start(sandbox)
            return process
        process.is_program = self.programs.start(sandbox, process)
        if process.is_program:
            return process
        try:
            process.log.write(self.now, start_server(Surroundings(self, sandbox, process), config.args))
        except StartError as error:
            process.log.write(self.now, f"{error}\n")
            self.after(
                FAILED_START_TIME, self.exit, (uid, process, 1, "it lacks something that it needs"), because
            )
            return process
        if image.program == "coredns":
            FirstList(self, process).start()
        startup_time = 0
        if image.starts is not None:
            startup_time = process.cpu.work(self.now, image.starts)
            self.after(startup_time, self.start_serving, (uid, process), because)
        if image.exits is not None:
            throttled = startup_time - (image.starts or 0)
            self.after(throttled + image.exits, self.exit_by_itself, (uid, process), because)
        return process

    def refuse_memory_limit(self, sandbox: Sandbox, process: Process) -> bool:
        """End a new container whose memory limit is certainly too low. Returns whether it is."""
        config, image = process.config, process.image
        is_server = image.is_known and bool(image.program) and not command_of(image, config)
        is_server = is_server or bool(component_in(self.machine, image, config))
        if 0 < config.memory_limit < MEBIBYTE:
            self.programs.fail_start(sandbox, process, INIT_KILLED)
        elif is_server and 0 < config.memory_limit < image.memory // 4:
            self.kill_for_memory(sandbox, process, "it used more memory than its limit", (process.change,))
        return bool(process.reason)

    def stop(self, uid: str, container: str, grace: Duration, why: str) -> Process | None:
        """Send SIGTERM, and SIGKILL after `grace`. Returns the process, or None if there is none."""
        sandbox, process = self.find(uid, container)
        if sandbox is None or process is None or process.state != RUNNING:
            return process
        if process.shim is not None and not process.shim.is_frozen:
            process.shim.terminate(why)
            return process
        stop_time = None if process.is_program or process.shim or process.is_frozen else process.image.stops
        if stop_time is None or stop_time >= grace:
            timer, due = f"{process.id}: grace", self.world.now + grace
            armed_for = self.due(timer)
            if armed_for is None or due < armed_for:
                self.arm(
                    timer,
                    grace,
                    self.exit,
                    (uid, process, SIGKILL_CODE, f"{why}, and it did not stop within its grace period"),
                    None,
                    f"Then container {container} of {sandbox.pod} is killed.",
                )
        if not process.is_stopping and not process.is_frozen:
            process.is_stopping, process.signalled_at = True, self.now
            if process.is_program:
                self.programs.signal(sandbox, process, why)
            elif stop_time is not None:
                self.after(process.image.drains, self.stop_serving, (uid, process))
                self.after(stop_time, self.exit, (uid, process, process.image.stop_code, why))
        return process

    def find(self, uid: str, container: str) -> tuple[Sandbox | None, Process | None]:
        """Return the sandbox of a pod, and its process of this name."""
        sandbox = self.sandboxes.get(uid)
        return sandbox, None if sandbox is None else sandbox.processes.get(container)

    def log(self, uid: str, container: str, previous: bool = False) -> tuple[LogLine, ...]:
        """Return the log of a container, or of its previous instance. It is empty if there is none."""
        sandbox, process = self.find(uid, container)
        if sandbox is None or process is None:
            logs = self.kept.get((uid, container), (Log(), Log()))
        else:
            logs = process.log, sandbox.previous.get(container, Log())
        return logs[previous].lines()

    def exec(
        self,
        uid: str,
        container: str,
        command: tuple[str, ...],
        stdin: str = "",
        is_open: bool = False,
        task: int = 0,
        may_yield: bool = False,
    ) -> Output:
        """Run a command in a running container, and return what it printed.

        It is executed immediately, to its end or, if `is_open`, until it waits for more input. `task` then
        names it in the next call. The caller must delay the output by `Output.took`, the duration of the
        command. One with too much work for one event is killed, unless it `may_yield`; see
        `Programs.collect`.
        """
        sandbox, process = self.find(uid, container)
        assert sandbox and process and process.state == RUNNING, f"{container} of {uid} does not run"
        programs = self.programs
        if task:
            output = programs.resume(sandbox, process, task, stdin, is_open, may_yield)
        else:
            output = programs.execute(sandbox, process, command, stdin, is_open, may_yield)
        if process.prober:  # the command may have changed the result of a probe
            self.send(process.prober, ServingChanged(uid, container), ())
        return output

    def update_files(self, uid: str, volume: str, files: tuple[tuple[str, str], ...]) -> None:
        """Replace the files of a ConfigMap, Secret or projected volume."""
        sandbox = self.sandboxes.get(uid)
        if sandbox is not None and volume in sandbox.volumes:
            sandbox.volumes[volume].contents = dict(files)
            for process in sandbox.processes.values():
                reload_corefile(process, self.now)
                if process.prober:
                    self.send(process.prober, ServingChanged(uid, process.container), ())

    def set_limits(self, uid: str, container: str, memory: int, cpu: int) -> None:
        """Change the limits of a running container, as in ContainerConfig."""
        _, process = self.find(uid, container)
        if process is not None:
            process.config = process.config._replace(memory_limit=memory, cpu_limit=cpu)
            process.cpu.limit = cpu
            process.resized, process.throttled = self.world.because, 0

    def usage(self, uid: str, container: str) -> tuple[int, int]:
        """Return the usage of a container: CPU in millicores, and memory in bytes."""
        _, process = self.find(uid, container)
        if process is None or process.state != RUNNING:
            return 0, 0
        return process.cpu.usage(self.now) + process.is_serving, process.used_memory

    def allocate(
        self, sandbox: Sandbox, process: Process, size: int, cpu: int, because: Causes | None = None
    ) -> None:
        """Increase the usage of a container. `because`: the causes, if not those of the present event. The
        kernel kills the container if it exceeds its memory limit. If the machine has no memory left, the
        kernel kills the container with the highest score.

        Source: mm/oom_kill.c (oom_badness).
        """
        process.memory += size
        process.cpu.constant += cpu
        if size:
            sandbox.sample(process, self.now)
        limit = process.config.memory_limit
        if limit and process.memory > limit:
            because = merge(process.resized or (process.change,), because or self.world.because)
            self.kill_for_memory(sandbox, process, "it used more memory than its limit", because)
        while self.available_memory() < 0:
            running = [
                (
                    candidate.used_memory * 1_000 // MACHINE_MEMORY + candidate.config.oom_score,
                    index,
                    owner,
                    candidate,
                )
                for index, owner in enumerate(self.sandboxes.values())
                for candidate in owner.processes.values()
                if candidate.uses_memory
            ]
            _, _, owner, victim = max(running, key=lambda entry: entry[:2])
            self.kill_for_memory(owner, victim, "the machine had no memory left", because)

    def kill_for_memory(self, sandbox: Sandbox, process: Process, why: str, because: Causes | None) -> None:
        """Let the kernel kill a container."""
        process.reason = OOM_KILLED
        entry = sandbox.uid, process, SIGKILL_CODE, f"the kernel killed it, because {why}"
        self.after(ms(100), self.exit, entry, because)

    def limit_scripts(self) -> None:
        """Kill the containers whose scripts hold the most, until those of the machine fit into the share of
        the server's memory that they have."""
        running = [
            (process.tasks.memory, sandbox, process)
            for sandbox in self.sandboxes.values()
            for process in sandbox.processes.values()
            if process.tasks is not None
        ]
        running.sort(key=lambda entry: entry[0])
        excess = sum(entry[0] for entry in running) - SCRIPTS_MEMORY_MAX
        while excess > 0:
            size, sandbox, process = running.pop()
            excess -= size
            process.reason = OOM_KILLED
            why = "the kernel killed it, because its script used too much memory"
            self.exit((sandbox.uid, process, SIGKILL_CODE, why))

    def available_memory(self) -> int:
        """Return the free memory of the machine in bytes; less than 0 if it does not suffice."""
        used = sum(
            process.used_memory
            for sandbox in self.sandboxes.values()
            for process in sandbox.processes.values()
            if process.uses_memory
        )
        free = self.total_memory - SYSTEM_MEMORY - used
        return min(free, LEFT_BY_LEAK) if MEMORY_PRESSURE in self.machine.impairments else free

    def storage(self, uid: str) -> tuple[dict[str, int], dict[str, int]]:
        """Return the bytes on the disk that each container of a pod uses, and each volume."""
        sandbox = self.sandboxes.get(uid)
        if sandbox is None:
            return {}, {}
        containers = {
            name: process.log.used + (process.files.mounts[-1].volume.used if process.files else 0)
            for name, process in sandbox.processes.items()
            if process.state == RUNNING
        }
        return containers, {name.partition("/")[2]: volume.used for name, volume in sandbox.volumes.items()}

    def free_disk(self) -> int:
        """Return the free bytes on the disk of the machine."""
        if DISK_FULL in self.machine.impairments:
            return 0
        free = FULL_DISK - SYSTEM_DISK - sum(size for _, size in self.file(IMAGES).records())
        if self.programs.space.has_large:  # all others together have less than 1 MiB
            volumes = [*self.file(VOLUMES).synced, ("", self.machine.root)]
            free -= sum(volume.used for name, volume in volumes if not name.startswith(NETWORK_DISK))
            free -= sum(sum(part.values()) for uid in self.sandboxes for part in self.storage(uid))
        return free

    def list_sandboxes(self) -> tuple[SandboxSeen, ...]:
        """Return all sandboxes with their containers."""
        return tuple(
            SandboxSeen(
                sandbox.uid,
                sandbox.pod,
                sandbox.ip,
                tuple(
                    ContainerSeen(
                        process.container,
                        process.id,
                        process.state,
                        process.attempt,
                        process.started_at,
                        process.finished_at,
                        process.exit_code,
                        process.change,
                        process.reason,
                        process.message,
                    )
                    for process in sandbox.processes.values()
                ),
                sandbox.change,
            )
            for sandbox in self.sandboxes.values()
        )

    # Life cycle of a process

    def start_serving(self, entry: tuple[str, Process]) -> None:
        """The program is ready to accept requests."""
        uid, process = entry
        if process.state == RUNNING and not process.is_stopping:
            process.log.write(self.now, "".join(f"{line}\n" for line in process.image.prints))
            self.set_serving(uid, process, True)

    def stop_serving(self, entry: tuple[str, Process]) -> None:
        """A program that received SIGTERM stops accepting requests."""
        uid, process = entry
        if process.state == RUNNING:
            self.set_serving(uid, process, False)

    def exit_by_itself(self, entry: tuple[str, Process]) -> None:
        """The program exits by itself."""
        uid, process = entry
        self.exit((uid, process, process.image.exit_code, "it ended by itself"))

    def exit(self, entry: tuple[str, Process, int, str]) -> None:
        """End a process, unless it has already exited."""
        uid, process, exit_code, why = entry
        sandbox, current = self.find(uid, process.container)
        if sandbox is not None and current is process and process.state == RUNNING:
            self.end(sandbox, process, exit_code, why)

    def end(self, sandbox: Sandbox, process: Process, exit_code: int, why: str) -> None:
        """Record the exit of a process and notify the runtime."""
        process.state = next_state(process.state, EXIT)
        if process.shim is not None:
            self.machine.exit(process.shim.name, exit_code)
        self.disarm(f"{process.id}: grace")
        process.exit_code, process.finished_at = exit_code, self.now
        process.log.close(self.now)
        process.change = self.record(
            ContainerStopped(self.machine.name, sandbox.pod, sandbox.uid, process.container, exit_code, why)
        )
        self.set_serving(sandbox.uid, process, False, (process.change,))
        process.message = process.message or self.programs.termination_message(process)
        process.tasks = None  # breaks a reference cycle
        self.send(f"{self.machine.name}/runtime", exit_message(sandbox.uid, process), (process.change,))

    def set_serving(
        self, uid: str, process: Process, is_serving: bool, because: Causes | None = None
    ) -> None:
        """Set whether the process accepts requests, and notify its prober."""
        if process.is_serving != is_serving:
            process.is_serving = is_serving
            if process.prober:
                self.send(process.prober, ServingChanged(uid, process.container), because)

    # Network

    def receive(self, message: object, sender: str) -> None:
        match message:
            case Question():
                self.handle_question(message)
            case Answer():
                self.forward_answer(message)
            case Probe():
                self.answer_probe(message, sender)
            case ConnectionRefused(message=Question()):
                refuse(self, message.message, "refused: no containers run there", self.world.because)
            case ConnectionRefused() | ConnectionClosed():
                pass
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    def answer_probe(self, probe: Probe, sender: str) -> None:
        """Answer a probe."""
        sandbox, process = self.find(probe.uid, probe.container)
        if process is not None:
            process.prober = sender
        is_ok: bool | None
        is_steady = True
        if sandbox and process and process.shim and not probe.command:
            output = process.shim.check(probe, sandbox.ip)
            is_ok = not output
            if output:
                is_late = process.shim.is_frozen
                result = ProbeResult(probe.uid, probe.container, probe.probe, False, output, not is_late)
                causes = process.shim.failure_causes()
                self.after(probe.timeout if is_late else 0, self.fail_probe, (process, result), causes)
                return
        elif sandbox and process and process.is_frozen and process.is_serving and probe.path:
            output = f'Get "{probe.protocol}://{sandbox.ip}:{probe.port}{probe.path}": {TOO_SLOW}'
            result = ProbeResult(probe.uid, probe.container, probe.probe, False, output, False)
            self.after(probe.timeout, self.fail_probe, (process, result))
            return
        elif sandbox and process and process.state == RUNNING and answers_by_path(process, probe):
            is_ok, output = check(self.programs, sandbox, process, probe)
            is_steady = bool(is_ok) and process.is_steady and not probe.command and probe.path != ALL_HEALTHY
        else:
            is_ok, ip = process is not None and process.is_serving, sandbox.ip if sandbox else "no address"
            output = "" if is_ok else f'Get "http://{ip}/": dial tcp {ip}: connect: connection refused'
        self.send(
            sender,
            ProbeResult(probe.uid, probe.container, probe.probe, is_ok, output, is_steady),
            (process.change,) if process else (),
        )

    def fail_probe(self, entry: tuple[Process, ProbeResult]) -> None:
        process, result = entry
        if process.state == RUNNING:
            self.send(process.prober, result)

    def handle_question(self, question: Question) -> None:
        """Process a request for a pod of this machine, or refuse it immediately."""
        ip = question.endpoint.ip
        sandbox = self.sandbox_of(ip, question.endpoint.pod) or self.sandbox_at(ip, self.port_of(question))
        if sandbox is None:
            change = self.released.get(ip)
            because = (change,) if change else self.silence_causes(0, of=self.machine.name)
            refuse(self, question, f"no pod has the address {ip} any more", because, "no_pod")
            return
        process = sandbox.server()
        if process is None:
            change = next((process.change for process in sandbox.processes.values()), sandbox.change)
            refuse(self, question, "refused: nothing listens there", (change,))
            return
        port = self.port_of(question)
        if port and process.image.ports and not self.programs.listens(sandbox, process, port):
            refuse(self, question, f"refused: nothing listens on port {port}", (process.change,))
            return
        if process.is_frozen or process.cpu.is_overloaded(self.now):
            why = (
                "the program is frozen"
                if process.is_frozen
                else "its CPU limit keeps the program from working"
            )
            refuse(self, question, f"no answer: {why}", (process.change,), "no_answer")
            return
        took, because = process.cpu.work(self.now, process.serves), self.world.because
        if took > process.serves:
            because = merge((self.record_throttling(sandbox, process),), because)
            process.log_if_slow(self.now, took)
        self.after(took, self.finish_request, (sandbox, process, question), because)

    def record_throttling(self, sandbox: Sandbox, process: Process) -> int:
        """Record the first request that had to wait because of a container's CPU limit."""
        if not process.throttled:
            budget = process.cpu.budget
            fact = ContainerThrottled(self.machine.name, sandbox.pod, process.container, budget)
            process.throttled = self.record(fact, process.resized or (process.change,))
        return process.throttled

    def port_of(self, question: Question) -> int:
        """Return the port to which the Service of a request leads, or 0 if this node does not know it."""
        service = dataplane_of(self).services.get(question.service)
        ports = () if service is None else service.ports()
        return service.targets(ports[0]).get(question.endpoint.ip, 0) if service and ports else 0

    def finish_request(self, entry: tuple[Sandbox, Process, Question]) -> None:
        """The program has processed a request: call the next Service, or answer."""
        sandbox, process, question = entry
        if process.state != RUNNING:
            refuse(
                self,
                question,
                "the connection was reset: the container ended",
                (process.change,),
                "no_answer",
            )
            return
        name = process.setting("LOOKS_UP")
        if name:
            look_up((self, Lookup(*entry, name, names_to_try(sandbox, process, name))))
        else:
            self.call_next(entry)

    def call_next(self, entry: tuple[Sandbox, Process, Question]) -> None:
        """Call the next Service for a request, or answer it."""
        sandbox, process, question = entry
        image = process.image
        if not image.calls:
            send_answer(
                self,
                Answer(question.request, question.way, (sandbox.pod,), None, question.entry),
                self.world.because,
            )
            return
        if cause_of_silent_dns(self, sandbox.ip) is None:
            process.looked_up_at = self.now
        elif self.now - process.looked_up_at > DNS_TTL:
            look_up((self, Lookup(*entry, image.calls, (image.calls,))))
            return
        namespace = sandbox.pod.partition("/")[0]
        way = (*question.way, Stop(self.address, image.name.rpartition("/")[2], sandbox.pod, sandbox.ip))
        dataplane_of(self).pass_on(
            self, Question(question.request, f"{namespace}/{image.calls}", NOT_CHOSEN, way, question.entry)
        )

    def fail_without_address(self, process: Process, question: Question, name: str) -> None:
        """Report that a program could not look up a name that it needs."""
        process.log.write(self.now, f"error: could not resolve host: {name}\n")
        why = f"{process.container} cannot look up the name {name}: no DNS server answers"
        pod, node = question.endpoint.pod, self.machine.name
        self.world.traces.failed.append(Trace(self.now, "no_dns", pod, question.endpoint.ip, name, node=node))
        refuse(self, question, why, merge(self.world.because, (process.change,)), None)

    def forward_answer(self, answer: Answer) -> None:
        """Pass an answer through a pod of this machine on to the pod's own caller."""
        *earlier_stops, stop = answer.way
        sandbox = self.sandbox_of(stop.ip, stop.pod)
        path, failure, because = answer.path, answer.failure, self.world.because
        if sandbox is None or sandbox.pod != stop.pod:
            caller = earlier_stops[-1].app
            failure = Failure(f"{caller}>{stop.app}", "the connection was reset: the pod ended", stop.pod)
            because = (self.released[stop.ip],) if stop.ip in self.released else because
        elif failure is not None:
            process, why = sandbox.server(), describe_failure(failure, stop.app)
            if process is not None:
                process.log.write(self.now, f"error: GET http://{process.image.calls}/: {why}\n")
        send_answer(
            self,
            Answer(answer.request, tuple(earlier_stops), (stop.pod, *path), failure, answer.entry),
            because,
        )


def describe_failure(failure: Failure, app: str) -> str:
    """Return how the program `app` sees that the Service which it called did not answer."""
    if not failure.hop.startswith(f"{app}>") or "cannot look up" in failure.why:
        return "502 Bad Gateway"  # the called program could not reach another one
    if "refused" in failure.why:
        return "connection refused"
    if failure.why.startswith("no answer"):
        return "timed out waiting for the response"
    return "connection timed out" if "timed out" in failure.why else "connection reset by peer"


def answers_by_path(process: Process, probe: Probe) -> bool:
    """Return whether the answer to a probe depends on more than whether the process accepts requests."""
    image = process.image
    is_wrong_port = bool(probe.port and image.ports) and probe.port not in image.ports
    is_special = probe.protocol != "http" or bool(probe.host)
    return bool(image.program or process.files or is_wrong_port or is_special or probe.path == ALL_HEALTHY)


def exit_message(uid: str, process: Process) -> ContainerExited:
    """Return the message that reports the end of a process."""
    return ContainerExited(
        uid,
        process.container,
        process.id,
        process.exit_code,
        process.finished_at,
        process.reason,
        process.message,
    )


def containers_of(component: Component) -> Containers:
    """Return the containers of the machine on which `component` runs."""
    return component.machine.component("containers", Containers)
