"""The processes of one container: shells, and the commands that they run.

Each task has a position in its code, or a command that waits. `Tasks.run` executes all tasks until they wait,
and returns when the next one is due. A sleeping script therefore costs nothing, and a world can be pickled at
any instant.

`credit.py` says how much they may do at once. Commands charge the cost meter by the size of what they read
and make.

Simplified: a command prints at most 64 KiB; images contain no programs other than those in `commands`.
"""

import posixpath
import shlex
from contextlib import suppress

from ..kernel.clock import Instant
from ..kernel.cost import Cost, TooExpensive, budget, charge, charge_bytes, charge_copy, meter
from ..kernel.files import FileFault, Files
from .call import MARK, Call, Exit, Host, Later, NeedsInput, NotSimulated, OptionError, Pause, Unfinished
from .code import (
    Again,
    Case,
    Check,
    Code,
    Compiled,
    For,
    Function,
    Group,
    Instruction,
    Invert,
    Items,
    Jump,
    JumpIf,
    Leave,
    Loop,
    Match,
    Next,
    Pipeline,
    ReadScript,
    Redirect,
    Simple,
    Substitute,
    Text,
)
from .commands import find_command, find_program
from .credit import STEP_COST_MAX, Credit
from .expansion import ITEMS_MAX, Expansion, ExpansionFault
from .log import LOG_LINES_MAX, Log
from .parser import parse
from .patterns import BadPattern, matches
from .signals import SIGNALS
from .task import OUTPUT_MAX, Block, Capture, Command, FileEnd, Frame, Pipe, Sink, Task
from .words import SyntaxFault

TASKS_MAX = 64
STATUSES_MAX = 100
FRAMES_MAX = 60
MESSAGE_MAX = 4_096
STEPS_PER_TURN = 50  # steps of one task before the next task runs
STEP_COST = 8  # besides what the step charges
MEASURE_AFTER_COST = 500  # units of cost since the memory was last measured
TOO_EXPENSIVE, TOO_EXPENSIVE_STATUS = "CPU time limit exceeded", 128 + 24  # SIGXCPU
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
STREAM_CHANGING_COMMANDS = ("exec", "break", "continue")


