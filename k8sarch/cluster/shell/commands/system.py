"""Commands about the machine, its processes and the time."""

import re
import shlex
from datetime import timedelta

from ...kernel.cost import charge
from ..call import MARK, Call, NotSimulated, Outcome, Program, count_of
from ..signals import signal_name
from ..task import Task
from .conditions import test
from .control import SHELLS, fail, locate, run_limited, shell, sleep, succeed
from .lines import joined, lines_of

CLEAR_SCREEN = "\x1b[H\x1b[2J"
MEMORY = 8 * 1024 * 1024  # KiB that `free` shows


def date(call: Call) -> int:
    """date"""
    options, words = call.options("dr")
    moment = call.host.date(call.tasks.now)
    if words and not words[0].startswith("+"):
        return call.print_error(f"invalid date '{words[0]}'")
    if options.get("d", "").startswith("@") and options["d"][1:].isdecimal():
        moment = moment.replace(year=1970, month=1, day=1, hour=0, minute=0, second=0, microsecond=0)
        moment += timedelta(seconds=min(int(options["d"][1:12]), 10**10))
    elif options.get("d", "now") != "now":
        raise NotSimulated("a date other than @SECONDS")
    if "I" in options:
        call.print(moment.strftime("%Y-%m-%d") + "\n")
        return 0
    template = words[0][1:200].replace("\0", "") if words else "%a %b %e %H:%M:%S UTC %Y"
    charge(20 + len(template))
    known = {
        "%s": str(int(moment.timestamp())), "%N": f"{moment.microsecond:06}000", "%R": "%H:%M",
        "%T": "%H:%M:%S",
        "%F": "%Y-%m-%d", "%D": "%m/%d/%y", "%Z": "UTC", "%z": "+0000", "%n": "\n", "%t": "\t", "%%": "%%",
        "%e": f"{moment.day:2}", "%k": f"{moment.hour:2}", "%3N": f"{moment.microsecond // 1000:03}",
    }  # fmt: skip
    text = re.sub(r"%3N|%.", lambda found: known.get(found[0], found[0]), template)
    usual = r"%(?![aAbBdHIjmMpSyYu%])"
    call.print(moment.strftime(re.sub(usual, "%%", text)) + "\n")
    return 0


def hostname(call: Call) -> int:
    """hostname"""
    options, _ = call.options()
    name = call.host.hostname
    if "f" in options or "--fqdn" in options:
        hosts = (line.split() for line in lines_of(call.files.read("/etc/hosts")))
        name = next((names[0] for _, *names in filter(None, hosts) if name in names), name)
    call.print((call.host.ip if "i" in options or "I" in options else name) + "\n")
    return 0


def environment(call: Call) -> Outcome:
    """env and printenv"""
    words = list(call.arguments)
    if call.name == "printenv" and words:
        values = list(map(call.task.environment().get, words))
        call.print(joined([value for value in values if value is not None]))
        return int(None in values)
    while words and (words[0].startswith("-") or re.match(r"\w+=", words[0])):
        name, _, value = words.pop(0).partition("=")
        if not name.startswith("-"):
            call.task.remember(name, value)
            call.task.exported[name] = None
        elif name != "--":
            raise NotSimulated(f"the option {name}")
    if words:
        return words
    call.print(joined([f"{name}={value}" for name, value in call.task.environment().items()]))
    return 0


def identity(call: Call) -> int:
    """id"""
    options, _ = call.options()
    user = call.host.user
    for letter, numbers in (("u", (user.id,)), ("g", (user.group,)), ("G", user.groups)):
        if letter in options:
            call.print(" ".join(name_of(each) if "n" in options else str(each) for each in numbers) + "\n")
            return 0
    groups = ",".join(map(with_name, user.groups))
    call.print(f"uid={with_name(user.id)} gid={with_name(user.group)} groups={groups}\n")
    return 0


def name_of(number: int) -> str:
    """The name of a user or group; the files of an image name only root."""
    return str(number) if number else "root"


def with_name(number: int) -> str:
    """A user or group as id prints it."""
    return str(number) if number else "0(root)"


def who(call: Call) -> int:
    """whoami"""
    if user := call.host.user.id:
        text = "unknown uid" if call.host.is_busybox else "cannot find name for user ID"
        return call.print_error(f"{text} {user}")
    call.print("root\n")
    return 0


