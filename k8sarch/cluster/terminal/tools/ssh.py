"""ssh and scp.

The page sends each line of a session as `ssh MACHINE -S NAME LINE`. Lines with the same name share their
variables and current directory, and `-M` begins a new session.

Source: OpenSSH, ssh(1) and scp(1).

Simplified: ssh needs no key, and logs everyone in as root. It reports at once that a machine does not answer,
and notices a lost connection within two seconds. A job in the background ends with its line of the terminal.
"""

import posixpath

from ...cni.address_plan import node_address
from ...kernel.cost import charge
from ...kernel.files import FileFault, Files
from ...kernel.machine import Machine
from ...kernel.world import World
from ...shell.call import Call, Outcome
from ...shell.commands.files import copy_tree
from ...shell.dialects import Dialect
from ...shell.options import Programs, Syntax
from ...shell.parser import parse
from ...shell.patterns import matches
from ...shell.words import SyntaxFault
from ..host import HOME, host_of
from .calls import complain
from .log_files import FilesWithLogs

FAILED = 255
SESSIONS_MAX = 16  # of one line
CONNECTION_COST = 200
SSH = Syntax(
    "-4 -A -a -C -K -k -M -n -q -T -t -v -X -x -Y -c= -F= -i= -J= -l= -o= -p= -S=",
    lacks="-6BbDEefGgILmNOPQRsVWwy",
    dialect=Dialect(
        "unknown option -- -",
        "unknown option -- {name}",
        "option requires an argument -- {name}",
        status=FAILED,
    ),
    until_operand=True,
)
PROGRAMS = Programs()


@PROGRAMS.register_unparsed("ssh")
def ssh(call: Call) -> Outcome:
    """ssh"""
    if call.memory is not None:
        return call.memory.resume(call)
    script = host_of(call).script
    options, words = SSH.parse(call, call.arguments)
    if not words:
        return complain(call, "usage: ssh [options] destination [command [argument ...]]", FAILED)
    destination = words[0]
    later_options, words = SSH.parse(call, words[1:])
    options.update(later_options)
    name = f"{destination[:40]} {options['S'][:40]}" if "S" in options else ""
    if "M" in options:
        script.shell.logins.pop(name, None)
    machine = reach_machine(call, destination)
    if machine is None:
        script.directory = "" if name else script.directory
        return FAILED
    if not words and call.task.sinks[0] is None:
        return call.print_error(f"a session needs a line of its own: ssh {machine.name}", FAILED)
    if len(script.sessions) >= SESSIONS_MAX:
        return complain(call, "kex_exchange_identification: read: Connection reset by peer", FAILED)
    try:
        code = parse(" ".join(words) or "bash")
    except SyntaxFault as fault:
        return complain(call, f"bash: {fault}", 2)
    if "n" in options:
        call.task.sinks = [None, *call.task.sinks[1:]]
    return script.connect(call, machine, code, name).resume(call)


@PROGRAMS.register(
    "scp",
    "-C -p -q -r -F= -i= -J= -l= -o= -P=",
    lacks="-346ABcDORSsTvX",
    dialect=Dialect("scp: unknown option -- -", "scp: unknown option -- {name}"),
)
def scp(call: Call) -> int:
    """scp"""
    options, words = call.options, call.operands
    if len(words) < 2:
        return complain(call, "usage: scp [-pqr] source ... target")
    ends = []
    for word in words:
        if (end := locate(call, word)) is None:
            return call.print_error("Connection closed", FAILED)
        ends.append(end)
    target, destination = ends.pop()
    sources = [(files, path) for files, pattern in ends for path in expand(files, pattern)]
    is_folder, status = target.is_directory(destination), 0
    if not is_folder and (len(sources) > 1 or words[-1].endswith("/")):
        return call.print_error(f"{destination}: No such file or directory")
    for files, path in sources:
        name = posixpath.basename(path)
        target_path = posixpath.join(destination, name) if is_folder else destination
        if not files.exists(path):
            status = call.print_error(f"{path}: No such file or directory")
        elif files.is_directory(path) and "r" not in options:
            status = call.print_error(f"{path}: not a regular file")
        else:
            try:
                copy_tree(files, path, target, target_path)
            except FileFault as fault:
                return call.print_error(f'dest open "{target_path}": {fault}')
            if "q" not in options and files.is_file(path):
                call.print(f"{name:45} 100% {files.size(path):4}     5.5MB/s   00:00\n")
    return status


def locate(call: Call, word: str) -> tuple[Files, str] | None:
    """Return the files and the path that an operand of scp names, or None without a connection."""
    host, colon, path = word.partition(":")
    if not colon or "/" in host:
        return call.files, call.path(word)
    machine = reach_machine(call, host)
    path = posixpath.join(HOME, f".{path[1:]}" if path.startswith("~") else path)
    return None if machine is None else (FilesWithLogs(machine), call.path(path))


def expand(files: Files, pattern: str) -> list[str]:
    """Return the paths that match a pattern in their last part, or else the pattern."""
    folder, name = posixpath.split(pattern)
    return [posixpath.join(folder, entry) for entry in files.names(folder) if matches(name, entry)] or [
        pattern
    ]


def find_machine(world: World, host: str) -> Machine | None:
    """Return the machine of the cluster with this name or address."""
    charge(len(world.machines))
    machines = (machine for machine in world.machines.values() if machine.role != "outside")
    return next((machine for machine in machines if host in (machine.name, node_address(machine.name))), None)


def reach_machine(call: Call, destination: str) -> Machine | None:
    """Return the machine for [user@]host, or report why there is no connection."""
    charge(CONNECTION_COST)
    world, host = host_of(call).machine.world, destination.rpartition("@")[2]
    machine = find_machine(world, host)
    if machine is None:
        complain(call, f"ssh: Could not resolve hostname {host}: Name or service not known")
    elif world.is_down(machine.name):
        complain(call, f"ssh: connect to host {host} port 22: No route to host")
    else:
        return machine
    return None