class Tasks:
    """The processes of a container. `host`: what the commands see of the container."""

    __slots__ = (
        "host",
        "files",
        "tasks",
        "statuses",
        "count",
        "now",
        "credit",
        "memory",
        "unmeasured",
        "pipe_size",
        "open",
    )

    def __init__(self, host: Host, files: Files, credit: Credit, pipe_size: int = OUTPUT_MAX) -> None:
        self.host = host
        self.files = files
        self.tasks: dict[int, Task] = {}
        self.statuses: dict[int, int] = {}  # exit statuses that no parent has read yet
        self.count = 0
        self.now = credit.counted
        self.credit = credit
        self.memory = 0  # bytes that the tasks held when they were last measured
        self.unmeasured: Cost = 0  # spent since then
        self.pipe_size = pipe_size
        # the streams of commands that go on after a client's request, by the number of their task
        self.open: dict[int, tuple[Pipe, Pipe, Pipe]] = {}

    # Starting and ending

    def has_program(self, call: Call, word: str) -> bool:
        """Whether `word` names a program that `call` could run."""
        return find_program(call, word) is not None

    def start(
        self, arguments: tuple[str, ...], environment: dict[str, str], folder: str, sinks: list[Sink]
    ) -> Task:
        """Start a program without a shell."""
        words = tuple((Text(argument, True),) for argument in arguments)
        task = self.add(0, Compiled((Simple((), words, ()),)), sinks)
        task.name = posixpath.basename(arguments[0])
        task.variables = {"PATH": PATH, "HOSTNAME": self.host.hostname, "HOME": "/root", **environment}
        task.exported = dict.fromkeys(task.variables)
        task.folder = posixpath.join("/", folder)
        task.is_replaced = True
        return task

    def add(self, parent: int, code: Compiled, sinks: list[Sink], root: int = 0) -> Task:
        """Create a task."""
        self.count = number = self.count + 1
        task = self.tasks[number] = Task(number, parent, root or number, code, sinks)
        task.began = self.now
        for pipe in task.held:
            pipe.writers += 1
        if task.reads is not None:
            task.reads.readers += 1
        return task

    def fork(self, task: Task, code: Code, sinks: list[Sink]) -> Task:
        """Run `code` in a copy of the shell. Raises ExpansionFault if there are too many tasks."""
        if len(self.tasks) >= TASKS_MAX:
            raise ExpansionFault("can't fork: Resource temporarily unavailable")
        entries = len(task.variables) + len(task.exported) + len(task.functions) + len(task.arguments)
        charge(15 + entries // 3)
        child = self.add(task.number, Compiled(code, task.frames[-1].size), sinks, task.root)
        child.is_forked = True
        child.variables, child.exported = dict(task.variables), dict(task.exported)
        child.functions, child.arguments = dict(task.functions), list(task.arguments)
        child.options, child.folder, child.name = task.options, task.folder, task.name
        child.is_bash, child.status = task.is_bash, task.status
        return child

    def start_shell(self, model: Task, code: Compiled, sinks: list[Sink]) -> Task:
        """Run `code` in a copy of a shell that is not one of these tasks."""
        task = self.fork(model, (), sinks)
        self.become(task, code)
        return task

    def become(self, task: Task, code: Compiled) -> None:
        """Replace the code of a task."""
        task.frames, task.is_replaced, task.is_forked = [Frame(code)], False, False
        task.command = None

    def enter(self, task: Task, code: Compiled) -> None:
        """Run `code` in a task, then continue where it was."""
        task.frames.append(Frame(code))

    def finish(self, task: Task, status: int) -> None:
        """End a task, after its EXIT trap."""
        trap = task.traps.pop("EXIT", None)
        if trap and len(task.frames) < FRAMES_MAX:
            task.final = status
            task.command = task.progress = None
            task.frames, task.is_forked = [Frame(trap)], False
            return
        self.end(task, status if task.final is None else task.final)

    def end(self, task: Task, status: int) -> None:
        """Remove a task if it still exists. When the first one ends, all others are killed."""
        if self.tasks.pop(task.number, None) is None:
            return
        self.statuses[task.number] = status & 255
        for pipe in task.held:
            pipe.writers -= 1
        if task.reads is not None:
            task.reads.readers -= 1
            task.reads.is_broken = task.reads.readers <= 0
        if len(self.statuses) > STATUSES_MAX:
            del self.statuses[next(iter(self.statuses))]
        if task.number == 1:
            for other in list(self.tasks.values()):
                self.end(other, 137)

    def signal(self, number: int, name: str) -> bool:
        """Send a signal. Returns whether the task exists.

        The first process of a container ignores signals for which it has no handler.
        """
        task = self.tasks.get(number)
        if task is None:
            return False
        if name in task.traps and name != "KILL":
            if task.traps[name]:
                task.signals.append(name)
        elif task.ports and name in ("TERM", "INT", "QUIT") and task.is_at_end:
            self.end(task, self.host.stop_code)
        elif name not in ("0", "CHLD", "STOP", "CONT") and (number != 1 or name == "KILL"):
            self.end(task, 128 + SIGNALS.get(name, 15))
        return True

    # Running

    def run(self, now: Instant) -> Instant | None:
        """Execute the tasks until they wait, or as far as their credit allows.

        Returns when the next one is due, or None if all wait for an event.
        """
        allowance, before = self.credit.available(now), meter.spent
        is_done = self.run_slice(now, allowance)
        self.credit.spend(meter.spent - before)
        return self.next_wake() if is_done else self.credit.wait(now)

    def run_slice(self, now: Instant, allowance: Cost, root: int = 0) -> bool:
        """Execute all tasks, or those that descend from `root`, until they wait or have spent `allowance`.

        Returns whether all of them wait.
        """
        self.now = now
        before = meter.spent
        has_progressed = is_done = True
        while has_progressed and is_done:
            has_progressed = False
            charge(len(self.tasks))
            for task in [
                candidate for candidate in self.tasks.values() if not root or candidate.root == root
            ]:
                for _ in range(STEPS_PER_TURN):
                    if task.number not in self.tasks or not self.is_ready(task):
                        break
                    if meter.spent - before >= allowance:
                        is_done = False
                        break
                    has_progressed = True
                    self.step(task)
        self.unmeasured += meter.spent - before
        if self.unmeasured >= MEASURE_AFTER_COST:
            self.measure()
        return is_done

    def next_wake(self, root: int = 0) -> Instant | None:
        """Return when the next task is due, or the next of those that descend from `root`; None if all wait
        for an event."""
        wakes = [task.wakes for task in self.tasks.values() if task.wakes and (not root or task.root == root)]
        return min((wake for wake in wakes if wake > self.now), default=None)

    def awaits_answer(self, root: int) -> bool:
        """Whether a task that descends from `root` waits for an answer whose time is not known."""
        commands = (task.command for task in self.tasks.values() if task.root == root)
        return any(command is not None and isinstance(command.memory, Later) for command in commands)

    def measure(self) -> None:
        """Update `memory`. The owner ends the tasks if they hold too much."""
        self.memory = sum(task.size(self.tasks.get(task.parent)) for task in self.tasks.values())
        self.memory += sum(len(pipe.text) for pipes in self.open.values() for pipe in pipes)
        self.unmeasured = 0

    def has_ready(self, now: Instant) -> bool:
        """Return whether any task can continue at this instant."""
        self.now = now
        return any(map(self.is_ready, self.tasks.values()))

    def is_ready(self, task: Task) -> bool:
        """Return whether a task can continue now."""
        if task.waits:
            task.waits = [number for number in task.waits if number in self.tasks]
            is_interrupted = (
                bool(task.signals) and not task.awaited
            )  # by a signal, which only `wait` allows is
            is_late = 0 < (task.wakes or 0) <= self.now  # the limit of `timeout` has passed
            return not task.waits or is_interrupted or is_late
        if isinstance(task.sinks[1], Pipe) and task.sinks[1].is_full and not task.sinks[1].is_broken:
            return False
        if task.needs_input:
            pipe = self.source(task)
            return pipe is None or len(pipe.text) != task.seen or pipe.writers <= 0
        return task.wakes is not None and task.wakes <= self.now

    def step(self, task: Task) -> None:
        """Execute one step of a task."""
        task.wakes, task.waits, task.needs_input = 0, [], False
        try:
            with budget(STEP_COST_MAX):
                charge(STEP_COST)
                if task.awaited:
                    task.status = self.statuses.pop(task.awaited, 0)
                    task.awaited = 0
                if task.command is not None:
                    self.call(task, task.command)
                elif task.signals and task.collects is None:
                    task.frames.append(Frame(task.traps.get(task.signals.pop(0)) or Compiled(())))
                else:
                    self.advance(task)
        except Unfinished:
            pass
        except NeedsInput:
            pipe = self.source(task)
            task.needs_input, task.seen = True, 0 if pipe is None else len(pipe.text)
        except Exit as ended:
            self.finish(task, ended.status)
        except (ExpansionFault, SyntaxFault, BadPattern, FileFault) as fault:
            self.report(task, f"{task.name}: {fault}")
            self.finish(task, 2)
        except TooExpensive:
            self.abort(task)
        if len(task.frames) > FRAMES_MAX:
            self.report(task, "Segmentation fault (core dumped)")
            self.end(task, 139)

    def abort(self, task: Task) -> None:
        """End the command that has exceeded the budget of a step, or else the shell."""
        command = task.command
        name = task.name if command is None else posixpath.basename(command.arguments[0])
        self.report(task, f"{name[:100]}: {TOO_EXPENSIVE}")
        if command is None or task.is_replaced:
            self.finish(task, TOO_EXPENSIVE_STATUS)
        else:
            self.complete(task, command, TOO_EXPENSIVE_STATUS)
            task.sinks = command.sinks

    def report(self, task: Task, message: str) -> None:
        """Write a line to the standard error of a task, unless that is broken or full."""
        with suppress(Exit, FileFault):
            self.write(task, 2, f"{message[:MESSAGE_MAX]}\n")

    def advance(self, task: Task) -> None:
        """Execute the next instruction."""
        if task.collects is not None:
            number, pipe = task.collects
            charge_copy(len(pipe.text))
            task.results[number] = pipe.text.rstrip("\n")
            task.collects = None
        frame = task.frames[-1]
        if frame.at >= len(frame.code):
            self.leave_frame(task)
            return
        step = frame.code[frame.at]
        frame.at += 1
        if isinstance(step, Substitute):
            pipe = Capture()
            child = self.fork(task, step.code, [task.sinks[0], pipe, task.sinks[2]])
            task.collects, task.waits, task.awaited = (step.number, pipe), [child.number], child.number
            return
        results, task.results = task.results, {}
        expansion = Expansion(task, self, results)
        match step:
            case Simple():
                self.simple(task, step, expansion, bool(results))
            case Pipeline():
                self.pipeline(task, step)
            case _:
                self.control(task, frame, step, expansion)

    def leave_frame(self, task: Task) -> None:
        """Return from a finished script, function or trap."""
        frame = task.frames.pop()
        if frame.before is not None:
            task.arguments, task.sinks = frame.before
        if not task.frames:
            task.frames.append(frame)
            raise Exit(task.status)

    def control(self, task: Task, frame: Frame, step: Instruction, expansion: Expansion) -> None:
        """Execute an instruction for control flow."""
        here = frame.at - 1
        match step:
            case Jump(by):
                frame.at = here + by
            case JumpIf(succeeded, by):
                if (task.status == 0) == succeeded:
                    frame.at = here + by
            case Invert():
                task.status = int(task.status == 0)
            case Check():
                if task.status and "e" in task.options:
                    raise Exit(task.status)
            case Loop(end, skip):
                frame.blocks.append(Block(here + end, here + 1))
                frame.at += skip
            case For(words, end):
                frame.blocks.append(Block(here + end, here + 1, expansion.fields(words, ITEMS_MAX)[::-1]))
            case Next(name):
                block = frame.blocks[-1]
                if block.items:
                    task.remember(name, block.items.pop())
                else:
                    frame.at = block.end
            case Again(by):
                frame.blocks[-1].status = task.status
                frame.at = here + by
            case Case(word, end):
                frame.blocks.append(Block(here + end, word=expansion.text(word)))
                task.status = 0
            case Match(patterns, by):
                subject = frame.blocks[-1].word
                if not any(matches(expansion.pattern(pattern), subject) for pattern in patterns):
                    frame.at = here + by
            case Group(redirects, end):
                frame.blocks.append(Block(here + end, sinks=task.sinks))
                sinks = self.redirected(task, redirects, expansion)
                if sinks is None:
                    frame.at, task.status = here + end, 1
                else:
                    task.sinks = sinks
            case Leave():
                self.leave(task, frame.blocks.pop())
            case Function(name, body):
                task.functions[name] = body
                task.status = 0
            case ReadScript():
                frame.at = here
                self.read_script(task)

    def leave(self, task: Task, block: Block) -> None:
        """End a block."""
        if block.sinks is not None:
            task.sinks = block.sinks
        elif block.again:
            task.status = block.status

    def read_script(self, task: Task) -> None:
        """Read lines from the standard input until they are a complete command, and run it."""
        line = Call(self, task, ["sh"], None).line()
        if line is None and not task.script:
            raise Exit(task.status)
        script = task.script + (line or "") + "\n"
        task.script = ""
        try:
            task.frames.append(Frame(parse(script)))
        except SyntaxFault as fault:
            if not fault.is_unfinished or line is None:
                raise
            task.script = script

    def pipeline(self, task: Task, step: Pipeline) -> None:
        """Start the parts of a pipeline. Each reads the output of the previous one."""
        source = None if step.is_background else task.sinks[0]
        children = []
        for index, part in enumerate(step.parts):
            output = task.sinks[1] if index == len(step.parts) - 1 else Pipe(size=self.pipe_size)
            children.append(self.fork(task, part, [source, output, task.sinks[2]]).number)
            source = output
        if step.is_background:
            task.background, task.status = children[-1], 0
            if "i" in task.options and task.number == task.root:  # a shell on a terminal
                job = self.host.job(children[-1])  # type: ignore[attr-defined]  # only a terminal has jobs
                self.write(task, 2, f"[{job}] {children[-1]}\n")
        else:
            task.waits, task.awaited = children, children[-1]

    # Commands

    def simple(self, task: Task, step: Simple, expansion: Expansion, has_results: bool) -> None:
        """Start a command. Without a command, only assign the variables."""
        arguments = expansion.fields(step.words)
        before = {}
        traced = []
        for name, word in step.assignments:
            charge_bytes(len(name) + len(task.variables.get(name.rstrip("+"), "")))
            if word and isinstance(word[0], Items):
                task.assign_items(name, expansion.fields(word[0].words))
                continue
            value = (task.variables.get(name[:-1], "") if name.endswith("+") else "") + expansion.text(word)
            name = name.rstrip("+")
            before[name] = task.variables.get(name)
            task.remember(name, value)
            traced.append(f"{name}={shlex.quote(value) if value else ''}")
            if arguments:
                task.exported[name] = None
        if "x" in task.options:
            self.write(task, 2, f"+ {' '.join([*traced, *map(shlex.quote, arguments)])}\n")
        sinks = self.redirected(task, step.redirects, expansion)
        if sinks is None:
            task.status = 1
        elif arguments:
            task.command = Command(arguments, task.sinks, before)
            task.sinks = sinks
        elif not has_results:
            task.status = 0

    def call(self, task: Task, command: Command) -> None:
        """Call a command, for the first time or again."""
        name = command.arguments[0]
        charge(STEP_COST + 3 * len(command.arguments) + sum(map(len, command.arguments)) // 100)
        if name in task.functions and not command.skips_functions:
            task.command = None
            task.frames.append(Frame(task.functions[name], (task.arguments, command.sinks)))
            task.arguments = command.arguments[1:]
            return
        call = Call(self, task, command.arguments, command.memory)
        frames = len(task.frames)
        if name in STREAM_CHANGING_COMMANDS:
            task.sinks = command.sinks if name != "exec" else task.sinks
        try:
            result = find_command(call)(call)
        except FileFault as fault:
            result = call.print_error(str(fault))
        except OptionError as refusal:
            self.write(task, 2, refusal.text)
            result = refusal.status
        except NotSimulated as missing:
            result = call.print_error(f"{MARK} {str(missing)[:100]} is not simulated", 2)
        if task.command is not command:  # it was replaced by another program
            return
        if isinstance(result, list):
            task.command = command._replace(arguments=result, memory=None, skips_functions=name != "time")
            return
        if isinstance(result, Pause):
            task.command = command._replace(memory=result.memory)
            task.wakes = None if result.after is None else self.now + max(result.after, 1)
            return
        self.complete(task, command, result)
        if len(task.frames) > frames:  # `eval` or `.`: the redirections apply to its commands
            task.frames[-1].before = (task.arguments, command.sinks)
        elif name not in STREAM_CHANGING_COMMANDS:
            task.sinks = command.sinks
        if task.is_replaced and not task.awaited:
            raise Exit(task.status)

    def complete(self, task: Task, command: Command, status: int | None) -> None:
        """Note that a command has ended, and restore the variables that were set for it."""
        task.command, task.progress, task.ports = None, None, ()
        if status is not None:
            task.status = (1 if task.has_failed and not status else status) & 255
        task.has_failed = False
        for variable, value in command.before.items():
            if value is None:
                task.variables.pop(variable, None)
            else:
                task.variables[variable] = value

    # Streams

    def source(self, task: Task) -> Pipe | None:
        """Return the standard input; None if it is empty."""
        return task.sinks[0] if isinstance(task.sinks[0], Pipe) else None

    def redirected(
        self, task: Task, redirects: tuple[Redirect, ...], expansion: Expansion
    ) -> list[Sink] | None:
        """Return the redirected streams, or None if a file cannot be opened."""
        sinks = list(task.sinks)
        for descriptor, operator, word in redirects:
            charge(3)
            text = expansion.text(word)
            if descriptor > 2:
                continue
            try:
                if operator == "<<":
                    sinks[descriptor] = Pipe(text)
                elif operator in (">&", "<&"):
                    sinks[descriptor] = sinks[int(text)] if text in ("0", "1", "2") else None
                else:
                    sinks[descriptor] = self.opened(task, operator, text)
            except FileFault as fault:
                kind, reason = "open" if operator == "<" else "create", str(fault).lower()
                if kind == "create" and reason.startswith("no such"):
                    reason = "nonexistent directory"
                self.write(task, 2, f"{task.name}: can't {kind} {text}: {reason}\n")
                return None
        return sinks

    def opened(self, task: Task, operator: str, name: str) -> Sink:
        """Open a file. Raises FileFault."""
        path = posixpath.normpath(posixpath.join(task.folder, name))
        if path == "/dev/null":
            return None
        if path in ("/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"):
            return task.sinks[1]
        if path in ("/dev/stderr", "/dev/fd/2", "/proc/self/fd/2"):
            return task.sinks[2]
        if path.startswith("/proc/1/fd/"):
            return self.host.log
        if operator == "<":
            return Pipe(self.files.read(path))
        if operator == ">" or not self.files.is_file(path):
            self.files.write(path, "")
        return FileEnd(path)

    def write(self, task: Task, descriptor: int, text: str) -> None:
        """Write to a stream of a task. Writing to a pipe without readers ends the task."""
        sink = task.sinks[descriptor]
        size = max(self.pipe_size, sink.size) if isinstance(sink, Pipe) else self.pipe_size
        text = text[:size]
        charge(2 + len(text) // 100)
        if isinstance(sink, Log):
            charge(min(text.count("\n"), LOG_LINES_MAX))
            sink.write(self.now, text)
        elif isinstance(sink, FileEnd):
            self.files.append(sink.path, text)
        elif isinstance(sink, Pipe):
            if sink.is_broken or (isinstance(sink, Capture) and len(sink.text) >= sink.size):
                raise Exit(141)
            charge_copy(len(sink.text))
            sink.text = (sink.text + text)[: 2 * size]
