"""Builds the command that a request gives to the cluster."""

from collections.abc import Mapping

from k8sarch.cluster import (
    Command,
    CommandError,
    Interrupt,
    Kubectl,
    Say,
    Script,
    command_from,
    command_typed,
    needs_shell,
)
from k8sarch.explain.script import attach_documents
from k8sarch.sandbox.protocol import manifest, requests
from k8sarch.sandbox.protocol.requests import FAULT_SETTINGS, RequestError


def build_command(request: requests.CommandRequest, files: Mapping[str, str]) -> Command:
    """Return the command of a request. `files` has the texts that kubectl can read, by name. Raises
    RequestError."""
    try:
        match request:
            case requests.Inject():
                return command_from(f"fault {_format_fault(request)}")
            case requests.Heal():
                return command_from(f"heal {_format_fault(request)}")
            case requests.RunLine(line):
                return _build_terminal_command(line, files)
            case requests.Apply(text):
                return command_from(manifest.build_apply_line(text))
            case requests.InterruptLine(line):
                return Interrupt(command_typed(line).typed)
            case requests.SayCause(line):
                return Say(line)
            case requests.MakeMove(line):
                return command_from(f"move {line}")
            case requests.RemoveWorker(machine):
                return command_from(f"machine remove {machine}")
    except CommandError as error:
        raise RequestError(str(error)) from error
    raise NotImplementedError(request.do)


def _format_fault(request: requests.FaultRequest) -> str:
    """Return a fault as a tape has it: `power_off machine=worker-2`."""
    settings = [f"{key}={getattr(request, key)}" for key in FAULT_SETTINGS if getattr(request, key)]
    return " ".join([request.fault, *settings])


def _build_terminal_command(typed: str, files: Mapping[str, str]) -> Command:
    """Return the command for what was typed. It contains the files that it names, so the tape has them."""
    command = command_typed(typed)
    named_files = tuple((name, text) for name, text in files.items() if name in typed)
    if not named_files:
        return command
    if isinstance(command, Kubectl):
        line = attach_documents(command.typed, files)
        if not needs_shell(line):
            return Kubectl(line)
    return Script(command.typed, named_files)
