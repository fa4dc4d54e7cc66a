"""What a verb needs from the terminal that runs it. The package `terminal` implements these protocols."""

from __future__ import annotations

from typing import TYPE_CHECKING, Protocol

from ..client.client import Client
from ..kernel.clock import Duration, Instant
from ..kernel.event_queue import Callback
from ..kernel.files import Files
from ..kernel.journal import Causes
from ..kernel.machine import Machine
from ..kernel.rng import Rng
from ..kernel.world import World
from ..shell.task import Task
from ..shell.tasks import Tasks

if TYPE_CHECKING:
    from .verb import Verb


class Terminal(Protocol):
    """The component that runs kubectl commands. All `running` commands share its `client`."""

    machine: Machine
    world: World
    rng: Rng
    client: Client
    running: list[Verb]

    @property
    def now(self) -> Instant: ...

    @property
    def files(self) -> Files:
        """The files that a command sees if it is not part of a script."""

    @property
    def task(self) -> Task:
        """The shell whose variables and directory such a command sees."""

    def after(
        self, delay: Duration, method: Callback, argument: object = None, because: Causes | None = None
    ) -> None:
        """Call `method(argument)` after `delay`."""

    def write(self, verb: Verb, texts: list[str]) -> None:
        """Show what a running command has printed."""

    def ended(self, verb: Verb, text: str, exit_code: int) -> None:
        """Show the output of a finished command."""


class ScriptRun(Protocol):
    """The place of a command in a script: its process `task`, which is one of `tasks`."""

    tasks: Tasks
    task: Task

    def write(self, texts: list[str]) -> None:
        """Pass the output of the command to its process."""

    def ended(self, verb: Verb, exit_code: int) -> None:
        """Pass the rest of the output and the exit code to the process."""
