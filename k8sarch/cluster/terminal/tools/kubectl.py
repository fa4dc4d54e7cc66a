"""kubectl as a program of a shell.

Simplified: kubectl on a machine sends its requests over the connection of the workstation.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...kernel.cost import BYTES_PER_UNIT, charge, meter
from ...kernel.journal import merge
from ...kubectl.inputs import read_inputs
from ...kubectl.output import Notice, join_output
from ...kubectl.parser import UsageError, parse_words
from ...kubectl.verb import Verb
from ...kubectl.verbs import VERBS
from ...shell.call import Call, Outcome, Pause
from ...shell.options import Programs
from ..host import PIPE_MAX, Host, host_of

if TYPE_CHECKING:
    from ..terminal import Terminal

KUBECTL_COST = 200  # of starting a command
PROGRAMS = Programs()


class Run:
    """One kubectl command in a script. `exit_code`: None while it runs. `script`: None in a container."""

    def __init__(self, call: Call) -> None:
        self.host = call.host
        self.script = call.host.script if isinstance(call.host, Host) else None
        self.tasks, self.task = call.tasks, call.task
        self.text = ""  # output that the task has not printed yet
        self.errors = ""
        self.exit_code: int | None = None
        self.read = 0  # bytes of the arguments, files and input of the command

    @property
    def size(self) -> int:
        """About how many bytes it holds."""
        return len(self.text) + len(self.errors) + self.read

    def write(self, texts: list[str]) -> None:
        """Take some output, and let the task continue."""
        self.errors += join_output([text for text in texts if isinstance(text, Notice)])
        self.text += join_output([text for text in texts if not isinstance(text, Notice)])
        self.text, self.errors = self.text[:PIPE_MAX], self.errors[:PIPE_MAX]
        self.host.wake(self.task)

    def ended(self, verb: Verb, exit_code: int) -> None:
        """Take the output of the command, and let its task continue."""
        self.write(verb.printed[verb.shown :])
        self.errors += join_output(verb.error_lines())
        self.exit_code = exit_code
        if self.script is not None:
            self.script.exit_code = self.script.exit_code or exit_code
            self.script.refusals = merge(verb.refusal_causes, self.script.refusals)


@PROGRAMS.register_unparsed("kubectl k")
def run_kubectl(call: Call) -> Outcome:
    """kubectl"""
    run: Run = call.memory or start_command(call, Run(call), host_of(call).terminal)
    exit_code = print_output(call, run)
    return Pause(None, run) if exit_code is None else exit_code


def print_output(call: Call, run: Run) -> int | None:
    """Print the new output of a command. Returns its exit code, or None while it runs."""
    for descriptor, text in ((2, run.errors), (1, run.text)):
        call.tasks.write(call.task, descriptor, text)
    run.errors = run.text = ""
    return run.exit_code


def start_command(call: Call, run: Run, terminal: Terminal) -> Run:
    """Start a kubectl command. If it is not valid, the result already has the error."""
    before = meter.spent
    charge(KUBECTL_COST)
    try:
        arguments = parse_words(" ".join(["kubectl", *call.arguments]), call.arguments, VERBS)
        try:
            read_inputs(call, arguments)
        except UsageError as error:
            raise UsageError(error.text, VERBS[arguments.verb].exit_code) from error
        run.read = (meter.spent - before) * BYTES_PER_UNIT
        terminal.begin(arguments, run)
    except UsageError as error:
        run.errors, run.exit_code = f"{error.text}\n", error.exit_code
        if not error.exit_code:
            run.errors, run.text = "", run.errors
        if run.script is not None:
            run.script.exit_code = run.script.exit_code or error.exit_code
    return run
