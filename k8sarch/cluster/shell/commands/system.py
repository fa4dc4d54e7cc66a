"""Commands about the machine, its processes and the time."""

from __future__ import annotations

import re
import shlex
from datetime import timedelta
from typing import TYPE_CHECKING

from ...kernel.cost import charge
from ..call import MARK, Call, NotSimulated, Outcome, parse_count
from ..dialects import (
    ALWAYS_STATUS_2,
    BUSYBOX,
    GETOPT,
    GNU_OR_NO_OPTIONS,
    GNU_OR_USAGE,
    LETTERS_ONLY,
    Dialect,
)
from ..options import Programs
from ..signals import signal_name
from ..task import Task
from .conditions import test
from .control import EXTERNAL, fail, succeed
from .lines import join_lines, split_lines

if TYPE_CHECKING:
    from ..tasks import Tasks

CLEAR_SCREEN = "\x1b[H\x1b[2J"
MEMORY_KIB = 8 * 1024 * 1024  # KiB that `free` shows
KILL = Dialect(
    "{shell}: line 1: kill: {rest}: invalid signal specification",
    in_busybox=Dialect("{program}: bad signal name '{rest}'"),
)
USER_SWITCHER = Dialect("Usage: {program} user-spec command [args]")
SYSTEM = Programs()


@SYSTEM.register(
    "date",
    "-d|--date= -u|--utc|--universal -I[=]|--iso-8601[=]",
    lacks="-fRrs debug file reference resolution rfc set",
)
def date(call: Call) -> int:
    """date"""
    options, words = call.options, call.operands
    moment = call.host.date(call.tasks.now)
    if words and not words[0].startswith("+"):
        return call.print_error(f"invalid date '{words[0]}'")
    if options.get("d", "").startswith("@") and options["d"][1:].isdecimal():
        moment = moment.replace(year=1970, month=1, day=1, hour=0, minute=0, second=0, microsecond=0)
        moment += timedelta(seconds=min(int(options["d"][1:12]), 10**10))
    elif options.get("d", "now") != "now":
        raise NotSimulated("a date other than @SECONDS")
    if options.get("I") not in (None, "", "date"):
        raise NotSimulated(f"the format {options['I']} of -I")
    if "I" in options:
        call.print(moment.strftime("%Y-%m-%d") + "\n")
        return 0
    template = words[0][1:200].replace("\0", "") if words else "%a %b %e %H:%M:%S UTC %Y"
    charge(20 + len(template))
    directives = {
        "%s": str(int(moment.timestamp())), "%N": f"{moment.microsecond:06}000", "%R": "%H:%M",
        "%T": "%H:%M:%S",
        "%F": "%Y-%m-%d", "%D": "%m/%d/%y", "%Z": "UTC", "%z": "+0000", "%n": "\n", "%t": "\t", "%%": "%%",
        "%e": f"{moment.day:2}", "%k": f"{moment.hour:2}", "%3N": f"{moment.microsecond // 1000:03}",
    }  # fmt: skip
    text = re.sub(r"%3N|%.", lambda directive: directives.get(directive[0], directive[0]), template)
    unsupported = r"%(?![aAbBdHIjmMpSyYu%])"
    call.print(moment.strftime(re.sub(unsupported, "%%", text)) + "\n")
    return 0


@SYSTEM.register(
    "hostname",
    "-I|--all-ip-addresses -f|--fqdn|--long -i|--ip-address -s|--short",
    lacks="-AabdFy alias all-fqdns boot domain file nis yp",
    status=255,
)
def hostname(call: Call) -> int:
    """hostname"""
    options = call.options
    name = call.host.hostname
    if "f" in options:
        hosts = (line.split() for line in split_lines(call.files.read("/etc/hosts")))
        name = next((names[0] for _, *names in filter(None, hosts) if name in names), name)
    call.print((call.host.ip if "i" in options or "I" in options else name) + "\n")
    return 0


@SYSTEM.register(
    "env",
    lacks="-0CiSuv block-signal chdir debug default-signal ignore list-signal-handling null split-string "
    "unset",
    status=125,
    until_operand=True,
)
@SYSTEM.register("printenv", lacks="-0 null", status=2)
def environment(call: Call) -> Outcome:
    """env and printenv"""
    words = call.operands
    if call.name == "printenv" and words:
        values = list(map(call.task.environment().get, words))
        call.print(join_lines([value for value in values if value is not None]))
        return int(None in values)
    if words[:1] == ["-"]:
        raise NotSimulated("the option -")
    while words and re.match(r"\w+=", words[0]):
        name, _, value = words.pop(0).partition("=")
        call.task.remember(name, value)
        call.task.exported[name] = None
    if words:
        return words
    call.print(join_lines([f"{name}={value}" for name, value in call.task.environment().items()]))
    return 0


