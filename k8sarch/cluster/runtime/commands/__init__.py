"""The programs that only containers have. `shell/commands` has the others, and says what they return."""

from ...shell.call import Program
from ...shell.commands import COMMANDS
from .network import NETWORK
from .programs import PROGRAMS
from .python import PYTHON
from .redis import REDIS
from .servers import SERVERS
from .sql import SQL

IN_CONTAINERS: dict[str, Program] = {**COMMANDS, **NETWORK, **PROGRAMS, **PYTHON, **REDIS, **SERVERS, **SQL}
