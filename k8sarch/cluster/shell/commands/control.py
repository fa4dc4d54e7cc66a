"""The commands that are part of the shell, because they change its state."""

from collections.abc import Callable

from ...kernel.clock import seconds
from ...kernel.cost import charge, charge_bytes
from ..arithmetic import ArithmeticFault, evaluate
from ..call import Call, Exit, Outcome, Pause
from ..code import Compiled, ReadScript, Simple, Text
from ..dialects import BUSYBOX, GNU_OR_NO_OPTIONS, Dialect
from ..options import Programs, ProgramT
from ..parser import parse
from ..signals import signal_name
from ..words import SyntaxFault
from .conditions import double_test, test

SHEBANG_MAX = 256  # characters of the first line that Linux reads
LONG_OPTIONS = {"errexit": "e", "nounset": "u", "xtrace": "x"}  # of `set -o`
FLAGS = " ".join(f"-{letter} +{letter}" for letter in "abefhkmnptuvxBCEHPT") + " -o= +o="  # of sh and set
BUILTIN = Dialect(
    unknown="{shell}: 1: {program}: Illegal option --",
    unknown_letter="{shell}: 1: {program}: Illegal option {option}",
    status=2,
    in_busybox=Dialect(
        unknown="{shell}: {program}: line 0: illegal option --",
        unknown_letter="{shell}: {program}: line 0: illegal option {option}",
        status=2,
    ),
    in_bash=Dialect(
        unknown="{shell}: line 1: {program}: --: invalid option",
        unknown_letter="{shell}: line 1: {program}: {option}: invalid option",
        status=2,
    ),
)
DASH = Dialect(
    unknown="{program}: 0: Illegal option --",
    unknown_letter="{program}: 0: Illegal option {option}",
    status=2,
    in_busybox=Dialect("{program}: bad option '{word}'", "{program}: illegal option {option}", status=2),
)
ZSH = Dialect("zsh: no such option: {name}", "zsh: bad option: {option}")
BASH = Dialect("{program}: {option}: invalid option", status=2)
EXTERNAL = Programs()  # the programs of this module that are files, and not part of the shell
CONTROL = Programs()


def register_builtin(names: str, options: str = "", lacks: str = "") -> Callable[[ProgramT], ProgramT]:
    """Return a decorator that registers a command of the shell with its options."""
    return CONTROL.register(names, options, lacks=lacks, dialect=BUILTIN, until_operand=True)


@EXTERNAL.register("sh ash dash", f"{FLAGS} -c -i -l|--login -s", dialect=DASH, until_operand=True)
@EXTERNAL.register(
    "bash",
    f"{FLAGS} -c -i -l|--login -s -r -O= +O= --noediting --noprofile --norc --posix --verbose",
    lacks="-D debug debugger dump init-file pretty-print rcfile restricted",
    dialect=BASH,
    until_operand=True,
)
@EXTERNAL.register("zsh", f"{FLAGS} -c -i -l|--login -s", dialect=ZSH, until_operand=True)
def shell(call: Call) -> Outcome:
    """sh: run a command line, a script, or the standard input."""
    arguments, flags = call.operands, read_flags(call)
    name = call.name
    if "c" in call.options:
        if not arguments:
            return call.print_error("-c requires an argument", 2)
        script = arguments.pop(0)
        if arguments:
            name = arguments.pop(0)
    elif arguments:
        name = arguments.pop(0)
        if not call.files.is_file(call.path(name)):
            if call.may_exist(name):
                return [call.path(name), *arguments]
            return call.print_error(f"can't open '{name}': No such file or directory", 2)
        script = call.files.read(call.path(name))
    else:
        replace_by(call, Compiled((ReadScript(),)), call.name, [], flags)
        return None
    try:
        code = parse(script)
    except SyntaxFault as fault:
        return call.print_error(str(fault), 2)
    replace_by(call, code, name, arguments, flags)
    return None


def read_flags(call: Call, prefix: str = "") -> str:
    """Return which of the flags e, u and x a command sets, or with the prefix "+", which it clears."""
    long_flags = [LONG_OPTIONS.get(name) for name in call.options.getlist(f"{prefix}o")]
    return "".join(flag for flag in "eux" if f"{prefix}{flag}" in call.options or flag in long_flags)


