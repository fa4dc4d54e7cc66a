"""The processes and the memory of a machine: ps, pgrep, pidof, kill, pkill, killall, free, uptime and reboot.

Source: procps-ng, ps(1), pgrep(1) and free(1); psmisc, killall(1).

Simplified: ps on a machine lists its services and the first process of each container, without CPU time.
SIGSTOP pauses a whole container, which then misses SIGTERM. A reboot is a loss of power for 20 seconds.
"""

from functools import partial
from typing import NamedTuple

from ...kernel.binary import KILLED
from ...kernel.clock import Instant, minutes, seconds
from ...kernel.component import FROZEN
from ...kernel.cost import charge
from ...kernel.machine import Machine
from ...kernel.proc import read_swaps
from ...runtime.commands import programs
from ...runtime.container_states import RUNNING
from ...runtime.containers import MACHINE_MEMORY, Containers
from ...runtime.image import MEBIBYTE
from ...shell.call import Call, Outcome, parse_count
from ...shell.commands.files import short_size
from ...shell.commands.system import SYSTEM
from ...shell.dialects import GETOPT
from ...shell.options import Programs
from ...shell.signals import SIGNALS, signal_name
from ...systemd.systemd import Service
from ..host import host_of
from .calls import act, complain, contains, print_lines
from .containers import Container, containers_on
from .journalctl import systemd_of

NAME_MAX = 15  # of a process in the kernel
SERVICE_MEMORY = 80 * MEBIBYTE
REBOOT_TIME = seconds(20)
TERMINATING_SIGNALS = ("HUP", "INT", "QUIT", "TERM")
PROGRAMS = Programs()


class Running(NamedTuple):
    """A process. `component`: its name among the components of the machine, if it is one."""

    pid: int
    command: tuple[str, ...]
    since: Instant
    component: str = ""
    container: Container | None = None

    @property
    def name(self) -> str:
        return self.command[0].rpartition("/")[2][:NAME_MAX]


