"""The machine on which a shell of the terminal runs, as its programs see it."""

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import Any

from ..api.times import EPOCH
from ..kernel.clock import Instant
from ..kernel.component import Component
from ..runtime.container_config import User
from ..runtime.image import Image
from ..runtime.shell.call import Call
from ..runtime.shell.files import FULL_DISK
from ..runtime.surroundings import TOOLS

PROGRAMS = TOOLS["debian"] - {"apt", "apt-get", "getent", "perl"}


class Host:
    """A machine, not a container. `kubectl`: the component that runs the shell."""

    hostname = ""
    ip = "127.0.1.1"
    image = Image("host", 0)
    is_busybox = False
    log = None
    user = User()
    own_programs: Mapping[str, Callable[[Call], Any]] = MappingProxyType({})

    def __init__(self, kubectl: Component) -> None:
        self.kubectl = kubectl

    def has(self, name: str) -> bool:
        """Return whether there is such a program."""
        return name in PROGRAMS

    def has_own(self, word: str) -> bool:
        """Return False: only a container has a main program of its own."""
        return False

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