def run_script(call: Call) -> Outcome:
    """Run a file as a program."""
    word = call.word
    text = call.files.read(call.path(word))
    first = text[:SHEBANG_MAX].partition("\n")[0]
    interpreter = first[2:].split() if first.startswith("#!") else ["sh"]
    if interpreter and interpreter[0].endswith("/env"):
        interpreter = interpreter[1:]
    return [*(interpreter or ["sh"]), call.path(word), *call.arguments]


def replace_by(call: Call, code: Compiled, name: str, arguments: list[str], flags: str) -> None:
    """Run `code` in a new shell: in this task if the command replaced its shell, otherwise in a child."""
    task = call.task
    environment = task.environment()
    shell = task
    if not task.is_replaced:
        shell = call.tasks.fork(task, (), list(task.sinks))
        task.waits, task.awaited = [shell.number], shell.number
    call.tasks.become(shell, code)
    shell.name, shell.arguments, shell.options = name, arguments, flags
    shell.variables, shell.exported = environment, dict.fromkeys(environment)
    shell.functions, shell.traps, shell.is_bash = {}, {}, call.name == "bash"


@CONTROL.register_unparsed(": true")
@register_builtin("umask", "-p -S")
@register_builtin("ulimit", "-H -S -a -b -c -d -e -f -i -k -l -m -n -p -q -r -s -t -u -v -x")
@register_builtin("shopt", "-o -p -q -s -u")
@register_builtin("disown", "-a -h -r")
@register_builtin("jobs", "-l -n -p -r -s", lacks="-x")
@register_builtin("hash", "-d -l -r -t -p=")
@register_builtin("times")
def succeed(call: Call) -> int:
    """true, `:`, and the commands whose effect is not simulated"""
    return 0


@register_builtin("alias", "-p")
@register_builtin("unalias", "-a")
def alias(call: Call) -> int:
    """alias and unalias. An alias is kept as a function that passes its arguments on."""
    for name, is_set, text in (word.partition("=") for word in call.operands):
        if call.name == "unalias":
            call.task.functions.pop(name, None)
        elif is_set:
            is_recursive = text.split()[:1] == [name]  # as in: alias ls='ls -l'
            call.task.functions[name] = parse(f'{"command " * is_recursive}{text} "$@"')
    return 0


@CONTROL.register_unparsed("false")
def fail(call: Call) -> int:
    """false"""
    return 1


def read_number(call: Call, default: int) -> int:
    """Return the first argument as a number."""
    text = call.arguments[0] if call.arguments else ""
    if not text:
        return default
    if not text.removeprefix("-").isdecimal() or len(text) > 18:
        raise Exit(call.print_error(f"Illegal number: {text}", 2))
    return int(text)


@CONTROL.register_unparsed("exit")
def leave_shell(call: Call) -> int:
    """exit"""
    raise Exit(read_number(call, call.task.status) & 255)


@CONTROL.register_unparsed("return")
def leave_function(call: Call) -> int:
    """return"""
    status = read_number(call, call.task.status)
    frame = call.task.frames[-1]
    while frame.blocks:
        call.tasks.leave(call.task, frame.blocks.pop())
    frame.at = len(frame.code)
    return status


@CONTROL.register_unparsed("break continue")
def leave_loop(call: Call) -> int:
    """break and continue"""
    frame, count = call.task.frames[-1], max(read_number(call, 1), 1)
    loops = [index for index, block in enumerate(frame.blocks) if block.again]
    if not loops:
        return 0
    index = loops[-min(count, len(loops))]
    while len(frame.blocks) > index + 1:
        call.tasks.leave(call.task, frame.blocks.pop())
    block = frame.blocks[index]
    block.status = 0
    frame.at = block.end if call.name == "break" else block.again
    return 0


@register_builtin("cd", "-L -P -e")
def change_folder(call: Call) -> int:
    """cd"""
    target = call.operands[0] if call.operands else call.task.value("HOME") or "/"
    path = call.path(call.task.value("OLDPWD") or "/" if target == "-" else target)
    if not call.files.is_directory(path):
        return call.print_error(f"can't cd to {target}: No such file or directory", 2)
    call.task.variables["OLDPWD"], call.task.variables["PWD"] = call.task.folder, path
    call.task.folder = path
    return 0