@SYSTEM.register("id", "-G|--groups -g|--group -n|--name -u|--user", lacks="-arZz context real zero")
def print_identity(call: Call) -> int:
    """id"""
    options = call.options
    user = call.host.user
    for letter, numbers in (("u", (user.id,)), ("g", (user.group,)), ("G", user.groups)):
        if letter in options:
            call.print(
                " ".join(name_of(number) if "n" in options else str(number) for number in numbers) + "\n"
            )
            return 0
    groups = ",".join(map(format_id, user.groups))
    call.print(f"uid={format_id(user.id)} gid={format_id(user.group)} groups={groups}\n")
    return 0


def name_of(number: int) -> str:
    """The name of a user or group; the files of an image name only root."""
    return str(number) if number else "root"


def format_id(number: int) -> str:
    """A user or group as id prints it."""
    return str(number) if number else "0(root)"


@SYSTEM.register("whoami", dialect=GNU_OR_USAGE)
def whoami(call: Call) -> int:
    """whoami"""
    if user := call.host.user.id:
        text = "unknown uid" if call.host.is_busybox else "cannot find name for user ID"
        return call.print_error(f"{text} {user}")
    call.print("root\n")
    return 0


@SYSTEM.register("kill", "--signal|-s|-n|-SIGNAL=", lacks="-Llq list queue table", dialect=KILL)
@SYSTEM.register(
    "killall",
    "--signal|-s|-SIGNAL= -e|--exact -q|--quiet -w|--wait",
    lacks="-gIilnoruVvyZ context ignore-case interactive list ns older-than process-group regexp user "
    "verbose younger-than",
    dialect=Dialect("Usage: killall [OPTION]... [--] NAME...", in_busybox=KILL.in_busybox),
)
@SYSTEM.register(
    "pkill",
    "--signal|-SIGNAL= -f|--full -n|--newest -o|--oldest -u|--euid= -x|--exact",
    lacks="-AceFGghiLOPqrstUV cgroup count echo group ignore logpidfile ns nslist older parent pgroup "
    "pidfile queue runstates session terminal uid",
    status=2,
)
def kill(call: Call) -> int:
    """kill, killall and pkill"""
    if not call.operands:
        return call.print_error("you need to specify whom to kill")
    return max(kill_named(call, call.tasks, word) for word in call.operands)


def kill_named(call: Call, tasks: Tasks, word: str) -> int:
    """Send the signal of a command to those of `tasks` that one operand names. Return the exit status."""
    charge(len(tasks.tasks))
    if call.name == "kill":
        targets = [int(word)] if word.isdecimal() and len(word) < 10 else []
    else:
        targets = [task.number for task in tasks.tasks.values() if word in program_names(task)]
    if not targets and call.name != "kill":
        return call.print_error(f"{word}: no process killed")
    signal = signal_name(call.options.get("signal", "TERM"))
    signalled = [target for target in targets if tasks.signal(target, signal)]
    if not targets or signalled != targets:
        return call.print_error(f"can't kill pid {word}: No such process")
    return 0


def program_names(task: Task) -> list[str]:
    """Return the names by which killall and pidof find a task."""
    return [task.name, task.command.arguments[0] if task.command is not None else ""]


@SYSTEM.register(
    "pgrep",
    "-a|--list-full -f|--full -l|--list-name -u|--euid= -x|--exact",
    lacks="-AcdFGghiLnOoPrstUVvw cgroup count delimiter group ignore inverse lightweight logpidfile newest "
    "ns nslist older oldest parent pgroup pidfile runstates session terminal uid",
    status=2,
)
@SYSTEM.register("pidof", "-x", lacks="-cdnoqsz", dialect=Dialect("", in_busybox=BUSYBOX))
def find_processes(call: Call) -> int:
    """pidof and pgrep"""
    words = call.operands
    charge(len(call.tasks.tasks))
    names = frozenset(words)
    numbers = [task.number for task in call.tasks.tasks.values() if names & set(program_names(task))]
    numbers = [number for number in numbers if number != call.task.number]
    separator = " " if call.name == "pidof" else "\n"
    call.print((separator.join(str(number) for number in numbers) + "\n") if numbers else "")
    return int(not numbers)


