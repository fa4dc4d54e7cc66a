"""How the tools of a machine print, follow logs, and act on processes."""

from collections.abc import Callable, Sequence
from functools import partial

from ...kernel.clock import Duration, Instant, seconds
from ...kernel.cost import charge, meter
from ...shell.call import Call, Later, Outcome, Pause
from ...shell.commands.text import cat
from ...shell.dialects import Dialect
from ...shell.options import Programs
from ...shell.patterns import compile_regex, search
from ..host import host_of

ACTION_COST = 10_000  # for the work that a restart causes elsewhere
FOLLOW_PERIOD = seconds(1)
UNITS = (("day", 86_400), ("hour", 3_600), ("minute", 60), ("second", 1))
PROGRAMS = Programs()


def complain(call: Call, text: str, status: int = 1) -> int:
    """Write a line to the standard error, without the name of the command. Returns the exit status."""
    call.tasks.write(call.task, 2, f"{text}\n")
    return status


def print_lines(call: Call, lines: Sequence[str]) -> int:
    """Print lines, and return 0."""
    charge(len(lines))
    call.print("".join(f"{line}\n" for line in lines))
    return 0


def act(call: Call, actions: Sequence[Callable[[], object]]) -> Pause:
    """Start or stop processes after this step, whose budget could interrupt that. The command is then called
    again, with the list of the results as its memory."""
    charge(ACTION_COST + 500 * len(actions))
    later = Later()
    later.task = call.task
    host_of(call).terminal.after(0, partial(carry_out, call, later), actions)
    return Pause(None, later)


def carry_out(call: Call, later: Later, actions: Sequence[Callable[[], object]]) -> None:
    host, before, results = host_of(call), meter.spent, []
    host.script.check_sessions()
    if call.task.number not in call.tasks.tasks:
        return
    for action in actions:
        host.machine.world.because = host.script.because
        results.append(action())
    call.tasks.credit.spend(meter.spent - before)
    later.arrive(results)
    host.script.resume()


def follow(call: Call, lines: Sequence[tuple[Instant, str]], count: int) -> Pause:
    """Print the last `count` lines of a log, and in later calls the new ones."""
    charge(len(lines) // 10)
    start = max(len(lines) - count, 0)
    if call.memory is not None:
        at, seen = call.memory
        start = sum(line[0] < at for line in lines) + seen
    print_lines(call, [text for _, text in lines[start:]])
    last = lines[-1][0] if lines else 0
    return Pause(FOLLOW_PERIOD, (last, sum(line[0] == last for line in lines)))


def largest_unit(duration: Duration) -> tuple[int, str]:
    """Return (2, "minute") for 150 seconds."""
    whole = max(duration // seconds(1), 0)
    return next(((whole // size, unit) for unit, size in UNITS if whole >= size), (0, "second"))


@PROGRAMS.register(
    "less pager",
    "-F -i -n -r -R|--RAW-CONTROL-CHARS -S|--chop-long-lines -X",
    lacks="-?AaBbCcDdEefGghIJjKkLMmNOoPpQqsTtUuVWwxyz LINE-NUMBERS follow-name ignore-case no-init pattern "
    "quit",
    dialect=Dialect('There is no {name} option ("less --help" for help)', status=0),
)
@PROGRAMS.register(
    "more",
    "-d|--silent -f|--logical",
    lacks="-cehlnpsuV clean-print exit-on-eof lines no-pause plain print-over squeeze",
)
def page(call: Call) -> Outcome:
    """less and more: the terminal can scroll, so they print everything"""
    return cat(call)


@PROGRAMS.register_unparsed("vi vim nano code")
def no_editor(call: Call) -> int:
    """vi, nano and others"""
    return call.print_error("the editor needs a line of its own, with one file: vi FILE")


def contains(pattern: str, text: str) -> bool:
    """Return whether an extended regular expression matches a part of the text. Raises BadPattern."""
    return not pattern or search(compile_regex(pattern), text) is not None
