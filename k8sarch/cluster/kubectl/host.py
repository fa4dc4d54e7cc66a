"""The machine on which a shell of the terminal runs, as its programs see it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import TYPE_CHECKING, cast

from ..api.times import EPOCH
from ..kernel.clock import Instant
from ..kernel.files import FULL_DISK
from ..runtime.container_config import User
from ..runtime.image import Image
from ..runtime.shell.call import Call, Program
from ..runtime.surroundings import TOOLS
from .absent_programs import advice_for

if TYPE_CHECKING:
    from ..runtime.shell.task import Task
    from .script import Script


PIPE_MAX = 1_048_576
PROGRAMS = TOOLS["debian"] - {"apt", "apt-get", "getent", "perl"}


class Host:
    """A machine, not a container. `kubectl`: the component that runs the shell."""

    hostname = ""
    ip = "127.0.1.1"
    image = Image("host", 0)
    is_busybox = False
    log = None
    user = User()
    own_programs: Mapping[str, Program] = MappingProxyType({})

    def __init__(self, script: Script) -> None:
        self.script = script
        self.kubectl = script.kubectl
        self.machine = self.kubectl.machine

    def wake(self, task: Task) -> None:
        """Call the paused command of a task again."""
        task.wakes = 0
        self.kubectl.after(0, self.script.go_on)

    def has(self, name: str) -> bool:
        """Return whether there is such a program."""
        return name in PROGRAMS

    def has_own(self, word: str) -> bool:
        """Return False: only a container has a main program of its own."""
        return False

    def advice(self, words: list[str]) -> str:
        """Return what to type instead of a command that does not exist, or ""."""
        return advice_for(words)

    def date(self, now: Instant) -> datetime:
        """Return the wall time."""
        return EPOCH + timedelta(microseconds=now)

    def random(self) -> int:
        """Return a random number below 32768."""
        return self.kubectl.rng.below(32_768)

    def allocate(self, size: int, cpu: int) -> None:
        """Do nothing: there is always enough memory and CPU."""

    def free_disk(self) -> int:
        """Return the free bytes on the disk."""
        return FULL_DISK // 2


def host_of(call: Call) -> Host:
    """The machine on which one of its own programs runs."""
    return cast(Host, call.host)
