"""Builds the command that a request gives to the cluster."""

from collections.abc import Mapping

from k8sarch.cluster import (
    Command,
    CommandError,
    Interrupt,
    Kubectl,
    Say,
    Script,
    needs_shell,
    parse_command,
    parse_typed_command,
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
                return parse_command(f"fault {_format_fault(request)}")
            case requests.Heal():
                return parse_command(f"heal {_format_fault(request)}")
            case requests.RunLine(line, action=action) if action:
                return Script(parse_typed_command(line).typed, _find_named_files(line, files), action)
            case requests.RunLine(line):
                return _build_terminal_command(line, files)
            case requests.Apply(text):
                return parse_command(manifest.build_apply_line(text))
            case requests.InterruptLine(line):
                return Interrupt(parse_typed_command(line).typed)
            case requests.SayCause(line):
                return Say(line)
            case requests.MakeMove(line):
                return parse_command(f"move {line}")
            case requests.RemoveWorker(machine):
                return parse_command(f"machine remove {machine}")
            case requests.SendVisitors(service):
                return parse_command(f"visitors {service}")
    except CommandError as error:
        raise RequestError(str(error)) from error
    raise NotImplementedError(request.do)


def _format_fault(request: requests.FaultRequest) -> str:
    """Return a fault as a tape has it: `power_off machine=worker-2`."""
    settings = [f"{key}={getattr(request, key)}" for key in FAULT_SETTINGS if getattr(request, key)]
    return " ".join([request.fault, *settings])


def _build_terminal_command(typed: str, files: Mapping[str, str]) -> Command:
    """Return the command for what was typed. It contains the files that it names, so the tape has them."""
    command = parse_typed_command(typed)
    named_files = _find_named_files(typed, files)
    if not named_files:
        return command
    if isinstance(command, Kubectl):
        line = attach_documents(command.typed, files)
        if not needs_shell(line):
            return Kubectl(line)
    return Script(command.typed, named_files)


def _find_named_files(typed: str, files: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple((name, text) for name, text in files.items() if name in typed)
