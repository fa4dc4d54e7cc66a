"""The programs that only containers have. `shell/commands` has the others, and says what they return."""

from ...shell.call import Program
from ...shell.commands import COMMANDS
from .network import NETWORK
from .programs import PROGRAMS

IN_CONTAINERS: dict[str, Program] = {**COMMANDS, **NETWORK, **PROGRAMS}
