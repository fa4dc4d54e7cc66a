"""Runs the commands of containers: those of the pod specification, of `kubectl exec`, of probes and of hooks.

Source: the OCI runtime specification (process), runc and containerd for the messages; docker-entrypoint.sh of
the official images for arguments.

Simplified: `kubectl exec` and exec probes execute their command at once, and return its output after the time
that it takes. After about a thousand simple commands, a probe is killed, and `kubectl exec` goes on in
cluster time, for five minutes at most. The scripts on one machine can hold 8 MiB in their variables, pipes
and code; beyond that, the container that holds the most is OOMKilled.
"""

from __future__ import annotations

import posixpath
import re
from typing import TYPE_CHECKING

from ..api.ingress_controllers import ingress_controller
from ..cni.address_plan import NODE_PREFIX, machine_of
from ..cni.connections import REFUSED, TIMED_OUT
from ..cni.dataplane import dataplane_of
from ..cni.http_routes import PROXY_IMAGE
from ..cni.names import LOOKUP_TIMEOUT
from ..kernel.clock import FOREVER, Instant, ms, seconds
from ..kernel.cost import Cost, charge, meter
from ..kernel.files import VOLUME_BYTES_MAX, Files, MountedVolume, Volume
from ..shell.call import Call
from ..shell.code import Compiled
from ..shell.commands import find_program, not_executable
from ..shell.commands.network import EMPTY, Headers, HttpRequest, HttpResponse
from ..shell.credit import BETWEEN_SLICES, SLICE_COST, Credit, Processor
from ..shell.log import Output
from ..shell.task import Command, Input, Pipe, Sink
from ..shell.tasks import Tasks
from . import nginx
from .container_config import ContainerConfig, Mount
from .container_states import RUNNING
from .cpu_time import PERIOD
from .host_paths import HOST
from .image import Image
from .images.unknown import STAND_IN
from .lookups import ANSWER_TIME, ask, names_to_try
from .messages import START_ERROR, HookEnded
from .pages import ALL_HEALTHY, HEALTHY, page
from .reverse_proxy import serve_gateway, serve_ingress
from .root_files import files_of_image
from .surroundings import Surroundings, has_command
from .versions import asks_version_or_help

if TYPE_CHECKING:
    from .containers import Containers, Process, Sandbox


START_TIME = ms(20)  # until a new process executes its first instruction
EXEC_TIME_MAX = seconds(3_600)
EXEC_PAUSES_MAX = 300
EXEC_COST = 2 * SLICE_COST  # after this much, no further step of a command begins in the same event
UNFINISHED_MAX = seconds(300)
COLLECT_PERIOD = seconds(1)
SLOW_BACKEND = ms(500)  # from this wait on, the sample application logs a warning
EXEC_OUTPUT_MAX = 1_048_576
FILE_MAX = 2 * VOLUME_BYTES_MAX  # what a command can print at once: the largest file, in an archive
WAITING_MAX = 20  # commands of one container that wait for input or are unfinished
GROWTH_CHECK_BYTES = 4_096  # bytes by which a script grows before the memory of the machine is checked
VOLUMES = "volumes"  # the file with the volumes that outlive their pod
VOLUMES_MAX = 100  # on one machine; the oldest is dropped
MESSAGE_MAX, LOGGED_MESSAGE_MAX, LOGGED_LINES_MAX = 4_096, 2_048, 80  # as in the kubelet
CONFIG_MAX = 32_768  # characters in which ports are sought
NOT_HTTP = ("postgres", "redis-server")  # these close the connection of an HTTP client
START_FAILED = 128
KILLED = 137
NOT_EXECUTABLE = 126
START_MESSAGE = (
    "failed to create containerd task: failed to create shim task: OCI runtime create failed: "
    "runc create failed: unable to start container process: "
)
EXEC_FAILED = "OCI runtime exec failed: exec failed: unable to start container process: "
SHELL_MEMORY = 1_048_576
CONTROL_GROUP = "sys/fs/cgroup/"