@register_builtin("export", "-f -n -p")
@register_builtin("readonly local declare typeset", "-a -A -f -F -g -i -I -l -n -p -r -t -u -x")
def export(call: Call) -> int:
    """export, readonly, local, declare and typeset"""
    if not call.arguments or call.arguments == ["-p"]:
        charge(len(call.task.exported) + sum(map(len, call.task.exported)) // 100)
        call.print(
            "".join(f"export {name}='{value}'\n" for name, value in sorted(call.task.environment().items()))
        )
    for argument in call.operands:
        name, is_assigned, value = argument.partition("=")
        if not name.isidentifier():
            return call.print_error(f"{name}: bad variable name", 2)
        if is_assigned:
            call.task.remember(name, value)
        elif call.name in ("local", "declare"):
            call.task.variables.setdefault(name, "")
        if call.name == "export":
            call.task.exported[name] = None
    return 0


@register_builtin("unset", "-f -n -v")
def unset(call: Call) -> int:
    """unset"""
    for name in call.operands:
        call.task.variables.pop(name, None)
        call.task.exported.pop(name, None)
        call.task.functions.pop(name, None)
    return 0


@register_builtin("set", FLAGS)
def set_options(call: Call) -> int:
    """set"""
    if not call.arguments:
        charge(len(call.task.variables) + sum(map(len, call.task.variables)) // 100)
        call.print("".join(f"{name}='{value}'\n" for name, value in sorted(call.task.variables.items())))
    if call.operands or "--" in call.arguments:
        call.task.arguments = call.operands
    enabled, disabled = read_flags(call), read_flags(call, "+")
    unchanged = "".join(flag for flag in call.task.options if flag not in enabled + disabled)
    call.task.options = unchanged + enabled
    return 0


@CONTROL.register_unparsed("shift")
def shift(call: Call) -> int:
    """shift"""
    count = read_number(call, 1)
    if count > len(call.task.arguments):
        return call.print_error("can't shift that many", 1)
    del call.task.arguments[:count]
    return 0


@register_builtin("read", "-a -e -r -s -d= -n= -p= -t= -u=", lacks="-iN")
def read_variable(call: Call) -> int:
    """read"""
    options, names = call.options, call.operands
    line = call.line()
    names = names or ["REPLY"]
    rest = (line or "").strip(" \t")
    separators = call.task.value("IFS")
    for index, name in enumerate(names):
        charge_bytes(len(rest))
        if index == len(names) - 1:
            value, rest = rest, ""
        elif separators and separators.strip():
            value, _, rest = rest.partition(separators[0])
        else:
            value, *more = rest.split(None, 1) or [""]
            rest = more[0] if more else ""
        if name.isidentifier():
            call.task.remember(name, value if "r" in options else value.replace("\\", ""))
    return int(line is None)


@register_builtin("eval")
def run_text(call: Call) -> int:
    """eval"""
    call.tasks.enter(call.task, parse(" ".join(call.operands)))
    return 0


@register_builtin(". source")
def run_file(call: Call) -> int:
    """source, and `.`"""
    if not call.operands:
        return call.print_error("filename argument required", 2)
    path = call.path(call.operands[0])
    if call.files.exists(path) or not call.may_exist(path):
        call.tasks.enter(call.task, parse(call.files.read(path)))
    return 0


@register_builtin("exec", lacks="-acl")
def replace_shell(call: Call) -> Outcome:
    """exec"""
    if not call.operands:
        return 0
    call.task.is_replaced = True
    call.task.traps = {}
    return call.operands


@register_builtin("trap", "-l -p")
def set_trap(call: Call) -> int:
    """trap"""
    words = call.operands
    if words and (words[0].isdecimal() or (len(words) == 1)):
        words = ["-", *words]
    for name in words[1:]:
        name = "EXIT" if name == "0" else signal_name(name)
        call.task.traps.pop(name, None)
        if words[0] != "-":
            call.task.traps[name] = parse(words[0]) if words[0] else None
    return 0


@register_builtin("wait", "-f -n", lacks="-p")
def wait(call: Call) -> Outcome:
    """wait"""
    tasks, task = call.tasks, call.task
    if task.signals and call.memory is not None:
        return 143
    pids = [int(word) for word in call.operands if word.isdecimal() and len(word) < 10]
    children = pids or [other.number for other in tasks.tasks.values() if other.parent == task.number]
    task.waits = [number for number in dict.fromkeys(children) if number in tasks.tasks]
    if task.waits:
        return Pause(None)
    return tasks.statuses.pop(pids[-1], 127) if pids else 0


@CONTROL.register_unparsed("let")
def let(call: Call) -> int:
    """let, and `((…))`"""
    try:
        return int(not evaluate(",".join(call.arguments), call.task.variables))
    except ArithmeticFault as fault:
        return call.print_error(str(fault))


@register_builtin("type", "-a -f -p -P -t")
@EXTERNAL.register(
    "which",
    "-a",
    dialect=Dialect("Illegal option --", "Illegal option {option}", status=2, in_busybox=BUSYBOX),
)
def locate(call: Call) -> int:
    """type, which, and command -v"""
    status = 0
    for word in call.operands:
        charge(5)
        if word in CONTROL or word in call.task.functions:
            call.print(f"{word} is a shell builtin\n" if call.name == "type" else f"{word}\n")
        elif call.tasks.has_program(call, word):
            path = word if "/" in word else f"/usr/bin/{word}"
            call.print(f"{word} is {path}\n" if call.name == "type" else f"{path}\n")
        else:
            status = 127 if call.name != "which" else 1
            if call.name == "type":
                call.print(f"{word}: not found\n")
    return status


@register_builtin("command", "-p -v|-V")
def run_command(call: Call) -> Outcome:
    """command"""
    if "v" in call.options:
        return locate(call)
    return call.operands or 0


@EXTERNAL.register(
    "timeout",
    "-s|--signal= -k|--kill-after= -v|--verbose -t --foreground --preserve-status",
    status=125,
    until_operand=True,
)
def run_limited(call: Call) -> Outcome:
    """timeout"""
    options, words = call.options, call.operands
    if call.memory is not None:
        if call.memory in call.tasks.tasks:
            call.tasks.signal(call.memory, "KILL" if options.get("s") in ("KILL", "9") else "TERM")
            return 124 if call.name == "timeout" else 143
        return call.tasks.statuses.pop(call.memory, 0)
    limit = parse_duration(words[0]) if words else None
    if limit is None or len(words) < 2:
        return call.print_error("invalid time interval", 125)
    code = (Simple((), tuple((Text(word, True),) for word in words[1:]), ()),)
    child = call.tasks.fork(call.task, code, list(call.task.sinks))
    child.is_replaced = True
    call.task.waits = [child.number]
    return Pause(limit, child.number)


def parse_duration(text: str) -> int | None:
    """Return a duration such as 5, 0.5, 2m or 1h in microseconds, or None if the text is not a duration."""
    unit = {"s": 1, "m": 60, "h": 3_600, "d": 86_400}.get(text[-1:], 0)
    digits = text[:-1] if unit else text
    if not digits.replace(".", "", 1).isdecimal() or not digits.isascii() or len(digits) > 12:
        return None
    whole, _, fraction = digits.partition(".")
    return (int(whole or 0) * 1_000_000 + int(fraction[:6].ljust(6, "0"))) * (unit or 1)


@EXTERNAL.register("sleep", dialect=GNU_OR_NO_OPTIONS)
def sleep(call: Call) -> Outcome:
    """sleep"""
    if call.memory is not None:
        return 0
    if call.operands == ["infinity"] or call.operands == ["inf"]:
        return Pause(None)
    durations = [parse_duration(argument) for argument in call.operands]
    if not durations:
        return call.print_error("missing operand")
    if None in durations:
        return call.print_error(f"invalid number '{call.operands[durations.index(None)]}'")
    total = sum(duration or 0 for duration in durations)
    return Pause(min(total, seconds(10**9))) if total else 0


CONTROL |= {"test": test, "[": test, "[[": double_test}