def processes_of(call: Call) -> list[Running]:
    """Return the processes of the machine, by their numbers."""
    machine = host_of(call).machine
    processes = [Running(1, ("/usr/lib/systemd/systemd",), systemd_of(call).booted)]
    for name, invocation in machine.invocations.items():
        if isinstance(service := invocation.supervisor, Service):
            processes.append(Running(service.pid, invocation.command, service.since, name))
    for container in containers_on(machine):
        if (process := container.process).state == RUNNING:
            processes.append(
                Running(
                    container.pid,
                    container.command,
                    process.started_at,
                    process.shim.name if process.shim else "",
                    container,
                )
            )
    charge(sum(10 + len(entry.command) + sum(map(len, entry.command)) // 50 for entry in processes))
    return sorted(processes, key=lambda entry: entry.pid)


@PROGRAMS.register_like(programs.PROGRAMS, "ps")
def ps(call: Call) -> int:
    """ps, in the formats of `ps aux`, `ps -ef` and `ps -e`"""
    options, words = call.options, call.operands
    if "o" in options:
        return call.print_error("[simulated] -o is not available. Try: ps aux")
    letters = "".join((*options, *words[:1]))
    layout = "{1:>7} {6:8} {9:>8} {11}"
    if "u" in letters:
        layout = "{0:8} {1:>7} {2:>4} {3:>4} {4:>7} {5:>6} {6:8} {7:4} {8:5} {9:>8} {10}"
    elif "f" in letters or "x" in letters:
        layout = "{12:8} {1:>7} {13:>7} {14:>2} {15:5} {6:8} {9:>8} {16}"
    head = "USER PID %CPU %MEM VSZ RSS TTY STAT START TIME COMMAND CMD UID PPID C STIME CMD"
    lines = [layout.format(*head.split())]
    for entry in processes_of(call):
        if "C" in options and options["C"][:NAME_MAX] != entry.name:
            continue
        if "p" in options and options["p"] != str(entry.pid):
            continue
        process = entry.container.process if entry.container else None
        memory, user = (process.used_memory, process.config.user.id) if process else (SERVICE_MEMORY, 0)
        component = host_of(call).machine.components.get(entry.component)
        is_frozen = component.alive == FROZEN if component else process and process.is_frozen
        state = "Tsl" if is_frozen else "Ssl"
        start = f"{call.host.date(entry.since):%H:%M}"
        command = " ".join(entry.command).replace("\n", " ")
        usage = "0.0", f"{100 * memory / MACHINE_MEMORY:.1f}", memory // 256, memory // 1_024
        name = str(user or "root")
        cells = name, entry.pid, *usage, "?", state, start, "00:00:00", command, entry.name
        lines.append(layout.format(*cells, name, int(entry.pid != 1), 0, start, command))
    print_lines(call, lines)
    return int(len(lines) == 1)


def select(call: Call, word: str, options: dict[str, str]) -> list[Running]:
    """Return the processes that an operand names."""
    processes = processes_of(call)
    if call.name == "kill":
        return [process for process in processes if str(process.pid) == word]
    if call.name in ("killall", "pidof") or "x" in options:
        return [process for process in processes if process.name == word[:NAME_MAX]]
    if len(word) > NAME_MAX and "f" not in options and "|" not in word:
        call.print_error(
            "pattern that searches for process name longer than 15 characters will result in zero matches"
        )
        complain(call, f"Try `{call.name} -f' option to match against the complete command line.")
    return [
        process
        for process in processes
        if contains(word, " ".join(process.command) if "f" in options else process.name)
    ]


def format_match(process: Running, options: dict[str, str]) -> str:
    """Return the line of pgrep for a process."""
    if "a" in options:
        return " ".join((str(process.pid), *process.command))
    return f"{process.pid} {process.name}" if "l" in options else str(process.pid)


@PROGRAMS.register_like(SYSTEM, "pgrep pidof")
def pgrep(call: Call) -> int:
    """pgrep and pidof"""
    options, words = call.options, call.operands
    lines = [format_match(process, options) for word in words for process in select(call, word, options)]
    return print_lines(call, [" ".join(lines)] if call.name == "pidof" else lines) if lines else 1


@PROGRAMS.register_like(SYSTEM, "kill killall pkill")
def kill(call: Call) -> Outcome:
    """kill, pkill and killall"""
    if call.memory is not None:
        return 0
    options, words = call.options, call.operands
    signal = signal_name(options.get("signal", "TERM"))
    if signal not in (*SIGNALS, "0") or not words:
        return call.print_error(
            f"{signal}: invalid signal specification" if words else "no process specified", 2
        )
    targets: list[Running] = []
    for word in words:
        targets += (selected := select(call, word, options))
        if not selected and not call.tasks.signal(parse_count(word, 0), signal):
            call.task.has_failed = True
            if call.name != "pkill":
                complain(
                    call,
                    f"bash: kill: ({word}) - No such process"
                    if call.name == "kill"
                    else f"{word}: no process found",
                )
    return (
        act(call, [partial(send_signal, host_of(call).machine, target, signal) for target in targets])
        if targets
        else 0
    )


def send_signal(machine: Machine, target: Running, signal: str) -> None:
    if target.component:
        if signal == "KILL":
            machine.exit(target.component, KILLED)
        elif signal in TERMINATING_SIGNALS:
            machine.terminate(target.component)
        elif signal in ("STOP", "CONT"):
            (machine.freeze if signal == "STOP" else machine.thaw)(target.component)
    elif target.container and target.container.process.state == RUNNING:
        (sandbox, process), why = target.container, f"it got SIG{signal}"
        containers = machine.component("containers", Containers)
        if signal == "KILL":
            containers.kill(sandbox, process, why)
        elif signal in ("STOP", "CONT"):
            containers.set_frozen(sandbox, process, signal == "STOP")
        elif signal in TERMINATING_SIGNALS and process.is_program:
            containers.programs.signal(sandbox, process, why)
        elif signal in TERMINATING_SIGNALS and process.image.stops is not None:
            containers.stop(sandbox.uid, process.container, process.image.stops + 1, why)


@PROGRAMS.register_like(SYSTEM, "free")
def free(call: Call) -> int:
    """free"""
    options = call.options
    containers = host_of(call).machine.component("containers", Containers)
    charge(10 + 2 * len(containers.sandboxes))
    available = max(containers.available_memory(), 0)
    swap = 1_024 * sum(read_swaps(call.files).values())
    unit = 1_024 ** (3 if "g" in options else 2 if "m" in options else 1)
    rows = [["", "total", "used", "free", "shared", "buff/cache", "available"]]
    for title, sizes in (
        ("Mem:", [containers.total_memory, containers.total_memory - available, available, 0, 0, available]),
        ("Swap:", [swap, 0, swap]),
    ):
        short = [f"{short_size(size)}i" if size else "0B" for size in sizes]
        rows.append([title, *(short if "h" in options else (str(size // unit) for size in sizes))])
    return print_lines(
        call, [f"{title:8}" + "".join(f"{cell:>12}" for cell in cells) for title, *cells in rows]
    )


@PROGRAMS.register_like(SYSTEM, "uptime")
def uptime(call: Call) -> int:
    """uptime"""
    date, up = call.host.date(call.tasks.now), (call.tasks.now - systemd_of(call).booted) // minutes(1)
    return print_lines(call, [f" {date:%H:%M:%S} up {up} min,  1 user,  load average: 0.10, 0.08, 0.05"])


@PROGRAMS.register(
    "reboot poweroff",
    "-f|--force",
    lacks="-dnpw halt no-sync no-wall no-wtmp poweroff reboot wtmp-only",
    dialect=GETOPT,
)
@PROGRAMS.register("shutdown", "-h -P|--poweroff -r|--reboot", lacks="-cHk halt no-wall show", dialect=GETOPT)
def reboot(call: Call) -> Outcome:
    """reboot, poweroff and shutdown"""
    options, words = call.options, call.operands
    if call.name == "shutdown" and words != ["now"]:
        return call.print_error("[simulated] these work: reboot, poweroff, shutdown [-r] now")
    return act(call, [partial(shut_down, host_of(call).machine, call.name == "reboot" or "r" in options)])


def shut_down(machine: Machine, starts_again: bool) -> None:
    machine.power_off()
    if starts_again:
        world = machine.world
        world.schedule(REBOOT_TIME, world, partial(boot, machine), machine.starts, world.because)


def boot(machine: Machine, starts: int) -> None:
    """Switch a machine on, unless it was removed or started in the meantime."""
    if machine.world.machines.get(machine.name) is machine and machine.starts == starts:
        machine.power_on()