def command_of(image: Image, config: ContainerConfig) -> tuple[str, ...]:
    """Return the command line of a container; empty if it is the server of its image."""
    if config.command:
        return (*config.command, *config.args)
    runs_tool = image.runs_tools and bool(config.args) and has_command(image, config.args[0])
    if image.is_fixed and not runs_tool:
        return (image.program, *config.args)
    if config.args and image.name in nginx.IMAGES:
        return ("/docker-entrypoint.sh", *config.args)
    if config.args and not config.args[0].startswith("-"):
        first = config.args[0]
        if image.is_known or "/" in first or has_command(image, first):
            return config.args
    if image.command:
        return image.command
    is_server = image.starts is not None and not (
        image.is_known and asks_version_or_help(image.program, config.args)
    )
    return (image.program, *config.args) if image.program and not is_server else ()


class Programs:
    """The part of `Containers` that runs commands."""

    def __init__(self, containers: Containers) -> None:
        self.containers = containers
        self.space = containers.machine.files.space
        self.processor = Processor()
        self.growth = 0  # of the memory of scripts, since that of the machine was checked

    def recount(self) -> None:
        """Update the used space after containers were removed."""
        if self.space.used:
            volumes = [volume for _, volume in self.containers.file(VOLUMES).synced]
            volumes.append(self.containers.machine.root)
            for sandbox in self.containers.sandboxes.values():
                volumes += sandbox.volumes.values()
                root_volumes = [
                    process.files.mounts[-1].volume for process in sandbox.processes.values() if process.files
                ]
                volumes += root_volumes
            self.space.used = sum(volume.space for volume in volumes)
            self.space.has_large = any(volume.extra_bytes for volume in volumes)

    # Starting and continuing

    def start(self, sandbox: Sandbox, process: Process) -> bool:
        """Start the command of a container. Returns False if its image's server has to be started instead."""
        words = command_of(process.image, process.config)
        if not words:
            return False
        tasks = process.tasks = self.tasks(sandbox, process)
        source = Pipe(writers=1) if process.config.has_stdin else None
        sinks: list[Sink] = [source, process.log, process.log]
        task = tasks.start(words, dict(process.config.env), process.config.working_dir, sinks)
        call = Call(tasks, task, list(words), None)
        if why := start_error(call):
            if process.image.starts is not None and not process.config.command:  # arguments of the server
                process.tasks = None
                return False
            self.fail_start(sandbox, process, why, "error during container init: ")
            return True
        self.plan(sandbox, process, self.containers.now + START_TIME)
        return True

    def fail_start(self, sandbox: Sandbox, process: Process, why: str, stage: str = "") -> None:
        """End a container whose first process runc cannot start."""
        process.reason, process.message = START_ERROR, START_MESSAGE + stage + why
        self.containers.after(ms(1), self.containers.exit, (sandbox.uid, process, START_FAILED, why))

    def plan(self, sandbox: Sandbox, process: Process, wake: Instant | None) -> None:
        """Continue at `wake`, or earlier if an event happens."""
        if wake is not None and wake != process.wakes:
            delay = max(wake - self.containers.now, 0)
            self.containers.after(delay, self.wake, (sandbox, process, wake), (process.change,))
        process.wakes = wake

    def wake(self, entry: tuple[Sandbox, Process, Instant]) -> None:
        """Continue the tasks of a container that are due."""
        sandbox, process, wake = entry
        if process.state == RUNNING and process.wakes == wake:
            process.wakes = None
            self.run_tasks(sandbox, process)

    def run_tasks(self, sandbox: Sandbox, process: Process, why: str = "it ended by itself") -> None:
        """Execute the tasks of a container, and update its state."""
        containers, tasks = self.containers, process.tasks
        if tasks is None or process.state != RUNNING or process.is_frozen:
            return
        wake = tasks.run(containers.now)
        if 1 not in tasks.tasks:
            containers.exit((sandbox.uid, process, tasks.statuses.get(1, 0), why))
            return
        if process.hook is not None and process.hook[0] not in tasks.tasks:
            (number, name, listener), process.hook = process.hook, None
            is_ok = not tasks.statuses.pop(number, 0)
            containers.send(listener, HookEnded(sandbox.uid, process.container, process.id, name, is_ok))
        if process.is_program:
            process.ports = tuple(port for task in tasks.tasks.values() for port in task.ports)
            containers.set_serving(sandbox.uid, process, bool(process.ports))
        self.plan(sandbox, process, wake)
        self.growth += max(tasks.memory - process.script_memory, 0)
        process.script_memory = tasks.memory
        if self.growth > GROWTH_CHECK_BYTES:
            self.growth = 0
            containers.limit_scripts()

    def signal(self, sandbox: Sandbox, process: Process, why: str) -> None:
        """Send SIGTERM to the first process of a container."""
        self.tasks(sandbox, process).signal(1, "TERM")
        self.run_tasks(sandbox, process, why)

    def tasks(self, sandbox: Sandbox, process: Process) -> Tasks:
        """Return the tasks of a container, or new ones if it runs the server of its image."""
        if process.tasks is not None:
            return process.tasks
        surroundings = Surroundings(self.containers, sandbox, process)
        return Tasks(surroundings, self.files(sandbox, process), Credit(self.processor, self.containers.now))

    def termination_message(self, process: Process) -> str:
        """Return the termination message of an ended container."""
        path = process.config.message_path
        if process.files is not None and process.files.is_file(path) and process.files.read(path):
            return process.files.read(path)[:MESSAGE_MAX]
        if process.config.logs_as_message and process.exit_code:
            lines = process.log.lines()[-LOGGED_LINES_MAX:]
            return "".join(f"{line.text}\n" for line in lines)[-LOGGED_MESSAGE_MAX:]
        return ""

    # Commands in a running container

    def enter(self, sandbox: Sandbox, process: Process) -> Tasks:
        """Return the tasks of a container, prepared for one more command."""
        tasks = self.tasks(sandbox, process)
        if process.tasks is None:
            process.tasks = tasks
            server = tasks.add(0, Compiled(()), [None, process.log, process.log])
            server.name, server.wakes, server.ports = process.image.program or process.container, None, (0,)
            server.command = Command([server.name], server.sinks, {})
        self.update_control_group(process)
        return tasks

    def start_hook(
        self, sandbox: Sandbox, process: Process, name: str, command: tuple[str, ...], listener: str
    ) -> None:
        """Start the command of a lifecycle hook, whose output is discarded. `listener` gets HookEnded."""
        tasks, config = self.enter(sandbox, process), process.config
        charge(50 + len(config.env) // 2 + len(command))
        task = tasks.start(command or ("false",), dict(config.env), config.working_dir, [None, None, None])
        process.hook_root = process.hook_root or task.number
        process.hook = task.number, name, listener
        self.plan(sandbox, process, self.containers.now)

    def execute(
        self,
        sandbox: Sandbox,
        process: Process,
        command: tuple[str, ...],
        stdin: str,
        is_open: bool = False,
        may_yield: bool = False,
    ) -> Output:
        """Run a command for at most an hour: to its end, or until it waits for input that can still come."""
        tasks = self.enter(sandbox, process)
        source, output, errors = Input(stdin, int(is_open)), Pipe(size=FILE_MAX), Pipe()
        charge(50 + len(process.config.env) // 2 + len(command))
        environment, folder = dict(process.config.env), process.config.working_dir
        task = tasks.start(command, environment, folder, [source, output, errors])
        if why := start_error(Call(tasks, task, list(command), None)):
            tasks.end(task, NOT_EXECUTABLE)
            return Output("", f"{EXEC_FAILED}{why}\n", NOT_EXECUTABLE)
        return self.advance(sandbox, process, task.number, (source, output, errors), EXEC_COST, may_yield)

    def resume(
        self, sandbox: Sandbox, process: Process, number: int, stdin: str, is_open: bool, may_yield: bool
    ) -> Output:
        """Give more input to a command that waits for it."""
        tasks = process.tasks
        streams = None if tasks is None else tasks.open.pop(number, None)
        if tasks is None or streams is None or number not in tasks.tasks:
            return Output("", "", KILLED)
        streams[0].text += stdin
        streams[0].writers = int(is_open)
        tasks.measure()
        return self.advance(sandbox, process, number, streams, EXEC_COST, may_yield)

    def collect(self, sandbox: Sandbox, process: Process, before: Output) -> Output:
        """Return all output of a command that was unfinished, and has since run like the other processes of
        its container. `took` of the result counts from the start of the command."""
        streams = None if process.tasks is None else process.tasks.open.pop(before.waits, None)
        if streams is None:
            return Output(before.stdout, before.stderr, KILLED, before.took)
        may_yield = before.took < UNFINISHED_MAX and len(before.stdout) + len(before.stderr) < EXEC_OUTPUT_MAX
        more = self.advance(sandbox, process, before.waits, streams, 0, may_yield)
        stdout, stderr = before.stdout + more.stdout, before.stderr + more.stderr
        return more._replace(stdout=stdout, stderr=stderr, took=before.took + more.took)

    def advance(
        self,
        sandbox: Sandbox,
        process: Process,
        number: int,
        streams: tuple[Pipe, Pipe, Pipe],
        allowance: Cost,
        may_yield: bool,
    ) -> Output:
        """Let the command of the task `number` go on until it has spent `allowance`. Returns what it
        prints."""
        tasks, (source, output, errors) = self.tasks(sandbox, process), streams
        started_at = now = self.containers.now
        limit = meter.spent + allowance
        output_texts, error_texts, size = [], [], 0
        waits = is_unfinished = False
        for _ in range(EXEC_PAUSES_MAX):
            is_done = tasks.run_slice(now, limit - meter.spent, number) and not tasks.awaits_answer(number)
            wake = tasks.next_wake(number)
            output_texts.append(output.text)
            error_texts.append(errors.text)
            size += len(output.text) + len(errors.text)
            is_stuck = is_done and wake is None and not output.text and not errors.text
            output.text = errors.text = ""
            can_continue = len(tasks.open) < WAITING_MAX and number in tasks.tasks
            is_unfinished = can_continue and may_yield and not is_done
            waits = is_unfinished or (can_continue and is_stuck and source.writers > 0)
            if not is_done or number not in tasks.tasks or is_stuck or size > EXEC_OUTPUT_MAX:
                break
            now = now if wake is None else wake
            if now - started_at > EXEC_TIME_MAX:
                break
        took = max(now - started_at, COLLECT_PERIOD if is_unfinished else 0)
        if waits:
            tasks.open[number] = streams
        else:
            tasks.signal(number, "KILL")
        status = 0 if waits else tasks.statuses.pop(number, KILLED)
        if meter.spent + SLICE_COST > limit:  # this event has done enough
            self.plan(sandbox, process, min(process.wakes or FOREVER, started_at + BETWEEN_SLICES))
        else:
            self.run_tasks(sandbox, process, "a command in the container ended it")
        return Output(
            "".join(output_texts), "".join(error_texts), status, took, number * waits, is_unfinished
        )

    def waits_for_lines(self, process: Process) -> bool:
        """Return whether the first process of a container is waiting for input."""
        first = None if process.tasks is None else process.tasks.tasks.get(1)
        return first is not None and first.reads is not None and first.needs_input

    def type_text(self, sandbox: Sandbox, process: Process, text: str) -> None:
        """Write to the standard input of the first process of a container."""
        stdin = self.tasks(sandbox, process).tasks[1].reads
        assert stdin is not None, "see waits_for_lines"
        stdin.text += text
        self.tasks(sandbox, process).measure()
        self.run_tasks(sandbox, process, "it was ended from its terminal")

    # Files

    def files(self, sandbox: Sandbox, process: Process) -> Files:
        """Return the file system of a container."""
        if process.files is None:
            root_volume = Volume()
            root_volume.contents = files_of_image(process.image, process.config, sandbox.pod, sandbox.ip)
            root_volume.size = root_volume.image_bytes = sum(
                len(text or "") for text in root_volume.contents.values()
            )
            mounts = [self.place(sandbox, mount) for mount in process.config.mounts]
            config = process.config
            process.files = Files(
                root_volume,
                mounts,
                self.space,
                runs_as_root=config.user.id == 0,
                is_read_only=config.has_fixed_root,
            )
        return process.files

    def update_control_group(self, process: Process) -> None:
        """Write the files in which the kernel reports the usage and the limits of a container."""
        config, used = process.config, process.used_memory
        quota = process.cpu.budget if config.cpu_limit else "max"
        assert process.files is not None, "the container has tasks, and so files"
        process.files.mounts[-1].volume.contents.update(
            {
                f"{CONTROL_GROUP}cpu.max": f"{quota} {PERIOD}\n",
                f"{CONTROL_GROUP}cpu.stat": process.cpu.statistics(),
                f"{CONTROL_GROUP}memory.current": f"{used}\n",
                f"{CONTROL_GROUP}memory.max": f"{config.memory_limit or 'max'}\n",
            }
        )

    def place(self, sandbox: Sandbox, mount: Mount) -> MountedVolume:
        """Return where the files of a mount are."""
        if mount.volume.startswith(HOST):
            volume = self.containers.machine.root
            folder = posixpath.normpath(f"/{mount.volume.removeprefix(HOST)}").strip("/")
        else:
            volume, folder = self.volume(sandbox, mount), ""
        folder = "/".join(filter(None, (folder, mount.sub_path.strip("/"))))
        return MountedVolume(mount.path.rstrip("/"), volume, folder, mount.is_read_only, mount.is_executable)

    def volume(self, sandbox: Sandbox, mount: Mount) -> Volume:
        """Return a volume of the pod, of this machine, or of the storage shared by all machines."""
        if mount.files or mount.volume.startswith("pod "):
            volume = sandbox.volumes.setdefault(mount.volume, Volume())
            if mount.files:
                volume.contents = dict(mount.files)
            return volume
        machines = [self.containers.machine]
        if mount.volume.startswith("disk "):
            machines = list(self.containers.world.machines.values())
        for machine in machines:
            for name, volume in machine.disk.file(VOLUMES).synced:
                if name == mount.volume:
                    return volume
        return self.keep_volume(mount.volume)

    def keep_volume(self, name: str) -> Volume:
        """Create a volume on the disk of this machine."""
        volume = Volume()
        volumes = self.containers.file(VOLUMES).synced
        volumes.append((name, volume))
        del volumes[:-VOLUMES_MAX]
        return volume

    # Requests

    def containers_at(self, ip: str) -> Containers | None:
        """Return the containers of the machine that has a pod's address; None if it has no power."""
        return self.containers.world.process_as(f"{machine_of(ip)}/containers", type(self.containers))

    def server_at(self, ip: str, port: int) -> tuple[Files, ContainerConfig] | None:
        """Return the files and the configuration of the container that serves a port of a pod."""
        containers = self.containers_at(ip)
        sandbox = containers.sandbox_at(ip, port) if containers else None
        if containers is None or sandbox is None:
            return None
        for process in sandbox.processes.values():
            if process.is_serving and port in (*process.image.ports, *process.ports):
                return containers.programs.files(sandbox, process), process.config
        return None

    def ask_pod(
        self,
        ip: str,
        port: int,
        client: str,
        path: str,
        host: str = "",
        content: str = "",
        method: str = "GET",
        headers: Headers = (),
    ) -> HttpResponse:
        """Send a request to a pod on any machine. `host`: the Host header."""
        containers = self.containers_at(ip)
        return (
            HttpResponse(error=REFUSED)
            if containers is None
            else containers.programs.respond(ip, port, client, path, host, content, method, headers)
        )

    def ask_service(self, surroundings: Surroundings, name: str) -> HttpResponse:
        """Send a request to the first port of a Service in the namespace of a container."""
        namespace = surroundings.sandbox.pod.partition("/")[0]
        service = dataplane_of(self.containers).services.get(f"{namespace}/{name}")
        if service is None or not service.document["spec"].get("ports"):
            return HttpResponse(error=REFUSED)
        port = service.document["spec"]["ports"][0]["port"]
        return surroundings.fetch(HttpRequest(name, port, HEALTHY))

    def respond(
        self,
        ip: str,
        port: int,
        client: str,
        path: str,
        host: str = "",
        content: str = "",
        method: str = "GET",
        headers: Headers = (),
        own: Sandbox | None = None,
    ) -> HttpResponse:
        """Answer a request to a pod of this machine. `own`: see `Containers.sandbox_at`."""
        sandbox = self.containers.sandbox_at(ip, port, own)
        if sandbox is None:
            return HttpResponse(error=REFUSED if ip.startswith(NODE_PREFIX) else TIMED_OUT)
        host = host.partition(":")[0]
        for process in sandbox.processes.values():
            if process.is_frozen and process.is_serving and self.listens(sandbox, process, port):
                return HttpResponse(error=TIMED_OUT)
            if process.is_serving and process.image.name == PROXY_IMAGE:
                request = HttpRequest(host, port, path, method=method, headers=headers)
                return serve_gateway(Surroundings(self.containers, sandbox, process), request)
            if process.is_serving and port in (80, 443) and not process.image.name.startswith(STAND_IN):
                arguments = (*process.config.command, *process.config.args)
                if controller := ingress_controller(process.reference, arguments):
                    return serve_ingress(
                        Surroundings(self.containers, sandbox, process), controller, host, path
                    )
            if process.is_serving and self.listens(sandbox, process, port):
                if process.image.program in NOT_HTTP and process.runs_server:
                    return HttpResponse(error=EMPTY)
                files, surroundings = (
                    self.files(sandbox, process),
                    Surroundings(self.containers, sandbox, process),
                )
                status, text = page(surroundings, files, web_root(process), path, client, content)
                took = process.cpu.work(self.containers.now, process.serves)
                process.log_if_slow(self.containers.now, took)
                if (name := process.setting("LOOKS_UP")) and path not in (HEALTHY, ALL_HEALTHY):
                    names = names_to_try(sandbox, process, name)
                    if any(ask(self.containers, sandbox, process) is not None for _ in names):
                        return HttpResponse(502, f"cannot look up {name}\n", took=took + LOOKUP_TIMEOUT)
                    took += len(names) * ANSWER_TIME
                if path == ALL_HEALTHY and process.image.calls:
                    reply = self.ask_service(surroundings, process.image.calls)
                    took += reply.took
                    if reply.error or reply.status != 200:
                        status, text = 503, f"{process.image.calls} does not answer\n"
                        process.log_problem(self.containers.now, f"error: {text.strip()}")
                    elif reply.took >= SLOW_BACKEND:
                        line = f"warning: waited {reply.took // ms(1)} ms for {process.image.calls}"
                        process.log_problem(self.containers.now, line)
                if process.image.program in ("nginx", "httpd"):
                    line = f'{client} - - "GET {path} HTTP/1.1" {status} {len(text)} "-" "-"\n'
                    process.log.write(self.containers.now, line)
                return HttpResponse(status, text, took=took)
        return HttpResponse(error=REFUSED)

    def listens(self, sandbox: Sandbox, process: Process, port: int) -> bool:
        """Return whether a server listens on a port. Its ports are those in the configuration of nginx,
        or else those of its image and all numbers in its arguments and the variable PORT."""
        if process.shim is not None:
            return port in process.ports
        if process.nginx is not None and process.runs_server:
            return port in process.nginx.ports or 0 in process.nginx.ports
        if process.has_unknown_ports or port in (process.ports or process.image.ports):
            return True
        config = process.config
        texts = [" ".join((*config.command, *config.args)), dict(config.env).get("PORT", "")]
        texts = [text[:CONFIG_MAX] for text in texts]
        charge(sum(map(len, texts)) // 30)
        return any(str(port) in text and re.search(rf"(?<!\d){port}(?!\d)", text) for text in texts)


def web_root(process: Process) -> str:
    """Return the folder that a command such as `httpd -h` serves, or ""."""
    tasks = process.tasks.tasks.values() if process.tasks else ()
    return next((task.variables.get("WEB_ROOT", "") for task in tasks if task.ports), "")


def start_error(call: Call) -> str:
    """Return the error of runc for a program that cannot be started, or ""."""
    word = call.word
    program = find_program(call, word)
    if program is not None:
        return f'exec: "{word}": permission denied' if program is not_executable else ""
    if "/" in word:
        return f'exec: "{word}": stat {word}: no such file or directory'
    return f'exec: "{word}": executable file not found in $PATH'