@SYSTEM.register(
    "uname",
    "-a|--all -m|--machine -n|--nodename -o|--operating-system -r|--kernel-release -s|--kernel-name",
    lacks="-ipv hardware-platform kernel-version processor",
)
def uname(call: Call) -> int:
    """uname"""
    options = call.options
    names = {"s": "Linux", "n": call.host.hostname, "r": "6.12.0", "m": "x86_64", "o": "GNU/Linux"}
    letters = "snrmo" if "a" in options else [letter for letter in names if letter in options] or "s"
    call.print(" ".join(names[letter] for letter in letters) + "\n")
    return 0


@SYSTEM.register(
    "free",
    "-g|--gibi -h|--human -k|--kibi -m|--mebi",
    lacks="-bclstVvw bytes committed count giga kilo lohi mega pebi peta seconds si tebi tera total wide",
    dialect=GNU_OR_USAGE,
)
@SYSTEM.register(
    "mount",
    "-a|--all -B|--bind -l|--show-labels -n|--no-mtab -o|--options= -r|--read-only -R|--rbind -t|--types= "
    "-v|--verbose -w|--rw|--read-write --make-shared --make-rshared --make-private",
    lacks="-cFfhiLMmNOTUV fake fork fstab internal-only label make mkdir move namespace no-canonicalize "
    "options source target test-opts uuid",
    dialect=GNU_OR_NO_OPTIONS,
)
@SYSTEM.register("nproc", "--all", lacks="ignore")
@SYSTEM.register("uptime", lacks="-hpsV pretty since")
@SYSTEM.register("arch", dialect=GNU_OR_NO_OPTIONS)
@SYSTEM.register("tty", "-s|--silent|--quiet", dialect=ALWAYS_STATUS_2)
def print_fixed(call: Call) -> int:
    """free, uptime, nproc and others that show a machine of 4 processors and 8 GiB"""
    uptime_minutes, clock = call.tasks.now // 60_000_000, call.host.date(call.tasks.now)
    texts = {
        "free": "              total        used        free      shared  buff/cache   available\n"
        f"Mem:        {MEMORY_KIB}     1024000     6000000        1000     1364608     7000000\n",
        "mount": "overlay on / type overlay (rw,relatime)\nproc on /proc type proc (rw,relatime)\n",
        "nproc": "4\n",
        "uptime": f" {clock:%H:%M:%S} up {uptime_minutes} min,  0 users,  load average: 0.10, 0.08, 0.05\n",
        "arch": "x86_64\n",
        "tty": "not a tty\n",
    }
    if call.name in ("free", "mount", "uptime"):
        call.print_error(f"{MARK} This is typical output, and not that of this container.")
    call.print(texts[call.name])
    return int(call.name == "tty")


@SYSTEM.register("nohup", status=125, until_operand=True)
@SYSTEM.register("nice", "-n|--adjustment|-NUMBER=", status=125, until_operand=True)
@SYSTEM.register(
    "time",
    "-p|--portability -q|--quiet -v|--verbose",
    lacks="-afhoV append format output",
    status=125,
    until_operand=True,
)
@SYSTEM.register("setsid", "-c|--ctty -f|--fork -w|--wait", lacks="-hV", until_operand=True)
@SYSTEM.register("stdbuf", "-e|--error= -i|--input= -o|--output=", status=125, until_operand=True)
@SYSTEM.register("tini", "-g -s -v -w -e= -p=", lacks="-hl", dialect=LETTERS_ONLY, until_operand=True)
@SYSTEM.register(
    "dumb-init",
    "-c|--single-child -v|--verbose -r|--rewrite=",
    lacks="-hV",
    dialect=GETOPT,
    until_operand=True,
)
@SYSTEM.register("gosu", dialect=USER_SWITCHER, until_operand=True)
@SYSTEM.register("su-exec", dialect=USER_SWITCHER, status=0, until_operand=True)
def run_rest(call: Call) -> Outcome:
    """nohup, nice, time and others: run their operands as a command"""
    words = call.operands
    return (words[1:] if call.name in ("su-exec", "gosu") else words) or 0


@SYSTEM.register(
    "watch",
    "-b|--beep -c|--color -d|--differences[=] -n|--interval= -p|--precise -t|--no-title -w|--no-wrap "
    "-x|--exec",
    lacks="-eghqv chgexit equexit errexit",
    until_operand=True,
)
def watch(call: Call) -> Outcome:
    """watch: every two seconds, or as -n says"""
    options, words = call.options, call.operands
    period = max(parse_count(options.get("n", ""), 2), 1)
    command = " ".join(words)
    heading = shlex.quote(f"{CLEAR_SCREEN}Every {period}.0s: {command}\n")
    return ["sh", "-c", f"while true; do echo {heading}; {command}; sleep {period}; done"] if words else 1


SYSTEM |= {**EXTERNAL, "true": succeed, "false": fail, "test": test, "[": test}