def kill(call: Call) -> int:
    """kill and killall"""
    name, words = "TERM", list(call.arguments)
    while words and words[0].startswith("-"):
        option = words.pop(0)[1:]
        name = (words.pop(0) if words else "TERM") if option in ("s", "n") else option
    name = signal_name(name)
    status = 0
    for word in words:
        charge(len(call.tasks.tasks))
        if call.name == "kill":
            targets = [int(word)] if word.isdecimal() and len(word) < 10 else []
        else:
            targets = [task.number for task in call.tasks.tasks.values() if word in program_names(task)]
        if not targets and call.name != "kill":
            status = call.print_error(f"{word}: no process killed")
        elif not targets or not send_all(call, targets, name):
            status = call.print_error(f"can't kill pid {word}: No such process")
    return status if words else call.print_error("you need to specify whom to kill")


def send_all(call: Call, targets: list[int], name: str) -> bool:
    """Send a signal to tasks. Returns whether all were there."""
    found = [call.tasks.signal(target, name) for target in targets]
    return False not in found


def program_names(task: Task) -> list[str]:
    """Return the names by which killall and pidof find a task."""
    return [task.name, task.command.arguments[0] if task.command is not None else ""]


def find_processes(call: Call) -> int:
    """pidof and pgrep"""
    _, words = call.options("u")
    charge(len(call.tasks.tasks))
    wanted = frozenset(words)
    numbers = [task.number for task in call.tasks.tasks.values() if wanted & set(program_names(task))]
    numbers = [number for number in numbers if number != call.task.number]
    separator = " " if call.name == "pidof" else "\n"
    call.print((separator.join(str(number) for number in numbers) + "\n") if numbers else "")
    return int(not numbers)


def system_name(call: Call) -> int:
    """uname"""
    options, _ = call.options()
    names = {"s": "Linux", "n": call.host.hostname, "r": "6.12.0", "m": "x86_64", "o": "GNU/Linux"}
    letters = "snrmo" if "a" in options else [letter for letter in names if letter in options] or "s"
    call.print(" ".join(names[letter] for letter in letters) + "\n")
    return 0


def print_fixed(call: Call) -> int:
    """free, uptime, nproc and others that show a machine of 4 processors and 8 GiB"""
    up, clock = call.tasks.now // 60_000_000, call.host.date(call.tasks.now)
    texts = {
        "free": "              total        used        free      shared  buff/cache   available\n"
        f"Mem:        {MEMORY}     1024000     6000000        1000     1364608     7000000\n",
        "mount": "overlay on / type overlay (rw,relatime)\nproc on /proc type proc (rw,relatime)\n",
        "nproc": "4\n",
        "uptime": f" {clock:%H:%M:%S} up {up} min,  0 users,  load average: 0.10, 0.08, 0.05\n",
        "arch": "x86_64\n",
        "tty": "not a tty\n",
    }
    if call.name in ("free", "mount", "uptime"):
        call.print_error(f"{MARK} This is typical output, and not that of this container.")
    call.print(texts[call.name])
    return int(call.name == "tty")


def run_rest(call: Call) -> Outcome:
    """nohup, nice, time and others: run their operands as a command"""
    _, words = call.options("neio", until_operand=True)
    return (words[1:] if call.name in ("su-exec", "gosu") else words) or 0


def watch(call: Call) -> Outcome:
    """watch: every two seconds, or as -n says"""
    options, words = call.options("n", until_operand=True)
    period = max(count_of(options.get("n", ""), 2), 1)
    command = " ".join(words)
    heading = shlex.quote(f"{CLEAR_SCREEN}Every {period}.0s: {command}\n")
    return ["sh", "-c", f"while true; do echo {heading}; {command}; sleep {period}; done"] if words else 1


SYSTEM: dict[str, Program] = {
    **dict.fromkeys(SHELLS, shell),
    "true": succeed,
    "false": fail,
    **dict.fromkeys(("test", "["), test),
    "which": locate,
    "sleep": sleep,
    "timeout": run_limited,
    "date": date,
    "hostname": hostname,
    **dict.fromkeys(("env", "printenv"), environment),
    "id": identity,
    "whoami": who,
    **dict.fromkeys(("kill", "killall", "pkill"), kill),
    **dict.fromkeys(("pidof", "pgrep"), find_processes),
    "uname": system_name,
    **dict.fromkeys(("free", "mount", "nproc", "uptime", "arch", "tty"), print_fixed),
    **dict.fromkeys(
        ("nohup", "nice", "time", "setsid", "stdbuf", "tini", "dumb-init", "su-exec", "gosu"), run_rest
    ),
    "watch": watch,
}
